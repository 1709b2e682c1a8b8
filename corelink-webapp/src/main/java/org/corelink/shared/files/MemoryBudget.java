package org.corelink.shared.files;

import java.util.concurrent.Semaphore;
import org.corelink.shared.Impure;

/** Limits the memory that large responses hold while their clients read them. Small responses are never refused. Thread-safe. */
@Impure
public final class MemoryBudget {
    private static final int SMALL_BYTES = 256 << 10;

    private final int mib;
    private final Semaphore bytes;

    /** Memory that is in use until it is closed. */
    @FunctionalInterface
    public interface Share extends AutoCloseable {
        @Override
        void close();
    }

    public MemoryBudget(int mib) {
        this.mib = mib;
        bytes = new Semaphore(mib << 20);
    }

    /**
     * Takes memory for one response.
     *
     * @throws LimitException if other responses hold too much of it
     */
    public Share take(int size) {
        int counted = size <= SMALL_BYTES ? 0 : Math.min(size, mib << 20);
        if (!bytes.tryAcquire(counted)) {
            throw LimitException.busy(
                    "Large responses that other clients are still reading have reached the limit of " + mib + " MiB");
        }
        return () -> bytes.release(counted);
    }
}
