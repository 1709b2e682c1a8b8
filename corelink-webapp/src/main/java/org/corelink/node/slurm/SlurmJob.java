package org.corelink.node.slurm;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A job's allocation on this node.
 *
 * @param name the ID that users see: {@code 1240}, {@code 1234_5} for an array task, {@code 1234+1} for a component of a heterogeneous job
 * @param gpus Slurm's numbers of its GPUs (see {@link GresConf}); empty for a CPU-only job, null if they aren't known
 * @param units how many GPUs, shards and MPS shares it holds, as Slurm counts them for the node
 * @param end when its time limit is reached; null if it has none or that is unknown
 * @param node Slurm's name of this node
 * @param isHolder see {@link SlurmRow#HOLDER}
 */
record SlurmJob(
        String name,
        String user,
        @Nullable Set<Integer> gpus,
        long units,
        @Nullable Instant end,
        String node,
        boolean isHolder) {
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,3})(?:-([0-9]{1,3}))?");
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,11}");

    /** Slurm sets the end of a job without a time limit to a year after its start. */
    private static final long NO_LIMIT_SECONDS = TimeUnit.DAYS.toSeconds(365);

    boolean isCpuOnly() {
        return gpus != null && gpus.isEmpty();
    }

    /** The same job after Slurm has released it, while its processes are still exiting. */
    SlurmJob released() {
        return new SlurmJob(name, user, gpus, 0, null, node, isHolder);
    }

    /** The end of a job, given its times in seconds since 1970; null if it has none. */
    static @Nullable Instant end(String start, String end) {
        if (!SECONDS.matcher(end).matches()) {
            return null;
        }
        long seconds = Long.parseLong(end);
        boolean hasLimit = !SECONDS.matcher(start).matches() || seconds - Long.parseLong(start) < NO_LIMIT_SECONDS;
        return hasLimit ? Instant.ofEpochSecond(seconds) : null;
    }

    /** Parses a list such as {@code 0,2-3}; empty if it is anything else. */
    static Optional<Set<Integer>> numbers(String list) {
        Set<Integer> numbers = new TreeSet<>();
        for (String item : list.split(",", -1)) {
            Matcher range = RANGE.matcher(item);
            if (!range.matches()) {
                return Optional.empty();
            }
            int first = Integer.parseInt(range.group(1));
            int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
            if (last < first) {
                return Optional.empty();
            }
            for (int number = first; number <= last; number++) {
                numbers.add(number);
            }
        }
        return Optional.of(numbers);
    }
}
