package org.corelink.feature.alert.notify;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.shared.text.KnownWords;

/**
 * Hours in which messages are held back.
 *
 * @param from the first minute
 * @param to the minute after the last; may be on the next day
 * @param except names of the rules that are sent nevertheless
 */
public record QuietHours(LocalTime from, LocalTime to, ZoneId zone, Set<String> except) {
    private static final String EXAMPLE = "quiet 22:00-07:00 Europe/Berlin";
    private static final String TIME = "([0-9]{1,2}):([0-9]{2})";
    private static final Pattern FORM = Pattern.compile(TIME + " ?(?:-|to) ?" + TIME + " (\\S+)");

    public QuietHours {
        except = Set.copyOf(except);
    }

    /**
     * Reads {@code 22:00-07:00 Europe/Berlin}.
     *
     * @param text in the letters of a plain keyboard
     * @throws IllegalArgumentException with the valid form
     */
    static QuietHours parse(String text, Set<String> except) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" must be two times and a time zone. Example: " + EXAMPLE + " except down");
        }
        LocalTime from = time(parts.group(1), parts.group(2));
        LocalTime to = time(parts.group(3), parts.group(4));
        if (from.equals(to)) {
            throw new IllegalArgumentException(
                    "quiet hours need two different times. To turn off a rule's notifications entirely, write: off"
                            + " RULE");
        }
        return new QuietHours(from, to, zone(parts.group(5)), except);
    }

    /** 24:00 is the end of a day. */
    private static LocalTime time(String hour, String minute) {
        try {
            int hours = Integer.parseInt(hour);
            return LocalTime.of(hours == 24 && minute.equals("00") ? 0 : hours, Integer.parseInt(minute));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(hour + ":" + minute + " isn't a valid time. Example: " + EXAMPLE, e);
        }
    }

    private static ZoneId zone(String name) {
        Set<String> known = ZoneId.getAvailableZoneIds();
        try {
            return ZoneId.of(
                    known.stream().filter(name::equalsIgnoreCase).findFirst().orElse(name));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "unknown time zone \"" + name + "\"."
                            + known.stream()
                                    .filter(zone ->
                                            zone.toLowerCase(Locale.ROOT).endsWith("/" + name.toLowerCase(Locale.ROOT)))
                                    .findFirst()
                                    .or(() -> KnownWords.nearest(name, known))
                                    .map(near -> " Did you mean " + near + "?")
                                    .orElse("")
                            + " Example: " + EXAMPLE,
                    e);
        }
    }

    /** {@code "22:00 to 07:00 (Europe/Berlin)"}, with the exceptions. */
    @Override
    public String toString() {
        return from + " to " + to + " (" + zone + ")"
                + (except.isEmpty()
                        ? ""
                        : ", except " + except.stream().sorted().collect(Collectors.joining(", ")));
    }

    boolean holdsBack(String rule, Instant now) {
        LocalTime time = LocalTime.ofInstant(now, zone);
        boolean inside = from.isBefore(to)
                ? !time.isBefore(from) && time.isBefore(to)
                : !time.isBefore(from) || time.isBefore(to);
        return inside && !except.contains(rule);
    }
}
