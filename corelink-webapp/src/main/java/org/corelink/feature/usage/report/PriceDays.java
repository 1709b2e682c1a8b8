package org.corelink.feature.usage.report;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.corelink.cluster.history.metric.EnergyPrice;

/**
 * The price of a kilowatt-hour on each day.
 *
 * @param changes each price with its first day (UTC). The first price also applies to earlier days
 */
record PriceDays(NavigableMap<LocalDate, EnergyPrice> changes) {
    static final PriceDays NONE = new PriceDays(Collections.emptyNavigableMap());

    private static final String HEAD = "from,price\n";

    PriceDays {
        NavigableMap<LocalDate, EnergyPrice> different = new TreeMap<>();
        changes.forEach((day, price) -> {
            if (different.isEmpty() || !different.lastEntry().getValue().equals(price)) {
                different.put(day, price);
            }
        });
        changes = Collections.unmodifiableNavigableMap(different);
    }

    /** Reads the form of {@link #text}. Other lines are ignored. */
    static PriceDays parse(String text) {
        return of(text.lines().skip(1).toList());
    }

    /** Reads lines such as {@code 2026-12-22,0.3000EUR}. */
    static PriceDays of(List<String> lines) {
        NavigableMap<LocalDate, EnergyPrice> changes = new TreeMap<>();
        lines.stream().map(line -> line.split(",", 2)).forEach(fields -> {
            try {
                changes.put(LocalDate.parse(fields[0]), EnergyPrice.parse(fields[fields.length - 1]));
            } catch (DateTimeException | IllegalArgumentException e) {
                // A damaged line has no price.
            }
        });
        return new PriceDays(changes);
    }

    /** A line for each change, as {@link #of} reads it. */
    List<String> lines() {
        return changes.entrySet().stream()
                .map(change -> change.getKey() + "," + change.getValue())
                .toList();
    }

    List<String> newest(int most) {
        List<String> all = lines();
        return all.subList(Math.max(0, all.size() - most), all.size());
    }

    String text() {
        return lines().stream().map(line -> line + "\n").collect(Collectors.joining("", HEAD, ""));
    }

    Optional<EnergyPrice> on(LocalDate day) {
        Map.Entry<LocalDate, EnergyPrice> change = changes.floorEntry(day);
        return Optional.ofNullable(change == null ? changes.firstEntry() : change)
                .map(Map.Entry::getValue);
    }

    /** The same with another price from a day until the next change. */
    PriceDays with(LocalDate first, EnergyPrice price) {
        if (on(first).filter(price::equals).isPresent()) {
            return this;
        }
        NavigableMap<LocalDate, EnergyPrice> more = new TreeMap<>(changes);
        more.put(first, price);
        return new PriceDays(more);
    }

    /** The same with all that the node of the price knows about its days. */
    PriceDays with(PriceDays known) {
        if (known.changes.isEmpty()) {
            return this;
        }
        NavigableMap<LocalDate, EnergyPrice> all = new TreeMap<>(changes.headMap(known.changes.firstKey(), false));
        all.putAll(known.changes);
        return new PriceDays(all);
    }

    /** The first day with another price after that day; empty if there is none. */
    Optional<LocalDate> changeAfter(LocalDate day) {
        return changes.tailMap(day, false).keySet().stream()
                .filter(next -> !on(next).equals(on(day)))
                .findFirst();
    }
}
