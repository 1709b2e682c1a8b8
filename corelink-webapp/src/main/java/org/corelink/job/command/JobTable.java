package org.corelink.job.command;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.search.JobQuery;
import org.corelink.job.FailureCause;
import org.corelink.job.JobFindings;
import org.corelink.job.JobResult;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.list.JobCells;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobEntry.State;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobSettings;
import org.corelink.job.list.UnlistedNode;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.table.StyledLine.Style;
import org.corelink.ui.table.TextTable;
import org.corelink.ui.table.TextTable.Entry;
import org.corelink.ui.table.TextTable.Field;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.TerminalTime;

/** The output of {@code corelink jobs}: a table, a summary, and the nodes whose jobs are missing. */
public final class JobTable {
    private static final int MIN_TEXT = 8;
    private static final int MAX_NAMED_NODES = 8;

    /** Enough for "out of GPU memory". */
    private static final int MIN_RESULT = 17;

    /** It is left out if all its cells are empty. */
    private record JobColumn(Field field, Function<JobEntry, String> cell) {
        static JobColumn text(String title, int least, Function<JobEntry, String> cell) {
            return new JobColumn(new Field(title, false, least), cell);
        }

        static JobColumn number(String title, Function<JobEntry, String> cell) {
            return new JobColumn(new Field(title, true, TextTable.WHOLE), cell);
        }
    }

    private final JobList list;
    private final ClientTerminal terminal;
    private final boolean alwaysHasIds;
    private final SweepFolds folds;

    private JobTable(JobList list, SweepFolds folds, ClientTerminal terminal, boolean alwaysHasIds) {
        this.folds = folds;
        this.alwaysHasIds = alwaysHasIds;
        this.list = list;
        this.terminal = terminal;
    }

    /** The lines to print for the result of a search, which may be empty. See {@link JobSettings} for {@code arguments}. */
    public static List<String> lines(
            JobList list, String search, Map<String, String> arguments, ClientTerminal terminal) {
        return lines(
                list,
                search,
                counts(list, "in the last " + list.period().text(), terminal),
                new SweepFolds(arguments),
                terminal,
                false);
    }

    /** The same with another summary. */
    static List<String> lines(
            JobList list,
            String search,
            List<String> counts,
            SweepFolds folds,
            ClientTerminal terminal,
            boolean alwaysHasIds) {
        JobTable table = new JobTable(list, folds, terminal, alwaysHasIds);
        List<String> lines = new ArrayList<>();
        List<String> sentences = new ArrayList<>();
        if (list.entries().isEmpty()) {
            sentences.add(search.isEmpty() ? table.nothing() : "No jobs match this search.");
        } else {
            lines.addAll(table.rows());
            lines.add("");
            sentences.add(String.join(" · ", counts));
        }
        list.entries().stream()
                .flatMap(entry -> folds.find(entry).stream())
                .findFirst()
                .ifPresent(
                        fold -> sentences.add("To list a sweep's jobs: corelink jobs " + ShellWord.of(fold.search())));
        sentences.addAll(notes(list));
        sentences.addAll(JobQuery.parse(search).conversions());
        sentences.forEach(
                text -> lines.addAll(TextTable.wrap(text, terminal.columns().orElse(TextTable.WHOLE))));
        return lines;
    }

    /** The hints for its search as text for standard error; empty if there are none. */
    public static String hints(JobList list) {
        return list.hints().stream()
                .map(hint -> StyledLine.printable(hint) + ".")
                .collect(Collectors.joining(" "));
    }

    private String nothing() {
        return list.unlisted().isEmpty()
                ? "No jobs are running or queued, and no GPUs are reserved."
                : "No jobs are visible from this node.";
    }

    /** Scripts read a pipe's columns by their positions, so these never change. */
    private List<JobColumn> columns(TerminalTime time) {
        boolean isPipe = terminal.columns().isEmpty();
        IdentityHashMap<JobEntry, JobCells> built = new IdentityHashMap<>();
        Function<JobEntry, JobCells> cells =
                entry -> built.computeIfAbsent(entry, _ -> JobCells.compact(entry, list.time(), !isPipe));
        return List.of(
                JobColumn.text(
                        "ID",
                        TextTable.WHOLE,
                        entry -> entry.facts().shortId().isEmpty() && alwaysHasIds
                                ? "-"
                                : entry.facts().shortId()),
                JobColumn.text("STATE", TextTable.WHOLE, isPipe ? JobEntry::stateText : JobEntry::shownState),
                JobColumn.text(
                        "USER",
                        MIN_TEXT,
                        entry -> entry.user().isEmpty()
                                ? Cell.UNKNOWN.text()
                                : entry.user() + (entry.isUserGuessed() ? "?" : "")),
                JobColumn.text(
                        "NAME",
                        isPipe ? MIN_TEXT : 3 * MIN_TEXT,
                        entry -> entry.name().isEmpty() ? "-" : entry.name()),
                JobColumn.text("ARGUMENTS", 3 * MIN_TEXT, entry -> isPipe ? "" : folds.arguments(entry)),
                JobColumn.text("CAUSE", MIN_RESULT, entry -> isPipe ? "" : cause(entry)),
                JobColumn.text("NODES", MIN_TEXT, JobEntry::placeText),
                JobColumn.number("GPUS", entry -> Objects.toString(entry.gpus(), Cell.UNKNOWN.text())),
                JobColumn.number("TIME", cells.andThen(JobCells::runtime)),
                JobColumn.number("UTIL", cells.andThen(JobCells::utilization)),
                JobColumn.number("VRAM", cells.andThen(JobCells::gpuMemory)),
                JobColumn.number("CPU", isPipe ? cells.andThen(JobCells::cpu) : _ -> ""),
                JobColumn.number("RAM", isPipe ? cells.andThen(JobCells::ram) : _ -> ""),
                JobColumn.number(
                        "ENDED",
                        entry -> isPipe || entry.group() != State.FINISHED || entry.end() == null
                                ? ""
                                : time.format(entry.end())));
    }

    private static String cause(JobEntry entry) {
        if (entry.state() != State.FAILED && entry.state() != State.STOPPED) {
            return "";
        }
        JobStatus status = entry.status();
        return status == null || status.result() == null
                ? entry.detail().replaceAll("^Result: |\\.$", "")
                : status.failureCause()
                        .map(FailureCause::describe)
                        .orElse(
                                status.result().cause() == JobResult.Cause.TIME_LIMIT
                                        ? "time limit"
                                        : status.result().describe());
    }

    /** In a terminal, a job that is over only has one for what its state and cause don't say. */
    private String detail(JobEntry entry, TerminalTime time) {
        if (terminal.columns().isEmpty()) {
            return (entry.describe(time::format)
                            + (alwaysHasIds && !folds.arguments(entry).isEmpty()
                                    ? " Arguments: " + folds.arguments(entry)
                                    : ""))
                    .strip();
        }
        if (entry.group() != State.FINISHED) {
            return entry.describe(time::format);
        }
        JobStatus status = entry.status();
        return status != null
                        && (status.hiddenCrash().isPresent()
                                || status.job().shareAdvice().isPresent()
                                || status.loggedError().isPresent()
                                || !status.conflicts().isEmpty())
                ? entry.detail()
                : "";
    }

    /** A narrow column cuts off what a rerun has changed, which comes last. */
    private String describeChanges(JobEntry entry) {
        boolean isRerun = Stream.ofNullable(entry.status())
                .flatMap(status -> Stream.ofNullable(status.job().stored()))
                .anyMatch(stored -> !stored.rerunOf().isEmpty());
        String changes = JobSettings.findChanges(folds.arguments(entry));
        return isRerun && terminal.columns().isPresent() && !changes.isEmpty() ? "Rerun with: " + changes : "";
    }

    private List<String> rows() {
        // Scripts read piped output by its columns, which had no ID.
        int width = terminal.columns().orElse(0);
        int longestId = list.entries().stream()
                .mapToInt(entry -> StyledLine.width(entry.facts().shortId()))
                .max()
                .orElse(0);
        int first = !alwaysHasIds && (longestId == 0 || longestId > width / 4) ? 1 : 0;
        TerminalTime time = new TerminalTime(list.time(), terminal.zone());
        List<JobColumn> columns = columns(time).stream()
                .skip(first)
                .filter(column -> list.entries().stream()
                        .anyMatch(entry -> !cell(column, entry).isEmpty()))
                .toList();
        List<Entry> rows = list.entries().stream()
                .map(entry -> new Entry(
                        columns.stream().map(column -> cell(column, entry)).toList(),
                        List.of(
                                        Style.PLAIN,
                                        folds.find(entry).map(JobTable::style).orElse(style(entry)))
                                .subList(first, 2),
                        folds.find(entry)
                                .map(SweepFolds.Fold::detail)
                                .orElseGet(() -> (describeChanges(entry) + " " + detail(entry, time)).strip()),
                        List.of()))
                .toList();
        return TextTable.of(terminal)
                .lines(columns.stream().map(JobColumn::field).toList(), rows);
    }

    private String cell(JobColumn column, JobEntry entry) {
        return folds.find(entry)
                .map(fold -> fold.cells().getOrDefault(column.field.title(), ""))
                .orElseGet(() -> column.cell.apply(entry));
    }

    private static Style style(SweepFolds.Fold sweep) {
        return switch (sweep.state()) {
            case "running" -> Style.GOOD;
            case "stalled" -> Style.WARNING;
            case "failed" -> Style.BAD;
            case "queued" -> Style.PLAIN;
            default -> Style.FAINT;
        };
    }

    private static Style style(JobEntry entry) {
        return switch (entry.state()) {
            case RUNNING -> entry.facts().isSuspended() ? Style.PLAIN : Style.GOOD;
            case STALLED -> Style.WARNING;
            case FAILED -> Style.BAD;
            case QUEUED, RESERVED, ALLOCATED -> Style.PLAIN;
            case FINISHED ->
                entry.status() != null && entry.status().hiddenCrash().isPresent() ? Style.BAD : Style.FAINT;
            case UNKNOWN, STOPPED -> Style.FAINT;
        };
    }

    /** {@code span} says when the finished jobs ended. Scripts have always read unknown jobs as running or queued. */
    static List<String> counts(JobList list, String span, ClientTerminal terminal) {
        JobList known = list.filter(
                entry -> entry.state() != State.UNKNOWN || terminal.columns().isEmpty());
        int unknown = list.entries().size() - known.entries().size();
        List<String> counts = new ArrayList<>(countKnown(known, span, terminal));
        if (unknown > 0) {
            counts.addFirst(Quantity.count(unknown) + " " + State.UNKNOWN.key());
        }
        return counts;
    }

    private static List<String> countKnown(JobList list, String span, ClientTerminal terminal) {
        return JobList.groups().stream()
                .filter(group -> list.count(group) > 0)
                .map(group -> (group == State.FINISHED && terminal.columns().isPresent()
                                ? JobFindings.countCauses(list.entries().stream()
                                        .filter(entry -> entry.isIn(group))
                                        .map(JobEntry::shownState))
                                : Quantity.count(list.count(group)) + " " + group.key())
                        + (group == State.FINISHED ? " " + span : ""))
                .toList();
    }

    static List<String> notes(JobList list) {
        Map<UnlistedNode.Reason, List<String>> hosts = list.unlisted().stream()
                .collect(Collectors.groupingBy(
                        UnlistedNode::reason,
                        TreeMap::new,
                        Collectors.mapping(UnlistedNode::host, Collectors.toList())));
        return hosts.entrySet().stream()
                .map(group -> group.getKey() == UnlistedNode.Reason.SLURM
                        ? "Note: " + group.getKey().text()
                        : "Note: Jobs on " + names(group.getValue()) + " may be missing. "
                                + group.getKey().text()
                                + (group.getKey() == UnlistedNode.Reason.UNREADABLE ? "" : " Run this command there."))
                .toList();
    }

    private static String names(List<String> hosts) {
        return hosts.stream().limit(MAX_NAMED_NODES).collect(Collectors.joining(", "))
                + (hosts.size() > MAX_NAMED_NODES ? " and " + (hosts.size() - MAX_NAMED_NODES) + " more nodes" : "");
    }
}
