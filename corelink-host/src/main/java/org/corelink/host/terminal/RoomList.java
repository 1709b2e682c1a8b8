package org.corelink.host.terminal;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import org.corelink.cluster.fit.FitAnswer;
import org.corelink.cluster.fit.ModelSize;
import org.corelink.cluster.fit.RoomReport;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.table.TextTable;
import org.corelink.ui.table.TextTable.Entry;
import org.corelink.ui.table.TextTable.Field;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.TerminalTime;

/** The output of {@code corelink fits}: the answer, the nodes with room, and the estimate. */
public record RoomList(FitAnswer answer, ClientTerminal terminal, Instant now) {

    /** Asks the server where so much memory is available. */
    public static RoomReport request(ClusterSource source, long mib, boolean includeShared, boolean includeOwn)
            throws ConsoleException, InterruptedException {
        SequencedMap<String, String> query =
                new LinkedHashMap<>(Map.of("mib", Long.toString(Math.min(mib, Integer.MAX_VALUE))));
        if (includeShared) {
            query.put("shared", "true");
        }
        if (includeOwn) {
            query.put("own", "true");
        }
        try {
            RoomReport report = RoomReport.read(fetch(source, query));
            return new RoomReport(
                    report.rooms().stream()
                            .filter(room -> includeShared || !room.isShared())
                            .toList(),
                    report.reasons());
        } catch (IllegalArgumentException | DateTimeException e) {
            throw ClusterSource.invalid(e);
        }
    }

    /** A server that wasn't restarted after an upgrade rejects the newer parameters, and may list shared GPUs without them. */
    private static JsonObject fetch(ClusterSource source, SequencedMap<String, String> query)
            throws ConsoleException, InterruptedException {
        try {
            return source.object("/api/v1/models/room", query);
        } catch (ConsoleException e) {
            if (query.size() == 1 || e.kind() == ConsoleException.Cause.NO_RESPONSE) {
                throw e;
            }
            query.pollLastEntry();
            return fetch(source, query);
        }
    }

    /** The notes of {@link #roomLines} as separate lines. */
    public List<String> noteLines() {
        return answer.report().rooms().stream()
                .filter(room -> !room.notes().isEmpty())
                .map(room -> StyledLine.printable(room.place() + ": " + room.notes()))
                .toList();
    }

    public boolean fits() {
        return !answer.report().rooms().isEmpty();
    }

    /** The summary, the assumptions as a table, and the warnings. */
    public List<String> estimateLines() {
        ModelSize size = answer.size();
        List<String> lines = new ArrayList<>(List.of(size.summary()));
        for (ModelSize.Assumption each : size.assumptions()) {
            lines.add(String.format(
                    Locale.ROOT,
                    "  %-10s  %s (%s)",
                    each.name(),
                    each.value(),
                    each.source().describe()));
        }
        size.warnings().forEach(warning -> lines.add("Note: " + warning));
        lines.add("Note: " + size.setting());
        return printable(lines);
    }

    /** A line for each node. */
    public List<String> roomLines(boolean withNotes) {
        TerminalTime time = new TerminalTime(now, terminal.zone());
        List<Entry> rooms = answer.report().rooms().stream()
                .map(room -> new Entry(
                        List.of(room.place()),
                        List.of(),
                        (room.from() == null
                                        ? "now"
                                        : "from " + time.format(room.from()) + ", when a reservation expires")
                                + (!withNotes || room.notes().isEmpty() ? "" : "; " + room.notes()),
                        List.of()))
                .toList();
        return TextTable.of(terminal).lines(List.of(new Field("", false, TextTable.WHOLE)), rooms);
    }

    /** The answer, and why if that is no. */
    public List<String> answerLines() {
        List<String> lines = new ArrayList<>(List.of(answer.headline()));
        lines.addAll(answer.verdict() == FitAnswer.Verdict.NO ? answer.report().reasons() : List.of());
        return printable(lines);
    }

    /** A line for each other reading of an ambiguous name. */
    public List<String> alternativeLines() {
        return printable(
                answer.alternatives().stream().map(FitAnswer::asAlternative).toList());
    }

    public String json() {
        return JsonFields.toText(json -> {
            write(json, answer);
            json.objects("alternatives", answer.alternatives(), RoomList::write);
        });
    }

    private static void write(JsonFields json, FitAnswer answer) {
        ModelSize size = answer.size();
        RoomReport report = answer.report();
        json.text("verdict", EnumWords.of(answer.verdict()))
                .text("answer", answer.headline())
                .number("neededMiB", (Long) size.mib())
                .number("leastMiB", (Long) size.leastMib())
                .number("mostMiB", (Long) size.mostMib())
                .number("contextTokens", (Long) size.context().tokens())
                .objects("rooms", report.rooms(), (fields, room) -> room.write(fields))
                .texts("reasons", report.reasons())
                .number("parameters", (Long) Math.round(size.weights().parameters()))
                .number("bitsPerParameter", (Double) (Math.round(size.weights().bits() * 100) / 100.0))
                .number("weightsBytes", (Long) Math.round(size.weights().bytes()))
                .number("kvCacheBytes", (Long) Math.round(size.cacheBytes()))
                .objects(
                        "assumptions",
                        size.assumptions(),
                        (fields, each) -> fields.text("name", each.name())
                                .text("value", each.value())
                                .flag("guessed", !each.source().isRead())
                                .text("source", each.source().detail()))
                .texts("warnings", size.warnings())
                .text("setting", size.setting());
    }

    private static List<String> printable(List<String> lines) {
        return lines.stream().map(StyledLine::printable).toList();
    }
}
