package org.corelink.node.label;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.shared.text.TypedEnd;
import org.corelink.shared.text.TypedText;
import org.jspecify.annotations.Nullable;

/** The end of planned work on a node, as people write it and as nodes publish it: {@code 2026-12-20T18:00Z}. */
public final class MaintenanceTime {
    /** Name of the label. */
    public static final String LABEL = "maintenance";

    /** What people write for maintenance without an end. */
    public static final String ON = "on";

    private static final Pattern TIME = Pattern.compile(
            "([0-9]{4}-[0-9]{2}-[0-9]{2})[T ]([0-9]{2}:[0-9]{2})(?::[0-9]{2}(?:\\.[0-9]++)?)? ?(\\S+)?");

    private static final DateTimeFormatter PUBLISHED =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private MaintenanceTime() {}

    /**
     * The published form of a date and a time.
     *
     * @param zone of times without one
     * @throws IllegalArgumentException with the valid form
     */
    public static String absolute(String typed, ZoneId zone) {
        if (ON.equalsIgnoreCase(TypedText.syntax(typed))) {
            return Maintenance.NO_END;
        }
        Matcher parts = TIME.matcher(TypedText.syntax(typed));
        try {
            if (parts.matches()) {
                LocalDateTime time = LocalDateTime.parse(parts.group(1) + "T" + parts.group(2));
                ZoneId given = parts.group(3) == null ? zone : ZoneId.of(parts.group(3));
                return PUBLISHED.format(time.atZone(given));
            }
        } catch (DateTimeException e) {
            throw invalid(typed, e);
        }
        throw invalid(typed, null);
    }

    /**
     * The same, also of all that {@code drain --for} takes: {@code 4h}, {@code 2 days}, {@code Friday}.
     *
     * @throws IllegalArgumentException with the valid form, or if the time is over
     */
    public static String of(String typed, ZonedDateTime now) {
        String text = TypedText.syntax(typed);
        String end = ON.equalsIgnoreCase(text) || TIME.matcher(text).matches()
                ? absolute(typed, now.getZone())
                : PUBLISHED.format(TypedEnd.FOR
                        .read(text, now.toInstant(), now.getZone().getRules(), TypedEnd.Limit.MAINTENANCE)
                        .from(now.toInstant()));
        if (!Instant.from(PUBLISHED.parse(end)).isAfter(now.toInstant())) {
            throw new IllegalArgumentException("the maintenance end time is in the past: " + end);
        }
        return end;
    }

    private static IllegalArgumentException invalid(String typed, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "\"" + typed
                        + "\" isn't a valid maintenance end time. Use a date and time, such as 2026-12-20 18:00, or"
                        + " \"on\" for no end",
                cause);
    }
}
