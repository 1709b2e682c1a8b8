package org.corelink.local;

import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.corelink.linux.Uptime;

/** Keeps the order in which commands have connected until they are in the line for GPUs, although each has its own thread. */
final class ArrivalOrder {
    private final long patienceNanos;
    private final SortedSet<Long> arriving = new TreeSet<>();
    private long last;

    /** When a command entered the line or ended the last time. */
    private long progressNanos;

    /** @param patience longest time without progress, because a command may send nothing */
    ArrivalOrder(Duration patience) {
        patienceNanos = patience.toNanos();
    }

    /** A command has connected. Returns its number: the time since the start of the host in microseconds, or a later one if that is taken. */
    synchronized long arrive() {
        last = Math.max(last + 1, TimeUnit.NANOSECONDS.toMicros(Uptime.now().toNanos()));
        arriving.add(last);
        return last;
    }

    /** Waits until all earlier commands are in the line. */
    synchronized void await(long number) throws InterruptedException {
        long left = patienceNanos;
        while (arriving.first() < number && left > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
            left = progressNanos + patienceNanos - System.nanoTime();
        }
    }

    /** The command is in the line, or has ended. */
    synchronized void leave(long number) {
        if (arriving.remove(number)) {
            progressNanos = System.nanoTime();
            notifyAll();
        }
    }
}
