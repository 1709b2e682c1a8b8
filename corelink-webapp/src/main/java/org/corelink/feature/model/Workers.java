package org.corelink.feature.model;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.jspecify.annotations.Nullable;

/** The GPU processes of a server, or of one of its models. */
record Workers(List<Worker> all) {
    Workers {
        all = List.copyOf(all);
    }

    /**
     * A process on one GPU.
     *
     * @param file the name of the model file on its command line; empty if it has none
     * @param ticks its processor time since the last poll, in hundredths of a second
     * @param isNew whether it has appeared since the last poll
     * @param isYoung whether it is new, and has started after the first poll
     */
    record Worker(Gpu gpu, GpuProcess process, String file, long ticks, boolean isNew, boolean isYoung) {
        /** Programs on the same GPU share its power by their memory. NaN if unknown. */
        double watts() {
            Integer power = gpu.reading().powerWatts();
            return power == null
                    ? Double.NaN
                    : power
                            * weight(process)
                            / computing(gpu).mapToDouble(Worker::weight).sum();
        }

        private static double weight(GpuProcess process) {
            return Math.max(1, Objects.requireNonNullElse(process.memoryMiB(), 1));
        }
    }

    static Stream<GpuProcess> computing(Gpu gpu) {
        return gpu.reading().jobs();
    }

    Workers where(Predicate<Worker> condition) {
        return new Workers(all.stream().filter(condition).toList());
    }

    boolean any(Predicate<Worker> condition) {
        return all.stream().anyMatch(condition);
    }

    List<Integer> gpus() {
        return all.stream()
                .map(worker -> worker.gpu.index())
                .distinct()
                .sorted()
                .toList();
    }

    List<Long> pids() {
        return all.stream().map(worker -> worker.process.pid()).distinct().toList();
    }

    /** Whether no other process computes on this GPU. */
    boolean areAloneOn(Gpu gpu) {
        return computing(gpu).map(GpuProcess::pid).allMatch(pids()::contains);
    }

    /** Their part of the power of the GPUs; null if unknown. */
    @Nullable
    Double watts() {
        double watts = all.stream().mapToDouble(Worker::watts).sum();
        return Double.isNaN(watts) ? null : (Double) watts;
    }

    @Nullable
    Integer memoryMiB() {
        return any(worker -> worker.process.memoryMiB() == null)
                ? null
                : (Integer) all.stream()
                        .map(worker -> worker.process.memoryMiB())
                        .mapToInt(Objects::requireNonNull)
                        .sum();
    }
}
