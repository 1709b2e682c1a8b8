package org.corelink.job;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.slurm.SlurmRow;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * One job on one node. A job on several nodes has a record on each.
 *
 * @param number its ID on its node, which is never reused; 0 if the node runs a release without records
 * @param submitted when it was queued, or else when it started
 * @param start when it got its GPUs; null if it is queued or never started
 * @param gpus those that it has or had, by index
 * @param result null until it is over
 * @param command null on other nodes, or if unknown
 */
public record JobRecord(
        long number,
        JobLabels labels,
        Instant submitted,
        @Nullable Instant start,
        List<GpuUse> gpus,
        Processes processes,
        @Nullable JobResult result,
        JobSummary summary,
        @Nullable JobCommand command,
        JobFindings findings) {
    public JobRecord {
        gpus = List.copyOf(gpus);
    }

    /** A record without findings. */
    public JobRecord(
            long number,
            JobLabels labels,
            Instant submitted,
            @Nullable Instant start,
            List<GpuUse> gpus,
            Processes processes,
            @Nullable JobResult result,
            JobSummary summary,
            @Nullable JobCommand command) {
        this(number, labels, submitted, start, gpus, processes, result, summary, command, JobFindings.NONE);
    }

    /**
     * A GPU that the job has or had.
     *
     * @param pids the job's processes on it now
     * @param left when the last of them left it; null while it has some, or if it never had any
     */
    public record GpuUse(
            int index,
            List<Long> pids,
            WorkerActivity activity,
            @Nullable Instant left) {
        public GpuUse {
            pids = List.copyOf(pids);
        }

        public static GpuUse unused(int index) {
            return new GpuUse(index, List.of(), WorkerActivity.UNKNOWN, null);
        }

        public boolean hasProcesses() {
            return !pids.isEmpty();
        }

        public boolean wasUsed() {
            return hasProcesses() || left != null;
        }

        /** The same GPU without processes. */
        public GpuUse leftAt(Instant time) {
            return hasProcesses() ? new GpuUse(index, List.of(), WorkerActivity.UNKNOWN, time) : this;
        }
    }

    /**
     * What is known about the job's processes besides their GPUs.
     *
     * @param launchers the running processes above the workers, topmost first
     * @param restarts how often its launcher has restarted the workers
     * @param exits of workers that failed, earliest first
     */
    public record Processes(List<Long> launchers, int restarts, List<WorkerExit> exits, boolean isSuspended) {
        public static final Processes NONE = new Processes(List.of(), 0, List.of(), false);

        public Processes {
            launchers = List.copyOf(launchers);
            exits = List.copyOf(exits);
        }
    }

    public record WorkerExit(int gpu, ExitReason reason, Instant time) {}

    /**
     * These can hold secrets, so they stay on the node. Each is empty if unknown.
     *
     * @param log the file with the output of a detached job
     * @param file its job file
     * @param note what its owner should know, such as why it couldn't start
     * @param logEnd the last lines of a failed job's log, up to its error
     * @param omittedVariables the names of this node's login variables that a job from another node didn't get, separated by spaces
     * @param settings its values of the parameters that differ in its sweep, such as {@code lr=1e-4 seed=2}. Each rerun adds its changes after a plus sign
     */
    public record JobCommand(
            String line,
            String directory,
            String log,
            String file,
            String note,
            String logEnd,
            String omittedVariables,
            String settings) {
        public static final int MAX_PATH_LENGTH = 1_000;
        private static final int MAX_LENGTH = 400;

        /** As much as a client sends, because a rerun's changes come last. */
        private static final int MAX_SETTINGS_LENGTH = 4_000;

        /** For a command that no job file has. */
        private static final int MAX_ONLY_COPY_LENGTH = 2_000;

        private static final Pattern SNAPSHOT = Pattern.compile("/\\.corelink-snapshots/([0-9a-f]{7})(-dirty)?\\.");
        private static final Pattern WORD = Pattern.compile("(?:'[^']*+'?|\\\\.|[^ '])++");

        public JobCommand {
            line = shorten(line, file.isEmpty() ? MAX_ONLY_COPY_LENGTH : MAX_LENGTH);
            directory = printable(directory, MAX_LENGTH).intern();
            log = printable(log, MAX_PATH_LENGTH);
            file = printable(file, MAX_PATH_LENGTH);
            note = PrintableText.clean(note, MAX_PATH_LENGTH);
            omittedVariables = shorten(omittedVariables, MAX_PATH_LENGTH).intern();
            settings = shorten(settings, MAX_SETTINGS_LENGTH);
        }

        public JobCommand(String line, String directory, String log, String file, String note, String logEnd) {
            this(line, directory, log, file, note, logEnd, "", "");
        }

        public JobCommand(String line, String directory, String log) {
            this(line, directory, log, "", "", "");
        }

        private static String shorten(String text, int maxLength) {
            String clean = printable(text, maxLength + 1);
            return clean.length() > maxLength ? PrintableText.cut(clean, maxLength - 1) + "…" : clean;
        }

        /** Cleaning would also merge spaces. */
        private static String printable(String text, int maxLength) {
            return PrintableText.isPrintable(text, maxLength) ? text : PrintableText.clean(text, maxLength);
        }

        /** {@code "3f2a91c with uncommitted changes"} for a job in a snapshot, as its directory is named; otherwise empty. */
        public String commit() {
            Matcher name = SNAPSHOT.matcher(directory);
            if (!name.find()) {
                return "";
            }
            if (name.group(1).equals("0000000")) {
                return "none yet";
            }
            return name.group(1) + (name.group(2) == null ? "" : " with uncommitted changes");
        }

        public boolean isCut() {
            return line.endsWith("…");
        }

        /** The words of its line, with their quotes. */
        public List<String> words() {
            return WORD.matcher(line).results().map(MatchResult::group).toList();
        }

        public JobCommand withFile(String other) {
            return new JobCommand(line, directory, log, other, note, logEnd, omittedVariables, settings);
        }

        public JobCommand withNote(String other) {
            return new JobCommand(line, directory, log, file, other, logEnd, omittedVariables, settings);
        }

        public JobCommand withSettings(String other) {
            return new JobCommand(line, directory, log, file, note, logEnd, omittedVariables, other);
        }

        public JobCommand withLogEnd(String text) {
            return new JobCommand(line, directory, log, file, note, text, omittedVariables, settings);
        }
    }

    /** Whether it's this user's job with that file. */
    public boolean hasFile(String user, String file) {
        return !file.isEmpty()
                && command != null
                && command.file.equals(file)
                && labels.user().equals(user);
    }

    public boolean isOver() {
        return result != null;
    }

    public boolean isQueued() {
        return start == null && result == null;
    }

    /** Whether it's a queued, detached job that a reboot would lose. */
    public boolean isLostInReboot() {
        JobLabels.Stored stored = labels.stored();
        return isQueued()
                && labels.starter() == JobLabels.Starter.DETACHED
                && (stored == null || !stored.survivesReboot());
    }

    /** Whether it's an allocation of Slurm in which no process has used a GPU. */
    public boolean isUnusedAllocation() {
        return labels.starter() == JobLabels.Starter.SLURM && gpus.stream().noneMatch(GpuUse::wasUsed);
    }

    /** Whether it's an allocation that its job has given back to Slurm without starting. No list has it. */
    public boolean wasGivenBack() {
        return labels.name().equals(SlurmRow.HOLDER) && isUnusedAllocation();
    }

    public JobRecord with(JobLabels other) {
        return new JobRecord(number, other, submitted, start, gpus, processes, result, summary, command, findings);
    }

    public JobRecord with(JobCommand other) {
        return new JobRecord(number, labels, submitted, start, gpus, processes, result, summary, other, findings);
    }

    /** The GPUs that it has or had, without those that it took without being given them. */
    public List<Integer> givenGpus() {
        return gpus.stream()
                .map(GpuUse::index)
                .filter(index ->
                        findings.conflicts().stream().noneMatch(each -> each.isIntruder() && each.gpu() == index))
                .toList();
    }

    /** The cause in its log, if it has failed by itself. */
    public Optional<FailureCause> failure() {
        return Optional.ofNullable(findings.failure()).filter(_ -> result != null && result.state() == JobState.FAILED);
    }

    /** What to try if it has run out of memory on a shared GPU. */
    public Optional<String> shareAdvice() {
        return Optional.ofNullable(findings.failure())
                .filter(cause -> labels.options().isShared() && cause.kind() == FailureCause.Kind.GPU_OUT_OF_MEMORY)
                .map(_ -> "It shared its GPU, so try a rerun with --share "
                        + labels.options().share() / 2 + ".");
    }

    /** The GPU program that crashed, if the job has exited with 0 all the same. */
    public Optional<JobFindings.Crash> hiddenCrash() {
        return Optional.ofNullable(findings.crash())
                .filter(_ -> result != null && result.state() == JobState.FINISHED && result.isKnown());
    }

    /** When it started, or was queued if it never did. */
    public Instant begin() {
        return start == null ? submitted : start;
    }

    /** The same job after its end. */
    public JobRecord ended(JobResult end) {
        return new JobRecord(
                number,
                labels,
                submitted,
                start,
                gpus.stream().map(gpu -> gpu.leftAt(end.time())).toList(),
                new Processes(List.of(), processes.restarts(), processes.exits(), false),
                end,
                summary,
                command,
                findings.withLeftover(null));
    }
}
