package org.corelink.host.machine;

import java.util.concurrent.CountDownLatch;
import org.corelink.server.process.EndOnSignal;
import org.corelink.shared.Impure;

/** Runs a command that ends by Ctrl-C or SIGTERM with exit code 0. */
@Impure
public final class InterruptOnSignal {
    private InterruptOnSignal() {}

    /** The work, which ends when its thread is interrupted. */
    public interface Work<E extends Exception> {
        void run() throws E, InterruptedException;
    }

    /** Runs {@code work}. SIGINT and SIGTERM interrupt it, and the process ends after it with exit code 0. */
    public static <E extends Exception> void run(Work<E> work) throws E, InterruptedException {
        Thread worker = Thread.currentThread();
        CountDownLatch over = new CountDownLatch(1);
        Thread hook = EndOnSignal.hook(() -> {
            worker.interrupt();
            await(over);
        });
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            work.run();
        } finally {
            over.countDown();
            forget(hook);
        }
    }

    private static void await(CountDownLatch over) {
        try {
            over.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static void forget(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process ends because of a signal, and the hook has interrupted the work.
            System.getLogger(InterruptOnSignal.class.getName())
                    .log(System.Logger.Level.DEBUG, "Stopped by a signal", e);
        }
    }
}
