package org.corelink.job.list;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.SearchedJob;
import org.corelink.cluster.search.SearchedJob.Measure;
import org.corelink.gossip.NodeId;
import org.corelink.job.FailureCause;
import org.corelink.job.JobFindings;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.SweepIndex;
import org.corelink.job.list.JobEntry.Place;
import org.corelink.shared.EnumWords;
import org.jspecify.annotations.Nullable;

/** A row of the job list as a search sees it. */
public record ListedJob(JobEntry entry, Map<NodeId, NodeView> nodes, Instant now, SweepIndex sweeps)
        implements SearchedJob {

    private static final double MIB = 1 << 20;

    /** For a search without whole sweeps. */
    public ListedJob(JobEntry entry, Map<NodeId, NodeView> nodes, Instant now) {
        this(entry, nodes, now, new SweepIndex(Stream.empty()));
    }

    @Override
    public boolean isInWholeSweep(String id) {
        return sweeps.sweepOf(entry.id()).filter(sweeps.named(id)::contains).isPresent();
    }

    @Override
    public String user() {
        return entry.user();
    }

    @Override
    public String name() {
        return entry.name();
    }

    @Override
    public String shortId() {
        return entry.facts().shortId();
    }

    @Override
    public boolean hasShortId(String id) {
        return entry.status() != null && entry.status().job().hasId(id);
    }

    @Override
    public Stream<String> otherNames() {
        return Stream.ofNullable(entry.status())
                .flatMap(
                        status -> Stream.of(status.job().program(), status.job().jobId()));
    }

    @Override
    public Stream<String> hosts() {
        return entry.places().stream().map(Place::host);
    }

    @Override
    public boolean hasArgument(String text) {
        return entry.status() != null
                && JobArguments.has(entry.status().job().parts().getFirst().record(), text);
    }

    @Override
    public String sweep() {
        return entry.status() == null ? "" : entry.status().job().sweep();
    }

    @Override
    public Stream<String> causes() {
        JobStatus status = entry.status();
        return status == null || status.result() == null
                ? Stream.empty()
                : Stream.of(
                                Optional.of(status.result().describe()),
                                        status.failureCause().map(cause -> EnumWords.of(cause.kind())),
                                status.failureCause().or(status::loggedError).map(FailureCause::describe),
                                        status.hiddenCrash().map(JobFindings.Crash::describe))
                        .flatMap(Optional::stream);
    }

    @Override
    public Stream<Row> rows() {
        return entry.places().stream()
                .flatMap(place -> Stream.ofNullable(nodes.get(place.node()))
                        .flatMap(node -> Stream.concat(
                                node.state().gpus().stream()
                                        .filter(gpu -> place.gpus().contains(gpu.index()))
                                        .map(gpu -> new Row(node, gpu)),
                                place.gpus().isEmpty() ? Stream.of(new Row(node, null)) : Stream.empty())));
    }

    @Override
    public boolean isIn(String state) {
        return entry.state().key().equals(state)
                || entry.group().key().equals(state)
                || entry.stateText().equals(state)
                || (state.equals("succeeded") && entry.shownState().equals(state))
                || (state.equals("crashed")
                        && entry.status() != null
                        && entry.status().hiddenCrash().isPresent())
                || (state.equals("lost") && entry.isLost())
                || (entry.isAllocatedRun() && JobEntry.State.ALLOCATED.key().equals(state));
    }

    @Override
    public @Nullable Double measure(Measure measure) {
        Number value = switch (measure) {
            case GPUS -> entry.gpus();
            case UTIL -> entry.metrics().utilizationPercent();
            case VRAM -> entry.metrics().gpuMemoryBytes();
            case CPU -> entry.metrics().cpuCores();
            case RAM -> entry.metrics().ramBytes();
            case RUNTIME -> seconds(entry.group() == JobEntry.State.QUEUED ? null : entry.runtime(now));
            case WAITED -> seconds(entry.waited(now));
        };
        return value == null
                ? null
                : (Double) (value.doubleValue() / (measure == Measure.VRAM || measure == Measure.RAM ? MIB : 1));
    }

    private static @Nullable Long seconds(@Nullable Duration duration) {
        return duration == null ? null : (Long) duration.toSeconds();
    }
}
