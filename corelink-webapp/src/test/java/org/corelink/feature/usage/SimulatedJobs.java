package org.corelink.feature.usage;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** Programs on the GPUs of a host, to the second. */
public record SimulatedJobs(List<Job> jobs) {
    private static final long MINUTE = 60;
    private static final long HOUR = 3_600;

    /** A program of a user on a GPU from a second to another. */
    public record Job(int gpu, String user, long begin, long end) {
        public boolean runsAt(long second) {
            return begin <= second && second < end;
        }
    }

    /** Random jobs, which the host ends when it is switched off. */
    public static SimulatedJobs random(
            SplittableRandom random, int gpus, List<String> users, long end, List<Pause> off) {
        List<Job> jobs = new ArrayList<>();
        for (int gpu = 0; gpu < gpus; gpu++) {
            long time = random.nextLong(4 * HOUR);
            while (time < end) {
                long length = random.nextLong(10 * MINUTE, 40 * HOUR);
                add(jobs, new Job(gpu, users.get(random.nextInt(users.size())), time, time + length), off);
                if (random.nextInt(4) == 0) {
                    long later = time + random.nextLong(length);
                    add(jobs, new Job(gpu, users.get(random.nextInt(users.size())), later, later + 5 * HOUR), off);
                }
                time += length + random.nextLong(4 * HOUR);
            }
        }
        return new SimulatedJobs(jobs);
    }

    private static void add(List<Job> jobs, Job job, List<Pause> off) {
        Pause next = off.stream()
                .filter(pause -> job.begin < pause.end() && pause.begin() < job.end)
                .findFirst()
                .orElse(null);
        if (next == null) {
            jobs.add(job);
        } else if (job.begin < next.begin()) {
            jobs.add(new Job(job.gpu, job.user, job.begin, next.begin()));
        }
    }

    /** A time in which something is off. */
    public record Pause(long begin, long end) {
        public boolean isAt(long second) {
            return begin <= second && second < end;
        }
    }

    /** When the next job starts or ends. */
    public long nextChange(long second) {
        return jobs.stream()
                .flatMapToLong(job -> LongStream.of(job.begin, job.end))
                .filter(time -> time > second)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** The true hours of each user until a second: users of the same GPU share its time. */
    public void addHours(Map<String, Double> hours, long until) {
        Map<Integer, Set<Long>> changes = new TreeMap<>();
        for (Job job : jobs) {
            Set<Long> times = changes.computeIfAbsent(job.gpu, _ -> new TreeSet<>());
            times.add(job.begin);
            times.add(job.end);
        }
        changes.forEach((gpu, times) -> {
            long before = 0;
            for (long time : times) {
                share(hours, gpu, before, Math.min(time, until));
                before = time;
            }
        });
    }

    private void share(Map<String, Double> hours, int gpu, long begin, long end) {
        Set<String> users = new HashSet<>();
        jobs.stream().filter(job -> job.gpu == gpu && job.runsAt(begin)).forEach(job -> users.add(job.user));
        if (end > begin) {
            users.forEach(user -> hours.merge(user, (double) (end - begin) / HOUR / users.size(), Double::sum));
        }
    }
}
