package org.corelink.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.kubernetes.PodGpus;
import org.corelink.node.reservation.AllocationSource;
import org.corelink.node.reservation.Allocations;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.ErrorText;
import org.jspecify.annotations.Nullable;

/**
 * Polls the GPUs that Slurm and Kubernetes have allocated on this node. Each source has its own thread, because reads can block. While a
 * source has no current result (before its first read, after a failure, or while it hangs), the GPUs are unknown.
 */
@Impure
public final class AllocationWatch implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(AllocationWatch.class.getName());

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Looking for a scheduler lists all processes, so a node without one looks less often. {@link #renew} always looks. */
    private static final int INTERVALS_WITHOUT_SCHEDULER = 4;

    /** A read that takes longer hangs. It's enough for two calls of scontrol that time out. */
    static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    private final List<Poller> pollers;
    private final Supplier<List<Gpu>> gpus;
    private final Runnable onChange;
    private final Duration timeout;
    private final LongSupplier nanoTime;

    /** A watch that reads only in {@link #renew}. See {@link #start}. */
    public AllocationWatch(List<AllocationSource> sources, Supplier<List<Gpu>> gpus, Runnable onChange) {
        this(sources, gpus, onChange, READ_TIMEOUT, System::nanoTime);
    }

    AllocationWatch(
            List<AllocationSource> sources,
            Supplier<List<Gpu>> gpus,
            Runnable onChange,
            Duration timeout,
            LongSupplier nanoTime) {
        this.pollers = sources.stream().map(Poller::new).toList();
        this.gpus = gpus;
        this.onChange = onChange;
        this.timeout = timeout;
        this.nanoTime = nanoTime;
    }

    /**
     * Starts polling. Without root, or in a container, the sources use what they can read and report the rest as unknown.
     *
     * @param gpus the latest sample of this node's GPUs
     * @param onChange called on a polling thread after each change
     */
    public static AllocationWatch start(AllocationSource slurm, Supplier<List<Gpu>> gpus, Runnable onChange) {
        Path root = Path.of("/");
        AllocationWatch watch =
                new AllocationWatch(List.of(slurm, new PodGpus(root, InstantSource.system())), gpus, onChange);
        watch.pollers.forEach(poller -> poller.thread.repeat(poller.task, INTERVAL, poller::tick));
        return watch;
    }

    /** The jobs and pods that hold GPUs, followed by the other GPUs that one of them may hold. Any thread; doesn't block. */
    public List<Reservation> allocations() {
        List<Integer> present = indexes(gpus.get());
        List<Allocations> results =
                pollers.stream().map(poller -> poller.current(present)).toList();
        List<Reservation> all = new ArrayList<>();
        results.forEach(result -> all.addAll(result.identified()));
        for (Allocations result : results) {
            for (Reservation unknown : result.unknown()) {
                List<Integer> covered =
                        all.stream().flatMap(each -> each.gpus().stream()).toList();
                unknown.without(covered).ifPresent(all::add);
            }
        }
        return List.copyOf(all);
    }

    /** Reads all sources now and waits for them. The GPUs are unknown until a source that is late responds. Any thread. */
    public void renew() {
        long deadline = System.nanoTime() + timeout.toNanos();
        List<Future<?>> reads = pollers.stream()
                .<Future<?>>map(poller -> poller.thread.after(poller.task, Duration.ZERO, () -> poller.poll(true)))
                .toList();
        for (int i = 0; i < reads.size(); i++) {
            try {
                reads.get(i).get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException | ExecutionException | CancellationException e) {
                pollers.get(i).lateRead = reads.get(i);
            } catch (InterruptedException e) {
                pollers.get(i).lateRead = reads.get(i);
                Thread.currentThread().interrupt();
            }
        }
    }

    private static List<Integer> indexes(List<Gpu> gpus) {
        return gpus.stream().map(Gpu::index).toList();
    }

    @Override
    public void close() {
        pollers.forEach(poller -> poller.thread.close());
    }

    /** A source's result, and the GPUs that it was given. */
    private record Result(Allocations allocations, List<Integer> gpus) {}

    private final class Poller {
        private final AllocationSource source;
        private final String task;
        private final TaskThread thread = new TaskThread("allocation-watch");
        private final AtomicBoolean isQueued = new AtomicBoolean();
        private final AtomicBoolean isHangLogged = new AtomicBoolean();

        private volatile @Nullable Result result;
        private volatile @Nullable Long readingSince;
        private volatile @Nullable Future<?> lateRead;
        private int ticks;

        Poller(AllocationSource source) {
            this.source = source;
            this.task = "reading the GPU allocations of " + source.scheduler();
        }

        Allocations current(List<Integer> present) {
            Result last = result;
            Allocations known = last == null ? Allocations.NO_SCHEDULER : last.allocations();
            if (isHanging()) {
                if (!isHangLogged.getAndSet(true)) {
                    warn("Timed out " + task + ", so no GPU on this node counts as free until that finishes. Check for"
                            + " a hung mount or a stuck process.");
                }
                return withUnknown(known, present, "not responding");
            }
            if (last == null) {
                return withUnknown(known, present, "not checked yet");
            }
            if (!known.isPresent() || last.gpus().containsAll(present)) {
                return known;
            }
            if (!isQueued.getAndSet(true)) {
                thread.run(task, () -> poll(false));
            }
            List<Integer> added =
                    present.stream().filter(gpu -> !last.gpus().contains(gpu)).toList();
            return withUnknown(known, added, "not checked yet");
        }

        private boolean isHanging() {
            Long since = readingSince;
            Future<?> late = lateRead;
            return (since != null && nanoTime.getAsLong() - since > READ_TIMEOUT.toNanos())
                    || (late != null && !late.isDone());
        }

        private Allocations withUnknown(Allocations known, List<Integer> gpus, String reason) {
            List<Reservation> unknown = new ArrayList<>(known.unknown());
            unknown.addAll(Reservation.unknown(gpus, source.scheduler() + ": " + reason));
            return new Allocations(true, known.identified(), unknown, known.warnings());
        }

        void tick() {
            Result last = result;
            ticks = (ticks + 1) % INTERVALS_WITHOUT_SCHEDULER;
            if (last == null || last.allocations().isPresent() || ticks == 0) {
                poll(false);
            }
        }

        void poll(boolean skipCache) {
            Result previous = result;
            readingSince = nanoTime.getAsLong();
            Result next = read(skipCache);
            result = next;
            readingSince = null;
            isQueued.set(false);
            boolean hasHung = isHangLogged.getAndSet(false);
            Allocations before = previous == null ? Allocations.NO_SCHEDULER : previous.allocations();
            next.allocations().warnings().stream()
                    .filter(warning -> !before.warnings().contains(warning))
                    .forEach(this::warn);
            if (hasHung
                    || !next.allocations().equals(before)
                    || (previous == null && !next.gpus().isEmpty())) {
                onChange.run();
            }
        }

        private Result read(boolean skipCache) {
            List<Gpu> all = gpus.get();
            try {
                return new Result(source.read(all, skipCache), indexes(all));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return failed(all, List.of());
            } catch (IOException | RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, task + " failed", e);
                String warning = "Can't read the GPU allocations of " + source.scheduler() + " (" + ErrorText.of(e)
                        + "), so no GPU on this node counts as free. See \"" + source.scheduler() + "\" in the manual.";
                return failed(all, thread.isEnding() ? List.of() : List.of(warning));
            }
        }

        private Result failed(List<Gpu> all, List<String> warnings) {
            List<Reservation> unknown =
                    Reservation.unknown(indexes(all), source.scheduler() + ": can't read allocations");
            return new Result(new Allocations(true, List.of(), unknown, warnings), indexes(all));
        }

        private void warn(String message) {
            LOG.log(System.Logger.Level.WARNING, message);
        }
    }
}
