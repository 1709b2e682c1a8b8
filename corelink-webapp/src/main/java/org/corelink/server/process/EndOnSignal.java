package org.corelink.server.process;

import java.time.Duration;
import org.corelink.shared.Impure;

/**
 * What happens upon SIGINT or SIGTERM: the work is closed, and the process ends with exit code 0 because it was asked
 * to, or 1 if closing took too long. Without this the JVM would report the signal as a failure.
 */
@Impure
public final class EndOnSignal {
    private static final int DONE = 0;
    private static final int FAILED = 1;

    /** Time for a clean end, which a busy host needs. Docker kills a container after 10 s. */
    private static final Duration PATIENCE = Duration.ofSeconds(9);

    private EndOnSignal() {}

    /** A shutdown hook that closes {@code work}. */
    public static Thread hook(Runnable work) {
        return Thread.ofPlatform().name("end-on-signal").unstarted(() -> {
            Thread closing = Thread.ofPlatform().daemon().name("closing").start(work);
            Runtime.getRuntime().halt(isDone(closing) ? DONE : FAILED);
        });
    }

    private static boolean isDone(Thread closing) {
        try {
            return closing.join(PATIENCE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
