package org.corelink.job.run;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeAccess;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord;
import org.corelink.job.QueueEngine;
import org.corelink.job.RunPeriod;
import org.corelink.job.WaitReason;
import org.corelink.job.cluster.GpuPause;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.RecordHead;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.PendingReboot;
import org.corelink.job.reservation.NodeNames;
import org.corelink.job.slurm.SlurmNode;
import org.corelink.node.NodeMetric;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.Caller;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalCommand;
import org.corelink.ui.terminal.LocalReply;
import org.corelink.ui.terminal.LocalRequest;
import org.corelink.ui.terminal.SshTarget;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the node for {@code corelink run --node}. Thread-safe.
 *
 * <p>The command {@code place} takes the caller's process ID, the node or a {@link NodeChoice}, the number of GPUs, the search, the IDs of nodes
 * that have failed, {@code sweep=ID}, {@code share=N}, {@code time=LIMIT}, {@code waits-here=yes} for a job that is queued on this node, and the job's {@linkplain RefusedNodes context}, which starts with a slash. Its last line has the node's ID, and for
 * another node its SSH target and IP address. A line before that can start with {@code note}, and is for the user. With
 * {@code queue = slurm}, the only line can be {@code slurm}: the client then submits the job here, and names the node.
 *
 * <p>The command {@code avoid} takes a context, or an empty one for a failed connection, and the IDs of the nodes that refused.
 */
@Impure
public final class Placement {
    /** A misspelled command must not try every node of the cluster. */
    private static final int MAX_FAILED = 8;

    /** A job's record arrives within this time after its node was chosen. */
    private static final Duration ARRIVAL = Duration.ofSeconds(30);

    private static final Duration RESTART = Duration.ofSeconds(30);

    private static final int FIXED_ARGUMENTS = 4;
    private static final String SWEEP = "sweep=";
    private static final String SHARE = "share=";
    private static final String TIME = "time=";
    private static final String WAITS_HERE = "waits-here=";

    /** Waiting for a shorter reservation is like waiting for a job. */
    private static final Duration LONG_RESERVATION = Duration.ofHours(6);

    private final Supplier<ClusterView> view;
    private final Function<Predicate<JobPart>, List<JobPart>> records;

    /** The choices whose jobs haven't been seen yet, by the command that asked, oldest first. */
    private final Map<String, Choice> pending = new LinkedHashMap<>();

    /** The highest job number of each node that has been compared with those. */
    private final Map<NodeId, Long> seen = new HashMap<>();

    /** When each user last got a node. */
    private final Map<String, Instant> lastChoices = new HashMap<>();

    private final Supplier<List<GpuPause>> pauses;
    private final QueueEngine engine;
    private final BiConsumer<String, Instant> onSent;
    private final RefusedNodes refused = new RefusedNodes();
    private final LeftOutNodes leftOut = new LeftOutNodes();

    private record Choice(NodeId node, String user, int gpus, int share, Instant time) {}

    /** {@code spare} is what stays free after the node's queue and this job, or is missing for them. {@code joins} is true if the job needs no further GPU.
     * {@code contested} counts the free GPUs on which it would run into an ordinary reservation. */
    private record Load(NodeView node, long spare, long size, boolean joins, long contested) {
        double rank() {
            return spare >= 0 ? spare : (double) spare / Math.max(1, size);
        }
    }

    /** {@code records} finds the matching jobs that are unfinished or have just ended. {@code onSent} gets the user of a job for another node. */
    public Placement(
            Supplier<ClusterView> view,
            Function<Predicate<JobPart>, List<JobPart>> records,
            Supplier<List<GpuPause>> pauses,
            BiConsumer<String, Instant> onSent,
            QueueEngine engine) {
        this.onSent = onSent;
        this.engine = engine;
        this.view = view;
        this.pauses = pauses;
        this.records = records;
    }

    public List<LocalCommand> commands() {
        return List.of(LocalCommand.forViewers("place", this::place), LocalCommand.forViewers("avoid", this::avoid));
    }

    private LocalReply place(LocalRequest request) throws InterruptedException {
        List<String> words = request.arguments();
        if (words.size() < FIXED_ARGUMENTS || !words.get(2).matches("[0-9]{1,4}")) {
            return LocalReply.notUnderstood();
        }
        try {
            if (isForSlurm(words.get(1))) {
                return LocalReply.ok("slurm");
            }
            return LocalReply.ok(
                    NodeChoice.isChoice(words.get(1))
                            ? placeWithNotes(question(request.caller(), words), Instant.now())
                            : placeOn(
                                    awaitRestart(words.get(1)), request.caller().user(), Instant.now()));
        } catch (CommandException e) {
            return LocalReply.failure(e.code(), String.valueOf(e.getMessage())).withPrintableError();
        }
    }

    /** Finds a node. If its server has just stopped, as in an upgrade, this waits for it to come back. */
    private NodeView awaitRestart(String name) throws CommandException, InterruptedException {
        NodeId id = NodeNames.find(view.get(), name).id();
        var _ = Admission.await(
                RESTART,
                () -> view.get().nodes().stream().noneMatch(node -> node.id().equals(id) && hasJustStopped(node)));
        return NodeNames.find(view.get(), name);
    }

    private static boolean hasJustStopped(NodeView node) {
        Instant since = node.since();
        return node.hasLeft()
                && !node.isAsleep()
                && since != null
                && Duration.between(since, Instant.now()).abs().compareTo(RESTART) <= 0;
    }

    /** Only a node that is known to be outside of Slurm is reached over SSH. */
    private boolean isForSlurm(String name) throws CommandException {
        if (engine != QueueEngine.SLURM || NodeChoice.isChoice(name)) {
            return engine == QueueEngine.SLURM;
        }
        NodeView node = NodeNames.find(view.get(), name);
        return node.self() || !isTrusted(node) || SlurmNode.of(node).isPresent();
    }

    private synchronized LocalReply avoid(LocalRequest request) {
        List<String> words = request.arguments();
        view.get().nodes().stream()
                .map(NodeView::id)
                .filter(node -> words.stream().skip(1).anyMatch(node.value()::equals))
                .forEach(node -> refused.add(request.caller().user(), node, words.getFirst(), Instant.now()));
        return LocalReply.ok("");
    }

    private synchronized String placeOn(NodeView node, String user, Instant now) throws CommandException {
        String line = describe(node, user, now);
        if (!refused.retry(user, node.id(), now)) {
            throw new CommandException(
                    CommandException.UNAVAILABLE,
                    "SSH to " + node.name() + " has just failed twice, and more attempts could lock out this node."
                            + " Follow the advice of those failures, and try again in "
                            + RefusedNodes.LOGIN_PERIOD.toSeconds() + " seconds.");
        }
        return line;
    }

    /** {@code command} identifies the caller, which asks again after a refusal. {@code failed} has the IDs of nodes. */
    private record Question(
            String command,
            int count,
            GpuSearch search,
            List<String> failed,
            String context,
            String sweep,
            int share,
            @Nullable Duration timeLimit,
            NodeChoice nodes,
            boolean waitsHere) {}

    private static String value(List<String> words, String prefix) {
        return words.stream()
                .skip(FIXED_ARGUMENTS)
                .filter(word -> word.startsWith(prefix))
                .map(word -> word.substring(prefix.length()))
                .findFirst()
                .orElse("");
    }

    private Question question(Caller caller, List<String> words) throws CommandException {
        Map<Boolean, List<String>> isContext = words.stream()
                .skip(FIXED_ARGUMENTS)
                .filter(word -> Stream.of(SWEEP, SHARE, TIME, WAITS_HERE).noneMatch(word::startsWith))
                .collect(Collectors.partitioningBy(word -> word.startsWith("/")));
        return new Question(
                caller.uid() + "/" + words.getFirst(),
                Integer.parseInt(words.get(2)),
                search(words.get(3), caller.user()),
                Objects.requireNonNull(isContext.get(false)),
                Objects.requireNonNull(isContext.get(true)).stream().findFirst().orElse(RefusedNodes.ALL_JOBS),
                value(words, SWEEP),
                value(words, SHARE).matches("[0-9]{1,2}") ? Integer.parseInt(value(words, SHARE)) : 1,
                timeLimit(value(words, TIME)),
                NodeChoice.of(words.get(1), view.get()),
                !value(words, WAITS_HERE).isEmpty());
    }

    private static @Nullable Duration timeLimit(String text) throws CommandException {
        try {
            return JobOptions.parse(text, "").timeLimit();
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(String.valueOf(e.getMessage()));
        }
    }

    private String placeWithNotes(Question question, Instant now) throws CommandException {
        List<String> notes = LeftOutNodes.forPlacement(
                question.nodes.isAny() ? "--node any" : "--node",
                view.get().nodes().stream()
                        .filter(question.nodes::includes)
                        .filter(node ->
                                !node.state().hasReadGpus() || question.search.possible(node) >= question.count),
                now);
        try {
            String choice = placeAnywhere(question, now);
            return leftOut.unheard(question.search.user(), notes, now).stream()
                            .map(note -> "note " + note + "\n")
                            .collect(Collectors.joining())
                    + choice;
        } catch (CommandException e) {
            throw e.followedBy(notes);
        }
    }

    private synchronized String placeAnywhere(Question question, Instant now) throws CommandException {
        String user = question.search.user();
        pending.remove(question.command);
        Set<NodeId> avoided = refused.avoided(user, question.context, now);
        List<NodeView> candidates = candidates(question, now);
        String note = note(
                candidates.stream().filter(node -> avoided.contains(node.id())).toList());
        List<NodeView> allowed =
                candidates.stream().filter(node -> !avoided.contains(node.id())).toList();
        NodeView best = choose(allowed, question, now)
                .orElseThrow(() -> new CommandException(
                        CommandException.NONE_FREE,
                        question.failed.isEmpty() && note.isEmpty()
                                ? "All suitable nodes are in maintenance."
                                : ("No other node can take the job. Nothing was started. " + note).strip()));
        if (!question.waitsHere || !best.self()) {
            pending.put(question.command, new Choice(best.id(), user, question.count, question.share, now));
        }
        Instant previous = lastChoices.put(user, now);
        boolean isInLoop =
                previous != null && previous.plus(LeftOutNodes.LOOP_PAUSE).isAfter(now);
        return (note.isEmpty() || isInLoop ? "" : "note " + note + "\n") + describe(best, user, now);
    }

    private List<NodeView> candidates(Question question, Instant now) throws CommandException {
        return suitable(question.count, question.search, question.nodes).stream()
                .filter(node -> !question.failed.contains(node.id().value())
                        && (node.self() || question.failed.size() < MAX_FAILED)
                        && node.maintenance(now).isEmpty())
                .toList();
    }

    private String describe(NodeView node, String user, Instant now) throws CommandException {
        if (node.self()) {
            return node.id().value();
        }
        onSent.accept(user, now);
        return node.id().value() + " " + SshTarget.require(node) + " " + SshTarget.address(node);
    }

    /** Empty without nodes. */
    private static String note(List<NodeView> avoided) {
        List<String> names =
                avoided.stream().flatMap(node -> SshTarget.of(node).stream()).toList();
        return names.isEmpty()
                ? ""
                : "Your jobs were refused by " + String.join(", ", names) + " in the last "
                        + RefusedNodes.AVOIDED.toMinutes()
                        + " minutes, so this one isn't tried there. To try again now,"
                        + " submit a job with --node " + names.getFirst() + ".";
    }

    private GpuSearch search(String text, String user) throws CommandException {
        return switch (Query.parse(text, view.get())) {
            case QueryResult.Understood(Query query) -> new GpuSearch(query, user, view);
            case QueryResult.Misunderstood(String message, int _) -> throw CommandException.usage(message);
        };
    }

    private List<NodeView> suitable(int count, GpuSearch search, NodeChoice nodes) throws CommandException {
        List<NodeView> suitable = view.get().nodes().stream()
                .filter(node -> nodes.includes(node) && isTrusted(node) && search.possible(node) >= count)
                .toList();
        if (suitable.isEmpty()) {
            String missing = view.get()
                    .self()
                    .map(NodeView::state)
                    .filter(state -> state.hasReadGpus() && state.gpus().isEmpty())
                    .map(state -> " This node has no GPU. " + state.explainMissingGpus())
                    .orElse("");
            boolean hasSimulated =
                    view.get().nodes().stream().anyMatch(node -> node.state().simulated());
            throw new CommandException(
                    CommandException.TOO_MANY,
                    (nodes.isAny() ? "No node has " : "None of these nodes has ") + count
                            + (count == 1 ? " GPU" : " GPUs")
                            + " that can match. Other nodes only count if they're online, up to date and in the same"
                            + " encrypted cluster." + (hasSimulated ? " Simulated nodes can't run commands." : "")
                            + missing);
        }
        return suitable;
    }

    /** The node with the most free GPUs to spare, or else with the shortest queue for its size. One that Slurm manages, that is about to reboot, or whose GPUs are paused, comes last. */
    private Optional<NodeView> choose(List<NodeView> nodes, Question question, Instant now) {
        Map<NodeId, List<JobPart>> jobs = records
                .apply(part -> part.record().labels().starter().isRun())
                .stream()
                .collect(Collectors.groupingBy(JobPart::node));
        pending.values().removeIf(choice -> choice.time.plus(ARRIVAL).isBefore(now));
        jobs.values().forEach(this::settle);
        return nodes.stream()
                .map(node -> load(node, jobs.getOrDefault(node.id(), List.of()), question, now))
                .max(Comparator.comparing((Load load) -> load.size >= question.count)
                        .thenComparing(load -> SlurmNode.of(load.node).isEmpty())
                        .thenComparing(load -> !PendingReboot.isOn(load.node))
                        .thenComparing(load -> load.joins && load.spare >= 0)
                        .thenComparing(load -> load.spare >= load.contested)
                        .thenComparingDouble(Load::rank)
                        .thenComparing(load -> load.node.self()))
                .map(Load::node);
    }

    /** Only nodes of an encrypted cluster share their records, and only those that do can take a job over SSH. */
    static boolean isTrusted(NodeView node) {
        return node.self()
                || (node.isAlive()
                        && !node.unverified()
                        && !node.state().simulated()
                        && NodeAccess.of(node) == NodeAccess.FULL
                        && RecordHead.of(node).isPresent()
                        && SshTarget.of(node).isPresent());
    }

    /** Each new job of a node replaces one of its user's choices. */
    private void settle(List<JobPart> jobs) {
        NodeId node = jobs.getFirst().node();
        long last = seen.getOrDefault(node, 0L);
        for (JobPart job : jobs) {
            if (job.record().number() > last) {
                seen.merge(node, job.record().number(), Math::max);
                pending.values().stream()
                        .filter(choice -> choice.node.equals(node)
                                && choice.user.equals(job.record().labels().user()))
                        .findFirst()
                        .ifPresent(pending.values()::remove);
            }
        }
    }

    private Load load(NodeView node, List<JobPart> jobs, Question question, Instant now) {
        GpuSearch search = question.search;
        List<Gpu> paused = paused(pauses.get(), node, search, question.sweep, now);
        List<JobRecord> open =
                jobs.stream().map(JobPart::record).filter(job -> !job.isOver()).toList();
        // Records usually arrive before heartbeats do.
        Set<Integer> taken = open.stream()
                .flatMap(job -> job.gpus().stream())
                .map(JobRecord.GpuUse::index)
                .collect(Collectors.toSet());
        RunPeriod period = RunPeriod.of(search.user(), now, question.timeLimit);
        List<Plan> plans = PlanReading.of(node.state()).plans();
        List<Integer> blocked = node.state().gpus().stream()
                .map(Gpu::index)
                .filter(gpu -> period.blocker(plans, gpu).isPresent())
                .toList();
        List<Gpu> free = node.state().gpus().stream()
                .filter(gpu -> !blocked.contains(gpu.index()))
                .filter(gpu -> (!taken.contains(gpu.index()) || gpu.parts().size() > 1)
                        && search.couldMatch(node, gpu)
                        && !paused.contains(gpu))
                .flatMap(gpu -> gpu.parts().stream())
                .filter(gpu -> isFreeFor(search.user(), node, gpu))
                .toList();
        long contested = free.stream()
                .filter(gpu -> period.firstConflict(plans, List.of(gpu.index())).isPresent())
                .count();
        // A job that fits passes those that wait for a firm reservation.
        long passed = blocked.isEmpty()
                ? open.stream()
                        .filter(Placement::waitsForFirm)
                        .mapToLong(job -> job.labels().requestedGpus())
                        .sum()
                : 0;
        // In a large cluster, this node has only some of another one's queued jobs.
        long queued = Math.max(
                open.stream()
                        .filter(JobRecord::isQueued)
                        .mapToLong(job -> job.labels().requestedGpus())
                        .sum(),
                Math.round(Objects.requireNonNullElse(node.state().value(NodeMetric.WAITING), 0.0)));
        long chosen = pending.values().stream()
                .filter(choice -> choice.node.equals(node.id()))
                .mapToLong(Choice::gpus)
                .sum();
        // A heartbeat can also be the first to show that one of those has started.
        long started = node.state().host().reservations().reservations().stream()
                .filter(each -> each.scheduler() == Reservation.Scheduler.CORELINK)
                .flatMap(each -> each.gpus().stream())
                .filter(gpu -> !taken.contains(gpu))
                .count();
        SharedLoad shared = new SharedLoad();
        if (node.state().gpus().stream().anyMatch(gpu -> gpu.inventory().canBeShared())) {
            open.stream()
                    .filter(job -> Collections.disjoint(job.givenGpus(), blocked))
                    .forEach(job -> shared.add(
                            job.labels().user(), job.labels().options().share(), job.givenGpus()));
            pending.values().stream()
                    .filter(choice -> choice.node.equals(node.id()))
                    .forEach(choice -> shared.add(choice.user, choice.share, List.of()));
        }
        int passengers = shared.passengers();
        shared.add(search.user(), question.share, List.of());
        boolean joins = shared.passengers() > passengers;
        boolean isCounted = joins || (question.waitsHere && node.self());
        long reserved = node.state().gpus().stream()
                .filter(gpu -> search.couldMatch(node, gpu) && !paused.contains(gpu))
                .filter(gpu -> blocked.contains(gpu.index()) || isLongReserved(search.user(), node, gpu, now))
                .mapToLong(gpu -> gpu.parts().size())
                .sum();
        return new Load(
                node,
                free.size()
                        - Math.max(0, queued - passed + chosen - passengers - started)
                        - (isCounted ? 0 : question.count),
                search.possible(node) - paused.size() - reserved,
                joins,
                contested);
    }

    private static boolean waitsForFirm(JobRecord job) {
        WaitReason reason = job.findings().waiting();
        return job.isQueued() && reason != null && reason.isFirmReservation();
    }

    /** Whether somebody else has reserved it for many more hours. How long a job will run is anybody's guess. */
    static boolean isLongReserved(String user, NodeView node, Gpu gpu, Instant now) {
        return new Row(node, gpu)
                .reservations().stream()
                        .filter(each -> !each.job()
                                && !each.isUnidentified()
                                && !each.user().equals(user))
                        .anyMatch(each -> each.end() == null || each.end().isAfter(now.plus(LONG_RESERVATION)));
    }

    /** The node's GPUs that could match, but are paused for the sweep. */
    static List<Gpu> paused(List<GpuPause> pauses, NodeView node, GpuSearch search, String sweep, Instant now) {
        List<Integer> indexes = GpuPause.gpus(pauses, search.user(), sweep, node.id(), now);
        return node.state().gpus().stream()
                .filter(gpu -> indexes.contains(gpu.index()))
                .filter(gpu -> search.couldMatch(node, gpu))
                .toList();
    }

    /** As the node's queue will see it, within a minute. */
    private static boolean isFreeFor(String user, NodeView node, Gpu gpu) {
        boolean isOwn = new Row(node, gpu)
                .reservations().stream().allMatch(each -> each.user().equals(user));
        Availability availability = node.availability(gpu).without(Reason.RECENT_USE);
        return (isOwn ? availability.without(Reason.RESERVED) : availability).isFree();
    }
}
