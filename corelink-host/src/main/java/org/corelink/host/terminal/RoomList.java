package org.corelink.host.terminal;

import java.time.DateTimeException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.corelink.feature.terminal.StyledLine;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.search.fit.ModelRoom;
import org.corelink.search.fit.ModelSize;
import org.corelink.search.fit.RoomReport;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;

/** The output of {@code corelink fits}: one estimate, and the nodes with room for it. */
public record RoomList(ModelSize size, RoomReport report) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Asks the server where a model of this size fits. */
    public static RoomList request(ClusterSource source, ModelSize size, boolean includeShared)
            throws ConsoleException, InterruptedException {
        String mib = Long.toString(Math.min(size.mib(), Integer.MAX_VALUE));
        try {
            RoomReport report = RoomReport.read(fetch(source, mib, includeShared));
            return new RoomList(
                    size,
                    new RoomReport(
                            report.rooms().stream()
                                    .filter(room -> includeShared || !room.isShared())
                                    .toList(),
                            report.reasons()));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw ClusterSource.invalid(e);
        }
    }

    /** A server that wasn't restarted after an upgrade rejects the parameter {@code shared}, and may list shared GPUs without it. */
    private static JsonObject fetch(ClusterSource source, String mib, boolean includeShared)
            throws ConsoleException, InterruptedException {
        try {
            return source.object(
                    "/api/v1/models/room", includeShared ? Map.of("mib", mib, "shared", "true") : Map.of("mib", mib));
        } catch (ConsoleException e) {
            if (!includeShared || e.kind() == ConsoleException.Cause.NO_RESPONSE) {
                throw e;
            }
            return fetch(source, mib, false);
        }
    }

    /** The notes of {@link #roomLines} as separate lines. */
    public List<String> noteLines() {
        return report.rooms().stream()
                .filter(room -> !room.notes().isEmpty())
                .map(room -> place(room) + ": " + room.notes())
                .toList();
    }

    public boolean fits() {
        return !report.rooms().isEmpty();
    }

    /** The summary, the assumptions as a table, and the warnings. */
    public List<String> estimateLines() {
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
        return printable(lines);
    }

    /** A line for each node. */
    public List<String> roomLines(boolean withNotes) {
        int width = report.rooms().stream()
                .mapToInt(room -> place(room).length())
                .max()
                .orElse(0);
        return report.rooms().stream()
                .map(room -> place(room)
                        + " ".repeat(width - place(room).length() + 2)
                        + (room.from() == null
                                ? "now"
                                : "from " + TIME.format(room.from()) + ", when a reservation expires")
                        + (!withNotes || room.notes().isEmpty() ? "" : "; " + room.notes()))
                .toList();
    }

    /** Why it fits nowhere. */
    public List<String> reasonLines() {
        List<String> lines = new ArrayList<>(List.of(RoomReport.NOWHERE));
        lines.addAll(report.reasons());
        return printable(lines);
    }

    /** One line, for another reading of an ambiguous name. */
    public String alternativeLine() {
        return StyledLine.printable(size.summaryAsAlternative() + " " + report.brief());
    }

    public String json(List<RoomList> alternatives) {
        return JsonFields.toText(json -> {
            write(json);
            json.objects("alternatives", alternatives, (fields, each) -> each.write(fields));
        });
    }

    private void write(JsonFields json) {
        json.number("neededMiB", (Long) size.mib())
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
                .texts("warnings", size.warnings());
    }

    private static String place(ModelRoom room) {
        return StyledLine.printable(room.host()) + " GPU "
                + room.gpus().stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private static List<String> printable(List<String> lines) {
        return lines.stream().map(StyledLine::printable).toList();
    }
}
