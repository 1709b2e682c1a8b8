package org.corelink.job.command;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.cluster.Quantity;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.JobSummary;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.list.JobEntry;
import org.corelink.shared.text.TypedDuration;
import org.corelink.ui.table.CellText;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.TerminalTime;
import org.jspecify.annotations.Nullable;

/** The output of {@code corelink jobs ID}. */
final class JobDetail {
    private static final int LABEL_WIDTH = 11;

    /** The start of the line with the command. */
    static final String COMMAND = "Command    ";

    private final List<String> lines = new ArrayList<>();

    private JobDetail() {}

    /** {@code "ws2/17 (train.py) failed: exit code 1"}. */
    static String outcome(JobEntry entry, ClientTerminal terminal) {
        JobStatus status = Objects.requireNonNull(entry.status());
        String result = entry.facts().isResultUnknown() ? "result unknown" : status.resultText();
        // Scripts read the line of a success as it has always been.
        result = terminal.columns().isEmpty() && status.loggedError().isPresent()
                ? Objects.requireNonNull(status.result()).describe()
                : result;
        return StyledLine.printable(entry.facts().shortId() + " (" + entry.name() + ") "
                + (terminal.columns().isPresent() ? entry.shownState() : entry.stateText())
                + ((status.hiddenCrash().isPresent() && terminal.columns().isEmpty()) || result.isEmpty()
                        ? status.findingsText()
                        : ": " + result));
    }

    /** {@code command} is empty if the reader may not see it. {@code sweep} is the search for its sweep, or empty. */
    static List<String> lines(
            JobEntry entry, Optional<JobCommand> command, String sweep, ClientTerminal terminal, Instant now) {
        TerminalTime time = new TerminalTime(now, terminal.zone());
        JobStatus status = Objects.requireNonNull(entry.status());
        Job job = status.job();
        JobDetail detail = new JobDetail();
        detail.lines.add(outcome(entry, terminal));
        detail.add("User", entry.user() + (entry.isUserGuessed() ? " (a guess)" : ""));
        detail.add("Slurm job", job.jobId());
        detail.add(
                "GPUs",
                job.gpus().isEmpty()
                        ? job.gpuCount() + " on " + entry.placeText()
                        : entry.places().stream()
                                .map(place -> place.host() + ":" + place.gpuList())
                                .collect(Collectors.joining(" ")));
        detail.add(
                "Submitted",
                job.wasQueued() ? time.format(job.submitted()) + after(", waited ", status.waited(time.now())) : "");
        detail.add(
                "Started",
                job.hasStarted()
                        ? time.format(job.start())
                                + after(
                                        status.state().isOver() ? ", ran for " : ", running for ",
                                        entry.runtime(time.now()))
                        : "");
        Optional.ofNullable(job.options().timeLimit())
                .ifPresent(limit -> detail.add("Time limit", TypedDuration.text(limit)));
        detail.add(
                "Sharing", job.options().isShared() ? "up to " + job.options().share() + " jobs per GPU" : "");
        Optional.ofNullable(job.options().maxRunning())
                .ifPresent(limit -> detail.add("At a time", "up to " + limit.jobs() + " of its sweep on its node"));
        detail.add("Ended", entry.end() == null ? "" : time.format(entry.end()));
        detail.add(
                "Diagnosis",
                status.state().isOver()
                        ? diagnosis(status)
                        : entry.state() == JobEntry.State.QUEUED ? entry.waitText(time::format) : entry.detail());
        status.conflicts()
                .forEach(conflict ->
                        detail.add("Warning", status.state().isOver() ? conflict.explain() : conflict.advice()));
        detail.add("Usage", usage(entry, job.summary()));
        detail.add(
                "PIDs",
                job.parts().stream()
                        .filter(part -> !job.pids(part.node()).isEmpty())
                        .map(part -> (job.parts().size() > 1 ? part.host() + ": " : "")
                                + job.pids(part.node()).stream()
                                        .map(String::valueOf)
                                        .collect(Collectors.joining(" ")))
                        .distinct()
                        .collect(Collectors.joining(", ")));
        JobLabels.Stored stored = job.stored();
        if (stored != null) {
            detail.add("Sweep", sweep);
            detail.add("Rerun of", stored.rerunOf());
            detail.add("Rerun as", stored.rerunAs());
        }
        command.ifPresent(known -> {
            detail.add("Note", known.note());
            detail.add(COMMAND.strip(), known.line());
            detail.add("Settings", known.settings());
            detail.add("Directory", known.directory());
            detail.add("Commit", known.commit());
            if (!known.omittedVariables().isEmpty()) {
                detail.add("Left out", known.omittedVariables());
                detail.add("", "These are only set on the node that has the job. To get them, use run --export merge.");
            }
            detail.add("Log", known.log());
            known.logEnd().lines().forEach(line -> detail.lines.add("  | " + StyledLine.printable(line)));
        });
        return detail.lines;
    }

    private static String after(String words, @Nullable Duration time) {
        return time == null ? "" : words + CellText.duration(time.toSeconds());
    }

    /** The result is in the first line, so this only adds which worker failed first. */
    private static String diagnosis(JobStatus status) {
        if (status.loggedError().isPresent()) {
            return "It never used a GPU, and its log ends with an error ("
                    + status.loggedError().get().describe() + ").";
        }
        return status.workerExits().stream()
                .findFirst()
                .filter(_ -> status.job().gpuCount() > 1)
                .map(first -> "First failure: " + first.evidence() + " (" + first.place() + ").")
                .or(status.job()::shareAdvice)
                .orElse("");
    }

    private static String usage(JobEntry entry, JobSummary summary) {
        List<String> parts = new ArrayList<>();
        Optional.ofNullable(entry.metrics().utilizationPercent())
                .ifPresent(percent -> parts.add(percent + "% utilization"));
        Optional.ofNullable(entry.metrics().gpuMemoryBytes())
                .ifPresent(bytes -> parts.add(Quantity.gib(bytes >> 20) + " GB GPU memory"));
        Optional.ofNullable(summary.utilizationPercent())
                .ifPresent(percent -> parts.add(Math.round(percent) + "% mean utilization"));
        Optional.ofNullable(summary.peakGpuMemoryMiB())
                .ifPresent(mib -> parts.add(Quantity.gib(mib) + " GB peak GPU memory"));
        Optional.ofNullable(summary.peakRamMiB()).ifPresent(mib -> parts.add(Quantity.gib(mib) + " GB peak RAM"));
        Optional.ofNullable(summary.throttledSeconds())
                .filter(seconds -> seconds > 0)
                .ifPresent(seconds -> parts.add("throttled for " + CellText.duration(seconds)));
        return String.join(", ", parts);
    }

    private void add(String label, String text) {
        if (!text.isEmpty()) {
            lines.add(label + " ".repeat(LABEL_WIDTH - label.length()) + StyledLine.printable(text));
        }
    }
}
