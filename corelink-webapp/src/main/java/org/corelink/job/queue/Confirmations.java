package org.corelink.job.queue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.corelink.job.local.JournalEntry;
import org.jspecify.annotations.Nullable;

/**
 * Holds back whatever must not happen before the journal has the entries so far. They are released in order. A write that fails or takes too long
 * is reported and repeated. It's never rolled back, because it may have reached the disk.
 *
 * <p>That leaves one gap. If the disk fails just as a job of {@code run -d --no-wait} starts, the server refuses it. If it then crashes before the
 * client hears that, the client's retry can find the stored start and print the ID, although the command never ran.
 */
final class Confirmations {
    /** A write that takes longer counts as failed, although it can still succeed. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Deque<Pending> pending = new ArrayDeque<>();
    private final List<JournalEntry> entries = new ArrayList<>();
    private long lastStep;
    private long storedStep;
    private boolean isFailing;

    /** That of the current write. The next one only begins after it, so its time does too. */
    private Duration deadline = Duration.ZERO;

    /** Without {@code onFailure}, it waits as long as it takes. */
    private record Pending(
            long step, Runnable onStored, @Nullable Runnable onFailure) {}

    void write(QueueJob job, JournalEntry entry, Runnable onStored, Moment now) {
        job.isJournaled = true;
        lastStep += entries.isEmpty() ? 1 : 0;
        entries.add(entry);
        await(onStored, null, now);
    }

    /** Runs one of the two. */
    void await(Runnable onStored, @Nullable Runnable onFailure, Moment now) {
        if (storedStep == lastStep) {
            onStored.run();
        } else if (isFailing && onFailure != null) {
            onFailure.run();
        } else {
            deadline = pending.isEmpty() ? now.after(TIMEOUT) : deadline;
            pending.add(new Pending(lastStep, onStored, onFailure));
        }
    }

    void onStored(long step, Moment now) {
        deadline = now.after(TIMEOUT);
        storedStep = Math.max(storedStep, step);
        isFailing = false;
        while (!pending.isEmpty() && pending.getFirst().step <= storedStep) {
            pending.removeFirst().onStored.run();
        }
    }

    void onFailure() {
        isFailing = storedStep < lastStep;
        List<Runnable> failures = pending.stream()
                .map(Pending::onFailure)
                .filter(Objects::nonNull)
                .toList();
        pending.removeIf(each -> each.onFailure != null);
        failures.forEach(Runnable::run);
    }

    void tick(Moment now) {
        if (!pending.isEmpty() && now.hasReached(deadline)) {
            onFailure();
        }
    }

    boolean isFailing() {
        return isFailing;
    }

    NodeQueue.Step finishStep(List<QueueEffect> effects) {
        NodeQueue.Step step = new NodeQueue.Step(lastStep, List.copyOf(entries), List.copyOf(effects));
        entries.clear();
        return step;
    }
}
