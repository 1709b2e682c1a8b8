package org.corelink.job.queue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.job.OwnOrder;
import org.corelink.job.QueueOrder;
import org.corelink.job.WaitReason;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.CudaObstacle;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.Reservation;

/** Decides which queued jobs get which GPUs, and why the others wait. It changes no job. */
final class GpuScheduler {
    /** For so long, smaller requests can pass one that waits. */
    private static final Duration PASSED = Duration.ofMinutes(10);

    /** For so long, a GPU counts as busy after its last use. If a job has returned it, its newest sample decides. */
    private static final Duration RETURNED = Duration.ofSeconds(90);

    private final QueueOrder order;
    private final StuckAfterJob stuck = new StuckAfterJob();
    /** When jobs have returned GPUs, by index. */
    private final Map<Integer, Duration> returned = new HashMap<>();
    /** Free GPUs are being kept for these. They stay in front, or users with fewer GPUs would keep taking those. */
    private final Set<QueueJob> collecting = new LinkedHashSet<>();

    /** The number of the job for which the last assignment has kept each free GPU. */
    private final Map<Gpu, Long> kept = new HashMap<>();

    private final SequencedSet<String> served = new LinkedHashSet<>();
    /** Those of the jobs that went first, and have started. */
    private final List<OwnOrder.Place<Duration>> leftPlaces = new ArrayList<>();

    private QueueEvent.Sample sample = QueueEvent.Sample.NONE;
    /** Whole GPUs and MIG instances. */
    private List<Gpu> parts = List.of();

    /** The jobs that waited for {@code --max-running} in the last assignment. */
    private Set<QueueJob> heldBack = Set.of();

    /** That of the last assignment. Reasons for waiting are judged by it too, so that they agree with it. */
    private Instant time = Instant.EPOCH;

    GpuScheduler(QueueOrder order) {
        this.order = order;
    }

    QueueEvent.Sample sample() {
        return sample;
    }

    void onSample(QueueEvent.Sample next, List<Lease> held, Moment now) {
        sample = next;
        parts = next.gpus().stream().flatMap(gpu -> gpu.parts().stream()).toList();
        returned.values().removeIf(time -> now.hasReached(time.plus(RETURNED)));
        stuck.update(
                next.gpus(),
                gpu -> returned.containsKey(gpu)
                        || held.stream()
                                .anyMatch(lease -> lease.reservation().gpus().contains(gpu)));
    }

    void onStart(String user) {
        served.addLast(user);
    }

    void onStartOfFirst(OwnOrder.Place<Duration> place) {
        leftPlaces.add(place);
    }

    /** The user's other jobs no longer stay in front. */
    void onFirst(String user) {
        collecting.removeIf(job -> job.request.user().equals(user));
    }

    /** A place only matters to older jobs. */
    void forgetLeftPlaces(Supplier<List<QueueJob>> queued) {
        if (!leftPlaces.isEmpty()) {
            Optional<Duration> oldest =
                    queued.get().stream().map(job -> job.request.since()).min(Comparator.naturalOrder());
            leftPlaces.removeIf(place -> oldest.isEmpty() || place.time().compareTo(oldest.get()) < 0);
        }
    }

    void onReturn(Lease lease, Moment now) {
        lease.reservation().gpus().forEach(gpu -> returned.put(gpu, now.uptime()));
    }

    boolean isHeldBack(QueueJob job) {
        return heldBack.contains(job);
    }

    /** Whether a GPU was returned after the sample, so that its state is still unknown. */
    boolean isOutdated() {
        return returned.keySet().stream().anyMatch(this::isOutdated);
    }

    private boolean isOutdated(int gpu) {
        Duration end = returned.get(gpu);
        return end != null && end.compareTo(sample.read()) >= 0;
    }

    /** The order as it is now. Sorting is left to the reader, because most versions are never read. */
    Supplier<List<GpuRequest>> line(List<GpuRequest> waiting, List<Lease> held) {
        Turns turns = turns(held, Map.of());
        List<GpuRequest> first = collecting.stream()
                .filter(job -> job.phase instanceof Phase.Waiting)
                .map(job -> job.request)
                .toList();
        return () -> turns.sort(first, turns.arrange(first, waiting, request -> request), request -> request, _ -> true)
                .toList();
    }

    /** A user holds the GPUs of {@code corelink run}, also those that were just given to them, and others on which they have a job. */
    private Turns turns(List<Lease> held, Map<QueueJob, List<Gpu>> given) {
        Map<String, Integer> counts = new HashMap<>();
        for (Gpu gpu : parts) {
            Set<String> users = new HashSet<>();
            held.stream()
                    .filter(lease -> lease.has(gpu))
                    .forEach(lease -> users.add(lease.reservation().user()));
            given.forEach((job, gpus) -> {
                if (gpus.stream().anyMatch(each -> each.parts().contains(gpu))) {
                    users.add(job.request.user());
                }
            });
            // The sample can still list the processes of a job that has just returned the GPU.
            if (!returned.containsKey(gpu.index())) {
                gpu.reading()
                        .jobs()
                        .map(process -> process.owner().user())
                        .filter(Objects::nonNull)
                        .forEach(users::add);
            }
            users.forEach(user -> counts.merge(user, 1, Integer::sum));
        }
        return new Turns(order, counts, List.copyOf(served), List.copyOf(leftPlaces));
    }

    List<Gpu> unheld(List<Lease> held) {
        List<Gpu> left = new ArrayList<>(parts);
        left.removeIf(gpu -> isOutdated(gpu.index()));
        held.forEach(lease -> left.removeIf(lease::has));
        return left;
    }

    /**
     * The GPUs of the jobs whose turn it is, in order. Each job in turn
     *
     * <ol>
     *   <li>joins a shared GPU that has room, unless it's another job's turn there,
     *   <li>or gets free GPUs if there are enough,
     *   <li>or keeps the free ones from later jobs, if it has waited for ten minutes and could start once other jobs end.
     * </ol>
     *
     * <p>A job that does none of these leaves its user's turn to the next one. A job can't get, join or keep a GPU on which it would run into another
     * user's firm reservation. One that {@link RunningLimits} holds back takes no part.
     *
     * @param isReady any other job keeps its position, but blocks nobody
     * @param isAbsent whether its command has yet to reconnect, and to say which GPUs it can use
     */
    Map<QueueJob, List<Gpu>> assign(
            Collection<QueueJob> jobs,
            List<QueueJob> holders,
            Predicate<QueueJob> isReady,
            Predicate<QueueJob> isAbsent,
            Moment now) {
        time = now.time();
        List<Lease> held = holders.stream().map(QueueJob::lease).toList();
        Map<RequestKind, Set<Integer>> attainableByKind = new HashMap<>();
        Function<QueueJob, Set<Integer>> attainable =
                job -> attainableByKind.computeIfAbsent(kind(job.request), _ -> attainable(job.request, held));
        Predicate<QueueJob> couldStart = job -> !attainable.apply(job).isEmpty();
        collecting.removeIf(job -> !(job.phase instanceof Phase.Queued) || !couldStart.test(job));
        kept.clear();
        heldBack = RunningLimits.heldBack(jobs, isReady.and(couldStart));
        collecting.removeIf(heldBack::contains);
        List<Gpu> left = unheld(held);
        SharedGpus shared = new SharedGpus(parts, holders);
        Map<QueueJob, List<Gpu>> given = new LinkedHashMap<>();
        if (!sample.isOpen() || (left.isEmpty() && shared.isEmpty())) {
            return given;
        }
        Turns turns = turns(held, given);
        Predicate<QueueJob> isWaiting =
                job -> !given.containsKey(job) && isReady.test(job) && !job.request.isAfter(sample.reboot());
        List<Gpu> free = List.copyOf(left);
        // Joining a shared GPU only counts if the job could have had a free one.
        Predicate<QueueJob> hasUsedTurn = job -> kept.containsValue(job.number)
                || (given.containsKey(job) && !freeFor(job.request, free).isEmpty());
        List<QueueJob> queued = jobs.stream()
                .filter(job -> job.phase instanceof Phase.Queued && !heldBack.contains(job))
                // Such a job has left its slot to a later one.
                .filter(job -> job.labels.options().maxRunning() == null || couldStart.test(job))
                .toList();
        List<QueueJob> line = turns.arrange(collecting, queued, job -> job.request);
        // The jobs that were offered a GPU together all get it, although the first start ends their user's turn.
        for (QueueJob job : shared.isEmpty() ? List.<QueueJob>of() : line) {
            if (job.phase instanceof Phase.Offered offered && isWaiting.test(job)) {
                shared.join(
                                job,
                                gpu -> gpu.index() == offered.gpus().getFirst().index()
                                        && isUsableWhenReturned(gpu, job.request),
                                _ -> true)
                        .ifPresent(gpu -> given.put(job, List.of(gpu)));
            }
        }
        Set<RequestKind> unsatisfied = new HashSet<>();
        Iterator<QueueJob> next =
                turns.sort(collecting, line, job -> job.request, hasUsedTurn).iterator();
        while (!(left.isEmpty() && shared.isEmpty()) && next.hasNext()) {
            QueueJob job = next.next();
            if (job.share() > 1 && isWaiting.test(job)) {
                shared.join(
                                job,
                                gpu -> isUsableWhenReturned(gpu, job.request),
                                group -> hasTurn(group, turns(held, given), line, isWaiting.and(couldStart)))
                        .ifPresent(gpu -> given.put(job, List.of(gpu)));
            }
            if (!left.isEmpty() && isWaiting.test(job) && !unsatisfied.contains(kind(job.request))) {
                take(job, left, isAbsent.test(job), attainable, now)
                        .ifPresentOrElse(
                                gpus -> {
                                    given.put(job, gpus);
                                    shared.open(gpus.getFirst(), List.of(job), true);
                                },
                                () -> unsatisfied.add(kind(job.request)));
            }
        }
        return given;
    }

    /** Whether a job of this group would get its GPU if that were returned now. Otherwise, it must drain, or it would never be. A user's turn fills a GPU once. */
    private boolean hasTurn(SharedGpus.Group group, Turns turns, List<QueueJob> line, Predicate<QueueJob> isWaiting) {
        String user = group.jobs().getFirst().request.user();
        Predicate<QueueJob> competes =
                isWaiting.and(oncePerKind(job -> isUsableWhenReturned(group.gpu(), job.request)));
        Stream<QueueJob> next = group.isNew()
                ? line.stream()
                        .filter(job ->
                                order == QueueOrder.FIFO || job.request.user().equals(user))
                : turns.withoutGpuOf(user)
                        .sort(
                                collecting,
                                turns.arrange(collecting, line, job -> job.request),
                                job -> job.request,
                                competes);
        return next.filter(competes).findFirst().filter(group::matches).isPresent();
    }

    /** Whether only its present jobs keep the request from using a GPU. */
    private boolean isUsableWhenReturned(Gpu gpu, GpuRequest request) {
        return !isReservedForOthers(gpu, request)
                && blocker(gpu, request).isEmpty()
                && availability(gpu, request)
                        .without(
                                Reason.PROCESS,
                                Reason.UNLISTED_LOAD,
                                Reason.UNLISTED_MEMORY,
                                Reason.DESKTOP,
                                Reason.RECENT_USE)
                        .isFree()
                && request.choice().couldAccept(gpu);
    }

    private boolean isReservedForOthers(Gpu gpu, GpuRequest request) {
        return sample.reserved().on(gpu.index()).stream()
                .anyMatch(each -> each.job() || !each.user().equals(request.user()));
    }

    private Optional<Plan> blocker(Gpu gpu, GpuRequest request) {
        return request.periodFrom(time).blocker(sample.plans(), gpu.index());
    }

    /**
     * Equal for requests that can use the same GPUs, of which a sweep has thousands.
     *
     * @param blockers how many firm reservations it would run into. A longer limit only adds to those, so the number identifies them
     */
    record RequestKind(String user, int count, Object choice, int blockers) {}

    RequestKind kind(GpuRequest request) {
        int blockers = 0;
        for (Plan plan : sample.plans()) {
            if (plan.isFirm() && request.periodFrom(time).runsInto(plan)) {
                blockers++;
            }
        }
        return new RequestKind(request.user(), request.count(), request.choice().key(), blockers);
    }

    private Predicate<QueueJob> oncePerKind(Predicate<QueueJob> test) {
        Map<RequestKind, Boolean> results = new HashMap<>();
        return job -> results.computeIfAbsent(kind(job.request), _ -> test.test(job));
    }

    /** Removes what the job gets or keeps from {@code left}. Empty if that isn't enough. */
    private Optional<List<Gpu>> take(
            QueueJob job, List<Gpu> left, boolean isAbsent, Function<QueueJob, Set<Integer>> attainable, Moment now) {
        GpuRequest request = job.request;
        List<Gpu> suitable = freeFor(request, left);
        if (suitable.isEmpty()) {
            return Optional.empty();
        }
        if (isAbsent) {
            keep(job, attainable.apply(job), left);
            return Optional.empty();
        }
        // The user's reserved GPUs come first, so that the others stay free.
        Optional<List<Gpu>> chosen = new GpuSelection(
                        sample.gpus(),
                        gpu -> !sample.reserved().on(gpu.index()).isEmpty(),
                        gpu -> request.periodFrom(time)
                                .firstConflict(sample.plans(), List.of(gpu.index()))
                                .isPresent(),
                        request.choice()::severity)
                .pick(suitable, request.count());
        if (chosen.isPresent()) {
            chosen.get().forEach(gpu -> left.removeAll(gpu.parts()));
        } else if (now.hasReached(request.since().plus(PASSED))
                && !attainable.apply(job).isEmpty()) {
            keep(job, attainable.apply(job), left);
            if (order == QueueOrder.FAIR) {
                collecting.add(job);
            }
        }
        return chosen;
    }

    /** That includes a GPU which only matches the search once it has cooled down, or later jobs would keep it hot. */
    private void keep(QueueJob job, Set<Integer> attainable, List<Gpu> left) {
        for (Gpu gpu : suitable(usable(left, job.request), job.request.choice()::couldAccept)) {
            if (attainable.contains(gpu.index())) {
                left.removeAll(gpu.parts());
                gpu.parts().forEach(part -> kept.put(part, job.number));
            }
        }
    }

    /** The indexes of the GPUs on which the request could start once other jobs end. Empty if that wouldn't be enough. */
    private Set<Integer> attainable(GpuRequest request, List<Lease> held) {
        List<Gpu> candidates = suitable(parts, request.choice()::couldAccept).stream()
                .filter(gpu -> isAttainable(gpu, request, held))
                .toList();
        return withEnough(candidates, request).map(Gpu::index).collect(Collectors.toSet());
    }

    private boolean isAttainable(Gpu gpu, GpuRequest request, List<Lease> held) {
        Availability availability = availability(gpu, request);
        boolean isOutOfService = isBroken(gpu, availability)
                || availability.has(Reason.MAINTENANCE)
                || request.choice().isPaused(gpu);
        boolean isReserved = reservationsOfOthers(gpu, request).findAny().isPresent()
                || blocker(gpu, request).isPresent();
        if (isOutOfService || isReserved) {
            return false;
        }
        // A job's load can look like a desktop's, and its heat can fail a search, also just after its exit.
        boolean hasJob = returned.containsKey(gpu.index())
                || held.stream().anyMatch(lease -> lease.reservation().gpus().contains(gpu.index()));
        boolean isFreeButUnsuitable =
                isUsable(gpu, request) && !request.choice().accepts(gpu);
        return hasJob || !(availability.has(Reason.DESKTOP) || isFreeButUnsuitable);
    }

    private static boolean isBroken(Gpu gpu, Availability availability) {
        return CudaObstacle.of(gpu).isPresent() || availability.has(Reason.FAULT) || availability.has(Reason.NO_DATA);
    }

    /** Without the allocations of other schedulers, which end with their jobs. */
    private Stream<Reservation> reservationsOfOthers(Gpu gpu, GpuRequest request) {
        return sample.reserved().on(gpu.index()).stream()
                .filter(each -> !each.job() && !each.user().equals(request.user()));
    }

    /** Those of the GPUs that can be used together with enough others. */
    private static Stream<Gpu> withEnough(List<Gpu> gpus, GpuRequest request) {
        return GpuVendor.together(gpus).stream()
                .filter(group -> group.size() >= request.count())
                .flatMap(List::stream);
    }

    /** The number of a job whose kept GPUs would let the request start now; 0 for none. */
    long keptFor(GpuRequest request, List<Gpu> unassigned) {
        if (kept.isEmpty()) {
            return 0;
        }
        return withEnough(freeFor(request, unassigned), request)
                .flatMap(gpu -> gpu.parts().stream())
                .map(kept::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(0L);
    }

    /** Those of the GPUs that the request could get now. */
    private List<Gpu> freeFor(GpuRequest request, List<Gpu> gpus) {
        return suitable(usable(gpus, request), request.choice()::accepts);
    }

    /** A divided GPU is only given as a whole if none of the node's parts can match. */
    private List<Gpu> suitable(List<Gpu> usable, Predicate<Gpu> accepts) {
        Stream<Gpu> all = parts.stream().noneMatch(accepts)
                ? sample.gpus().stream().filter(gpu -> !gpu.parts().isEmpty() && usable.containsAll(gpu.parts()))
                : usable.stream();
        return all.filter(accepts).toList();
    }

    private List<Gpu> usable(List<Gpu> gpus, GpuRequest request) {
        return gpus.stream().filter(gpu -> isUsable(gpu, request)).toList();
    }

    private boolean isUsable(Gpu gpu, GpuRequest request) {
        return isFree(gpu, request) && blocker(gpu, request).isEmpty();
    }

    /**
     * Whether the GPU is free for this request. That differs from "free" in two ways: a user may take their own reserved GPUs, and nobody
     * waits for a quiet minute if the last use was the user's own or that of a job that has returned the GPU.
     */
    private boolean isFree(Gpu gpu, GpuRequest request) {
        List<Reservation> reserved = sample.reserved().on(gpu.index());
        if (isReservedForOthers(gpu, request)) {
            return false;
        }
        Availability availability = availability(gpu, request);
        return (reserved.isEmpty() && !returned.containsKey(gpu.index())
                        ? availability
                        : availability.without(Reason.RECENT_USE))
                .isFree();
    }

    /** The sample's reservations are newer than the published ones. */
    private Availability availability(Gpu gpu, GpuRequest request) {
        return stuck.correct(gpu, request.choice().availability(gpu)).withoutReservations();
    }

    /** What would keep the request waiting even if all other jobs were over, or else why it leaves free GPUs unused. */
    WaitReason explain(GpuRequest request, List<Gpu> unassigned) {
        GpuChoice choice = request.choice();
        if (parts.stream().anyMatch(gpu -> choice.availability(gpu).has(Reason.MAINTENANCE))) {
            return WaitReason.of(WaitReason.Kind.MAINTENANCE);
        }
        List<Gpu> matching = suitable(parts, choice::couldAccept);
        if (matching.stream().anyMatch(choice::isPaused)) {
            return WaitReason.of(WaitReason.Kind.PAUSE);
        }
        List<Gpu> working = matching.stream()
                .filter(gpu -> !isBroken(gpu, availability(gpu, request))
                        && !availability(gpu, request).has(Reason.DESKTOP))
                .toList();
        int spare = working.size() - request.count();
        if (spare < 0) {
            return WaitReason.of(WaitReason.Kind.UNAVAILABLE);
        }
        Optional<Plan> firm = firmObstacle(request, unassigned, working);
        if (firm.isPresent()) {
            return WaitReason.of(firm.get());
        }
        List<Gpu> free = usable(unassigned, request);
        boolean isPicky = free.size() >= request.count() && !free.stream().allMatch(choice::accepts);
        return working.stream()
                .flatMap(gpu -> reservationsOfOthers(gpu, request))
                .sorted(Comparator.comparing(Reservation::end, Comparator.nullsFirst(Comparator.reverseOrder())))
                .skip(spare)
                .findFirst()
                .map(each -> new WaitReason(WaitReason.Kind.RESERVATION, each.user(), null, each.end(), 0))
                .orElse(WaitReason.of(isPicky ? WaitReason.Kind.SEARCH : WaitReason.Kind.JOBS));
    }

    /** The firm reservation that keeps the request off GPUs that are free now, or else off those that it could get once other jobs end. */
    private Optional<Plan> firmObstacle(GpuRequest request, List<Gpu> unassigned, List<Gpu> working) {
        if (kind(request).blockers() == 0) {
            return Optional.empty();
        }
        List<Gpu> unreserved = working.stream()
                .filter(gpu -> reservationsOfOthers(gpu, request).findAny().isEmpty())
                .toList();
        List<Gpu> free =
                suitable(unassigned.stream().filter(gpu -> isFree(gpu, request)).toList(), request.choice()::accepts);
        return deadline(request, free).or(() -> deadline(request, unreserved));
    }

    /** The reservation before which the request must end to get enough of these GPUs. Empty if it fits, or if there are too few anyway. */
    private Optional<Plan> deadline(GpuRequest request, List<Gpu> gpus) {
        List<Plan> deadlines = new ArrayList<>();
        for (List<Gpu> group : GpuVendor.together(gpus)) {
            int spare = group.size() - request.count();
            if (spare >= 0) {
                Optional<Plan> deadline = group.stream()
                        .flatMap(gpu -> blocker(gpu, request).stream())
                        .sorted(Comparator.comparing(Plan::start))
                        .skip(spare)
                        .findFirst();
                if (deadline.isEmpty()) {
                    return Optional.empty();
                }
                deadlines.add(deadline.get());
            }
        }
        return deadlines.stream().max(Comparator.comparing(Plan::start));
    }
}
