package org.corelink.feature.usage.hours;

import java.math.BigInteger;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;

/**
 * The days that a node has published.
 *
 * @param host name of the node on the last day
 * @param complete has a bit for each day from the first one, which is set if the node has published the whole day
 */
public record MarkedDays(String host, LocalDate first, LocalDate last, BigInteger complete) {
    public static MarkedDays of(UserHours mark) {
        return new MarkedDays(
                mark.host(), mark.day(), mark.day(), mark.isComplete() ? BigInteger.ONE : BigInteger.ZERO);
    }

    /** These days and later ones. */
    public MarkedDays then(MarkedDays later) {
        return new MarkedDays(later.host, first, later.last, complete.or(later.complete.shiftLeft(bit(later.first))));
    }

    boolean isComplete(LocalDate day) {
        return complete.testBit(bit(day));
    }

    private int bit(LocalDate day) {
        return (int) ChronoUnit.DAYS.between(first, day);
    }
}
