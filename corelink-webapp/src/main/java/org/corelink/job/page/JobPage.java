package org.corelink.job.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.corelink.cluster.Cell;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Quantity;
import org.corelink.job.JobRecord;
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.Job.GpuKey;
import org.corelink.job.cluster.Job.JobGpu;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.KillCommands;
import org.corelink.job.cluster.Suspect;
import org.corelink.job.list.JobCells;
import org.corelink.job.list.JobEntries;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.list.JobUsage;
import org.corelink.job.run.JobOutput;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.ReaderZone;
import org.corelink.ui.page.node.NodePage;
import org.jspecify.annotations.Nullable;

/** A job: its result or progress, its charts and GPUs, the cause of a stall or failure, and the next step. */
@Named
@RequestScoped
public class JobPage {
    /** More rows make the page slow. The table of GPUs has all. */
    private static final int MOST_GPUS = 64;

    private static final int MOST_COMMANDS = 8;
    private static final long MIB_PER_GB = 1_024;

    /** A shorter job has too few samples. */
    private static final Duration SHORTEST_CHARTED = Duration.ofMinutes(1);

    /** The time of a stall hides the ticks within this share of the width. */
    private static final double STALL_ROOM = 0.17;

    private final String user;
    private final String program;
    private final boolean isOwn;
    private final ReaderZone zone;
    private final @Nullable JobStatus status;
    private final @Nullable JobRow line;
    private final JobUsage usage;
    private final @Nullable JobCells cells;
    private final boolean hasId;
    private final String reader;
    private final String waiting;
    private final String output;
    private final Instant now = Instant.now();
    private final JobHistory.Samples samples;

    @Inject
    public JobPage(Console console, HttpServletRequest request) {
        JobTracker tracker = console.get(JobTracker.class);
        hasId = request.getParameter("id") != null;
        program = Objects.requireNonNullElse(request.getParameter("program"), "");
        reader = Objects.requireNonNullElse(request.getRemoteUser(), "");
        zone = new ReaderZone(request);
        String id = Objects.requireNonNullElse(request.getParameter("id"), "");
        Predicate<JobPart> isOfUser = part -> part.record().labels().user().equals(request.getParameter("user"));
        status = tracker.all(JobPeriod.ALL.length(), part -> part.hasId(id)).stream()
                .filter(each -> each.job().hasId(id))
                .findFirst()
                .or(() -> JobRow.find(tracker.all(JobPeriod.ALL.length(), isOfUser).stream(), request::getParameter))
                .orElse(null);
        user = status == null
                ? Objects.requireNonNullElse(request.getParameter("user"), "")
                : status.job().user();
        isOwn = user.equals(reader);
        samples = status == null || !status.job().hasStarted()
                ? new JobHistory.Samples(now, now, Map.of())
                : console.get(JobHistory.class)
                        .of(keys(status), status.job().start(), Objects.requireNonNullElse(status.end(), now), now);
        line = status == null ? null : JobRow.of(status, console.get(EnergySource.class)::energy, zone, now);
        ClusterView view = console.view();
        waiting = status == null || status.state() != JobState.QUEUED
                ? ""
                : JobList.of(tracker, JobPeriod.HOUR, view, now).entries().stream()
                        .filter(entry -> entry.id().equals(status().job().id()) && entry.queue() != null)
                        .map(entry -> "Position " + entry.queue().position() + " in the queue. " + waitText(entry))
                        .findFirst()
                        .orElse("");
        output = visibleRecord()
                .map(job -> console.find(JobOutput.class)
                        .map(source -> source.of(job))
                        .filter(text -> !text.isEmpty())
                        .orElse(Objects.requireNonNull(job.command()).logEnd()))
                .orElse("");
        Optional<JobStatus> active = Optional.ofNullable(status)
                .filter(each -> !each.state().isOver() && each.job().hasStarted());
        usage = active.map(each -> JobUsage.of(view, each.job())).orElse(JobUsage.UNKNOWN);
        cells = active.map(each -> new JobEntries(view, now).of(each, null))
                .map(entry -> JobCells.of(entry, now))
                .orElse(null);
    }

    /** The owner's note names what the public reason leaves out, so it takes its place. */
    private String waitText(JobEntry entry) {
        return visibleRecord()
                .map(JobRecord::command)
                .map(JobRecord.JobCommand::note)
                .filter(note -> !note.isEmpty())
                .orElseGet(() -> entry.waitText(time -> String.valueOf(zone.localise(Quantity.time(time)))));
    }

    /** The record with the job's command, if this node has it and the reader may see it. */
    private Optional<JobRecord> visibleRecord() {
        return Stream.ofNullable(status)
                .flatMap(each -> each.job().parts().stream())
                .map(JobPart::record)
                .filter(job -> job.command() != null && maySee(job, reader))
                .findFirst();
    }

    /** Whether a user may see a job's command line and output. The admin role isn't enough. */
    static boolean maySee(JobRecord job, @Nullable String reader) {
        return "root".equals(reader)
                || (job.labels().user().equals(reader) && !job.labels().isUserGuessed());
    }

    /** Its GPUs, and those that it has lost and that are suspected. */
    private static List<GpuKey> keys(JobStatus status) {
        return Stream.concat(
                        status.suspects().stream()
                                .filter(each -> each.gpu() != null)
                                .map(each -> new GpuKey(each.node(), Objects.requireNonNull(each.gpu()))),
                        status.job().gpus().stream().map(JobGpu::key))
                .distinct()
                .toList();
    }

    /** Without a run in the address, the page of usage lists all. */
    public void answer() throws IOException {
        if (user.isEmpty() && !hasId) {
            FacesContext.getCurrentInstance().getExternalContext().redirect("usage");
        }
    }

    /** A queued job's position and reason; empty for others. */
    public String getWaiting() {
        return waiting;
    }

    public String getUser() {
        return user;
    }

    /** Whether the user is only a guess. */
    public boolean isUserGuessed() {
        return status != null && status.job().isUserGuessed();
    }

    public String getEncodedUser() {
        return URLEncoder.encode(user, StandardCharsets.UTF_8);
    }

    public String getEncodedProgram() {
        return URLEncoder.encode(status == null ? program : status.job().program(), StandardCharsets.UTF_8);
    }

    public String getProgram() {
        return status == null ? program : status.job().name();
    }

    /** Null if the job wasn't found. */
    public @Nullable JobRow getLine() {
        return line;
    }

    /** Null if the job wasn't found. */
    public @Nullable JobStatus getStatus() {
        return status;
    }

    /** Relative URL of this page, without the confirmation of Kill. */
    public String getLink() {
        return status().job().address();
    }

    public JobUsage getUsage() {
        return usage;
    }

    /** What a running job uses, by the keys of the labels. */
    public List<Map.Entry<String, String>> getResources() {
        return cells == null
                ? List.of()
                : shown(List.of(
                        Map.entry("util", cells.utilization()),
                        Map.entry("vram", cells.gpuMemory()),
                        Map.entry("cpu", usage.cpu().text()),
                        Map.entry("ram", usage.ram().text()),
                        Map.entry("cpuWait", usage.cpuWait().text()),
                        Map.entry("ioWait", usage.ioWait().text()),
                        Map.entry("io", usage.io().text())));
    }

    /** An idle GPU is the one zero that's worth showing. */
    private List<Map.Entry<String, String>> shown(List<Map.Entry<String, String>> figures) {
        return figures.stream()
                .filter(figure -> hasValue(figure.getValue()) || figure.equals(Map.entry("util", "0%")))
                .toList();
    }

    /** Whether a figure shows more than zero or unknown, after rounding. */
    public boolean hasValue(String figure) {
        return figure.chars().anyMatch(digit -> digit >= '1' && digit <= '9');
    }

    private JobStatus status() {
        return Objects.requireNonNull(status);
    }

    /** Utilization, GPU memory and power of its GPUs, as far as they are known. */
    public List<JobChart> getCharts() {
        if (!isCharted()) {
            return List.of();
        }
        Set<GpuKey> gpus = samples.gpus().keySet();
        List<@Nullable Integer> memory = samples.combined(gpus, GpuMetric.MEMORY_USED, false);
        return Stream.of(
                        JobChart.of(
                                "util",
                                samples.combined(gpus, GpuMetric.UTILIZATION, true),
                                100,
                                percent -> percent + "%"),
                        JobChart.of("vram", memory, JobChart.top(memory, MIB_PER_GB), mib -> mib / MIB_PER_GB + " GB"),
                        power(gpus))
                .filter(chart -> !chart.line().isEmpty())
                .toList();
    }

    public boolean isCharted() {
        Job job = status().job();
        return job.hasStarted()
                && Duration.between(job.start(), Objects.requireNonNullElse(status().end(), now))
                                .compareTo(SHORTEST_CHARTED)
                        >= 0;
    }

    private JobChart power(Collection<GpuKey> gpus) {
        List<@Nullable Integer> watts = samples.combined(gpus, GpuMetric.POWER, false);
        return JobChart.of("power", watts, JobChart.top(watts, 10), Quantity::watts);
    }

    /** How many nodes the charts leave out. */
    public int getUncharted() {
        return Math.max(0, status().job().hosts().size() - JobHistory.MAX_NODES);
    }

    /** What {@code --time} and {@code --share} mean for it now; empty without them. */
    public String getOptions() {
        Job job = status().job();
        return (JobEntries.timeLeft(job, now) + " "
                        + job.shareAdvice()
                                .orElse(
                                        job.options().isShared()
                                                ? "Up to " + job.options().share() + " jobs share its GPU."
                                                : ""))
                .strip();
    }

    /** Empty unless it went through a queue. */
    public String getWaited() {
        Duration waited = status().waited(now);
        return waited == null ? "" : JobCells.duration(waited);
    }

    /** Why a running job doesn't get on; empty if it does. */
    public String getProgress() {
        return JobEntries.progress(status(), now).orElse("");
    }

    /** A finished job's totals, by the keys of their labels; empty if it was never measured. */
    public List<Map.Entry<String, String>> getSummary() {
        JobSummary summary = status().job().summary();
        return summary.seconds() == 0
                ? List.of()
                : shown(List.of(
                        Map.entry("util", known(summary.utilizationPercent(), percent -> Math.round(percent) + "%")),
                        Map.entry("vram", known(summary.peakGpuMemoryMiB(), JobUsage::memory)),
                        Map.entry("ram", known(summary.peakRamMiB(), JobUsage::memory)),
                        Map.entry(
                                "throttled",
                                known(
                                        summary.throttledSeconds(),
                                        seconds -> JobCells.duration(Duration.ofSeconds(seconds))))));
    }

    private static <T> String known(@Nullable T value, Function<T, String> format) {
        return value == null ? Cell.UNKNOWN.text() : format.apply(value);
    }

    /** Only on the job's own node, for its owner and root; null otherwise. */
    public JobRecord.@Nullable JobCommand getCommand() {
        return visibleRecord().map(JobRecord::command).orElse(null);
    }

    /** The end of its log, for the same readers; empty otherwise. */
    public String getOutput() {
        return output;
    }

    /** The sum of its GPUs now; empty if unknown. */
    public String getWatts() {
        List<Integer> known = status().job().gpus().stream()
                .map(JobGpu::watts)
                .filter(Objects::nonNull)
                .toList();
        return known.isEmpty()
                ? Cell.UNKNOWN.text()
                : Quantity.watts(known.stream().mapToLong(Integer::longValue).sum());
    }

    private TimeAxis axis() {
        return new TimeAxis(samples.start(), samples.end());
    }

    /** Null unless it is stalled. */
    public TimeAxis.@Nullable Mark getStop() {
        Instant stop = status().stalledSince();
        return stop == null ? null : axis().mark(stop, String.valueOf(zone.localise(Quantity.time(stop))));
    }

    public List<TimeAxis.Mark> getTicks() {
        TimeAxis.Mark stop = getStop();
        return axis().ticks(zone.zone()).stream()
                .filter(tick -> stop == null || Math.abs(tick.share() - stop.share()) > STALL_ROOM)
                .toList();
    }

    /** Whether the exits of its workers say no more than its result does. */
    public boolean isExplainedByResult() {
        JobStatus job = status();
        return job.job().gpus().size() <= 1
                && job.exit() instanceof ExitReason.Code code
                && job.job().parts().stream()
                        .flatMap(part -> part.record().processes().exits().stream())
                        .allMatch(exit -> exit.reason().equals(code));
    }

    /** The commands for a detached job that the reader can use, by the keys of their labels. */
    public List<Map.Entry<String, String>> getJobCommands() {
        Job job = status().job();
        if (!job.isDetached() || !maySee(job.parts().getFirst().record(), reader)) {
            return List.of();
        }
        String id = ShellWord.of(job.shortId());
        Map.Entry<String, String> logs = Map.entry("read", "corelink logs " + id);
        return isOwn && job.stored() != null && status().state().isOver()
                ? List.of(logs, Map.entry("rerun", "corelink rerun " + id))
                : List.of(logs);
    }

    /** Commands that end it, for its user, while it stands still. */
    public List<String> getCommands() {
        return isOwn && !status().job().isUserGuessed() && status().isStalled()
                ? KillCommands.commands(status().job()).stream()
                        .limit(MOST_COMMANDS)
                        .toList()
                : List.of();
    }

    /**
     * A GPU of the run in text.
     *
     * @param link its part of the page of the node
     * @param isCause whether it may stop the run, or has made it fail
     */
    public record GpuLine(
            String link, String place, boolean isCause, JobChart plot, String utilization, String power) {}

    /** Its GPUs, those first that may stop it. */
    public List<GpuLine> getGpus() {
        List<GpuKey> causes = status().suspects().stream()
                .filter(suspect -> suspect.gpu() != null)
                .map(suspect -> new GpuKey(suspect.node(), Objects.requireNonNull(suspect.gpu())))
                .toList();
        return Stream.concat(
                        status().suspects().stream()
                                .filter(suspect -> suspect.gpu() != null)
                                .map(this::cause),
                        status().job().gpus().stream()
                                .filter(gpu -> !causes.contains(gpu.key()))
                                .map(gpu -> line(gpu.key(), gpu.host(), false, gpu)))
                .limit(MOST_GPUS)
                .toList();
    }

    private GpuLine cause(Suspect suspect) {
        GpuKey key = new GpuKey(suspect.node(), Objects.requireNonNull(suspect.gpu()));
        JobGpu running = status().job().gpus().stream()
                .filter(gpu -> gpu.key().equals(key))
                .findFirst()
                .orElse(null);
        return line(key, suspect.host(), true, running);
    }

    private GpuLine line(GpuKey key, String host, boolean isCause, @Nullable JobGpu running) {
        return new GpuLine(
                NodePage.address(key.node(), key.gpu()),
                host + ", GPU " + key.gpu(),
                isCause,
                power(List.of(key)),
                running == null ? Cell.NONE.text() : text(running.utilization(), "%"),
                running == null ? Cell.NONE.text() : text(running.watts(), " W"));
    }

    private static String text(@Nullable Integer value, String unit) {
        return value == null ? Cell.UNKNOWN.text() : value + unit;
    }

    /** The number of GPUs without a row. */
    public int getMore() {
        return Math.max(0, status().job().gpus().size() - MOST_GPUS);
    }
}
