package org.corelink.job.command;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.search.JobWords.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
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
 * One call of {@code corelink logs} for several jobs. The caller's node labels all of them, so that the columns fit and the settings are
 * compared across nodes. Each job's own node names its log, and {@code lib/log-table} puts the two together.
 */
@Impure
record LogTableAction(JobLookup jobs, CommandArguments arguments) {
    private static final String GAP = "  ";

    LocalReply ofSearch() throws CommandException {
        JobList all = jobs.list(JobPeriod.ALL);
        JobList own = jobs.search(all, arguments.words(), Mode.INTERACTIVE)
                .filter(entry -> entry.status() != null && job(entry).isDetached() && jobs.isCallers(record(entry)));
        if (own.entries().isEmpty()) {
            throw LogsAction.noMatch(jobs, arguments.words());
        }
        Comparator<JobRecord> bySubmission = Comparator.comparingLong(LogTableAction::slurmNumber)
                .thenComparing(JobRecord::submitted)
                .thenComparingLong(JobRecord::number);
        return table(
                own.entries().stream()
                        .sorted(Comparator.comparing(LogTableAction::record, bySubmission))
                        .toList(),
                all);
    }

    /** A Slurm job's record only begins on its node, so its times don't follow the submissions. 0 for other jobs. */
    private static long slurmNumber(JobRecord job) {
        return job.labels().isSlurmJob() ? JobPart.slurmNumber(job.labels().slurmJob()) : 0;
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
        return table(entries, all);
    }

    /** The part of another node's table that this node has. */
    LocalReply tagged(List<JobId> ids) throws CommandException {
        ClientSteps steps = new ClientSteps();
        addOwn(ids, steps);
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

    private LocalReply table(List<JobEntry> entries, JobList all) throws CommandException {
        if (!jobs.isClientCurrent()) {
            throw JobLookup.outdatedClient();
        }
        boolean follows = arguments.has(JobSyntax.FOLLOW);
        ClientSteps steps = new ClientSteps();
        jobs.noteOnMissingArguments(entries).ifPresent(steps::warn);
        noteOnReruns(entries).ifPresent(steps::warn);
        List<String> labels = labels(entries, jobs.arguments(all));
        Map<NodeId, List<JobId>> byNode = new LinkedHashMap<>();
        boolean hasSingles = false;
        for (int index = 0; index < entries.size(); index++) {
            JobRecord record = record(entries.get(index));
            JobId id = JobLookup.ids(entries.get(index)).getFirst();
            steps.addToLogTable("label", key(id), labels.get(index));
            if (record.start() == null && (record.isOver() || !follows)) {
                continue;
            }
            // A shared home directory can have the log of a Slurm job whose node takes no logins.
            if (!jobs.isHere(id) && (id.isInSlurm() || record.labels().isHandedToSlurm())) {
                steps.addToLogTable("single", key(id), "");
                hasSingles = true;
            } else {
                byNode.computeIfAbsent(id.node(), _ -> new ArrayList<>()).add(id);
            }
        }
        for (List<JobId> ids : byNode.values()) {
            addNode(ids, steps);
        }
        if (hasSingles) {
            steps.addLogSource("singles", List.of());
        }
        steps.printLogTable(arguments.has(CommandSyntax.JSON) ? "json" : "text", lines(), follows);
        if (lines().equals("1") && !follows) {
            new SnapshotJobs(jobs).report(entries, steps);
        }
        return steps.reply();
    }

    /** A rerun is a sweep of its own, so the table would silently lack its result. */
    private Optional<String> noteOnReruns(List<JobEntry> entries) {
        Set<String> listed =
                entries.stream().map(entry -> entry.facts().shortId()).collect(Collectors.toSet());
        List<String> reruns = entries.stream()
                .flatMap(entry -> Stream.ofNullable(job(entry).stored()))
                .map(JobLabels.Stored::rerunAs)
                .filter(id -> !id.isEmpty() && !listed.contains(id))
                .toList();
        if (reruns.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("Jobs that were rerun: " + reruns.size()
                + ". For their new results: corelink logs --all --tail 1 " + ShellWord.of(String.join(",", reruns)));
    }

    private void addNode(List<JobId> ids, ClientSteps steps) throws CommandException {
        if (jobs.isHere(ids.getFirst())) {
            addOwn(ids, steps);
            return;
        }
        try {
            steps.addLogSource(NodeNames.find(jobs.view(), ids.getFirst().node().value()), JobId.arguments(ids));
        } catch (CommandException e) {
            steps.warn(String.valueOf(e.getMessage())).exitCode(e.code());
        }
    }

    private void addOwn(List<JobId> ids, ClientSteps steps) throws CommandException {
        List<JobRecord> records = jobs.require(ids);
        for (int index = 0; index < ids.size(); index++) {
            JobRecord record = records.get(index);
            LogsAction.requireOwner(jobs, ids.get(index), record);
            steps.addToLogTable("file", key(ids.get(index)), LogsAction.log(jobs, ids.get(index), record));
        }
        steps.addLogSource("own", JobId.arguments(ids));
    }

    private List<String> labels(List<JobEntry> entries, Map<String, String> differing) {
        boolean namesDiffer = entries.stream().map(JobEntry::name).distinct().count() > 1;
        Function<JobEntry, String> settings = entry -> differing.getOrDefault(entry.id(), "");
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
        if (namesDiffer && entries.stream().map(settings).anyMatch(String::isEmpty)) {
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
