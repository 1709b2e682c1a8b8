package org.corelink.cluster.history.metric;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.corelink.cluster.history.metric.StoredReadings.GpuEnergy;
import org.corelink.cluster.simulation.SimulatedPast;
import org.corelink.cluster.simulation.SimulatedPast.PastGpu;
import org.corelink.cluster.simulation.SimulatedPast.PastNode;
import org.corelink.gossip.NodeId;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.GpuMetric;

/** Gives simulated nodes a history from before their start, where nothing is stored. */
record PastRows(SimulatedPast past, HistoryPeriod period) {
    private static final int UTILIZATION = column(GpuMetric.UTILIZATION.key());
    private static final int MEMORY = column(GpuMetric.MEMORY_USED.key());
    private static final int TEMPERATURE = column(GpuMetric.TEMPERATURE.key());
    private static final int POWER = column(GpuMetric.POWER.key());
    private static final int SM_CLOCK = column(GpuMetric.SM_CLOCK.key());
    private static final int FAN = column(GpuMetric.FAN.key());
    private static final int CPU = column("cpu");
    private static final int RAM = column("ram");
    private static final int BUSY = column("busy");

    /** For energy, the past is looked at so often. */
    private static final int LOOKS = 48;

    private static final double SECONDS_PER_HOUR = 3_600;
    private static final double WATTS_PER_KILOWATT = 1_000;

    private static int column(String key) {
        return RowColumns.KEYS.indexOf(key);
    }

    private static int[] row() {
        int[] values = new int[RowColumns.KEYS.size()];
        Arrays.fill(values, RowColumns.UNKNOWN);
        return values;
    }

    void add(NodeId node, Buckets buckets) {
        for (long time = period.start(); time < Math.min(period.end(), past.end()); time += period.step()) {
            for (PastNode at : past.at(node, time).stream().toList()) {
                int[] own = row();
                own[CPU] = at.cpuPercent();
                own[RAM] = at.memoryPercent();
                buckets.add(RowBuffer.NO_GPU, time, own);
                for (PastGpu gpu : at.gpus()) {
                    buckets.add(gpu.index(), time, row(gpu));
                }
            }
        }
    }

    private static int[] row(PastGpu gpu) {
        int[] values = row();
        values[UTILIZATION] = gpu.utilizationPercent();
        values[MEMORY] = gpu.memoryMiB();
        values[TEMPERATURE] = gpu.celsius();
        values[POWER] = gpu.watts();
        values[SM_CLOCK] = gpu.smMhz();
        values[FAN] = gpu.fanPercent() < 0 ? RowColumns.UNKNOWN : gpu.fanPercent();
        return values;
    }

    /** Adds the totals of the cluster at times without any. */
    void addTotals(Buckets buckets) {
        for (long time = period.start(); time < Math.min(period.end(), past.end()); time += period.step()) {
            List<PastGpu> gpus = buckets.at(RowBuffer.NO_GPU, time) == null
                    ? past.at(time).stream()
                            .flatMap(node -> node.gpus().stream())
                            .toList()
                    : List.of();
            if (!gpus.isEmpty()) {
                int[] totals = row();
                totals[BUSY] = (int) gpus.stream()
                        .filter(gpu -> gpu.utilizationPercent() >= FreeGpu.BUSY_PERCENT)
                        .count();
                totals[MEMORY] = gpus.stream().mapToInt(PastGpu::memoryMiB).sum();
                totals[POWER] = gpus.stream().mapToInt(PastGpu::watts).sum();
                buckets.add(RowBuffer.NO_GPU, time, totals);
            }
        }
    }

    /**
     * The energy of all GPUs until that time. Later readings are stored, also those of simulated nodes of earlier runs, which had
     * other ids.
     */
    List<GpuEnergy> energyBefore(long first) {
        record GpuDay(NodeId node, int gpu, LocalDate day) {}
        Map<GpuDay, Double> sums = new HashMap<>();
        long end = Math.min(first, Math.min(period.end(), past.end()));
        long step = Math.max(1, (end - period.start()) / LOOKS);
        for (long time = period.start(); time < end; time += step) {
            double hours = Math.min(step, end - time) / SECONDS_PER_HOUR;
            LocalDate day = ReadingFiles.day(time);
            for (PastNode node : past.at(time)) {
                node.gpus()
                        .forEach(gpu ->
                                sums.merge(new GpuDay(node.id(), gpu.index(), day), gpu.watts() * hours, Double::sum));
            }
        }
        return sums.entrySet().stream()
                .map(gpu -> new GpuEnergy(
                        gpu.getKey().node(),
                        gpu.getKey().gpu(),
                        gpu.getKey().day(),
                        gpu.getValue() / WATTS_PER_KILOWATT))
                .toList();
    }
}
