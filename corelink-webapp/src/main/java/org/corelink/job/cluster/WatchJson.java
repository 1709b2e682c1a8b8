package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.corelink.cluster.health.DetailJson;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.Job.GpuKey;
import org.corelink.job.cluster.Job.JobGpu;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.jspecify.annotations.Nullable;

/** A {@link ProgressWatch} in the files {@code job-cache} and {@code jobs}. */
final class WatchJson {
    private WatchJson() {}

    static void write(JsonFields json, ProgressWatch.Saved saved) {
        WaitingGpus.Saved waiting = saved.waiting();
        json.number("sustainedWatts", Math.round(waiting.sustainedWatts()))
                .number("peakWatts", Math.round(waiting.peakWatts()))
                .text("waitingSince", waiting.since())
                .number("waitedSeconds", waiting.waited().toSeconds())
                .objects(
                        "gpus",
                        waiting.sinceWork().entrySet(),
                        (fields, gpu) -> write(fields, gpu.getKey())
                                .number("secondsSinceWork", gpu.getValue().toSeconds()));
        Stall stall = saved.stall();
        if (stall != null) {
            json.object(
                    "stall",
                    fields -> fields.text("since", stall.since())
                            .objects("waiting", stall.waiting(), WatchJson::write)
                            .objects("suspects", stall.suspects(), WatchJson::write));
        }
    }

    private static JsonFields write(JsonFields json, GpuKey key) {
        return json.text("node", key.node().value()).number("index", key.gpu());
    }

    private static void write(JsonFields json, JobGpu gpu) {
        write(json, gpu.key())
                .requiredText("host", gpu.host())
                .object("processes", fields -> gpu.processes().forEach(pid -> fields.number(pid.toString(), 0)));
    }

    private static void write(JsonFields json, Suspect suspect) {
        json.text("rank", suspect.rank().name())
                .text("node", suspect.node().value())
                .requiredText("host", suspect.host())
                .number("index", suspect.gpu())
                .text("since", suspect.since())
                .object("details", details -> DetailJson.write(details, suspect.cause()));
    }

    /** Throws a {@link RuntimeException} for an invalid one. */
    static ProgressWatch.Saved read(JsonObject json) {
        Map<GpuKey, Duration> sinceWork = new HashMap<>();
        json.list("gpus", JsonObject.class)
                .forEach(gpu -> gpu.number("secondsSinceWork")
                        .ifPresent(seconds -> sinceWork.put(key(gpu), Duration.ofSeconds(seconds))));
        WaitingGpus.Saved waiting = new WaitingGpus.Saved(
                (double) json.requiredNumber("sustainedWatts"),
                (double) json.requiredNumber("peakWatts"),
                json.text("waitingSince").map(Instant::parse).orElse(null),
                Duration.ofSeconds(json.requiredNumber("waitedSeconds")),
                sinceWork);
        return new ProgressWatch.Saved(waiting, stall(json.object("stall")));
    }

    static GpuKey key(JsonObject json) {
        return new GpuKey(new NodeId(json.requiredText("node")), Math.toIntExact(json.requiredNumber("index")));
    }

    static List<Long> pids(JsonObject gpu) {
        return gpu.object("processes").fields().keySet().stream()
                .map(Long::valueOf)
                .toList();
    }

    private static @Nullable Stall stall(JsonObject json) {
        List<Suspect> suspects = json.list("suspects", JsonObject.class).stream()
                .map(WatchJson::suspect)
                .toList();
        List<JobGpu> waiting = json.list("waiting", JsonObject.class).stream()
                .map(gpu -> JobGpu.unmeasured(key(gpu), gpu.requiredText("host"), Set.copyOf(pids(gpu))))
                .toList();
        return suspects.isEmpty() ? null : new Stall(Instant.parse(json.requiredText("since")), waiting, suspects, 0);
    }

    private static Suspect suspect(JsonObject json) {
        return new Suspect(
                Suspect.Rank.valueOf(json.requiredText("rank")),
                new NodeId(json.requiredText("node")),
                json.requiredText("host"),
                json.number("index").map(Math::toIntExact).orElse(null),
                DetailJson.readDetail(json),
                json.text("since").map(Instant::parse).orElse(null));
    }
}
