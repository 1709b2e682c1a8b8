package org.corelink.job.local;

import java.util.concurrent.atomic.AtomicLong;
import org.corelink.shared.Impure;

/** Gives out this node's job IDs. Thread-safe. */
@Impure
public final class JobNumbers {
    private final AtomicLong last = new AtomicLong();

    public long next() {
        return last.incrementAndGet();
    }

    /** For a number that nobody has seen. */
    public void giveBack(long number) {
        last.compareAndSet(number, number - 1);
    }

    public long last() {
        return last.get();
    }

    void skipTo(long number) {
        last.accumulateAndGet(number, Math::max);
    }
}
