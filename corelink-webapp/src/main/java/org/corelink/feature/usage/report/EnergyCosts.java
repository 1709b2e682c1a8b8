package org.corelink.feature.usage.report;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.cluster.history.metric.StoredReadings.GpuEnergy;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.feature.usage.hours.UserHours;
import org.jspecify.annotations.Nullable;

/**
 * What the energy of a report costs, at the price of each day.
 *
 * @param published the energy of a user on a node and day; null if it is unknown
 */
record EnergyCosts(PriceDays prices, UsagePeriod period, DayEnergy published) {
    /** The energy of a line on a day. */
    @FunctionalInterface
    interface DayEnergy {
        @Nullable
        Double on(UserHours line, LocalDate day);
    }

    /** Whether the energy of a line can have several prices. Otherwise, the price of its day applies. */
    boolean spansPrices() {
        return period.isRecent() && prices.changes().size() >= 2;
    }

    Cost of(UserHours line) {
        return of(line.day(), line.energy(), day -> {
            Double energy = published.on(line, day);
            return energy == null ? 0 : energy;
        });
    }

    Cost of(GpuEnergy gpu) {
        return of(gpu.day(), gpu.kilowattHours(), _ -> 0);
    }

    /**
     * @param energy of a whole day, by which the sum of a recent period is divided between its days
     */
    private Cost of(LocalDate day, double kilowattHours, ToDoubleFunction<LocalDate> energy) {
        if (!spansPrices()) {
            return cost(day, kilowattHours);
        }
        boolean isKnown = sum(energy) > 0;
        ToDoubleFunction<LocalDate> weight = each -> hours(each) * (isKnown ? energy.applyAsDouble(each) : 1);
        double all = sum(weight);
        Cost cost = Cost.NONE;
        for (LocalDate each = period.first(); !each.isAfter(period.last()); each = each.plusDays(1)) {
            cost = cost.plus(cost(each, kilowattHours * weight.applyAsDouble(each) / all));
        }
        return cost;
    }

    private double sum(ToDoubleFunction<LocalDate> value) {
        return period.first()
                .datesUntil(period.last().plusDays(1))
                .mapToDouble(value)
                .sum();
    }

    /** How much of a day is in the period. */
    private double hours(LocalDate day) {
        Instant begin = UsagePeriod.start(day);
        Instant end = UsagePeriod.start(day.plusDays(1));
        return Duration.between(
                        begin.isBefore(period.from()) ? period.from() : begin,
                        end.isAfter(period.to()) ? period.to() : end)
                .toSeconds();
    }

    private Cost cost(LocalDate day, double kilowattHours) {
        Optional<EnergyPrice> price = prices.on(day);
        return price.map(known -> Cost.of(known, kilowattHours)).orElse(Cost.NONE);
    }
}
