package org.corelink.shared.text;

import java.time.Duration;
import java.time.Instant;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The end of a period as people write it, in any command or form: {@code 18:00}, {@code tomorrow 9:00}, {@code Friday}, {@code 24.12.}, {@code 1,5 h}. A text
 * with several possible meanings is refused with these.
 */
public enum TypedEnd {
    /** The value of {@code --for}. Whatever can be a duration is one, but {@code 18:00} is still a time. */
    FOR,
    /** The value of {@code --until}. A number is an hour of the day. */
    UNTIL,
    /** A field that takes both. */
    EITHER;

    /** Maintenance can be planned for longer than reservations. */
    public record Limit(Duration longest, String rule) {
        public static final Limit RESERVATION = new Limit(Duration.ofDays(7), "GPUs can be reserved for up to 7 days");
        public static final Limit MAINTENANCE = new Limit(Duration.ofDays(366), "Maintenance can last up to a year");
    }

    /** The valid forms. */
    public static final String FORMS = "Use a time such as 18:00, tomorrow 9:00, Friday, 24 Dec 12:00 or 2h";

    /** Only a duration follows. */
    private static final Pattern FOR_WORDS = Pattern.compile(
            "^(?:[+~] ?|(?:for|in|within|für|fuer|noch|pour|pendant|about|ca\\.?|max\\.?|up to|another)(?: the"
                    + " next)? )");

    private static final Pattern UNTIL_WORDS = Pattern.compile("^(?:until|till?|by|bis|jusqu'à) ");
    private static final Pattern BARE_NUMBER = Pattern.compile("[0-9]{1,3}(?:[.,][0-9])?");

    /** In the afternoon, {@code until 6} means 18:00. */
    private static final Pattern HALF_DAY =
            Pattern.compile("(?:(?:until|till?|by|at|bis|um|jusqu'à|à|today|heute|aujourd'hui) )++(?:[1-9]|1[01])");

    /** {@code 1:30} may mean 1 h 30 min. */
    private static final Pattern SHORT_TIME = Pattern.compile("(?!0:00)[0-5]:[0-5][0-9]");

    /** The form {@code 2h30} means a duration below this, and a time of the day above {@link #NOON}. */
    private static final int SHORT = 6;

    private static final int NOON = 12;
    private static final PeriodEnd NOTHING = new PeriodEnd.After(Duration.ZERO);

    /** Slurm's {@code D-HH} and {@code D-HH:MM}. Outside of {@code --for}, {@code 9-17} is a period. */
    private static final Pattern SLURM_DAYS = Pattern.compile("([0-9]{1,3})-([01]?[0-9]|2[0-3])(?::([0-5][0-9]))?");

    /** Hours and minutes, or Slurm's minutes and seconds, but no time of the day. */
    private static final Pattern TWO_PARTS = Pattern.compile("for (2[5-9]|[3-9][0-9]|[1-9][0-9]{2}):([0-5][0-9])");

    /**
     * Reads a text.
     *
     * @param zone of the person
     * @throws IllegalArgumentException if it is no end, is over or too far away, or is unclear; the message has the valid form
     */
    public PeriodEnd read(String text, Instant now, ZoneRules zone, Limit limit) {
        String typed = settle(TypedText.syntax(text).toLowerCase(Locale.ROOT));
        String number = FOR_WORDS.matcher(typed).replaceFirst("");
        boolean isBare = BARE_NUMBER.matcher(number).matches();
        List<PeriodEnd> readings =
                isBare ? ofNumber(number, number.equals(typed), now, zone) : readings(typed, now, zone);
        if (readings.isEmpty() || readings.contains(NOTHING)) {
            throw new IllegalArgumentException("\"" + text + "\" isn't a time. " + FORMS);
        }
        List<PeriodEnd> possible = readings.stream()
                .filter(end -> end.minutes(now) > 0
                        && end.minutes(now) <= limit.longest().toMinutes())
                .toList();
        if (possible.isEmpty()) {
            PeriodEnd end = readings.getFirst();
            throw new IllegalArgumentException(
                    end.minutes(now) <= 0
                            ? "\"" + text + "\" is in the past. " + FORMS
                            : limit.rule() + ", not "
                                    + (end instanceof PeriodEnd.At ? "until " + end.text(now, zone) : text));
        }
        if (isBare || possible.size() > 1 || TWO_PARTS.matcher(typed).matches()) {
            throw new IllegalArgumentException("\"" + text + "\" is ambiguous. Use "
                    + possible.stream().map(end -> end.text(now, zone)).collect(Collectors.joining(" or ")));
        }
        return possible.getFirst();
    }

    /** The durations that {@link #FOR} reads, without its limits. */
    public static Optional<Duration> duration(String text) {
        String typed = FOR.settle(TypedText.syntax(text).toLowerCase(Locale.ROOT));
        return TypedDuration.parse(text)
                .or(() -> TypedDuration.parse(FOR_WORDS.matcher(typed).replaceFirst("")));
    }

    /** Puts the word in front that the option stands for, where the text can be read that way. */
    private String settle(String typed) {
        Matcher days = SLURM_DAYS.matcher(typed);
        if (this == FOR && days.matches()) {
            return "for " + days.group(1) + "d" + days.group(2) + "h" + Objects.requireNonNullElse(days.group(3), "");
        }
        if (this == FOR
                && (TypedDuration.parse(typed).isPresent()
                        || BARE_NUMBER.matcher(typed).matches()
                        || TWO_PARTS.matcher("for " + typed).matches())) {
            return "for " + typed;
        }
        return this == UNTIL && typed.matches("[0-9:]{1,5}") ? "until " + typed : typed;
    }

    private static List<PeriodEnd> ofNumber(String number, boolean isTime, Instant now, ZoneRules zone) {
        return Stream.of("until " + number, number + " h", number + " min")
                .skip(isTime ? 0 : 1)
                .flatMap(text -> readings(text, now, zone).stream())
                .toList();
    }

    private static List<PeriodEnd> readings(String typed, Instant now, ZoneRules zone) {
        Matcher parts = TWO_PARTS.matcher(typed);
        if (parts.matches()) {
            return Stream.of("$1h$2m", "$1m$2s")
                    .flatMap(form -> readings("for " + parts.replaceFirst(form), now, zone).stream())
                    .toList();
        }
        boolean isLength = FOR_WORDS.matcher(typed).find();
        String text = FOR_WORDS.matcher(typed).replaceFirst("");
        String bare = UNTIL_WORDS.matcher(text).replaceFirst("").replaceFirst(" from now$", "");
        boolean isShortTime = SHORT_TIME.matcher(typed).matches();
        Optional<Duration> duration = TypedDuration.parse(isShortTime ? typed + " h" : bare);
        List<Instant> times = Stream.of(text, text + " pm")
                .limit(HALF_DAY.matcher(text).matches() ? 2 : 1)
                .flatMap(each -> TypedTime.read(each, now, zone).stream())
                .distinct()
                .sorted()
                .toList();
        if (!isLength && !times.isEmpty() && bare.matches("[0-9]++:[0-9]++:[0-9]++")) {
            duration = Optional.empty();
        }
        long hours = duration.map(Duration::toHours).orElse(0L);
        boolean isTime = duration.isEmpty() || isShortTime || (!isLength && hours >= SHORT);
        boolean isDuration = times.isEmpty() || isLength || hours <= NOON;
        return Stream.<PeriodEnd>concat(
                        times.stream().filter(_ -> isTime).map(PeriodEnd.At::new),
                        duration.stream().filter(_ -> isDuration).map(PeriodEnd.After::new))
                .toList();
    }
}
