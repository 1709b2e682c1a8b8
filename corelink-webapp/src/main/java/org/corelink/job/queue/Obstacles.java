package org.corelink.job.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.corelink.job.queue.Phase.Obstacle;

/**
 * Holds back the jobs that their runner can't start, and has it try again without GPUs. One job is tried for all that share its obstacle, and
 * their ten minutes run side by side.
 *
 * @param jobs a live view of all jobs
 */
record Obstacles(Collection<QueueJob> jobs) {
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);
    private static final Duration RETRY = Duration.ofSeconds(3);

    /** Each try on a file server that hangs leaves a process behind. */
    private static final Duration RETRY_AFTER_SILENCE = Duration.ofMinutes(1);

    private static final int MAX_TRIES_PER_TICK = 8;

    void onSilence(QueueJob job, Moment now) {
        Phase waiting = new Phase.Waiting(new Obstacle(
                true,
                "Its runner is not responding. Its job file, log or script may be on a file server that hangs.",
                now.uptime(),
                now.after(RETRY_AFTER_SILENCE)));
        sharing(job, true).filter(other -> other.obstacle() == null).forEach(other -> other.phase = waiting);
    }

    void onMiss(QueueJob job, String note, Moment now) {
        clear(job, true);
        sharing(job, false).forEach(other -> {
            Obstacle known = other.obstacle();
            other.phase = new Phase.Waiting(
                    new Obstacle(false, note, known == null ? now.uptime() : known.since(), now.after(RETRY)));
        });
    }

    /** The runner has claimed the job, or given up on it. After the last try, that says nothing about the others, which get their own. */
    void onResponse(QueueJob job, boolean isClaim, Moment now) {
        Obstacle obstacle = job.obstacle();
        if (obstacle == null) {
            return;
        }
        if (obstacle.isSilent() || (isClaim && mayWait(obstacle, now))) {
            clear(job, obstacle.isSilent());
        } else {
            job.phase = Phase.READY;
            retryAt(job, false, now.uptime());
        }
    }

    /** A new job must not pass those that wait for the same files. Its submitter has just seen these. */
    void onSubmit(QueueJob job) {
        clear(job, false);
    }

    private void clear(QueueJob job, boolean isSilent) {
        blocked(job, isSilent).forEach(other -> other.phase = Phase.READY);
    }

    private void retryAt(QueueJob job, boolean isSilent, Duration time) {
        blocked(job, isSilent)
                .forEach(other -> other.phase = new Phase.Waiting(
                        Objects.requireNonNull(other.obstacle()).retriedAt(time)));
    }

    /** The tries that are due, those that have waited longest first. */
    List<QueueEffect.Offer> retry(Predicate<QueueClient> isConnected, Moment now) {
        List<QueueJob> due = jobs.stream()
                .filter(job -> job.obstacle() != null
                        && now.hasReached(job.obstacle().retry())
                        && isConnected.test(job.client()))
                .sorted(Comparator.comparing(
                        job -> Objects.requireNonNull(job.obstacle()).retry()))
                .toList();
        List<QueueEffect.Offer> offers = new ArrayList<>();
        for (QueueJob job : due) {
            Obstacle obstacle = Objects.requireNonNull(job.obstacle());
            if (offers.size() < MAX_TRIES_PER_TICK && now.hasReached(obstacle.retry())) {
                offers.add(new QueueEffect.Offer(job.number, job.client(), job.command.file(), mayWait(obstacle, now)));
                retryAt(job, obstacle.isSilent(), now.after(RETRY_AFTER_SILENCE));
            }
        }
        return offers;
    }

    private static boolean mayWait(Obstacle obstacle, Moment now) {
        return obstacle.isSilent() || !now.hasReached(obstacle.since().plus(MAX_WAIT));
    }

    private Stream<QueueJob> blocked(QueueJob job, boolean isSilent) {
        List<Object> key = job.obstacleKey(isSilent);
        return jobs.stream()
                .filter(other -> other.obstacle() != null
                        && other.obstacle().isSilent() == isSilent
                        && other.obstacleKey(isSilent).equals(key));
    }

    private Stream<QueueJob> sharing(QueueJob job, boolean isSilent) {
        List<Object> key = job.obstacleKey(isSilent);
        return jobs.stream()
                .filter(other -> other.phase instanceof Phase.Queued
                        && other.obstacleKey(isSilent).equals(key));
    }
}
