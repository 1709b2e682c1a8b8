package org.corelink.ui.terminal;

import java.util.List;

/** Ends a command with an exit code and a message. */
public final class CommandException extends Exception {
    public static final int FAILED = 1;
    public static final int USAGE = 2;

    /** The server or the node isn't running. */
    public static final int UNAVAILABLE = 4;

    /** The request is for more GPUs than there are. */
    public static final int TOO_MANY = 6;

    public static final int NONE_FREE = 7;

    /** The job didn't succeed, but has no exit code of its own. */
    public static final int NO_EXIT_CODE = 125;

    private static final long serialVersionUID = 1L;

    private final int code;

    public CommandException(int code, String message) {
        super(message);
        this.code = code;
    }

    public int code() {
        return code;
    }

    public static CommandException usage(String message) {
        return new CommandException(USAGE, message);
    }

    /** The same with more lines. */
    public CommandException followedBy(List<String> lines) {
        return lines.isEmpty() ? this : new CommandException(code, getMessage() + "\n" + String.join("\n", lines));
    }
}
