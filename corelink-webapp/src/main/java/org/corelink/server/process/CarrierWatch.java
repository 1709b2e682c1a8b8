package org.corelink.server.process;

import java.lang.management.ManagementFactory;
import java.util.function.BooleanSupplier;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.corelink.node.linux.LinuxProcess;

/**
 * Adds carriers for virtual threads while all of them are blocked in the kernel, as by a data folder on a file server that does not answer.
 * Java does so for name servers and programs only. Otherwise, two such requests would stop all others on a host with two processors.
 * Not safe for threads.
 */
final class CarrierWatch {
    private static final System.Logger LOG = System.getLogger(CarrierWatch.class.getName());

    /** More requests at the same time wait until files answer. */
    private static final int MOST = 256;

    /** The kernel keeps the first 15 letters of the names of threads. */
    private static final String CARRIER = "ForkJoinPool-1-";

    private final VirtualThreadSchedulerMXBean scheduler;
    private final BooleanSupplier isAnyRunning;
    private final int usual;
    private boolean wereBlocked;

    /** @param isAnyRunning whether any carrier uses or wants a processor */
    CarrierWatch(VirtualThreadSchedulerMXBean scheduler, BooleanSupplier isAnyRunning) {
        this.scheduler = scheduler;
        this.isAnyRunning = isAnyRunning;
        usual = scheduler.getParallelism();
    }

    /** Made at the first look, because the classes of Java's management take time at the start. */
    private static final class OfThisProcess {
        static final CarrierWatch WATCH = new CarrierWatch(
                ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class), CarrierWatch::isAnyRunning);
    }

    static void lookAtThisProcess() {
        OfThisProcess.WATCH.look();
    }

    private static boolean isAnyRunning() {
        return LinuxProcess.self().threads().stream()
                .flatMap(thread -> thread.stat().stream())
                .anyMatch(stat -> stat.name().startsWith(CARRIER) && stat.state() == 'R');
    }

    private boolean isSaturated() {
        return scheduler.getQueuedVirtualThreadCount() > 0 && scheduler.getMountedVirtualThreadCount() >= usual;
    }

    /** Called every second. */
    void look() {
        int carriers = scheduler.getParallelism();
        // Reading the threads takes a while. Carriers that have finished their work meanwhile are idle, not blocked.
        boolean areBlocked = isSaturated() && !isAnyRunning.getAsBoolean() && isSaturated();
        if (areBlocked && wereBlocked && carriers < MOST) {
            scheduler.setParallelism(Math.min(2 * carriers, MOST));
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} requests are blocked on a file system or directory service that is not responding. Other"
                            + " requests aren''t affected.",
                    carriers);
        } else if (carriers > usual && scheduler.getMountedVirtualThreadCount() == 0) {
            scheduler.setParallelism(usual);
        }
        wereBlocked = areBlocked;
    }
}
