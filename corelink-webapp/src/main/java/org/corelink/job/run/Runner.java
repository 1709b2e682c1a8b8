package org.corelink.job.run;

import java.time.Duration;
import java.util.Optional;
import org.corelink.job.queue.QueueClient;
import org.corelink.node.linux.ProcessContext;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** A process of {@code lib/runner}, or the place of one that is expected. Thread-safe, and never blocks. */
@Impure
final class Runner {

    /** A loop of short jobs shouldn't need a new runner for each. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(3);

    final QueueClient client;

    private volatile @Nullable Connection connection;
    private long usedNanos = System.nanoTime();
    private boolean hasQueued;

    /** {@code name} is what the server has called the context of its submitter; empty if systemd has started it. One of 0.03.1 doesn't know {@code --time} and {@code --share}, and one of 0.03.2 no changed limit. */
    record Connection(
            LineChannel channel, String name, ProcessContext context, boolean knowsOptions, boolean knowsEdits) {}

    Runner(QueueClient client) {
        this.client = client;
    }

    synchronized void connect(Connection next) {
        disconnect();
        connection = next;
        use();
        reportQueue();
    }

    synchronized void disconnect() {
        Optional.ofNullable(connection).ifPresent(old -> old.channel.close());
        connection = null;
    }

    /** Empty if it isn't connected now. */
    synchronized Optional<Connection> poll() {
        connection = connection != null && connection.channel.poll() ? connection : null;
        return Optional.ofNullable(connection);
    }

    /** Null if it wasn't connected at the last {@link #poll}. */
    @Nullable
    Connection connection() {
        return connection;
    }

    void use() {
        keepFor(Duration.ZERO);
    }

    synchronized void keepFor(Duration time) {
        usedNanos += Math.max(0, System.nanoTime() + time.toNanos() - usedNanos);
    }

    synchronized void setQueued(boolean hasJobs) {
        if (hasJobs != hasQueued) {
            hasQueued = hasJobs;
            use();
            reportQueue();
        }
    }

    /** Without queued jobs, it doesn't wait for a server that has stopped. */
    private void reportQueue() {
        send("waiting " + (hasQueued ? "yes" : "no"));
    }

    synchronized boolean isUnused() {
        return !hasQueued && System.nanoTime() - usedNanos >= IDLE_TIMEOUT.toNanos();
    }

    void send(String line) {
        Optional.ofNullable(connection).ifPresent(current -> current.channel.send(line));
    }
}
