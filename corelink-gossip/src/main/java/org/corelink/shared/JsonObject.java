package org.corelink.shared;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/**
 * A JSON object. Its methods throw an {@link IllegalArgumentException} for a field with another type than expected.
 *
 * @param fields texts, longs, doubles, booleans, lists and objects by name, in their order; without those that are null
 */
public record JsonObject(Map<String, Object> fields) {
    private static final JsonFactory STRICT = JsonFactories.strict(StreamReadConstraints.defaults());

    public JsonObject {
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /**
     * Reads an object from any source.
     *
     * @throws IllegalArgumentException if it is damaged
     */
    public static JsonObject read(String json) {
        List<JsonObject> objects = readAll(STRICT, json);
        require(objects.size() == 1, "expected a single JSON object");
        return objects.getFirst();
    }

    /** The same for an object in UTF-8. */
    public static JsonObject read(byte[] json) {
        return read(new String(json, StandardCharsets.UTF_8));
    }

    /**
     * Reads lines that this program has written. All at once takes a quarter of the time.
     *
     * @throws IllegalArgumentException if any of them is damaged
     */
    public static List<JsonObject> readAll(String lines) {
        return readAll(JsonFactories.PLAIN, lines);
    }

    private static List<JsonObject> readAll(JsonFactory factory, String text) {
        List<JsonObject> objects = new ArrayList<>();
        try (JsonParser json = factory.createParser(ObjectReadContext.empty(), text)) {
            while (json.nextToken() != null) {
                require(json.currentToken() == JsonToken.START_OBJECT, "expected a JSON object");
                objects.add(object(json));
            }
        } catch (JacksonException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
        return objects;
    }

    private static JsonObject object(JsonParser json) {
        Map<String, Object> fields = new LinkedHashMap<>();
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            if (json.nextToken() != JsonToken.VALUE_NULL) {
                fields.put(name, value(json));
            }
        }
        return new JsonObject(fields);
    }

    private static Object value(JsonParser json) {
        return switch (json.currentToken()) {
            case VALUE_STRING -> json.getString();
            case VALUE_NUMBER_INT -> json.getLongValue();
            case VALUE_NUMBER_FLOAT -> json.getDoubleValue();
            case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
            case START_OBJECT -> object(json);
            case START_ARRAY -> list(json);
            default -> throw new IllegalArgumentException("unexpected " + json.currentToken());
        };
    }

    private static List<Object> list(JsonParser json) {
        List<Object> values = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            values.add(value(json));
        }
        return values;
    }

    private static void require(boolean condition, String fault) {
        if (!condition) {
            throw new IllegalArgumentException(fault);
        }
    }

    private <T> Optional<T> value(String name, Class<T> type) {
        Object value = fields.get(name);
        require(value == null || type.isInstance(value), name + " has the wrong type");
        return Optional.ofNullable(value).map(type::cast);
    }

    /** A text that may be missing. */
    public Optional<String> text(String name) {
        return value(name, String.class);
    }

    /** A text that must be there. */
    public String requiredText(String name) {
        return text(name).orElseThrow(() -> new IllegalArgumentException(name + " is missing"));
    }

    /** A whole number that may be missing. */
    public Optional<Long> number(String name) {
        return value(name, Long.class);
    }

    /** A whole number that must be there. */
    public long requiredNumber(String name) {
        return number(name).orElseThrow(() -> new IllegalArgumentException(name + " is missing"));
    }

    /** False if it is missing. */
    public boolean flag(String name) {
        return value(name, Boolean.class).orElse(false);
    }

    /** The constant that {@link EnumWords#of} names; {@code otherwise} for a missing one, or one of a later release. */
    public <E extends Enum<E>> E constant(String name, E otherwise) {
        String word = text(name).orElse("");
        return word.isEmpty()
                ? otherwise
                : Arrays.stream(otherwise.getDeclaringClass().getEnumConstants())
                        .filter(each -> EnumWords.of(each).equals(word))
                        .findFirst()
                        .orElse(otherwise);
    }

    /** An object; without fields if it is missing. */
    public JsonObject object(String name) {
        return value(name, JsonObject.class).orElseGet(() -> new JsonObject(Map.of()));
    }

    /** A list of values of this type; empty if it is missing. */
    public <T> List<T> list(String name, Class<T> type) {
        List<?> values = value(name, List.class).orElse(List.of());
        require(values.stream().allMatch(type::isInstance), name + " has values of the wrong type");
        return values.stream().<T>map(type::cast).toList();
    }
}
