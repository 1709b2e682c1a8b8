package org.corelink.node.gpu.nvml;

import java.util.ArrayDeque;
import java.util.Deque;
import org.corelink.node.gpu.Xid;
import org.jspecify.annotations.Nullable;

/**
 * The errors (XID) of a GPU. Several can come at once, but a reading has room for one. So each error that needs an administrator is
 * shown for some samples, and other nodes see it even if they miss a heartbeat. For one thread.
 */
final class ErrorNumbers {
    /** Samples in which an error is shown before the next one replaces it. */
    private static final int SHOWN = 2;

    private final Deque<Integer> waiting = new ArrayDeque<>();
    private @Nullable Integer shown;
    private int samples;
    private int count;
    private boolean needsReset;

    void add(int xid) {
        needsReset |= Xid.actionOf(xid) == Xid.Action.RESET;
        boolean follows = Xid.onlyFollows(xid) && count > 0;
        if (!follows) {
            count++;
            waiting.removeIf(other -> other == xid || !Xid.needsAdministrator(other));
            waiting.add(xid);
        }
    }

    void sample() {
        samples++;
        Integer before = shown;
        if (!waiting.isEmpty() && (before == null || samples > SHOWN || !Xid.needsAdministrator(before))) {
            shown = waiting.remove();
            samples = 1;
        }
    }

    /** The number to show; null for none. */
    @Nullable
    Integer shown() {
        return shown;
    }

    /** How many have occurred. Those that only follow others do not count. */
    int count() {
        return count;
    }

    /** Whether an error that needs a reset has occurred since the last call. */
    boolean takeNeedsReset() {
        boolean result = needsReset;
        needsReset = false;
        return result;
    }
}
