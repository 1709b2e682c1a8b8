package org.corelink.host.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** What a script can rely on in a command's result, as lines of a recording. */
public final class CommandFacts {
    private CommandFacts() {}

    /** The exit code, the type of each JSON field, and the values of the fields with these names. */
    public static List<String> of(String command, int exitCode, String json, Set<String> withValues) {
        List<String> facts = new ArrayList<>(List.of(command + " ends with " + exitCode));
        try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isScalarValue()) {
                    // As jq writes it.
                    String pointer = parser.streamReadContext().pathAsPointer().toString();
                    String field =
                            command + " " + pointer.replaceAll("/\\d+", ".[]").replace('/', '.');
                    facts.add(field + " " + type(token));
                    if (withValues.contains(field.replace(".[]", "").replaceFirst(".*\\.", ""))) {
                        facts.add(field + " = " + parser.getString());
                    }
                }
            }
        }
        return facts;
    }

    private static String type(JsonToken token) {
        return token.isBoolean() ? "boolean" : token.isNumeric() ? "number" : "string";
    }
}
