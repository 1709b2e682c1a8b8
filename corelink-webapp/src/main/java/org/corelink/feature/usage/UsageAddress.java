package org.corelink.feature.usage;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.feature.usage.report.UsageLines;
import org.corelink.ui.page.TableAddress;
import org.jspecify.annotations.Nullable;

/** What the address of the page of usage asks for. */
final class UsageAddress {
    static final String PERIOD = "period";
    static final String GROUP = "by";
    static final String SORT = "sort";
    static final String OPEN = "open";

    private static final String FROM = "from";
    private static final String TO = "to";

    private final Map<String, String> given = new LinkedHashMap<>();

    /** @param parameters of the request; null for a missing one */
    UsageAddress(Function<String, @Nullable String> parameters) {
        for (String name : List.of(PERIOD, FROM, TO, GROUP, SORT, OPEN)) {
            String value = parameters.apply(name);
            if (value != null && !value.isEmpty()) {
                given.put(name, value);
            }
        }
    }

    /**
     * The period.
     *
     * @throws IllegalArgumentException if a time is invalid
     */
    UsagePeriod period(Instant now) {
        return UsagePeriod.parse(get(PERIOD), get(FROM), get(TO), now);
    }

    String group() {
        return get(GROUP).orElse("");
    }

    String sort() {
        return get(SORT).filter(UsageLines.COLUMNS::containsKey).orElse(UsageLines.HOURS);
    }

    /** The user whose runs are listed; empty for none. */
    String open() {
        return get(OPEN).orElse("");
    }

    private Optional<String> get(String name) {
        return Optional.ofNullable(given.get(name));
    }

    /** The address of the page with another value. A named period replaces two times. */
    String with(String name, String value) {
        SequencedMap<String, String> next = new LinkedHashMap<>(given);
        if (name.equals(PERIOD)) {
            next.remove(FROM);
            next.remove(TO);
        }
        next.put(name, value);
        next.values().removeIf(String::isEmpty);
        return "usage" + TableAddress.query(next);
    }

    /** The address of the same table as CSV. */
    String csv(String group) {
        SequencedMap<String, String> next = new LinkedHashMap<>(given);
        next.remove(SORT);
        next.remove(OPEN);
        next.put(GROUP, group);
        return "api/v1/usage.csv" + TableAddress.query(next);
    }
}
