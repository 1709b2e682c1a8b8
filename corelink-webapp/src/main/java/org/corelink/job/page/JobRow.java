package org.corelink.job.page;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.history.metric.HistoryPeriod;
import org.corelink.cluster.history.metric.StoredReadings.GpuEnergy;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.Job.GpuKey;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.Suspect;
import org.corelink.job.list.JobCells;
import org.corelink.ui.page.ReaderZone;
import org.corelink.ui.page.node.NodePage;
import org.jspecify.annotations.Nullable;

/**
 * A run in text.
 *
 * @param address of its page
 * @param since when it started
 * @param energy as measured. Without a summary, that of its whole GPUs according to the history
 * @param state {@code queued}, {@code working}, {@code suspended}, {@code stalled}, {@code unknown}, {@code ended}, {@code resultless},
 *     {@code stopped} or {@code failed}
 * @param changed when it stalled or ended; empty if it works
 * @param length how long it took, or has taken
 * @param waiting number of GPUs that wait, of all
 * @param place of its only GPU; empty for several
 * @param advice what may stop it or has made it fail, the most likely first
 */
public record JobRow(
        String program,
        String job,
        String address,
        String since,
        int gpus,
        List<String> nodes,
        String utilization,
        String energy,
        String state,
        String changed,
        String length,
        String waiting,
        String place,
        List<Advice> advice) {
    private static final int MOST_ADVICE = 5;
    private static final int MOST_NODES = 3;
    private static final Duration SAME_START = Duration.ofMinutes(5);

    public boolean isRunning() {
        return state.equals("working")
                || state.equals("suspended")
                || state.equals("stalled")
                || state.equals("unknown");
    }

    /** {@code "ws1 GPU 3"}, {@code "ws1, ws2"}, or {@code "8 nodes"}. */
    public String nodeText() {
        return !place.isEmpty()
                ? place
                : nodes.size() <= MOST_NODES ? String.join(", ", nodes) : nodes.size() + " nodes";
    }

    /**
     * A place to look at.
     *
     * @param link page of the node, with its GPU
     * @param place {@code "ws5, GPU 3"}
     * @param rank what kind of reason it is, in the keys of the next steps
     */
    public record Advice(String link, String place, String evidence, String rank) {}

    public static JobRow of(
            JobStatus status, Function<HistoryPeriod, List<GpuEnergy>> energies, ReaderZone zone, Instant now) {
        Job run = status.job();
        Instant end = status.end();
        Instant changed = end == null ? status.stalledSince() : end;
        Integer utilization = run.utilization();
        return new JobRow(
                run.name(),
                run.slurmLabel(),
                run.address(),
                time(run.start(), zone),
                run.gpuCount(),
                run.hosts(),
                utilization == null ? Cell.UNKNOWN.text() : utilization + "%",
                energy(run, energies, Objects.requireNonNullElse(end, now)),
                state(status),
                changed == null ? "" : time(changed, zone),
                run.hasStarted()
                        ? JobCells.duration(
                                end == null ? Duration.between(run.start(), now).abs() : status.duration())
                        : Cell.NONE.text(),
                status.progress().waiting() + " of " + status.progress().all(),
                run.gpus().size() == 1
                        ? run.gpus().getFirst().host() + " GPU "
                                + run.gpus().getFirst().key().gpu()
                        : "",
                status.suspects().stream()
                        .limit(MOST_ADVICE)
                        .map(suspect -> new Advice(
                                NodePage.address(suspect.node(), suspect.gpu()),
                                suspect.place(),
                                end == null ? evidence(suspect, zone) : suspect.evidence(),
                                suspect.rank().name()))
                        .toList());
    }

    /** Whether its user should look at it. */
    public static boolean isWrong(JobStatus status) {
        return status.isStalled() || status.failure().isPresent();
    }

    private static String state(JobStatus status) {
        return switch (status.state()) {
            case RUNNING -> status.job().isSuspended() ? "suspended" : "working";
            case FINISHED -> status.isResultUnknown() ? "resultless" : status.hasFailed() ? "failed" : "ended";
            default -> status.state().key();
        };
    }

    private static String evidence(Suspect suspect, ReaderZone zone) {
        String from = suspect.rank() == Suspect.Rank.PROCESS_ENDED ? ", at " : ", since ";
        return suspect.evidence() + (suspect.since() == null ? "" : from + time(suspect.since(), zone));
    }

    private static String time(Instant time, ReaderZone zone) {
        return String.valueOf(zone.localise(Quantity.time(time)));
    }

    private static String energy(Job run, Function<HistoryPeriod, List<GpuEnergy>> energies, Instant end) {
        Double measured = run.summary().energyWattHours();
        if (measured != null) {
            return Quantity.energy(measured / 1_000);
        }
        if (!run.hasStarted()
                || run.options().isShared()
                || run.start().plus(Duration.ofMinutes(1)).isAfter(end)) {
            return Cell.NONE.text();
        }
        Set<GpuKey> used = run.gpus().stream().map(Job.JobGpu::key).collect(Collectors.toSet());
        return Quantity.energy(energies.apply(HistoryPeriod.of(run.start(), end, HistoryPeriod.MOST_POINTS)).stream()
                .filter(gpu -> used.contains(new GpuKey(gpu.node(), gpu.gpu())))
                .mapToDouble(GpuEnergy::kilowattHours)
                .sum());
    }

    /**
     * Finds the run of an address. Consoles disagree a little about its start, and former addresses have no job.
     *
     * @param parameters of the address; null for a missing one
     */
    static Optional<JobStatus> find(Stream<JobStatus> runs, Function<String, @Nullable String> parameters) {
        Instant start = start(parameters.apply("since"));
        String job = Objects.requireNonNullElse(parameters.apply("job"), "");
        String number = Objects.requireNonNullElse(parameters.apply("run"), "");
        String id = Objects.requireNonNullElse(parameters.apply("id"), "");
        List<JobStatus> all = runs.toList();
        Optional<JobStatus> exact =
                all.stream().filter(each -> each.job().hasId(id)).findFirst();
        return exact.or(() -> all.stream()
                .filter(each -> each.job().user().equals(parameters.apply("user")))
                .filter(each -> each.job().matches(parameters.apply("program"), number))
                .filter(each -> job.isEmpty() || each.job().slurmLabel().equals(job))
                .filter(each -> start == null || distance(each, start).compareTo(SAME_START) <= 0)
                .min(Comparator.comparing(each -> start == null ? Duration.ZERO : distance(each, start))));
    }

    private static Duration distance(JobStatus status, Instant start) {
        return Duration.between(start, status.job().start()).abs();
    }

    private static @Nullable Instant start(@Nullable String text) {
        try {
            return text == null ? null : OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            return null;
        }
    }
}
