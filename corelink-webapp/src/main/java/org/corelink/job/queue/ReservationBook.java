package org.corelink.job.queue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.owner.UserName;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationAnswer;
import org.corelink.node.reservation.ReservationRequest;
import org.corelink.node.reservation.Reservations;
import org.corelink.node.reservation.Reservations.Change;
import org.corelink.shared.Impure;
import org.corelink.shared.files.StateFile;
import org.jspecify.annotations.Nullable;

/** The reservations of this node by users, jobs and programs. Any thread. */
@Impure
public final class ReservationBook {
    public static final String FILE = "reservations";

    private static final int MAX_BYTES = 1 << 20;

    /** A shorter break is no sign of a forgotten reservation. */
    private static final Duration UNUSED = Duration.ofHours(2);

    /** One that is over stays in the file for so long, because after its start a host can have a wrong clock. */
    private static final Duration KEPT = Duration.ofDays(1);

    private final StateFile file;
    private final Supplier<Moment> clock;
    private final Supplier<List<Reservation>> jobs;
    private volatile List<Reservation> current = List.of();
    private volatile Supplier<List<Lease>> leases = List::of;
    private volatile Supplier<List<Plan>> plans = List::of;
    private volatile List<Gpu> gpus = List.of();
    /** When these were read, after the start of the host. */
    private volatile Duration read = Duration.ZERO;

    private volatile @Nullable Duration restart;
    /** The stored reservations, and one that is being made. */
    private volatile Reservations binding;

    // Guarded by this.
    private Reservations stored;
    private Runnable awaitQueue = () -> {};

    /** When a process of the user was last seen, by reserved GPU. */
    private final Map<Integer, Instant> used = new HashMap<>();

    /**
     * The reservations in a data folder.
     *
     * @param jobs what Slurm has allocated now; must not block
     */
    public ReservationBook(Path data, Supplier<List<Reservation>> jobs) {
        this(data, QueueClock::now, jobs);
    }

    ReservationBook(Path data, Supplier<Moment> clock, Supplier<List<Reservation>> jobs) {
        file = new StateFile(data.resolve(FILE), MAX_BYTES, "reservations will be lost when CoreLink restarts");
        this.clock = clock;
        this.jobs = jobs;
        stored = new Reservations(load(file));
        binding = stored;
        stored.all().forEach(each -> {
            if (each.unusedSince() != null) {
                each.gpus().forEach(gpu -> used.put(gpu, each.unusedSince()));
            }
        });
        look();
    }

    private static List<Reservation> load(StateFile file) {
        ReservationText read = ReservationText.read(file.read());
        file.reportDamage(read.damaged());
        return read.reservations();
    }

    /** The reservations and jobs that hold now. */
    public List<Reservation> current() {
        return current;
    }

    /** {@code barrier} returns when the queue has seen the present {@link #sample}, and {@code held} has all its leases up to then. */
    public synchronized void useQueue(Supplier<List<Lease>> held, Runnable barrier) {
        leases = held;
        awaitQueue = barrier;
    }

    /** {@code future} has the reservations that start later, and must not block. */
    public void usePlans(Supplier<List<Plan>> future) {
        plans = future;
    }

    public List<Plan> plans() {
        return plans.get();
    }

    /** Returns once the queue goes by the new plans, and the jobs that it has started before are listed. */
    public synchronized void onPlansChanged() {
        awaitQueue.run();
        look();
    }

    /**
     * The newest reading of the GPUs. One thread; doesn't block.
     *
     * @param age since it was read
     */
    public void onGpus(List<Gpu> newest, Duration age) {
        gpus = newest;
        // A reading arrives with each new state, and each time with another delay. It must not become older than an end
        // that it has shown.
        read = Collections.max(List.of(read, clock.get().uptime().minus(age)));
    }

    /** What the queue decides by. Doesn't block. */
    public QueueEvent.Sample sample(Instant now, boolean isOpen) {
        // The GPUs must be at least as new as this.
        Duration time = read;
        // A plan only goes once its reservation is there, so this order misses neither.
        List<Plan> future = plans.get();
        return new QueueEvent.Sample(gpus, time, withJobs(binding.at(now).all(), jobs.get()), future, restart, isOpen);
    }

    /** Since when this node waits for a restart, after the start of the host; null if it does not. */
    public void setRestart(@Nullable Duration since) {
        restart = since;
    }

    public boolean isAfterRestart(GpuRequest request) {
        return request.isAfter(restart);
    }

    public boolean isRestartPending() {
        return restart != null;
    }

    /** The programs that have one of these GPUs. */
    public List<Lease> programs(List<Integer> indexes) {
        return leases.get().stream()
                .filter(lease -> lease.reservation().hasAny(indexes))
                .toList();
    }

    /** The current reservations that users have made, including those on GPUs that a job is using. */
    public synchronized List<Reservation> ofUsers() {
        return stored.at(clock.get().time()).all();
    }

    /** Indexes of the GPUs of this node. */
    public synchronized List<Integer> present() {
        return gpus.stream().map(Gpu::index).toList();
    }

    /**
     * Applies a request, and stores the result before it returns.
     *
     * @param isOperator whether the user may end the reservations of others
     */
    public synchronized ReservationAnswer apply(ReservationRequest request, boolean isOperator) {
        return apply(request, isOperator, leases);
    }

    /**
     * Starts a reservation that was made ahead of time. Jobs of {@code corelink run} go on, but it can't wait for them: in a busy queue, the
     * next job would get each GPU first.
     */
    public synchronized ReservationAnswer begin(ReservationRequest request) {
        return apply(request, false, List::of);
    }

    private ReservationAnswer apply(ReservationRequest request, boolean isOperator, Supplier<List<Lease>> obstacles) {
        Set<Integer> present = Set.copyOf(present());
        Instant now = clock.get().time();
        // What a job hides for a time stays reserved after its end.
        Change change = stored.apply(request, present, isOperator, now);
        if (change.answer() == ReservationAnswer.DONE && !request.isEnd()) {
            // From here on, no other user's job starts on these GPUs.
            binding = change.after();
            awaitQueue.run();
        }
        ReservationAnswer answer = withJobs(
                        stored.all(),
                        allocated(
                                obstacles.get().stream().map(Lease::reservation).toList(), now))
                .apply(request, present, isOperator, now)
                .answer();
        // A job on reserved GPUs doesn't keep their owner from extending or releasing the reservation.
        boolean isOwn = request.gpus().stream()
                .allMatch(gpu -> ofUsers().stream()
                        .anyMatch(
                                each -> each.gpus().contains(gpu) && each.user().equals(request.user())));
        if (answer == ReservationAnswer.DONE || isOwn) {
            boolean isStored = change.answer() != ReservationAnswer.DONE
                    || store(change.after().all());
            answer = isStored ? change.answer() : ReservationAnswer.FAILED;
        }
        binding = stored;
        look();
        return answer;
    }

    /** What runs now. A job that has outlived its end, because its time limit was raised or it is slow to exit, has no known end. */
    private List<Reservation> allocated(List<Reservation> programs, Instant now) {
        return Stream.concat(jobs.get().stream(), programs.stream())
                .map(job -> job.isCurrent(now) ? job : job.withEnd(null))
                .toList();
    }

    /** Slurm's jobs and pods replace reservations of the same GPUs. Under a job of {@code corelink run}, one stays listed, after that job. */
    private static Reservations withJobs(List<Reservation> reservations, List<Reservation> allocated) {
        List<Integer> gpusOfOwnJobs = new ArrayList<>();
        List<Integer> gpusOfOtherJobs = new ArrayList<>();
        for (Reservation job : allocated) {
            boolean isOwn = job.scheduler() == Reservation.Scheduler.CORELINK;
            (isOwn ? gpusOfOwnJobs : gpusOfOtherJobs).addAll(job.gpus());
        }
        List<Reservation> all = new ArrayList<>();
        List<Reservation> underJobs = new ArrayList<>();
        reservations.stream()
                .flatMap(each -> each.without(gpusOfOtherJobs).stream())
                .forEach(each -> (each.hasAny(gpusOfOwnJobs) ? underJobs : all).add(each));
        all.addAll(allocated);
        all.addAll(underJobs);
        return new Reservations(all);
    }

    private boolean store(List<Reservation> all) {
        boolean isStored = file.write(ReservationText.write(all));
        if (isStored) {
            stored = new Reservations(all);
        }
        return isStored;
    }

    /**
     * Ends reservations whose time or program has ended, and notes which reservations are unused.
     * Returns whether anything is different now.
     */
    public synchronized boolean look() {
        if (current.isEmpty()
                && stored.all().isEmpty()
                && leases.get().isEmpty()
                && jobs.get().isEmpty()) {
            return false;
        }
        Instant now = clock.get().time();
        List<Reservation> reserved = lookAtStored(now);
        // The jobs on a shared GPU are one holder.
        Set<List<Object>> places = new HashSet<>();
        List<Reservation> programs = leases.get().stream()
                .filter(each -> places.add(List.of(each.reservation().gpus(), each.parts())))
                .map(each -> observed(each.reservation(), now))
                .toList();
        used.keySet()
                .retainAll(Stream.concat(reserved.stream(), programs.stream())
                        .flatMap(each -> each.gpus().stream())
                        .toList());
        List<Reservation> next = withJobs(reserved, allocated(programs, now)).all();
        boolean isChanged = !next.equals(current);
        current = next;
        return isChanged;
    }

    private List<Reservation> lookAtStored(Instant now) {
        List<Reservation> newest = stored.at(now.minus(KEPT)).all().stream()
                .map(each -> each.isCurrent(now) ? observed(each, now) : each)
                .toList();
        if (!newest.equals(stored.all())) {
            // If it cannot be stored, the next change stores it.
            stored = new Reservations(newest);
            store(newest);
        }
        return stored.at(now).all();
    }

    private Reservation observed(Reservation reservation, Instant now) {
        if (isUsed(reservation)) {
            reservation.gpus().forEach(gpu -> used.put(gpu, now));
            return reservation.withUnusedSince(null);
        }
        Instant last = reservation.gpus().stream()
                .map(gpu -> used.computeIfAbsent(gpu, _ -> now))
                .max(Instant::compareTo)
                .orElse(now);
        return reservation.withUnusedSince(last.plus(UNUSED).isAfter(now) ? null : seconds(last));
    }

    /** The file has whole seconds. */
    private static Instant seconds(Instant time) {
        return Instant.ofEpochSecond(time.getEpochSecond());
    }

    /** Unknown processes count as use, and those whose user is unknown or only a guess. */
    private boolean isUsed(Reservation reservation) {
        return gpus.stream()
                .filter(gpu -> reservation.gpus().contains(gpu.index()))
                .anyMatch(gpu -> isUsedBy(reservation.user(), gpu.reading().processes()));
    }

    private static boolean isUsedBy(String user, @Nullable List<GpuProcess> processes) {
        return processes == null
                || processes.stream()
                        .filter(GpuProcess::isJob)
                        .map(GpuProcess::owner)
                        .anyMatch(owner -> user.equals(owner.user())
                                || owner.isGuess()
                                || (owner.user() != null && UserName.isContainer(owner.user())));
    }
}
