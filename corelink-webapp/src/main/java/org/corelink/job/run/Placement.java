package org.corelink.job.run;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeAccess;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord;
import org.corelink.job.QueueEngine;
import org.corelink.job.cluster.GpuPause;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.RecordHead;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.reservation.NodeNames;
import org.corelink.job.slurm.SlurmNode;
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
 * <p>With {@code jobs=COUNT}, a choice is a {@link SweepSplit}. Each node's line then starts with {@code jobs} and a list such as {@code 0,3,6}.
 * {@code max-running=} has a number to divide, which adds the line {@code max-running SHARES}, or {@link LimitShares} that restrict the nodes.
 *
 * <p>After a sweep, the command {@code placed} takes the caller's process ID, and then each node's ID and the number of its last job. It returns
 * once those are listed here.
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

    private static final Duration POLL = Duration.ofMillis(200);
    private static final int MAX_IDLE_POLLS = 20;

    private static final int FIXED_ARGUMENTS = 4;
    private static final Pattern OPTION = Pattern.compile("(?:sweep|share|time|waits-here|jobs|max-running)=");
    private static final String MAX_RUNNING = "max-running";

    private final Supplier<ClusterView> view;
    private final Function<Predicate<JobPart>, List<JobPart>> records;

    /** The choices whose jobs haven't been seen yet, oldest first. */
    private final Deque<Choice> pending = new ArrayDeque<>();

    /** The highest job number of each node that has been compared with those. */
    private final Map<NodeId, Long> seen = new HashMap<>();

    /** When each user last got a node. */
    private final Map<String, Instant> lastChoices = new HashMap<>();

    private final Supplier<List<GpuPause>> pauses;
    private final QueueEngine engine;
    private final BiConsumer<String, Instant> onSent;
    private final RefusedNodes refused = new RefusedNodes();
    private final LeftOutNodes leftOut = new LeftOutNodes();

    private record Choice(String command, NodeId node, String user, int gpus, int share, Instant time) {}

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
        return List.of(
                LocalCommand.forViewers("place", this::place),
                LocalCommand.forViewers("placed", this::placed),
                LocalCommand.forViewers("avoid", this::avoid));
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
            if (NodeChoice.isChoice(words.get(1))) {
                return LocalReply.ok(placeWithNotes(question(request.caller(), words), Instant.now()));
            }
            NodeView node = awaitRestart(words.get(1));
            LimitShares shares = shares(words);
            if (shares != null) {
                var _ = shares.on(node);
            }
            return LocalReply.ok(placeOn(node, request.caller().user(), Instant.now()));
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

    private LocalReply placed(LocalRequest request) throws InterruptedException {
        List<String> words = request.arguments();
        Map<NodeId, Long> last = new HashMap<>();
        for (NodeView node : view.get().nodes()) {
            int index = words.lastIndexOf(node.id().value());
            if (index > 0
                    && index + 1 < words.size()
                    && words.get(index + 1).matches("[0-9]{1,15}")
                    && isTrusted(node)) {
                last.put(node.id(), Long.parseLong(words.get(index + 1)));
            }
        }
        // In a large cluster, some records never arrive.
        long missing = missing(last);
        for (int idlePolls = 0; missing > 0 && idlePolls < MAX_IDLE_POLLS; ) {
            Thread.sleep(POLL);
            long before = missing;
            missing = missing(last);
            idlePolls = missing < before ? 0 : idlePolls + 1;
        }
        synchronized (this) {
            pending.removeIf(choice -> choice.command.equals(command(request.caller(), words)));
        }
        return LocalReply.ok("");
    }

    /** How far the nodes' listed jobs are behind these numbers. */
    private long missing(Map<NodeId, Long> last) {
        Map<NodeId, Long> gaps = new HashMap<>(last);
        for (JobPart job : records.apply(part -> last.containsKey(part.node()))) {
            long gap = last.getOrDefault(job.node(), 0L) - job.record().number();
            gaps.computeIfPresent(job.node(), (_, known) -> Math.clamp(gap, 0, known));
        }
        return gaps.values().stream().mapToLong(Long::longValue).sum();
    }

    private static String command(Caller caller, List<String> words) {
        return caller.uid() + "/" + words.stream().findFirst().orElse("");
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

    /**
     * @param command identifies the caller, which asks again after a refusal
     * @param failed the IDs of nodes
     * @param jobs the size of a sweep; 0 for a single job
     * @param maxRunning the limit to divide; 0 for none
     * @param shares null unless a limit has been divided before
     */
    private record Question(
            String command,
            NodeLoad.Job job,
            List<String> failed,
            String context,
            NodeChoice nodes,
            int jobs,
            int maxRunning,
            @Nullable LimitShares shares) {
        Choice choice(NodeView node, Instant now) {
            return new Choice(command, node.id(), job.search().user(), job.gpus(), job.share(), now);
        }
    }

    private static String value(List<String> words, String name) {
        return words.stream()
                .skip(FIXED_ARGUMENTS)
                .filter(word -> word.startsWith(name + "="))
                .map(word -> word.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    private static @Nullable LimitShares shares(List<String> words) throws CommandException {
        String text = value(words, MAX_RUNNING);
        return LimitShares.isUndivided(text) ? null : LimitShares.parse(text);
    }

    private Question question(Caller caller, List<String> words) throws CommandException {
        Map<Boolean, List<String>> isContext = words.stream()
                .skip(FIXED_ARGUMENTS)
                .filter(word -> !OPTION.matcher(word).lookingAt())
                .collect(Collectors.partitioningBy(word -> word.startsWith("/")));
        String share = value(words, "share");
        String jobs = value(words, "jobs");
        String limit = value(words, MAX_RUNNING);
        NodeLoad.Job job = new NodeLoad.Job(
                search(words.get(3), caller.user()),
                Math.max(1, Integer.parseInt(words.get(2))),
                share.matches("[0-9]{1,2}") ? Integer.parseInt(share) : 1,
                timeLimit(value(words, "time")),
                value(words, "sweep"),
                !value(words, "waits-here").isEmpty());
        return new Question(
                command(caller, words),
                job,
                Objects.requireNonNull(isContext.get(false)),
                Objects.requireNonNull(isContext.get(true)).stream().findFirst().orElse(RefusedNodes.ALL_JOBS),
                NodeChoice.of(words.get(1), view.get()),
                jobs.matches("[0-9]{1,4}|10000") ? Integer.parseInt(jobs) : 0,
                limit.isEmpty() || !LimitShares.isUndivided(limit) ? 0 : LimitShares.parseCount(limit),
                shares(words));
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
                        .filter(node -> !node.state().hasReadGpus()
                                || question.job.search().possible(node) >= question.job.gpus()),
                now);
        try {
            String choice = placeAnywhere(question, now);
            return leftOut.unheard(question.job.search().user(), notes, now).stream()
                            .map(note -> "note " + note + "\n")
                            .collect(Collectors.joining())
                    + choice;
        } catch (CommandException e) {
            throw e.followedBy(notes);
        }
    }

    private synchronized String placeAnywhere(Question question, Instant now) throws CommandException {
        String user = question.job.search().user();
        pending.removeIf(choice -> choice.command.equals(question.command));
        Set<NodeId> avoided = refused.avoided(user, question.context, now);
        List<NodeView> candidates = candidates(question, now);
        String note = note(
                candidates.stream().filter(node -> avoided.contains(node.id())).toList());
        List<NodeView> allowed =
                candidates.stream().filter(node -> !avoided.contains(node.id())).toList();
        if (allowed.isEmpty()) {
            throw new CommandException(
                    CommandException.NONE_FREE,
                    question.failed.isEmpty() && note.isEmpty()
                            ? "All suitable nodes are in maintenance."
                            : ("No other node can take the job. " + (question.jobs > 0 ? "" : "Nothing was started. ")
                                            + note)
                                    .strip());
        }
        List<NodeLoad> loads = loads(allowed, question.job, now);
        String choice = question.jobs > 0 ? split(loads, question, now) : choose(loads, question, now);
        Instant previous = lastChoices.put(user, now);
        boolean isInLoop =
                previous != null && previous.plus(LeftOutNodes.LOOP_PAUSE).isAfter(now);
        return (note.isEmpty() || isInLoop ? "" : "note " + note + "\n") + choice;
    }

    private String choose(List<NodeLoad> loads, Question question, Instant now) throws CommandException {
        NodeView best = Collections.max(loads, NodeLoad.BY_FITNESS.thenComparing(NodeLoad.BY_LOAD))
                .node();
        if (!question.job.waitsHere() || !best.self()) {
            pending.add(question.choice(best, now));
        }
        return describe(best, question.job.search().user(), now);
    }

    private String split(List<NodeLoad> loads, Question question, Instant now) throws CommandException {
        SweepSplit split = new SweepSplit(loads, question.jobs, question.maxRunning);
        List<String> lines = new ArrayList<>();
        Map<String, Integer> shares = new LinkedHashMap<>();
        for (Map.Entry<NodeLoad, List<Integer>> each : split.jobs().entrySet()) {
            NodeView node = each.getKey().node();
            int share = split.share(each.getKey());
            shares.put(node.id().value(), share);
            pending.addAll(Collections.nCopies(share, question.choice(node, now)));
            lines.add("jobs " + each.getValue().stream().map(String::valueOf).collect(Collectors.joining(",")) + " "
                    + describe(node, question.job.search().user(), now));
        }
        if (question.maxRunning > 0) {
            lines.add(MAX_RUNNING + " " + new LimitShares(question.job.sweep(), shares).format());
        }
        return String.join("\n", lines);
    }

    private List<NodeView> candidates(Question question, Instant now) throws CommandException {
        List<NodeView> suitable = suitable(question.job.gpus(), question.job.search(), question.nodes).stream()
                .filter(node -> question.shares == null || question.shares.includes(node))
                .toList();
        if (suitable.isEmpty()) {
            throw new CommandException(
                    CommandException.NONE_FREE,
                    "No suitable node has a share of this sweep's --max-running. Submit the job again with corelink"
                            + " run.");
        }
        return suitable.stream()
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

    private List<NodeLoad> loads(List<NodeView> nodes, NodeLoad.Job job, Instant now) {
        Map<NodeId, List<JobPart>> jobs = records
                .apply(part -> part.record().labels().starter().isRun())
                .stream()
                .collect(Collectors.groupingBy(JobPart::node));
        pending.removeIf(choice -> choice.time.plus(ARRIVAL).isBefore(now));
        jobs.values().forEach(this::settle);
        Map<NodeId, NodeLoad> loads = new LinkedHashMap<>();
        for (NodeView node : nodes) {
            List<JobRecord> open = jobs.getOrDefault(node.id(), List.of()).stream()
                    .map(JobPart::record)
                    .filter(record -> !record.isOver())
                    .toList();
            loads.put(node.id(), new NodeLoad(node, job, open, pauses.get(), now));
        }
        for (Choice choice : pending) {
            NodeLoad load = loads.get(choice.node);
            if (load != null) {
                load.add(choice.user, choice.gpus, choice.share);
            }
        }
        return List.copyOf(loads.values());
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
                pending.stream()
                        .filter(choice -> choice.node.equals(node)
                                && choice.user.equals(job.record().labels().user()))
                        .findFirst()
                        .ifPresent(pending::remove);
            }
        }
    }
}
