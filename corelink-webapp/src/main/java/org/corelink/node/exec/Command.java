package org.corelink.node.exec;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An external program with its arguments, which no shell interprets.
 *
 * @param argv the program and its arguments; a program without a slash is searched on the PATH
 * @param timeout time limit, after which the program is killed
 */
public record Command(List<String> argv, Duration timeout) {
    /** For programs that only print information. */
    private static final Duration SHORT = Duration.ofSeconds(20);

    /**
     * Takes an immutable copy of the list.
     *
     * @throws IllegalArgumentException if the program or the time limit is missing
     */
    public Command {
        argv = List.copyOf(argv);
        if (argv.isEmpty() || !timeout.isPositive()) {
            throw new IllegalArgumentException("a command needs a program and a time limit");
        }
    }

    /** A command with a time limit of 20 s. */
    public static Command of(String... argv) {
        return new Command(List.of(argv), SHORT);
    }

    public Command within(Duration time) {
        return new Command(argv, time);
    }

    public String program() {
        return argv.getFirst();
    }

    /** The command as a user would type it into a shell. */
    @Override
    public String toString() {
        return argv.stream().map(Command::quoted).collect(Collectors.joining(" "));
    }

    private static String quoted(String argument) {
        return argument.matches("[A-Za-z0-9@%+=:,./_-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
