package org.corelink.job.reservation;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import org.corelink.node.reservation.ReservationRequest;
import org.corelink.shared.text.TypedDuration;
import org.corelink.shared.text.TypedText;

/** Requests for reservations as people and programs type them. */
public final class TypedRequest {
    private TypedRequest() {}

    /**
     * Reads the request to reserve GPUs.
     *
     * @param gpus indexes, separated by commas or spaces
     * @param minutes a whole number, or a duration such as {@code 2h}
     * @throws IllegalArgumentException with the valid form
     */
    static ReservationRequest parse(String user, String gpus, String minutes, String purpose) {
        int duration = minutes(TypedText.syntax(minutes));
        if (duration < ReservationRequest.LEAST_MINUTES) {
            throw new IllegalArgumentException(ReservationRequest.DURATION);
        }
        return new ReservationRequest(indexes(gpus), user, duration, TypedText.field(purpose));
    }

    /** The request to end the reservations of these GPUs. */
    public static ReservationRequest toEnd(String user, String gpus) {
        return new ReservationRequest(indexes(gpus), user, 0, "");
    }

    /**
     * The request for a typed time, such as {@code 18:00} or {@code 20:00-8:00}.
     *
     * @throws IllegalArgumentException as {@link TypedPeriod#read}
     */
    static Booking parse(String user, String gpus, TypedPeriod period, String purpose, Instant now) {
        Instant start = period.start();
        int minutes = Math.min(period.end().minutes(start == null ? now : start), ReservationRequest.MOST_MINUTES + 1);
        return new Booking(parse(user, gpus, Integer.toString(minutes), purpose), start);
    }

    /**
     * The start of a planned reservation, as the API and the form have it: {@code 2026-12-24T18:00:00Z}.
     *
     * @throws IllegalArgumentException for another text
     */
    static Instant start(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("\"" + text + "\" isn't a timestamp such as 2026-12-24T18:00:00Z", e);
        }
    }

    private static List<Integer> indexes(String gpus) {
        return Arrays.stream(TypedText.syntax(gpus).split(" ?, ?| ", -1))
                .map(text -> number(text, "\"" + text + "\" isn't a GPU index such as 0"))
                .toList();
    }

    private static int minutes(String text) {
        return TypedDuration.parse(text)
                .map(duration -> (int) Math.min(duration.toMinutes(), ReservationRequest.MOST_MINUTES + 1))
                .orElseGet(() -> number(text, "\"" + text + "\" isn't a number of minutes"));
    }

    private static int number(String text, String problem) {
        if (!text.matches("[0-9]{1,6}")) {
            throw new IllegalArgumentException(problem);
        }
        return Integer.parseInt(text);
    }
}
