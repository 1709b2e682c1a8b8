package org.corelink.feature.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Metrics of a server in the text format of Prometheus. */
record MetricLines(List<Sample> samples) {
    private static final Pattern LINE =
            Pattern.compile("([a-zA-Z_][\\w:]*+)(?:\\{((?:[^\"}]|\"(?:[^\"\\\\]|\\\\.)*+\")*+)\\})?"
                    + " (-?[0-9]++(?:\\.[0-9]*+)?(?:[eE][+-]?[0-9]++)?)(?: .*)?");

    private static final Pattern LABEL = Pattern.compile("\\G,?(\\w++)=\"((?:[^\"\\\\]|\\\\.)*+)\"");

    /** The format has only these three. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\([\\\\\"n])");

    /** Distinguishes processes that report the same requests. */
    private static final List<String> RANKS = List.of("tp_rank", "pp_rank", "moe_ep_rank");

    /** SGLang repeats the requests of each priority besides their sum, whose label is empty. */
    private static final String PRIORITY = "priority";

    MetricLines {
        samples = List.copyOf(samples);
    }

    /** A value with its labels. */
    record Sample(String name, Map<String, String> labels, double value) {}

    /** The samples whose names begin so. Lines of another form are ignored. */
    static MetricLines parse(String text, String prefix) {
        return new MetricLines(text.lines()
                .filter(line -> line.startsWith(prefix))
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new Sample(line.group(1), labels(line.group(2)), Double.parseDouble(line.group(3))))
                .toList());
    }

    private static Map<String, String> labels(@Nullable String text) {
        Map<String, String> labels = new HashMap<>();
        if (text != null) {
            LABEL.matcher(text).results().forEach(label -> labels.put(label.group(1), unescape(label.group(2))));
        }
        return labels;
    }

    private static String unescape(String value) {
        return ESCAPE.matcher(value)
                .replaceAll(escape -> escape.group(1).equals("n") ? "\n" : Matcher.quoteReplacement(escape.group(1)));
    }

    /** The values of a label, each once. */
    List<String> values(String label) {
        return samples.stream()
                .flatMap(sample -> sample.labels().entrySet().stream())
                .filter(each -> each.getKey().equals(label))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
    }

    /** The sum of a metric over all parts of the server; null without a sample. */
    @Nullable
    Double sum(String name) {
        Map<Map<String, String>, Double> parts = samples.stream()
                .filter(sample -> sample.name().equals(name)
                        && sample.labels().getOrDefault(PRIORITY, "").isEmpty())
                .collect(Collectors.toMap(MetricLines::part, Sample::value, Math::max));
        return parts.isEmpty()
                ? null
                : (Double)
                        parts.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    private static Map<String, String> part(Sample sample) {
        Map<String, String> labels = new HashMap<>(sample.labels());
        labels.keySet().removeAll(RANKS);
        return labels;
    }
}
