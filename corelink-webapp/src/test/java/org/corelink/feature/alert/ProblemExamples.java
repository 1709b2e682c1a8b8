package org.corelink.feature.alert;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.feature.model.SampleModels;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.Detail;
import org.corelink.node.GossipReading;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.alert.AlertReading;
import org.corelink.node.gpu.CudaObstacle;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.machine.MachineReading.Disk;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.node.machine.MachineReading.Port;
import org.corelink.node.machine.MountFaults;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.machine.PreviousBoot.End;
import org.corelink.node.system.SystemReading;
import org.corelink.node.usage.ExitReason;

/** A node with each kind of problem. */
public final class ProblemExamples {
    public static final Instant BEGIN = Instant.parse("2026-12-20T12:00:00Z");

    /** Seconds until a node that is gone is so. */
    public static final int STEP = 10;

    public static final NodeView WELL = Views.telling(
            Views.node("ws7", 50, 50),
            HostReading.UNKNOWN.with(new SystemReading(Map.of(), "6.8.0", "boot-1", List.of())));

    private static final Map<ProblemKind, Detail> COMPARED = Map.of(
            ProblemKind.RUN_STALLED,
            new Detail.StalledJob("anna", "pretrain.py", 11, 12, new Detail.ProcessExit(new ExitReason.Code(1))),
            ProblemKind.FAILS_JOBS,
            new Detail.FailingJobs(List.of("anna", "ben")),
            ProblemKind.SLURM_CLOSED,
            new Detail.SlurmState("ws7", "drained", "Kill task failed"),
            ProblemKind.CLOCK_SLOW,
            new Detail.SlowClock(702, 2_398),
            ProblemKind.PCIE_SLOW,
            new Detail.SlowPcie(1, 5),
            ProblemKind.PAUSED,
            new Detail.FailingJobs(List.of("anna")),
            ProblemKind.NOT_GIVEN,
            new Detail.StrayJob("anna", "train.py"),
            ProblemKind.CARD_DIFFERS,
            new Detail.Outlier(Detail.Outlier.Metric.LOAD_TEMPERATURE, "86 °C", "64 °C", 7),
            ProblemKind.LAST_MINUTE,
            new Detail.Outage(Detail.Outage.Symptom.NO_RESPONSE, null, null, null, false, null));

    /** The node before its problem. */
    public static final NodeView FIRST = with(gpu(1));

    private ProblemExamples() {}

    /** A node with this problem, and the other nodes that it takes. */
    public static NodeView[] nodes(ProblemKind kind) {
        return kind == ProblemKind.NAME_TAKEN
                ? new NodeView[] {WELL, Views.named("ws7", Views.node("other", 1))}
                : new NodeView[] {of(kind)};
    }

    /** A node with this problem. */
    public static NodeView of(ProblemKind kind) {
        return switch (kind) {
            case DOWN -> gone(MemberState.DOWN);
            case STALE -> gone(MemberState.STALE);
            case SUSPECT -> Views.with(WELL, MemberState.SUSPECT, "");
            case DRIVER_FAILS -> Views.with(WELL, List.of(), "nvidia-smi is not installed");
            case GPU_LOST -> with(GpuCondition.ofFault("GPU is lost"));
            case GPU_MISSING -> Views.with(WELL, List.of(gpu(0)), null);
            case GPU_FAILS -> with(GpuCondition.ofFault("GPU requires reset"));
            case MEMORY_WORN -> with(GpuCondition.ofFault(GpuCondition.REMAPPING_FAILED));
            case MEMORY_PENDING -> with(GpuCondition.of(true, Set.of(GpuCondition.REMAPPING_PENDING)));
            case DRIVER_REPLACED -> Views.with(WELL, WELL.state().gpus(), GpuSample.DRIVER_REPLACED);
            case DRIVER_ERROR -> with(gpu(1).with(GpuMetric.XID, 79));
            case PROGRAM_ERROR -> with(gpu(1).with(GpuMetric.XID, 31));
            case MEMORY_ERROR -> with(gpu(1).with(GpuMetric.UNCORRECTED_ERRORS, 3));
            case IDENTITY_COPIED ->
                Views.telling(WELL, WELL.state().host().with(new GossipReading(List.of(), false, true)));
            case NAME_TAKEN -> WELL;
            case HEAT -> throttled(ThrottleReason.HARDWARE_THERMAL);
            case THROTTLED -> throttled(ThrottleReason.POWER_BRAKE);
            case HOT -> with(gpu(1).with(GpuMetric.TEMPERATURE, 92));
            case DISK_FULL ->
                telling(new SystemReading(
                        Map.of(NodeMetric.DISK_TOTAL, 1_000.0, NodeMetric.DISK_FREE, 20.0),
                        "6.8.0",
                        "boot-1",
                        List.of()));
            case RAM_LOW ->
                telling(new SystemReading(Map.of(NodeMetric.MEMORY_LOW, 60.0), "6.8.0", "boot-1", List.of()));
            case INODES_LOW ->
                with(new MachineReading(
                        List.of(new Disk("/data", 2_000_000, 1_000_000, 0)), List.of(), List.of(), List.of()));
            case MODEL_ON_CPU -> SampleModels.on(WELL, SampleModels.LLAMA);
            case CERTIFICATE_EXPIRES ->
                Views.saying(
                        WELL, WELL.state().with(new AlertReading(BEGIN.plus(Duration.ofDays(5)), null, List.of())));
            case CLOCK_OFF -> Views.drifting(WELL, 3.0);
            case REBOOT -> telling(new SystemReading(Map.of(), "6.8.0", "boot-2", List.of()));
            case CRASHED -> rebooted(End.CRASH, "Kernel panic - not syncing: Fatal exception");
            case POWER_LOST -> rebooted(End.POWER, "");
            case RESTART_ADVISED -> with(gpu(1).with(GpuMetric.RECOVERY_ACTION, 2));
            case RESET_ADVISED -> with(gpu(1).with(GpuMetric.RECOVERY_ACTION, 1));
            case PEERS_ADVISED -> with(gpu(1).with(GpuMetric.RECOVERY_ACTION, 3));
            case LOAD_STUCK -> with(gpu(1).with(GpuMetric.UTILIZATION, 100).with(GpuMetric.STUCK_SECONDS, 60));
            case FABRIC_DOWN -> with(CudaObstacle.FABRIC.addTo(gpu(1)));
            case VGPU_UNLICENSED -> with(CudaObstacle.UNLICENSED.addTo(gpu(1)));
            case NOT_ATTESTED -> with(CudaObstacle.CONFIDENTIAL.addTo(gpu(1)));
            case MIG_EMPTY -> with(CudaObstacle.NO_MIG_INSTANCE.addTo(gpu(1)));
            case COMPUTE_PROHIBITED -> with(CudaObstacle.PROHIBITED.addTo(gpu(1)));
            case VGPU_HOST -> with(CudaObstacle.VGPU_HOST.addTo(gpu(1)));
            case NVLINK_DOWN -> with(linked().with(GpuMetric.EXPECTED_NVLINKS, 18));
            case PCIE_NARROW -> with(linked().with(GpuMetric.EXPECTED_LANES, 16));
            case DISK_READ_ONLY ->
                with(MachineReading.UNKNOWN.with(new MountFaults(List.of("/data"), List.of(), List.of())));
            case MOUNT_MISSING ->
                with(MachineReading.UNKNOWN.with(new MountFaults(List.of(), List.of("/data"), List.of("/home"))));
            case MIG_DENIED -> with(GpuCondition.MIG_DENIED);
            case HIDDEN_PROGRAMS -> with(gpu(1).with(GpuMetric.UNLISTED_PROCESSES, 2));
            case FILE_SYSTEM_HANGS ->
                with(new MachineReading(
                        List.of(), List.of(new HangingMount("/home", "nas:/home")), List.of(), List.of()));
            case LINK_SLOW ->
                with(new MachineReading(List.of(), List.of(), List.of(new Port("eth0", 1_000, 25_000, 0)), List.of()));
            case RESTART_DUE -> with(new MachineReading(List.of(), List.of(), List.of(), List.of("linux-image-6.8.0")));
            case HELD -> with(gpu(1).with(GpuMetric.UTILIZATION, 0));
            case RUN_STALLED,
                    SLURM_CLOSED,
                    FAILS_JOBS,
                    PAUSED,
                    NOT_GIVEN,
                    CARD_DIFFERS,
                    CLOCK_SLOW,
                    PCIE_SLOW,
                    LAST_MINUTE -> WELL;
        };
    }

    /** What a comparison of several nodes finds. */
    public static Map<NodeId, List<Problem>> compared(ProblemKind kind) {
        Detail detail = COMPARED.get(kind);
        return detail == null ? Map.of() : Map.of(WELL.id(), List.of(new Problem(kind, 1, null, detail, WELL.name())));
    }

    private static NodeView with(MachineReading machine) {
        return telling(WELL.state().host().system().with(machine));
    }

    /** A GPU with four PCIe lanes, and no active NVLink. */
    private static Gpu linked() {
        Gpu gpu = gpu(1);
        GpuInventory old = gpu.inventory();
        PcieLinks pcie = new PcieLinks(new PcieLink(4, 4), PcieLink.UNKNOWN, PcieLink.UNKNOWN, new PcieLink(4, 16));
        return new Gpu(
                new GpuInventory(
                        1, gpu.model(), old.identity(), null, PowerLimits.UNKNOWN, pcie, old.mig(), null, List.of()),
                gpu.reading(),
                gpu.condition());
    }

    private static NodeView rebooted(End end, String evidence) {
        MachineReading machine =
                new MachineReading(List.of(), List.of(), List.of(), List.of(), new PreviousBoot(end, evidence));
        return telling(new SystemReading(Map.of(), "6.8.0", "boot-2", List.of(), machine));
    }

    private static NodeView gone(MemberState state) {
        return Views.since(Views.with(WELL, state, ""), BEGIN.plusSeconds(STEP));
    }

    private static NodeView telling(SystemReading system) {
        return Views.telling(WELL, WELL.state().host().with(system));
    }

    /** The first of them has had no memory errors. */
    public static Gpu gpu(int index) {
        return WELL.state().gpus().get(index).with(GpuMetric.UNCORRECTED_ERRORS, 0);
    }

    private static NodeView with(Gpu second) {
        return Views.with(WELL, List.of(gpu(0), second), null);
    }

    private static NodeView with(GpuCondition condition) {
        return with(new Gpu(gpu(1).inventory(), gpu(1).reading(), condition));
    }

    private static NodeView throttled(ThrottleReason reason) {
        GpuReading reading = new GpuReading(gpu(1).reading().values(), Set.of(reason), List.of());
        return with(new Gpu(gpu(1).inventory(), reading, GpuCondition.WORKING));
    }
}
