package org.corelink.host.snapshot;

import java.io.IOException;
import org.corelink.shared.files.FileErrors;

/** Ends the command with a message for the user. */
final class SnapshotException extends Exception {
    private static final long serialVersionUID = 1L;

    private static final int FAILED = 1;
    private static final int USAGE = 2;

    private final int exitCode;

    SnapshotException(String message) {
        this(message, FAILED);
    }

    private SnapshotException(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    static SnapshotException tooLarge(String limit, String largest) {
        return new SnapshotException(
                "The project exceeds the limit of " + limit + ", so nothing was copied. Most of it is in " + largest
                        + ". Keep data in a directory that .gitignore lists.",
                USAGE);
    }

    static SnapshotException unreadable(String file, IOException error) {
        return new SnapshotException("Can't read " + file + ": " + FileErrors.reason(error)
                + ". Correct its permissions, or add it to .gitignore.");
    }

    static SnapshotException unwritable(String what, IOException error) {
        return new SnapshotException("Can't write the snapshot's " + what + ": " + FileErrors.reason(error)
                + ". Nothing was started. Check the permissions and the free space there.");
    }

    int exitCode() {
        return exitCode;
    }
}
