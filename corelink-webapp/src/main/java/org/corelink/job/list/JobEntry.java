package org.corelink.job.list;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobResult;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.jspecify.annotations.Nullable;

/**
 * A row of the job list: a job, queued commands, or a reservation.
 *
 * @param id identifies the row while it is listed
 * @param user empty if unknown
 * @param name the script, the queued command, or the note of a reservation; empty if there is none
 * @param link relative URL of the job's page, or else of its node's
 * @param gpus how many it uses, needs or reserves; null if unknown
 * @param start when it started or was queued, or when a future reservation starts; null otherwise
 * @param end when it finished, or when a reservation expires; null otherwise
 * @param detail why it is stalled or slow, or how it ended; may be empty
 * @param queue null unless it is queued
 * @param status null unless it is a job that this server tracks
 */
public record JobEntry(
        String id,
        State state,
        String user,
        boolean isUserGuessed,
        String name,
        String link,
        List<Place> places,
        @Nullable Integer gpus,
        @Nullable Instant start,
        @Nullable Instant end,
        Metrics metrics,
        String detail,
        @Nullable QueueSlot queue,
        Facts facts,
        @Nullable JobStatus status) {
    private static final int MAX_NAMED_NODES = 2;

    /** In the order of the list. */
    public enum State {
        STALLED,
        UNKNOWN,
        RUNNING,
        QUEUED,
        RESERVED,
        /** A scheduler holds the GPUs for a job that has no process on them. */
        ALLOCATED,
        FAILED,
        STOPPED,
        FINISHED;

        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** The state under which it is counted and filtered. */
        public State group() {
            return switch (this) {
                case UNKNOWN -> RUNNING;
                case ALLOCATED -> RESERVED;
                case FAILED, STOPPED -> FINISHED;
                default -> this;
            };
        }

        /** Whether it has processes that use resources. */
        public boolean isActive() {
            return this == STALLED || group() == RUNNING;
        }
    }

    /** The GPUs on one node. Queued commands have none yet. */
    public record Place(NodeId node, String host, List<Integer> gpus) {
        /** {@code "0,1"}. */
        public String gpuList() {
            return gpus.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
    }

    /** Null is unknown. */
    public record Metrics(
            @Nullable Integer utilizationPercent,
            @Nullable Long gpuMemoryBytes,
            @Nullable Double cpuCores,
            @Nullable Long ramBytes) {
        static final Metrics NONE = new Metrics(null, null, null, null);
    }

    /** What only a job's record or a reservation tells.
     *
     * @param shortId such as {@code ws2/17}; empty for none
     * @param waitedSeconds for GPUs, until it started or ended; null if unknown, or while it is queued
     * @param allocation null unless it is a running job of {@code corelink run} that holds its GPUs
     * @param isFirm whether it is a firm reservation that has yet to start
     */
    public record Facts(
            String shortId,
            @Nullable Long waitedSeconds,
            boolean isResultUnknown,
            boolean isSuspended,
            @Nullable Allocation allocation,
            boolean isFirm) {
        public static final Facts NONE = new Facts("", null, false, false, null, false);
        static final Facts FIRM = new Facts("", null, false, false, null, true);
    }

    /**
     * The hold that {@code corelink run} has on a job's GPUs.
     *
     * @param end from {@code --for} or {@code --until}; null without a limit
     * @param isUnused whether no process is on the GPUs; null if their processes are unknown
     */
    public record Allocation(
            @Nullable Instant end, @Nullable Boolean isUnused) {}

    public JobEntry with(JobStatus other) {
        return new JobEntry(
                id,
                state,
                user,
                isUserGuessed,
                name,
                link,
                places,
                gpus,
                start,
                end,
                metrics,
                detail,
                queue,
                facts,
                other);
    }

    /** The part that names its job; empty unless this server tracks it. */
    public Optional<JobPart> firstPart() {
        return Optional.ofNullable(status).map(known -> known.job().parts().getFirst());
    }

    /** Whether {@code corelink run} holds GPUs for it that no process uses. */
    public boolean isAllocatedRun() {
        return facts.allocation != null && Boolean.TRUE.equals(facts.allocation.isUnused);
    }

    /** Whether it was queued when its node went offline. It has no GPUs, unlike other jobs whose state is unknown. */
    public boolean isQueuedOffline() {
        return state == State.UNKNOWN
                && places.stream().allMatch(place -> place.gpus().isEmpty());
    }

    /** The state under which it is counted and filtered. */
    public State group() {
        return isQueuedOffline() ? State.QUEUED : state.group();
    }

    /** Whether a tab or search for that state lists it. Failed jobs are also finished. */
    public boolean isIn(State filter) {
        return state == filter || group() == filter;
    }

    /** See {@link JobResult#isLost}. */
    public boolean isLost() {
        JobResult result = status == null ? null : status.result();
        return result != null && result.isLost();
    }

    /** So many equal commands, starting at this position in the queue. */
    public record QueueSlot(int position, int count) {}

    /** How long it has run or been queued; null for a reservation, or if unknown. */
    public @Nullable Duration runtime(Instant now) {
        if (start == null || state.group() == State.RESERVED) {
            return null;
        }
        Duration runtime = Duration.between(start, Objects.requireNonNullElse(end, now));
        return runtime.isNegative() ? Duration.ZERO : runtime;
    }

    /** How long it waited or has waited for GPUs; null if unknown. */
    public @Nullable Duration waited(Instant now) {
        return group() == State.QUEUED
                ? runtime(now)
                : facts.waitedSeconds == null ? null : Duration.ofSeconds(facts.waitedSeconds);
    }

    /** {@code "running"}, {@code "ended"} for an unknown result, {@code "queued #2"} or {@code "queued #2-5"}. */
    public String stateText() {
        if (queue == null) {
            return facts.isResultUnknown
                    ? "ended"
                    : facts.isSuspended && state == State.RUNNING ? "suspended" : state.key();
        }
        return state.key() + " #" + queue.position()
                + (queue.count() == 1 ? "" : "-" + (queue.position() + queue.count() - 1));
    }

    /** The same for people. Scripts have always read {@code "finished"}, also if the job's script has hidden a crash. */
    public String shownState() {
        return state != State.FINISHED || facts.isResultUnknown
                ? stateText()
                : status != null && status.hasFailed() ? State.FAILED.key() : "succeeded";
    }

    /** {@code "ws1:0-3,6"}, {@code "ws1,ws2"} or {@code "ws1 +7"}. */
    public String placeText() {
        if (places.size() == 1) {
            Place place = places.getFirst();
            return place.host() + (place.gpus().isEmpty() ? "" : ":" + ranges(place.gpus()));
        }
        return places.size() <= MAX_NAMED_NODES
                ? places.stream().map(Place::host).collect(Collectors.joining(","))
                : places.getFirst().host() + " +" + (places.size() - 1);
    }

    private static String ranges(List<Integer> sorted) {
        StringBuilder text = new StringBuilder();
        for (int first = 0, last = 0; first < sorted.size(); first = ++last) {
            while (last + 1 < sorted.size() && sorted.get(last + 1) == sorted.get(last) + 1) {
                last++;
            }
            text.append(first == 0 ? "" : ",").append(sorted.get(first));
            text.append(last == first ? "" : "-" + sorted.get(last));
        }
        return text.toString();
    }

    /** The detail, after the period of a reservation or the time at which a job ended. */
    public String describe(Function<Instant, String> clock) {
        return Stream.of(times(clock), detail).filter(text -> !text.isEmpty()).collect(Collectors.joining(" "));
    }

    /** Why it is queued, even if that is only because of other jobs; empty if it isn't, or if that is unknown. */
    public String waitText(Function<Instant, String> clock) {
        return state != State.QUEUED || status == null
                ? ""
                : detail.isEmpty() ? status.job().describeWait() : describe(clock);
    }

    /** That period or time; empty for none. */
    public String times(Function<Instant, String> clock) {
        if (end == null) {
            return Optional.ofNullable(status)
                    .flatMap(known -> known.job().waitReason())
                    .map(reason -> reason.describePeriod(clock))
                    .orElse("");
        }
        return state.group() == State.RESERVED
                ? (start == null ? "Until " : "From " + clock.apply(start) + " until ") + clock.apply(end) + "."
                : "Ended " + clock.apply(end) + (facts.isResultUnknown ? ", result unknown." : ".");
    }

    /** The number of jobs that it stands for: one, or each command of a node's queue. */
    public int count() {
        return queue == null ? 1 : queue.count();
    }

    public boolean isOf(@Nullable String reader) {
        return !user.isEmpty() && user.equals(reader);
    }
}
