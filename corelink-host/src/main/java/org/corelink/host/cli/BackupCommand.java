package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.corelink.host.cli.DataArchive.ArchiveException;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.text.ShellWord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code corelink backup}: saves the data folder in a file for {@link RestoreCommand}. */
@Command(
        footer = {"corelink backup corelink-backup.tar.gz", "sudo corelink backup /var/backups/corelink-backup.tar.gz"})
final class BackupCommand extends HostCommand {
    /** The directory for backups in the volume of a container. */
    private static final String IN_VOLUME = "backups";

    /** Earlier backups, programs that get-corelink.sh has installed, and files that are only valid on this host or during a run. */
    static final List<String> EXCLUDED = List.of("./app", "./hosts", "./.lock", "./data/*/tomcat", "./" + IN_VOLUME);

    @Parameters(paramLabel = "FILE", description = "Archive to create. It will contain secret keys.")
    private Path file = Path.of("");

    @Override
    ExitCode run(CommandContext context) throws IOException, InterruptedException {
        context.settings().data().requireAccess(context.host());
        Path folder = context.folder();
        Terminal terminal = context.terminal();
        if (!Files.isDirectory(folder.resolve("ca")) && !Files.isDirectory(folder.resolve("nodes"))) {
            terminal.printError(
                    "There's nothing to back up in " + folder + ". Use --data DIR to back up a different directory.");
            return ExitCode.FAILED;
        }
        Optional<OwnContainer> container = context.ownContainer();
        if (container.isPresent()
                && container.get().root().equals(file.toAbsolutePath().getParent())) {
            // docker exec starts in the root directory, which is read-only.
            PrivateFile.createFolder(folder.resolve(IN_VOLUME));
            file = folder.resolve(IN_VOLUME).resolve(file.getFileName());
        }
        if (Files.exists(file)) {
            terminal.printError(file + " already exists. Choose a different file name.");
            return ExitCode.FAILED;
        }
        try {
            new DataArchive(file, context.runner()).pack(folder, EXCLUDED);
        } catch (ArchiveException e) {
            terminal.printError(e.getMessage() + ". Nothing was saved.");
            return ExitCode.FAILED;
        } catch (IOException e) {
            terminal.printError("Can't write " + file.toAbsolutePath() + ": " + FileErrors.reason(e)
                    + ". Nothing was saved. "
                    + remedy(context, e));
            return ExitCode.FAILED;
        }
        terminal.print("Saved to " + file + ". It contains secret keys, so keep it private.");
        if (DataFolder.isServiceInUse(context.host())
                && context.settings().data().origin() == DataFolder.Origin.DEFAULT) {
            terminal.printError("This is a backup of " + folder
                    + ", not of the service. For that, use sudo and add --data /var/lib/corelink.");
        }
        if (Files.exists(context.host().systemConfig())) {
            terminal.print(
                    "The settings in " + context.host().systemConfig() + " aren't in the backup. Copy that file too.");
        }
        if (container.isPresent()) {
            printStepsForHost(container.get(), terminal);
        } else {
            terminal.print("To restore it on a new node, run: "
                    + context.style().withoutPath().before("restore") + " restore "
                    + ShellWord.of(file.getFileName())
                    + (context.settings().data().isOfService(context.host()) ? " --data " + ShellWord.of(folder) : ""));
        }
        return ExitCode.DONE;
    }

    private static String remedy(CommandContext context, IOException failure) throws IOException {
        if (context.ownContainer().isPresent()) {
            return "The container has no access to the host's directories. Give a file name without a directory.";
        }
        return failure instanceof AccessDeniedException
                        && context.host().process().root()
                ? FileAccess.ROOT_SQUASH + " Choose a local directory, such as /var/backups."
                : "Choose a directory you can write to.";
    }

    private void printStepsForHost(OwnContainer container, Terminal terminal) {
        Path saved = file.toAbsolutePath();
        terminal.print("The file is in the container. To move it out, run this on the host:");
        terminal.print("  (umask 077; " + container.copyCommand(saved, file.getFileName()) + ") && "
                + container.command("exec") + " rm " + ShellWord.of(saved));
        terminal.print("To restore it on a new node, run this before you create the container:");
        terminal.print("  " + container.restoreCommand(file.getFileName()));
    }
}
