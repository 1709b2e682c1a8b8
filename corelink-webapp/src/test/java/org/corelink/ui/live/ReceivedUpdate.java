package org.corelink.ui.live;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/**
 * An update as a page receives it.
 *
 * @param json its object as maps, lists and text
 */
public record ReceivedUpdate(Map<String, Object> json) {
    /** Reads a message of a WebSocket. */
    public static ReceivedUpdate of(byte[] deflated) {
        try (Inflater inflater = new Inflater(true);
                InflaterInputStream in = new InflaterInputStream(new ByteArrayInputStream(deflated), inflater)) {
            return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("not deflated", e);
        }
    }

    /** Reads a message of server-sent events or long polling. */
    public static ReceivedUpdate of(String base64) {
        return of(Base64.getDecoder().decode(base64));
    }

    /** Reads the JSON of an update. */
    public static ReceivedUpdate parse(String json) {
        return new ReceivedUpdate(Json.object(json));
    }

    /** The revision at which it starts. */
    public long from() {
        return Long.parseLong(Json.text(json.get("from")));
    }

    /** The revision to which it leads. */
    public long to() {
        return Long.parseLong(Json.text(json.get("to")));
    }

    /** The changes of a node; empty if there are none. */
    public Map<String, Object> node(String id) {
        return Json.map(Json.map(json.get("nodes")).get(id));
    }

    /** The cells of a GPU that it changes, by column. */
    public Map<String, Object> gpu(String id, int gpu) {
        return Json.map(Json.map(node(id).get("gpus")).get(Integer.toString(gpu)));
    }

    /** The text of a cell; empty for none. */
    public static String text(Object cell) {
        return cell == null ? "" : Json.text(cell instanceof java.util.List<?> parts ? parts.getFirst() : cell);
    }
}
