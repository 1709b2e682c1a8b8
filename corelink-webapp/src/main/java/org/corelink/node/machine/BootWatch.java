package org.corelink.node.machine;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.linux.HostCounters;
import org.corelink.node.machine.PreviousBoot.End;
import org.corelink.shared.files.StateFile;
import org.jspecify.annotations.Nullable;

/** Stores each minute that this host runs, and finds out after a reboot how the boot before has ended. Any thread. */
public final class BootWatch implements AutoCloseable {
    private static final Duration STEP = Duration.ofMinutes(1);
    private static final int MAX_BYTES = 1_000;
    private static final String RUNNING = "running";
    private static final String STOPPED = "stopped";

    private final Path root;
    private final ProgramRunner programs;
    private final Clock clock;
    private final StateFile file;
    private final String boot;
    private Instant stored = Instant.MIN;
    private @Nullable PreviousBoot previous;

    /** {@code root} is the folder of the system. */
    BootWatch(Path data, Path root, ProgramRunner programs, Clock clock) {
        this.root = root;
        this.programs = programs;
        this.clock = clock;
        file = new StateFile(data.resolve("boot"), MAX_BYTES, "the cause of the next reboot will be unknown");
        boot = HostCounters.under(root).bootId();
    }

    public static BootWatch ofThisHost(Path data) {
        return new BootWatch(data, Path.of("/"), ChildProcess::run, Clock.systemUTC());
    }

    /** How the boot before this one has ended. The first call can take some seconds. */
    public synchronized PreviousBoot previous() {
        PreviousBoot known = previous == null ? find() : previous;
        previous = known;
        Instant now = clock.instant();
        // The clock can also be set back.
        if (now.isBefore(stored) || !now.isBefore(stored.plus(STEP))) {
            store(RUNNING, known);
        }
        return known;
    }

    /** The file has a line: boot, seconds since 1970, whether the console was stopped, end of the boot before, evidence. */
    private PreviousBoot find() {
        String[] words = file.read().strip().split(" ", 5);
        if (boot.isEmpty() || words.length < 4 || !words[1].matches("[0-9]{1,11}")) {
            return PreviousBoot.UNOBSERVED;
        }
        if (words[0].equals(boot)) {
            return PreviousBoot.of(words[3] + " " + (words.length == 5 ? words[4] : ""));
        }
        try {
            return new BootRecords(root, programs)
                    .end(words[0], Instant.ofEpochSecond(Long.parseLong(words[1])), words[2].equals(STOPPED));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new PreviousBoot(End.UNKNOWN, "");
        }
    }

    private void store(String state, PreviousBoot known) {
        Instant now = clock.instant();
        if (!boot.isEmpty()
                && file.write(boot + " " + now.getEpochSecond() + " " + state + " " + known.asText() + "\n")) {
            stored = now;
        }
    }

    /** A shutdown of the host stops this console too. */
    @Override
    public synchronized void close() {
        if (previous != null) {
            store(STOPPED, previous);
        }
    }
}
