package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Enrolment;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.cli.DataArchive.ArchiveException;
import org.corelink.host.machine.HostFacts.InvokingUser;
import org.corelink.host.terminal.Terminal;
import org.corelink.job.run.QueueServer;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.text.ShellWord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code corelink restore}: fills an empty data folder from a backup, or from the data folder of another user. */
@Command(
        description = "The data directory must not contain a node yet.",
        footer = {
            "corelink restore corelink-backup.tar.gz",
            "sudo corelink restore /home/anna/.corelink --data /var/lib/corelink"
        })
final class RestoreCommand extends HostCommand {
    private static final List<String> PROGRAMS_AND_LOCK = List.of("./app", "./.lock");

    @Parameters(
            paramLabel = "FILE",
            description = "An archive from 'corelink backup', or another user's data directory.")
    private Path source = Path.of("");

    @Override
    ExitCode run(CommandContext context) throws IOException, StoreException, InterruptedException {
        context.settings().data().requireAccess(context.host());
        Path folder = context.folder();
        Terminal terminal = context.terminal();
        Optional<OwnContainer> container = context.ownContainer();
        boolean hasNode = Files.exists(folder.resolve("ca")) || Files.exists(folder.resolve("nodes"));
        if (container.isPresent() && (hasNode || !Files.isReadable(source))) {
            terminal.printError((hasNode
                            ? "The volume already contains a node's keys. A backup can only be restored to an"
                                    + " empty volume."
                            : source + " can't be read in the container.")
                    + " Before you create the container, run this on the host, in the directory with the"
                    + " backup. If the corelink volume is in use, pick a new volume name.");
            terminal.printProgress("  " + container.get().restoreCommand(backupName()));
            return ExitCode.FAILED;
        }
        InvokingUser user = context.host().process().user();
        boolean isDenied = FileAccess.isDenied(source, AccessMode.READ);
        if (isDenied && !user.sudo()) {
            terminal.printError("Can't read " + source
                    + ": Permission denied. Run the command with sudo from its owner's account.");
            return ExitCode.FAILED;
        }
        if (isDenied ? !FileAccess.testAs(user.name(), "-e", source, context.runner()) : !Files.isReadable(source)) {
            terminal.printError(
                    "Can't read " + source + ". Specify an archive from 'corelink backup', or a data directory.");
            return ExitCode.FAILED;
        }
        if (hasNode) {
            terminal.printError(folder
                    + " already contains a node's keys. Restore to a different directory with --data DIR, or move this"
                    + " one aside first: mv "
                    + ShellWord.of(folder) + " " + ShellWord.of(folder + ".old"));
            return ExitCode.FAILED;
        }
        // A directory is the node's latest state, while jobs have moved on since an archive was made.
        boolean isArchive = !(isDenied
                ? FileAccess.testAs(user.name(), "-d", source, context.runner())
                : Files.isDirectory(source));
        // Before the folder exists, because its owner decides who owns the files.
        CertificateStore store = context.host().store(folder);
        Path parent = folder.toAbsolutePath().getParent();
        createFolders(parent);
        // An existing folder can be on a disk of its own, to which no other folder can be moved.
        Path unfinished = Unfinished.in(Files.isDirectory(folder) ? folder : parent, context.runner());
        Files.createDirectory(unfinished, PrivateFile.OWNER_ONLY_FOLDER);
        try {
            unpack(context, unfinished, isDenied);
            if (!Files.isDirectory(unfinished.resolve("nodes"))) {
                terminal.printError(source + " isn't a CoreLink backup. Nothing was restored.");
                return ExitCode.FAILED;
            }
            moveInto(folder, unfinished);
        } catch (ArchiveException e) {
            terminal.printError("Can't restore " + source + ": " + e.getMessage() + ". Nothing was restored.");
            return ExitCode.FAILED;
        } finally {
            Unfinished.delete(unfinished, context.runner());
        }
        HostNames host = context.names();
        store.setOwners(host);
        Path data = store.dataFolder(host);
        if (isArchive && Files.isDirectory(data.resolve("job-records"))) {
            PrivateFile.replace(data.resolve(QueueServer.RESTORED), new byte[0]);
            terminal.printProgress(
                    "Jobs that were queued in the backup won't start by themselves, and job IDs skip ahead.");
        }
        Optional<String> issuer = store.enrolment(host).membership().map(Enrolment.CaMembership::issuer);
        // An archive lacks the certificates and keys that the other nodes have got since.
        List<String> others = issuer.isPresent()
                ? List.of(issuer.get())
                : store.joinedNodes(host).names();
        boolean needsRejoin = isArchive && !others.isEmpty();
        boolean usesSetup = needsRejoin && context.settings().data().isOfService(context.host());
        String nextStep = container.isPresent() ? "Now create the container with this volume." : nextStep(context);
        terminal.print("Restored to " + folder + "." + (usesSetup ? "" : " " + nextStep));
        terminal.print("Don't run it on the old machine as well. Two machines can't share one node identity.");
        if (needsRejoin && issuer.isEmpty()) {
            terminal.print("If you have evicted a node since this backup, evict it again.");
        }
        if (usesSetup) {
            terminal.print("To start it and reconnect all nodes, run this without sudo: "
                    + context.host().command() + " setup "
                    + Stream.concat(Stream.of(host.name()), others.stream())
                            .map(ShellWord::of)
                            .collect(Collectors.joining(" ")));
        } else if (needsRejoin) {
            terminal.print("A node that has renewed its certificate since this backup has to join again, with an"
                    + " invitation from " + issuer.orElse("this node") + ".");
        }
        return ExitCode.DONE;
    }

    /** The name of the backup on the host. Where it is mounted, that is unknown. */
    private Path backupName() {
        return Files.exists(source) ? Path.of("corelink-backup.tar.gz") : source.getFileName();
    }

    /** Each folder belongs to the owner of the one above. */
    private static void createFolders(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            createFolders(folder.getParent());
            PrivateFile.createFolder(folder);
        }
    }

    private void unpack(CommandContext context, Path target, boolean isDenied)
            throws IOException, ArchiveException, InterruptedException {
        if (!isDenied && !Files.isDirectory(source)) {
            new DataArchive(source, context.runner()).unpack(target);
            return;
        }
        Path copy = target.resolve(".copy.tar.gz");
        DataArchive archive = new DataArchive(copy, context.runner());
        if (isDenied) {
            archive.copyAs(context.host().process().user().name(), source, PROGRAMS_AND_LOCK);
        } else {
            archive.pack(source, PROGRAMS_AND_LOCK);
        }
        archive.unpack(target);
        Files.delete(copy);
    }

    private static void moveInto(Path folder, Path unfinished) throws IOException {
        if (!Files.exists(folder)) {
            Files.move(unfinished, folder);
            return;
        }
        List<Path> parts = new ArrayList<>();
        try (var files = Files.list(unfinished)) {
            files.forEach(parts::add);
        }
        for (Path part : parts) {
            Path target = folder.resolve(part.getFileName());
            if (!Files.exists(target)) {
                Files.move(part, target);
            }
        }
    }

    private static String nextStep(CommandContext context) {
        DataFolder data = context.settings().data();
        String option = data.origin() == DataFolder.Origin.OPTION ? " --data " + ShellWord.of(data.path()) : "";
        return data.isOfService(context.host())
                ? "Now run: sudo systemctl enable --now corelink"
                : "Now run 'corelink serve" + option + "' or 'corelink start" + option + "'.";
    }
}
