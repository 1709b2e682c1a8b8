package org.corelink.job.command;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.search.JobQuery;
import org.corelink.cluster.search.JobWords.Mode;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.shared.Impure;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.LocalReply;

/** One call of {@code corelink rerun}. The server only names the files, and the command submits them on each job's own node. */
@Impure
public record RerunAction(JobLookup jobs, CommandArguments arguments, ClientTerminal terminal) {
    /** In a search, {@code -n} has always named a job, as in squeue. */
    private static final Pattern GPU_COUNT = Pattern.compile("(.*?)(?<!\\S)-n ?([0-9]{1,3})(?!\\S)(.*+)");

    public LocalReply run() throws CommandException, InterruptedException {
        ClientSteps warnings = new ClientSteps();
        RerunChange.warning(arguments).ifPresent(warnings::warn);
        return warnings.before(select());
    }

    private LocalReply select() throws CommandException, InterruptedException {
        RerunChange change = RerunChange.of(arguments);
        List<String> words = arguments.words();
        if (arguments.get(JobSyntax.NODE).filter(String::isBlank).isPresent()) {
            throw CommandException.usage("--node needs a value. See: corelink help rerun");
        }
        if (arguments.has(CommandSyntax.FORWARDED)) {
            return rerun(jobs.forwarded(words), change);
        }
        if (String.join("", words).isBlank()) {
            throw CommandException.usage("Name the jobs to rerun, such as 17, ws2/17 or failed.");
        }
        if (JobLookup.areIds(words)) {
            return rerun(jobs.locate(jobs.resolveExactly(words)), change);
        }
        Matcher count = GPU_COUNT.matcher(String.join(" ", words));
        if (count.matches() && JobLookup.areIds(List.of(count.group(1), count.group(3)))) {
            List<JobId> ids = jobs.resolveExactly(List.of(count.group(1), count.group(3)));
            if (jobs.records(ids).values().stream()
                    .noneMatch(job -> job.labels().name().equals(count.group(2)))) {
                return new ClientSteps()
                        .next(Stream.concat(
                                        Stream.of(RerunChange.GPUS.name() + "=" + count.group(2)),
                                        passOn(ids, change).stream())
                                .toList())
                        .reply();
            }
        }
        try {
            return new RerunAction(jobs.afterKills().afterArrivals(), arguments, terminal).search(words, change);
        } catch (CommandException e) {
            throw words.stream().anyMatch(word -> word.matches("-n[0-9]*+|--.++|[A-Z][A-Z0-9_]*+=.*+"))
                    ? e.followedBy(List.of(RerunChange.HELP))
                    : e;
        }
    }

    private LocalReply search(List<String> words, RerunChange change) throws CommandException {
        boolean isAll = arguments.has(JobSyntax.ALL);
        JobSearch search = new JobSearch(jobs, words, isAll ? JobPeriod.ALL : JobPeriod.DAY);
        JobList all = search.all();
        JobList own = search.withoutReplaced(jobs.search(all, words, Mode.STRICT))
                .filter(entry ->
                        entry.status() != null && entry.isOf(jobs.caller().user()));
        Set<JobId> lost = jobs.lostInReinstallation(own.entries().stream()
                        .flatMap(entry -> JobLookup.ids(entry).stream())
                        .toList())
                .keySet();
        JobList found = own.filter(entry -> reasonToSkip(entry, lost).isEmpty());
        String skipped = own.entries().stream()
                .flatMap(entry -> reasonToSkip(entry, lost).stream())
                .collect(Collectors.groupingBy(reason -> reason, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(each -> each.getValue() + " " + each.getKey())
                .collect(Collectors.joining(", "));
        int count = found.entries().size();
        Predicate<JobEntry> isWanted = entry -> entry.status() != null
                && entry.isOf(jobs.caller().user())
                && reasonToSkip(entry, lost).isEmpty();
        List<String> notes = new ArrayList<>(search.describeGaps());
        search.describeRestOrOlder(found, Mode.STRICT, isWanted).ifPresent(notes::add);
        String timedOut = JobQuery.replaceFailed(String.join(" ", words), "time-limit");
        if (own.entries().isEmpty() && hasOwnMatch(search, timedOut)) {
            throw new CommandException(
                    CommandException.FAILED,
                    "None of your jobs matches this search, because a time limit doesn't count as a failure. To rerun"
                            + " those jobs, add a longer --time to this: corelink rerun "
                            + ShellWord.of(timedOut));
        }
        if (count == 0) {
            throw new CommandException(
                            CommandException.FAILED,
                            !skipped.isEmpty()
                                    ? "Nothing to rerun. Your matching jobs: " + skipped + "."
                                    : JobLookup.withKeyedTerm(
                                            "None of your jobs matches this search."
                                                    + (isAll || search.isOfWholeSweep() || !notes.isEmpty()
                                                            ? ""
                                                            : " For those that ended more than 24 hours ago, add"
                                                                    + " --all.")
                                                    + jobs.adviceOnNames(words),
                                            String.join(" ", words)))
                    .followedBy(notes);
        }
        ClientSteps steps = new ClientSteps();
        notes.forEach(steps::warn);
        if (!skipped.isEmpty()) {
            steps.warn("Skipping some of your matching jobs: " + skipped + ".");
        }
        JobSyntax.confirm("Rerun", change.describe(), found, () -> jobs.arguments(all), arguments, terminal, steps);
        List<JobId> ids = found.entries().stream()
                .sorted(Comparator.comparing(
                        entry -> Objects.requireNonNull(entry.status()).job().submitted()))
                .map(entry -> JobLookup.ids(entry).getFirst())
                .toList();
        return steps.next(Stream.concat(Stream.of(JobSyntax.FOUND.name()), passOn(ids, change).stream())
                        .toList())
                .reply();
    }

    private boolean hasOwnMatch(JobSearch search, String text) throws CommandException {
        return search.withoutReplaced(jobs.search(search.all(), List.of(text), Mode.STRICT)).entries().stream()
                .anyMatch(entry ->
                        entry.status() != null && entry.isOf(jobs.caller().user()));
    }

    private Optional<String> reasonToSkip(JobEntry entry, Set<JobId> lost) {
        JobLabels.Stored stored = Objects.requireNonNull(entry.status()).job().stored();
        if (stored == null) {
            return Optional.of("without a job file");
        }
        if (JobLookup.ids(entry).stream().anyMatch(lost::contains)) {
            return Optional.of("on a node that was reinstalled (use corelink run -d)");
        }
        if (entry.isQueuedOffline()) {
            return Optional.of("on a node that is offline");
        }
        if (entry.state().isActive()) {
            return Optional.of(entry.state() == JobEntry.State.UNKNOWN ? "possibly still running" : "still running");
        }
        boolean wasRerun = !stored.rerunAs().isEmpty()
                || !jobs.slurm().rerunAs(entry.status().job().jobId()).isEmpty();
        return wasRerun ? Optional.of("already rerun") : Optional.empty();
    }

    private List<String> passOn(List<JobId> ids, RerunChange change) {
        return Stream.of(
                        change.options().stream(),
                        arguments.get(JobSyntax.NODE).map(node -> JobSyntax.NODE.name() + "=" + node).stream(),
                        JobSyntax.arguments(arguments, List.of(CommandSyntax.JSON, JobSyntax.FOUND), ids).stream())
                .flatMap(words -> words)
                .toList();
    }

    /** If a named job of this node can't be rerun, nothing happens. */
    private LocalReply rerun(List<JobId> ids, RerunChange change) throws CommandException {
        for (JobId id : change.options().isEmpty() ? List.<JobId>of() : ids) {
            if (jobs.view()
                    .node(id.node())
                    .filter(node -> node.state().version().matches("0\\.0(?:[12]\\.|3\\.[01]).*+"))
                    .isPresent()) {
                throw new CommandException(
                        CommandException.UNAVAILABLE,
                        "The node of " + jobs.name(id)
                                + " runs a release before 0.03.2, which can't change a job. Nothing was submitted."
                                + " Upgrade it, or use corelink run -d.");
            }
        }
        ClientSteps steps = new ClientSteps().change(change.options());
        for (JobRecord record : jobs.require(ids.stream().filter(jobs::isHere).toList())) {
            rerun(new JobId(jobs.self().id(), record.number()), record, steps);
        }
        for (JobId id : ids.stream().filter(JobId::isInSlurm).toList()) {
            JobRecord record = jobs.records(List.of(id)).get(id);
            if (record == null) {
                // It may still be waiting or running.
                if (jobs.slurm().failure().isPresent()) {
                    throw jobs.unknownToSlurm(id);
                }
                fromJobFile(id, jobs.unknownToSlurm(id), false, steps);
            } else {
                rerun(id, record, steps);
            }
        }
        List<JobId> rest =
                jobs.forwardOrUseFiles(ids, JobSyntax.RERUN, some -> passOn(some, change), this::rerun, steps);
        if (!rest.stream().allMatch(jobs::isHere)) {
            jobs.tracker().onSentElsewhere(jobs.caller().user(), jobs.now());
        }
        jobs.forward(rest, JobSyntax.RERUN, some -> passOn(some, change), steps);
        return steps.reply();
    }

    private void fromJobFile(JobId id, CommandException missing, boolean isQueued, ClientSteps steps) {
        steps.fromJobFile(
                "rerun",
                id.slurmJob(),
                missing,
                isQueued ? "queued" : "over",
                arguments.get(JobSyntax.NODE).orElse(""),
                arguments.has(CommandSyntax.JSON) ? "json" : "text");
    }

    private void rerun(JobId job, JobRecord record, ClientSteps steps) throws CommandException {
        String id = jobs.name(job, record);
        JobLabels.Stored stored = record.labels().stored();
        JobCommand command = record.command();
        if (!record.labels().user().equals(jobs.caller().user())) {
            throw new CommandException(
                    CommandException.FAILED, id + " is another user's job. Only its owner can rerun it, without sudo.");
        }
        // The accounting database doesn't say whether a job was CoreLink's, but its submitter has a link to its file.
        if (stored == null && job.isInSlurm() && record.isOver()) {
            fromJobFile(job, JobLookup.noJobFile(job), false, steps);
            return;
        }
        if (stored == null || (command == null && !job.isInSlurm())) {
            throw new CommandException(
                    CommandException.FAILED,
                    id + " has no job file, because it wasn't submitted with corelink run -d of 0.03.1 or later.");
        }
        boolean isRunning = !record.isQueued() && !record.isOver();
        if (arguments.has(JobSyntax.FOUND) && (isRunning || !stored.rerunAs().isEmpty())) {
            steps.warn("Skipping " + id + ", which "
                    + (isRunning ? "has started." : "was rerun as " + stored.rerunAs() + "."));
        } else if (isRunning) {
            throw new CommandException(
                    CommandException.FAILED,
                    id + " is still running. To stop it first: corelink kill " + ShellWord.of(id));
        } else if (job.isInSlurm()) {
            fromJobFile(job, JobLookup.noJobFile(job), record.isQueued(), steps);
        } else if (record.isQueued()
                && !arguments.has(JobSyntax.NODE)
                && jobs.self().maintenance(jobs.now()).isPresent()) {
            throw new CommandException(
                    CommandException.NONE_FREE,
                    jobs.self().name() + " is in maintenance, so it takes no new jobs. To move " + id
                            + ", add --node any.");
        } else {
            if (jobs.isClientCurrent()) {
                steps.limit(record.labels().options().timeLimit());
            }
            steps.rerun(
                    record.number(),
                    id,
                    Objects.requireNonNull(command).file(),
                    record.isQueued(),
                    arguments.has(JobSyntax.FOUND),
                    arguments.get(JobSyntax.NODE).orElse(""),
                    arguments.has(CommandSyntax.JSON));
        }
    }
}
