package org.corelink.node;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.gossip.RejectReason;
import org.corelink.node.Detail.Outage;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.machine.PreviousBoot.End;
import org.corelink.node.usage.ExitReason;

/** Details of every type. */
public final class DetailExamples {
    public static final Instant BACK = Instant.parse("2026-12-25T22:44:00Z");
    public static final PreviousBoot PANIC = new PreviousBoot(End.CRASH, "Kernel panic - not syncing: Fatal exception");
    public static final Outage OUTAGE = new Outage(
            Outage.Symptom.NO_RESPONSE,
            new Outage.Power(List.of(0, 1), 410, 1_680),
            "mce: [Hardware Error]: Machine check events logged",
            new Outage.Neighbors(List.of("ws1", "ws2", "ws3"), 2, "rack=r1", true),
            false,
            null);

    /** What can stall a job, or make it fail. */
    public static final List<Detail> JOB_CAUSES = List.of(
            new Detail.ProcessExit(null),
            new Detail.ProcessExit(new ExitReason.Code(1)),
            new Detail.ProcessExit(new ExitReason.Signal(11)),
            new Detail.ProcessExit(new ExitReason.OutOfMemory()),
            new Detail.ProcessExit(new ExitReason.KernelError("NVRM: Xid (PCI:0000:41:00): 13, pid=7")),
            new Detail.NodeOffline(),
            new Detail.IdleGpu(),
            new Detail.GpuProblem("gpu-lost", Detail.NONE, List.of(new Detail.Xid(79))),
            new Detail.GpuProblem("xid", new Detail.Xid(48), List.of()));

    public static final List<Detail> ALL = Stream.concat(
                    JOB_CAUSES.stream(),
                    Stream.<Detail>of(
                            new Detail.Text("as stored"),
                            new Detail.DriverFault("no response from the GPU driver for 2 min"),
                            new Detail.GpuFault("GPU requires reset"),
                            new Detail.GpuFault(""),
                            new Detail.GpuMissing("GPU missing: H100 at 00000000:C1:00.0"),
                            new Detail.Recovery(Detail.Recovery.Action.REBOOT),
                            new Detail.Recovery(Detail.Recovery.Action.RESET),
                            new Detail.Recovery(Detail.Recovery.Action.DRAIN_PEERS),
                            new Detail.Xid(79),
                            new Detail.Xid(31),
                            new Detail.EccErrors(2),
                            new Detail.Temperature(93, true),
                            new Detail.Temperature(null, true),
                            new Detail.Temperature(88, false),
                            new Detail.Throttling(
                                    List.of(ThrottleReason.HARDWARE_SLOWDOWN, ThrottleReason.POWER_BRAKE)),
                            new Detail.UnlistedProcesses(1),
                            new Detail.DiskSpace("/data", 2),
                            new Detail.DiskSpace("", 0),
                            new Detail.Inodes("/data", 1),
                            new Detail.MountPoints(List.of("/data", "/scratch")),
                            new Detail.NarrowLink(4, 16),
                            new Detail.SlowClock(702, 2_398),
                            new Detail.SlowPcie(1, 5),
                            new Detail.HungMounts(List.of(new HangingMount("/home", "nas:/home"))),
                            new Detail.SlowPorts(List.of(
                                    new Detail.SlowPort("eth0", 2_500, 25_000), new Detail.SlowPort("mlx5_0/1", 0, 0))),
                            new Detail.Updates(List.of("linux-image-6.8.0", "libc6", "dbus"), 2),
                            new Detail.CpuOffload("llama3.3:70b", 22),
                            new Detail.SlurmState("ws7", "drained", "Kill task failed"),
                            new Detail.SlurmState("ws7", "not responding", ""),
                            new Detail.Certificate(5),
                            new Detail.Certificate(0),
                            new Detail.Certificate(-1),
                            new Detail.ClockOffset(3),
                            new Detail.ClockOffset(-1.3),
                            new Detail.Outlier(Detail.Outlier.Metric.IDLE_TEMPERATURE, "71 °C", "35 °C", 5),
                            new Detail.Outlier(Detail.Outlier.Metric.LOAD_TEMPERATURE, "79 °C", "61 °C", 11),
                            new Detail.Outlier(Detail.Outlier.Metric.IDLE_POWER, "118 W", "62 W", 7),
                            new Detail.Reboot(PANIC),
                            new Detail.Reboot(new PreviousBoot(End.POWER, "Power Unit #0x01 | AC lost")),
                            new Detail.Reboot(new PreviousBoot(End.UNKNOWN, "")),
                            OUTAGE,
                            OUTAGE.with(new Outage.Comeback(BACK, true, PANIC)),
                            plain(Outage.Symptom.NO_RESPONSE)
                                    .with(new Outage.Comeback(BACK, false, PreviousBoot.UNOBSERVED)),
                            plain(Outage.Symptom.NO_RESPONSE)
                                    .with(new Outage.Comeback(BACK, true, PreviousBoot.UNOBSERVED)),
                            plain(Outage.Symptom.NO_RESPONSE)
                                    .with(new Outage.Comeback(BACK, true, new PreviousBoot(End.POWER, ""))),
                            plain(Outage.Symptom.NO_RESPONSE)
                                    .with(new Outage.Comeback(BACK, true, new PreviousBoot(End.SHUTDOWN, ""))),
                            plain(Outage.Symptom.PORT_CLOSED),
                            plain(Outage.Symptom.PLANNED_REBOOT),
                            new Outage(
                                    Outage.Symptom.NO_RESPONSE,
                                    new Outage.Power(List.of(), 90, 90),
                                    "",
                                    new Outage.Neighbors(List.of("ws1"), 0, "", true),
                                    true,
                                    null),
                            new Detail.StalledJob("anna", "pretrain.py", 11, 12, JOB_CAUSES.get(1)),
                            new Detail.FailedJob("anna", "pretrain.py", Duration.ofMinutes(125), JOB_CAUSES.get(3)),
                            new Detail.StrayJob("anna", "train.py"),
                            new Detail.FailingJobs(List.of("anna", "ben")),
                            new Detail.RejectedPackets(RejectReason.FORGED),
                            new Detail.RemovedByAdmin()))
            .toList();

    private DetailExamples() {}

    private static Outage plain(Outage.Symptom symptom) {
        return new Outage(symptom, null, null, null, false, null);
    }
}
