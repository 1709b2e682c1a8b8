package org.corelink.cluster.fit;

import java.util.ArrayList;
import java.util.List;

/**
 * Whether and where a model fits. The command line and the web UI both show its texts.
 *
 * @param report for the estimate
 * @param alternatives the other readings of an ambiguous name
 */
public record FitAnswer(
        ModelSize size, RoomReport report, Verdict verdict, String headline, List<FitAnswer> alternatives) {

    public enum Verdict {
        FITS,
        /** It depends on a guess. */
        MAY_FIT,
        NO
    }

    /** Finds the rooms for so much memory. */
    @FunctionalInterface
    public interface Rooms<E extends Exception> {

        RoomReport find(long mib) throws E, InterruptedException;
    }

    /** The answer for the readings of a name, the likeliest first. */
    public static <E extends Exception> FitAnswer of(List<ModelSize> sizes, Rooms<E> rooms)
            throws E, InterruptedException {
        List<FitAnswer> alternatives = new ArrayList<>();
        for (ModelSize other : sizes.subList(1, sizes.size())) {
            alternatives.add(of(List.of(other), rooms));
        }
        ModelSize size = sizes.getFirst();
        RoomReport report = rooms.find(size.mib());
        boolean hasRoom = !report.rooms().isEmpty();
        boolean isGuess = !size.cache().source().isRead();
        // The end of the range that could change the answer.
        List<ModelRoom> atLimit = (isGuess ? rooms.find(hasRoom ? size.mostMib() : size.leastMib()) : report).rooms();
        String range =
                isGuess ? " CoreLink doesn't know its layers, so it needs from " + size.describeRange() + "." : "";
        if (hasRoom && !atLimit.isEmpty()) {
            String likely = where(report.rooms());
            String headline = likely.equals(where(atLimit))
                    ? "It fits " + likely + range
                    : "It probably fits " + likely + range + " At the upper end, it fits " + where(atLimit);
            return new FitAnswer(size, report, Verdict.FITS, headline, alternatives);
        }
        if (hasRoom || !atLimit.isEmpty()) {
            return new FitAnswer(
                    size,
                    report,
                    Verdict.MAY_FIT,
                    "It may fit " + where(hasRoom ? report.rooms() : atLimit) + range,
                    alternatives);
        }
        return alternatives.stream().anyMatch(other -> other.verdict != Verdict.NO)
                ? new FitAnswer(
                        size,
                        report,
                        Verdict.MAY_FIT,
                        "It may fit, depending on which version of the model you mean.",
                        alternatives)
                : new FitAnswer(size, report, Verdict.NO, RoomReport.NOWHERE, alternatives);
    }

    private static String where(List<ModelRoom> rooms) {
        ModelRoom best = rooms.getFirst();
        return (best.from() == null ? "now on " + best.place() : "on " + best.place() + " when a reservation expires")
                + (best.isShared() ? ", beside running processes." : ".");
    }

    /** One line, where this is another reading of an ambiguous name. */
    public String asAlternative() {
        return size.summaryAsAlternative() + " " + (verdict == Verdict.MAY_FIT ? "That may fit." : report.brief());
    }
}
