package org.corelink.job.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.search.JobQuery;
import org.corelink.job.list.JobCells;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobEntry.State;
import org.corelink.job.list.JobList;
import org.corelink.job.list.UnlistedNode;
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

    private static final List<Field> FIELDS = Stream.of(
                    Stream.of("ID", "STATE").map(title -> new Field(title, false, TextTable.WHOLE)),
                    Stream.of("USER", "NAME", "NODES").map(title -> new Field(title, false, MIN_TEXT)),
                    Stream.of("GPUS", "TIME", "UTIL", "VRAM", "CPU", "RAM")
                            .map(title -> new Field(title, true, TextTable.WHOLE)))
            .flatMap(fields -> fields)
            .toList();

    private final JobList list;
    private final ClientTerminal terminal;
    private final boolean alwaysHasIds;

    private JobTable(JobList list, ClientTerminal terminal, boolean alwaysHasIds) {
        this.alwaysHasIds = alwaysHasIds;
        this.list = list;
        this.terminal = terminal;
    }

    /** The lines to print for the result of a search, which may be empty. */
    public static List<String> lines(JobList list, String search, ClientTerminal terminal) {
        return lines(list, search, counts(list, "in the last " + list.period().text()), terminal, false);
    }

    /** The same with another summary. */
    static List<String> lines(
            JobList list, String search, List<String> counts, ClientTerminal terminal, boolean alwaysHasIds) {
        JobTable table = new JobTable(list, terminal, alwaysHasIds);
        List<String> lines = new ArrayList<>();
        List<String> sentences = new ArrayList<>();
        if (list.entries().isEmpty()) {
            sentences.add(search.isEmpty() ? table.nothing() : "No jobs match this search.");
        } else {
            lines.addAll(table.rows());
            lines.add("");
            sentences.add(String.join(" · ", counts));
        }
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

    private Stream<String> cells(JobEntry entry) {
        Stream<String> texts = Stream.of(
                entry.facts().shortId().isEmpty() && alwaysHasIds
                        ? "-"
                        : entry.facts().shortId(),
                entry.stateText(),
                entry.user().isEmpty() ? Cell.UNKNOWN.text() : entry.user() + (entry.isUserGuessed() ? "?" : ""),
                entry.name().isEmpty() ? "-" : entry.name(),
                entry.placeText(),
                entry.gpus() == null ? Cell.UNKNOWN.text() : entry.gpus().toString());
        Stream<String> numbers =
                JobCells.compact(entry, list.time()).texts().stream().skip(1);
        return Stream.concat(texts, numbers);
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
        List<Entry> rows = list.entries().stream()
                .map(entry -> new Entry(
                        cells(entry).skip(first).toList(),
                        List.of(Style.PLAIN, style(entry)).subList(first, 2),
                        entry.describe(time::format),
                        List.of()))
                .toList();
        return TextTable.of(terminal).lines(FIELDS.subList(first, FIELDS.size()), rows);
    }

    private static Style style(JobEntry entry) {
        return switch (entry.state()) {
            case RUNNING -> entry.facts().isSuspended() ? Style.PLAIN : Style.GOOD;
            case STALLED -> Style.WARNING;
            case FAILED -> Style.BAD;
            case QUEUED, RESERVED, ALLOCATED -> Style.PLAIN;
            case FINISHED ->
                entry.status() != null && entry.status().hiddenCrash().isPresent() ? Style.WARNING : Style.FAINT;
            case UNKNOWN, STOPPED -> Style.FAINT;
        };
    }

    /** {@code span} says when the finished jobs ended. */
    static List<String> counts(JobList list, String span) {
        return JobList.groups().stream()
                .filter(group -> list.count(group) > 0)
                .map(group -> Quantity.count(list.count(group)) + " " + group.key()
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
