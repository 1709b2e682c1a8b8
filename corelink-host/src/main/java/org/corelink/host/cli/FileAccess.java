package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramRunner;

/** Tells a missing permission from a missing file, which {@link java.nio.file.Files#exists} can't behind a closed directory. */
final class FileAccess {
    static final String ROOT_SQUASH = "Root has no access to users' files on NFS with root_squash.";

    private FileAccess() {}

    /** For writing to a file that doesn't exist yet, its nearest directory counts. */
    static boolean isDenied(Path file, AccessMode mode) {
        try {
            file.getFileSystem().provider().checkAccess(file, mode);
            return false;
        } catch (AccessDeniedException e) {
            return true;
        } catch (IOException e) {
            Path parent = file.toAbsolutePath().getParent();
            return mode == AccessMode.WRITE
                    && e instanceof NoSuchFileException
                    && parent != null
                    && isDenied(parent, mode);
        }
    }

    /** Runs {@code test} with an option such as {@code -d} as another user. Needs root. */
    static boolean testAs(String user, String option, Path file, ProgramRunner runner) throws InterruptedException {
        return runner.run(Command.of(
                        "runuser",
                        "-u",
                        user,
                        "--",
                        "test",
                        option,
                        file.toAbsolutePath().toString()))
                .isSuccess();
    }
}
