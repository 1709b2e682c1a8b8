package org.corelink.job.reservation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.Lease;
import org.corelink.job.slurm.SlurmNode;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationAnswer;
import org.corelink.node.reservation.ReservationRequest;
import org.corelink.shared.text.ShellWord;
import org.jspecify.annotations.Nullable;

/**
 * What a user is told about a request to reserve or release GPUs.
 *
 * @param host the node's name
 * @param node empty if it is no longer known
 * @param leases the {@code corelink run} jobs on the requested GPUs; only known for this node
 * @param time formats a time for the reader
 */
public record ReservationMessages(
        String host,
        Optional<NodeView> node,
        List<Lease> leases,
        Booking booking,
        Instant now,
        Function<Instant, String> time) {
    /** Names a sleeping node with enough GPUs; empty if there is none. */
    public static String asleep(ClusterView view, int count, GpuSearch search) {
        return view.nodes().stream()
                .filter(node -> node.isAsleep() && search.possible(node) >= count)
                .findFirst()
                .map(node -> node.name() + " is sleeping. To wake it: corelink wake " + ShellWord.of(node.name()))
                .orElse("");
    }

    String of(ReservationAnswer answer) {
        ReservationRequest request = booking.request();
        return switch (answer) {
            case DONE ->
                request.isEnd()
                        ? "Released " + Reservation.names(request.gpus()) + " on " + host + "."
                        : subject(request.gpus()) + " reserved for you" + period(booking.start(), end())
                                + (booking.isFirm() ? " (firm)." : ".")
                                + node.map(known -> warnings(known, booking, now))
                                        .orElse("");
            case TAKEN -> node.flatMap(this::holder).orElse(subject(request.gpus()) + " already reserved.");
            case UNKNOWN_GPU -> unknownGpu();
            case TOO_MANY ->
                host + " has reached its limit of "
                        + (booking.start() == null ? Reservation.MOST : PlanBook.MOST + " future")
                        + " reservations. Release one first.";
            case DENIED ->
                request.isEnd()
                        ? node.flatMap(this::job)
                                .orElse("Only the owner or an operator on " + host + " can release this reservation.")
                        : request.user() + " has no CoreLink role on " + host
                                + ". Reserving needs an account with a role on that node.";
            case MAINTENANCE ->
                node.flatMap(known -> known.maintenance(start()))
                                .map(maintenance -> maintenance.describe(host, time))
                                .orElse(host + " is in maintenance.")
                        + " It takes no new reservations during that time.";
            case SLURM ->
                useSlurm(
                        node.flatMap(SlurmNode::of).map(SlurmNode::name),
                        request.gpus().size(),
                        booking,
                        now);
            case NOTHING -> subject(request.gpus()) + " not reserved.";
            case FAILED -> host + " couldn't save the change. See CoreLink's log on that node for the cause.";
        };
    }

    static String noFirmSupport(NodeView node) {
        return node.name()
                + " doesn't offer firm reservations, so nothing was reserved. Its CoreLink is too old or runs with"
                + " --people no. Upgrade it, or make an ordinary reservation.";
    }

    String needsEncryption() {
        return "Reservations on other nodes need an encrypted cluster. Sign in to " + host
                + " directly, or ask an admin to turn on encryption.";
    }

    /** The first builds of CoreLink 0.02.0 publish neither users nor replies. */
    String noResponse() {
        return node.filter(known -> known.state().host().usage() == null).isPresent()
                ? host
                        + " doesn't accept reservations. Its CoreLink is too old or runs with --people no. Upgrade it,"
                        + " or remove that option."
                : host + " didn't respond. The change may still have gone through, so check its reservations before"
                        + " you try again.";
    }

    /** The refusal of a node with {@code queue = slurm}. Slurm's clock may be in another time zone, so the start is relative. */
    static String useSlurm(Optional<String> node, int gpus, Booking booking, Instant now) {
        return "Slurm gives out these GPUs, so reserve them there: salloc --gres=gpu:" + gpus + " --time="
                + booking.request().minutes()
                + node.map(name -> " --nodelist=" + name).orElse("")
                + (booking.start() == null
                        ? ""
                        : " --begin=now+"
                                + Math.max(
                                        0,
                                        Duration.between(now, booking.start()).toSeconds()));
    }

    /** What to know about a new reservation, with a space before it; may be empty. */
    static String warnings(NodeView node, Booking booking, Instant now) {
        return otherUsers(node, booking, now)
                + SlurmNode.warning(node, "reservation").map(text -> " " + text).orElse("");
    }

    /** {@code "Still in use by ben."} with a space before it; empty if nobody else may still use these GPUs at the start. */
    private static String otherUsers(NodeView node, Booking booking, Instant now) {
        ReservationRequest request = booking.request();
        String users = Row.of(node)
                .filter(row ->
                        row.gpu() != null && request.gpus().contains(row.gpu().index()))
                .filter(row -> booking.start() == null || !GpuPicker.jobsEndBefore(row, booking.start(), now))
                .flatMap(row -> Stream.concat(row.users().stream(), row.jobOwners().stream()))
                .filter(user -> !user.equals(request.user()))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        if (users.isEmpty()) {
            return "";
        }
        return " Still in use by " + users + "."
                + (booking.start() == null ? "" : " A job that is running when the reservation starts won't be ended.");
    }

    private String unknownGpu() {
        List<Integer> present = node.stream()
                .flatMap(known -> known.state().gpus().stream())
                .map(Gpu::index)
                .toList();
        return host + " has no such GPU." + (present.isEmpty() ? "" : " It has " + Reservation.names(present) + ".");
    }

    private Instant start() {
        return Objects.requireNonNullElse(booking.start(), now);
    }

    private Instant end() {
        return start().plus(Duration.ofMinutes(booking.request().minutes()));
    }

    private String subject(List<Integer> gpus) {
        return Reservation.names(gpus) + " on " + host + (gpus.size() == 1 ? " is" : " are");
    }

    private String period(@Nullable Instant start, @Nullable Instant end) {
        return (start == null ? "" : " from " + time.apply(start)) + (end == null ? "" : " until " + time.apply(end));
    }

    private Stream<Reservation> overlapping(NodeView known) {
        return known.state().host().reservations().reservations().stream()
                .filter(each -> each.hasAny(booking.request().gpus()));
    }

    private Optional<String> holder(NodeView known) {
        ReservationRequest request = booking.request();
        return overlapping(known)
                .filter(each -> each.job() || !each.user().equals(request.user()))
                .filter(each -> booking.start() == null
                        || (!each.job() && each.end() != null && each.end().isAfter(start())))
                .findFirst()
                .map(each -> subject(each.gpus()) + " " + describe(each) + ".")
                .or(() -> PlanReading.of(known.state()).plans().stream()
                        .filter(plan -> plan.excludes(request.user(), request.gpus(), start(), end()))
                        .findFirst()
                        .map(plan -> subject(plan.gpus()) + " reserved by " + plan.user()
                                + period(plan.start(), plan.end()) + "."));
    }

    private String describe(Reservation reservation) {
        if (reservation.isUnidentified()) {
            return reservation.reason().describe();
        }
        return (reservation.job() ? "allocated to " + jobName(reservation) : "reserved by " + reservation.user())
                + period(null, reservation.end());
    }

    private static String jobName(Reservation job) {
        return switch (job.scheduler()) {
            case SLURM -> (job.user() + "'s Slurm job " + job.jobId()).strip();
            case KUBERNETES -> "the pod " + job.user();
            default -> (job.user() + "'s job " + job.purpose()).strip();
        };
    }

    /** Why a job's GPUs can't be released; empty if no job has them. */
    private Optional<String> job(NodeView known) {
        return overlapping(known)
                .filter(Reservation::job)
                .findFirst()
                .map(each -> subject(each.gpus()) + " " + describe(each) + pid(known, each)
                        + ". A job's GPUs are released when it exits.");
    }

    private String pid(NodeView known, Reservation job) {
        Stream<Long> computing = known.state().gpus().stream()
                .filter(gpu -> job.gpus().contains(gpu.index()))
                .flatMap(gpu -> gpu.reading().jobs())
                .filter(process -> job.user().equals(process.owner().user()))
                .map(GpuProcess::pid);
        Stream<Long> launched = leases.stream()
                .filter(lease -> lease.reservation().hasAny(job.gpus()))
                .map(lease -> lease.process().pid());
        return Stream.concat(launched, computing)
                .findFirst()
                .map(pid -> " (PID " + pid + ")")
                .orElse("");
    }
}
