package org.corelink.cluster.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.ProcessKind;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.ProcOwners;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.shared.Impure;

/** The GPUs of the demo's own node. Each is busy while the queue has given it to a real process. One thread. */
@Impure
public final class PretendGpus implements GpuSource {
    private static final int COUNT = 8;
    private static final SimulatedCard CARD = SimulatedCard.L40S;

    /** Until then, the process can still be the shell that starts the command. */
    private static final Duration STARTUP = Duration.ofSeconds(2);

    private final Function<Duration, Map<Integer, List<Long>>> users;
    private final ProcOwners owners = new ProcOwners(LinuxProcess.PROC);

    /** @param users the IDs of the processes that have had each GPU for some time */
    public PretendGpus(Function<Duration, Map<Integer, List<Long>>> users) {
        this.users = users;
    }

    @Override
    public GpuSample sample() {
        Map<Integer, List<Long>> pids = users.apply(STARTUP);
        return GpuSample.of(IntStream.range(0, COUNT)
                        .mapToObj(index -> gpu(index, pids.getOrDefault(index, List.of())))
                        .toList())
                .from(new GpuSample.Origin("pretend", "this is a demo", null));
    }

    private Gpu gpu(int index, List<Long> pids) {
        int memoryEach = CARD.memoryMiB * (4 + index % 4) / 10 / Math.max(1, pids.size());
        List<GpuProcess> processes = pids.stream()
                .map(pid ->
                        new GpuProcess(pid, GpuProcess.Type.COMPUTE, memoryEach, owners.owner(pid), ProcessKind.JOB))
                .filter(process -> process.owner().running() != null)
                .toList();
        boolean isUsed = !processes.isEmpty();
        double load = isUsed ? 0.88 + 0.07 * Math.sin(Instant.now().getEpochSecond() / 7.0 + index) : 0;
        int memory = memoryEach * processes.size();
        GpuReading values = new GpuReading(
                (int) (100 * load),
                memory,
                CARD.memoryMiB,
                (int) SimulatedGpu.celsius(load, 0),
                (int) SimulatedGpu.watts(CARD, load),
                CARD.powerLimitWatts,
                null,
                SimulatedGpu.smMhz(CARD, load),
                CARD.memoryMhz);

        GpuInventory inventory = SimulatedInventory.of(CARD, 0, index, 16);
        return new Gpu(inventory, new GpuReading(values.values(), Set.of(), processes), GpuCondition.WORKING)
                .withModel("Pretend GPU");
    }
}
