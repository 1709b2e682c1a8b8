package org.corelink.cluster.health;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The templates in {@code problems.properties}. */
final class Messages {
    /** The value that {@code {is|are}} agrees with. */
    static final String GPU_COUNT = "gpuCount";

    private static final ResourceBundle TEMPLATES =
            ResourceBundle.getBundle("org.corelink.cluster.health.problems", Locale.ROOT);

    /** {@code {name}}, {@code {is|are}} or {@code {name:day|days}}. */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{(?:([A-Za-z]++)|(?:([a-z]++):)?([^{}|]++)\\|([^{}|]++))}");

    /** Alerts and live updates format the same few templates for every heartbeat. */
    private static final Map<String, Template> PARSED =
            TEMPLATES.keySet().stream().collect(Collectors.toUnmodifiableMap(key -> key, Template::parse));

    private record Template(String text, List<MatchResult> placeholders) {
        static Template parse(String key) {
            String text = get(key);
            return new Template(text, PLACEHOLDER.matcher(text).results().toList());
        }
    }

    private Messages() {}

    static boolean has(String key) {
        return TEMPLATES.containsKey(key);
    }

    static String get(String key) {
        return TEMPLATES.getString(key);
    }

    /** Fills in a template in one pass, so that braces in a value stay as they are. */
    static String format(String key, Map<String, ?> values) {
        Template template = Objects.requireNonNull(PARSED.get(key), key);
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (MatchResult placeholder : template.placeholders()) {
            text.append(template.text(), copied, placeholder.start()).append(value(placeholder, values));
            copied = placeholder.end();
        }
        return text.append(template.text(), copied, template.text().length()).toString();
    }

    /** Whether the template exists, and there is a value for each of its placeholders. */
    static boolean fits(String key, Map<String, ?> values) {
        Template template = PARSED.get(key);
        return template != null
                && template.placeholders().stream().allMatch(placeholder -> values.containsKey(name(placeholder)));
    }

    private static String name(MatchResult placeholder) {
        return Objects.requireNonNullElse(
                placeholder.group(1), Objects.requireNonNullElse(placeholder.group(2), GPU_COUNT));
    }

    private static String value(MatchResult placeholder, Map<String, ?> values) {
        String value = Objects.requireNonNull(values.get(name(placeholder)), placeholder::group)
                .toString();
        return placeholder.group(1) != null ? value : placeholder.group(value.equals("1") ? 3 : 4);
    }
}
