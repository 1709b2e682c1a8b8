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
            List<String> command = new ArrayList<>(List.of("tar", "-C", folder.toString()));
            excluded.forEach(each -> command.add("--exclude=" + each));
            command.addAll(List.of("-czf", unfinished.toString(), "."));
            ProgramResult result = runner.run(new Command(command, TIME));
            if (!result.isSuccess() && !(result instanceof Ended ended && ended.exitCode() == FILES_CHANGED)) {
                throw new ArchiveException(result);
            }
            PrivateFile.sync(unfinished);
            PrivateFile.move(unfinished, file);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /** Unpacks the file. The files keep their permissions, and belong to the user of this process. */
    void unpack(Path folder) throws ArchiveException, InterruptedException {
        ProgramResult result = runner.run(new Command(
                List.of("tar", "-C", folder.toString(), "--no-same-owner", "-xpzf", file.toString()), TIME));
        if (!result.isSuccess()) {
            throw new ArchiveException(result);
        }
    }
}
