package org.corelink.node.linux;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The file {@code /proc/PID/stat} (proc_pid_stat(5)). Times are in ticks.
 *
 * @param state of its main thread
 * @param terminal device number of the controlling terminal; 0 for none
 * @param ownsTerminal whether it leads the session of that terminal, which hangs up when it exits
 * @param isFork whether it still runs the program of the process that has forked it
 * @param ticks CPU time of all its threads
 * @param systemTicks the part of it in the kernel
 * @param childTicks CPU time of the children that it has waited for
 * @param majorFaults including those of these children
 * @param start uptime when it started
 * @param stackAddress changes with each {@code exec}, and is empty while the kernel loads the program
 * @param exitStatus of a zombie. Other users read 0, so only another value is present
 */
public record ProcStat(
        long pid,
        String name,
        char state,
        long parent,
        int terminal,
        boolean ownsTerminal,
        boolean isFork,
        long ticks,
        long systemTicks,
        long childTicks,
        long majorFaults,
        int nice,
        int threads,
        long start,
        long residentPages,
        OptionalLong stackAddress,
        OptionalInt exitStatus) {
    /** {@code USER_HZ}, the same on all architectures. */
    public static final double TICKS_PER_SECOND = 100;

    private static final int PF_FORKNOEXEC = 0x40;

    // Positions after the name, counted from the state.
    private static final int PARENT = 1;
    private static final int SESSION = 3;
    private static final int TERMINAL = 4;
    private static final int FLAGS = 6;
    private static final int MAJOR_FAULTS = 9;
    private static final int USER_TIME = 11;
    private static final int NICE = 16;
    private static final int THREADS = 17;
    private static final int START = 19;
    private static final int VIRTUAL_SIZE = 20;
    private static final int RESIDENT = 21;
    private static final int CODE_ADDRESS = 23;
    private static final int STACK_ADDRESS = 25;
    private static final int EXIT_STATUS = 49;

    /** Empty if the text is cut off or has another form. */
    static Optional<ProcStat> parse(String text) {
        // The name can contain spaces and parentheses.
        int nameStart = text.indexOf('(');
        int nameEnd = text.lastIndexOf(')');
        String[] fields = text.substring(nameEnd + 1).strip().split(" ", -1);
        if (nameStart < 0 || nameEnd < nameStart || fields.length <= RESIDENT) {
            return Optional.empty();
        }
        try {
            int exitStatus = fields.length > EXIT_STATUS ? Integer.parseInt(fields[EXIT_STATUS]) : 0;
            long pid = Long.parseLong(text.substring(0, nameStart).strip());
            int terminal = (int) Long.parseLong(fields[TERMINAL]);
            return Optional.of(new ProcStat(
                    pid,
                    text.substring(nameStart + 1, nameEnd),
                    fields[0].charAt(0),
                    Long.parseLong(fields[PARENT]),
                    terminal,
                    terminal != 0 && Long.parseLong(fields[SESSION]) == pid,
                    (Long.parseLong(fields[FLAGS]) & PF_FORKNOEXEC) != 0,
                    pair(fields, USER_TIME),
                    Long.parseLong(fields[USER_TIME + 1]),
                    pair(fields, USER_TIME + 2),
                    pair(fields, MAJOR_FAULTS),
                    Integer.parseInt(fields[NICE]),
                    Integer.parseInt(fields[THREADS]),
                    Long.parseLong(fields[START]),
                    Long.parseLong(fields[RESIDENT]),
                    stackAddress(fields),
                    exitStatus == 0 ? OptionalInt.empty() : OptionalInt.of(exitStatus)));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static OptionalLong stackAddress(String[] fields) {
        if (fields.length <= STACK_ADDRESS) {
            return OptionalLong.of(0);
        }
        boolean isLoading = fields[CODE_ADDRESS].equals("0") && !fields[VIRTUAL_SIZE].equals("0");
        return isLoading ? OptionalLong.empty() : OptionalLong.of(Long.parseUnsignedLong(fields[STACK_ADDRESS]));
    }

    private static long pair(String[] fields, int first) {
        return Long.parseLong(fields[first]) + Long.parseLong(fields[first + 1]);
    }

    /** Whether its main thread has exited. */
    public boolean isZombie() {
        return state == 'Z' || state == 'X' || state == 'x';
    }

    /** Whether a signal has suspended it, as Ctrl-Z does. */
    public boolean isStopped() {
        return state == 'T';
    }

    /** Whether its main thread is in an uninterruptible sleep. */
    public boolean isBlocked() {
        return state == 'D';
    }
}
