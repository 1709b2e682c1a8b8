package org.corelink.job.reservation;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationAnswer;
import org.corelink.node.reservation.ReservationRequest;
import org.corelink.shared.files.StateFile;

/**
 * The reservations of this node that begin later. Any thread.
 *
 * <p>Earlier releases drop a line with more fields, so a second file repeats the lines of the firm ones. A line that is only there means nothing.
 */
final class PlanBook {
    static final String FILE = "planned-reservations";
    private static final String FIRM_FILE = "firm-reservations";

    /** All of them fit into a heartbeat. */
    static final int MOST = 6;

    private static final int MAX_BYTES = 1 << 16;

    /** Stores the lines of all plans, and returns whether it could. */
    private final Predicate<String> file;

    private final Predicate<String> firmFile;

    /** Changed under this lock, but read without it: {@link #look} waits for the queue's thread, which reads them. */
    private volatile List<Plan> plans;

    PlanBook(Path data) {
        StateFile stored =
                new StateFile(data.resolve(FILE), MAX_BYTES, "future reservations will be lost when CoreLink restarts");
        file = stored::write;
        StateFile storedFirm = new StateFile(
                data.resolve(FIRM_FILE), MAX_BYTES, "firm reservations become ordinary ones when CoreLink restarts");
        firmFile = storedFirm::write;
        List<String> firm = storedFirm.read().lines().toList();
        List<String> lines = stored.read().lines().toList();
        plans = lines.stream()
                .flatMap(line -> Plan.read(line).map(plan -> plan.withFirm(firm.contains(line))).stream())
                .toList();
        stored.reportDamage(lines.size() - plans.size());
    }

    /** The plans of a simulated node, which are not stored. */
    PlanBook(List<Plan> first) {
        file = _ -> true;
        firmFile = _ -> true;
        plans = first;
    }

    List<Plan> plans() {
        return plans;
    }

    /** Whether the GPUs of a request are planned for another person before it would end. */
    synchronized boolean excludes(ReservationRequest request, Instant now) {
        Instant end = now.plus(Duration.ofMinutes(request.minutes()));
        return plans.stream().anyMatch(plan -> plan.excludes(request.user(), request.gpus(), now, end));
    }

    /**
     * Plans a reservation. One with the same user, GPUs and start is replaced, and stays firm if it was.
     *
     * @param current reservations that hold now. Those of jobs are no obstacle
     */
    synchronized ReservationAnswer add(Plan plan, List<Integer> present, List<Reservation> current) {
        if (!present.containsAll(plan.gpus())) {
            return ReservationAnswer.UNKNOWN_GPU;
        }
        boolean isReserved = current.stream()
                .filter(each ->
                        !each.job() && each.hasAny(plan.gpus()) && !each.user().equals(plan.user()))
                .anyMatch(each -> each.end() != null && each.end().isAfter(plan.start()));
        if (isReserved
                || plans.stream().anyMatch(each -> each.excludes(plan.user(), plan.gpus(), plan.start(), plan.end()))) {
            return ReservationAnswer.TAKEN;
        }
        List<Plan> next = new ArrayList<>(plans);
        Optional<Plan> former = plans.stream()
                .filter(each -> each.user().equals(plan.user())
                        && each.gpus().equals(plan.gpus())
                        && each.start().equals(plan.start()))
                .findFirst();
        former.ifPresent(next::remove);
        String purpose = plan.purpose().isEmpty() ? former.map(Plan::purpose).orElse("") : plan.purpose();
        boolean isFirm = plan.isFirm() || former.filter(Plan::isFirm).isPresent();
        next.add(new Plan(plan.gpus(), plan.user(), plan.start(), plan.end(), purpose, isFirm));
        return next.size() > MOST ? ReservationAnswer.TOO_MANY : store(next);
    }

    /** Cancels the plan with this start on these GPUs. */
    synchronized ReservationAnswer cancel(ReservationRequest request, Instant start, boolean isOperator) {
        List<Plan> found = plans.stream()
                .filter(plan -> plan.start().equals(start) && plan.gpus().equals(request.gpus()))
                .toList();
        if (found.isEmpty()) {
            return ReservationAnswer.NOTHING;
        }
        if (!isOperator && !found.stream().allMatch(plan -> plan.user().equals(request.user()))) {
            return ReservationAnswer.DENIED;
        }
        return store(plans.stream().filter(plan -> !found.contains(plan)).toList());
    }

    /**
     * Begins the plans whose time has come. One that is refused, as while Slurm has allocated a GPU, is tried until its end.
     *
     * @param reserve reserves GPUs now
     * @return whether anything is different now
     */
    synchronized boolean look(Instant now, Function<ReservationRequest, ReservationAnswer> reserve) {
        List<Plan> left = plans.stream()
                .filter(plan -> plan.start().isAfter(now)
                        || (plan.end().isAfter(now) && reserve.apply(plan.request(now)) != ReservationAnswer.DONE))
                .toList();
        boolean isChanged = left.size() < plans.size();
        if (isChanged) {
            store(left);
            plans = left;
        }
        return isChanged;
    }

    /** After a crash between the writes, the old or the new plans are there, and each has its firmness. */
    private ReservationAnswer store(List<Plan> next) {
        List<Plan> firm = Stream.concat(plans.stream(), next.stream())
                .filter(Plan::isFirm)
                .distinct()
                .toList();
        if (!firmFile.test(lines(firm)) || !file.test(lines(next))) {
            return ReservationAnswer.FAILED;
        }
        plans = List.copyOf(next);
        return ReservationAnswer.DONE;
    }

    private static String lines(List<Plan> plans) {
        return plans.stream().map(plan -> plan.line() + "\n").collect(Collectors.joining());
    }
}
