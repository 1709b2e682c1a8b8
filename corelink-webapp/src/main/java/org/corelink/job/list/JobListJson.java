package org.corelink.job.list;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobLabels;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.list.JobEntry.Allocation;
import org.corelink.job.list.JobEntry.Metrics;
import org.corelink.job.list.JobEntry.Place;
import org.corelink.job.list.JobEntry.QueueSlot;
import org.corelink.job.list.JobEntry.State;
import org.corelink.job.list.UnlistedNode.Reason;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.jspecify.annotations.Nullable;

/** The job list as {@code /api/v1/jobs} and {@code corelink jobs --json} have it. */
public final class JobListJson {
    public static final String PATH = "/api/v1/jobs";

    private JobListJson() {}

    public static byte[] write(JobList list, ClusterView view) {
        return write(list, view, _ -> Optional.empty(), Map.of());
    }

    /** For a command on the job's node. {@code commands} and {@code settings} have what the caller may see of each job. */
    public static byte[] write(
            JobList list,
            ClusterView view,
            Function<JobEntry, Optional<JobCommand>> commands,
            Map<String, String> settings) {
        return JsonFields.document(json -> json.text("time", list.time())
                .text("period", list.period().key())
                .objects("jobs", list.entries(), (fields, entry) -> {
                    write(fields, entry, view);
                    commands.apply(entry)
                            .ifPresent(command -> fields.text("command", command.line())
                                    .text("directory", command.directory())
                                    .text("log", command.log())
                                    .text("note", command.note())
                                    .text("logEnd", command.logEnd())
                                    .text("omittedVariables", command.omittedVariables()));
                    fields.text("settings", settings.getOrDefault(entry.id(), ""));
                })
                .objects("unlistedNodes", list.unlisted(), JobListJson::write)
                .texts("hints", list.hints()));
    }

    /** One job, on one line. */
    public static String line(JobEntry entry, ClusterView view) {
        return JsonFields.toText(json -> write(json, entry, view)).strip();
    }

    private static void write(JsonFields json, JobEntry entry, ClusterView view) {
        Allocation allocation = entry.facts().allocation();
        json.text("id", entry.id())
                .text("state", entry.state().key())
                .text("user", entry.user())
                .flag("userGuessed", entry.isUserGuessed())
                .text("name", entry.name())
                .text("page", entry.link())
                .number("gpuCount", entry.gpus())
                .objects("nodes", entry.places(), JobListJson::write)
                .text("start", entry.start())
                .text("end", allocation == null ? entry.end() : allocation.end())
                .number("utilizationPercent", entry.metrics().utilizationPercent())
                .number("gpuMemoryBytes", entry.metrics().gpuMemoryBytes())
                .text("detail", entry.detail())
                .text("shortId", entry.facts().shortId())
                .number("waitedSeconds", entry.facts().waitedSeconds());
        if (entry.end() != null && entry.state().group() == State.FINISHED) {
            json.flag("resultKnown", !entry.facts().isResultUnknown());
        } else if (entry.state().isActive()) {
            json.flag("suspended", entry.facts().isSuspended())
                    .flag("gpusUnused", allocation == null ? null : allocation.isUnused());
        }
        if (entry.facts().isFirm()) {
            json.flag("firm", true);
        }
        if (entry.queue() != null) {
            json.number("queuePosition", entry.queue().position())
                    .number("queuedCommands", entry.queue().count());
        }
        if (entry.status() != null) {
            write(json, entry.status(), view);
        }
    }

    private static void write(JsonFields json, JobStatus status, ClusterView view) {
        json.text("jobId", status.job().jobId())
                .text("stalledSince", status.stalledSince())
                .number("restarts", status.job().restarts());
        RunsJson.writeRecord(json, status);
        status.job()
                .waitReason()
                .ifPresent(reason -> json.text("waitReason", EnumWords.of(reason.kind()))
                        .text("waitFrom", reason.from())
                        .text("waitUntil", reason.until()));
        status.job().keptFor().ifPresent(id -> json.text("gpusKeptFor", id));
        status.leftover().ifPresent(leftover -> json.text("idleLeftover", leftover.program()));
        JobOptions options = status.job().options();
        json.number("timeLimitSeconds", options.limitSeconds())
                .text("deadline", status.job().deadline().orElse(null))
                .number("share", options.isShared() ? (Integer) options.share() : null);
        JobLabels.Stored stored = status.job().stored();
        if (stored != null) {
            json.text("rerunOf", stored.rerunOf())
                    .text("rerunAs", stored.rerunAs())
                    .text("sweep", stored.sweep());
        }
        if (status.job().parts().getFirst().record().isLostInReboot()) {
            json.flag("lostInReboot", true);
        }
        if (status.exit() instanceof ExitReason.Code(int code)) {
            json.number("exitCode", code);
        } else if (status.exit() instanceof ExitReason.Signal(int number)) {
            json.number("exitSignal", number);
        }
        if (!status.state().isOver() && status.job().hasStarted()) {
            JobUsage.of(view, status.job()).write(json);
        }
    }

    private static void write(JsonFields json, Place place) {
        json.text("node", place.node().value()).text("host", place.host()).numbers("gpus", place.gpus());
    }

    private static void write(JsonFields json, UnlistedNode node) {
        json.text("node", node.node().value())
                .text("host", node.host())
                .text("reason", node.reason().key());
    }

    /**
     * Reads what the terminal shows.
     *
     * @throws IllegalArgumentException if it isn't a job list
     */
    public static JobList read(JsonObject json) {
        return new JobList(
                instant(json.requiredText("time")),
                json.list("jobs", JsonObject.class).stream()
                        .map(JobListJson::entry)
                        .toList(),
                json.list("unlistedNodes", JsonObject.class).stream()
                        .map(JobListJson::unlisted)
                        .toList(),
                json.text("period").flatMap(JobPeriod::of).orElse(JobPeriod.HOUR),
                json.list("hints", String.class));
    }

    private static JobEntry entry(JsonObject json) {
        JsonObject resources = json.object("resources");
        State state = Stream.of(State.values())
                .filter(each -> each.key().equals(json.requiredText("state")))
                .findFirst()
                .orElse(State.UNKNOWN);
        return new JobEntry(
                json.requiredText("id"),
                state,
                json.text("user").orElse(""),
                Boolean.TRUE.equals(json.fields().get("userGuessed")),
                json.text("name").orElse(""),
                json.text("page").orElse(""),
                json.list("nodes", JsonObject.class).stream()
                        .map(JobListJson::place)
                        .toList(),
                whole(json, "gpuCount").orElse(null),
                json.text("start").map(JobListJson::instant).orElse(null),
                // An active job's is that of its allocation.
                json.text("end")
                        .filter(_ -> !state.isActive())
                        .map(JobListJson::instant)
                        .orElse(null),
                new Metrics(
                        whole(json, "utilizationPercent").orElse(null),
                        json.number("gpuMemoryBytes").orElse(null),
                        decimal(resources, "cpuCores"),
                        resources.number("memoryBytes").orElse(null)),
                json.text("detail").orElse(""),
                whole(json, "queuePosition")
                        .map(position -> new QueueSlot(
                                position, whole(json, "queuedCommands").orElse(1)))
                        .orElse(null),
                new JobEntry.Facts(
                        json.text("shortId").orElse(""),
                        json.number("waitedSeconds").orElse(null),
                        Boolean.FALSE.equals(json.fields().get("resultKnown")),
                        json.flag("suspended"),
                        null,
                        json.flag("firm")),
                null);
    }

    private static Place place(JsonObject json) {
        return new Place(
                new NodeId(json.requiredText("node")),
                json.text("host").orElse(""),
                json.list("gpus", Long.class).stream().map(Long::intValue).toList());
    }

    private static UnlistedNode unlisted(JsonObject json) {
        Reason reason = Stream.of(Reason.values())
                .filter(each -> each.key().equals(json.requiredText("reason")))
                .findFirst()
                .orElse(Reason.INCOMPLETE);
        return new UnlistedNode(
                new NodeId(json.requiredText("node")), json.text("host").orElse(""), reason);
    }

    private static Optional<Integer> whole(JsonObject json, String name) {
        return json.number(name).map(Long::intValue);
    }

    private static @Nullable Double decimal(JsonObject json, String name) {
        return json.fields().get(name) instanceof Number number ? (Double) number.doubleValue() : null;
    }

    private static Instant instant(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("invalid time", e);
        }
    }
}
