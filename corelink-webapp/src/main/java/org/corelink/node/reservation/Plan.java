package org.corelink.node.reservation;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.shared.PrintableText;

/**
 * A reservation that begins later.
 *
 * @param start in whole seconds
 * @param end in whole seconds
 * @param isFirm whether other users' jobs wait if they would run into it. It isn't part of the {@link #line}, which earlier releases read
 */
public record Plan(List<Integer> gpus, String user, Instant start, Instant end, String purpose, boolean isFirm) {
    private static final Pattern LINE =
            Pattern.compile("([0-9]{1,3}(?:,[0-9]{1,3}){0,15}+)\t([0-9]{1,12})\t([0-9]{1,12})\t([^\t]+)\t([^\t]*)");

    private static final int MAX_USER = 32;

    public Plan(List<Integer> gpus, String user, Instant start, Instant end, String purpose) {
        this(gpus, user, start, end, purpose, false);
    }

    public static List<Plan> firm(List<Plan> plans) {
        return plans.stream().filter(Plan::isFirm).toList();
    }

    public Plan withFirm(boolean firm) {
        return new Plan(gpus, user, start, end, purpose, firm);
    }

    public static Plan of(ReservationRequest request, Instant start) {
        Instant begin = Instant.ofEpochSecond(start.getEpochSecond());
        return new Plan(
                request.gpus(),
                request.user(),
                begin,
                begin.plus(Duration.ofMinutes(request.minutes())),
                request.purpose());
    }

    /** The line of a file or of a payload: {@code 0,1 1766253600 1766282400 anna thesis run}, separated by tabulators. */
    public static Optional<Plan> read(String line) {
        Matcher parts = LINE.matcher(line);
        return parts.matches()
                        && PrintableText.isPrintable(parts.group(4), MAX_USER)
                        && PrintableText.isPrintable(parts.group(5), Reservation.MAX_PURPOSE)
                ? Optional.of(new Plan(
                        Arrays.stream(parts.group(1).split(",", -1))
                                .map(Integer::valueOf)
                                .toList(),
                        parts.group(4),
                        Instant.ofEpochSecond(Long.parseLong(parts.group(2))),
                        Instant.ofEpochSecond(Long.parseLong(parts.group(3))),
                        parts.group(5)))
                : Optional.empty();
    }

    public String line() {
        return gpus.stream().map(String::valueOf).collect(Collectors.joining(",")) + "\t" + start.getEpochSecond()
                + "\t" + end.getEpochSecond() + "\t" + user + "\t" + purpose;
    }

    /** What lists add to a firm one. */
    public String firmSuffix() {
        return isFirm ? " (firm)" : "";
    }

    /** Whether somebody else has one of these GPUs reserved in this time. */
    public boolean excludes(String other, List<Integer> wanted, Instant from, Instant until) {
        return !user.equals(other) && !Collections.disjoint(gpus, wanted) && start.isBefore(until) && end.isAfter(from);
    }

    /** The request that reserves the GPUs at the start. */
    public ReservationRequest request(Instant now) {
        long minutes = Math.max(
                ReservationRequest.LEAST_MINUTES, Duration.between(now, end).toMinutes());
        return new ReservationRequest(gpus, user, (int) Math.min(minutes, ReservationRequest.MOST_MINUTES), purpose);
    }
}
