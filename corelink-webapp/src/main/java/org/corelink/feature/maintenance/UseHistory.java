package org.corelink.feature.maintenance;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.corelink.feature.maintenance.HostUse.Kind;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;

/**
 * When the server last saw each kind of use on its host. It is not stored: nothing is known about the time before the server started.
 *
 * @param since start of the period that the server has watched without a gap
 * @param checked time of the latest check
 * @param last the latest use of each kind
 */
public record UseHistory(Instant since, Instant checked, List<Entry> last) {
    /** The time between two checks. */
    static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A longer time between two checks means that the host was suspended, the server was stuck, or the clock was set. */
    public static final Duration MAX_GAP = Duration.ofMinutes(1);

    /** A use, and when it was last seen. */
    public record Entry(HostUse use, Instant time) {
        /** Whether it may have lasted past this time. It can have gone on until the next check. */
        public boolean mayEndAfter(Instant start) {
            return time.plus(INTERVAL).isAfter(start);
        }
    }

    public UseHistory {
        last = List.copyOf(last);
    }

    static UseHistory startingAt(Instant now) {
        return new UseHistory(now, now, List.of());
    }

    /** The history after a check that found these uses. */
    UseHistory with(List<HostUse> uses, Instant now) {
        boolean hasGap = now.isBefore(checked) || now.isAfter(checked.plus(MAX_GAP));
        List<Entry> next = new ArrayList<>(hasGap ? List.of() : last);
        for (HostUse use : uses.reversed()) {
            next.removeIf(entry -> entry.use.kind() == use.kind());
            next.addFirst(new Entry(use, now));
        }
        return new UseHistory(hasGap ? now : since, now, next);
    }

    void write(JsonFields json) {
        json.text("since", since)
                .text("checked", checked)
                .objects(
                        "last",
                        last,
                        (fields, entry) -> fields.text("kind", EnumWords.of(entry.use.kind()))
                                .text("time", entry.time)
                                .text("details", entry.use.details()));
    }

    /** Reads what {@link #write} wrote; empty for the response of an earlier release. */
    public static Optional<UseHistory> read(JsonObject json) {
        return json.text("since")
                .map(since -> new UseHistory(
                        Instant.parse(since),
                        Instant.parse(json.requiredText("checked")),
                        json.list("last", JsonObject.class).stream()
                                .map(UseHistory::readEntry)
                                .toList()));
    }

    private static Entry readEntry(JsonObject json) {
        String word = json.requiredText("kind");
        Kind kind = Arrays.stream(Kind.values())
                .filter(known -> EnumWords.of(known).equals(word))
                .findFirst()
                .orElse(Kind.UNKNOWN);
        return new Entry(new HostUse(kind, json.requiredText("details")), Instant.parse(json.requiredText("time")));
    }
}
