package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.files.ShellWord;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.cli.DataArchive.ArchiveException;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.PrivateFile;
import picocli.CommandLine.Parameters;

/** {@code --restore}: fills an empty data folder from a backup, or from the data folder of another user. */
final class RestoreCommand extends HostCommand {
    private static final List<String> PROGRAMS_AND_LOCK = List.of("./app", "./.lock");

    @Parameters(
            paramLabel = "FILE",
            description = "A file of --backup, or the data folder of another user, such as /home/anna/.corelink.")
    private Path source = Path.of("");

    @Override
    ExitCode run(CommandContext context) throws IOException, StoreException, InterruptedException {
        Path folder = context.folder();
        Terminal terminal = context.terminal();
        Optional<OwnContainer> container = context.ownContainer();
        boolean hasNode = Files.exists(folder.resolve("ca")) || Files.exists(folder.resolve("nodes"));
        if (container.isPresent() && (hasNode || !Files.isReadable(source))) {
            terminal.printError((hasNode
                            ? "The volume already has the keys of a node, and a backup needs an empty one."
                            : source + " can't be read in the container.")
                    + " On the host, before you create the container, run this in the directory of the backup, with"
                    + " the name of a new volume if corelink is in use:");
            terminal.printProgress("  " + container.get().restoreCommand(backupName()));
            return ExitCode.FAILED;
        }
        if (!Files.isReadable(source)) {
            terminal.printError(source + " cannot be read. Choose a file of corelink --backup, or a data folder.");
            return ExitCode.FAILED;
        }
        if (hasNode) {
            terminal.printError(
                    folder + " already has the keys of a node. Restore to a different folder: --data DIR. Or move this"
                            + " folder away first: mv " + ShellWord.of(folder) + " " + ShellWord.of(folder + ".old"));
            return ExitCode.FAILED;
        }
        // Before the folder exists, because its owner decides who owns the files.
        CertificateStore store = context.host().store(folder);
        Path parent = folder.toAbsolutePath().getParent();
        createFolders(parent);
        // An existing folder can be on a disk of its own, to which no other folder can be moved.
        Path unfinished = Unfinished.in(Files.isDirectory(folder) ? folder : parent, context.runner());
        Files.createDirectory(unfinished, PrivateFile.OWNER_ONLY_FOLDER);
        try {
            unpack(context, unfinished);
            if (!Files.isDirectory(unfinished.resolve("nodes"))) {
                terminal.printError(source + " is not a backup of CoreLink. Nothing was restored.");
                return ExitCode.FAILED;
            }
            moveInto(folder, unfinished);
        } catch (ArchiveException e) {
            terminal.printError(source + " cannot be restored: " + e.getMessage() + ". Nothing was restored.");
            return ExitCode.FAILED;
        } finally {
            Unfinished.delete(unfinished, context.runner());
        }
        HostNames host = context.names();
        store.setOwners(host);
        store.dataFolder(host);
        terminal.print("Restored in " + folder + ". "
                + (container.isPresent()
                        ? "Now create the container with this volume."
                        : "Start CoreLink: corelink --serve, or corelink --start"));
        terminal.print("Do not start it on the previous host too, because two hosts cannot be the same node.");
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

    private void unpack(CommandContext context, Path target)
            throws IOException, ArchiveException, InterruptedException {
        if (!Files.isDirectory(source)) {
            new DataArchive(source, context.runner()).unpack(target);
            return;
        }
        Path copy = target.resolve(".copy.tar.gz");
        DataArchive archive = new DataArchive(copy, context.runner());
        archive.pack(source, PROGRAMS_AND_LOCK);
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
}
