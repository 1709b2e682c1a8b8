package org.corelink.cluster.health;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.corelink.gossip.RejectReason;
import org.corelink.node.Detail;
import org.corelink.node.Detail.Outage;
import org.corelink.node.gpu.Xid;
import org.corelink.node.machine.KernelLog;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.EnumWords;

/** Turns details into the parts of the sentences in {@code problems.properties}. */
public final class DetailText {
    private static final int PERCENT = 100;

    private DetailText() {}

    /** The text of an event that isn't about a problem, without a final period. */
    public static String event(Detail detail, String node, List<Integer> gpus) {
        return switch (detail) {
            case Detail.Text(String text) -> text;
            case Detail.FailedJob job ->
                Messages.format(
                        "event.jobFailed",
                        Map.of(
                                "user", job.user(),
                                "program", job.program(),
                                "runtime", runtime(job.runtime()),
                                "cause", jobCause(job.cause(), node, gpus, true)));
            case Detail.RemovedByAdmin _ -> Messages.get("event.removed");
            case Detail.RejectedPackets(RejectReason reason) ->
                Messages.has("event.rejected." + reason)
                        ? Messages.get("event.rejected." + reason)
                        : Messages.format("event.rejected", Map.of("reason", EnumWords.spaced(reason)));
            default -> "";
        };
    }

    /** {@code "2 h 5 min"}. */
    public static String runtime(Duration time) {
        if (time.toMinutes() == 0) {
            return time.toSeconds() + " s";
        }
        if (time.toDays() > 0) {
            return time.toDays() + " d " + time.toHoursPart() + " h";
        }
        return (time.toHours() > 0 ? time.toHours() + " h " : "") + time.toMinutesPart() + " min";
    }

    /** Why a job stalled or failed, as a clause: {@code "the process on GPU 5 exited with code 1"}. */
    public static String jobCause(Detail cause, String node, List<Integer> gpus, boolean isPast) {
        String tense = isPast ? ".past" : "";
        return switch (cause) {
            case Detail.ProcessExit exit -> exit(exit, gpus);
            case Detail.NodeOffline _ -> Messages.format("job.nodeOffline" + tense, Map.of("node", node));
            case Detail.Reboot(PreviousBoot boot) -> Messages.format("job.reboot." + boot.end(), Map.of("node", node));
            case Detail.IdleGpu _ -> Messages.format("job.idleGpu" + tense, Map.of("gpu", gpus(gpus)));
            case Detail.GpuProblem gpu ->
                ProblemKind.of(gpu.key(), gpu.detail())
                        .map(kind -> new Problem(kind, null, null, gpu.detail(), node).withErrors(gpu.errors()))
                        .map(problem -> problem.describe().forGpus(gpus).resolved())
                        .orElse(gpu.key());
            default -> event(cause, node, gpus);
        };
    }

    private static String exit(Detail.ProcessExit exit, List<Integer> gpus) {
        String process = Messages.format(gpus.isEmpty() ? "job.process" : "job.process.gpu", Map.of("gpu", gpus(gpus)));
        return switch (exit.reason()) {
            case null -> Messages.format("job.exited", Map.of("process", process));
            case ExitReason.Code(int code) ->
                Messages.format("job.exited.code", Map.of("process", process, "code", code));
            case ExitReason.Signal signal ->
                Messages.format("job.exited.signal", Map.of("process", process, "signal", signal.name()));
            case ExitReason.OutOfMemory _ -> Messages.format("job.exited.oom", Map.of("process", process));
            case ExitReason.KernelError(String message) ->
                Messages.format(
                        KernelLog.isOomKill(message) ? "job.exited.oom" : "job.exited.kernel",
                        Map.of("process", process, "message", message));
        };
    }

    static String gpus(List<Integer> gpus) {
        return Messages.format(
                gpus.isEmpty() ? "gpu.unnamed" : gpus.size() == 1 ? "gpu.one" : "gpu.many",
                Map.of("numbers", joined(gpus, String::valueOf)));
    }

    /** The suffix of the templates for these details, if their kind has several; otherwise empty. */
    static String variant(Detail detail) {
        return switch (detail) {
            case Detail.GpuFault fault when fault.message().isEmpty() -> "silent";
            case Detail.Temperature temperature when temperature.celsius() == null -> "unknown";
            case Detail.Certificate(long days) when days <= 0 -> days < 0 ? "expired" : "today";
            case Detail.ClockOffset(double seconds) when seconds < 0 -> "behind";
            case Detail.Outlier outlier -> EnumWords.of(outlier.metric());
            case Outage outage -> EnumWords.of(OutageCause.of(outage));
            default -> "";
        };
    }

    /** The values of the placeholders. */
    static Map<String, ?> values(Detail detail, String node, List<Integer> gpus) {
        return switch (detail) {
            case Detail.Xid _, Detail.EccErrors _ -> Map.of("error", error(detail, false));
            case Detail.Temperature(Integer celsius, boolean _) when celsius != null -> Map.of("celsius", celsius);
            case Detail.Throttling throttling ->
                Map.of("reasons", joined(throttling.reasons(), reason -> Messages.get("throttling." + reason)));
            case Detail.UnlistedProcesses(int count) -> Map.of("n", count);
            case Detail.DiskSpace(String mount, int free) ->
                Map.of("mount", mount.isEmpty() ? Messages.get("disk.unnamed") : mount, "used", PERCENT - free);
            case Detail.Inodes(String mount, int free) -> Map.of("mount", mount, "free", free);
            case Detail.HungMounts(List<HangingMount> mounts) ->
                Map.of(
                        "mounts", joined(mounts, HangingMount::mount),
                        "sources", joined(mounts, HangingMount::source),
                        "n", mounts.size());
            case Detail.MountPoints(List<String> mounts) ->
                Map.of("mounts", String.join(", ", mounts), "n", mounts.size());
            case Detail.NarrowLink(int count, int expected) -> Map.of("n", count, "expected", expected);
            case Detail.SlowClock(int mhz, int expected) -> Map.of("n", mhz, "expected", expected);
            case Detail.SlowPcie(int generation, int expected) -> Map.of("n", generation, "expected", expected);
            case Detail.SlowPorts(List<Detail.SlowPort> ports) ->
                Map.of(
                        "ports", joined(ports, port -> port(port, "")),
                        "pastPorts", joined(ports, port -> port(port, ".past")));
            case Detail.Updates(List<String> packages, int more) -> Map.of("packages", list(packages, more));
            case Detail.SlurmState(String _, String state, String reason) ->
                Map.of("state", state, "reason", reason.isEmpty() ? "" : " (" + reason + ")");
            case Detail.CpuOffload(String model, int percent) -> Map.of("model", model, "percent", percent);
            case Detail.Certificate(long days) -> Map.of("n", days);
            case Detail.ClockOffset(double seconds) ->
                Map.of("seconds", String.format(Locale.ROOT, "%.1f", Math.abs(seconds)));
            case Detail.Outlier outlier ->
                Map.of("value", outlier.value(), "usual", outlier.usual(), "n", outlier.others());
            case Detail.Reboot(PreviousBoot cause) -> Map.of("crash", crash(cause));
            case Outage outage
            when outage.comeback() != null ->
                Map.of("crash", crash(outage.comeback().cause()));
            case Detail.StrayJob(String user, String program) -> Map.of("user", user, "program", program);
            case Detail.FailingJobs(List<String> users) -> Map.of("users", list(users, 0));
            case Detail.StalledJob job ->
                Map.of(
                        "user", job.user(),
                        "program", job.program(),
                        "n", job.waitingGpus(),
                        "total", job.totalGpus(),
                        "cause", jobCause(job.cause(), node, gpus, false),
                        "pastCause", jobCause(job.cause(), node, gpus, true));
            default -> Map.of();
        };
    }

    /** An XID or new ECC errors. */
    static String error(Detail error, boolean isShort) {
        return switch (error) {
            case Detail.Xid(int xid) ->
                Messages.format(
                        isShort || Xid.meaning(xid).isEmpty() ? "error.xid" : "error.xid.known",
                        Map.of("xid", xid, "meaning", Xid.meaning(xid)));
            case Detail.EccErrors(int count) ->
                Messages.format(isShort ? "error.ecc.short" : "error.ecc", Map.of("n", count));
            case Detail.Text(String text) -> text;
            default -> "";
        };
    }

    /** A sentence that quotes the driver, the node or its log; empty if there's nothing to quote. */
    static String message(Detail detail) {
        return switch (detail) {
            case Detail.GpuFault(String message) -> quote("message.driver", message);
            case Detail.DriverFault(String message) -> quote("message.node", message);
            case Detail.GpuMissing(String message) -> quote("message.node", message);
            case Detail.Reboot(PreviousBoot cause) -> quote("message.boot", cause.evidence());
            case Outage outage
            when outage.comeback() != null ->
                quote("message.boot", outage.comeback().cause().evidence());
            default -> "";
        };
    }

    /** Sentences about the last minute before an outage. */
    static List<String> observations(Outage outage) {
        List<String> sentences = new ArrayList<>();
        Outage.Power power = outage.power();
        if (power != null) {
            sentences.add(Messages.format(
                    power.risenGpus().isEmpty() ? "outage.power" : "outage.powerJump",
                    Map.of("from", power.fromWatts(), "watts", power.watts(), "gpus", gpus(power.risenGpus()))));
        }
        String error = outage.kernelError();
        if (error != null && (!error.isEmpty() || OutageCause.of(outage) != OutageCause.CRASH)) {
            sentences.add(error.isEmpty() ? Messages.get("outage.noKernelError") : quote("outage.kernelError", error));
        }
        Outage.Neighbors others = outage.neighbors();
        if (others != null) {
            String state = others.offline() ? "offline" + (others.label().isEmpty() ? "" : ".label") : "online.label";
            sentences.add(Messages.format(
                    "outage.neighbors." + state,
                    Map.of("nodes", list(others.names(), others.more()), "label", others.label())));
        }
        if (outage.isolated()) {
            sentences.add(Messages.get("outage.isolated"));
        }
        return sentences;
    }

    private static String quote(String key, String message) {
        return message.isEmpty() ? "" : Messages.format(key, Map.of("message", message));
    }

    private static String crash(PreviousBoot boot) {
        return Messages.get(boot.isKernelPanic() ? "crash.panic" : "crash.other");
    }

    private static String port(Detail.SlowPort port, String tense) {
        return Messages.format(
                (port.mbit() == 0 ? "port.down" : "port.slow") + tense,
                Map.of("port", port.name(), "speed", gbit(port.mbit()), "best", gbit(port.bestMbit())));
    }

    private static String gbit(int mbit) {
        return BigDecimal.valueOf(mbit, 3).stripTrailingZeros().toPlainString();
    }

    private static String list(List<String> items, int more) {
        String named = String.join(", ", items);
        return more == 0 ? named : Messages.format("list.more", Map.of("items", named, "n", more));
    }

    private static <T> String joined(List<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(", "));
    }
}
