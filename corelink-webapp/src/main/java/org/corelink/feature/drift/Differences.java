package org.corelink.feature.drift;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.gossip.NodeId;
import org.corelink.node.Detail;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.shared.files.StateFile;
import org.corelink.ui.Feature;
import org.corelink.ui.api.Route;
import org.corelink.ui.manager.AdminCommand;
import org.jspecify.annotations.Nullable;

/** Compares nodes and cards once a minute, and lists those that differ from their equals. One thread looks, any thread may ask. */
public final class Differences implements Feature {
    private static final long STEP = Duration.ofMinutes(1).toNanos();
    private static final int MAX_BYTES = 1024 * 1024;

    private final Course course;
    private final StateFile file;
    private final SlowGpus slowGpus = new SlowGpus();
    private volatile Set<String> accepted;
    private volatile List<Difference> differences = List.of();
    private long lookedNanos;

    /** The newest values of a metric, the oldest first. */
    @FunctionalInterface
    public interface Course {
        List<@Nullable Integer> recent(NodeId node, int gpu, GpuMetric metric, int count);
    }

    /**
     * No comparison yet.
     *
     * @param data the data folder of the console
     * @param course readings of the last ten minutes
     */
    public Differences(Path data, Course course) {
        this.course = course;
        file = new StateFile(
                data.resolve("accepted-differences"),
                MAX_BYTES,
                "accepted drift will be flagged again after a restart");
        accepted = Set.copyOf(file.read().lines().toList());
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.json("/api/v1/differences", call -> call.answer(DifferenceJson.of(differences()))));
    }

    @Override
    public List<AdminCommand> commands() {
        return List.of(new AcceptCommand(this).command());
    }

    @Override
    public void look(ClusterView view, Moment now) {
        if (lookedNanos == 0 || now.nanos() - lookedNanos >= STEP) {
            lookedNanos = now.nanos();
            slowGpus.update(view);
            differences = Stream.concat(EqualCards.differences(view, course), UsualValues.differences(view))
                    .sorted(Comparator.comparing(Difference::trait).thenComparing(Difference::host))
                    .toList();
        }
    }

    /** What differs; what an administrator has accepted comes last. */
    public List<Difference> differences() {
        return differences.stream()
                .map(difference -> difference.accepted(accepted.contains(difference.key())))
                .sorted(Comparator.comparing(Difference::accepted))
                .toList();
    }

    /** Accepts a difference with this key, or takes that back. Returns whether this is stored. */
    public synchronized boolean accept(String key, boolean isAccepted) {
        Set<String> next = new TreeSet<>(accepted);
        if (isAccepted) {
            next.add(key);
        } else {
            next.remove(key);
        }
        accepted = Set.copyOf(next);
        return file.write(String.join("\n", next));
    }

    @Override
    public Stream<FoundProblem> problems() {
        Stream<FoundProblem> outliers = differences().stream()
                .filter(difference -> difference.trait().isMeasured() && !difference.accepted())
                .map(Differences::problem);
        return Stream.concat(outliers, slowGpus.problems());
    }

    private static FoundProblem problem(Difference card) {
        Detail.Outlier.Metric metric = switch (card.trait()) {
            case IDLE_TEMPERATURE -> Detail.Outlier.Metric.IDLE_TEMPERATURE;
            case IDLE_POWER -> Detail.Outlier.Metric.IDLE_POWER;
            default -> Detail.Outlier.Metric.LOAD_TEMPERATURE;
        };
        Detail outlier = new Detail.Outlier(metric, card.value(), card.usual(), card.others());
        return new FoundProblem(
                card.node(), new Problem(ProblemKind.CARD_DIFFERS, card.gpus().getFirst(), null, outlier, card.host()));
    }
}
