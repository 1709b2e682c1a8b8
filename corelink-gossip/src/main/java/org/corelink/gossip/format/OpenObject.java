package org.corelink.gossip.format;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The values of one JSON object of the open format. */
final class OpenObject {
    /**
     * A field of the format.
     *
     * @param reader reads and checks the value that a parser stands on
     */
    record Field<T>(String name, Function<JsonParser, T> reader) {}

    private final List<Field<?>> fields;
    private final @Nullable Object[] values;

    private OpenObject(List<Field<?>> fields) {
        this.fields = fields;
        values = new Object[fields.size()];
    }

    /** Reads these fields in the rest of the object in which the parser stands, and skips all others. */
    static OpenObject read(JsonParser parser, List<Field<?>> fields) {
        return read(parser, fields, (_, value) -> value.skipChildren());
    }

    /** Reads these fields, and passes the remaining fields to {@code unknown}. */
    static OpenObject read(JsonParser parser, List<Field<?>> fields, BiConsumer<String, JsonParser> unknown) {
        OpenObject object = new OpenObject(fields);
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            int index = object.indexOf(name);
            if (index < 0) {
                unknown.accept(name, parser);
            } else {
                object.values[index] = fields.get(index).reader().apply(parser);
            }
        }
        return object;
    }

    private int indexOf(String name) {
        for (int i = 0; i < values.length; i++) {
            if (fields.get(i).name().equals(name)) {
                return i;
            }
        }
        return -1;
    }

    /** The value of one of the fields that were read; empty if the object lacks it. */
    @SuppressWarnings("unchecked") // The value is from the reader of this field.
    <T> Optional<T> find(Field<T> field) {
        return Optional.ofNullable((T) values[indexOf(field.name())]);
    }

    /**
     * The value of a field that the object must have.
     *
     * @throws Fields.InvalidField if it is missing
     */
    <T> T get(Field<T> field) {
        return find(field).orElseThrow(() -> new Fields.InvalidField(field.name() + " is missing"));
    }
}
