package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramResult.Ended;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.shared.PrivateFile;

/** A data folder in a file of GNU tar. */
final class DataArchive {
    private static final Duration TIME = Duration.ofMinutes(10);

    /** GNU tar: a file grew, shrank or disappeared while it was read, as on every running node. The archive is complete. */
    private static final int FILES_CHANGED = 1;

    private final Path file;
    private final ProgramRunner runner;

    DataArchive(Path file, ProgramRunner runner) {
        this.file = file.toAbsolutePath();
        this.runner = runner;
    }

    /** A failure of tar; the message has its command and its output. */
    static final class ArchiveException extends Exception {
        private static final long serialVersionUID = 1L;

        ArchiveException(ProgramResult result) {
            super(result.failure());
        }
    }

    /**
     * Creates the file, which only its owner can read. Until it is complete, it has another name, so a killed command leaves no part
     * of it.
     *
     * @param excluded patterns of names to leave out
     * @throws FileAlreadyExistsException if there is such a file
     */
    void pack(Path folder, List<String> excluded) throws IOException, ArchiveException, InterruptedException {
        Path unfinished = Unfinished.in(file.getParent(), runner);
        Files.createFile(unfinished, PrivateFile.OWNER_ONLY);
        // For Ctrl-C, which ends the process without the block below.
        unfinished.toFile().deleteOnExit();
        try {
            PrivateFile.giveToOwnerOfFolder(unfinished);
            requirePacked(runner.run(new Command(tar(folder, excluded, unfinished.toString()), TIME)));
            PrivateFile.sync(unfinished);
            PrivateFile.move(unfinished, file);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /** Creates the file from an archive or a directory that only this user can read, as on NFS with root_squash. Needs root. */
    void copyAs(String user, Path source, List<String> excluded) throws ArchiveException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", "exec runuser -u \"$@\" >\"$0\"", file.toString(), user, "--"));
        if (FileAccess.testAs(user, "-d", source, runner)) {
            command.addAll(tar(source.toAbsolutePath(), excluded, "-"));
            requirePacked(runner.run(new Command(command, TIME)));
        } else {
            command.addAll(List.of("cat", source.toAbsolutePath().toString()));
            requireSuccess(runner.run(new Command(command, TIME)));
        }
    }

    private static List<String> tar(Path folder, List<String> excluded, String output) {
        List<String> command = new ArrayList<>(List.of("tar", "-C", folder.toString()));
        excluded.forEach(each -> command.add("--exclude=" + each));
        command.addAll(List.of("-czf", output, "."));
        return command;
    }

    private static void requirePacked(ProgramResult result) throws ArchiveException {
        if (!(result instanceof Ended ended && ended.exitCode() == FILES_CHANGED)) {
            requireSuccess(result);
        }
    }

    private static void requireSuccess(ProgramResult result) throws ArchiveException {
        if (!result.isSuccess()) {
            throw new ArchiveException(result);
        }
    }

    /** Unpacks the file. The files keep their permissions, and belong to the user of this process. */
    void unpack(Path folder) throws ArchiveException, InterruptedException {
        requireSuccess(runner.run(new Command(
                List.of("tar", "-C", folder.toString(), "--no-same-owner", "-xpzf", file.toString()), TIME)));
    }
}
