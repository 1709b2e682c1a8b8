package org.corelink.job;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.corelink.shared.EnumWords;

/** Who gets a node's next free GPU. */
public enum QueueOrder {
    /** The waiting user who holds the fewest GPUs. Among equals, it's the one who has gone the longest without a start. */
    FAIR,
    /** The oldest job. */
    FIFO;

    private static final class Turn<T> {
        final Deque<T> jobs = new ArrayDeque<>();
        int held;
        int lastStart;
    }

    /** The users who wait for a turn. */
    private static final class Rotation<T> {
        final Queue<Turn<T>> waiting = new PriorityQueue<>(
                Comparator.<Turn<T>>comparingInt(turn -> turn.held).thenComparingInt(turn -> turn.lastStart));
        int starts;

        Rotation(Collection<Turn<T>> turns, int starts) {
            this.waiting.addAll(turns);
            this.starts = starts;
        }

        void finish(Turn<T> turn, int gpus) {
            if (gpus > 0) {
                turn.held += gpus;
                turn.lastStart = starts++;
            }
            if (!turn.jobs.isEmpty()) {
                waiting.add(turn);
            }
        }
    }

    /** Throws an {@link IllegalArgumentException} for any other text. */
    public static QueueOrder parse(String text) {
        return Arrays.stream(values())
                .filter(order -> order.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' must be fair or fifo"));
    }

    /**
     * The order in which the jobs would start if none ended. Each job is only chosen when the stream is asked for it.
     *
     * @param jobs oldest first
     * @param gpus how many GPUs a job gets, which is asked after the stream has passed it on. A job with 0 doesn't use its user's turn
     * @param held the number of GPUs that each user has
     * @param served the users who have had jobs, the one with the latest start last
     */
    public <T> Stream<T> sort(
            List<T> jobs,
            Function<T, String> user,
            ToIntFunction<T> gpus,
            Map<String, Integer> held,
            List<String> served) {
        if (this == FIFO) {
            return jobs.stream();
        }
        Map<String, Turn<T>> turns = new HashMap<>();
        for (T job : jobs) {
            String name = user.apply(job);
            Turn<T> turn = turns.get(name);
            if (turn == null) {
                turn = new Turn<>();
                turn.held = held.getOrDefault(name, 0);
                turn.lastStart = served.contains(name) ? served.lastIndexOf(name) : turns.size() - jobs.size();
                turns.put(name, turn);
            }
            turn.jobs.add(job);
        }
        if (turns.size() == 1) {
            return jobs.stream();
        }
        Rotation<T> rotation = new Rotation<>(turns.values(), served.size());
        return Stream.iterate(rotation.waiting.poll(), Objects::nonNull, turn -> {
                    rotation.finish(turn, gpus.applyAsInt(turn.jobs.remove()));
                    return rotation.waiting.poll();
                })
                .map(turn -> turn.jobs.getFirst());
    }

    @Override
    public String toString() {
        return EnumWords.of(this);
    }
}
