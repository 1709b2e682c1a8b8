package org.corelink.job;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Applies {@code --first}: a user's jobs trade places, and every other user's places stay as they are.
 *
 * <p>Each submission gives its user a place in the queue, and each start uses up their oldest one. So a job that went first leaves its own place
 * to the jobs that it has passed.
 */
public final class OwnOrder {
    private OwnOrder() {}

    /** The place that a submission has given its user. */
    public record Place<T extends Comparable<? super T>>(String user, T time) {}

    /**
     * The jobs in the order of their places.
     *
     * @param jobs oldest first
     * @param first see {@link JobOptions#first}
     * @param left the places of the jobs that went first, and have started
     */
    public static <J, T extends Comparable<? super T>> List<J> arrange(
            List<J> jobs, Function<J, Place<T>> place, ToLongFunction<J> first, List<Place<T>> left) {
        if (left.isEmpty() && jobs.stream().allMatch(job -> first.applyAsLong(job) == 0)) {
            return jobs;
        }
        Map<String, Deque<J>> byUser = new HashMap<>();
        jobs.stream()
                .sorted(Comparator.comparingLong(first).reversed())
                .forEachOrdered(job -> byUser.computeIfAbsent(place.apply(job).user, _ -> new ArrayDeque<>())
                        .add(job));
        Map<String, Integer> used = new HashMap<>();
        left.forEach(each -> used.merge(each.user, 1, Integer::sum));
        List<Place<T>> places = new ArrayList<>(jobs.stream().map(place).toList());
        places.addAll(left);
        places.sort(Comparator.comparing(Place::time));
        List<J> arranged = new ArrayList<>();
        for (Place<T> each : places) {
            if (used.merge(each.user, -1, Integer::sum) < 0) {
                arranged.add(Objects.requireNonNull(byUser.get(each.user)).remove());
            }
        }
        return arranged;
    }
}
