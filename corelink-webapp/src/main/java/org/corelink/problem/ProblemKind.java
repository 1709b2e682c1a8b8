package org.corelink.problem;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.corelink.problem.Condition.ofGpus;
import static org.corelink.problem.Condition.ofMembership;
import static org.corelink.problem.Condition.ofNode;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The table of problems, the worst first. Pages, search, events, alerts, metrics, the API and the manual read it. Lines with the same
 * key are forms of one problem: a GPU that becomes hot and is then throttled has had one problem since it became hot.
 */
@SuppressWarnings("ImmutableEnumChecker") // Conditions are pure functions.
public enum ProblemKind {
    DOWN(
            "down",
            "down",
            Level.BAD,
            true,
            "down",
            "The node is not visible, and was not stopped normally",
            ofMembership(NodeConditions::down),
            "Check whether {node} is switched on and connected, and start CoreLink there. On another node, this command"
                    + " tests the path to it",
            "corelink --check {node}",
            Delays.of(null, ofMinutes(2), ofMinutes(1))),
    STALE(
            "down",
            "stale",
            Level.OLD,
            true,
            "no heartbeat",
            "The node has sent no heartbeat for long",
            ofMembership(NodeConditions::stale),
            "Check whether {node} is switched on and connected, and start CoreLink there. On another node, this command"
                    + " tests the path to it",
            "corelink --check {node}",
            Delays.of(null, ofMinutes(2), ofMinutes(1))),
    SUSPECT(
            "suspect",
            "suspect",
            Level.OLD,
            true,
            "not responding",
            "The node does not respond",
            ofMembership(NodeConditions::suspect),
            "Wait some seconds: the other nodes check it",
            "",
            Delays.NONE),
    DRIVER_FAILS(
            "gpu-lost",
            "broken",
            Level.BAD,
            true,
            "GPU driver not responding",
            "No GPU of the node answers",
            ofNode(NodeConditions::driverFails),
            "Restart {node}, or only CoreLink there if this command shows no error",
            "{driver}",
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    GPU_LOST(
            "gpu-lost",
            "broken",
            Level.BAD,
            true,
            "GPU lost",
            "The GPU does not answer on its bus",
            ofGpus(GpuConditions::lost),
            "Restart {node} when its programs have ended, and check the power cables and the slot if the GPU is lost"
                    + " again",
            NextStep.RESTART,
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    GPU_MISSING(
            "gpu-lost",
            "broken",
            Level.BAD,
            false,
            "GPU missing",
            "The driver does not list the GPU any more",
            NodeConditions::missingGpus,
            "Restart {node} when its programs have ended, and check the power cables and the slot if the GPU is lost"
                    + " again",
            NextStep.RESTART,
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    MEMORY_WORN(
            "memory",
            "broken",
            Level.BAD,
            true,
            "GPU memory faulty",
            "Faulty rows of the GPU's memory cannot be replaced",
            ofGpus(GpuConditions::memoryWorn),
            "Return the card. This command prints the facts for the vendor",
            NextStep.REPORT,
            Delays.ofError(ofDays(1))),
    GPU_FAILS(
            "gpu-lost",
            "broken",
            Level.BAD,
            true,
            "GPU fails",
            "The GPU reports an error, or has no readings",
            ofGpus(GpuConditions::failed),
            "Restart {node} when its programs have ended. If the GPU fails again, this command shows its errors",
            "{log}",
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    DRIVER_REPLACED(
            "driver-replaced",
            "broken",
            Level.WARN,
            true,
            "GPU driver replaced, restart due",
            "The GPU driver was replaced, but not loaded again: running programs continue, new programs fail",
            ofNode(NodeConditions::driverReplaced),
            "New programs cannot use the GPUs until {node} restarts. Restart it when its programs have ended",
            NextStep.RESTART,
            Delays.of(ZERO, ofHours(1), ofMinutes(1))),
    RESTART_ADVISED(
            "recovery",
            "broken",
            Level.WARN,
            true,
            "GPU needs a restart of the node",
            "The driver advises a restart of the node",
            ofGpus(GpuConditions.advice("needs a restart of the node", 2)),
            "Restart {node} when its programs have ended",
            NextStep.RESTART,
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    RESET_ADVISED(
            "recovery",
            "broken",
            Level.WARN,
            true,
            "GPU needs a reset",
            "The driver advises a reset of the GPU",
            ofGpus(GpuConditions.advice("needs a reset", 1, 4)),
            "Reset GPU {gpu} when no program runs there. CoreLink must not run meanwhile",
            NextStep.RESET,
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    PEERS_ADVISED(
            "recovery",
            "broken",
            Level.WARN,
            true,
            "GPU needs the end of its programs",
            "The driver advises to end all programs that use several GPUs",
            ofGpus(GpuConditions.advice("needs the end of all programs that use several GPUs", 3)),
            "End all programs that use GPU {gpu} together with others. This command lists the programs",
            "{driver}",
            Delays.of(ZERO, ofMinutes(1), ofMinutes(1))),
    LOAD_STUCK(
            "stuck-load",
            "broken",
            Level.WARN,
            true,
            "GPU stuck at full load",
            "The GPU has reported full utilization for a minute with no job on it, as can happen after a resume",
            ofGpus(GpuConditions::stuck),
            "The GPU driver is probably stuck. Reboot {node} once its other jobs have finished",
            NextStep.RESTART,
            Delays.of(ZERO, ofMinutes(10), ofMinutes(1))),
    DRIVER_ERROR(
            "xid",
            "other",
            Level.WARN,
            false,
            "GPU error (XID)",
            "The driver has reported an error (XID) that needs an administrator",
            Condition.REMEMBERED,
            "Look for the details in the kernel log of {node}",
            "{log}",
            Delays.ofError(ofHours(1))),
    MEMORY_ERROR(
            "memory",
            "other",
            Level.WARN,
            false,
            "GPU memory errors",
            "New uncorrected errors in the GPU's memory",
            Condition.REMEMBERED,
            "Start the programs of GPU {gpu} again, and return the card if this command shows more errors later",
            "{memory}",
            Delays.ofError(ofDays(1))),
    IDENTITY_COPIED(
            "conflict",
            "conflict",
            Level.WARN,
            false,
            "identity used twice",
            "Another host has the same data folder",
            ofNode(NodeConditions::identityCopied),
            "Delete the data folder of CoreLink on the copied host, and start CoreLink there again",
            "",
            Delays.NONE),
    NAME_TAKEN(
            "conflict",
            "conflict",
            Level.WARN,
            false,
            "name used twice",
            "Two nodes have the same name",
            ofNode(NodeConditions::nameTaken),
            "Give {node} a unique name, and restart CoreLink there",
            "sudo hostnamectl set-hostname NEW-NAME",
            Delays.NONE),
    HEAT(
            "heat",
            "hot",
            Level.WARN,
            false,
            "GPU hot",
            "The GPU is throttled by heat",
            ofGpus(GpuConditions::throttledByHeat),
            "Check the fans, the air inlets and the temperature of the room",
            "{heat}",
            Delays.of(ofMinutes(5), ofMinutes(5), ofMinutes(10))),
    HOT(
            "heat",
            "hot",
            Level.WARN,
            false,
            "GPU hot",
            "The GPU is at most 3 °C below the temperature at which it slows down",
            ofGpus(GpuConditions::hot),
            "Check the fans, the air inlets and the temperature of the room",
            "{heat}",
            Delays.of(ofMinutes(5), null, ofMinutes(10))),
    THROTTLED(
            "throttled",
            "throttled",
            Level.WARN,
            false,
            "GPU throttled",
            "The hardware or the power supply slows the GPU down",
            ofGpus(GpuConditions::throttled),
            "Check the power supply and the power cables of the GPU",
            "{power}",
            Delays.of(ofMinutes(5), null, ofMinutes(10))),
    FILE_SYSTEM_HANGS(
            "mount",
            "other",
            Level.WARN,
            false,
            "file system does not answer",
            "A network file system does not answer; programs that use it wait",
            ofNode(MachineConditions::fileSystemHangs),
            "Check whether the file server runs and {node} can reach it. This command lists the servers",
            "findmnt -t"
                + " nfs,nfs4,cifs,smb3,ceph,lustre,gpfs,beegfs,afs,fuse.sshfs,fuse.glusterfs,fuse.ceph-fuse,fuse.juicefs",
            Delays.of(ofMinutes(1), ofMinutes(5), ofMinutes(1))),
    LINK_SLOW(
            "link",
            "other",
            Level.WARN,
            false,
            "network port slow",
            "A network port is slower than before, or has lost its link",
            ofNode(MachineConditions::linkSlow),
            "Check the cable, the port and the switch. This command counts lost links",
            "grep -sH . /sys/class/net/*/carrier_changes /sys/class/infiniband/*/ports/*/counters/link_downed",
            Delays.of(ofMinutes(1), ofMinutes(10), ofMinutes(10))),
    HIDDEN_PROGRAMS(
            "unlisted",
            "other",
            Level.WARN,
            false,
            "GPU used by unlisted programs",
            "Programs use the GPU that the driver does not list, as after a crash",
            ofGpus(GpuConditions::hasHiddenPrograms),
            "End these programs if nobody needs them. This command lists all programs that have a GPU open",
            "{openers}",
            Delays.of(ofMinutes(10), ofHours(1), ofMinutes(1))),
    MIG_DENIED(
            "mig-access",
            "other",
            Level.WARN,
            false,
            "no permission to read MIG",
            "The driver denies access to the memory and processes of a MIG GPU, as it does in containers",
            ofGpus(GpuConditions::migDenied),
            "Reading MIG GPUs needs the driver's monitor capability, which containers don't have. Install the CoreLink"
                    + " package on {node} and run it as a service instead",
            "sudo systemctl enable --now corelink",
            Delays.NONE),
    DISK_FULL(
            "disk",
            "other",
            Level.WARN,
            false,
            "disk nearly full",
            "Less than 5 % free on the disk of the data folder, or less than 5 % and 100 GiB on another disk",
            ofNode(NodeConditions::diskFull),
            "Delete files on {node}. This command lists the largest folders",
            "sudo du -xh {disk} --max-depth=3 | sort -h | tail -n 20",
            Delays.of(ofMinutes(10), ofMinutes(10), ofMinutes(1))),
    INODES_LOW(
            "disk",
            "other",
            Level.WARN,
            false,
            "disk nearly out of inodes",
            "Less than 5 % and 1 million free inodes on a disk, which soon takes no new files",
            ofNode(MachineConditions::inodesLow),
            "Delete files on {node}. This command lists the folders with the most files",
            "sudo du -x --inodes {disk} --max-depth=3 | sort -n | tail -n 20",
            Delays.of(ofMinutes(10), ofMinutes(10), ofMinutes(1))),
    RUN_STALLED(
            "run-stalled",
            "other",
            Level.WARN,
            false,
            "program stands still",
            "A program on several GPUs stands still, and this GPU or node may be the cause",
            Condition.COMPARED,
            "Start the program again from its last checkpoint if it does not continue. This command shows errors of"
                    + " the GPUs",
            "{log}",
            Delays.of(ofMinutes(1), ofMinutes(1), ofMinutes(1))),
    MODEL_ON_CPU(
            "model-on-cpu",
            "other",
            Level.WARN,
            false,
            "model partly on the CPU",
            "A part of a served model runs on the CPU, because its GPUs had too little memory",
            ofNode(NodeConditions::modelOnCpu),
            "Serve the model on GPUs with more free memory. This command names a node with room for it",
            "corelink --models",
            Delays.NONE),
    CERTIFICATE_EXPIRES(
            "cert",
            "other",
            Level.WARN,
            false,
            "certificate expires",
            "The certificate of the console expires within 14 days",
            ofNode(NodeConditions::certificateExpires),
            "Create a new certificate on {node}, or install the renewed one",
            "sudo corelink --regen-cert",
            Delays.of(ofHours(1), ofHours(1), ofMinutes(1))),
    CLOCK_OFF(
            "clock",
            "other",
            Level.WARN,
            false,
            "clock off",
            "The clock is off by more than 1 s",
            ofNode(NodeConditions::clockOff),
            "Let a time service set the clock of {node}",
            NextStep.CLOCK,
            Delays.of(ZERO, ofMinutes(10), ofMinutes(10))),
    CRASHED(
            "reboot",
            "other",
            Level.NOTE,
            false,
            "kernel crashed",
            "The kernel of the node has crashed, and the node has rebooted",
            Condition.REMEMBERED,
            "If the message names a driver, update it; if it names the memory, test it. This command shows the kernel"
                    + " log before the crash",
            NextStep.FORMER_LOG,
            Delays.ofMoment(ZERO, ofMinutes(10))),
    POWER_LOST(
            "reboot",
            "other",
            Level.NOTE,
            false,
            "power lost",
            "The node has lost its power or was reset, and has rebooted. Its firmware has no record of a crash",
            Condition.REMEMBERED,
            "Check the power cables, the power strip and the UPS of {node}, and ask who has pressed its button. This"
                    + " command shows the log before that",
            NextStep.FORMER_LOG,
            Delays.ofMoment(ZERO, ofMinutes(10))),
    REBOOT(
            "reboot",
            "other",
            Level.NOTE,
            false,
            "rebooted without a shutdown",
            "The node has rebooted without a normal shutdown, and has no record of a crash or a power cut",
            Condition.REMEMBERED,
            "Look at the end of the log before the reboot. If it breaks off without an error, the power or the reset"
                    + " button is the likely cause",
            NextStep.FORMER_LOG,
            Delays.ofMoment(ZERO, ofMinutes(10))),
    LAST_MINUTE(
            "last-minute",
            "other",
            Level.NOTE,
            false,
            "lost without a shutdown",
            "The node was lost without a shutdown in the last day. The text describes its last minute",
            Condition.COMPARED,
            "When {node} runs again, look for the reason at the end of the log before the reboot",
            NextStep.FORMER_LOG,
            new Delays(ZERO, null, ZERO, ofDays(1))),
    PROGRAM_ERROR(
            "xid",
            "other",
            Level.NOTE,
            false,
            "GPU error of a program (XID)",
            "The driver has reported an error (XID) of a program",
            Condition.REMEMBERED,
            "Look for the error in the output of the program",
            "",
            new Delays(ZERO, null, ZERO, ofHours(1))),
    RESTART_DUE(
            "restart-due",
            "other",
            Level.NOTE,
            false,
            "restart due",
            "Installed updates need a restart of the node",
            ofNode(MachineConditions::restartDue),
            "Restart {node} when its programs have ended",
            NextStep.RESTART,
            Delays.NONE),
    MEMORY_PENDING(
            "memory-pending",
            "other",
            Level.NOTE,
            false,
            "GPU memory needs a reset",
            "Faulty rows of the GPU's memory are replaced at the next reset; until then, the GPU works normally",
            ofGpus(GpuConditions::memoryPending),
            "Wait for the next restart of {node}, or reset GPU {gpu} when no program runs there. CoreLink must not"
                    + " run meanwhile",
            NextStep.RESET,
            Delays.NONE),
    CARD_DIFFERS(
            "different",
            "other",
            Level.NOTE,
            false,
            "GPU differs from its equals",
            "The GPU is much hotter than equal cards in the same condition, or needs much more power while it is idle",
            Condition.COMPARED,
            "Check the fans, the air inlets and the slot, or accept the difference under Incidents, Differences. This"
                    + " command shows the sensors",
            "{sensors}",
            Delays.of(null, null, ofDays(1))),
    HELD(
            "held",
            "other",
            Level.NOTE,
            false,
            "GPU idle with memory in use",
            "The GPU is idle with more than 10 % of its memory in use",
            ofGpus(GpuConditions::held),
            "Ask its user to end programs that are not needed. This command lists them",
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
    private final String title;
    private final String meaning;
    private final Condition condition;
    private final NextStep step;
    private final Delays delays;

    /**
     * A line of the table.
     *
     * @param key its name, also of its rule of alerts
     * @param state the state of the node or GPU, for searches and the API
     * @param occupying whether the GPU, or all GPUs of the node, cannot be used
     * @param title its short name
     * @param meaning the condition in words
     * @param nextStep the sentence of its {@link NextStep}
     * @param command for that
     */
    ProblemKind(
            String key,
            String state,
            Level level,
            boolean occupying,
            String title,
            String meaning,
            Condition condition,
            String nextStep,
            String command,
            Delays delays) {
        this.key = key;
        this.state = state;
        this.level = level;
        this.occupying = occupying;
        this.title = title;
        this.meaning = meaning;
        this.condition = condition;
        step = new NextStep(nextStep, command);
        this.delays = delays;
    }

    /** The line of a problem that an event reports. Of two with the same key, one can be about something that happened in a moment. */
    public static Optional<ProblemKind> ofEvent(String key, String text) {
        List<ProblemKind> kinds =
                Arrays.stream(values()).filter(kind -> kind.key.equals(key)).toList();
        return kinds.stream()
                .filter(kind -> switch (kind) {
                    // "GPU 3 lost" is about a GPU, "GPU driver not responding" about all.
                    case DRIVER_FAILS -> !text.matches("(over: )?GPUs? (is|[0-9]).*");
                    case MEMORY_WORN -> text.contains(GpuConditions.WORN) || !text.contains(GpuErrors.UNCORRECTED);
                    case DISK_FULL -> !text.contains(MachineConditions.INODES);
                    case CRASHED -> text.contains("crashed");
                    case POWER_LOST -> text.contains("lost its power");
                    default -> true;
                })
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
        return title;
    }

    /** The condition in words. */
    public String meaning() {
        return meaning;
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
