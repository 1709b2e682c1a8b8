package org.corelink.job.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.corelink.cluster.search.JobWords.Mode;
import org.corelink.job.JobChange;
import org.corelink.job.JobRecord;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.reservation.ReservationSyntax;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonFields;
import org.corelink.shared.text.TypedDuration;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.LocalReply;

/** One call of {@code corelink edit}. If a named job of this node can't be changed, nothing happens. */
@Impure
public record EditAction(
        JobLookup jobs,
        CommandArguments arguments,
        ClientTerminal terminal,
        Supplier<Map<Long, RunningProcess>> processes) {
    public LocalReply run() throws CommandException, InterruptedException {
        JobChange change = change();
        if (String.join("", arguments.words()).isBlank()) {
            throw CommandException.usage("Name the jobs to change, such as 17, ws2/17 or queued sweep:ws2/17+.");
        }
        if (!jobs.isClientCurrent()) {
            throw JobLookup.outdatedClient();
        }
        if (!JobLookup.areIds(arguments.words())) {
            return new EditAction(jobs.afterArrivals(), arguments, terminal, processes).search(change);
        }
        List<JobId> ids = arguments.has(CommandSyntax.FORWARDED)
                ? jobs.forwarded(arguments.words())
                : jobs.locate(jobs.resolveExactly(arguments.words()));
        Map<JobId, JobRecord> records = jobs.records(ids);
        ClientSteps steps = new ClientSteps();
        List<JobId> elsewhere = new ArrayList<>();
        for (JobId id : ids) {
            JobRecord record = records.get(id);
            if (id.isInSlurm() || (record != null && record.labels().isSlurmJob())) {
                String slurmJob = id.isInSlurm()
                        ? id.slurmJob()
                        : Objects.requireNonNull(record).labels().slurmJob();
                steps.editInSlurm(
                        slurmJob, change.first() != 0, slurmTime(change), report("slurm/" + slurmJob, change));
            } else if (jobs.isHere(id)) {
                edit(id, record == null ? jobs.require(id) : record, change, steps);
            } else {
                elsewhere.add(id);
            }
        }
        jobs.forward(elsewhere, JobSyntax.EDIT, some -> passOn(some, change), steps);
        return steps.reply();
    }

    /** Only a queued job can go first. */
    private LocalReply search(JobChange change) throws CommandException {
        Predicate<JobEntry> isChangeable = entry -> entry.isOf(jobs.caller().user())
                && entry.status() != null
                && entry.status().job().wasQueued()
                && !JobLookup.ids(entry).isEmpty()
                && (change.first() == 0
                        ? entry.group() != JobEntry.State.FINISHED
                        : entry.group() == JobEntry.State.QUEUED);
        JobSearch search = new JobSearch(jobs, arguments.words(), JobPeriod.HOUR);
        JobList found = jobs.unfinished(jobs.search(search.all(), arguments.words(), Mode.STRICT))
                .filter(isChangeable);
        List<String> notes =
                search.describeRest(found, Mode.STRICT, isChangeable).stream().toList();
        if (found.entries().isEmpty()) {
            String states = change.first() == 0 ? "queued or running" : "queued";
            throw CommandException.usage("None of your " + states + " jobs matches this search."
                            + jobs.adviceOnNames(arguments.words()))
                    .followedBy(notes);
        }
        ClientSteps steps = new ClientSteps();
        notes.forEach(steps::warn);
        JobSyntax.confirm("Change", "", found, () -> jobs.arguments(search.all()), arguments, terminal, steps);
        List<JobId> ids = search.inOrder(found).stream()
                .map(entry -> JobLookup.ids(entry).getFirst())
                .toList();
        return steps.next(passOn(ids, change)).reply();
    }

    private JobChange change() throws CommandException {
        String time = arguments.get(ReservationSyntax.TIME).orElse("");
        boolean goesFirst = arguments.has(ReservationSyntax.FIRST);
        if (!goesFirst && time.isEmpty()) {
            throw CommandException.usage("Add --first, or a time limit such as --time 12h. To change a job's arguments"
                    + " or GPUs, submit it again: corelink rerun ID --args ...");
        }
        if (time.strip().startsWith("+")) {
            throw CommandException.usage(
                    "--time takes the whole limit, counted from the job's start. Leave out the +.");
        }
        try {
            return JobChange.parse(goesFirst ? jobs.now().toEpochMilli() : 0, time);
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(String.valueOf(e.getMessage()));
        }
    }

    private void edit(JobId job, JobRecord record, JobChange change, ClientSteps steps) throws CommandException {
        String id = jobs.name(job);
        require(
                record.labels().user().equals(jobs.caller().user()),
                id + " is another user's job. Only its owner can change it, without sudo.");
        require(record.labels().starter().isRun(), id + " wasn't started with corelink run, so it can't be changed.");
        require(!record.isOver(), id + " is over. To submit it again: corelink rerun " + id);
        Optional<ClientSteps.NewLimit> limit =
                record.isQueued() ? Optional.empty() : Optional.of(newLimit(id, record, change));
        Optional<String> warning = record.isQueued()
                ? Optional.empty()
                : new LimitCheck(id, record, change.timeLimit(), jobs.now())
                        .against(jobs.self().state());
        steps.edit(job.number(), id, change.first(), change.timeText(), limit, report(id, change));
        warning.ifPresent(steps::warn);
    }

    private ClientSteps.NewLimit newLimit(String id, JobRecord record, JobChange change) throws CommandException {
        require(change.first() == 0, id + " is already running, so it can't go first.");
        RunningProcess process = processes.get().get(record.number());
        require(process != null, id + " is ending, so it can't be changed.");
        return new ClientSteps.NewLimit(
                Objects.requireNonNull(process),
                secondsLeft(id, record, change),
                record.labels().options().timeLimit() != null,
                Objects.requireNonNull(record.command()).log());
    }

    /** Empty for no limit. */
    private String secondsLeft(String id, JobRecord record, JobChange change) throws CommandException {
        Duration runtime = Duration.between(record.begin(), jobs.now());
        Duration old = record.labels().options().timeLimit();
        require(old == null || runtime.compareTo(old) < 0, id + " has already reached its time limit, and is ending.");
        Duration limit = change.timeLimit();
        if (limit == null) {
            return "";
        }
        require(
                limit.compareTo(runtime) > 0,
                id + " has already run for longer than that, and a limit counts from its start. Use a longer one, or"
                        + " stop it now: corelink kill " + id);
        return Long.toString(limit.minus(runtime).toSeconds() + 1);
    }

    private static void require(boolean isPossible, String message) throws CommandException {
        if (!isPossible) {
            throw new CommandException(CommandException.FAILED, message);
        }
    }

    /** What the client prints once the change is stored. */
    private String report(String id, JobChange change) {
        if (arguments.has(CommandSyntax.JSON)) {
            return JsonFields.toText(json -> json.text("shortId", id));
        }
        List<String> parts = new ArrayList<>();
        if (change.first() != 0) {
            parts.add("is ahead of your other queued jobs");
        }
        Duration limit = change.timeLimit();
        if (change.setsTimeLimit()) {
            parts.add(limit == null ? "has no time limit" : "has a time limit of " + TypedDuration.text(limit));
        }
        return id + " " + String.join(", and ", parts) + ".";
    }

    private static String slurmTime(JobChange change) {
        Duration limit = change.timeLimit();
        if (limit == null) {
            return change.setsTimeLimit() ? "UNLIMITED" : "";
        }
        return "0:" + limit.toSeconds();
    }

    private List<String> passOn(List<JobId> ids, JobChange change) {
        List<String> passed = new ArrayList<>(
                JobSyntax.arguments(arguments, List.of(ReservationSyntax.FIRST, CommandSyntax.JSON), ids));
        if (change.setsTimeLimit()) {
            passed.add(ReservationSyntax.TIME.name() + "=" + change.timeText());
        }
        return passed;
    }
}
