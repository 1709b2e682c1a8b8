package org.corelink.job.command;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.search.JobWords.Mode;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.kill.JobKiller;
import org.corelink.job.kill.JobKiller.Signal;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobListJson;
import org.corelink.job.list.JobPeriod;
import org.corelink.node.LegacyText;
import org.corelink.node.slurm.SlurmRow;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonFields;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.LocalReply;

/** One call of {@code corelink kill}. */
@Impure
public record KillAction(JobLookup jobs, JobKiller killer, CommandArguments arguments, ClientTerminal terminal) {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

    /** A node can take 20 seconds to notice that an allocation of Slurm has ended. */
    private static final Duration RECORD_TIMEOUT = Duration.ofSeconds(30);

    public LocalReply run() throws CommandException, InterruptedException {
        List<String> words = arguments.words();
        Optional<Instant> since = ClientSteps.since(arguments);
        if (since.isPresent()) {
            // The other nodes have responded by now, which takes as long as their jobs need to exit.
            jobs.tracker()
                    .lastKilledElsewhere(jobs.caller().user())
                    .filter(time -> time.toEpochMilli() == since.get().toEpochMilli())
                    .ifPresent(
                            _ -> jobs.tracker().onKilledElsewhere(jobs.caller().user(), jobs.now()));
            return words.isEmpty() ? new ClientSteps().reply() : report(JobLookup.read(words), since.get());
        }
        if (arguments.has(CommandSyntax.FORWARDED)) {
            return kill(jobs.forwarded(words));
        }
        if (String.join("", words).isBlank()) {
            throw CommandException.usage("Name the jobs to kill, such as 17, ws2/17 or mine queued.");
        }
        if (JobLookup.areIds(words)) {
            return kill(jobs.resolveExactly(words));
        }
        return new KillAction(jobs.afterArrivals(), killer, arguments, terminal).search(words);
    }

    private LocalReply search(List<String> words) throws CommandException, InterruptedException {
        JobSearch search = new JobSearch(jobs, words, JobPeriod.HOUR);
        JobList all = search.all();
        JobList searched = jobs.search(all, words, Mode.STRICT);
        JobList matches = jobs.unfinished(searched);
        JobList found = matches.filter(entry -> !JobLookup.ids(entry).isEmpty() && mayKill(entry));
        int count = found.entries().size();
        List<String> notes = Stream.of(
                        search.describeRest(matches, Mode.STRICT, entry -> entry.group() != JobEntry.State.FINISHED),
                        describeAllocations(searched))
                .flatMap(Optional::stream)
                .toList();
        if (count == 0) {
            throw new CommandException(
                            CommandException.FAILED,
                            matches.entries().isEmpty()
                                    ? "No queued or running job matches this search." + jobs.adviceOnNames(words)
                                    : "The matching jobs belong to other users, or run on nodes of an earlier release."
                                            + " Nothing was killed.")
                    .followedBy(notes);
        }
        List<JobId> ids = found.entries().stream()
                .map(entry -> JobLookup.ids(entry).getFirst())
                .toList();
        ClientSteps steps = new ClientSteps();
        notes.forEach(steps::warn);
        if (count < matches.entries().size()) {
            steps.warn("Skipping the matching jobs of other users, and those on nodes of an earlier release: "
                    + (matches.entries().size() - count));
        }
        JobSyntax.confirm("Kill", "", found, () -> jobs.arguments(all), arguments, terminal, steps);
        return steps.next(passOn(ids)).reply();
    }

    private boolean mayKill(JobEntry entry) {
        return jobs.caller().isAdmin() || entry.isOf(jobs.caller().person());
    }

    /** A search spares them, because one can be the shell that this command runs in. But it can also be a training that is still loading. */
    private Optional<String> describeAllocations(JobList matches) {
        String ids = matches.entries().stream()
                .filter(entry -> entry.state() == JobEntry.State.ALLOCATED && entry.status() == null && mayKill(entry))
                .map(entry -> LegacyText.slurmJobId(entry.name()))
                .filter(id -> SlurmRow.ID.matcher(id).matches() && !jobs.slurm().isOver(id))
                .distinct()
                .filter(id -> jobs.slurm()
                        .find(id)
                        .map(JobPart::record)
                        .filter(record -> !record.wasGivenBack())
                        .isPresent())
                .map(JobPart::slurmId)
                .collect(Collectors.joining(" "));
        return ids.isEmpty()
                ? Optional.empty()
                : Optional.of("This search leaves out Slurm's allocations that have no process on their GPUs."
                        + " To kill them: corelink kill " + ids);
    }

    private LocalReply kill(List<JobId> ids) throws CommandException, InterruptedException {
        SlurmKill inSlurm = SlurmKill.of(jobs, ids);
        List<JobId> named = inSlurm.others();
        var _ = jobs.require(named.stream().filter(jobs::isHere).toList());
        Map<JobId, JobEntry> entries = JobLookup.byId(jobs.listWith(named));
        boolean isForwarded = arguments.has(CommandSyntax.FORWARDED);
        List<JobId> all = named.stream()
                .flatMap(id -> isForwarded || !entries.containsKey(id)
                        ? Stream.of(id)
                        : JobLookup.ids(Objects.requireNonNull(entries.get(id))).stream())
                .distinct()
                .toList();
        List<JobId> own = all.stream().filter(jobs::isHere).toList();
        List<JobStatus> here = own.stream()
                .flatMap(id -> Stream.ofNullable(entries.get(id)))
                .flatMap(entry -> Stream.ofNullable(entry.status()))
                .distinct()
                .toList();
        if (!own.stream().allMatch(entries::containsKey)) {
            throw new CommandException(
                    CommandException.FAILED,
                    "CoreLink is still starting, or Slurm manages the job. Try again, or use its ID in Slurm, such as"
                            + " slurm/4711.");
        }
        ClientSteps steps = new ClientSteps();
        Set<JobId> refused = killer.kill(here, jobs.caller(), signal(), steps).stream()
                .flatMap(job -> job.parts().stream())
                .map(JobId::of)
                .collect(Collectors.toSet());
        List<JobId> awaited = Stream.concat(
                        own.stream().filter(id -> !refused.contains(id)), inSlurm.jobs().keySet().stream())
                .toList();
        boolean hasOtherNodes = own.size() < all.size();
        if (hasOtherNodes) {
            jobs.tracker().onKilledElsewhere(jobs.caller().user(), jobs.now());
        }
        jobs.forward(all, JobSyntax.KILL, this::passOn, steps);
        if (signal() == Signal.TERM_AGAIN && !inSlurm.jobs().isEmpty()) {
            steps.warn("Warning: --again has no effect on Slurm's jobs, because Slurm only sends SIGTERM once.");
        }
        inSlurm.cancel(arguments.has(JobSyntax.FORCE), steps);
        return (awaited.isEmpty() && !hasOtherNodes ? steps : steps.again(jobs.now(), jobs.now(), passOn(awaited)))
                .reply();
    }

    private Signal signal() {
        if (arguments.has(JobSyntax.FORCE)) {
            return Signal.KILL;
        }
        return arguments.has(JobSyntax.AGAIN) ? Signal.TERM_AGAIN : Signal.TERM;
    }

    private List<String> passOn(List<JobId> ids) {
        return JobSyntax.arguments(arguments, List.of(JobSyntax.FORCE, JobSyntax.AGAIN, CommandSyntax.JSON), ids);
    }

    /** Waits for the jobs of this node to end, and says what became of them. */
    private LocalReply report(List<JobId> named, Instant since) throws CommandException {
        jobs.requireOwnNode(named);
        List<JobId> located = jobs.locate(named);
        Map<JobId, JobRecord> known = jobs.records(located);
        // Slurm immediately forgets an array task that hasn't started.
        Map<Boolean, List<JobId>> isForgotten = located.stream()
                .collect(Collectors.partitioningBy(id -> id.isInSlurm()
                        && !known.containsKey(id)
                        && jobs.slurm().failure().isEmpty()));
        List<JobId> ids = Objects.requireNonNull(isForgotten.get(false));
        List<JobRecord> records = jobs.require(ids);
        if (!jobs.caller().mayView() && !records.stream().allMatch(jobs::isCallers)) {
            throw new CommandException(CommandException.FAILED, "You need a CoreLink role to see other users' jobs.");
        }
        ClientSteps steps = new ClientSteps();
        if (records.stream().anyMatch(record -> isAwaited(record, since))) {
            return steps.again(since, jobs.now(), passOn(named)).reply();
        }
        for (JobId id : Objects.requireNonNull(isForgotten.get(true))) {
            steps.print(List.of(
                    arguments.has(CommandSyntax.JSON)
                            ? JsonFields.toText(json ->
                                            json.text("shortId", jobs.name(id)).text("state", JobState.STOPPED.key()))
                                    .strip()
                            : "Cancelled " + jobs.name(id) + "."));
        }
        Map<JobId, JobEntry> entries = JobLookup.byId(jobs.listWith(ids));
        for (int i = 0; i < ids.size(); i++) {
            JobRecord record = records.get(i);
            JobEntry entry = entries.get(ids.get(i));
            String id = record.labels().isSlurmJob()
                    ? JobPart.slurmId(record.labels().slurmJob())
                    : jobs.name(ids.get(i));
            String job = id + " (" + record.labels().name() + ")";
            if (arguments.has(CommandSyntax.JSON) && entry != null) {
                steps.print(List.of(JobListJson.line(entry, jobs.view())));
            } else if (record.result() != null) {
                steps.print(List.of(StyledLine.printable(ended(job, record, since))));
            }
            if (record.isQueued()) {
                steps.warn(job + " is cancelled, and leaves the queue when its command responds again.");
            } else if (!record.isOver()) {
                steps.warn(job + " is still running. "
                                + (record.labels().isSlurmJob() && !SlurmKill.hasOutlivedSlurm(jobs, ids.get(i), record)
                                        ? "Slurm will send SIGKILL, by default 30 seconds after the first kill."
                                        : arguments.has(JobSyntax.FORCE)
                                                ? "It may be stuck in the GPU driver or on a file server."
                                                : "It may be saving its work. To stop it now: corelink kill --force "
                                                        + ShellWord.of(id)))
                        .exitCode(CommandException.FAILED);
            }
        }
        return new SnapshotJobs(jobs).report(ids, entries, steps).reply();
    }

    private boolean isAwaited(JobRecord record, Instant since) {
        if (record.isOver()) {
            return false;
        }
        Duration waited = Duration.between(since, jobs.now());
        return waited.compareTo(EXIT_TIMEOUT) < 0 || (waited.compareTo(RECORD_TIMEOUT) < 0 && hasEndedInSlurm(record));
    }

    private boolean hasEndedInSlurm(JobRecord record) {
        boolean hasProcesses = !record.processes().launchers().isEmpty()
                || record.gpus().stream().anyMatch(JobRecord.GpuUse::hasProcesses);
        return record.labels().isSlurmJob()
                && !hasProcesses
                && jobs.slurm().isOver(record.labels().slurmJob());
    }

    private static String ended(String job, JobRecord record, Instant since) {
        JobResult result = Objects.requireNonNull(record.result());
        // Slurm doesn't count a job as cancelled if SIGKILL has ended it first.
        boolean isKilled = result.cause() == JobResult.Cause.TIME_LIMIT
                || result.cause() == JobResult.Cause.KILLED
                || result.cause() == JobResult.Cause.CANCELLED
                || (record.labels().isSlurmJob() && result.state() == JobState.STOPPED);
        if (result.noticed().isBefore(since) || !isKilled) {
            return job + " had already ended. Result: " + result.describe() + ".";
        }
        return (result.cause() == JobResult.Cause.CANCELLED && record.start() == null ? "Cancelled " : "Killed ") + job
                + ".";
    }
}
