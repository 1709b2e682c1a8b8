package org.corelink.feature.terminal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.shared.JsonObject;
import org.corelink.ui.table.CellText;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.table.TextTable;
import org.corelink.ui.table.TextTable.Entry;
import org.corelink.ui.table.TextTable.Field;
import org.corelink.ui.terminal.ClientTerminal;

/** The output of {@code corelink models}: a line for each served model, with its problem, cost and remark below. */
public final class ModelList {
    public static final String PATH = "/api/v1/models";
    private static final int MIN_TEXT = 16;

    private ModelList() {}

    /** The lines to print for the API's response. */
    public static List<String> lines(JsonObject response, ClientTerminal terminal) {
        List<Entry> models = Stream.of("models", "idleServers")
                .flatMap(name -> response.list(name, JsonObject.class).stream())
                .map(model -> entry(model, terminal.columns().isPresent()))
                .toList();
        if (models.isEmpty()) {
            return List.of("No models are being served.");
        }
        List<String> lines = new ArrayList<>(TextTable.of(terminal)
                .lines(Collections.nCopies(models.getFirst().cells().size(), new Field("", false, MIN_TEXT)), models));
        for (JsonObject rest : response.list("unlisted", JsonObject.class)) {
            lines.add(StyledLine.printable(
                    "and " + rest.requiredNumber("count") + " more on " + rest.requiredText("host")));
        }
        return lines;
    }

    /** In a terminal, the load and the address are wrapped instead of shortened. */
    private static Entry entry(JsonObject model, boolean isTerminal) {
        List<String> cells = cells(model);
        int columns = isTerminal ? cells.size() - 2 : cells.size();
        List<String> notes = Stream.of(
                        model.text("problem").map("  ! "::concat),
                        model.text("cost").map("    "::concat),
                        model.text("remark").map("    "::concat))
                .flatMap(Optional::stream)
                .toList();
        return new Entry(
                cells.subList(0, columns), List.of(), String.join("  ", cells.subList(columns, cells.size())), notes);
    }

    private static List<String> cells(JsonObject model) {
        String host = model.requiredText("host");
        boolean isLocal = model.text("reach").filter("node"::equals).isPresent();
        String address = text(model, "address") + (isLocal ? " (only from " + host + " itself)" : "");
        if (!model.fields().containsKey("use")) {
            return List.of("no model on a GPU", host, text(model, "engine"), "loads models on request", address);
        }
        String gpus =
                model.list("gpus", Long.class).stream().map(String::valueOf).collect(Collectors.joining(", "));
        String place = gpus.isEmpty() ? host : host + " GPU " + gpus;
        return List.of(text(model, "name"), place, text(model, "engine"), text(model, "use"), address);
    }

    private static String text(JsonObject model, String name) {
        return model.text(name).orElse(CellText.UNKNOWN);
    }
}
