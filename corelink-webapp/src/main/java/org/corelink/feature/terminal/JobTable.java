package org.corelink.feature.terminal;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Quantity;
import org.corelink.feature.job.JobCells;
import org.corelink.feature.job.JobEntry;
import org.corelink.feature.job.JobEntry.State;
import org.corelink.feature.job.JobList;
import org.corelink.feature.job.UnlistedNode;
import org.corelink.feature.terminal.StyledLine.Style;
import org.corelink.local.ClientTerminal;

/** The output of {@code corelink jobs}: a table, a summary, and the nodes whose jobs are missing. */
public final class JobTable {
    private static final List<String> TITLES =
            List.of("STATE", "USER", "NAME", "NODES", "GPUS", "TIME", "UTIL", "VRAM", "CPU", "RAM");

    /** The columns before this one have text. The others have numbers, and are never shortened. */
    private static final int FIRST_NUMBER = 4;

    private static final int MIN_TEXT = 8;
    private static final int MAX_TEXT = 40;

    /** With less room, details read better on lines of their own. */
    private static final int MIN_DETAILS = 48;

    private static final int MAX_NAMED_NODES = 8;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter DAY_AND_TIME = DateTimeFormatter.ofPattern("MMM d HH:mm", Locale.ENGLISH);

    private final JobList list;
    private final ClientTerminal terminal;
    private final int width;
    private final int gap;
    private final int idWidth;
    private final List<List<String>> rows;
    private final int[] widths = new int[TITLES.size()];
    private int columns = TITLES.size();

    private JobTable(JobList list, ClientTerminal terminal) {
        this.list = list;
        this.terminal = terminal;
        width = terminal.columns().orElse(Integer.MAX_VALUE);
        gap = TableLayout.gap(width);
        rows = list.entries().stream().map(this::cells).toList();
        // Scripts read piped output by its columns.
        int longestId = list.entries().stream()
                .mapToInt(entry -> StyledLine.width(entry.facts().shortId()))
                .max()
                .orElse(0);
        idWidth = terminal.columns().isEmpty() || longestId == 0 || longestId > width / 4 ? 0 : longestId + gap;
        Arrays.setAll(widths, this::naturalWidth);
        fit();
    }

    /** The lines to print. {@code isSearch} is whether the list is the result of one. */
    public static List<String> lines(JobList list, boolean isSearch, ClientTerminal terminal) {
        JobTable table = new JobTable(list, terminal);
        List<String> lines = new ArrayList<>();
        if (list.entries().isEmpty()) {
            lines.addAll(wrap(isSearch ? "No jobs match this search." : table.nothing(), table.width));
        } else {
            table.addRows(lines);
            lines.add("");
            lines.addAll(wrap(table.summary(), table.width));
        }
        table.notes().forEach(note -> lines.addAll(wrap(note, table.width)));
        return lines;
    }

    private String nothing() {
        return list.unlisted().isEmpty()
                ? "No jobs are running or queued, and no GPUs are reserved."
                : "No jobs are visible from this node.";
    }

    private List<String> cells(JobEntry entry) {
        Stream<String> texts = Stream.of(
                entry.stateText(),
                entry.user().isEmpty() ? Cell.UNKNOWN.text() : entry.user() + (entry.isUserGuessed() ? "?" : ""),
                entry.name().isEmpty() ? "-" : entry.name(),
                entry.placeText(),
                entry.gpus() == null ? Cell.UNKNOWN.text() : entry.gpus().toString());
        Stream<String> numbers =
                JobCells.compact(entry, list.time()).texts().stream().skip(1);
        return Stream.concat(texts, numbers).map(StyledLine::printable).toList();
    }

    private int naturalWidth(int column) {
        int longest = rows.stream()
                .mapToInt(row -> StyledLine.width(row.get(column)))
                .max()
                .orElse(0);
        return Math.clamp(longest, TITLES.get(column).length(), MAX_TEXT);
    }

    /** Shortens the widest text until the table fits, and then drops columns from the right. The state stays whole. */
    private void fit() {
        while (tableWidth() > width && columns > FIRST_NUMBER - 1) {
            int widest = 1;
            for (int column = 2; column < FIRST_NUMBER; column++) {
                widest = widths[column] > widths[widest] ? column : widest;
            }
            if (widths[widest] > MIN_TEXT) {
                widths[widest]--;
            } else {
                columns--;
            }
        }
    }

    private int tableWidth() {
        return idWidth + Arrays.stream(widths, 0, columns).sum() + gap * (columns - 1);
    }

    private void addRows(List<String> lines) {
        int room = width - tableWidth() - gap;
        boolean isBeside = room >= MIN_DETAILS;
        List<String> details = list.entries().stream()
                .map(entry -> entry.describe(this::clock))
                .toList();
        boolean hasDetails = isBeside && details.stream().anyMatch(text -> !text.isEmpty());
        lines.add(
                text(row("ID", TITLES, Style.STRONG, Style.STRONG).append(hasDetails ? "DETAILS" : "", Style.STRONG)));
        for (int i = 0; i < rows.size(); i++) {
            StyledLine line = row(
                    list.entries().get(i).facts().shortId(),
                    rows.get(i),
                    style(list.entries().get(i)),
                    Style.PLAIN);
            List<String> rest = new ArrayList<>(wrap(details.get(i), isBeside ? room : width - 2));
            lines.add(text(isBeside && !rest.isEmpty() ? line.append(rest.removeFirst(), Style.FAINT) : line));
            for (String more : rest) {
                StyledLine indented = new StyledLine(terminal.color()).pad(isBeside ? tableWidth() + gap : 2);
                lines.add(text(indented.append(more, Style.FAINT)));
            }
        }
    }

    private StyledLine row(String id, List<String> cells, Style first, Style others) {
        StyledLine line = new StyledLine(terminal.color());
        if (idWidth > 0) {
            line.append(StyledLine.printable(id), others).pad(idWidth - StyledLine.width(id));
        }
        IntStream.range(0, columns).forEach(column -> {
            // In a pipe, a long text only shifts the rest of its own line.
            String text = terminal.columns().isEmpty()
                    ? cells.get(column)
                    : StyledLine.cut(cells.get(column), widths[column]);
            int padding = Math.max(0, widths[column] - StyledLine.width(text));
            line.pad(column < FIRST_NUMBER ? 0 : padding)
                    .append(text, column == 0 ? first : others)
                    .pad((column < FIRST_NUMBER ? padding : 0) + gap);
        });
        return line;
    }

    private String text(StyledLine line) {
        return terminal.color() ? line.toAnsi() : line.toString();
    }

    private static Style style(JobEntry entry) {
        return switch (entry.state()) {
            case RUNNING -> entry.facts().isSuspended() ? Style.PLAIN : Style.GOOD;
            case STALLED -> Style.WARNING;
            case FAILED -> Style.BAD;
            case QUEUED, RESERVED, ALLOCATED -> Style.PLAIN;
            case UNKNOWN, STOPPED, FINISHED -> Style.FAINT;
        };
    }

    private String clock(Instant time) {
        ZoneRules zone = terminal.zone();
        LocalDateTime local = LocalDateTime.ofInstant(time, zone.getOffset(time));
        LocalDateTime now = LocalDateTime.ofInstant(list.time(), zone.getOffset(list.time()));
        return (local.toLocalDate().equals(now.toLocalDate()) ? TIME : DAY_AND_TIME).format(local);
    }

    private String summary() {
        return JobList.groups().stream()
                .filter(group -> list.count(group) > 0)
                .map(group -> Quantity.count(list.count(group)) + " " + group.key()
                        + (group == State.FINISHED
                                ? " in the last " + list.period().text()
                                : ""))
                .collect(Collectors.joining(" · "));
    }

    private List<String> notes() {
        Map<UnlistedNode.Reason, List<String>> hosts = list.unlisted().stream()
                .collect(Collectors.groupingBy(
                        UnlistedNode::reason,
                        TreeMap::new,
                        Collectors.mapping(UnlistedNode::host, Collectors.toList())));
        return hosts.entrySet().stream()
                .map(group -> "Note: Jobs on " + names(group.getValue()) + " may be missing. "
                        + group.getKey().text()
                        + (group.getKey() == UnlistedNode.Reason.UNREADABLE ? "" : " Run this command there."))
                .toList();
    }

    private static String names(List<String> hosts) {
        return hosts.stream().limit(MAX_NAMED_NODES).collect(Collectors.joining(", "))
                + (hosts.size() > MAX_NAMED_NODES ? " and " + (hosts.size() - MAX_NAMED_NODES) + " more nodes" : "");
    }

    private static List<String> wrap(String text, int room) {
        List<String> lines = new ArrayList<>();
        for (String word :
                text.isEmpty() ? new String[0] : StyledLine.printable(text).split(" ", -1)) {
            if (!lines.isEmpty() && StyledLine.width(lines.getLast()) + StyledLine.width(word) < room) {
                lines.add(lines.removeLast() + " " + word);
            } else {
                lines.add(StyledLine.cut(word, room));
            }
        }
        return lines;
    }
}
