package org.corelink.node.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.node.NodeMetric;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.ProcStatus;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** Looks at this very process through {@code /proc/self}. One thread at a time. */
@Impure
public final class OwnProcess implements Supplier<Map<NodeMetric, Double>> {

    private static final long BYTES_PER_MIB = 1 << 20;
    private static final double PERCENT = 100;

    private final LinuxProcess self;
    private final LongSupplier nanoClock;
    private final MeanRate ticks = new MeanRate();

    /**
     * Reads under {@code self}.
     *
     * @param nanoClock as {@link System#nanoTime()}
     */
    OwnProcess(Path self, LongSupplier nanoClock) {
        this.self = new LinuxProcess(self);
        this.nanoClock = nanoClock;
    }

    public static OwnProcess ofThisProcess() {
        return new OwnProcess(LinuxProcess.PROC.resolve("self"), System::nanoTime);
    }

    @Override
    public Map<NodeMetric, Double> get() {
        Map<NodeMetric, Double> metrics = new EnumMap<>(NodeMetric.class);
        ProcStatus status = self.status();
        Runtime runtime = Runtime.getRuntime();
        NodeMetric.PROCESS_CPU.put(
                metrics, self.stat().map(stat -> cpuPercent(stat.ticks())).orElse(null));
        NodeMetric.PROCESS_MEMORY.put(metrics, Math.floor(status.residentBytes() / BYTES_PER_MIB));
        NodeMetric.PROCESS_HEAP.put(metrics, (runtime.totalMemory() - runtime.freeMemory()) / BYTES_PER_MIB);
        NodeMetric.PROCESS_THREADS.put(metrics, status.threads());
        NodeMetric.PROCESS_FILES.put(metrics, openDescriptors());
        return metrics;
    }

    private @Nullable Double cpuPercent(long used) {
        Double perSecond = ticks.perSecond(nanoClock.getAsLong(), used);
        return perSecond == null
                ? null
                : (Double) (Math.round(perSecond * PERCENT * 10 / ProcStat.TICKS_PER_SECOND) / 10.0);
    }

    private @Nullable Integer openDescriptors() {
        try (Stream<Path> open = Files.list(self.directory().resolve("fd"))) {
            // Less the one that lists them.
            return (int) Math.max(0, open.count() - 1);
        } catch (IOException e) {
            // No proc file system, or no descriptor left to list them with: unknown.
            return null;
        }
    }
}
