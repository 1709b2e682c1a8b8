package org.corelink.feature.terminal;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.feature.event.CardEvent;
import org.corelink.feature.event.CardRecords;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.terminal.LocalReply;

/** What a vendor asks about the GPUs of this node: identity, errors, and where each card has failed. */
public final class GpuReport {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final int WIDTH = 32;

    /** Names in the report, and fields of the API. */
    private static final List<Map.Entry<String, String>> FIELDS = List.of(
            Map.entry("Serial number", "serial"),
            Map.entry("UUID", "uuid"),
            Map.entry("PCI address", "busId"),
            Map.entry("VBIOS", "vbiosVersion"),
            Map.entry("Driver", "driverVersion"),
            Map.entry("State", "state"),
            Map.entry("Reason", "reason"),
            Map.entry("Last XID", GpuMetric.XID.jsonName()),
            Map.entry("Corrected memory errors", GpuMetric.LIFETIME_CORRECTED_ERRORS.jsonName()),
            Map.entry("Uncorrected memory errors", GpuMetric.LIFETIME_UNCORRECTED_ERRORS.jsonName()),
            Map.entry("Remapped rows, uncorrected", GpuMetric.REMAPPED_ROWS_UNCORRECTED.jsonName()));

    private GpuReport() {}

    /** The report for a node, which is given as the API returns it. */
    public static LocalReply reply(JsonObject node, CardRecords records, boolean asJson) {
        List<JsonObject> gpus = node.list("gpus", JsonObject.class);
        if (gpus.isEmpty()) {
            return LocalReply.failure(1, "This node has no GPUs. To check the driver: corelink check");
        }
        return LocalReply.ok(
                asJson
                        ? JsonFields.toText(json -> json.text("host", text(node, "host"))
                                .objects("gpus", gpus, (fields, gpu) -> write(fields, gpu, records)))
                        : String.join("\n", lines(node, records)));
    }

    private static void write(JsonFields json, JsonObject gpu, CardRecords records) {
        Stream.concat(Stream.of("index", "model"), FIELDS.stream().map(Map.Entry::getValue))
                .forEach(name -> {
                    if (gpu.fields().get(name) instanceof Number number) {
                        json.number(name, (Long) number.longValue());
                    } else {
                        json.text(name, gpu.fields().get(name));
                    }
                });
        json.objects(
                "history",
                records.of(text(gpu, "uuid")),
                (fields, event) -> fields.text("time", event.time())
                        .text("host", event.host())
                        .number("gpu", event.gpu())
                        .text("problem", event.problem())
                        .text("text", describe(event)));
    }

    static List<String> lines(JsonObject node, CardRecords records) {
        List<String> lines = new ArrayList<>();
        for (JsonObject gpu : node.list("gpus", JsonObject.class)) {
            lines.add("GPU " + text(gpu, "index") + " on " + text(node, "host") + ": " + text(gpu, "model"));
            FIELDS.stream()
                    .filter(field -> gpu.fields().containsKey(field.getValue()))
                    .forEach(field -> lines.add(line(field.getKey(), text(gpu, field.getValue()))));
            records.of(text(gpu, "uuid")).forEach(event -> lines.add(line(TIME.format(event.time()), text(event))));
            lines.add("");
        }
        return lines.stream().map(StyledLine::printable).toList();
    }

    private static String line(String name, String value) {
        return "  " + name + " ".repeat(Math.max(1, WIDTH - name.length())) + value;
    }

    private static String text(JsonObject object, String name) {
        return object.fields().getOrDefault(name, "").toString();
    }

    private static String text(CardEvent event) {
        return event.host() + " GPU " + event.gpu() + ": " + describe(event);
    }

    private static String describe(CardEvent event) {
        return event.isMove() ? "installed here" : event.describe();
    }
}
