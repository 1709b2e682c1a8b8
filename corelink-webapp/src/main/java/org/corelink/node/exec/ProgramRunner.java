package org.corelink.node.exec;

import java.util.function.Consumer;

/**
 * Runs external programs; {@link ChildProcess#run} is the implementation.
 *
 * <p>Every end is a {@link ProgramResult}, not an exception. Programs get no input and an English locale. At the end of their time
 * limit, they are killed together with all their child processes.
 */
public interface ProgramRunner {
    /** A result has the first bytes of each output, up to this number. */
    int MAX_OUTPUT = 1 << 20;

    /**
     * Runs a program and waits for its end.
     *
     * @param lines receives each line of both outputs immediately, on another thread
     * @throws InterruptedException if the calling thread is interrupted; the program is then killed
     */
    ProgramResult run(Command command, Consumer<String> lines) throws InterruptedException;

    default ProgramResult run(Command command) throws InterruptedException {
        return run(command, _ -> {});
    }

    /** This runner, which also writes each command to {@code log}. */
    default ProgramRunner loggedTo(Consumer<String> log) {
        return (command, lines) -> {
            log.accept("runs " + command);
            return run(command, lines);
        };
    }
}
