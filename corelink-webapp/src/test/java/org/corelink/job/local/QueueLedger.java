package org.corelink.job.local;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.assertj.core.api.Assertions;
import org.corelink.job.JobRecord;
import org.corelink.job.NodeJobs;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.QueueClient;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.linux.RunningProcess;
import org.jspecify.annotations.Nullable;

/** What really happened to the simulation's jobs, and what their users were told. It checks the queue's five guarantees against that. */
final class QueueLedger {
    final List<Job> jobs = new ArrayList<>();

    private final Map<Long, String> listedNames = new HashMap<>();
    private final Set<Long> dequeued = new HashSet<>();

    static final class Job {
        final String name;
        final GpuRequest request;
        final String directory;

        @Nullable
        Job original;
        /** 0 until its submission is confirmed. */
        long number;
        /** The process that keeps its GPUs; null before its start and after its end. */
        @Nullable
        RunningProcess process;

        List<Gpu> gpus = List.of();

        @Nullable
        Duration timeLimit;

        int share = 1;
        long first;
        boolean hasStarted;
        boolean isCancelled;
        /** Its submission was refused, and its file is gone. */
        boolean isDiscarded;
        /** Whether it has a reason not to run, such as a cancellation that wasn't confirmed. */
        boolean isExcused;

        /** Whether it has {@code --max-running}. */
        boolean isLimited;

        Job(GpuRequest request, String directory) {
            this.name = request.program();
            this.request = request;
            this.directory = directory;
        }

        String file() {
            return request.client().isCommand() ? "" : "/home/" + request.user() + "/" + name;
        }
    }

    List<Job> select(Predicate<Job> filter) {
        return jobs.stream().filter(filter).toList();
    }

    void onStart(Job job, RunningProcess process, List<Gpu> gpus) {
        require(!job.hasStarted, "1: %s starts twice", job.name);
        require(!job.isCancelled && !job.isDiscarded, "4: %s starts after it was cancelled or refused", job.name);
        require(gpus.size() == job.request.count(), "2: %s gets %d GPUs", job.name, gpus.size());
        for (Job other : jobs) {
            require(
                    other.process == null
                            || Collections.disjoint(other.gpus, gpus)
                            || (job.share == other.share
                                    && job.request.user().equals(other.request.user())
                                    && !gpus.getFirst().isPart()
                                    && sharers(gpus) < job.share),
                    "2: %s gets a GPU of %s",
                    job.name,
                    other.name);
            require(
                    !other.hasStarted || job.original == null || !job.original.equals(other.original),
                    "1: %s and %s rerun one job",
                    job.name,
                    other.name);
        }
        job.hasStarted = true;
        job.process = process;
        job.gpus = gpus;
    }

    private int sharers(List<Gpu> gpus) {
        return select(job -> job.process != null && !Collections.disjoint(job.gpus, gpus))
                .size();
    }

    void onCancelled(Job job) {
        require(!job.hasStarted, "4: %s is reported as cancelled after its start", job.name);
        job.isCancelled = true;
    }

    /** After each step. Several jobs can have parts of the GPU {@code divided}. */
    void check(NodeJobs records, int divided) {
        Map<Integer, Integer> used = new HashMap<>();
        for (JobRecord record : records.select(_ -> true)) {
            String name = record.labels().name();
            require(
                    listedNames.computeIfAbsent(record.number(), _ -> name).equals(name),
                    "3: ID %d is used twice",
                    record.number());
            require(!record.isQueued() || !dequeued.contains(record.number()), "4: %s is listed as queued again", name);
            if (!record.isQueued()) {
                dequeued.add(record.number());
            }
            require(
                    record.isOver()
                            || record.givenGpus().stream()
                                    .allMatch(gpu -> gpu == divided
                                            || used.merge(gpu, 1, Integer::sum)
                                                    <= record.labels().options().share()),
                    "2: %s is listed on another job's GPU",
                    name);
        }
        listedNames.forEach(
                (number, name) -> require(records.find(number) != null, "3: %s has vanished from the list", name));
        for (Job job : select(each -> each.number != 0)) {
            JobRecord record = records.find(job.number);
            require(record != null && record.labels().name().equals(job.name), "3: %s is lost", job.name);
            require(
                    !job.isCancelled || record.isOver() || job.request.client().isCommand(),
                    "4: %s is queued again",
                    job.name);
            require(
                    job.process == null || !(record.isOver() || record.isQueued()),
                    "4: %s runs, but isn't listed so",
                    job.name);
        }
    }

    /** Without faults, after one job has exited and {@code started} has followed. Larger jobs may be passed, or keep GPUs. */
    void checkTurn(Job started, List<GpuRequest> waiting) {
        for (GpuRequest other : waiting.stream().allMatch(each -> each.count() == 1) && started.request.count() == 1
                ? waiting
                : List.<GpuRequest>of()) {
            Job passed = select(job -> job.name.equals(other.program())).getFirst();
            require(
                    other.user().equals(started.request.user())
                            ? other.client().isCommand()
                                    || started.request.client().isCommand()
                                    || (started.first == passed.first
                                            ? !isLater(started, passed)
                                            : started.first > passed.first || passed.number == 0)
                            : held(started.request.user()) - 1 <= held(other.user()),
                    "5: %s has passed %s",
                    started.name,
                    passed.name);
        }
    }

    /** After a job has joined running ones. A colleague who has never had a GPU must not be waiting. */
    void checkJoin(Job started, List<GpuRequest> waiting) {
        waiting.stream()
                .filter(other -> !other.user().equals(started.request.user()))
                .forEach(other -> require(
                        !other.user().equals(QueueSimulation.NEWCOMER),
                        "5: %s keeps a shared GPU from %s",
                        started.name,
                        other.program()));
    }

    /** Two submissions that overlap can go in either order. */
    private boolean isLater(Job job, Job other) {
        return jobs.indexOf(job) > jobs.indexOf(other) && other.number != 0 && job.number > other.number;
    }

    private int held(String user) {
        return (int) select(job -> job.process != null && job.request.user().equals(user)).stream()
                .flatMap(job -> job.gpus.stream())
                .distinct()
                .count();
    }

    /** On an idle node. Only jobs that need a reserved or lost GPU may be left. */
    void checkEnd(NodeJobs records, Predicate<GpuRequest> canRun, Predicate<QueueClient> isAlive) {
        for (Job job : select(each -> canRun.test(each.request))) {
            require(job.hasStarted || job.isExcused || job.isDiscarded, "5: %s has never run", job.name);
        }
        for (JobRecord record : records.select(job -> !job.isOver())) {
            Job job = select(each -> each.name.equals(record.labels().name())).getFirst();
            require(
                    record.isQueued() && !canRun.test(job.request) && isAlive.test(job.request.client()),
                    "5: %s never ends",
                    job.name);
        }
        for (Job job : select(each -> each.number != 0 && !each.hasStarted && !each.isExcused)) {
            require(records.find(job.number).isQueued(), "3: %s has left the queue", job.name);
        }
    }

    private static void require(boolean holds, String guarantee, Object... values) {
        if (!holds) {
            Assertions.fail("Guarantee " + guarantee, values);
        }
    }
}
