package org.corelink.shared.text;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;

/** A day that has begun, as people write it: {@code 2026-12-01}, {@code 1.12.}, {@code 1 Dec}, {@code yesterday}, {@code Monday}. */
public final class TypedDay {
    private static final String FORMS = "Use a date such as 2026-12-01, Dec 1 or yesterday";

    private TypedDay() {}

    /**
     * Reads the day; an empty text is today.
     *
     * @param zone of the person
     * @throws IllegalArgumentException if it is none, or if it can be several; the message says what to write
     */
    public static LocalDate read(String text, Instant now, ZoneId zone) {
        LocalDate today = LocalDate.ofInstant(now, zone);
        if (TypedText.field(text).isEmpty()) {
            return today;
        }
        List<Instant> times = TypedTime.readPast(text, now, zone.getRules(), 0);
        // 10.12 can also be a time of today.
        List<LocalDate> days = times.stream()
                .map(time -> LocalDate.ofInstant(time, zone))
                .distinct()
                .toList();
        List<LocalDate> whole = days.stream()
                .filter(day -> times.contains(day.atStartOfDay(zone).toInstant()))
                .toList();
        List<LocalDate> meant = whole.isEmpty() ? days : whole;
        if (meant.size() > 1) {
            throw new IllegalArgumentException("\"" + text + "\" is ambiguous. Use "
                    + meant.stream().map(LocalDate::toString).collect(Collectors.joining(" or ")));
        }
        if (meant.isEmpty() || meant.getFirst().isAfter(today)) {
            boolean isLater = !TypedTime.read(text, now, zone.getRules()).isEmpty();
            throw new IllegalArgumentException(
                    "\"" + text + "\" is " + (isLater ? "in the future" : "not a date") + ". " + FORMS);
        }
        return meant.getFirst();
    }
}
