package org.corelink.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Repeats assertions about changing values. On a busy host, a single look would fail. */
public final class Eventually {
    /** Far more than anything takes on a busy host. */
    public static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private Eventually() {}

    /** An assertion that may hold only after some time. */
    @FunctionalInterface
    public interface Assertion {
        /** Throws something as long as it does not hold. */
        void check() throws Exception;
    }

    /** Repeats an assertion until it holds; the failure is that of the last attempt. */
    public static void eventually(Assertion assertion) {
        eventually(PATIENCE, assertion);
    }

    /** The same for conditions that take minutes by design. */
    public static void eventually(Duration patience, Assertion assertion) {
        long start = System.nanoTime();
        while (true) {
            try {
                assertion.check();
                return;
            } catch (Exception | AssertionError e) {
                if (System.nanoTime() - start > patience.toNanos()
                        || Thread.currentThread().isInterrupted()) {
                    throw new AssertionError("not within " + patience + ": " + e.getMessage(), e);
                }
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Adds a description of the current state to the failure of an assertion. */
    public static void showingOnFailure(Callable<String> state, Runnable assertion) {
        try {
            assertion.run();
        } catch (AssertionError e) {
            String description;
            try {
                description = state.call();
            } catch (Exception unreadable) {
                e.addSuppressed(unreadable);
                throw e;
            }
            throw new AssertionError(e.getMessage() + "\n" + description, e);
        }
    }
}
