package org.corelink.job.command;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.search.JobWords.Mode;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.JobResult;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonFields;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.LocalReply;

/** One call of {@code corelink logs ID}. The server only names the file. */
@Impure
public record LogsAction(JobLookup jobs, CommandArguments arguments, Supplier<Map<Long, RunningProcess>> processes) {
    public LocalReply run() throws CommandException, InterruptedException {
        if (String.join("", arguments.words()).isBlank()) {
            throw CommandException.usage(
                    "Name a job by its ID, such as 17 or ws2/17. To list your jobs: corelink jobs mine");
        }
        Optional<String> lines = arguments.get(JobSyntax.TAIL);
        if (lines.filter(text -> !text.matches("[0-9]{1,9}")).isPresent()) {
            throw CommandException.usage("--tail needs a number of lines, such as 20.");
        }
        LogTableAction table = new LogTableAction(jobs, arguments);
        if (arguments.has(JobSyntax.UNTIL_OVER)) {
            return table.untilOver(jobs.forwarded(arguments.words()));
        }
        if (arguments.has(JobSyntax.TAGGED)) {
            return table.tagged(jobs.forwarded(arguments.words()));
        }
        if (!JobLookup.areIds(arguments.words())) {
            return arguments.has(JobSyntax.ALL_LOGS)
                    ? newestTable().ofSearch()
                    : new LogsAction(jobs.afterArrivals(), arguments, processes).search();
        }
        Optional<Instant> since = ClientSteps.since(arguments);
        List<JobId> ids = jobs.locate(
                arguments.has(CommandSyntax.FORWARDED) || since.isPresent()
                        ? JobLookup.read(arguments.words())
                        : jobs.resolve(arguments.words()));
        if (ids.size() > 1 || arguments.has(JobSyntax.ALL_LOGS)) {
            return newestTable().ofIds(ids);
        }
        JobId id = ids.getFirst();
        List<String> passed = passOn(ids);
        if (id.isInSlurm()) {
            return withoutRecord(id, lines.orElse("+1"), passed);
        }
        if (!jobs.isHere(id) && !arguments.has(CommandSyntax.FORWARDED)) {
            Optional<LocalReply> fromHome = readFromHome(id, lines.orElse("+1"));
            if (fromHome.isPresent()) {
                return fromHome.get();
            }
            ClientSteps steps = new ClientSteps();
            JobLookup.FileSteps files = (job, record, local) -> local.fromJobFile(
                    "log", job.slurmJob(), JobLookup.noJobFile(job), mode(!record.isOver()), lines.orElse("+1"));
            if (!jobs.forwardOrUseFiles(ids, JobSyntax.LOGS, this::passOn, files, steps)
                    .isEmpty()) {
                steps.forward(jobs.view().node(id.node()).orElseThrow(), JobSyntax.LOGS.verb(), passed);
            }
            return steps.reply();
        }
        jobs.requireOwnNode(ids);
        JobRecord record = jobs.require(id);
        requireOwner(jobs, id, record);
        String log = log(jobs, id, record);
        if (arguments.has(CommandSyntax.JSON)) {
            return LocalReply.ok(JsonFields.toText(
                    json -> json.text("shortId", jobs.name(id, record)).text("log", log)));
        }
        ClientSteps steps = new ClientSteps();
        if (record.isQueued() && since.isEmpty()) {
            steps.warn(jobs.name(id) + " is still queued.");
        }
        if (record.isQueued() && arguments.has(JobSyntax.FOLLOW)) {
            return steps.again(since.orElse(jobs.now()), jobs.now(), passed).reply();
        }
        // The log of a job that has started has its note.
        String note = Objects.requireNonNull(record.command()).note();
        if (record.start() == null && !note.isEmpty()) {
            steps.warn(note);
        } else if (record.start() == null
                && record.result() != null
                && record.result().cause() == JobResult.Cause.CANCELLED) {
            steps.warn(jobs.name(id) + " was cancelled while it was queued.");
        }
        if (since.isEmpty() && isShared(id, log)) {
            steps.warn("Note: Other jobs have also written to this log. For this job's part: corelink logs --all "
                    + ShellWord.of(jobs.name(id, record)));
        }
        if (!record.isOver()) {
            // At its end, the log gets them.
            record.findings().conflicts().forEach(conflict -> steps.warn(conflict.warning()));
        }
        return steps.log(
                        log,
                        lines.orElse("+1"),
                        Optional.ofNullable(processes.get().get(id.number()))
                                .filter(_ -> arguments.has(JobSyntax.FOLLOW)))
                .reply();
    }

    private boolean isShared(JobId id, String log) {
        return !log.equals("/dev/null")
                && jobs
                        .tracker()
                        .records(
                                Instant.MIN,
                                part -> part.record().start() != null
                                        && part.record().command() != null
                                        && part.record().command().log().equals(log))
                        .stream()
                        .anyMatch(part -> !JobId.of(part).equals(id));
    }

    /** Empty unless the job's node is offline, and this one has its log. Slurm's jobs have their own way to that. */
    private Optional<LocalReply> readFromHome(JobId id, String lines) {
        if (!isOffline(jobs, id) || arguments.has(JobSyntax.FOLLOW)) {
            return Optional.empty();
        }
        return jobs.tracker().records(Instant.MIN, part -> JobId.of(part).equals(id)).stream()
                .filter(part -> !part.record().labels().isHandedToSlurm())
                .findFirst()
                .flatMap(part -> jobs.logs()
                        .findShared(part)
                        .map(log -> arguments.has(CommandSyntax.JSON)
                                ? LocalReply.ok(JsonFields.toText(json ->
                                        json.text("shortId", part.shortId()).text("log", log)))
                                : new ClientSteps()
                                        .warn(describeOffline(part))
                                        .log(log, lines, Optional.empty())
                                        .reply()));
    }

    static boolean isOffline(JobLookup jobs, JobId id) {
        return !id.isInSlurm()
                && jobs.view().node(id.node()).filter(NodeView::isAlive).isEmpty();
    }

    static String describeOffline(JobPart job) {
        return job.host() + " isn't online, so its logs are read from your home directory, and may be unfinished.";
    }

    private List<String> passOn(List<JobId> ids) {
        List<String> passed = new ArrayList<>(JobSyntax.arguments(
                arguments, List.of(JobSyntax.FOLLOW, CommandSyntax.JSON, CommandSyntax.FORWARDED), ids));
        arguments.get(JobSyntax.TAIL).ifPresent(count -> passed.add(JobSyntax.TAIL.name() + "=" + count));
        return passed;
    }

    /** A whole name goes before a part of one, so {@code lr-1} doesn't give the log of {@code lr-10}. */
    private LocalReply search() throws CommandException {
        List<Job> own = jobs.search(jobs.list(JobPeriod.ALL), arguments.words(), Mode.INTERACTIVE).entries().stream()
                .flatMap(entry -> Stream.ofNullable(entry.status()))
                .map(JobStatus::job)
                .filter(job -> job.isDetached()
                        && jobs.isCallers(job.parts().getFirst().record()))
                .toList();
        List<Job> named = own.stream()
                .filter(job -> arguments.words().contains(job.name()))
                .toList();
        List<Job> found = named.isEmpty() ? own : named;
        Job job = found.stream()
                .max(Comparator.comparing(Job::hasStarted).thenComparing(Job::start))
                .orElseThrow(() -> noMatch(jobs, arguments.words()));
        ClientSteps steps = new ClientSteps();
        if (found.size() > 1) {
            steps.warn(found.size() + " jobs match. This is the log of " + job.title()
                    + ". For another one, use its ID, or add --all.");
        }
        return steps.next(passOn(List.of(JobId.of(job.parts().getFirst())))).reply();
    }

    static CommandException noMatch(JobLookup jobs, List<String> words) {
        String advice = jobs.adviceOnNames(words);
        return CommandException.usage("None of your detached jobs matches this search."
                + (advice.isEmpty() ? " To list your jobs: corelink jobs mine" : advice));
    }

    static String log(JobLookup jobs, JobId id, JobRecord record) throws CommandException {
        return Optional.ofNullable(record.command())
                .map(JobCommand::log)
                .filter(file -> !file.isEmpty())
                .orElseThrow(() -> noLog(jobs, id, record));
    }

    static void requireOwner(JobLookup jobs, JobId id, JobRecord record) throws CommandException {
        if (!jobs.isCallers(record)) {
            throw new CommandException(
                    CommandException.FAILED,
                    jobs.name(id, record) + " is another user's job. Only its owner and root can read its log.");
        }
    }

    static CommandException noLog(JobLookup jobs, JobId id, JobRecord record) {
        return new CommandException(
                CommandException.FAILED,
                jobs.name(id, record)
                        + " has no log, because it wasn't started with corelink run -d. Its output went to where it"
                        + " was started."
                        + (record.labels().isSlurmJob()
                                ? " For sbatch, that's slurm-" + record.labels().slurmJob() + ".out by default."
                                : ""));
    }

    /** A job of Slurm gets its record a moment after its start. */
    private LocalReply withoutRecord(JobId id, String lines, List<String> passed) throws CommandException {
        JobRecord record = jobs.records(List.of(id)).get(id);
        Optional<Instant> since = ClientSteps.since(arguments);
        ClientSteps steps = new ClientSteps();
        boolean follows = arguments.has(JobSyntax.FOLLOW) && !arguments.has(CommandSyntax.JSON);
        if (record == null && since.isPresent() && jobs.slurm().failure().isPresent()) {
            return steps.again(since.get(), jobs.now(), passed).reply();
        }
        if (record != null) {
            requireOwner(jobs, id, record);
            if (record.labels().stored() == null
                    && record.labels().starter() == JobLabels.Starter.SLURM
                    && !record.isOver()) {
                throw noLog(jobs, id, record);
            }
            if (record.start() == null && (since.isEmpty() || record.isOver()) && !arguments.has(CommandSyntax.JSON)) {
                steps.warn(jobs.name(id) + (record.isOver() ? " never started." : " is still queued."));
            }
            if (record.isQueued()
                    ? follows
                    : record.start() != null
                            && record.start().plus(SlurmLookup.RECORD_DELAY).isAfter(jobs.now())) {
                return steps.again(since.orElse(jobs.now()), jobs.now(), passed).reply();
            }
        }
        CommandException missing = record == null
                ? jobs.unknownToSlurm(id)
                : record.labels().stored() == null ? noLog(jobs, id, record) : JobLookup.noJobFile(id);
        return steps.fromJobFile("log", id.slurmJob(), missing, mode(record != null && !record.isOver()), lines)
                .reply();
    }

    private String mode(boolean isActive) {
        return arguments.has(CommandSyntax.JSON)
                ? "json"
                : isActive && arguments.has(JobSyntax.FOLLOW) ? "follow" : "text";
    }

    private LogTableAction newestTable() throws InterruptedException {
        return new LogTableAction(jobs.afterArrivals(), arguments);
    }
}
