package org.corelink.job.command;

import static org.corelink.node.usage.ExitReason.Signal.SIGKILL;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.search.JobQuery;
import org.corelink.cluster.search.JobWords.Mode;
import org.corelink.job.Exit;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.cluster.RecordHead;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobListJson;
import org.corelink.job.list.JobPeriod;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.LocalReply;
import org.corelink.ui.terminal.SshTarget;
import org.jspecify.annotations.Nullable;

/** One call of {@code corelink wait}. It reports the first jobs that are over, and has the client ask again for the rest. */
@Impure
public record WaitAction(JobLookup jobs, CommandArguments arguments, SweepResults sweeps, ClientTerminal terminal) {

    /** A job that was just submitted to another node is listed here within this time, and one that has exited is over. */
    private static final Duration ARRIVAL = Duration.ofSeconds(2);

    public LocalReply run() throws CommandException, InterruptedException {
        ClientSteps steps = new ClientSteps();
        List<JobId> ids = ids(steps);
        Map<JobId, JobRecord> records = jobs.records(ids);
        Map<JobId, String> lostJobs = jobs.unknownResults(ids);
        List<JobId> over = ids.stream()
                .takeWhile(id -> lostJobs.containsKey(id)
                        || (records.containsKey(id)
                                && Objects.requireNonNull(records.get(id)).isOver()))
                .toList();
        Map<JobId, JobEntry> entries = over.isEmpty() ? Map.of() : JobLookup.byId(jobs.listWith(over));
        List<JobId> reported = new ArrayList<>();
        int done = 0;
        for (JobId id : over) {
            JobEntry entry = entries.get(id);
            String lost = lostJobs.get(id);
            if (lost != null) {
                reportLost(lost, entry, steps);
                done++;
                continue;
            }
            // A job on several nodes can outlast its part on this one.
            JobResult result = entry == null || entry.status() == null
                    ? null
                    : entry.status().result();
            if (entry == null || result == null) {
                break;
            }
            steps.print(List.of(
                            arguments.has(CommandSyntax.JSON)
                                    ? JobListJson.line(entry, jobs.view())
                                    : JobDetail.outcome(entry, terminal)))
                    .exitCode(exitCode(result));
            reported.addAll(JobLookup.ids(entry));
            done++;
        }
        new SnapshotJobs(jobs).report(reported, entries, steps);
        List<JobId> rest = ids.subList(done, ids.size());
        Instant start = ClientSteps.since(arguments).orElse(jobs.now());
        ReportedResults.Wait wait = new ReportedResults.Wait(jobs.caller().person(), start.toEpochMilli());
        sweeps.reported().hold(wait, reported);
        List<JobId> unknown =
                ids.stream().limit(done).filter(lostJobs::containsKey).toList();
        sweeps.reported().addUnknown(wait.user(), unknown, jobs.now());
        if (rest.isEmpty()) {
            sweeps.onCompleted(wait, jobs);
            return steps.reply();
        }
        boolean isFirst = ClientSteps.since(arguments).isEmpty();
        // Once a wait has begun, it outlasts an outage of Slurm's controller.
        if (rest.getFirst().isInSlurm()
                && !records.containsKey(rest.getFirst())
                && (isFirst || jobs.slurm().failure().isEmpty())) {
            return reportForgotten(rest, isFirst, steps);
        }
        if (isFirst) {
            rest.stream()
                    .map(JobId::node)
                    .distinct()
                    .flatMap(node -> jobs.view().node(node).stream())
                    .filter(node -> !node.isAlive())
                    .forEach(node -> steps.warn(
                            node.name() + " isn't online. Waiting for it to report the results of its jobs."));
        }
        Optional<NodeView> remote = jobs.view()
                .node(rest.getFirst().node())
                .filter(node -> !node.self() && node.isAlive() && !records.containsKey(rest.getFirst()));
        List<JobId> forwarded = remote.map(node -> rest.stream()
                        .takeWhile(id -> id.node().equals(node.id()))
                        .toList())
                .orElse(List.of());
        if (remote.isPresent()) {
            steps.forward(
                    remote.get(),
                    JobSyntax.WAIT.verb(),
                    JobSyntax.arguments(arguments, List.of(CommandSyntax.JSON), forwarded));
        }
        if (forwarded.size() < rest.size()) {
            steps.again(
                    start,
                    jobs.now(),
                    JobSyntax.arguments(
                            arguments,
                            List.of(CommandSyntax.JSON, CommandSyntax.FORWARDED),
                            rest.subList(forwarded.size(), rest.size())));
        }
        return steps.reply();
    }

    private void reportLost(String message, @Nullable JobEntry entry, ClientSteps steps) {
        if (entry != null && arguments.has(CommandSyntax.JSON)) {
            steps.print(List.of(JobListJson.line(entry, jobs.view())));
        }
        steps.warn(message).exitCode(CommandException.NO_EXIT_CODE);
    }

    /** Only its owner's files can have the result of the first job. */
    private LocalReply reportForgotten(List<JobId> ids, boolean isFirst, ClientSteps steps) {
        JobId id = ids.getFirst();
        steps.fromJobFile(
                "result",
                id.slurmJob(),
                isFirst
                        ? jobs.unknownToSlurm(id)
                        : new CommandException(
                                CommandException.NO_EXIT_CODE,
                                "Slurm has forgotten " + jobs.name(id) + ", so its result is unknown."),
                arguments.has(CommandSyntax.JSON) ? "json" : "text",
                jobs.slurm().failure().isEmpty() ? "over" : "unknown");
        List<JobId> rest = ids.subList(1, ids.size());
        return (rest.isEmpty() ? steps : steps.next(JobSyntax.arguments(arguments, List.of(CommandSyntax.JSON), rest)))
                .reply();
    }

    private List<JobId> ids(ClientSteps steps) throws CommandException, InterruptedException {
        List<String> words = arguments.words();
        boolean isFirst = ClientSteps.since(arguments).isEmpty();
        List<JobId> ids;
        if (!isFirst || arguments.has(CommandSyntax.FORWARDED)) {
            ids = JobLookup.read(words);
        } else if (JobLookup.areIds(words)) {
            ids = jobs.resolve(words);
        } else if (!JobQuery.wholeSweeps(String.join(" ", words)).isEmpty()) {
            ids = searchWholeSweep(words, steps);
        } else {
            ids = search(words, steps);
        }
        ids = jobs.locate(ids);
        if (arguments.has(CommandSyntax.FORWARDED) || !jobs.caller().mayView()) {
            jobs.requireOwnNode(ids);
        }
        for (JobRecord record : jobs.require(ids.stream().filter(jobs::isHere).toList())) {
            if (!jobs.caller().mayView() && !jobs.isCallers(record)) {
                throw new CommandException(
                        CommandException.FAILED,
                        "Job " + record.number() + " is another user's. You need a CoreLink role to see it.");
            }
        }
        Map<JobId, JobRecord> known = isFirst ? jobs.records(ids) : Map.of();
        for (JobId id : ids) {
            if (isFirst && !known.containsKey(id) && !id.isInSlurm()) {
                SshTarget.require(jobs.view().node(id.node()).orElseThrow());
            }
        }
        return ids;
    }

    /** The rows of its table, also those that are over. */
    private List<JobId> searchWholeSweep(List<String> words, ClientSteps steps)
            throws CommandException, InterruptedException {
        JobLookup latest = jobs.afterArrivals();
        JobSearch search = new JobSearch(latest, words, JobPeriod.HOUR);
        JobList found = search.withoutReplaced(latest.search(search.all(), words, Mode.SCRIPT))
                .filter(entry -> !JobLookup.ids(entry).isEmpty());
        if (found.entries().isEmpty()) {
            throw CommandException.usage("No job matches this search. To list your jobs: corelink jobs --all mine");
        }
        search.describeGaps().forEach(steps::warn);
        return search.inOrder(found).stream()
                .map(entry -> JobLookup.ids(entry).getFirst())
                .toList();
    }

    private List<JobId> search(List<String> words, ClientSteps steps) throws CommandException, InterruptedException {
        if (String.join("", words).isBlank()) {
            throw CommandException.usage("Name the jobs to wait for, such as 17, ws2/17 or mine.");
        }
        Set<JobId> active = new HashSet<>(active(jobs, words));
        JobLookup latest = jobs;
        Set<JobId> returned = sweeps.returned(active, jobs);
        if (!returned.isEmpty()
                || jobs.view().nodes().stream()
                        .anyMatch(node -> !node.self()
                                && node.isAlive()
                                && RecordHead.of(node).isPresent())) {
            Thread.sleep(ARRIVAL);
            latest = jobs.refreshed();
            List<JobId> located = latest.locate(List.copyOf(active));
            active.clear();
            active.addAll(located);
            active.addAll(active(latest, words));
            // One that has left processes on its GPUs is still worth waiting for.
            latest.records(returned).entrySet().stream()
                    .filter(job -> job.getValue().isOver())
                    .forEach(job -> active.remove(job.getKey()));
        }
        List<JobId> lost = onFormerNodes(latest, words);
        JobSearch search = new JobSearch(latest, words, JobPeriod.HOUR);
        List<String> notes = search
                .describeRest(
                        latest.search(search.all(), words, Mode.SCRIPT),
                        Mode.SCRIPT,
                        entry -> entry.group() != JobEntry.State.FINISHED)
                .stream()
                .toList();
        notes.forEach(steps::warn);
        if (active.isEmpty() && lost.isEmpty()) {
            throw CommandException.usage("No queued or running job matches this search."
                            + Optional.of(jobs.adviceOnNames(words))
                                    .filter(advice -> !advice.isEmpty())
                                    .orElse(" For results: corelink jobs --all mine"))
                    .followedBy(notes);
        }
        Set<JobId> earlier = sweeps.of(active, latest);
        Set<JobId> all = new HashSet<>(active);
        all.addAll(earlier);
        JobList list = latest.listWith(all);
        // A job that has matched "running" a moment ago may not any more.
        active.addAll(inOrder(latest.search(list, words, Mode.SCRIPT)).stream()
                .filter(earlier::contains)
                .toList());
        List<JobId> found =
                inOrder(list.filter(entry -> JobLookup.ids(entry).stream().anyMatch(active::contains)));
        // A known failure decides the exit code before an unknown result does.
        return Stream.concat(found.stream(), lost.stream()).distinct().toList();
    }

    /** The matching jobs that hadn't finished when their node left. Like any result, each is only reported once. */
    private List<JobId> onFormerNodes(JobLookup latest, List<String> words) throws CommandException {
        JobList matches = latest.search(latest.list(JobPeriod.HOUR), words, Mode.SCRIPT)
                .filter(entry ->
                        entry.status() != null && !entry.status().state().isOver() && latest.isOnFormerNode(entry));
        return inOrder(matches).stream()
                .filter(id -> !sweeps.reported().containsUnknown(jobs.caller().person(), id))
                .toList();
    }

    private static List<JobId> active(JobLookup jobs, List<String> words) throws CommandException {
        return inOrder(jobs.unfinished(jobs.search(jobs.list(JobPeriod.HOUR), words, Mode.SCRIPT)));
    }

    private static List<JobId> inOrder(JobList list) {
        return list.entries().stream()
                .filter(entry -> entry.status() != null)
                .sorted(Comparator.comparing(
                        entry -> Objects.requireNonNull(entry.status()).job().submitted()))
                .flatMap(entry -> JobLookup.ids(entry).stream().limit(1))
                .toList();
    }

    /** 0 only for a known success. */
    static int exitCode(JobResult result) {
        return switch (result.exit()) {
            case ExitReason.Code(int code) when code != 0 || result.state() == JobState.FINISHED -> code;
            case ExitReason.Signal(int signal) -> Exit.SIGNAL_OFFSET + signal;
            case ExitReason reason when reason.isOutOfMemory() -> Exit.SIGNAL_OFFSET + SIGKILL;
            case null, default -> CommandException.NO_EXIT_CODE;
        };
    }
}
