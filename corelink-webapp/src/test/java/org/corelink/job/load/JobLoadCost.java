package org.corelink.job.load;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.usage.JobLoad;

/**
 * Measures the CPU time that sampling a job of 100 real processes takes, and exits with 1 if it exceeds 0.2% of a core. All processes are
 * active and the utilization is low, so nothing is skipped. Needs {@code python3} and 3 GB of RAM. The optional argument is the number of
 * samples, which are as far apart as in the server.
 */
final class JobLoadCost {
    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final double MAX_PERCENT = 0.2;
    private static final int WARM_UP_SAMPLES = 60;
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    /** 99 forks share 1 GB. The parent has 2,000 threads, of which one works. */
    private static final String JOB = """
        import os, sys, threading, time
        shared = b"x" * (1 << 30)
        def work(seconds, pause):
            while True:
                end = time.thread_time() + seconds
                while time.thread_time() < end: pass
                time.sleep(pause)
        for _ in range(99):
            if os.fork() == 0:
                work(0.011, 9)
        threading.stack_size(1 << 16)
        for _ in range(1999):
            threading.Thread(target=time.sleep, args=(1e6,), daemon=True).start()
        threading.Thread(target=work, args=(0.08, 0.9), daemon=True).start()
        print("ready", flush=True)
        sys.stdin.read()
        """;

    private JobLoadCost() {}

    /** Prints the result. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Process job = new ProcessBuilder("python3", "-c", JOB)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        double percent;
        try {
            if (!"ready".equals(job.inputReader().readLine())) {
                throw new IOException("The job did not start.");
            }
            percent = measure(job.pid(), args.length == 0 ? 15 : Integer.parseInt(args[0]));
        } finally {
            job.descendants().forEach(ProcessHandle::destroyForcibly);
            job.destroyForcibly();
        }
        System.exit(percent <= MAX_PERCENT ? 0 : 1);
    }

    private static double measure(long pid, int samples) throws InterruptedException {
        LoadSampler sampler = new LoadSampler(LinuxProcess.PROC, Path.of("/sys/fs/cgroup"), WINDOW);
        List<JobActivity> jobs = List.of(new JobActivity(pid, List.of(pid), 0.3, 0.3, Double.NaN));
        // As many samples as a server takes in its first 20 minutes. They also use up the initial allowance for PSS.
        long start = cpuNanos();
        List<JobLoad> last = List.of();
        for (int i = 0; i < WARM_UP_SAMPLES; i++) {
            last = sampler.sample(jobs);
            Thread.sleep(20);
        }
        System.out.printf(
                Locale.ROOT, "first %d samples: %.0f ms of CPU%n", WARM_UP_SAMPLES, (cpuNanos() - start) / 1e6);
        start = cpuNanos();
        Duration interval = LoadSampler.interval(WINDOW, last);
        for (int i = 0; i < samples; i++) {
            Thread.sleep(interval);
            last = sampler.sample(jobs);
        }
        double nanos = (cpuNanos() - start) / (double) samples;
        double percent = 100 * nanos / interval.toNanos();
        System.out.printf(
                Locale.ROOT,
                "%s%nthen %.1f ms per sample, %.3f%% of a core (limit: %.1f%%)%n",
                last,
                nanos / 1e6,
                percent,
                MAX_PERCENT);
        return percent;
    }

    /** Includes the compiler and the garbage collector. */
    private static long cpuNanos() {
        return PROCESS.getProcessCpuTime();
    }
}
