package org.corelink.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.gossip.Evidence;
import org.corelink.gossip.RejectReason;
import org.corelink.node.Detail.Outage;
import org.corelink.node.Detail.Outage.Neighbors;
import org.corelink.node.Detail.Outage.Power;
import org.corelink.node.Detail.Outage.Symptom;
import org.corelink.node.Detail.Recovery.Action;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.machine.PreviousBoot.End;
import org.corelink.node.reservation.Reservation.Scheduler;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.EnumWords;
import org.jspecify.annotations.Nullable;

/**
 * The sentences that earlier releases store in their files and send to other nodes, and then parse. This is the only class that reads them.
 * It also writes them, for older nodes and for a downgrade. They are a data format: never reword them.
 */
public final class LegacyText {
    /** The user of a reservation that stands for unidentified jobs. */
    public static final String UNKNOWN_USER = "unknown";

    private static final String SLURM_JOB = "job ";
    private static final Pattern SLURM_PURPOSE = Pattern.compile("job ([0-9].*)");
    private static final String POD = "pod of Kubernetes";

    private static final String OOM = "out of memory, killed by the kernel";
    private static final Pattern EXIT_CODE = Pattern.compile("exit code ([1-9][0-9]{0,2})");
    private static final int MAX_SIGNAL = 127;

    private static final String OVER = "over: ";
    private static final Pattern GPUS = Pattern.compile("GPUs? [0-9]++(?:, [0-9]++)*+:? ");
    private static final String NUMBER = "([0-9]{1,9})";
    private static final Pattern ERRORS = Pattern.compile(" \\((?=XID [0-9]|[0-9]{1,9} more uncorrected)");
    private static final Pattern ERROR = Pattern.compile("XID " + NUMBER + "|" + NUMBER + " more uncorrected");
    private static final Pattern HUNG_MOUNT = Pattern.compile("\\G(.+?) does not answer \\((.*?)\\)(?:, |$)");
    private static final Pattern SLOW_PORT = Pattern.compile("\\G([^ ]++) (?:has lost its link"
            + "|at ([0-9]{1,6}(?:\\.[0-9]{1,3})?) instead of ([0-9]{1,6}(?:\\.[0-9]{1,3})?) Gbit/s)(?:, |$)");
    private static final Pattern NAMES = Pattern.compile(" and " + NUMBER + " more$");
    private static final int MBIT_PER_GBIT = 1_000;

    private static final String EXITED = "its process has ended";
    private static final String NODE_OFFLINE = "the node does not answer";
    private static final String IDLE_GPU = "it has done nothing for half an hour, while the others wait";
    private static final String REMOVED = "an administrator removed it from this console";
    private static final String DRIVER_FAILS = "GPU driver not responding";
    private static final String NO_READINGS = "without readings";
    private static final String UNCLEAN_REBOOT = "has rebooted without a normal shutdown";
    private static final String REBOOTED = "has rebooted after it ";

    private static final String NO_KERNEL_ERROR = ". No error of its kernel was received";
    private static final String KERNEL_ERROR = ". Last error of its kernel: ";
    private static final String ISOLATED =
            ". This console receives nothing from any node: its own network can be the cause";
    private static final String RETURNED = ". Since its return, more is known: it ";
    private static final String STAYED_UP = "did not reboot, so its network was interrupted, or it stood still";
    private static final Pattern POWER = Pattern.compile("\\. Before: (?:its GPUs needed " + NUMBER
            + " W|the power of GPU ([0-9]{1,3}(?:, [0-9]{1,3})*+) rose, from " + NUMBER + " to " + NUMBER
            + " W in all)");
    private static final Pattern NEIGHBORS =
            Pattern.compile("(.+?)(?: with the same label (.{1,200}))? (stayed up|failed at the same time)");

    /** The problems that have no details, by key. */
    private static final Map<String, String> FIXED = Map.of(
            "gpu-lost",
            "lost",
            "memory",
            "has faulty memory that cannot be replaced",
            "driver-replaced",
            "GPU driver replaced, restart due",
            "stuck-load",
            "is stuck at full load with no job",
            "fabric",
            "is not registered with Fabric Manager",
            "vgpu-license",
            "has no vGPU license",
            "confidential",
            "waits for confidential computing");

    private static final Map<Action, String> ACTIONS = Map.of(
            Action.REBOOT, "needs a restart of the node",
            Action.RESET, "needs a reset",
            Action.DRAIN_PEERS, "needs the end of all programs that use several GPUs");
    private static final Map<Symptom, String> SYMPTOMS = Map.of(
            Symptom.NO_RESPONSE, "was lost without a shutdown, and its host did not answer",
            Symptom.PORT_CLOSED, "was lost without a shutdown, but its host answered: only CoreLink had ended",
            Symptom.PLANNED_REBOOT, "was lost during its announced restart");
    private static final Map<End, String> BOOT_ENDS =
            Map.of(End.SHUTDOWN, "shut down normally", End.CRASH, "crashed", End.POWER, "lost its power or was reset");
    private static final Map<ThrottleReason, String> THROTTLING =
            Map.of(ThrottleReason.HARDWARE_SLOWDOWN, "hardware slow-down", ThrottleReason.POWER_BRAKE, "power supply");
    private static final Map<RejectReason, String> REJECTIONS = Map.of(
            RejectReason.FORGED, "forged, or sealed with a different key",
            RejectReason.NOT_SPOKEN, "from a different sealed cluster, or in a disabled format",
            RejectReason.UNKNOWN_EPOCH, "sealed with a key that this node does not have");

    /** How to read the text of an event, by its topic. The first form that matches the whole text applies. */
    private static final List<Form> FORMS = List.of(
            form("gpu-lost", "GPU is lost|", _ -> Detail.NONE),
            form(
                    "gpu-lost",
                    "missing|GPU missing|the driver does not list it any more",
                    _ -> new Detail.GpuMissing("")),
            form("gpu-lost", "(?:[0-9]++ )?GPUs? missing: .*", text -> new Detail.GpuMissing(text.group())),
            form("gpu-lost", "fails: (.*)", text -> new Detail.GpuFault(text.group(1))),
            form("gpu-lost", NO_READINGS, _ -> new Detail.GpuFault("")),
            form("gpu-lost", DRIVER_FAILS, _ -> new Detail.DriverFault("")),
            form("xid", "(?:reports )?XID " + NUMBER + "(?::.*)?", text -> new Detail.Xid(number(text, 1))),
            form(
                    "memory",
                    "has " + NUMBER + " more uncorrected memory errors?",
                    text -> new Detail.EccErrors(number(text, 1))),
            form(
                    "recovery",
                    ".+",
                    text -> keyOf(ACTIONS, text.group())
                            .map(Detail.Recovery::new)
                            .orElse(null)),
            form("heat", "throttled by heat", _ -> new Detail.Temperature(null, true)),
            form(
                    "heat",
                    "at " + NUMBER + " °C(, throttled)?",
                    text -> new Detail.Temperature(number(text, 1), text.group(2) != null)),
            form("throttled", "throttled: (.+)", text -> readThrottling(text.group(1))),
            form(
                    "unlisted",
                    "is used by " + NUMBER + " process(?:es)? that the driver does not list",
                    text -> new Detail.UnlistedProcesses(number(text, 1))),
            form(
                    "disk",
                    "(.+) nearly full: " + NUMBER + " % of its inodes free",
                    text -> new Detail.Inodes(text.group(1), number(text, 2))),
            form(
                    "disk",
                    "(?:disk|(/.*)) nearly full: " + NUMBER + " % free",
                    text -> new Detail.DiskSpace(orEmpty(text.group(1)), number(text, 2))),
            form("mount", ".+", text -> readMounts(text.group())),
            form("link", ".+", text -> readPorts(text.group())),
            form("cert", "certificate expired", _ -> new Detail.Certificate(-1)),
            form("cert", "certificate expires in " + NUMBER + " days", text -> new Detail.Certificate(number(text, 1))),
            form(
                    "clock",
                    "(?:clock off by|its clock is) ([+-][0-9]{1,12}\\.[0-9]{1,3}) s(?: from NTP time)?",
                    text -> new Detail.ClockOffset(Double.parseDouble(text.group(1)))),
            form("reboot", UNCLEAN_REBOOT, _ -> new Detail.Reboot(new PreviousBoot(End.UNKNOWN, ""))),
            form(
                    "reboot",
                    REBOOTED + "(.+)",
                    text -> readBoot(text.group(1)).map(Detail.Reboot::new).orElse(null)),
            form("last-minute", ".+", text -> readOutage(text.group())),
            form(
                    "run-stalled",
                    "may stop (.{1,200}?)'s (.{1,200}), " + NUMBER + " of " + NUMBER + " GPUs wait: (.+)",
                    text -> new Detail.StalledJob(
                            text.group(1), text.group(2), number(text, 3), number(text, 4), readCause(text.group(5)))),
            form(
                    "run-failed",
                    "(.{1,200}?)'s (.{1,200}) failed after (?:([0-9]{1,5}) d ?)?(?:([0-9]{1,2}) h ?)?"
                            + "(?:([0-9]{1,2}) min)?, (.+)",
                    text -> new Detail.FailedJob(
                            text.group(1),
                            text.group(2),
                            Duration.ofDays(number(text, 3))
                                    .plusHours(number(text, 4))
                                    .plusMinutes(number(text, 5)),
                            readCause(text.group(6)))),
            form("datagrams-rejected", ".+", text -> readRejection(text.group())),
            form("removed", REMOVED, _ -> new Detail.RemovedByAdmin()));

    private LegacyText() {}

    private record Form(String topic, Pattern pattern, Function<MatchResult, @Nullable Detail> reader) {}

    private static Form form(String topic, String pattern, Function<MatchResult, @Nullable Detail> reader) {
        return new Form(topic, Pattern.compile(pattern), reader);
    }

    /** The facts in the text of an event, with the errors that led to a GPU failure. */
    public record Facts(Detail detail, List<Detail> errors) {
        public Facts {
            errors = List.copyOf(errors);
        }
    }

    /** The purpose by which all releases recognize the reservation of a Slurm job. */
    public static String slurmPurpose(String jobId) {
        return SLURM_JOB + jobId;
    }

    /** The ID of the Slurm job that a purpose names; empty for none. */
    public static String slurmJobId(String purpose) {
        Matcher job = SLURM_PURPOSE.matcher(purpose);
        return job.matches() ? job.group(1) : "";
    }

    /** Who holds a reservation whose node doesn't say so. */
    public static Scheduler scheduler(String user, String purpose, boolean isJob) {
        if (!isJob) {
            return Scheduler.NONE;
        }
        if (!slurmJobId(purpose).isEmpty()) {
            return Scheduler.SLURM;
        }
        if (user.equals(UNKNOWN_USER)) {
            return Scheduler.UNKNOWN;
        }
        return purpose.equals(POD) ? Scheduler.KUBERNETES : Scheduler.CORELINK;
    }

    public static String writeExit(ExitReason reason) {
        return switch (reason) {
            case ExitReason.Code(int code) -> "exit code " + code;
            case ExitReason.Signal signal -> signal.name();
            case ExitReason.OutOfMemory _ -> OOM;
            case ExitReason.KernelError(String message) -> message;
        };
    }

    public static ExitReason readExit(String text) {
        Matcher code = EXIT_CODE.matcher(text);
        if (code.matches()) {
            return new ExitReason.Code(number(code, 1));
        }
        return Stream.<ExitReason>concat(
                        Stream.of(new ExitReason.OutOfMemory()),
                        IntStream.rangeClosed(1, MAX_SIGNAL).mapToObj(ExitReason.Signal::new))
                .filter(reason -> writeExit(reason).equals(text))
                .findFirst()
                .orElseGet(() -> new ExitReason.KernelError(text));
    }

    /** Whether a member is down because its port is closed. The gossip library's API and the file of nodes have only the text. */
    public static boolean isPortClosed(String reason) {
        return reason.contains("port is closed")
                || reason.contains(new Evidence(Evidence.Kind.PORT_CLOSED, 0, 0).inWords());
    }

    /** The IP address of an interface, which the gossip library's API has only as {@code eth0 (10.1.2.3)}. */
    public static String interfaceAddress(String text) {
        return text.substring(text.lastIndexOf('(') + 1).replace(")", "");
    }

    /** Whether a heat event of CoreLink 0.02.0, which stores no problem key, is about throttling for another reason. */
    public static boolean isThrottling(String text) {
        return text.contains(" throttled: ");
    }

    /**
     * Reads the stored text of an event. Text that has no known form becomes a {@link Detail.Text}.
     *
     * @param topic the key of its problem, or the word for its kind if it has none
     * @param gpus number of GPUs that the event lists
     * @param isEnd whether the event resolves the problem. CoreLink 0.02.0 doesn't name the problem then
     */
    public static Facts readEvent(String topic, String text, int gpus, boolean isEnd) {
        if (isEnd && !text.startsWith(OVER)) {
            return new Facts(new Detail.Text(text), List.of());
        }
        String whole = isEnd ? text.substring(OVER.length()) : text;
        Matcher numbers = GPUS.matcher(whole);
        boolean isOfGpus = gpus > 0 && numbers.lookingAt();
        String rest = isOfGpus ? whole.substring(numbers.end()) : whole;
        Matcher errors = ERRORS.matcher(rest);
        boolean hasErrors = List.of("gpu-lost", "memory", "recovery").contains(topic) && errors.find();
        String words = hasErrors ? rest.substring(0, errors.start()) : rest;
        Detail detail = readDetail(topic, words);
        if (detail == null && topic.equals("gpu-lost")) {
            detail = isOfGpus || gpus == 1 ? new Detail.GpuFault(words) : new Detail.DriverFault(words);
        }
        return detail == null
                ? new Facts(new Detail.Text(whole), List.of())
                : new Facts(detail, hasErrors ? readErrors(rest.substring(errors.end())) : List.of());
    }

    private static @Nullable Detail readDetail(String topic, String words) {
        if (words.equals(FIXED.get(topic))) {
            return Detail.NONE;
        }
        for (Form form : FORMS) {
            Matcher text = form.topic().equals(topic) ? form.pattern().matcher(words) : null;
            if (text != null && text.matches()) {
                return form.reader().apply(text);
            }
        }
        return null;
    }

    private static List<Detail> readErrors(String text) {
        return ERROR.matcher(text)
                .results()
                .<Detail>map(error -> error.group(1) == null
                        ? new Detail.EccErrors(number(error, 2))
                        : new Detail.Xid(number(error, 1)))
                .toList();
    }

    private static @Nullable Detail readThrottling(String text) {
        List<String> names = List.of(text.split(", ", -1));
        List<ThrottleReason> reasons =
                names.stream().flatMap(name -> keyOf(THROTTLING, name).stream()).toList();
        return reasons.size() == names.size() ? new Detail.Throttling(reasons) : null;
    }

    private static @Nullable Detail readMounts(String text) {
        List<HangingMount> mounts = readList(HUNG_MOUNT, text, each -> new HangingMount(each.group(1), each.group(2)));
        return mounts.isEmpty() ? null : new Detail.HungMounts(mounts);
    }

    private static @Nullable Detail readPorts(String text) {
        List<Detail.SlowPort> ports = readList(
                SLOW_PORT, text, each -> new Detail.SlowPort(each.group(1), mbit(each.group(2)), mbit(each.group(3))));
        return ports.isEmpty() ? null : new Detail.SlowPorts(ports);
    }

    /** Empty unless the items make up the whole text. */
    private static <T> List<T> readList(Pattern item, String text, Function<MatchResult, T> reader) {
        List<T> items = new ArrayList<>();
        Matcher next = item.matcher(text);
        int end = 0;
        while (next.find()) {
            items.add(reader.apply(next));
            end = next.end();
        }
        return end == text.length() ? items : List.of();
    }

    private static int mbit(@Nullable String gbit) {
        return gbit == null ? 0 : (int) Math.round(Double.parseDouble(gbit) * MBIT_PER_GBIT);
    }

    private static Optional<PreviousBoot> readBoot(String text) {
        String[] parts = text.split(": ", 2);
        return keyOf(BOOT_ENDS, parts[0]).map(end -> new PreviousBoot(end, parts.length == 2 ? parts[1] : ""));
    }

    /** Takes the optional parts off both ends, because the kernel's message in the middle can be anything. */
    private static @Nullable Detail readOutage(String text) {
        Symptom symptom = Arrays.stream(Symptom.values())
                .filter(each -> text.startsWith(SYMPTOMS.get(each)))
                .findFirst()
                .orElse(null);
        if (symptom == null) {
            return null;
        }
        String[] parts = text.substring(SYMPTOMS.get(symptom).length()).split(Pattern.quote(RETURNED), 2);
        boolean isolated = parts[0].endsWith(ISOLATED);
        String rest = parts[0].substring(0, parts[0].length() - (isolated ? ISOLATED.length() : 0));
        Matcher power = POWER.matcher(rest);
        boolean hasPower = power.lookingAt();
        rest = hasPower ? rest.substring(power.end()) : rest;
        int last = rest.lastIndexOf(". ");
        Neighbors neighbors = last < 0 ? null : readNeighbors(rest.substring(last + 2));
        rest = neighbors == null ? rest : rest.substring(0, last);
        if (!rest.isEmpty() && !rest.equals(NO_KERNEL_ERROR) && !rest.startsWith(KERNEL_ERROR)) {
            return null;
        }
        String error = rest.startsWith(KERNEL_ERROR) ? rest.substring(KERNEL_ERROR.length()) : "";
        return new Outage(
                symptom,
                hasPower ? readPower(power) : null,
                rest.isEmpty() ? null : error,
                neighbors,
                isolated,
                parts.length == 2 ? readComeback(parts[1]) : null);
    }

    private static Power readPower(MatchResult text) {
        return text.group(1) != null
                ? new Power(List.of(), number(text, 1), number(text, 1))
                : new Power(
                        Stream.of(text.group(2).split(", ", -1))
                                .map(Integer::valueOf)
                                .toList(),
                        number(text, 3),
                        number(text, 4));
    }

    private static @Nullable Neighbors readNeighbors(String text) {
        Matcher parts = NEIGHBORS.matcher(text);
        if (!parts.matches()) {
            return null;
        }
        Matcher more = NAMES.matcher(parts.group(1));
        boolean hasMore = more.find();
        String names = hasMore ? parts.group(1).substring(0, more.start()) : parts.group(1);
        return new Neighbors(
                List.of(names.split(", ", -1)),
                hasMore ? number(more, 1) : 0,
                orEmpty(parts.group(2)),
                !parts.group(3).equals("stayed up"));
    }

    private static Outage.Comeback readComeback(String text) {
        return new Outage.Comeback(null, !text.equals(STAYED_UP), readBoot(text).orElse(PreviousBoot.UNOBSERVED));
    }

    private static Detail readCause(String text) {
        if (text.equals(EXITED) || text.startsWith(EXITED + ": ")) {
            return new Detail.ProcessExit(text.equals(EXITED) ? null : readExit(text.substring(EXITED.length() + 2)));
        }
        if (GPUS.matcher(text).lookingAt()) {
            Facts error = readEvent("xid", text, 1, false);
            String key = error.detail() instanceof Detail.Xid ? "xid" : "gpu-lost";
            Facts facts = readEvent(key, text, 1, false);
            return new Detail.GpuProblem(key, facts.detail(), facts.errors());
        }
        return switch (text) {
            case NODE_OFFLINE -> new Detail.NodeOffline();
            case IDLE_GPU -> new Detail.IdleGpu();
            default -> new Detail.Text(text);
        };
    }

    private static @Nullable Detail readRejection(String text) {
        return Arrays.stream(RejectReason.values())
                .filter(reason -> writeRejection(reason).equals(text))
                .findFirst()
                .map(Detail.RejectedPackets::new)
                .orElse(null);
    }

    /**
     * The text that earlier releases expect in a stored event.
     *
     * @param gpus that each have the problem; empty if it's a problem of the node
     */
    public static String writeEvent(String topic, Facts facts, List<Integer> gpus, boolean isEnd) {
        if (facts.detail() instanceof Detail.Text(String text)) {
            return text;
        }
        String errors = facts.errors().stream()
                .map(error -> write("", error, List.of()).split(" ", 2)[1])
                .collect(Collectors.joining(", "));
        return (isEnd ? OVER : "")
                + (gpus.isEmpty() ? "" : (gpus.size() == 1 ? "GPU " : "GPUs ") + joined(gpus) + " ")
                + write(topic, facts.detail(), gpus)
                + (errors.isEmpty() ? "" : " (" + errors + ")");
    }

    private static String write(String topic, Detail detail, List<Integer> gpus) {
        return switch (detail) {
            case Detail.None _ -> FIXED.getOrDefault(topic, "");
            case Detail.Text(String text) -> text;
            case Detail.DriverFault(String message) -> message.isEmpty() ? DRIVER_FAILS : message;
            case Detail.GpuFault(String message) -> message.isEmpty() ? NO_READINGS : "fails: " + message;
            case Detail.GpuMissing(String message) ->
                gpus.isEmpty() ? (message.isEmpty() ? "GPU missing" : message) : "missing";
            case Detail.Recovery(Action action) -> Objects.requireNonNull(ACTIONS.get(action));
            case Detail.Xid(int xid) -> "reports " + org.corelink.node.gpu.Xid.inWords(xid);
            case Detail.EccErrors(int count) ->
                "has " + count + " more uncorrected memory error" + (count == 1 ? "" : "s");
            case Detail.Temperature(Integer celsius, boolean throttled) ->
                celsius == null ? "throttled by heat" : "at " + celsius + " °C" + (throttled ? ", throttled" : "");
            case Detail.Throttling(List<ThrottleReason> reasons) ->
                "throttled: " + joined(reasons.stream().map(THROTTLING::get).toList());
            case Detail.UnlistedProcesses(int count) ->
                "is used by " + count + (count == 1 ? " process" : " processes") + " that the driver does not list";
            case Detail.DiskSpace(String mount, int free) ->
                (mount.isEmpty() ? "disk" : mount) + " nearly full: " + free + " % free";
            case Detail.Inodes(String mount, int free) -> mount + " nearly full: " + free + " % of its inodes free";
            case Detail.HungMounts(List<HangingMount> mounts) ->
                joined(mounts.stream()
                        .map(each -> each.mount() + " does not answer (" + each.source() + ")")
                        .toList());
            case Detail.MountPoints(List<String> mounts) -> topic + ": " + joined(mounts);
            case Detail.NarrowLink(int count, int expected) -> topic + ": " + count + " of " + expected;
            case Detail.SlowPorts(List<Detail.SlowPort> ports) ->
                joined(ports.stream().map(LegacyText::writePort).toList());
            case Detail.Certificate(long days) ->
                days < 0 ? "certificate expired" : "certificate expires in " + days + " days";
            case Detail.ClockOffset(double seconds) -> String.format(Locale.ROOT, "clock off by %+.1f s", seconds);
            case Detail.Reboot(PreviousBoot cause) ->
                BOOT_ENDS.containsKey(cause.end()) ? REBOOTED + writeBoot(cause) : UNCLEAN_REBOOT;
            case Outage outage -> writeOutage(outage);
            case Detail.StalledJob job ->
                "may stop " + job.user() + "'s " + job.program() + ", " + job.waitingGpus() + " of " + job.totalGpus()
                        + " GPUs wait: " + write("", job.cause(), gpus);
            case Detail.FailedJob job ->
                job.user() + "'s " + job.program() + " failed after " + writeDuration(job.runtime()) + ", "
                        + write("", job.cause(), gpus);
            case Detail.ProcessExit(ExitReason reason) -> EXITED + (reason == null ? "" : ": " + writeExit(reason));
            case Detail.NodeOffline _ -> NODE_OFFLINE;
            case Detail.IdleGpu _ -> IDLE_GPU;
            case Detail.GpuProblem problem ->
                writeEvent(problem.key(), new Facts(problem.detail(), problem.errors()), gpus, false);
            case Detail.RejectedPackets(RejectReason reason) -> writeRejection(reason);
            case Detail.RemovedByAdmin _ -> REMOVED;
            // No release stores these.
            case Detail.SlowClock _,
                    Detail.SlowPcie _,
                    Detail.Updates _,
                    Detail.CpuOffload _,
                    Detail.Outlier _,
                    Detail.StrayJob _,
                    Detail.SlurmState _,
                    Detail.FailingJobs _ -> "";
        };
    }

    private static String writePort(Detail.SlowPort port) {
        return port.mbit() == 0
                ? port.name() + " has lost its link"
                : port.name() + " at " + gbit(port.mbit()) + " instead of " + gbit(port.bestMbit()) + " Gbit/s";
    }

    private static String gbit(int mbit) {
        return mbit % MBIT_PER_GBIT == 0
                ? Integer.toString(mbit / MBIT_PER_GBIT)
                : Double.toString(mbit / (double) MBIT_PER_GBIT);
    }

    private static String writeBoot(PreviousBoot boot) {
        return BOOT_ENDS.get(boot.end()) + (boot.evidence().isEmpty() ? "" : ": " + boot.evidence());
    }

    private static String writeOutage(Outage outage) {
        StringBuilder text = new StringBuilder(SYMPTOMS.get(outage.symptom()));
        Power power = outage.power();
        if (power != null) {
            text.append(
                    power.risenGpus().isEmpty()
                            ? ". Before: its GPUs needed " + power.watts() + " W"
                            : ". Before: the power of GPU " + joined(power.risenGpus()) + " rose, from "
                                    + power.fromWatts() + " to " + power.watts() + " W in all");
        }
        String error = outage.kernelError();
        if (error != null) {
            text.append(error.isEmpty() ? NO_KERNEL_ERROR : KERNEL_ERROR + error);
        }
        Neighbors others = outage.neighbors();
        if (others != null) {
            text.append(". ")
                    .append(joined(others.names()))
                    .append(others.more() > 0 ? " and " + others.more() + " more" : "")
                    .append(others.label().isEmpty() ? "" : " with the same label " + others.label())
                    .append(others.offline() ? " failed at the same time" : " stayed up");
        }
        return text.append(outage.isolated() ? ISOLATED : "").toString();
    }

    private static String writeDuration(Duration time) {
        if (time.toDays() > 0) {
            return time.toDays() + " d " + time.toHoursPart() + " h";
        }
        return (time.toHours() > 0 ? time.toHours() + " h " : "") + time.toMinutesPart() + " min";
    }

    private static String writeRejection(RejectReason reason) {
        return REJECTIONS.getOrDefault(reason, EnumWords.spaced(reason));
    }

    private static <K> Optional<K> keyOf(Map<K, String> texts, String text) {
        return texts.entrySet().stream()
                .filter(entry -> entry.getValue().equals(text))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** 0 for a group that didn't match. */
    private static int number(MatchResult text, int group) {
        return text.group(group) == null ? 0 : Integer.parseInt(text.group(group));
    }

    private static String orEmpty(@Nullable String text) {
        return Objects.requireNonNullElse(text, "");
    }

    private static String joined(List<?> items) {
        return items.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
