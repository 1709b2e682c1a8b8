package org.corelink.feature.usage.hours;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.corelink.feature.usage.hours.UsageLog.GpuTime;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.owner.Pods;
import org.corelink.node.usage.EnergyDays;

/**
 * Decides who gets the time of the GPUs: all users with a compute process on a GPU share it. That of pods belongs to their namespace.
 *
 * @param gpus with their processes now
 * @param busy indexes of the GPUs that were used at any moment since the last count
 * @param watts mean power of the GPUs since the last count, by index, where it is known
 */
record GpuShares(List<Gpu> gpus, Set<Integer> busy, Map<Integer, Double> watts) {
    private static final long STEP = 60;

    /** What is seen now has been so for this time. Of earlier time, only the start of a process is known. */
    static final long RECENT = 2 * STEP;

    /**
     * Adds the time before now to a log. After a pause of CoreLink, a process has used its GPU since its start, with the power of now.
     *
     * @return whether any GPU has a user
     */
    boolean addTo(UsageLog log, HostTime now, long seconds) {
        boolean isUsed = false;
        if (watts.isEmpty()) {
            log.missEnergy(now.hour());
        }
        for (long ago = seconds; ago > 0; ago -= STEP) {
            long length = Math.min(STEP, ago);
            long middle = ago - length / 2;
            for (Gpu gpu : gpus) {
                Set<String> users = users(gpu, now, middle);
                long hour = HostTime.hourAt(now.epochSeconds() - middle);
                long share = Math.round(length * 1_000.0 / Math.max(1, users.size()));
                long joules = Math.round(length * watts(gpu, users, now) / Math.max(1, users.size()));
                boolean isIdle = middle < RECENT && !busy.contains(gpu.index());
                users.forEach(user -> log.add(hour, user, new GpuTime(share, isIdle ? share : 0, joules)));
                if (users.isEmpty() && joules > 0) {
                    log.add(hour, EnergyDays.NOBODY, new GpuTime(0, 0, joules));
                }
                isUsed |= !users.isEmpty();
            }
        }
        return isUsed;
    }

    /** The power of a GPU while it had these users. Before its present program started, it was idle. */
    private double watts(Gpu gpu, Set<String> users, HostTime now) {
        double present = watts.getOrDefault(gpu.index(), 0.0);
        return users.isEmpty() && !users(gpu, now, 0).isEmpty() ? EnergyDays.IDLE_SHARE * present : present;
    }

    private static Set<String> users(Gpu gpu, HostTime now, long secondsAgo) {
        Set<String> users = new HashSet<>();
        for (GpuProcess process : Objects.requireNonNullElse(gpu.reading().processes(), List.<GpuProcess>of())) {
            String user = process.owner().user();
            if (user != null
                    && process.isJob()
                    && (secondsAgo < RECENT || hasRun(process, now.uptimeSeconds() - secondsAgo))) {
                users.add(Pods.account(user));
            }
        }
        return users;
    }

    private static boolean hasRun(GpuProcess process, long uptimeSeconds) {
        Long start = process.owner().startMinutes();
        return start != null && start * STEP <= uptimeSeconds;
    }

    /** Whether a GPU is in use, or might be. */
    static boolean isBusy(Gpu gpu) {
        Integer percent = gpu.reading().utilizationPercent();
        return percent == null || percent >= FreeGpu.BUSY_PERCENT;
    }
}
