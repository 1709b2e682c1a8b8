package org.corelink.server.config;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.corelink.shared.text.CsvField;
import org.corelink.shared.text.KnownWords;
import org.corelink.shared.text.TypedText;

/**
 * The variables {@code CORELINK_…} of a container. People write them to a file for {@code --env-file}, whose quotes and spaces
 * Docker keeps. An empty variable is not set. One thread.
 */
public final class Variables {
    private static final String PREFIX = "CORELINK_";
    private static final Pattern QUOTED = Pattern.compile("^(?:\"([^\"]*)\"|'([^']*)')$");

    private final Map<String, String> environment;

    /** Those that were read, and those of the container's entry point. */
    private final Collection<String> known = new TreeSet<>(List.of("CORELINK_UID", "CORELINK_GID"));

    /** The variables of an environment, in which others can be too. */
    public Variables(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    Optional<String> text(String name) {
        known.add(name);
        return Optional.ofNullable(environment.get(name))
                .map(TypedText::field)
                .map(text -> QUOTED.matcher(text).replaceFirst("$1$2"))
                .filter(text -> !text.isBlank());
    }

    public String required(String name) {
        return text(name).orElseThrow(() -> new IllegalArgumentException(name + " is not set."));
    }

    /**
     * A value; empty if the variable is not set.
     *
     * @param parser throws an IllegalArgumentException with what is valid
     * @throws IllegalArgumentException with the name of the variable
     */
    <T> Optional<T> value(String name, Function<String, T> parser) {
        return text(name).map(text -> {
            try {
                return parser.apply(text);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
            }
        });
    }

    public Optional<Path> path(String name) {
        return value(name, Variables::wholePath);
    }

    public int number(String name, int otherwise) {
        return value(name, Variables::wholeNumber).orElse(otherwise);
    }

    static Path wholePath(String text) {
        if (text.startsWith("~") || text.startsWith("$")) {
            throw new IllegalArgumentException("\"" + text + "\" must be an absolute path, without ~ or variables.");
        }
        return Path.of(text);
    }

    static int wholeNumber(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("\"" + text + "\" must be an integer.");
        }
        return Integer.parseInt(text);
    }

    static boolean truth(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "yes", "on", "true", "1" -> true;
            case "no", "off", "false", "0" -> false;
            default -> throw new IllegalArgumentException("\"" + text + "\" must be yes or no.");
        };
    }

    /** Several values, separated by commas. One with a comma is in quotes. */
    <T> List<T> list(String name, Function<String, T> parser) {
        return value(
                        name,
                        text -> CsvField.readLine(text).stream()
                                .map(String::strip)
                                .filter(part -> !part.isEmpty())
                                .map(parser)
                                .toList())
                .orElse(List.of());
    }

    /** Messages about variables that nothing has read. */
    public List<String> unknown() {
        return environment.keySet().stream()
                .filter(name -> name.startsWith(PREFIX) && !known.contains(name))
                .sorted()
                .map(name -> "Ignoring the unknown environment variable " + name + "."
                        + KnownWords.nearest(
                                        name,
                                        known.stream()
                                                .map(each -> each.toLowerCase(Locale.ROOT))
                                                .toList())
                                .map(near -> " Did you mean " + near.toUpperCase(Locale.ROOT) + "?")
                                .orElse(""))
                .toList();
    }
}
