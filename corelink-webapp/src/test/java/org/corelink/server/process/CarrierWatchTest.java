package org.corelink.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import javax.management.ObjectName;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;

class CarrierWatchTest {
    private final Scheduler scheduler = new Scheduler();
    private boolean isAnyRunning;
    private final CarrierWatch watch = new CarrierWatch(scheduler, () -> isAnyRunning);

    private static final class Scheduler implements VirtualThreadSchedulerMXBean {
        private int parallelism = 2;
        private int mounted;
        private long queued;

        @Override
        public int getParallelism() {
            return parallelism;
        }

        @Override
        public void setParallelism(int size) {
            parallelism = size;
        }

        @Override
        public int getPoolSize() {
            return parallelism;
        }

        @Override
        public int getMountedVirtualThreadCount() {
            return mounted;
        }

        @Override
        public long getQueuedVirtualThreadCount() {
            return queued;
        }

        @Override
        public ObjectName getObjectName() {
            throw new UnsupportedOperationException("it has no server");
        }
    }

    private int carriersAfter(int looks) {
        for (int i = 0; i < looks; i++) {
            watch.look();
        }
        return scheduler.parallelism;
    }

    @Test
    void blockedCarriersAreReplacedUntilTheyReturn() {
        scheduler.mounted = 2;
        scheduler.queued = 1;
        assertThat(carriersAfter(1)).as("it may just have come").isEqualTo(2);
        assertThat(carriersAfter(1)).isEqualTo(4);
        assertThat(carriersAfter(20)).as("a limit").isEqualTo(256);
        scheduler.queued = 0;
        assertThat(carriersAfter(1)).as("still blocked").isEqualTo(256);
        scheduler.mounted = 0;
        assertThat(carriersAfter(1)).isEqualTo(2);
    }

    /** A download waits for each of its parts, so its thread is often queued for an instant. */
    @Test
    void idleCarriersAreNotBlocked() {
        scheduler.queued = 1;
        assertThat(carriersAfter(10)).isEqualTo(2);
        CarrierWatch slow = new CarrierWatch(scheduler, () -> {
            scheduler.mounted = 0;
            scheduler.queued = 0;
            return false;
        });
        for (int i = 0; i < 2; i++) {
            scheduler.mounted = 2;
            scheduler.queued = 1;
            slow.look();
        }
        assertThat(scheduler.parallelism).isEqualTo(2);
    }

    @Test
    void busyCarriersAreEnough() {
        scheduler.mounted = 2;
        scheduler.queued = 10_000;
        isAnyRunning = true;
        assertThat(carriersAfter(10)).isEqualTo(2);
    }
}
