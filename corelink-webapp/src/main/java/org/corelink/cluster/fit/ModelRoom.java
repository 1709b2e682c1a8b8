package org.corelink.cluster.fit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * GPUs of one node that have room for a model.
 *
 * @param node the node's ID
 * @param from when the reservations of these GPUs end; null if they have room now
 * @param isShared whether other processes are using one of them
 * @param isUneven whether the model can't be split into 2, 4, 8 or 16 equal parts, as tensor parallelism usually needs
 * @param migInstance null for whole GPUs
 * @param isOwn whether the user who asks has reserved one of them
 */
public record ModelRoom(
        String node,
        String host,
        List<Integer> gpus,
        @Nullable Instant from,
        boolean isShared,
        boolean isUneven,
        @Nullable Integer migInstance,
        boolean isOwn) {

    public ModelRoom {
        gpus = List.copyOf(gpus);
    }

    /** Reads an entry of the API's list. Earlier releases send only the first four fields. */
    static ModelRoom read(JsonObject json) {
        return new ModelRoom(
                json.requiredText("node"),
                json.requiredText("host"),
                json.list("gpus", Long.class).stream().map(Long::intValue).toList(),
                json.text("from").map(Instant::parse).orElse(null),
                json.flag("shared"),
                json.flag("uneven"),
                json.number("migInstance").map(Long::intValue).orElse(null),
                json.flag("own"));
    }

    ModelRoom asOwn() {
        return new ModelRoom(node, host, gpus, from, isShared, isUneven, migInstance, true);
    }

    /** {@code "ws1 GPU 0, 1"}. */
    public String place() {
        return host + " GPU " + gpus.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** Writes all fields but the node's ID. */
    public void write(JsonFields json) {
        json.text("host", host)
                .numbers("gpus", gpus)
                .text("from", from)
                .flag("shared", isShared)
                .flag("uneven", isUneven)
                .flag("own", isOwn)
                .number("migInstance", migInstance);
    }

    /** What to know before using these GPUs, separated by semicolons; perhaps empty. */
    public String notes() {
        List<String> notes = new ArrayList<>();
        if (isOwn) {
            notes.add("uses your reservation");
        }
        if (migInstance != null) {
            notes.add("MIG instance " + migInstance);
        }
        if (isShared) {
            notes.add("shared with running processes");
        }
        if (isUneven) {
            notes.add("split by layers (llama.cpp, Ollama or pipeline parallelism)");
        }
        return String.join("; ", notes);
    }
}
