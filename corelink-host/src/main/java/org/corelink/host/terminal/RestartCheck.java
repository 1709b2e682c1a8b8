package org.corelink.host.terminal;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.search.RowSelection;
import org.corelink.feature.maintenance.CurrentUse;
import org.corelink.feature.maintenance.HostUse.Kind;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.job.list.JobListJson;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.GpuOpeners;
import org.corelink.node.label.RestartNotice;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonObject;

/**
 * Decides whether a node may restart: its GPUs are neither used nor reserved, no job runs on it, no queued job would be lost, and no other
 * node restarts. GPUs that can't be read aren't taken for unused: the host's processes decide instead.
 *
 * @param node this node, as the API has it
 * @param rows of the whole cluster, with their labels
 * @param jobs the unfinished jobs and the reservations of the whole cluster
 */
public record RestartCheck(JsonObject node, List<JsonObject> rows, List<JsonObject> jobs) {
    private static final Map<String, String> COLUMNS = Map.of(RowSelection.COLUMNS, "node");

    public RestartCheck {
        rows = List.copyOf(rows);
        jobs = List.copyOf(jobs);
    }

    public static RestartCheck of(ClusterSource source) throws ConsoleException, InterruptedException {
        JsonObject node = source.node();
        return new RestartCheck(node, rows(source), jobs(source));
    }

    private static List<JsonObject> rows(ClusterSource source) throws ConsoleException, InterruptedException {
        return source.object(ClusterSource.ROWS, COLUMNS).list("rows", JsonObject.class);
    }

    private static List<JsonObject> jobs(ClusterSource source) throws ConsoleException, InterruptedException {
        return source.objectIfKnown(
                        JobListJson.PATH, Map.of("q", "queued or running or stalled or allocated or reserved"))
                .map(list -> list.list("jobs", JsonObject.class))
                .orElse(List.of());
    }

    private String self() {
        return node.requiredText("id");
    }

    /** Why the GPUs of the node do not allow a restart; empty if they do. */
    public Optional<String> use() {
        if (Boolean.TRUE.equals(node.fields().get("starting"))) {
            return Optional.of("CoreLink hasn't read its GPUs yet");
        }
        return node.list("gpus", JsonObject.class).stream()
                .flatMap(gpu -> blockers(gpu).reason().map(reason -> describe(gpu, reason)).stream())
                .findFirst()
                .or(this::activeJob)
                .or(this::lostJobs);
    }

    /** Why the processes of the host do not allow a restart; empty if they do. */
    public Optional<String> hostUse(GpuOpeners openers, CurrentUse host) throws InterruptedException {
        List<JsonObject> gpus = node.list("gpus", JsonObject.class);
        boolean isUnreadable = GpuSample.mayHideGpus(node.text("gpuProblem").orElse(null), !gpus.isEmpty())
                || gpus.stream().anyMatch(gpu -> availability(gpu).has(Reason.NO_DATA));
        Set<Long> listed = gpus.stream()
                .flatMap(gpu -> gpu.list("processes", JsonObject.class).stream())
                .flatMap(process -> process.number("pid").stream())
                .collect(Collectors.toSet());
        Optional<String> work = openers.findWork(listed, !isUnreadable).map(process -> process + " has a GPU open");
        if (work.isPresent() || !isUnreadable) {
            return work;
        }
        if (!openers.isComplete()) {
            return Optional.of("its GPUs can't be read, and other users' processes are hidden. Run this command as"
                    + " root on the host");
        }
        return host.slurmJobs().stream()
                .findFirst()
                .map(use ->
                        "its GPUs can't be read, and " + use.details() + (use.kind() == Kind.JOB ? " is running" : ""));
    }

    private Stream<JsonObject> ownJobs() {
        return jobs.stream()
                .filter(job -> job.list("nodes", JsonObject.class).stream()
                        .anyMatch(place -> place.requiredText("node").equals(self())));
    }

    /** The list of jobs also has those whose GPUs aren't listed. */
    private Optional<String> activeJob() {
        return ownJobs().flatMap(job -> describeActive(job).stream()).findFirst();
    }

    private static Optional<String> describeActive(JsonObject job) {
        String user = job.text("user").filter(name -> !name.isEmpty()).orElse("a user");
        String id = job.text("shortId").map(text -> " " + text).orElse("").stripTrailing();
        boolean isPlanned = job.text("start").isPresent();
        return switch (job.text("state").orElse("")) {
            case "running", "stalled", "allocated" -> Optional.of(user + "'s job" + id + " is running");
            case "reserved" -> isPlanned ? Optional.empty() : Optional.of("its GPUs are reserved for " + user);
            default -> Optional.empty();
        };
    }

    private Optional<String> lostJobs() {
        List<String> ids = ownJobs()
                .filter(job -> job.flag("lostInReboot"))
                .flatMap(job -> job.text("shortId").stream())
                .toList();
        return ids.stream()
                .findFirst()
                .map(id -> "that would lose the queued job " + id
                        + (ids.size() == 1 ? "" : " and " + (ids.size() - 1) + " more"));
    }

    private static Availability blockers(JsonObject gpu) {
        return availability(gpu).without(Reason.MAINTENANCE, Reason.UNUSABLE).withoutFault();
    }

    /** A server of another release can give no reasons, or unknown ones. */
    private static Availability availability(JsonObject gpu) {
        List<String> words = gpu.list("availabilityReasons", String.class);
        Availability found = Availability.of(Arrays.stream(Reason.values())
                .filter(reason -> words.contains(EnumWords.of(reason)))
                .toArray(Reason[]::new));
        boolean isExplained = Boolean.TRUE.equals(gpu.fields().get("free"))
                || (!words.isEmpty() && found.reasons().size() == words.size());
        return isExplained ? found : found.with(Reason.UNSPECIFIED);
    }

    private static String describe(JsonObject gpu, Reason reason) {
        String name = "GPU " + gpu.requiredNumber("index");
        String users = gpu.list("processes", JsonObject.class).stream()
                .filter(process -> process.text("kind")
                        .map("job"::equals)
                        .orElseGet(() -> !process.text("type").equals(Optional.of("graphics"))))
                .flatMap(process -> process.text("user").stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        Optional<String> holder = gpu.object("reservation").text("user");
        return switch (reason) {
            case PROCESS -> name + (users.isEmpty() ? " is in use" : " is in use by " + users);
            case JOB, RESERVED ->
                name + " is reserved" + holder.map(user -> " for " + user).orElse("");
            case UNSPECIFIED -> name + " is not free";
            default -> name + " is not free (" + reason.describe() + ")";
        };
    }

    /** Whether the console has published the announcement of this node. */
    public static boolean isAnnounced(ClusterSource source, String end) throws ConsoleException, InterruptedException {
        return new RestartCheck(source.node(), rows(source), List.of()).isAnnounced(end);
    }

    boolean isAnnounced(String end) {
        return end.equals(notices(Instant.MIN).get(self()));
    }

    /** The other node that restarts first; empty if none does, or if this node has announced its restart before all others. */
    public Optional<String> otherRestart(Instant now) {
        Map<String, String> notices = notices(now);
        return notices.entrySet().stream()
                .min(Map.Entry.<String, String>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .filter(first -> !first.getKey().equals(self()))
                .map(first -> name(first.getKey()) + " is rebooting");
    }

    /** The end of each current announcement, by node. */
    private Map<String, String> notices(Instant now) {
        Map<String, String> ends = new TreeMap<>();
        for (JsonObject row : rows) {
            row.object("labels")
                    .text(RestartNotice.LABEL)
                    .filter(end -> RestartNotice.isCurrent(end, now))
                    .ifPresent(end -> ends.put(row.requiredText("id"), end));
        }
        return ends;
    }

    private String name(String id) {
        return rows.stream()
                .filter(row -> row.requiredText("id").equals(id))
                .flatMap(row -> row.text(Column.NODE.key()).stream())
                .findFirst()
                .orElse(id);
    }
}
