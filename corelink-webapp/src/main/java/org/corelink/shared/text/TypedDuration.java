package org.corelink.shared.text;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Durations as people write them, in English and with the units of German and French: {@code 90s}, {@code 1,5h}, {@code 1h, 30m},
 * {@code half an hour}, {@code 2 Tage},
 * and Slurm's {@code 02:00:00} and {@code 1-12:00:00}.
 */
public final class TypedDuration {
    private static final Pattern PART = Pattern.compile("([0-9]{1,6}(?:[.,][0-9]{1,2})?) ?(\\p{L}+)\\.?");

    /** Stands between two parts, as in {@code 1 h, 30 min}. */
    private static final Pattern BETWEEN = Pattern.compile("(?:,? |,)(?:(?:and|und|et) )?(?=[0-9])|(?=[0-9])");

    private static final Map<String, Duration> UNITS = byWord(Map.of(
            Duration.ofSeconds(1), "s sec second sek sekunde sekunden seconde",
            Duration.ofMinutes(1), "m min mn minute minuten",
            Duration.ofHours(1), "h hr hour std stunde stunden heure",
            Duration.ofDays(1), "d day tag tage tagen j jour",
            Duration.ofDays(7), "w wk week woche wochen semaine"));

    /** Words before a unit, which multiply: {@code half an hour}, {@code eine halbe Stunde}. */
    private static final Map<String, Double> NUMBERS = byWord(Map.of(
            0.5, "half halbe halben halber demi",
            1.0, "a an one ein eine einen einer un une",
            1.5, "anderthalb eineinhalb",
            2.0, "two zwei deux",
            3.0, "three drei trois",
            4.0, "four vier quatre",
            5.0, "five fünf cinq",
            6.0, "six sechs"));

    private static final Pattern WORD = Pattern.compile("(\\p{L}+)[ -]");

    /** As in {@code 2h30}. */
    private static final Pattern BARE_MINUTES =
            Pattern.compile("(?<=[0-9] ?(?:h|hours?|hrs?|std\\.?|stunden?|heures?) ?)[0-9]{1,2}$");

    /** As in {@code 1:30 h}. */
    private static final Pattern HOURS_AND_MINUTES =
            Pattern.compile("([0-9]{1,3}):([0-5][0-9]) ?(?:h|hrs?|hours?|std\\.?|stunden)$");

    private static final Pattern SLURM = Pattern.compile("^(?:([0-9]{1,3})-)?([0-9]{1,4}):([0-5][0-9]):([0-5][0-9])$");

    private TypedDuration() {}

    private static <T> Map<String, T> byWord(Map<T, String> words) {
        return words.entrySet().stream()
                .flatMap(entry ->
                        Arrays.stream(entry.getValue().split(" ", -1)).map(word -> Map.entry(word, entry.getKey())))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** The duration; empty if the text is anything else, also a number without a unit. */
    public static Optional<Duration> parse(String text) {
        String typed = withDigits(TypedText.syntax(text).toLowerCase(Locale.ROOT));
        Matcher part = PART.matcher(typed);
        Matcher between = BETWEEN.matcher(typed);
        Duration sum = Duration.ZERO;
        int at = 0;
        while (part.region(at, typed.length()).lookingAt()) {
            Duration unit = UNITS.get(part.group(2).replaceFirst("(?<=..)s$", ""));
            if (unit == null) {
                return Optional.empty();
            }
            double number = Double.parseDouble(part.group(1).replace(',', '.'));
            sum = sum.plusSeconds(Math.round(number * unit.toSeconds()));
            if (part.end() == typed.length()) {
                return Optional.of(sum);
            }
            if (!between.region(part.end(), typed.length()).lookingAt()) {
                return Optional.empty();
            }
            at = between.end();
        }
        return Optional.empty();
    }

    private static String withDigits(String typed) {
        String digits = SLURM.matcher(typed)
                .replaceFirst("0$1d$2h$3m$4s")
                .replaceAll("(?<![0-9])½|^[.,]5", "0.5")
                .replaceAll("½| 1/2(?= )", ".5");
        double number = 1;
        int at = 0;
        for (Matcher word = WORD.matcher(digits);
                word.region(at, digits.length()).lookingAt() && NUMBERS.containsKey(word.group(1));
                at = word.end()) {
            number *= NUMBERS.get(word.group(1));
        }
        String rest = HOURS_AND_MINUTES
                .matcher(at == 0 ? digits : number + " " + digits.substring(at))
                .replaceFirst("$1h$2m");
        return BARE_MINUTES.matcher(rest).replaceFirst("$0m");
    }

    /** In the form that {@link #parse} reads: {@code "1 d 2 h 30 min"}. */
    public static String text(Duration duration) {
        String text = Stream.of(
                        duration.toDays() + " d",
                        duration.toHoursPart() + " h",
                        duration.toMinutesPart() + " min",
                        duration.toSecondsPart() + " s")
                .filter(part -> !part.startsWith("0 "))
                .collect(Collectors.joining(" "));
        return text.isEmpty() ? "0 s" : text;
    }
}
