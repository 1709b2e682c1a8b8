package org.corelink.server;

import java.util.List;
import java.util.Map;
import org.corelink.ui.live.Json;
import org.corelink.ui.live.ReceivedUpdate;

/**
 * The complete state of a console, as {@code live/snapshot} sends it.
 *
 * @param update from nothing to the whole view
 */
public record ConsoleSnapshot(ReceivedUpdate update) {
    private static final double MILLIS_PER_SECOND = 1_000;

    /** Reads the answer. */
    public static ConsoleSnapshot parse(String text) {
        return new ConsoleSnapshot(ReceivedUpdate.parse(text));
    }

    /** The answer as maps, lists and text. */
    public Map<String, Object> json() {
        return update.json();
    }

    private List<String> allIds() {
        return List.copyOf(Json.map(json().get("nodes")).keySet());
    }

    /** The names of all nodes. */
    public List<String> nodes() {
        return allIds().stream().map(id -> nodeCell(id, "node")).toList();
    }

    /** The ids of the nodes whose name's cell starts with {@code name}. */
    public List<String> ids(String name) {
        return allIds().stream().filter(id -> isCalled(id, name)).toList();
    }

    private boolean isCalled(String id, String name) {
        String cell = cell(id, "node");
        return cell.equals(name) || cell.startsWith(name + " ");
    }

    /** The id of the node of that name; the name itself, under which nothing is known, if there is none. */
    public String id(String name) {
        List<String> ids = ids(name);
        if (ids.size() > 1) {
            throw new AssertionError(ids.size() + " nodes are called " + name + ": " + json());
        }
        return ids.isEmpty() ? name : ids.getFirst();
    }

    private String idOf(String nameOrId) {
        return allIds().contains(nameOrId) ? nameOrId : id(nameOrId);
    }

    /** The word for the state of a node, such as {@code online}; empty if it is not known. */
    public String state(String nameOrId) {
        List<Object> is = Json.list(update.node(idOf(nameOrId)).get("is"));
        return is.isEmpty() ? "" : Json.text(is.getFirst());
    }

    /** Whether the node of that name needs attention. */
    public boolean isInTrouble(String name) {
        return "true"
                .equals(Json.text(Json.list(update.node(idOf(name)).get("is")).getLast()));
    }

    /** How long ago the node of that name was heard, milliseconds, to a tenth of a second. */
    public long heardMillis(String name) {
        String seconds = Json.text(update.node(idOf(name)).get("seen"));
        return Math.round(Double.parseDouble(seconds) * MILLIS_PER_SECOND);
    }

    /** How many GPUs the node of that name has. */
    public long gpus(String name) {
        return Json.map(update.node(idOf(name)).get("gpus")).keySet().stream()
                .filter(gpu -> !gpu.equals("-"))
                .count();
    }

    /** The text of a cell of a GPU, such as column {@code util} of GPU 0 of {@code gpu-07}; empty if there is none. */
    public String gpuCell(String name, int gpu, String column) {
        return ReceivedUpdate.text(update.gpu(idOf(name), gpu).get(column));
    }

    /** The text of a cell of a node, by its name or id, such as its {@code version}; empty if there is none. */
    public String nodeCell(String nameOrId, String column) {
        return cell(idOf(nameOrId), column);
    }

    private String cell(String id, String column) {
        return ReceivedUpdate.text(Json.map(update.node(id).get("cells")).get(column));
    }

    /** A figure of the summary. */
    public String figure(String key) {
        return Json.text(Json.map(json().get("sum")).get(key));
    }

    /** The conditions that hold. */
    public List<Object> limits() {
        return Json.list(json().get("limits"));
    }
}
