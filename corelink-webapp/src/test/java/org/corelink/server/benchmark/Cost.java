package org.corelink.server.benchmark;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures what some processes cost from its creation on. A thread that ends meanwhile is missing in the wake-ups. */
final class Cost {
    private static final System.Logger LOG = System.getLogger(Cost.class.getName());

    private final List<ProcStat> processes;
    private final long startNanos = System.nanoTime();
    private final double startCpu;
    private final Map<String, Long> startWaits;

    Cost(List<ProcStat> processes) throws IOException {
        this.processes = processes;
        startCpu = sum(ProcStat::cpuSeconds);
        startWaits = waits();
    }

    double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    /** Of one core. */
    double cpuPercent() throws IOException {
        return 100 * (sum(ProcStat::cpuSeconds) - startCpu) / seconds();
    }

    double wakeUpsPerSecond() throws IOException {
        return waits().entrySet().stream()
                        .mapToLong(thread -> thread.getValue() - startWaits.getOrDefault(thread.getKey(), 0L))
                        .sum()
                / seconds();
    }

    double privateMiB() throws IOException {
        return sum(ProcStat::privateMiB);
    }

    private interface Figure {
        double of(ProcStat process) throws IOException;
    }

    private double sum(Figure figure) throws IOException {
        double sum = 0;
        for (ProcStat process : processes) {
            try {
                sum += figure.of(process);
            } catch (NoSuchFileException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the process {0} has ended, and is missing in the result",
                        process);
            }
        }
        return sum;
    }

    private Map<String, Long> waits() {
        Map<String, Long> waits = new HashMap<>();
        processes.forEach(process -> waits.putAll(process.waitsByThread()));
        return waits;
    }
}
