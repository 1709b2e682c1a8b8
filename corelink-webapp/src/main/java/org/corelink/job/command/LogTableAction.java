package org.corelink.job.command;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.search.JobWords.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.SweepIndex;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.list.JobSettings;
import org.corelink.job.reservation.NodeNames;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonFields;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.LocalReply;

/**
 * One call of {@code corelink logs} for several jobs. Each row has the settings that its job ran with and that job's own output, or a warning
 * says that it may not.
 *
 * <p>The caller's node labels all rows, so that the columns fit and the settings are compared across nodes. Each job's own node names the
 * {@linkplain LogSections section} of its log, and {@code lib/log-table} puts the two together.
 */
@Impure
record LogTableAction(JobLookup jobs, CommandArguments arguments) {
    private static final String GAP = "  ";
    private static final int MAX_NAMED = 12;

    LocalReply ofSearch() throws CommandException {
        JobSearch search = new JobSearch(jobs, arguments.words(), JobPeriod.ALL);
        Predicate<JobEntry> hasLog =
                entry -> entry.status() != null && job(entry).isDetached() && jobs.isCallers(record(entry));
        JobList own = search.withoutReplaced(jobs.search(search.all(), arguments.words(), Mode.INTERACTIVE))
                .filter(hasLog);
        List<String> notes = search.notes(own, Mode.INTERACTIVE, hasLog.and(entry -> !search.isReplaced(entry)));
        if (own.entries().isEmpty()) {
            throw LogsAction.noMatch(jobs, arguments.words()).followedBy(notes);
        }
        List<JobEntry> entries = search.inOrder(own);
        SweepIndex sweeps = search.sweeps().index();
        boolean isExplained = search.isOfWholeSweep() || !notes.isEmpty();
        return table(entries, search.all(), sweeps, isExplained ? notes : noteOnReruns(entries, sweeps));
    }

    LocalReply ofIds(List<JobId> ids) throws CommandException {
        JobList all = jobs.listWith(ids);
        Map<JobId, JobEntry> byId = JobLookup.byId(all);
        List<JobEntry> entries = new ArrayList<>();
        for (JobId id : ids) {
            JobEntry entry = byId.get(id);
            if (entry == null) {
                throw CommandException.usage(jobs.name(id) + " isn't listed on this node. For its log, name it alone.");
            }
            LogsAction.requireOwner(jobs, id, record(entry));
            if (!job(entry).isDetached()) {
                throw LogsAction.noLog(jobs, id, record(entry));
            }
            entries.add(entry);
        }
        SweepIndex sweeps = jobs.sweeps().index();
        return table(entries, all, sweeps, noteOnReruns(entries, sweeps));
    }

    /** The part of another node's table that this node has. */
    LocalReply tagged(List<JobId> ids) throws CommandException {
        ClientSteps steps = new ClientSteps();
        addFiles(ids, List.of(), steps);
        return steps.printLogTable("tagged", lines(), arguments.has(JobSyntax.FOLLOW))
                .reply();
    }

    /** Its empty lines end the command once nobody reads them. */
    LocalReply untilOver(List<JobId> ids) {
        ClientSteps steps = new ClientSteps();
        if (!jobs.records(ids).values().stream().allMatch(JobRecord::isOver)) {
            steps.print(List.of(""))
                    .again(
                            ClientSteps.since(arguments).orElse(jobs.now()),
                            jobs.now(),
                            JobSyntax.arguments(arguments, List.of(JobSyntax.UNTIL_OVER), ids));
        }
        return steps.reply();
    }

    private LocalReply table(List<JobEntry> entries, JobList all, SweepIndex sweeps, List<String> notes)
            throws CommandException {
        if (!jobs.isClientCurrent()) {
            throw JobLookup.outdatedClient();
        }
        boolean follows = arguments.has(JobSyntax.FOLLOW);
        ClientSteps steps = new ClientSteps();
        jobs.noteOnMissingArguments(entries).ifPresent(steps::warn);
        notes.forEach(steps::warn);
        List<String> labels = labels(entries, jobs.settings(all, sweeps));
        for (int index = 0; index < entries.size(); index++) {
            steps.addToLogTable("label", key(JobLookup.ids(entries.get(index)).getFirst()), labels.get(index));
        }
        addSources(entries, follows, steps);
        steps.printLogTable(arguments.has(CommandSyntax.JSON) ? "json" : "text", lines(), follows);
        if (lines().equals("1") && !follows) {
            new SnapshotJobs(jobs).report(entries, steps);
        }
        return steps.reply();
    }

    /** Says where the client gets each log. */
    private void addSources(List<JobEntry> entries, boolean follows, ClientSteps steps) throws CommandException {
        List<JobId> files = new ArrayList<>();
        List<JobPart> singles = new ArrayList<>();
        Map<NodeId, List<JobId>> byNode = new LinkedHashMap<>();
        Set<String> offline = new TreeSet<>();
        for (JobEntry entry : entries) {
            JobPart part = entry.firstPart().orElseThrow();
            JobId id = JobId.of(part);
            if (part.record().start() == null && (part.record().isOver() || !follows)) {
                continue;
            }
            if (jobs.isHere(id)) {
                files.add(id);
            } else if (id.isInSlurm() || part.record().labels().isHandedToSlurm()) {
                // A shared home directory can have the log of a Slurm job whose node takes no logins.
                steps.addToLogTable("single", key(id));
                singles.add(part);
            } else if (!follows
                    && LogsAction.isOffline(jobs, id)
                    && jobs.logs().findShared(part).isPresent()) {
                files.add(id);
                offline.add(LogsAction.describeOffline(part));
            } else {
                byNode.computeIfAbsent(id.node(), _ -> new ArrayList<>()).add(id);
            }
        }
        offline.forEach(steps::warn);
        addFiles(files, singles, steps);
        byNode.values().forEach(ids -> addNode(ids, steps));
        if (!singles.isEmpty()) {
            steps.addLogSource("singles", List.of());
        }
    }

    /** The table would silently lack their results. */
    private static List<String> noteOnReruns(List<JobEntry> entries, SweepIndex sweeps) {
        Set<String> listed =
                entries.stream().map(entry -> entry.facts().shortId()).collect(Collectors.toSet());
        List<JobEntry> repeated = entries.stream()
                .filter(entry -> Stream.ofNullable(job(entry).stored())
                        .map(JobLabels.Stored::rerunAs)
                        .anyMatch(id -> !id.isEmpty() && !listed.contains(id)))
                .toList();
        if (repeated.isEmpty()) {
            return List.of();
        }
        String search = repeated.stream()
                .flatMap(entry -> sweeps.sweepOf(entry.id()).stream())
                .distinct()
                .limit(MAX_NAMED)
                .map(sweep -> ShellWord.of(sweep.search()))
                .collect(Collectors.joining(" or "));
        return List.of("Jobs that were rerun: " + repeated.size()
                + ". For their new results: corelink logs --all --tail 1 " + search);
    }

    private void addNode(List<JobId> ids, ClientSteps steps) {
        try {
            steps.addLogSource(NodeNames.find(jobs.view(), ids.getFirst().node().value()), JobId.arguments(ids));
        } catch (CommandException e) {
            steps.warn(String.valueOf(e.getMessage())).exitCode(e.code());
        }
    }

    /**
     * Adds the logs that the client reads itself, and warns of those that may have other jobs' output.
     *
     * @param ids those of this node, and those whose logs are in the home directory
     * @param singles the jobs whose whole logs it prints in another way
     */
    private void addFiles(List<JobId> ids, List<JobPart> singles, ClientSteps steps) throws CommandException {
        List<JobPart> records =
                jobs.tracker().records(Instant.MIN, part -> part.record().number() > 0);
        Map<JobId, JobPart> parts =
                records.stream().collect(Collectors.toMap(JobId::of, part -> part, (first, _) -> first));
        LogSections sections = new LogSections(records, jobs.logs(), jobs.now());
        List<JobPart> doubtful =
                new ArrayList<>(singles.stream().filter(sections::isShared).toList());
        var _ = jobs.require(ids);
        for (JobId id : ids) {
            JobPart part = Objects.requireNonNull(parts.get(id));
            LogsAction.requireOwner(jobs, id, part.record());
            String log = jobs.isHere(id)
                    ? LogsAction.log(jobs, id, part.record())
                    : jobs.logs().findShared(part).orElseThrow();
            LogSections.Section section = sections.of(part);
            String start = part.record().isQueued() ? "end" : Long.toString(section.start());
            steps.addToLogTable("file", key(id), log, start, Objects.toString(section.end(), ""));
            if (section.isDoubtful()) {
                doubtful.add(part);
            }
        }
        if (!ids.isEmpty()) {
            steps.addLogSource("own", JobId.arguments(ids));
        }
        if (!doubtful.isEmpty()) {
            steps.warn("Warning: These jobs share a log with others, so they may show another job's output: "
                    + doubtful.stream().limit(MAX_NAMED).map(JobPart::shortId).collect(Collectors.joining(", "))
                    + (doubtful.size() > MAX_NAMED ? " and " + (doubtful.size() - MAX_NAMED) + " more" : "")
                    + ". Leave out --output, or give each job a file of its own.");
        }
    }

    private List<String> labels(List<JobEntry> entries, JobSettings known) {
        boolean namesDiffer = entries.stream().map(JobEntry::name).distinct().count() > 1;
        Function<JobEntry, String> settings = entry -> known.of(entry).text();
        if (arguments.has(CommandSyntax.JSON)) {
            return entries.stream()
                    .map(entry -> JsonFields.toText(
                            json -> json.text("shortId", entry.facts().shortId())
                                    .text("name", entry.name())
                                    .text("settings", settings.apply(entry))
                                    .text("state", entry.state().key())))
                    .toList();
        }
        List<Function<JobEntry, String>> columns = new ArrayList<>();
        columns.add(entry -> entry.facts().shortId());
        if (namesDiffer
                && entries.stream().anyMatch(entry -> known.of(entry).base().isEmpty())) {
            columns.add(JobEntry::name);
        }
        columns.add(settings);
        if (lines().equals("1") && !arguments.has(JobSyntax.FOLLOW)) {
            columns.add(JobEntry::shownState);
        }
        return align(entries, columns);
    }

    /** A column without any text is left out. */
    private static List<String> align(List<JobEntry> entries, List<Function<JobEntry, String>> columns) {
        List<StringBuilder> rows =
                entries.stream().map(_ -> new StringBuilder()).toList();
        for (Function<JobEntry, String> column : columns) {
            List<String> cells =
                    entries.stream().map(column).map(StyledLine::printable).toList();
            int width = cells.stream().mapToInt(String::length).max().orElse(0);
            for (int row = 0; row < rows.size() && width > 0; row++) {
                String cell = cells.get(row);
                rows.get(row).append(cell).repeat(' ', width - cell.length()).append(GAP);
            }
        }
        return rows.stream().map(StringBuilder::toString).toList();
    }

    private String lines() {
        return arguments
                .get(JobSyntax.TAIL)
                .map(count -> Long.toString(Long.parseLong(count)))
                .orElse("+1");
    }

    private static String key(JobId id) {
        return JobId.arguments(List.of(id)).getFirst();
    }

    private static Job job(JobEntry entry) {
        return Objects.requireNonNull(entry.status()).job();
    }

    private static JobRecord record(JobEntry entry) {
        return job(entry).parts().getFirst().record();
    }
}
