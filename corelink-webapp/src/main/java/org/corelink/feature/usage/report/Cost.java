package org.corelink.feature.usage.report;

import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.corelink.cluster.history.metric.EnergyPrice;

/**
 * What energy has cost.
 *
 * @param amounts by currency: several if it has changed in the period
 */
public record Cost(SortedMap<String, Double> amounts) {
    public static final Cost NONE = new Cost(Collections.emptySortedMap());

    /** Less is 0.00. */
    private static final double LEAST = 0.005;

    public Cost {
        amounts = Collections.unmodifiableSortedMap(new TreeMap<>(amounts));
    }

    static Cost of(EnergyPrice price, double kilowattHours) {
        return new Cost(
                new TreeMap<>(Collections.singletonMap(price.currency(), price.perKilowattHour() * kilowattHours)));
    }

    Cost plus(Cost other) {
        if (other.amounts.isEmpty()) {
            return this;
        }
        SortedMap<String, Double> sums = new TreeMap<>(amounts);
        other.amounts.forEach((currency, amount) -> sums.merge(currency, amount, Double::sum));
        return new Cost(sums);
    }

    /** For people: {@code 1,204.50 EUR}, {@code 12.30 EUR + 4.10 USD}. */
    public String text() {
        boolean isSmall = amounts.values().stream().allMatch(amount -> amount < LEAST);
        return amounts.entrySet().stream()
                .filter(amount -> amount.getValue() >= LEAST
                        || (isSmall && amounts.firstKey().equals(amount.getKey())))
                .map(amount -> String.format(Locale.ROOT, "%,.2f %s", amount.getValue(), amount.getKey()))
                .collect(Collectors.joining(" + "));
    }
}
