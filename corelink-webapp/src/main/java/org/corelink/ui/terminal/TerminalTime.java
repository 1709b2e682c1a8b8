package org.corelink.ui.terminal;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneRules;
import java.util.Locale;

/** Times in the caller's time zone: {@code 18:00} today, {@code Fri 18:00} in the next six days, and {@code Dec 25 18:00} otherwise. */
public record TerminalTime(Instant now, ZoneRules zone) {

    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter SOON = DateTimeFormatter.ofPattern("EEE HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter DATED = DateTimeFormatter.ofPattern("MMM d HH:mm", Locale.ENGLISH);
    private static final int WEEK = 7;

    public String format(Instant time) {
        LocalDateTime local = local(time);
        long days = ChronoUnit.DAYS.between(local(now).toLocalDate(), local.toLocalDate());
        return (days == 0 ? TODAY : days > 0 && days < WEEK ? SOON : DATED).format(local);
    }

    private LocalDateTime local(Instant time) {
        return LocalDateTime.ofInstant(time, zone.getOffset(time));
    }
}
