package org.corelink.node.machine;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.exec.Command;

/** Finds power cuts in the log of a server's management controller. */
final class ControllerLog {
    /** Without the names of sensors, which some controllers need a minute for. */
    static final Command COMMAND = Command.of("ipmitool", "sel", "list", "last", "50");

    /**
     * Number, date, time, zone, and event. Versions of {@code ipmitool} write the year with two or four digits, and a zone or none. An event
     * from before the controller knew the time has only a counter.
     */
    private static final Pattern EVENT = Pattern.compile(
            "(?m)^ *[0-9a-f]+ \\| (?: Pre-Init +\\|[0-9]{1,10}|([0-9]{2}/[0-9]{2}/)(?:20)?([0-9]{2}) \\|"
                    + " ([0-9:]{8})(?: [^ |]+)? )\\| (.*)$");

    /** The power unit is all supplies together. */
    private static final Pattern UNIT_OFF =
            Pattern.compile("(Power Unit [^|]{0,64}\\| (?:AC lost|Power off/down|Power cycle)) \\| Asserted");

    private static final Pattern SUPPLY_LOST = Pattern.compile(
            "((Power Supply [^|]{0,64})\\| (?:Power Supply )?(?:AC|input) lost[^|]{0,64}) \\| Asserted",
            Pattern.CASE_INSENSITIVE);

    /** The server has another supply that still had power at that time. */
    private static final Pattern REDUNDANCY_LOST = Pattern.compile(
            "Power [^|]{0,64}\\| (?:Redundancy (?:Lost|Degraded)|Non-Redundant: Sufficient)", Pattern.CASE_INSENSITIVE);

    /** How far the controller's clock may be off. */
    private static final Duration SKEW = Duration.ofMinutes(10);

    /** A server that ran for longer after a supply lost its input was running on another one. */
    private static final Duration SURVIVED = Duration.ofMinutes(2);

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("MM/dd/uu HH:mm:ss", Locale.ROOT);

    private ControllerLog() {}

    /** An event, with each time that its timestamp can mean. */
    private record Event(String text, List<Instant> times) {
        boolean isBetween(Instant from, Instant to) {
            return times.stream().anyMatch(time -> time.isAfter(from) && time.isBefore(to));
        }
    }

    /** The power cut between the last time a host was seen running and its next boot. */
    static Optional<String> powerCut(String log, Instant alive, Instant boot, ZoneId zone) {
        Instant to = boot.isBefore(Instant.MAX.minus(SKEW)) ? boot.plus(SKEW) : boot;
        List<Event> events = newestFirst(log, zone).stream()
                .filter(event -> event.isBetween(alive.minus(SKEW), to))
                .toList();
        // A controller logs the loss as it happens, or when it has power again.
        List<Event> latest = events.stream()
                .filter(event -> event.isBetween(alive.minus(SURVIVED), alive.plus(SURVIVED))
                        || (event.isBetween(alive, to) && event.isBetween(boot.minus(SURVIVED), to)))
                .toList();
        long suppliesLost = matches(SUPPLY_LOST, events)
                .map(lost -> lost.group(2))
                .distinct()
                .count();
        // One of several redundant supplies can lose its input without any effect.
        boolean isRedundant = matches(REDUNDANCY_LOST, events).findAny().isPresent();
        List<Event> fatal = suppliesLost > 1 ? events : isRedundant ? List.of() : latest;
        return Stream.concat(matches(UNIT_OFF, events), matches(SUPPLY_LOST, fatal))
                .map(cut -> cut.group(1))
                .findFirst();
    }

    private static Stream<MatchResult> matches(Pattern pattern, List<Event> events) {
        return events.stream().flatMap(event -> pattern.matcher(event.text()).results());
    }

    private static List<Event> newestFirst(String log, ZoneId zone) {
        List<Event> events = new ArrayList<>();
        List<Instant> times = List.of();
        for (MatchResult event : EVENT.matcher(log).results().toList().reversed()) {
            // Without a time, it was shortly before the next event.
            times = event.group(1) == null ? times : times(event, zone);
            events.add(new Event(event.group(4), times));
        }
        return events;
    }

    /** Up to version 1.8.18, times are in UTC, or in that of the host if the controller has this. Later ones are in that of the host. */
    private static List<Instant> times(MatchResult event, ZoneId zone) {
        try {
            LocalDateTime time = LocalDateTime.parse(event.group(1) + event.group(2) + " " + event.group(3), TIME);
            return Stream.of(zone, ZoneOffset.UTC)
                    .map(each -> time.atZone(each).toInstant())
                    .toList();
        } catch (DateTimeParseException e) {
            // A damaged entry says nothing about the others.
            return List.of();
        }
    }
}
