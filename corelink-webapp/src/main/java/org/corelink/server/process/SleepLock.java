package org.corelink.server.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.shared.Impure;
import org.corelink.ui.Feature;
import org.jspecify.annotations.Nullable;

/** Keeps the host from suspending while a job runs, if logind allows that. */
@Impure
public final class SleepLock implements Feature {
    private static final System.Logger LOG = System.getLogger(SleepLock.class.getName());

    /** It also bridges the gap between two jobs. */
    private static final Duration CHECK = Duration.ofSeconds(5);

    private static final Duration RETRY = Duration.ofMinutes(1);

    private final BooleanSupplier hasJob;
    private volatile @Nullable Thread holder;
    private volatile boolean hasWarned;

    public SleepLock(BooleanSupplier hasJob) {
        this.hasJob = hasJob;
    }

    @Override
    public void look(ClusterView view, Moment now) {
        Thread thread = holder;
        if ((thread == null || !thread.isAlive()) && hasJob.getAsBoolean()) {
            holder = Thread.ofPlatform().daemon().name("sleep-lock").start(this::run);
        }
    }

    private void run() {
        try {
            if (!Files.isDirectory(Path.of("/run/systemd/system")) || !hold()) {
                Thread.sleep(RETRY);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean hold() throws InterruptedException {
        try (LogindBus logind = LogindBus.open()) {
            logind.inhibitSleep("A job of corelink run is running", "block");
            for (int idle = 0; idle < 2; idle = hasJob.getAsBoolean() ? 0 : idle + 1) {
                Thread.sleep(CHECK);
            }
            return true;
        } catch (IOException e) {
            LOG.log(
                    hasWarned ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                    "Can''t keep this node from suspending under a running job ({0}). Turn off automatic suspend, or"
                            + " run CoreLink as the service.",
                    e.getMessage());
            hasWarned = true;
            return false;
        }
    }

    @Override
    public void close() {
        Optional.ofNullable(holder).ifPresent(Thread::interrupt);
    }
}
