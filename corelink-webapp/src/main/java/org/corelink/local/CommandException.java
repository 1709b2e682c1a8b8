package org.corelink.local;

/** Ends a command with an exit code and a message. */
public final class CommandException extends Exception {
    public static final int FAILED = 1;
    public static final int USAGE = 2;

    /** The request is for more GPUs than there are. */
    public static final int TOO_MANY = 6;

    public static final int NONE_FREE = 7;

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
}
