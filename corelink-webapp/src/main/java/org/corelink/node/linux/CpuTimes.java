package org.corelink.node.linux;

import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What one CPU or all of them have done since boot, in ticks.
 *
 * @param idle without work, or waiting for a disk
 * @param stolen by other VMs, which is neither busy nor idle
 */
public record CpuTimes(long busy, long idle, long stolen) {
    /** User, nice, system, idle, iowait, irq, softirq and steal. Guest times follow, but are part of user and nice. */
    private static final Pattern LINE =
            Pattern.compile("(?m)^cpu([0-9]{0,5}) {1,4}((?:[0-9]{1,17} ){7}[0-9]{1,17})\\b");

    private static final double PERCENT = 100;

    /** Parses the first line of {@code /proc/stat}. */
    static Optional<CpuTimes> total(String stat) {
        Matcher line = LINE.matcher(stat);
        return line.lookingAt() && line.group(1).isEmpty() ? Optional.of(of(line)) : Optional.empty();
    }

    /** Parses the lines of the online CPUs, by their numbers. */
    static Map<Integer, CpuTimes> perCpu(String stat) {
        return LINE.matcher(stat)
                .results()
                .filter(line -> !line.group(1).isEmpty())
                .collect(Collectors.toMap(line -> Integer.valueOf(line.group(1)), CpuTimes::of, (first, _) -> first));
    }

    private static CpuTimes of(MatchResult line) {
        long[] ticks = KernelText.words(line.group(2)).stream()
                .mapToLong(Long::parseLong)
                .toArray();
        return new CpuTimes(ticks[0] + ticks[1] + ticks[2] + ticks[5] + ticks[6], ticks[3] + ticks[4], ticks[7]);
    }

    public long total() {
        return busy + idle + stolen;
    }

    /**
     * The share of the time since {@code before} that wasn't idle, in percent with one decimal. Null if no time has passed, or if the
     * counters have gone back, as they can when a VM moves.
     */
    public @Nullable Double percentSince(CpuTimes before) {
        long passed = total() - before.total();
        long rested = idle - before.idle;
        if (passed <= 0 || rested < 0 || rested > passed) {
            return null;
        }
        return Math.round((passed - rested) * PERCENT * 10 / passed) / 10.0;
    }
}
