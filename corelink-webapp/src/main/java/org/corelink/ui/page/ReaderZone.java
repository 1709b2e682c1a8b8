package org.corelink.ui.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The time zone of the reader's browser, which theme.js stores in a cookie. */
@Named
@RequestScoped
public class ReaderZone {
    /** Name of the cookie. Its value is an IANA name such as {@code Europe/Berlin}. */
    public static final String COOKIE = "corelink-zone";

    /** An instant in a text for people. The same pattern is in time.js. */
    private static final Pattern INSTANT = Pattern.compile("\\b\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\dZ");

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter DAY_AND_TIME = DateTimeFormatter.ofPattern("MMM d HH:mm", Locale.ENGLISH);

    private final ZoneId zone;

    @Inject
    public ReaderZone(HttpServletRequest request) {
        zone = of(request);
    }

    /** The zone of a request's reader; the server's zone if the browser names none that is known here. */
    public static ZoneId of(HttpServletRequest request) {
        return Stream.ofNullable(request.getCookies())
                .flatMap(Arrays::stream)
                .filter(cookie -> cookie.getName().equals(COOKIE))
                .map(Cookie::getValue)
                .filter(Objects::nonNull)
                .flatMap(name -> zone(name).stream())
                .findFirst()
                .orElseGet(ZoneId::systemDefault);
    }

    /** The zone of this name; empty if there is none. */
    public static Optional<ZoneId> zone(String name) {
        try {
            return Optional.of(ZoneId.of(name));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    public ZoneId zone() {
        return zone;
    }

    /** Name of the zone for people: {@code Europe/Berlin}. */
    public String getName() {
        return name(zone);
    }

    /** Name of a zone for people: {@code UTC} instead of {@code Etc/UTC}. */
    public static String name(ZoneId zone) {
        return zone.getId().replaceFirst("^(Etc/)?(UTC|Z)$", "UTC");
    }

    /** Replaces each instant such as {@code 2026-12-20T03:12Z} by {@code Dec 20 03:12}, or {@code 03:12} today; null stays null. */
    public @Nullable String localise(@Nullable String text) {
        return text == null ? null : localise(text, zone, Instant.now());
    }

    public static String localise(String text, ZoneId zone, Instant now) {
        return INSTANT.matcher(text).replaceAll(found -> inWords(found.group(), zone, now));
    }

    private static String inWords(String instant, ZoneId zone, Instant now) {
        try {
            ZonedDateTime time = OffsetDateTime.parse(instant).atZoneSameInstant(zone);
            boolean today = time.toLocalDate().equals(now.atZone(zone).toLocalDate());
            return (today ? TIME : DAY_AND_TIME).format(time);
        } catch (DateTimeException e) {
            return instant;
        }
    }
}
