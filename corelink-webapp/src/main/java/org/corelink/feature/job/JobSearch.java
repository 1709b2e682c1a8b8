package org.corelink.feature.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.feature.job.JobEntry.Place;
import org.corelink.feature.job.JobEntry.State;
import org.jspecify.annotations.Nullable;

/**
 * The search of the job list. Every term must match: {@code mine}, a state, part of a name, {@code user:anna}, {@code node:ws1},
 * {@code name:train}, {@code state:failed}, or a comparison such as {@code util<30}. A minus negates a term, and quotes keep spaces.
 */
public final class JobSearch {
    public static final int MAX_LENGTH = 200;

    private static final double BYTES_PER_GB = 1 << 30;
    private static final Pattern TERM = Pattern.compile("(?:\"[^\"]*+\"?+|[^\\s\"])++");
    private static final Pattern KEYED = Pattern.compile("([a-z]++)(<=|>=|[<>=:])(.*+)");
    private static final Pattern NUMBER = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?)(?:%|gb?)?");

    private JobSearch() {}

    /**
     * Parses a search.
     *
     * @param reader the user that {@code mine} stands for; null for an API token
     * @throws IllegalArgumentException with a message for the user, without a final period
     */
    public static Predicate<JobEntry> parse(String search, @Nullable String reader) {
        if (search.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("The search is too long. The limit is " + MAX_LENGTH + " characters");
        }
        List<Predicate<JobEntry>> terms = new ArrayList<>();
        for (Matcher words = TERM.matcher(lower(search)); words.find(); ) {
            String word = words.group();
            boolean isNegated = word.length() > 1 && word.startsWith("-");
            Predicate<JobEntry> term = term(isNegated ? word.substring(1) : word, reader);
            terms.add(isNegated ? term.negate() : term);
        }
        return entry -> terms.stream().allMatch(term -> term.test(entry));
    }

    private static Predicate<JobEntry> term(String word, @Nullable String reader) {
        Matcher keyed = KEYED.matcher(word);
        if (keyed.matches()) {
            return keyed(keyed.group(1), keyed.group(2), keyed.group(3).replace("\"", ""));
        }
        if (word.equals("suspended") || word.equals("ended")) {
            return entry -> entry.stateText().equals(word)
                    || texts(entry).anyMatch(each -> lower(each).contains(word));
        }
        if (word.equals("mine")) {
            return entry -> entry.isOf(reader);
        }
        String text = word.replace("\"", "");
        return isState(word)
                ? inState(word)
                : entry -> hasId(entry, text)
                        || texts(entry).anyMatch(each -> lower(each).contains(text));
    }

    private static Predicate<JobEntry> keyed(String key, String operator, String value) {
        if (List.of("gpus", "util", "vram", "cpu", "ram").contains(key)) {
            return comparison(key, operator, value);
        }
        return switch (operator.equals(":") || operator.equals("=") ? key : "") {
            case "user" -> entry -> lower(entry.user()).equals(value);
            case "node", "host" ->
                entry -> hosts(entry).anyMatch(host -> lower(host).equals(value));
            case "name", "job" -> entry -> lower(entry.name()).contains(value);
            case "state" -> inState(value);
            default ->
                throw new IllegalArgumentException("Can't search jobs by '" + key + operator
                        + "'. Use user:, node:, name: or state:, or compare gpus, util, vram, cpu or ram, as in"
                        + " util<30. To find this text in a name, put it in double quotes");
        };
    }

    private static boolean isState(String word) {
        return Stream.of(State.values()).anyMatch(state -> state.key().equals(word));
    }

    private static Predicate<JobEntry> inState(String word) {
        if (!isState(word)) {
            throw new IllegalArgumentException(
                    "'" + word + "' isn't a job state. Use running, stalled, queued, reserved,"
                            + " allocated, finished, failed, stopped or unknown");
        }
        return entry ->
                entry.state().key().equals(word) || entry.state().group().key().equals(word);
    }

    private static Predicate<JobEntry> comparison(String key, String operator, String value) {
        Matcher number = NUMBER.matcher(value);
        if (!number.matches()) {
            throw new IllegalArgumentException("Compare " + key + " with a number, as in " + key + ">4");
        }
        double limit = Double.parseDouble(number.group(1));
        BiPredicate<Double, Double> test =
                switch (operator) {
                    case "<" -> (actual, bound) -> actual < bound;
                    case "<=" -> (actual, bound) -> actual <= bound;
                    case ">" -> (actual, bound) -> actual > bound;
                    case ">=" -> (actual, bound) -> actual >= bound;
                    default -> (actual, bound) -> Math.round(actual) == Math.round(bound);
                };
        return entry -> {
            Double actual = number(entry, key);
            return actual != null && test.test(actual, limit);
        };
    }

    /** The value of a numeric column, with memory in GB; null if unknown. */
    static @Nullable Double number(JobEntry entry, String key) {
        Number value =
                switch (key) {
                    case "gpus" -> entry.gpus();
                    case "util" -> entry.metrics().utilizationPercent();
                    case "vram" -> entry.metrics().gpuMemoryBytes();
                    case "cpu" -> entry.metrics().cpuCores();
                    case "ram" -> entry.metrics().ramBytes();
                    default -> throw new IllegalArgumentException(key);
                };
        return value == null ? null : (Double) (value.doubleValue() / (key.endsWith("ram") ? BYTES_PER_GB : 1));
    }

    /** {@code ws2/17}, or {@code 17} on any node. */
    private static boolean hasId(JobEntry entry, String text) {
        String id = lower(entry.facts().shortId());
        return id.equals(text) || id.endsWith("/" + text);
    }

    private static Stream<String> texts(JobEntry entry) {
        String slurmId = entry.status() == null ? "" : entry.status().job().jobId();
        return Stream.concat(
                Stream.of(
                        entry.user(),
                        entry.name(),
                        entry.status() == null ? "" : entry.status().job().program(),
                        slurmId),
                hosts(entry));
    }

    private static Stream<String> hosts(JobEntry entry) {
        return entry.places().stream().map(Place::host);
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
