package org.corelink.cluster.health;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.corelink.gossip.RejectReason;
import org.corelink.node.Detail;
import org.corelink.node.Detail.Outage;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.jspecify.annotations.Nullable;

/** Details as JSON, for the API and for stored events. The field {@code type} says which other fields there are. */
public final class DetailJson {
    private static final long HERTZ_PER_MHZ = 1_000_000;
    private static final long BITS_PER_MBIT = 1_000_000;

    private DetailJson() {}

    /** Writes the fields "details" and "errors", unless there's nothing to put in them. */
    public static void write(JsonFields json, Detail detail, List<Detail> errors) {
        if (!(detail instanceof Detail.None)) {
            json.object("details", fields -> write(fields, detail));
        }
        if (!errors.isEmpty()) {
            json.objects("errors", errors, DetailJson::write);
        }
    }

    /** Writes the fields of one object. */
    public static void write(JsonFields json, Detail detail) {
        var _ = switch (detail) {
            case Detail.None _ -> json.text("type", "none");
            case Detail.Text(String text) -> json.text("type", "text").text("text", text);
            case Detail.DriverFault(String message) ->
                json.text("type", "driver-fault").text("message", message);
            case Detail.GpuFault(String message) ->
                json.text("type", "gpu-fault").text("message", message);
            case Detail.GpuMissing(String message) ->
                json.text("type", "gpu-missing").text("message", message);
            case Detail.Recovery recovery ->
                json.text("type", "recovery").text("action", EnumWords.of(recovery.action()));
            case Detail.Xid(int xid) -> json.text("type", "xid").number("xid", xid);
            case Detail.EccErrors(int count) -> json.text("type", "ecc-errors").number("count", count);
            case Detail.Temperature(Integer celsius, boolean throttled) ->
                json.text("type", "temperature").number("celsius", celsius).flag("throttled", throttled);
            case Detail.Throttling(List<ThrottleReason> reasons) ->
                json.text("type", "throttling")
                        .texts("reasons", reasons.stream().map(EnumWords::of).toList());
            case Detail.UnlistedProcesses(int count) ->
                json.text("type", "unlisted-processes").number("count", count);
            case Detail.DiskSpace(String mount, int free) ->
                json.text("type", "disk-space").text("mount", mount).number("freePercent", free);
            case Detail.Inodes(String mount, int free) ->
                json.text("type", "inodes").text("mount", mount).number("freePercent", free);
            case Detail.HungMounts(List<HangingMount> mounts) ->
                json.text("type", "hung-mounts")
                        .objects(
                                "mounts",
                                mounts,
                                (fields, each) ->
                                        fields.text("mount", each.mount()).text("source", each.source()));
            case Detail.MountPoints(List<String> mounts) ->
                json.text("type", "mount-points").texts("mountPoints", mounts);
            case Detail.NarrowLink(int count, int expected) ->
                json.text("type", "narrow-link").number("count", count).number("expected", expected);
            case Detail.SlowClock(int mhz, int expected) ->
                json.text("type", "slow-clock")
                        .number("hertz", mhz * HERTZ_PER_MHZ)
                        .number("expectedHertz", expected * HERTZ_PER_MHZ);
            case Detail.SlowPcie(int generation, int expected) ->
                json.text("type", "slow-pcie").number("generation", generation).number("expectedGeneration", expected);
            case Detail.SlowPorts(List<Detail.SlowPort> ports) ->
                json.text("type", "slow-ports")
                        .objects(
                                "ports",
                                ports,
                                (fields, port) -> fields.text("name", port.name())
                                        .number("bitsPerSecond", port.mbit() * BITS_PER_MBIT)
                                        .number("bestBitsPerSecond", port.bestMbit() * BITS_PER_MBIT));
            case Detail.Updates(List<String> packages, int more) ->
                json.text("type", "updates").texts("packages", packages).number("more", more);
            case Detail.SlurmState(String node, String state, String reason) ->
                json.text("type", "slurm-state")
                        .text("slurmNode", node)
                        .text("slurmState", state)
                        .text("message", reason);
            case Detail.CpuOffload(String model, int percent) ->
                json.text("type", "cpu-offload").text("model", model).number("cpuPercent", percent);
            case Detail.Certificate(long days) ->
                json.text("type", "certificate").number("daysLeft", days);
            case Detail.ClockOffset(double seconds) ->
                json.text("type", "clock-offset").number("seconds", seconds);
            case Detail.Outlier outlier ->
                json.text("type", "outlier")
                        .text("metric", EnumWords.of(outlier.metric()))
                        .text("value", outlier.value())
                        .text("usual", outlier.usual())
                        .number("others", outlier.others());
            case Detail.Reboot(PreviousBoot cause) -> writeBoot(json.text("type", "reboot"), cause);
            case Outage outage -> writeOutage(json.text("type", "outage"), outage);
            case Detail.StalledJob job ->
                json.text("type", "stalled-job")
                        .text("user", job.user())
                        .text("program", job.program())
                        .number("waitingGpus", job.waitingGpus())
                        .number("totalGpus", job.totalGpus())
                        .object("cause", fields -> write(fields, job.cause()));
            case Detail.FailedJob job ->
                json.text("type", "failed-job")
                        .text("user", job.user())
                        .text("program", job.program())
                        .number("runtimeSeconds", job.runtime().toSeconds())
                        .object("cause", fields -> write(fields, job.cause()));
            case Detail.StrayJob(String user, String program) ->
                json.text("type", "stray-job").text("user", user).text("program", program);
            case Detail.FailingJobs(List<String> users) ->
                json.text("type", "failing-jobs").texts("users", users);
            case Detail.ProcessExit(ExitReason reason) -> writeExit(json.text("type", "process-exit"), reason);
            case Detail.NodeOffline _ -> json.text("type", "node-offline");
            case Detail.IdleGpu _ -> json.text("type", "idle-gpu");
            case Detail.GpuProblem problem -> {
                write(json.text("type", "gpu-problem").text("key", problem.key()), problem.detail(), problem.errors());
                yield json;
            }
            case Detail.RejectedPackets(RejectReason reason) ->
                json.text("type", "rejected-packets").text("reason", EnumWords.of(reason));
            case Detail.RemovedByAdmin _ -> json.text("type", "removed-by-admin");
        };
    }

    private static JsonFields writeBoot(JsonFields json, PreviousBoot boot) {
        return json.text("previousBoot", EnumWords.of(boot.end())).text("message", boot.evidence());
    }

    public static JsonFields writeExit(JsonFields json, @Nullable ExitReason reason) {
        return switch (reason) {
            case null -> json;
            case ExitReason.Code(int code) -> json.number("exitCode", code);
            case ExitReason.Signal(int number) -> json.number("signal", number);
            case ExitReason.OutOfMemory _ -> json.flag("outOfMemory", true);
            case ExitReason.KernelError(String message) -> json.requiredText("kernelError", message);
        };
    }

    private static JsonFields writeOutage(JsonFields json, Outage outage) {
        json.text("symptom", EnumWords.of(outage.symptom())).flag("isolated", outage.isolated());
        String error = outage.kernelError();
        if (error != null) {
            json.requiredText("kernelError", error);
        }
        Outage.Power power = outage.power();
        if (power != null) {
            json.object(
                    "power",
                    fields -> fields.numbers("risenGpus", power.risenGpus())
                            .number("fromWatts", power.fromWatts())
                            .number("watts", power.watts()));
        }
        Outage.Neighbors others = outage.neighbors();
        if (others != null) {
            json.object(
                    "neighbors",
                    fields -> fields.texts("hosts", others.names())
                            .number("more", others.more())
                            .text("label", others.label())
                            .flag("offline", others.offline()));
        }
        Outage.Comeback back = outage.comeback();
        if (back != null) {
            json.object(
                    "backOnline",
                    fields -> writeBoot(
                            fields.text("time", back.time()).flag("rebooted", back.rebooted()), back.cause()));
        }
        return json;
    }

    /**
     * Reads the field {@code details}.
     *
     * @throws IllegalArgumentException if it's damaged, or has a type from a later release
     */
    public static Detail readDetail(JsonObject parent) {
        return parent.fields().containsKey("details") ? read(parent.object("details")) : Detail.NONE;
    }

    /** Reads the field {@code errors} in the same way. */
    public static List<Detail> readErrors(JsonObject parent) {
        return parent.list("errors", JsonObject.class).stream()
                .map(DetailJson::read)
                .toList();
    }

    private static Detail read(JsonObject json) {
        String type = json.requiredText("type");
        return switch (type) {
            case "none" -> Detail.NONE;
            case "text" -> new Detail.Text(text(json, "text"));
            case "driver-fault" -> new Detail.DriverFault(text(json, "message"));
            case "gpu-fault" -> new Detail.GpuFault(text(json, "message"));
            case "gpu-missing" -> new Detail.GpuMissing(text(json, "message"));
            case "recovery" -> new Detail.Recovery(constant(Detail.Recovery.Action.values(), text(json, "action")));
            case "xid" -> new Detail.Xid(number(json, "xid"));
            case "ecc-errors" -> new Detail.EccErrors(number(json, "count"));
            case "temperature" ->
                new Detail.Temperature(
                        json.number("celsius").map(Long::intValue).orElse(null), flag(json, "throttled"));
            case "throttling" ->
                new Detail.Throttling(json.list("reasons", String.class).stream()
                        .map(word -> constant(ThrottleReason.values(), word))
                        .toList());
            case "unlisted-processes" -> new Detail.UnlistedProcesses(number(json, "count"));
            case "disk-space" -> new Detail.DiskSpace(text(json, "mount"), number(json, "freePercent"));
            case "inodes" -> new Detail.Inodes(text(json, "mount"), number(json, "freePercent"));
            case "hung-mounts" ->
                new Detail.HungMounts(json.list("mounts", JsonObject.class).stream()
                        .map(each -> new HangingMount(text(each, "mount"), text(each, "source")))
                        .toList());
            case "mount-points" -> new Detail.MountPoints(json.list("mountPoints", String.class));
            case "narrow-link" -> new Detail.NarrowLink(number(json, "count"), number(json, "expected"));
            case "slow-clock" -> new Detail.SlowClock(mhz(json, "hertz"), mhz(json, "expectedHertz"));
            case "slow-pcie" -> new Detail.SlowPcie(number(json, "generation"), number(json, "expectedGeneration"));
            case "slow-ports" ->
                new Detail.SlowPorts(json.list("ports", JsonObject.class).stream()
                        .map(port -> new Detail.SlowPort(
                                text(port, "name"), mbit(port, "bitsPerSecond"), mbit(port, "bestBitsPerSecond")))
                        .toList());
            case "updates" -> new Detail.Updates(json.list("packages", String.class), number(json, "more"));
            case "slurm-state" ->
                new Detail.SlurmState(text(json, "slurmNode"), text(json, "slurmState"), text(json, "message"));
            case "cpu-offload" -> new Detail.CpuOffload(text(json, "model"), number(json, "cpuPercent"));
            case "certificate" -> new Detail.Certificate(json.requiredNumber("daysLeft"));
            case "clock-offset" -> new Detail.ClockOffset(decimal(json, "seconds"));
            case "outlier" ->
                new Detail.Outlier(
                        constant(Detail.Outlier.Metric.values(), text(json, "metric")),
                        text(json, "value"),
                        text(json, "usual"),
                        number(json, "others"));
            case "reboot" -> new Detail.Reboot(readBoot(json));
            case "outage" -> readOutage(json);
            case "stalled-job" ->
                new Detail.StalledJob(
                        text(json, "user"),
                        text(json, "program"),
                        number(json, "waitingGpus"),
                        number(json, "totalGpus"),
                        read(json.object("cause")));
            case "failed-job" ->
                new Detail.FailedJob(
                        text(json, "user"),
                        text(json, "program"),
                        Duration.ofSeconds(json.requiredNumber("runtimeSeconds")),
                        read(json.object("cause")));
            case "stray-job" -> new Detail.StrayJob(text(json, "user"), text(json, "program"));
            case "failing-jobs" -> new Detail.FailingJobs(json.list("users", String.class));
            case "process-exit" -> new Detail.ProcessExit(readExit(json));
            case "node-offline" -> new Detail.NodeOffline();
            case "idle-gpu" -> new Detail.IdleGpu();
            case "gpu-problem" -> new Detail.GpuProblem(text(json, "key"), readDetail(json), readErrors(json));
            case "rejected-packets" ->
                new Detail.RejectedPackets(constant(RejectReason.values(), text(json, "reason")));
            case "removed-by-admin" -> new Detail.RemovedByAdmin();
            default -> throw new IllegalArgumentException("unknown type of details: " + type);
        };
    }

    private static PreviousBoot readBoot(JsonObject json) {
        return new PreviousBoot(constant(PreviousBoot.End.values(), text(json, "previousBoot")), text(json, "message"));
    }

    public static @Nullable ExitReason readExit(JsonObject json) {
        if (flag(json, "outOfMemory")) {
            return new ExitReason.OutOfMemory();
        }
        return json.number("exitCode")
                .<ExitReason>map(code -> new ExitReason.Code(code.intValue()))
                .or(() -> json.number("signal").map(signal -> new ExitReason.Signal(signal.intValue())))
                .or(() -> json.text("kernelError").map(ExitReason.KernelError::new))
                .orElse(null);
    }

    private static Outage readOutage(JsonObject json) {
        JsonObject power = json.object("power");
        JsonObject others = json.object("neighbors");
        JsonObject back = json.object("backOnline");
        return new Outage(
                constant(Outage.Symptom.values(), text(json, "symptom")),
                power.fields().isEmpty()
                        ? null
                        : new Outage.Power(
                                power.list("risenGpus", Long.class).stream()
                                        .map(Long::intValue)
                                        .toList(),
                                number(power, "fromWatts"),
                                number(power, "watts")),
                json.text("kernelError").orElse(null),
                others.fields().isEmpty()
                        ? null
                        : new Outage.Neighbors(
                                others.list("hosts", String.class),
                                number(others, "more"),
                                text(others, "label"),
                                flag(others, "offline")),
                flag(json, "isolated"),
                back.fields().isEmpty()
                        ? null
                        : new Outage.Comeback(
                                back.text("time").map(DetailJson::time).orElse(null),
                                back.fields().get("rebooted") instanceof Boolean rebooted ? rebooted : null,
                                readBoot(back)));
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("invalid time: " + text, e);
        }
    }

    private static <E extends Enum<E>> E constant(E[] constants, String word) {
        return Arrays.stream(constants)
                .filter(each -> EnumWords.of(each).equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown value: " + word));
    }

    private static String text(JsonObject json, String name) {
        return json.text(name).orElse("");
    }

    private static int number(JsonObject json, String name) {
        return (int) json.requiredNumber(name);
    }

    private static int mhz(JsonObject json, String name) {
        return (int) (json.requiredNumber(name) / HERTZ_PER_MHZ);
    }

    private static int mbit(JsonObject json, String name) {
        return (int) (json.requiredNumber(name) / BITS_PER_MBIT);
    }

    private static double decimal(JsonObject json, String name) {
        return json.fields().get(name) instanceof Double value ? value : (double) json.requiredNumber(name);
    }

    private static boolean flag(JsonObject json, String name) {
        return Boolean.TRUE.equals(json.fields().get(name));
    }
}
