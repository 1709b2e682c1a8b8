package org.corelink.cluster.health;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.corelink.cluster.health.Condition.ofGpus;
import static org.corelink.cluster.health.Condition.ofMembership;
import static org.corelink.cluster.health.Condition.ofNode;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.node.Detail;
import org.corelink.node.Detail.Recovery.Action;
import org.corelink.node.gpu.CudaObstacle;
import org.corelink.node.machine.PreviousBoot;

/**
 * The table of problems, the worst first. Pages, search, events, alerts, metrics, the API and the manual read it; its text is in
 * {@code problems.properties}. Lines with the same
 * key are forms of one problem: a GPU that becomes hot and is then throttled has had one problem since it became hot.
 */
@SuppressWarnings("ImmutableEnumChecker") // Conditions are pure functions.
public enum ProblemKind {
    DOWN(
            "down",
            "down",
            Level.BAD,
            true,
            ofMembership(NodeConditions::down),
            "check-node",
            "corelink check {node}",
            Delays.of(null, ofMinutes(2), ofMinutes(1))),
    STALE(
            "down",
            "stale",
            Level.OLD,
            true,
            ofMembership(NodeConditions::stale),
            "check-node",
            "corelink check {node}",
            Delays.of(null, ofMinutes(2), ofMinutes(1))),
    SUSPECT("suspect", "suspect", Level.OLD, true, ofMembership(NodeConditions::suspect), "wait", "", Delays.NONE),
    DRIVER_FAILS(
            "gpu-lost",
            "broken",
            Level.BAD,
            true,
            ofNode(NodeConditions::driverFails),
            "check-driver",
            "{driver}",
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    GPU_LOST(
            "gpu-lost",
            "broken",
            Level.BAD,
            true,
            ofGpus(GpuConditions::lost),
            "reboot-lost",
            NextStep.RESTART,
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    GPU_MISSING(
            "gpu-lost",
            "broken",
            Level.BAD,
            false,
            NodeConditions::missingGpus,
            "reboot-lost",
            NextStep.RESTART,
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    MEMORY_WORN(
            "memory",
            "broken",
            Level.BAD,
            true,
            ofGpus(GpuConditions::memoryWorn),
            "rma",
            NextStep.REPORT,
            Delays.ofError(ofDays(1))),
    GPU_FAILS(
            "gpu-lost",
            "broken",
            Level.BAD,
            true,
            ofGpus(GpuConditions::failed),
            "reboot-failed",
            "{log}",
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    DRIVER_REPLACED(
            "driver-replaced",
            "broken",
            Level.WARN,
            true,
            ofNode(NodeConditions::driverReplaced),
            "reboot",
            NextStep.RESTART,
            Delays.of(ZERO, ofHours(1), ofMinutes(1))),
    RESTART_ADVISED(
            "recovery",
            "broken",
            Level.WARN,
            true,
            ofGpus(GpuConditions.advice(Action.REBOOT, 2)),
            "reboot",
            NextStep.RESTART,
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    RESET_ADVISED(
            "recovery",
            "broken",
            Level.WARN,
            true,
            ofGpus(GpuConditions.advice(Action.RESET, 1, 4)),
            "reset",
            NextStep.RESET,
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    PEERS_ADVISED(
            "recovery",
            "broken",
            Level.WARN,
            true,
            ofGpus(GpuConditions.advice(Action.DRAIN_PEERS, 3)),
            "stop-peers",
            "{driver}",
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    FABRIC_DOWN(
            "fabric",
            "broken",
            Level.WARN,
            true,
            ofGpus(GpuConditions.obstacle(CudaObstacle.FABRIC)),
            "start-fabric",
            "{fabric}",
            Delays.of(ofMinutes(5), ofMinutes(5), ofMinutes(1))),
    VGPU_UNLICENSED(
            "vgpu-license",
            "broken",
            Level.WARN,
            true,
            ofGpus(GpuConditions.obstacle(CudaObstacle.UNLICENSED)),
            "license-vgpu",
            "{license}",
            Delays.of(ofMinutes(5), ofMinutes(5), ofMinutes(1))),
    NOT_ATTESTED(
            "confidential",
            "broken",
            Level.WARN,
            true,
            ofGpus(GpuConditions.obstacle(CudaObstacle.CONFIDENTIAL)),
            "attest",
            "{ready}",
            Delays.of(ofMinutes(5), ofMinutes(5), ofMinutes(1))),
    LOAD_STUCK(
            "stuck-load",
            "broken",
            Level.WARN,
            true,
            ofGpus(GpuConditions::stuck),
            "clear-load",
            NextStep.RESTART,
            Delays.of(ZERO, ofMinutes(10), ofMinutes(1))),
    SLURM_CLOSED(
            "slurm-node",
            "other",
            Level.WARN,
            false,
            Condition.COMPARED,
            "resume-in-slurm",
            "sudo scontrol update NodeName={node} State=RESUME",
            Delays.of(ofMinutes(1), ofMinutes(5), ofMinutes(1))),
    DRIVER_ERROR(
            "xid", "other", Level.WARN, false, Condition.REMEMBERED, "kernel-log", "{log}", Delays.ofError(ofHours(1))),
    MEMORY_ERROR(
            "memory",
            "other",
            Level.WARN,
            false,
            Condition.REMEMBERED,
            "check-ecc",
            "{memory}",
            Delays.ofError(ofDays(1))),
    IDENTITY_COPIED(
            "conflict",
            "conflict",
            Level.WARN,
            false,
            ofNode(NodeConditions::identityCopied),
            "reset-identity",
            "",
            Delays.NONE),
    NAME_TAKEN(
            "conflict",
            "conflict",
            Level.WARN,
            false,
            ofNode(NodeConditions::nameTaken),
            "rename",
            "sudo hostnamectl set-hostname NEW-NAME",
            Delays.NONE),
    HEAT(
            "heat",
            "hot",
            Level.WARN,
            false,
            ofGpus(GpuConditions::throttledByHeat),
            "check-cooling",
            "{heat}",
            Delays.of(ofMinutes(5), ofMinutes(5), ofMinutes(10))),
    HOT(
            "heat",
            "hot",
            Level.WARN,
            false,
            ofGpus(GpuConditions::hot),
            "check-cooling",
            "{heat}",
            Delays.of(ofMinutes(5), null, ofMinutes(10))),
    THROTTLED(
            "throttled",
            "throttled",
            Level.WARN,
            false,
            ofGpus(GpuConditions::throttled),
            "check-power",
            "{power}",
            Delays.of(ofMinutes(5), null, ofMinutes(10))),
    FILE_SYSTEM_HANGS(
            "mount",
            "other",
            Level.WARN,
            false,
            ofNode(MachineConditions::fileSystemHangs),
            "check-mount",
            "findmnt -t"
                + " nfs,nfs4,cifs,smb3,ceph,lustre,gpfs,beegfs,afs,fuse.sshfs,fuse.glusterfs,fuse.ceph-fuse,fuse.juicefs",
            Delays.of(ofMinutes(1), ofMinutes(5), ofMinutes(1))),
    DISK_READ_ONLY(
            "read-only",
            "other",
            Level.WARN,
            false,
            ofNode(MachineConditions::diskReadOnly),
            "check-disk",
            "sudo dmesg | grep -i -e 'i/o error' -e remount",
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    MOUNT_MISSING(
            "unmounted",
            "other",
            Level.WARN,
            false,
            ofNode(MachineConditions::mountMissing),
            "mount",
            "sudo mount -av",
            Delays.of(ofMinutes(5), ofMinutes(5), ofMinutes(1))),
    NVLINK_DOWN(
            "nvlink-down",
            "other",
            Level.WARN,
            false,
            ofGpus(GpuConditions::nvLinksDown),
            "check-nvlink",
            "{nvlinks}",
            Delays.of(ofMinutes(1), ofMinutes(10), ofMinutes(10))),
    PCIE_NARROW(
            "pcie-lanes",
            "other",
            Level.WARN,
            false,
            ofGpus(GpuConditions::pcieNarrow),
            "reseat",
            "{lanes}",
            Delays.of(ofMinutes(1), ofMinutes(10), ofMinutes(10))),
    PCIE_SLOW(
            "slow-pcie",
            "other",
            Level.WARN,
            false,
            Condition.COMPARED,
            "retrain-link",
            NextStep.RESTART,
            Delays.of(ofMinutes(1), ofMinutes(10), ofMinutes(10))),
    CLOCK_SLOW(
            "slow-gpu",
            "other",
            Level.WARN,
            false,
            Condition.COMPARED,
            "check-clocks",
            "{sensors}",
            Delays.of(ofMinutes(1), ofMinutes(10), ofMinutes(10))),
    LINK_SLOW(
            "link",
            "other",
            Level.WARN,
            false,
            ofNode(MachineConditions::linkSlow),
            "check-link",
            "grep -sH . /sys/class/net/*/carrier_changes /sys/class/infiniband/*/ports/*/counters/link_downed",
            Delays.of(ofMinutes(1), ofMinutes(10), ofMinutes(10))),
    HIDDEN_PROGRAMS(
            "unlisted",
            "other",
            Level.WARN,
            false,
            ofGpus(GpuConditions::hasHiddenPrograms),
            "kill-unlisted",
            "{openers}",
            Delays.of(ofMinutes(10), ofHours(1), ofMinutes(1))),
    MIG_DENIED(
            "mig-access",
            "other",
            Level.WARN,
            false,
            ofGpus(GpuConditions::migDenied),
            "install-service",
            "sudo systemctl enable --now corelink",
            Delays.NONE),
    RAM_LOW(
            "ram",
            "other",
            Level.WARN,
            false,
            ofNode(MachineConditions::memoryLow),
            "free-memory",
            "ps -eo rss,user,pid,comm --sort=rss | tail -n 10",
            Delays.of(ofMinutes(4), ofMinutes(4), ofMinutes(10))),
    DISK_FULL(
            "disk",
            "other",
            Level.WARN,
            false,
            ofNode(NodeConditions::diskFull),
            "free-space",
            "sudo du -xh {disk} --max-depth=3 | sort -h | tail -n 20",
            Delays.of(ofMinutes(10), ofMinutes(10), ofMinutes(1))),
    INODES_LOW(
            "disk",
            "other",
            Level.WARN,
            false,
            ofNode(MachineConditions::inodesLow),
            "free-inodes",
            "sudo du -x --inodes {disk} --max-depth=3 | sort -n | tail -n 20",
            Delays.of(ofMinutes(10), ofMinutes(10), ofMinutes(1))),
    RUN_STALLED(
            "run-stalled",
            "other",
            Level.WARN,
            false,
            Condition.COMPARED,
            "restart-stalled",
            "{log}",
            Delays.of(ofMinutes(1), ofMinutes(1), ofMinutes(1))),
    FAILS_JOBS(
            "fails-jobs",
            "other",
            Level.WARN,
            false,
            Condition.COMPARED,
            "test-gpu",
            "{log}",
            Delays.of(ZERO, ofMinutes(1), ofMinutes(10))),
    NOT_GIVEN("not-given", "other", Level.WARN, false, Condition.COMPARED, "use-run", "", Delays.NONE),
    MODEL_ON_CPU(
            "model-on-cpu",
            "other",
            Level.WARN,
            false,
            ofNode(NodeConditions::modelOnCpu),
            "move-model",
            "corelink models",
            Delays.NONE),
    CERTIFICATE_EXPIRES(
            "cert",
            "other",
            Level.WARN,
            false,
            ofNode(NodeConditions::certificateExpires),
            "renew-certificate",
            "sudo corelink regen-cert",
            Delays.of(ofHours(1), ofHours(1), ofMinutes(1))),
    CLOCK_OFF(
            "clock",
            "other",
            Level.WARN,
            false,
            ofNode(NodeConditions::clockOff),
            "sync-clock",
            NextStep.CLOCK,
            Delays.of(ZERO, ofMinutes(10), ofMinutes(10))),
    CRASHED(
            "reboot",
            "other",
            Level.NOTE,
            false,
            Condition.REMEMBERED,
            "review-crash",
            NextStep.FORMER_LOG,
            Delays.ofMoment(ZERO, ofMinutes(10))),
    POWER_LOST(
            "reboot",
            "other",
            Level.NOTE,
            false,
            Condition.REMEMBERED,
            "review-power",
            NextStep.FORMER_LOG,
            Delays.ofMoment(ZERO, ofMinutes(10))),
    REBOOT(
            "reboot",
            "other",
            Level.NOTE,
            false,
            Condition.REMEMBERED,
            "review-reboot",
            NextStep.FORMER_LOG,
            Delays.ofMoment(ZERO, ofMinutes(10))),
    LAST_MINUTE(
            "last-minute",
            "other",
            Level.NOTE,
            false,
            Condition.COMPARED,
            "review-outage",
            NextStep.FORMER_LOG,
            new Delays(ZERO, null, ZERO, ofDays(1))),
    PROGRAM_ERROR(
            "xid",
            "other",
            Level.NOTE,
            false,
            Condition.REMEMBERED,
            "check-job-log",
            "",
            new Delays(ZERO, null, ZERO, ofHours(1))),
    RESTART_DUE(
            "restart-due",
            "other",
            Level.NOTE,
            false,
            ofNode(MachineConditions::restartDue),
            "reboot",
            NextStep.RESTART,
            Delays.NONE),
    MEMORY_PENDING(
            "memory-pending",
            "other",
            Level.NOTE,
            false,
            ofGpus(GpuConditions::memoryPending),
            "reset-later",
            NextStep.RESET,
            Delays.NONE),
    MIG_EMPTY(
            "mig-empty",
            "other",
            Level.NOTE,
            false,
            ofGpus(GpuConditions.obstacle(CudaObstacle.NO_MIG_INSTANCE)),
            "create-mig",
            "{mig-profiles}",
            Delays.NONE),
    COMPUTE_PROHIBITED(
            "prohibited",
            "other",
            Level.NOTE,
            false,
            ofGpus(GpuConditions.obstacle(CudaObstacle.PROHIBITED)),
            "allow-compute",
            "{allow-compute}",
            Delays.NONE),
    VGPU_HOST(
            "vgpu-host",
            "other",
            Level.NOTE,
            false,
            ofGpus(GpuConditions.obstacle(CudaObstacle.VGPU_HOST)),
            "use-vm",
            "",
            Delays.NONE),
    CARD_DIFFERS(
            "different",
            "other",
            Level.NOTE,
            false,
            Condition.COMPARED,
            "check-outlier",
            "{sensors}",
            Delays.of(null, null, ofDays(1))),
    PAUSED("paused", "other", Level.NOTE, false, Condition.COMPARED, "check-job-log", "", Delays.NONE),
    HELD(
            "held",
            "other",
            Level.NOTE,
            false,
            ofGpus(GpuConditions::held),
            "ask-user",
            "{programs}",
            Delays.of(null, ofHours(2), ofMinutes(1)));

    public static final List<String> KEYS =
            Arrays.stream(values()).map(ProblemKind::key).distinct().toList();

    public static final List<String> STATES =
            Arrays.stream(values()).map(ProblemKind::state).distinct().toList();

    private final String key;
    private final String state;
    private final Level level;
    private final boolean occupying;

    private final Condition condition;
    private final NextStep step;
    private final Delays delays;

    /**
     * A line of the table.
     *
     * @param key its name, also of its rule of alerts
     * @param state the state of the node or GPU, for searches and the API
     * @param occupying whether the GPU, or all GPUs of the node, cannot be used
     * @param nextStep the name of its {@link NextStep}
     * @param command for that
     */
    ProblemKind(
            String key,
            String state,
            Level level,
            boolean occupying,
            Condition condition,
            String nextStep,
            String command,
            Delays delays) {
        this.key = key;
        this.state = state;
        this.level = level;
        this.occupying = occupying;
        this.condition = condition;
        step = new NextStep(nextStep, command);
        this.delays = delays;
    }

    /** The kind of a problem with this key and these details; empty for a key that only a later release knows. */
    public static Optional<ProblemKind> of(String key, Detail detail) {
        ProblemKind exact = switch (detail) {
            case Detail.DriverFault _ -> DRIVER_FAILS;
            case Detail.GpuFault _ -> GPU_FAILS;
            case Detail.GpuMissing _ -> GPU_MISSING;
            case Detail.Recovery(Action action) ->
                switch (action) {
                    case REBOOT -> RESTART_ADVISED;
                    case RESET -> RESET_ADVISED;
                    case DRAIN_PEERS -> PEERS_ADVISED;
                };
            case Detail.Xid(int xid) -> GpuErrors.kindOf(xid);
            case Detail.EccErrors _ -> MEMORY_ERROR;
            case Detail.Temperature temperature -> temperature.throttled() ? HEAT : HOT;
            case Detail.Inodes _ -> INODES_LOW;
            case Detail.Reboot(PreviousBoot cause) ->
                switch (cause.end()) {
                    case CRASH -> CRASHED;
                    case POWER -> POWER_LOST;
                    case UNKNOWN, UNOBSERVED, SHUTDOWN -> REBOOT;
                };
            default -> null;
        };
        return Stream.concat(
                        Stream.ofNullable(exact), Stream.concat(Stream.of(GPU_LOST, REBOOT), Arrays.stream(values())))
                .filter(kind -> kind.key.equals(key))
                .findFirst();
    }

    /** Whether it is about the end of a boot, which people look into later. */
    public boolean isReboot() {
        return this == CRASHED || this == POWER_LOST || this == REBOOT;
    }

    /** Whether it happens in a moment, and is remembered for an hour. */
    boolean isOccurrence() {
        return condition.equals(Condition.REMEMBERED);
    }

    /** Whether its condition finds it at a node itself. */
    boolean isFoundByLook() {
        return !isOccurrence() && !condition.equals(Condition.COMPARED);
    }

    /** Its name in search, events, alerts, metrics and the API. */
    public String key() {
        return key;
    }

    /** The state of the node or GPU: {@code "broken"}. */
    public String state() {
        return state;
    }

    /** How it looks. */
    public Level level() {
        return level;
    }

    /** Whether the GPU, or all GPUs of the node, cannot be used. */
    public boolean isOccupying() {
        return occupying;
    }

    /** Its short name on all pages, also for many nodes: {@code "GPU lost"}. */
    public String title() {
        return Messages.get(this + ".title");
    }

    /** The condition in words. */
    public String meaning() {
        return Messages.get(this + ".meaning");
    }

    /** The words that find it in a search, including those of earlier releases. */
    public String searchWords() {
        String keywords = this + ".keywords";
        return String.join(" ", key, title(), meaning(), Messages.has(keywords) ? Messages.get(keywords) : "");
    }

    /** How much it needs attention, from 1 on; 0 for a remark. */
    @SuppressWarnings("EnumOrdinal") // The table is in this order.
    public int severity() {
        return level == Level.NOTE ? 0 : values().length - ordinal();
    }

    /** How long it must last until it is an event, an alert, and over. */
    public Delays delays() {
        return delays;
    }

    Condition condition() {
        return condition;
    }

    public NextStep step() {
        return step;
    }
}
