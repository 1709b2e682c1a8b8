package org.corelink.ui.page.dashboard;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.search.Query;
import org.corelink.node.label.Label;
import org.corelink.shared.EnumWords;
import org.corelink.ui.page.Labels;

/**
 * Many nodes with the same worst problem, or the rest of a long list of nodes with problems. In the list of nodes, they are one row that can
 * be opened.
 *
 * @param kind of the worst problem
 * @param nodes in the order of the list
 * @param shared label of all these nodes that others do not have, such as {@code "rack r3"}; empty for none
 * @param link opens it, or closes it
 * @param open whether the list has a row for each of its nodes
 * @param key names it in the address
 */
public record ProblemGroup(
        ProblemKind kind, List<NodeView> nodes, String shared, String link, boolean open, String key) {
    /** From this number of nodes, pages show an equal problem once. */
    static final int MANY = 6;

    /** With more rows of problems, the first screen would have no other node. Only {@link #WORST_ROWS} stay then. */
    private static final int MAX_ROWS = 12;

    private static final int WORST_ROWS = 5;
    private static final String REST = OpenRows.PROBLEM + "more";

    /** Searches for these columns look for problems. All others look for nodes, which must be in sight. */
    private static final Set<Column> OF_PROBLEMS = Set.of(Column.PROBLEM, Column.TROUBLE, Column.STATE);

    public ProblemGroup {
        nodes = List.copyOf(nodes);
    }

    /** The lines in their order, each in a list of its own. Lines of many nodes with the same topic share one, at the place of the first. */
    public static <T> List<List<T>> together(List<T> lines, Function<T, String> topic, Function<T, String> node) {
        Map<String, List<T>> many =
                lines.stream().collect(Collectors.groupingBy(topic, HashMap::new, Collectors.toList()));
        many.remove("");
        many.values().removeIf(same -> same.stream().map(node).distinct().count() < MANY);
        Set<String> listed = new HashSet<>();
        return lines.stream()
                .filter(line -> !many.containsKey(topic.apply(line)) || listed.add(topic.apply(line)))
                .map(line -> many.getOrDefault(topic.apply(line), List.of(line)))
                .toList();
    }

    /** The groups of a sorted list, by node. Equal nodes of the whole list are no group: it would hide everything. */
    static Map<NodeView, ProblemGroup> of(
            List<NodeView> sorted, List<NodeView> all, NodeGroups labels, ClusterSearch search) {
        Query query = search.selection().query();
        if (!search.selection().sort().isEmpty()
                || !OF_PROBLEMS.containsAll(query.columns())
                || query.texts().findAny().isPresent()) {
            return Map.of();
        }
        Map<NodeView, ProblemGroup> groups = new HashMap<>();
        for (List<NodeView> equal : runs(sorted, node -> keyOf(node, labels))) {
            if (equal.size() >= MANY
                    && equal.size() < sorted.size()
                    && equal.getFirst().isInTrouble()) {
                ProblemGroup group =
                        of(equal, all, keyOf(equal.getFirst(), labels), OpenRows.of(search.address(), Set.of()));
                equal.forEach(node -> groups.put(node, group));
            }
        }
        if (!search.isFiltered() && !search.isGrouped() && !search.isKiosk()) {
            foldRest(sorted, all, groups, OpenRows.of(search.address(), Set.of()));
        }
        return groups;
    }

    private static void foldRest(
            List<NodeView> sorted, List<NodeView> all, Map<NodeView, ProblemGroup> groups, OpenRows open) {
        List<NodeView> troubled = sorted.stream().filter(NodeView::isInTrouble).toList();
        List<NodeView> rows = troubled.stream()
                .filter(node -> !groups.containsKey(node)
                        || groups.get(node).nodes().getFirst().equals(node))
                .toList();
        if (rows.size() > MAX_ROWS && troubled.size() < sorted.size()) {
            List<NodeView> rest = troubled.subList(troubled.indexOf(rows.get(WORST_ROWS)), troubled.size());
            ProblemGroup group = of(rest, all, REST, open);
            rest.forEach(node -> groups.put(node, group));
        }
    }

    private static ProblemGroup of(List<NodeView> equal, List<NodeView> all, String key, OpenRows rows) {
        Set<String> own = equal.stream()
                .flatMap(node -> Stream.of(node.name(), node.id().value()))
                .collect(Collectors.toSet());
        own.add(key);
        boolean open = rows.keys().stream().anyMatch(own::contains);
        return new ProblemGroup(
                equal.getFirst().problems().getFirst().kind(),
                equal,
                shared(equal, all),
                open ? rows.closing(own) : rows.opening(key),
                open,
                key);
    }

    /** Neighbours in the list with the same key. */
    private static List<List<NodeView>> runs(List<NodeView> sorted, Function<NodeView, String> key) {
        List<List<NodeView>> runs = new ArrayList<>();
        String last = null;
        for (NodeView node : sorted) {
            String next = key.apply(node);
            if (!next.equals(last)) {
                runs.add(new ArrayList<>());
            }
            runs.getLast().add(node);
            last = next;
        }
        return runs;
    }

    /** {@code "*gpu-lost"}, with the value of the label by which the list is grouped. */
    private static String keyOf(NodeView node, NodeGroups labels) {
        String kind = node.problems().stream()
                .findFirst()
                .map(Problem::kind)
                .map(ProblemGroup::urlName)
                .orElse("");
        return OpenRows.PROBLEM
                + Stream.concat(Stream.of(kind), labels.valueOf(node).stream())
                        .map(word -> word.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-"))
                        .collect(Collectors.joining("."));
    }

    /** The names are part of shared links, so they stay when a title changes. */
    private static String urlName(ProblemKind kind) {
        return switch (kind) {
            case STALE -> "no-heartbeat";
            case SUSPECT -> "not-responding";
            case DRIVER_FAILS -> "gpu-driver-not-responding";
            case MEMORY_WORN -> "gpu-memory-faulty";
            case DRIVER_REPLACED -> "gpu-driver-replaced-restart-due";
            case RESTART_ADVISED -> "gpu-needs-a-restart-of-the-node";
            case RESET_ADVISED -> "gpu-needs-a-reset";
            case PEERS_ADVISED -> "gpu-needs-the-end-of-its-programs";
            case DRIVER_ERROR -> "gpu-error-xid-";
            case MEMORY_ERROR -> "gpu-memory-errors";
            case IDENTITY_COPIED -> "identity-used-twice";
            case NAME_TAKEN -> "name-used-twice";
            case HEAT -> "gpu-hot";
            case HOT -> "gpu-hot";
            case THROTTLED -> "gpu-throttled";
            case FILE_SYSTEM_HANGS -> "file-system-does-not-answer";
            case LINK_SLOW -> "network-port-slow";
            case HIDDEN_PROGRAMS -> "gpu-used-by-unlisted-programs";
            case DISK_FULL -> "disk-nearly-full";
            case INODES_LOW -> "disk-nearly-out-of-inodes";
            case RUN_STALLED -> "program-stands-still";
            case MODEL_ON_CPU -> "model-partly-on-the-cpu";
            default -> EnumWords.of(kind);
        };
    }

    private static String shared(List<NodeView> equal, List<NodeView> all) {
        Set<Label> common = new HashSet<>(labels(equal.getFirst()));
        equal.forEach(node -> common.retainAll(labels(node)));
        return common.stream()
                .filter(label -> all.stream().anyMatch(node -> !labels(node).contains(label)))
                .map(label -> label.name() + " " + label.value())
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static List<Label> labels(NodeView node) {
        return node.state().host().system().labels();
    }

    /** {@code "16 nodes"}. */
    public String text() {
        return nodes.size() + " nodes";
    }

    public String title() {
        return key.equals(REST) ? Labels.text("nodes.otherAlerts") : kind.title();
    }

    /** Class for the style sheet, as a row of one of the nodes has it. */
    public String level() {
        return kind.level().styleClass();
    }

    /** The names of all these nodes. */
    public String names() {
        return nodes.stream().map(NodeView::name).collect(Collectors.joining(", "));
    }
}
