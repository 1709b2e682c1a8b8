package org.corelink.node;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import org.corelink.node.clock.HostClock;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.nvml.FakeNvml;
import org.corelink.node.gpu.smi.FakeNvidiaSmi;
import org.corelink.node.gpu.smi.NvidiaSmiGpuSource;
import org.corelink.node.gpu.smi.NvidiaSmiProcess;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.link.KernelLinkSource;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.system.DataDisk;
import org.corelink.node.system.OwnProcess;
import org.corelink.node.system.ProcSystem;

/**
 * Measures the permanent cost of the sampler on a host with eight GPUs: idle, and with an open page. The GPUs are
 * fakes, all other sources are real. Takes ten minutes.
 */
final class SamplerCost {
    private static final int GPUS = 8;
    private static final Duration WARM_UP = Duration.ofSeconds(90);
    private static final Duration MEASURED = Duration.ofSeconds(60);
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double NANOS_PER_PERCENT = 1e7;
    private static final double BYTES_PER_KB = 1e3;

    private final Path folder = Files.createTempDirectory("sampler-cost");
    private final LongAdder states = new LongAdder();

    private SamplerCost() throws IOException {}

    /** Prints the table. */
    public static void main(String[] args) throws IOException, InterruptedException {
        System.out.println("source      watched  CPU ms/s  percent of a core  kB/s allocated  states told/s");
        SamplerCost cost = new SamplerCost();
        FakeNode node = FakeNode.dataCentre(GPUS);
        GpuSource nvml = FakeNvml.in(cost.folder.resolve("nvml")).show(node).open(GpuSurroundings.ofThisHost("nvidia"));
        FakeNvidiaSmi nvidiaSmi = FakeNvidiaSmi.in(cost.folder.resolve("smi"));
        nvidiaSmi.show(node);
        GpuSource smi = new NvidiaSmiGpuSource(
                new NvidiaSmiProcess(nvidiaSmi.executable(), Duration.ofSeconds(30)),
                GpuSurroundings.ofThisHost("nvidia"));
        cost.measure("NVML", nvml, false);
        cost.measure("NVML", nvml, true);
        cost.measure("nvidia-smi", smi, false);
        cost.measure("nvidia-smi", smi, true);
    }

    private void measure(String name, GpuSource gpus, boolean watched) throws InterruptedException {
        NodeSources sources = new NodeSources(
                gpus,
                KernelLinkSource.ofThisHost(List::of),
                HostClock.of(Optional.empty()),
                ProcSystem.ofThisHost(),
                OwnProcess.ofThisProcess(),
                new DataDisk(folder),
                () -> MachineReading.UNKNOWN,
                UnaryOperator.identity(),
                () -> watched);
        try (NodeSampler sampler = new NodeSampler("0", SamplerTiming.DEFAULT, sources, _ -> states.increment())) {
            sampler.start();
            TimeUnit.NANOSECONDS.sleep(WARM_UP.toNanos());
            long cpu = PROCESS.getProcessCpuTime();
            long allocated = THREADS.getTotalThreadAllocatedBytes();
            states.reset();
            TimeUnit.NANOSECONDS.sleep(MEASURED.toNanos());
            double nanosPerSecond = (double) (PROCESS.getProcessCpuTime() - cpu) / MEASURED.toSeconds();
            System.out.printf(
                    Locale.ROOT,
                    "%-10s %8s %9.2f %18.2f %15.0f %14.2f%n",
                    name,
                    watched ? "yes" : "no",
                    nanosPerSecond / NANOS_PER_MILLI,
                    nanosPerSecond / NANOS_PER_PERCENT,
                    (THREADS.getTotalThreadAllocatedBytes() - allocated) / BYTES_PER_KB / MEASURED.toSeconds(),
                    states.doubleValue() / MEASURED.toSeconds());
        }
    }
}
