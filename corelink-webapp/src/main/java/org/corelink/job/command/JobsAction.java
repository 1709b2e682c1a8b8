package org.corelink.job.command;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.search.JobQuery;
import org.corelink.cluster.search.JobWords.Mode;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.WaitReason;
import org.corelink.job.cluster.GpuPause;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.SweepIndex;
import org.corelink.job.cluster.WholeSweep;
import org.corelink.job.command.JobsOptions.Form;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobListJson;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.list.SweepLookup;
import org.corelink.job.page.SweepRow;
import org.corelink.job.reservation.NodeNames;
import org.corelink.job.run.StrandedJobs;
import org.corelink.shared.Impure;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.table.TextTable;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.LocalReply;
import org.corelink.ui.terminal.TerminalTime;
import org.jspecify.annotations.Nullable;

/** One call of {@code corelink jobs}. */
@Impure
public record JobsAction(
        JobLookup jobs, CommandArguments arguments, ClientTerminal terminal, Function<JobRecord, String> output) {
    /** The short list has so many of the caller's results, and of each user's queued jobs. */
    private static final int SHORT_ROWS = 10;

    /** The rows of queued jobs name all paused GPUs. */
    private static final int MAX_PAUSES = 3;

    public LocalReply run() throws CommandException {
        JobsOptions options = JobsOptions.of(arguments, terminal, jobs.now());
        String search = TerminalSyntax.search(arguments);
        List<JobId> ids = jobs.locate(ids(search));
        if (ids.size() == 1) {
            return one(ids.getFirst(), options);
        }
        if (options.form() == Form.TERMINAL && search.isEmpty() && options.isUsualPeriod()) {
            return shortList();
        }
        JobSearch searched = ids.isEmpty() ? new JobSearch(jobs, List.of(search), options.period()) : null;
        JobList all = searched == null ? jobs.listWith(ids) : searched.all();
        JobList found = ids.isEmpty()
                ? options.limit(jobs.filter(all, search, options.searchMode()))
                : all.filter(entry -> JobLookup.ids(entry).stream().anyMatch(ids::contains));
        List<String> notes = new ArrayList<>();
        if (found.entries().isEmpty() && search.matches("[0-9]{1,18}")) {
            notes.add(jobs.self().name() + " has no job " + search + ". IDs on other nodes look like ws2/17.");
        } else if (options.form() != Form.JSON) {
            notes.add(JobTable.hints(found));
            notes.add(describeOmissions(found, searched, search, options));
            notes.add(advice(found));
            notes.add(cutShort(all, search, options, "time-limit", "their time limit"));
            notes.add(cutShort(all, search, options, "preempted", "preemption"));
            notes.add(
                    found.entries().isEmpty()
                            ? jobs.adviceOnNames(List.of(search)).strip()
                            : "");
        }
        if (searched != null && options.form() != Form.JSON) {
            adviseOnResults(found, all, search, options).ifPresent(notes::add);
        }
        if (searched != null && searched.isOfWholeSweep() && options.form() == Form.TERMINAL) {
            found = new JobList(found.time(), searched.inOrder(found), found.unlisted(), found.period());
        }
        if (JobSyntax.searchesArguments(arguments)) {
            jobs.noteOnMissingArguments(all.entries()).ifPresent(notes::add);
        }
        if (ids.isEmpty() && jobs.slurm().isEngine()) {
            jobs.slurm().failure().ifPresent(notes::add);
        }
        notes.removeIf(String::isEmpty);
        return new LocalReply(0, text(found, all, search, !ids.isEmpty(), options), String.join("\n", notes));
    }

    /** A script's search takes {@code succeeded} for a name, so {@code -succeeded} leaves out nothing. */
    private Optional<String> adviseOnResults(JobList found, JobList all, String search, JobsOptions options)
            throws CommandException {
        Optional<String> advice = JobLookup.adviceOnResults(search.replace("-succeeded", "succeeded"))
                .filter(_ -> options.searchMode() == Mode.SCRIPT);
        if (advice.isEmpty() || found.entries().isEmpty()) {
            return advice;
        }
        int inTerminal = options.limit(jobs.filter(all, search, Mode.INTERACTIVE))
                .entries()
                .size();
        return advice.filter(_ -> inTerminal < found.entries().size());
    }

    /** {@code searched} is null for a list of IDs. */
    private String describeOmissions(JobList found, @Nullable JobSearch searched, String search, JobsOptions options)
            throws CommandException {
        if (searched == null) {
            return String.join("\n", options.omissions(found, 0));
        }
        boolean hasPeriod = !searched.isOfWholeSweep();
        String inForm = String.join("\n", options.omissions(found, hasPeriod ? countOlder(found, search, options) : 0));
        Optional<String> rest = options.isUsualPeriod()
                ? searched.describeRestOrOlder(found, options.searchMode(), _ -> true)
                : searched.describeRest(
                        jobs.filter(searched.all(), search, options.searchMode()), options.searchMode(), _ -> true);
        return Stream.of(Stream.of(inForm), searched.describeGaps().stream(), rest.stream())
                .flatMap(notes -> notes)
                .collect(Collectors.joining(" "))
                .strip();
    }

    /** Such jobs are stopped, but somebody who looks for failures wants to know of them. */
    private String cutShort(JobList all, String search, JobsOptions options, String cause, String text)
            throws CommandException {
        String other = JobQuery.replaceFailed(search, cause);
        Set<JobEntry> listed = Collections.newSetFromMap(new IdentityHashMap<>());
        if (other.equals(search)
                || all.entries().stream().noneMatch(entry -> entry.state() == JobEntry.State.STOPPED)) {
            return "";
        }
        listed.addAll(jobs.filter(all, search, options.searchMode()).entries());
        long count = options.limit(jobs.filter(all, other, options.searchMode())).entries().stream()
                .filter(entry -> entry.state() == JobEntry.State.STOPPED && !listed.contains(entry))
                .count();
        return count == 0
                ? ""
                : "Jobs that were stopped by " + text + ": " + count + ". To list them: corelink jobs "
                        + ShellWord.of(other);
    }

    /** How many more matches a terminal would get. */
    private int countOlder(JobList found, String search, JobsOptions options) throws CommandException {
        return options.form() == Form.PIPED && options.isUsualPeriod()
                ? Math.max(
                        0,
                        jobs.filter(jobs.list(JobPeriod.DAY), search, options.searchMode())
                                        .entries()
                                        .size()
                                - found.entries().size())
                : 0;
    }

    /** Why the caller's jobs may be waiting, and what to do. */
    private String advice(JobList list) {
        String user = jobs.caller().user();
        List<JobPart> queued = list.entries().stream()
                .filter(entry -> entry.queue() != null && entry.isOf(user))
                .flatMap(entry -> Stream.ofNullable(entry.status()))
                .map(status -> status.job().parts().getFirst())
                .filter(part -> !part.isOnlyInSlurm() && !isOnOfflineNode(part))
                .toList();
        List<GpuPause> pauses = jobs.tracker().pauses();
        return Stream.of(
                        offlineNotes(list),
                        pauses.stream()
                                .filter(pause -> pause.user().equals(user) && pause.isActive(jobs.now()))
                                .limit(MAX_PAUSES)
                                .map(pause -> pause.explain(new TerminalTime(jobs.now(), terminal.zone())::format)),
                        StrandedJobs.advice(queued, pauses, jobs.view(), jobs.now()).stream())
                .flatMap(lines -> lines)
                .map(StyledLine::printable)
                .collect(Collectors.joining("\n"));
    }

    /** Such a node may have taken more of the caller's jobs than it has reported. */
    private Stream<String> offlineNotes(JobList list) {
        return list.entries().stream()
                .filter(entry -> entry.isOf(jobs.caller().user()))
                .flatMap(entry -> Stream.ofNullable(entry.status()))
                .flatMap(status -> status.job().parts().stream())
                .filter(part -> !part.record().isOver() && isOnOfflineNode(part))
                .map(JobPart::host)
                .distinct()
                .map(host -> "Note: " + host + " isn't online, so your jobs there may be missing or out of date.");
    }

    private boolean isOnOfflineNode(JobPart part) {
        return jobs.view().node(part.node()).filter(node -> !node.isAlive()).isPresent();
    }

    /** What the search means as an ID. A pod's name can look like one. */
    private List<JobId> ids(String search) throws CommandException {
        if (arguments.has(CommandSyntax.FORWARDED)) {
            List<JobId> ids = JobLookup.read(arguments.words());
            jobs.requireOwnNode(ids);
            return ids;
        }
        if (!JobLookup.areIds(List.of(search))) {
            return List.of();
        }
        List<JobId> ids = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        try {
            for (String word : JobLookup.split(List.of(search))) {
                if (!ids.addAll(jobs.meanings(word))) {
                    unknown.add(word);
                }
            }
        } catch (CommandException e) {
            if (jobs.tracker().all().stream()
                    .anyMatch(status -> status.job().user().contains(search))) {
                return List.of();
            }
            throw e;
        }
        if (!unknown.isEmpty() && (!ids.isEmpty() || search.contains("/"))) {
            // It names the first of them in its refusal.
            return jobs.resolve(unknown);
        }
        return ids;
    }

    private String text(JobList list, JobList all, String search, boolean showsCommands, JobsOptions options) {
        if (options.form() == Form.JSON) {
            Map<String, String> settings = showsCommands ? recordedSettings(list) : jobs.arguments(all);
            return new String(
                    JobListJson.write(
                            list, jobs.view(), entry -> jobs.command(entry).filter(_ -> showsCommands), settings),
                    StandardCharsets.UTF_8);
        }
        if (options.form() == Form.TERMINAL) {
            JobList sorted = list.withActiveFirst();
            SweepFolds folds =
                    new SweepFolds(jobs, jobs.sweeps(), sorted, all, SweepRow.isUnfiltered(search, list), terminal);
            return String.join("\n", options.lines(sorted, search, folds));
        }
        return String.join(
                "\n", options.lines(list, search, options.form() == Form.LONG ? jobs.arguments(all) : Map.of()));
    }

    /** The sweeps of these jobs, as far as the records have them. Asking Slurm would take longer than all the rest. */
    private SweepIndex recordedSweeps(JobList list) {
        Set<String> users = list.entries().stream().map(JobEntry::user).collect(Collectors.toSet());
        return new SweepIndex(Stream.concat(
                jobs
                        .tracker()
                        .records(
                                Instant.MIN,
                                part -> users.contains(part.record().labels().user()))
                        .stream(),
                list.entries().stream().flatMap(entry -> entry.firstPart().stream())));
    }

    /** For jobs that are named by their IDs, and come with their commands. So these need no arguments that differ. */
    private Map<String, String> recordedSettings(JobList list) {
        return jobs.settings(list.filter(_ -> false), recordedSweeps(list)).texts(list.entries());
    }

    /** Only the job's node knows its command and log. A script gets this node's copy, which needs no SSH. */
    private LocalReply one(JobId id, JobsOptions options) throws CommandException {
        boolean isDetailed = options.form() == Form.TERMINAL || options.form() == Form.LONG;
        JobList all = jobs.listWith(List.of(id));
        JobList list = all.filter(entry -> JobLookup.ids(entry).contains(id));
        List<String> known = list.entries().stream()
                .findFirst()
                .map(entry -> isDetailed
                        ? JobDetail.lines(
                                entry,
                                jobs.command(entry)
                                        .map(command -> withOutput(command, id))
                                        .map(command -> command.withSettings(
                                                recordedSettings(list).getOrDefault(entry.id(), ""))),
                                describeSweep(entry, list),
                                terminal,
                                jobs.now())
                        : text(list, list, "", true, options).lines().toList())
                .orElse(List.of());
        NodeView node = id.isInSlurm()
                ? jobs.self()
                : NodeNames.find(jobs.view(), id.node().value());
        if (node.self() && known.isEmpty()) {
            var _ = jobs.require(id);
            throw new CommandException(
                    CommandException.FAILED,
                    jobs.name(id)
                            + " isn't listed yet. CoreLink is still starting, or the job is Slurm's and hasn't used"
                            + " its GPUs.");
        }
        boolean isOthers = list.entries().stream()
                .anyMatch(entry ->
                        !entry.isOf(jobs.caller().user()) && !jobs.caller().isRoot());
        boolean canAskNode = !node.self() && node.isAlive() && !node.state().simulated();
        boolean isForOwnerInTerminal = isDetailed && terminal.columns().isPresent() && !isOthers;
        if (!known.isEmpty() && !(canAskNode && isForOwnerInTerminal)) {
            String note = isDetailed ? ownJobsAhead(list.entries().getFirst(), all) : "";
            Optional<JobRecord.JobCommand> cut = jobs.command(list.entries().getFirst())
                    .filter(command -> command.isCut() && !command.file().isEmpty());
            if (options.form() == Form.PIPED) {
                note = String.join("\n", options.omissions(list, 0));
            }
            SnapshotJobs snapshots = new SnapshotJobs(jobs);
            JobStatus status = list.entries().getFirst().status();
            boolean tellsOfResults = options.form() != Form.JSON
                    && status != null
                    && snapshots.mayHaveSnapshot(status.job().parts().getFirst());
            if (isOthers || !jobs.isClientCurrent() || (!tellsOfResults && (!isDetailed || cut.isEmpty()))) {
                return new LocalReply(0, String.join("\n", known), note);
            }
            ClientSteps steps = withWholeCommand(known, cut.map(JobRecord.JobCommand::file), note);
            return snapshots.report(list.entries(), isDetailed, steps).reply();
        }
        return new ClientSteps()
                .forward(
                        node,
                        TerminalSyntax.JOBS.verb(),
                        JobSyntax.arguments(
                                arguments,
                                List.of(CommandSyntax.JSON, TerminalSyntax.LONG, TerminalSyntax.QUIET),
                                List.of(id)))
                .orPrint(known)
                .reply();
    }

    /** The search for its sweep; empty for a job alone. Scripts have always read the ID of the sweep without reruns. */
    private String describeSweep(JobEntry entry, JobList list) {
        if (terminal.columns().isEmpty()) {
            String sweep = Objects.requireNonNull(entry.status()).job().sweep();
            return sweep.isEmpty() ? "" : "sweep:" + sweep;
        }
        return recordedSweeps(list)
                .sweepOf(entry.id())
                .filter(sweep -> sweep.attempts().size() > 1)
                .map(WholeSweep::search)
                .orElse("");
    }

    /** A record only has the beginning of a long command, so the client reads it from the job file. */
    private static ClientSteps withWholeCommand(List<String> details, Optional<String> file, String note) {
        ClientSteps steps = new ClientSteps();
        note.lines().forEach(steps::warn);
        for (String line : details) {
            if (line.startsWith(JobDetail.COMMAND) && file.isPresent()) {
                steps.printCommand(file.get(), JobDetail.COMMAND, line);
            } else {
                steps.print(List.of(line));
            }
        }
        return steps;
    }

    /** Empty unless it's the caller's job, and waits behind others of theirs. */
    private String ownJobsAhead(JobEntry job, JobList all) {
        String user = jobs.caller().user();
        if (job.queue() == null || !job.isOf(user)) {
            return "";
        }
        int position = job.queue().position();
        long count = all.entries().stream()
                .filter(other -> other.isOf(user) && other.places().equals(job.places()))
                .filter(other -> other.queue() != null && other.queue().position() < position)
                .count();
        return WaitReason.describeOwnAhead(count, job.facts().shortId());
    }

    private JobRecord.JobCommand withOutput(JobRecord.JobCommand command, JobId id) {
        return jobs.records(List.of(id)).values().stream()
                .filter(jobs::isCallers)
                .map(output)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .map(command::withLogEnd)
                .orElse(command);
    }

    /** Active jobs, and the caller's results of a day with the failures first. A sweep counts as one. */
    private LocalReply shortList() {
        String user = jobs.caller().person();
        List<JobPart> results = jobs.tracker()
                .records(
                        jobs.now().minus(JobPeriod.DAY.length()),
                        part -> part.record().isOver()
                                && part.record().labels().user().equals(user));
        Map<Boolean, List<JobPart>> failed = results.stream()
                .collect(Collectors.partitioningBy(part -> result(part).state() == JobState.FAILED));
        Set<JobRecord> shown = Collections.newSetFromMap(new IdentityHashMap<>());
        SweepLookup sweeps = jobs.sweeps();
        boolean hasMore = false;
        for (List<JobPart> some : failed.values()) {
            Set<WholeSweep> seen = new HashSet<>();
            List<JobPart> newest = some.stream()
                    .sorted(Comparator.comparing(part -> result(part).time(), Comparator.reverseOrder()))
                    .filter(part -> sweeps.index()
                            .sweepOf(part.id())
                            .filter(WholeSweep::isFolded)
                            .map(seen::add)
                            .orElse(true))
                    .toList();
            newest.stream().limit(SHORT_ROWS).forEach(part -> shown.add(part.record()));
            hasMore |= newest.size() > SHORT_ROWS;
        }
        List<JobStatus> listed =
                jobs.tracker().all(JobPeriod.DAY.length(), part -> shown.contains(part.record())).stream()
                        .filter(status -> !status.state().isOver()
                                || status.job().parts().stream().anyMatch(part -> shown.contains(part.record())))
                        .toList();
        JobList list = JobList.of(jobs.tracker(), listed, JobPeriod.DAY, jobs.view(), jobs.now())
                .with(jobs.slurm(), jobs.view())
                .filter(entry -> entry.status() == null
                        || entry.group() != JobEntry.State.FINISHED
                        || !entry.status().job().parts().getFirst().isOnlyInSlurm()
                        || entry.isOf(user))
                .search("", user, jobs.view())
                .withActiveFirst();
        SweepFolds folds = new SweepFolds(jobs, sweeps, list, list, true, terminal);
        JobList folded = folds.fold(list);
        Map<String, Integer> queued = new HashMap<>();
        Map<JobEntry.State, Integer> unrecorded = new EnumMap<>(JobEntry.State.class);
        JobList rows = folded.filter(entry -> entry.group() != JobEntry.State.FINISHED
                        || JobLookup.ids(entry).stream().noneMatch(JobId::isInSlurm)
                        || unrecorded.merge(entry.state(), 1, Integer::sum) <= SHORT_ROWS)
                .filter(entry -> entry.queue() == null || queued.merge(entry.user(), 1, Integer::sum) <= SHORT_ROWS);
        List<String> counts = new ArrayList<>(
                JobTable.counts(list.filter(entry -> entry.state().group() != JobEntry.State.FINISHED), "", terminal));
        if (!results.isEmpty()) {
            counts.add(Quantity.count(results.size()) + " of yours ended in the last 24 hours, "
                    + Quantity.count(Objects.requireNonNull(failed.get(true)).size()) + " failed");
        }
        List<String> lines = new ArrayList<>(JobTable.lines(rows, "", counts, folds, terminal, false));
        if (hasMore || rows.entries().size() < folded.entries().size()) {
            lines.addAll(TextTable.wrap(
                    "For the rest, add a search such as mine, queued or failed, or --all.",
                    terminal.columns().orElseThrow()));
        }
        return new LocalReply(0, String.join("\n", lines), advice(list));
    }

    private static JobResult result(JobPart part) {
        return Objects.requireNonNull(part.record().result());
    }
}
