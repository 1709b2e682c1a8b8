package org.corelink.node.exec;

/** The end of an external program. */
public sealed interface ProgramResult {
    Command command();

    /**
     * The program ended by itself.
     *
     * @param exitCode 0 = success
     * @param output the beginning of its standard output
     * @param errors the beginning of its standard error
     */
    record Ended(Command command, int exitCode, String output, String errors) implements ProgramResult {}

    /**
     * The program was killed at the end of its time limit.
     *
     * @param errors its standard error up to then
     */
    record TimedOut(Command command, String errors) implements ProgramResult {}

    /** The program was killed because it printed more than {@code maxBytes}. */
    record TooMuchOutput(Command command, int maxBytes) implements ProgramResult {}

    record NotInstalled(Command command) implements ProgramResult {}

    /**
     * The program could not be started.
     *
     * @param reason the message of the operating system
     */
    record NotStarted(Command command, String reason) implements ProgramResult {
        static final String PERMISSION_DENIED = "permission denied";

        /** Whether the file exists, but this user may not run it. */
        public boolean isPermissionDenied() {
            return reason.equals(PERMISSION_DENIED);
        }
    }

    /** Whether the program ended with exit code 0. */
    default boolean isSuccess() {
        return this instanceof Ended ended && ended.exitCode() == 0;
    }

    /** Its standard output without surrounding white space; empty if the program did not end by itself. */
    default String text() {
        return this instanceof Ended ended ? ended.output().strip() : "";
    }

    /** The cause of a failure, with the command and its error output. */
    default String failure() {
        return switch (this) {
            case Ended ended -> "`" + command() + "` exited with code " + ended.exitCode() + withColon(ended.errors());
            case TimedOut late ->
                "`" + command() + "` timed out after " + command().timeout().toSeconds() + " s"
                        + withColon(late.errors());
            case TooMuchOutput flood -> "`" + command() + "` printed more than " + flood.maxBytes() + " bytes";
            case NotInstalled _ -> command().program() + " is not installed";
            case NotStarted failed -> "`" + command() + "` failed to start: " + failed.reason();
        };
    }

    private static String withColon(String errors) {
        String words = errors.strip();
        return words.isEmpty() ? "" : ": " + words;
    }
}
