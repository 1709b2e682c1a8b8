package org.corelink.job.load;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import org.corelink.node.linux.CpuTimes;
import org.corelink.node.linux.HostCounters;

/**
 * The CPU and memory counters of the node at one moment.
 *
 * @param cpus by the numbers of the online CPUs
 */
record NodeSnapshot(Map<Integer, CpuTimes> cpus, double totalBytes, double availableBytes, double refaultedPages) {

    static NodeSnapshot read(Path proc) {
        HostCounters counters = new HostCounters(proc);
        Optional<HostCounters.Memory> memory = counters.memory();
        return new NodeSnapshot(
                counters.timesPerCpu(),
                memory.map(each -> 1_024.0 * each.totalKiB()).orElse(Double.NaN),
                memory.map(each -> 1_024.0 * each.availableKiB()).orElse(Double.NaN),
                counters.refaultedPages());
    }

    /** Adds what has happened since {@code before} to the sample of a job that may run on the {@code allowed} CPUs. */
    void addTo(Sample sample, NodeSnapshot before, BitSet allowed, double seconds, double pageBytes) {
        int count = 0;
        double busy = 0;
        double idle = 0;
        for (Map.Entry<Integer, CpuTimes> cpu : cpus.entrySet()) {
            CpuTimes now = cpu.getValue();
            CpuTimes earlier = before.cpus.get(cpu.getKey());
            if (earlier != null && allowed.get(cpu.getKey())) {
                double all = (double) (now.total() - earlier.total());
                count++;
                busy += (now.busy() - earlier.busy()) / all;
                idle += (now.idle() - earlier.idle()) / all;
            }
        }
        if (count > 0) {
            sample.set(Signal.NODE_CORES, cpus.size())
                    .set(Signal.ALLOWED_CORES, count)
                    .set(Signal.BUSY_CORES, busy)
                    .set(Signal.IDLE_CORES, idle);
        }
        sample.set(Signal.NODE_BYTES, totalBytes)
                .set(Signal.NODE_USED, 1 - availableBytes / totalBytes)
                .set(Signal.NODE_REFAULTED, (refaultedPages - before.refaultedPages) * pageBytes / seconds);
    }
}
