package org.corelink.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.owner.Pods;
import org.corelink.node.usage.UserUsage;
import org.jspecify.annotations.Nullable;

/**
 * Who uses the GPUs of the cluster.
 *
 * @param people the most GPUs first, then the highest usage
 * @param nodes number of nodes that are alive
 * @param publishing how many of them publish the GPU time of their users
 * @param gone nodes that published it in the last 7 days: their last values are included
 */
public record People(List<Person> people, int nodes, int publishing, List<NodeView> gone) {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration WEEK = Duration.ofDays(7);

    private static final Comparator<Person> ORDER = Comparator.comparingInt(Person::gpus)
            .thenComparingLong(
                    person -> person.usage() == null ? 0 : person.usage().week())
            .reversed()
            .thenComparing(Person::name);

    public People {
        people = List.copyOf(people);
        gone = List.copyOf(gone);
    }

    /**
     * A user of GPUs.
     *
     * @param name of the account, or the namespace of pods: {@code "training/"}
     * @param gpus number of GPUs on which processes of the user run now
     * @param memoryMiB GPU memory of these processes; null if unknown
     * @param usage GPU time on all nodes; null if no node publishes it
     * @param isOutdated whether {@code usage} includes the last values of a node that is gone
     * @param nodes with processes of the user, now or in the last 7 days
     * @param guessedGpus on how many of the {@code gpus} the user of all those processes is only a guess
     */
    public record Person(
            String name,
            int gpus,
            @Nullable Long memoryMiB,
            @Nullable UserUsage usage,
            boolean isOutdated,
            List<NodeView> nodes,
            int guessedGpus) {
        public Person {
            nodes = List.copyOf(nodes);
        }
    }

    public static People of(ClusterView view, Instant now) {
        List<NodeView> alive = view.nodes().stream().filter(NodeView::isAlive).toList();
        List<NodeView> gone = view.nodes().stream()
                .filter(node -> !node.isAlive() && !usage(node, now).isEmpty())
                .toList();
        Map<String, Collected> all = new TreeMap<>();
        for (NodeView node : view.nodes()) {
            usage(node, now)
                    .forEach(usage ->
                            all.computeIfAbsent(usage.user(), Collected::new).add(node, usage));
            if (node.isAlive()) {
                Row.of(node)
                        .forEach(row -> row.accounts()
                                .forEach(user -> all.computeIfAbsent(user, Collected::new)
                                        .add(row)));
            }
        }
        return new People(
                all.values().stream().map(Collected::person).sorted(ORDER).toList(),
                alive.size(),
                (int) alive.stream()
                        .filter(node -> node.state().host().usage() != null)
                        .count(),
                gone);
    }

    /** The usage of a node as it publishes it, or has published it last; empty if that is older than the period. */
    public static List<UserUsage> usage(NodeView node, Instant now) {
        List<UserUsage> published =
                Objects.requireNonNullElse(node.state().host().usage(), List.of());
        Instant since = node.since();
        if (node.isAlive()) {
            return published;
        }
        if (since == null || since.plus(WEEK).isBefore(now)) {
            return List.of();
        }
        return since.plus(DAY).isBefore(now)
                ? published.stream().map(UserUsage::withoutDay).toList()
                : published;
    }

    /** What all nodes publish about a user. */
    private static final class Collected {
        private final String name;
        private final List<NodeView> nodes = new ArrayList<>();
        private int gpus;
        private int guessedGpus;
        private @Nullable Long memoryMiB;
        private @Nullable UserUsage usage;
        private boolean isOutdated;

        private Collected(String name) {
            this.name = name;
        }

        private void add(NodeView node, UserUsage more) {
            usage = usage == null ? more : usage.plus(more);
            isOutdated |= !node.isAlive();
            nodes.add(node);
        }

        private void add(Row row) {
            gpus++;
            boolean isCertain = false;
            for (GpuProcess process : row.reading().jobs().toList()) {
                Integer memory = process.memoryMiB();
                String user = process.owner().user();
                boolean isOwn = user != null && name.equals(Pods.account(user));
                isCertain |= isOwn && !process.owner().isGuess();
                if (isOwn && memory != null) {
                    memoryMiB = memory + (memoryMiB == null ? 0 : memoryMiB);
                }
            }
            guessedGpus += isCertain ? 0 : 1;
            if (nodes.isEmpty() || !nodes.getLast().id().equals(row.node().id())) {
                nodes.add(row.node());
            }
        }

        private Person person() {
            return new Person(name, gpus, memoryMiB, usage, isOutdated, nodes, guessedGpus);
        }
    }
}
