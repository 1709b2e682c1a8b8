package org.corelink.job;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.corelink.cluster.health.DetailJson;
import org.corelink.job.JobRecord.GpuUse;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.JobRecord.Processes;
import org.corelink.job.JobRecord.WorkerExit;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * A record on disk and on the network. Times are milliseconds since 1970. Missing fields are unknown, empty or false, and readers ignore
 * unknown ones.
 */
public final class JobRecordJson {
    private static final long MAX_MILLIS = Instant.parse("9999-01-01T00:00:00Z").toEpochMilli();

    /** Linux needs at most 22 bits for a process ID. */
    private static final long MAX_PID = 1 << 22;

    private static final int MAX_GPU = 999;

    private JobRecordJson() {}

    /** Everything but the command. */
    public static void writeShared(JsonFields json, JobRecord job) {
        JobLabels labels = job.labels();
        json.number("number", job.number())
                .text("starter", EnumWords.of(labels.starter()))
                .requiredText("user", labels.user())
                .flag("guessed", labels.isUserGuessed() ? (Boolean) true : null)
                .requiredText("name", labels.name())
                .text("program", labels.program().equals(labels.name()) ? null : labels.program())
                .text("slurmJob", labels.slurmJob())
                .number("group", labels.group())
                .number("requested", labels.requestedGpus())
                .text("formerId", labels.formerId())
                .number("timeLimit", labels.options().limitSeconds())
                .number(
                        "share",
                        labels.options().isShared() ? (Integer) labels.options().share() : null)
                .number(
                        "first",
                        labels.options().first() == 0
                                ? null
                                : (Long) labels.options().first())
                .number("submitted", millis(job.submitted()))
                .number("start", millis(job.start()))
                .objects("gpus", job.gpus(), JobRecordJson::write);
        JobOptions.MaxRunning limit = labels.options().maxRunning();
        if (limit != null) {
            json.number("maxRunning", limit.jobs()).text("maxRunningOf", limit.sweep());
        }
        JobLabels.Stored stored = labels.stored();
        if (stored != null) {
            json.object("stored", fields -> write(fields, stored));
        }
        if (!job.processes().equals(Processes.NONE)) {
            json.object("processes", fields -> write(fields, job.processes()));
        }
        JobResult result = job.result();
        if (result != null) {
            json.object("result", fields -> write(fields, result));
        }
        if (!job.findings().equals(JobFindings.NONE)) {
            json.object("findings", fields -> write(fields, job.findings()));
        }
        if (job.summary().seconds() > 0) {
            json.object("summary", fields -> write(fields, job.summary()));
        }
    }

    /** For the job's own node. */
    public static void writeAll(JsonFields json, JobRecord job) {
        writeShared(json, job);
        JobCommand command = job.command();
        if (command != null) {
            json.requiredText("command", command.line())
                    .text("directory", command.directory())
                    .text("log", command.log())
                    .text("file", command.file())
                    .text("note", command.note())
                    .text("logEnd", command.logEnd())
                    .text("omittedVariables", command.omittedVariables())
                    .text("settings", command.settings());
        }
    }

    private static void write(JsonFields json, JobLabels.Stored stored) {
        json.flag("survivesReboot", stored.survivesReboot())
                .text("search", stored.search())
                .flag("longSearch", stored.search() == null ? (Boolean) true : null)
                .text("rerunOf", stored.rerunOf())
                .text("rerunAs", stored.rerunAs())
                .text("sweep", stored.sweep());
    }

    private static void write(JsonFields json, JobFindings findings) {
        FailureCause failure = findings.failure();
        if (failure != null) {
            json.text("failure", EnumWords.of(failure.kind())).text("exception", failure.exception());
        }
        WaitReason waiting = findings.waiting();
        if (waiting != null) {
            json.text("waiting", EnumWords.of(waiting.kind()))
                    .text("waitingFor", waiting.user())
                    .number("waitingFrom", millis(waiting.from()))
                    .number("waitingUntil", millis(waiting.until()))
                    .number("keptFor", waiting.keptFor() == 0 ? null : (Long) waiting.keptFor());
        }
        JobFindings.Leftover leftover = findings.leftover();
        if (leftover != null) {
            json.text("leftover", leftover.program()).number("leftoverSince", millis(leftover.idleSince()));
        }
        JobFindings.Crash crash = findings.crash();
        if (crash != null) {
            json.object(
                    "crash", fields -> DetailJson.writeExit(fields.text("program", crash.program()), crash.reason()));
        }
        json.objects(
                "conflicts",
                findings.conflicts(),
                (fields, each) -> fields.number("gpu", each.gpu())
                        .flag("intruder", each.isIntruder())
                        .text("user", each.otherUser()));
    }

    private static JobOptions.@Nullable MaxRunning maxRunning(JsonObject json) {
        return json.number("maxRunning")
                .map(jobs -> new JobOptions.MaxRunning(
                        json.text("maxRunningOf").orElse(""), (int) within(jobs, 1, JobOptions.MaxRunning.MAX_JOBS)))
                .orElse(null);
    }

    private static JobFindings findings(JsonObject json) {
        JsonObject crash = json.object("crash");
        ExitReason reason = DetailJson.readExit(crash);
        return json.fields().isEmpty()
                ? JobFindings.NONE
                : new JobFindings(
                        json.text("failure")
                                .map(_ -> new FailureCause(
                                        json.constant("failure", FailureCause.Kind.EXCEPTION),
                                        json.text("exception").orElse("")))
                                .orElse(null),
                        reason == null
                                ? null
                                : new JobFindings.Crash(crash.text("program").orElse(""), reason),
                        json.list("conflicts", JsonObject.class).stream()
                                .map(each -> new JobFindings.Conflict(
                                        index(each, "gpu"),
                                        each.flag("intruder"),
                                        each.text("user").orElse("")))
                                .toList(),
                        json.text("waiting")
                                .map(_ -> new WaitReason(
                                        json.constant("waiting", WaitReason.Kind.OTHER),
                                        json.text("waitingFor").orElse(""),
                                        time(json, "waitingFrom"),
                                        time(json, "waitingUntil"),
                                        json.number("keptFor").orElse(0L)))
                                .orElse(null),
                        json.text("leftover")
                                .map(program -> new JobFindings.Leftover(program, requiredTime(json, "leftoverSince")))
                                .orElse(null));
    }

    private static void write(JsonFields json, GpuUse gpu) {
        json.number("index", gpu.index()).number("left", millis(gpu.left()));
        if (gpu.hasProcesses()) {
            json.numbers("pids", gpu.pids().stream().map(Long::intValue).toList())
                    .text("activity", EnumWords.of(gpu.activity()));
        }
    }

    private static void write(JsonFields json, Processes processes) {
        json.numbers(
                        "launchers",
                        processes.launchers().stream().map(Long::intValue).toList())
                .number("restarts", processes.restarts())
                .flag("suspended", processes.isSuspended())
                .objects(
                        "exits",
                        processes.exits(),
                        (fields, exit) -> DetailJson.writeExit(
                                fields.number("gpu", exit.gpu()).number("time", millis(exit.time())), exit.reason()));
    }

    private static void write(JsonFields json, JobResult result) {
        json.text("state", result.state().key())
                .text("cause", EnumWords.of(result.cause()))
                .text("source", EnumWords.of(result.source()))
                .number("time", millis(result.time()))
                .number("noticed", millis(result.noticed()));
        DetailJson.writeExit(json, result.exit());
    }

    private static void write(JsonFields json, JobSummary summary) {
        json.number("seconds", summary.seconds())
                .number("utilization", rounded(summary.utilizationPercent()))
                .number("gpuMiB", summary.peakGpuMemoryMiB())
                .number("ramMiB", summary.peakRamMiB())
                .number("wattHours", rounded(summary.energyWattHours()))
                .number("throttled", summary.throttledSeconds());
    }

    /** To two decimals. */
    public static @Nullable Double rounded(@Nullable Double value) {
        return value == null ? null : (Double) (Math.round(value * 100) / 100.0);
    }

    public static @Nullable Long millis(@Nullable Instant time) {
        return time == null ? null : (Long) time.toEpochMilli();
    }

    /** Throws an {@link IllegalArgumentException} if it isn't a record. */
    public static JobRecord read(JsonObject json) {
        String name = json.requiredText("name");
        JobLabels labels = new JobLabels(
                json.constant("starter", JobLabels.Starter.OTHER),
                json.requiredText("user"),
                json.flag("guessed"),
                name,
                json.text("program").orElse(name),
                json.text("slurmJob").orElse(""),
                json.number("group").orElse(null),
                (int) within(json.number("requested").orElse(0L), 0, MAX_GPU),
                json.text("formerId").orElse(""),
                stored(json.object("stored")),
                JobOptions.of(
                                json.number("timeLimit")
                                        .map(seconds ->
                                                Duration.ofSeconds(within(seconds, 1, JobOptions.MAX_TIME.toSeconds())))
                                        .orElse(null),
                                (int) within(json.number("share").orElse(1L), 1, MAX_GPU),
                                within(json.number("first").orElse(0L), 0, MAX_MILLIS))
                        .with(maxRunning(json)));
        return new JobRecord(
                within(json.requiredNumber("number"), 0, Long.MAX_VALUE),
                labels,
                requiredTime(json, "submitted"),
                time(json, "start"),
                json.list("gpus", JsonObject.class).stream()
                        .map(JobRecordJson::gpu)
                        .toList(),
                processes(json.object("processes")),
                result(json.object("result")),
                summary(json.object("summary")),
                json.text("command")
                        .map(line -> new JobCommand(
                                line,
                                json.text("directory").orElse(""),
                                json.text("log").orElse(""),
                                json.text("file").orElse(""),
                                json.text("note").orElse(""),
                                json.text("logEnd").orElse(""),
                                json.text("omittedVariables").orElse(""),
                                json.text("settings").orElse("")))
                        .orElse(null),
                findings(json.object("findings")));
    }

    private static JobLabels.@Nullable Stored stored(JsonObject json) {
        return json.fields().isEmpty()
                ? null
                : new JobLabels.Stored(
                        json.flag("longSearch") ? null : json.text("search").orElse(""),
                        json.flag("survivesReboot"),
                        json.text("rerunOf").orElse(""),
                        json.text("rerunAs").orElse(""),
                        json.text("sweep").orElse(""));
    }

    private static GpuUse gpu(JsonObject json) {
        return new GpuUse(
                index(json, "index"),
                pids(json, "pids"),
                json.constant("activity", WorkerActivity.UNKNOWN),
                time(json, "left"));
    }

    private static Processes processes(JsonObject json) {
        List<WorkerExit> exits = new ArrayList<>();
        for (JsonObject exit : json.list("exits", JsonObject.class)) {
            ExitReason reason = DetailJson.readExit(exit);
            if (reason != null) {
                exits.add(new WorkerExit(index(exit, "gpu"), reason, requiredTime(exit, "time")));
            }
        }
        return json.fields().isEmpty()
                ? Processes.NONE
                : new Processes(
                        pids(json, "launchers"),
                        json.number("restarts").orElse(0L).intValue(),
                        exits,
                        json.flag("suspended"));
    }

    private static @Nullable JobResult result(JsonObject json) {
        if (json.fields().isEmpty()) {
            return null;
        }
        JobState state = json.constant("state", JobState.UNKNOWN);
        return state.isOver()
                ? new JobResult(
                        state,
                        json.constant("cause", JobResult.Cause.EXIT),
                        DetailJson.readExit(json),
                        json.constant("source", JobResult.Source.NONE),
                        requiredTime(json, "time"),
                        requiredTime(json, "noticed"))
                : JobResult.unknown(requiredTime(json, "time"), requiredTime(json, "noticed"));
    }

    private static JobSummary summary(JsonObject json) {
        return json.fields().isEmpty()
                ? JobSummary.UNKNOWN
                : new JobSummary(
                        json.requiredNumber("seconds"),
                        decimal(json, "utilization"),
                        json.number("gpuMiB").orElse(null),
                        json.number("ramMiB").orElse(null),
                        decimal(json, "wattHours"),
                        json.number("throttled").orElse(null));
    }

    private static @Nullable Double decimal(JsonObject json, String name) {
        return json.fields().get(name) instanceof Number number && Double.isFinite(number.doubleValue())
                ? (Double) number.doubleValue()
                : null;
    }

    /** These IDs end up in a kill command, where 0 and negative numbers mean whole process groups. */
    private static List<Long> pids(JsonObject json, String name) {
        return json.list(name, Long.class).stream()
                .map(pid -> within(pid, 1, MAX_PID))
                .toList();
    }

    private static int index(JsonObject json, String name) {
        return (int) within(json.requiredNumber(name), 0, MAX_GPU);
    }

    public static @Nullable Instant time(JsonObject json, String name) {
        return json.number(name).isEmpty() ? null : requiredTime(json, name);
    }

    public static Instant requiredTime(JsonObject json, String name) {
        return Instant.ofEpochMilli(within(json.requiredNumber(name), -MAX_MILLIS, MAX_MILLIS));
    }

    private static long within(long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(value + " is out of range");
        }
        return value;
    }
}
