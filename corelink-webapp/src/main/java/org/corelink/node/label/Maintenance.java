package org.corelink.node.label;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Planned work on a node. The node is drained, and its alerts are silenced. It publishes the end as a label:
 * {@code maintenance=2026-12-20T18:00Z}.
 *
 * @param reason empty if none was given
 */
public record Maintenance(Instant end, String reason) {
    /** The label's value for maintenance without an end. Earlier releases only understand a time. */
    static final String NO_END = "9999-01-01T00:00Z";

    private static final Instant NEVER = OffsetDateTime.parse(NO_END).toInstant();

    /** The maintenance that these labels announce; empty if there is none, or it is over. */
    public static Optional<Maintenance> of(List<Label> labels, Instant now) {
        return labels.stream()
                .filter(label -> label.name().equals(Label.MAINTENANCE))
                .findFirst()
                .flatMap(label -> parse(label.value()))
                .filter(now::isBefore)
                .map(end -> new Maintenance(
                        end,
                        labels.stream()
                                .filter(label -> label.name().equals(Label.MAINTENANCE_NOTE))
                                .map(Label::value)
                                .findFirst()
                                .orElse("")));
    }

    private static Optional<Instant> parse(String value) {
        try {
            return Optional.of(OffsetDateTime.parse(value).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** The planned end; empty if it lasts until an admin ends it. */
    public Optional<Instant> plannedEnd() {
        return Optional.of(end).filter(NEVER::isAfter);
    }

    /** {@code "ws3 is in maintenance until 18:00 (new fan)."} */
    public String describe(String host, Function<Instant, String> time) {
        return host + " is in maintenance"
                + plannedEnd().map(until -> " until " + time.apply(until)).orElse("")
                + (reason.isEmpty() ? "" : " (" + reason + ")") + ".";
    }
}
