package org.corelink.job.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.corelink.job.OwnOrder;
import org.corelink.job.QueueOrder;

/**
 * Whose turn it is.
 *
 * @param held the number of GPUs that each user has
 * @param served the users who have had jobs, the one with the latest start last
 * @param leftPlaces see {@link OwnOrder#arrange}
 */
record Turns(
        QueueOrder order, Map<String, Integer> held, List<String> served, List<OwnOrder.Place<Duration>> leftPlaces) {
    /** The same after that user has returned a GPU. */
    Turns withoutGpuOf(String user) {
        Map<String, Integer> fewer = new HashMap<>(held);
        fewer.computeIfPresent(user, (_, count) -> count - 1);
        return new Turns(order, fewer, served, leftPlaces);
    }

    /** The jobs of {@code first}, and then the others by age and by their users' own order. */
    <T> List<T> arrange(Collection<T> first, List<T> jobs, Function<T, GpuRequest> request) {
        List<T> byAge = new ArrayList<>(jobs);
        first.forEach(byAge::remove);
        byAge.sort(Comparator.comparing(job -> request.apply(job).since()));
        List<T> all = new ArrayList<>(first);
        all.addAll(OwnOrder.arrange(
                byAge,
                job -> request.apply(job).place(),
                job -> request.apply(job).first(),
                leftPlaces));
        return all;
    }

    /**
     * The jobs of {@code first} stay in front.
     *
     * @param line what {@link #arrange} has returned for the same {@code first}
     * @param usesTurn asked after the stream has passed the job on
     */
    <T> Stream<T> sort(Collection<T> first, List<T> line, Function<T, GpuRequest> request, Predicate<T> usesTurn) {
        Map<String, Integer> gpus = new HashMap<>(held);
        first.stream().map(request).forEach(each -> gpus.merge(each.user(), each.count(), Integer::sum));
        return Stream.concat(
                line.stream().limit(first.size()),
                order.sort(
                        line.subList(first.size(), line.size()),
                        job -> request.apply(job).user(),
                        job -> usesTurn.test(job) ? request.apply(job).count() : 0,
                        gpus,
                        served));
    }
}
