package org.corelink.job.load;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The {@link Signal}s of a job in one interval, or their means over several. An unknown value is NaN, so every comparison with it is false. */
final class Sample {
    private final Map<Signal, Double> values = new EnumMap<>(Signal.class);

    double get(Signal signal) {
        return values.getOrDefault(signal, Double.NaN);
    }

    Sample set(Signal signal, double value) {
        values.put(signal, Double.isFinite(value) ? value : Double.NaN);
        return this;
    }

    static Sample mean(List<Sample> samples) {
        Sample mean = new Sample();
        for (Signal signal : Signal.values()) {
            mean.set(signal, mean(samples, signal));
        }
        return mean;
    }

    /** The mean of a signal; unknown unless most samples have it. */
    static double mean(List<Sample> samples, Signal signal) {
        double sum = 0;
        int known = 0;
        for (Sample sample : samples) {
            double value = sample.get(signal);
            if (!Double.isNaN(value)) {
                sum += value;
                known++;
            }
        }
        return 2 * known > samples.size() ? sum / known : Double.NaN;
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
