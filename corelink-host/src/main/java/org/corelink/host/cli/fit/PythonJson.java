package org.corelink.host.cli.fit;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ForeignFile;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Reads JSON as Python writes it and people edit it: with {@code Infinity}, {@code NaN}, repeated keys and trailing commas. */
@Impure
final class PythonJson {
    static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(100)
                    .maxStringLength(1 << 20)
                    .build())
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS, JsonReadFeature.ALLOW_TRAILING_COMMA)
            .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .build();

    private static final int MAX_BYTES = 16 << 20;

    /** Some configurations have an entry for each of 100,000 tensors. Entries beyond this limit are skipped. */
    private static final int MAX_ENTRIES = 10_000;

    private static final int MAX_VALUES = 300_000;

    private final Path file;
    private final JsonParser json;
    private int values;

    private PythonJson(Path file, JsonParser json) {
        this.file = file;
        this.json = json;
    }

    /** The object in a file; empty if the file isn't a JSON object. */
    static Optional<Metadata> read(Path file) throws IOException {
        if (ModelFile.size(file) > MAX_BYTES) {
            throw tooLarge(file);
        }
        return parse(file, ForeignFile.read(file).orElseThrow(() -> new NoSuchFileException(file.toString())));
    }

    static Optional<Metadata> parse(Path file, String text) throws ModelFileException {
        try (JsonParser json = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            return json.nextToken() == JsonToken.START_OBJECT
                    ? Optional.of(new PythonJson(file, json).object())
                    : Optional.empty();
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    private static ModelFileException tooLarge(Path file) {
        return new ModelFileException(
                file, "is too large. The limit is 16 MB or 300,000 values. Check that it is the right file.");
    }

    private Metadata object() throws ModelFileException {
        Map<String, Object> fields = new LinkedHashMap<>();
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            json.nextToken();
            if (fields.size() < MAX_ENTRIES) {
                Object value = value();
                fields.compute(name, (_, _) -> value);
            } else {
                json.skipChildren();
            }
        }
        return new Metadata(file, fields);
    }

    /** A null keeps its place as an empty string, because lists have an entry for each layer. */
    private List<Object> list() throws ModelFileException {
        List<Object> entries = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (entries.size() < MAX_ENTRIES) {
                Object value = value();
                entries.add(value == null ? "" : value);
            } else {
                json.skipChildren();
            }
        }
        return entries;
    }

    private @Nullable Object value() throws ModelFileException {
        if (++values > MAX_VALUES) {
            throw tooLarge(file);
        }
        return switch (json.currentToken()) {
            case START_OBJECT -> object();
            case START_ARRAY -> list();
            case VALUE_STRING -> json.getString();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> json.getDoubleValue();
            case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
            default -> null;
        };
    }
}
