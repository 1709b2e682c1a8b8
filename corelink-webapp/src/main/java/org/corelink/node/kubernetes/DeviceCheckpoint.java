package org.corelink.node.kubernetes;

import java.util.ArrayList;
import java.util.List;
import org.corelink.shared.JsonFactories;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/** Parses the file in which the kubelet records the devices of its pods. */
final class DeviceCheckpoint {
    private DeviceCheckpoint() {}

    /**
     * The devices of one container and resource.
     *
     * @param pod its UID
     * @param resource such as {@code nvidia.com/gpu}
     * @param devices IDs, which the device plugin chooses
     */
    record Entry(String pod, String resource, List<String> devices) {}

    /**
     * The entries of {@code kubelet_internal_checkpoint}.
     *
     * @throws IllegalArgumentException if the text is empty, damaged or in another format
     */
    static List<Entry> parse(String text) {
        try (JsonParser json = JsonFactories.PLAIN.createParser(ObjectReadContext.empty(), text)) {
            List<Entry> entries = null;
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.PROPERTY_NAME && json.currentName().equals("PodDeviceEntries")) {
                    entries = entries(json);
                }
            }
            if (entries == null) {
                throw new IllegalArgumentException("it has no PodDeviceEntries");
            }
            return entries;
        } catch (JacksonException e) {
            throw new IllegalArgumentException("it isn't valid JSON", e);
        }
    }

    private static List<Entry> entries(JsonParser json) {
        List<Entry> entries = new ArrayList<>();
        if (json.nextToken() == JsonToken.START_ARRAY) {
            while (json.nextToken() == JsonToken.START_OBJECT) {
                entries.add(entry(json));
            }
        }
        if (!json.hasToken(JsonToken.END_ARRAY)
                && !(json.hasToken(JsonToken.VALUE_NULL)
                        && json.streamReadContext().inObject())) {
            throw new IllegalArgumentException("PodDeviceEntries isn't a list of objects");
        }
        return entries;
    }

    private static Entry entry(JsonParser json) {
        List<String> pod = List.of();
        List<String> resource = List.of();
        List<String> devices = List.of();
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            List<String> value = strings(json);
            switch (name) {
                case "PodUID" -> pod = value;
                case "ResourceName" -> resource = value;
                case "DeviceIDs" -> devices = value;
                default -> {}
            }
        }
        if (pod.size() != 1 || resource.size() != 1) {
            throw new IllegalArgumentException("an entry has no PodUID or ResourceName");
        }
        return new Entry(pod.getFirst(), resource.getFirst(), devices);
    }

    /** All strings in the next value. Device IDs are a list before Kubernetes 1.20, and later a list per NUMA node. */
    private static List<String> strings(JsonParser json) {
        List<String> strings = new ArrayList<>();
        int depth = 0;
        do {
            @Nullable JsonToken token = json.nextToken();
            if (token == JsonToken.VALUE_STRING) {
                strings.add(json.getString());
            } else if (token != null) {
                depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            }
        } while (depth > 0);
        return strings;
    }
}
