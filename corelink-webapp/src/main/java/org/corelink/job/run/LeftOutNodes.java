package org.corelink.job.run;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeAccess;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.shared.text.ShellWord;

/** Says which nodes a command couldn't consider, why, and what to do. A loop hears each note once. Thread-safe. */
public final class LeftOutNodes {
    /** A user's commands with shorter pauses are one loop. */
    static final Duration LOOP_PAUSE = Duration.ofSeconds(5);

    private static final int MAX_NAMES = 5;

    private final Map<List<String>, Instant> lastUses = new HashMap<>();

    private enum Reason {
        ASLEEP("sleeping", "To wake a node: corelink wake "),
        OFFLINE("not online", "To see why: corelink nodes"),
        UNENCRYPTED("cluster traffic is unencrypted", "To see how to turn on encryption: corelink status"),
        NOT_JOINED(
                "not in this encrypted cluster",
                "To add a node, an admin can run this on the CA node: corelink invite"),
        NOT_SHARED(
                "jobs aren't shared",
                "Upgrade CoreLink there, or remove --people no. If it has just started, try again."),
        LOADING("job records are still being fetched", "Or try again in a minute."),
        MAINTENANCE("in maintenance", "To see until when: corelink status");

        private final String cause;
        private final String remedy;

        Reason(String cause, String remedy) {
            this.cause = cause;
            this.remedy = remedy;
        }
    }

    /** For a {@link NodeChoice}, given the nodes whose GPUs would do. */
    static List<String> forPlacement(String option, Stream<NodeView> nodes, Instant now) {
        return describe(
                nodes,
                option + " leaves out ",
                "",
                node -> reason(node).or(() -> node.maintenance(now).map(_ -> Reason.MAINTENANCE)));
    }

    /** For a search of jobs. A node that sleeps or has no GPUs runs none. */
    public static List<String> forSearch(ClusterView view, List<NodeId> loading) {
        return describe(
                view.nodes().stream()
                        .filter(node -> !node.isAsleep()
                                && !(node.state().hasReadGpus()
                                        && node.state().gpus().isEmpty())),
                "This search can miss jobs on ",
                "Name them by their IDs, or run the command there. ",
                node -> reason(node).or(() -> Optional.of(Reason.LOADING).filter(_ -> loading.contains(node.id()))));
    }

    private static Optional<Reason> reason(NodeView node) {
        if (Placement.isTrusted(node)) {
            return Optional.empty();
        }
        if (!node.isAlive()) {
            return Optional.of(node.isAsleep() ? Reason.ASLEEP : Reason.OFFLINE);
        }
        return Optional.of(
                switch (NodeAccess.of(node)) {
                    case UNENCRYPTED -> Reason.UNENCRYPTED;
                    case NOT_JOINED -> Reason.NOT_JOINED;
                    case FULL, NOT_SHARED -> Reason.NOT_SHARED;
                });
    }

    private static List<String> describe(
            Stream<NodeView> nodes, String start, String workaround, Function<NodeView, Optional<Reason>> reasons) {
        Map<Reason, List<String>> groups = new EnumMap<>(Reason.class);
        nodes.filter(node -> !node.state().simulated())
                .forEach(node -> reasons.apply(node)
                        .ifPresent(reason -> groups.computeIfAbsent(reason, _ -> new ArrayList<>())
                                .add(node.name())));
        List<String> notes = new ArrayList<>();
        groups.forEach((reason, names) -> notes.add(start
                + names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "")
                + " (" + reason.cause + "). " + (reason == Reason.OFFLINE ? "" : workaround) + reason.remedy
                + (reason == Reason.ASLEEP ? ShellWord.of(names.getFirst()) : "")));
        return notes;
    }

    /** The notes that this user's loop hasn't had yet. */
    public synchronized List<String> unheard(String user, List<String> notes, Instant now) {
        lastUses.values().removeIf(time -> Duration.between(time, now).abs().compareTo(LOOP_PAUSE) >= 0);
        List<String> unheard = notes.stream()
                .filter(note -> !lastUses.containsKey(List.of(user, note)))
                .toList();
        notes.forEach(note -> lastUses.put(List.of(user, note), now));
        return unheard;
    }
}
