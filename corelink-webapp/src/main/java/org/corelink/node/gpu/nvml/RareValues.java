package org.corelink.node.gpu.nvml;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * Values that take the driver long, or seldom change. Each is read once in some samples, those of different devices in different ones.
 * For one thread.
 */
final class RareValues<T> {
    private final int samples;
    private final LongFunction<T> source;
    private final Map<Long, Read<T>> newest = new HashMap<>();

    /** Reads {@code source} once in so many samples. */
    RareValues(int samples, LongFunction<T> source) {
        this.samples = samples;
        this.source = source;
    }

    private record Read<T>(T value, int samplesLeft) {}

    /** The newest value of a device. To be called once in each sample. */
    T of(long device) {
        Read<T> last = newest.get(device);
        Read<T> now = last != null && last.samplesLeft > 0
                ? new Read<>(last.value, last.samplesLeft - 1)
                : new Read<>(source.apply(device), last == null ? newest.size() % samples : samples - 1);
        newest.put(device, now);
        return now.value;
    }

    /** The next sample reads all of them. */
    void forget() {
        newest.clear();
    }
}
