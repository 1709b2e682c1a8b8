package org.corelink.job.reservation;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.job.queue.QueueReading;
import org.corelink.job.queue.ReservationBook;
import org.corelink.job.reservation.ReservationControl.Result;
import org.corelink.job.slurm.SlurmNode;
import org.corelink.node.AllocationWatch;
import org.corelink.node.NodeSources.NodeSource;
import org.corelink.node.label.RestartNotice;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationAnswer;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.reservation.ReservationRequest;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.TerminalTime;

/**
 * Where all requests for reservations pass: those of people at this console, and those that other consoles send for their
 * people. This node decides about its own GPUs, asks its own accounts for the user's role, and notes each decision in its audit
 * log.
 */
@Impure
public final class ReservationService implements ReservationControl {
    private static final String ROOT = "root";
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int MAX_POLLS = 250;

    private final NodeId self;
    private final Path data;

    private final ReservationBook book;
    private final PlanBook plans;
    private final ReservationExchange exchange;
    private final Accounts accounts;
    private final AuditLog audit;
    private final Supplier<ClusterView> view;
    private final Supplier<Mode> mode;
    private final Simulation simulation;
    private final Runnable publish;

    @FunctionalInterface
    public interface Accounts {
        /** The roles of the user; none if there is no such account, or it cannot be asked for. Blocks. */
        Set<Role> rolesOf(String user) throws InterruptedException;
    }

    /** Simulated nodes answer themselves. */
    @FunctionalInterface
    public interface Simulation {
        /** The answer of a simulated node; empty if the node is none. */
        Optional<ReservationAnswer> apply(NodeId node, Booking booking);
    }

    /**
     * The reservations of this node.
     *
     * @param jobs GPUs that Slurm and Kubernetes have allocated on this node
     * @param publish makes this node publish what has changed; returns at once
     */
    public ReservationService(
            NodeId self,
            Path data,
            AllocationWatch jobs,
            Accounts accounts,
            AuditLog audit,
            Supplier<ClusterView> view,
            Supplier<Mode> mode,
            Simulation simulation,
            Runnable publish) {
        this.self = self;
        this.mode = mode;
        this.simulation = simulation;
        this.accounts = accounts;
        this.audit = audit;
        this.view = view;
        this.publish = publish;

        this.data = data;
        book = new ReservationBook(data, jobs::allocations);
        plans = new PlanBook(data);
        book.usePlans(plans::plans);
        exchange = new ReservationExchange(self, this::decide, publish);
    }

    /** What this node publishes about reservations that begin later. */
    public PlanReading plans(QueueReading queue) {
        return exchange.plans(
                plans.plans(),
                queue.groups().stream().map(QueueReading.Group::user).distinct().toList());
    }

    public ReservationReading reading() {
        return exchange.reading(book.current());
    }

    /** The queue for {@code corelink run} works on it too. */
    public ReservationBook book() {
        return book;
    }

    /** Reads whether a restart waits in the line for GPUs. Blocks. */
    public void readRestart() {
        boolean wasPending = book.isRestartPending();
        book.setRestart(RestartNotice.since(data).orElse(null));
        if (book.isRestartPending() != wasPending) {
            publish.run();
        }
    }

    /** Ends what is over; called each second. */
    public void look() {
        boolean hasBegun = plans.look(Instant.now(), book::begin);
        if (book.look() || hasBegun) {
            publish.run();
        }
    }

    /**
     * Gets the newest readings of the GPUs of this node, and questions and replies of other nodes. Only members whose identity is verified
     * count.
     */
    public void onNodes(List<NodeView> changed) {
        changed.stream().filter(NodeView::self).map(NodeView::state).forEach(state -> {
            Long age = state.host().ages().of(NodeSource.GPUS);
            book.onGpus(state.gpus(), Duration.ofMillis(age == null ? 0 : age));
        });
        changed.stream()
                .filter(node -> !node.self() && !node.unverified() && node.isAlive())
                .forEach(node -> exchange.onReading(
                        node.id(), node.state().host().reservations(), PlanReading.of(node.state())));
    }

    @Override
    public Result request(NodeId node, Booking booking, String address) {
        try {
            // Only a sign-in link gives root a session, as an admin of this node.
            return send(node, booking, address, booking.request().user().equals(ROOT), Quantity::time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Result(false, "CoreLink is shutting down. Nothing was changed.");
        }
    }

    /** For {@code corelink reserve} and {@code release}. */
    public ReservationDesk desk() {
        return new ReservationDesk() {
            @Override
            public ClusterView view() {
                return view.get();
            }

            @Override
            public boolean canReach(NodeView node) {
                return node.self() || node.state().simulated() || isEncrypted(Optional.of(node));
            }

            @Override
            public List<Reservation> reservations(NodeView node) {
                return node.self()
                        ? book.ofUsers()
                        : node.state().host().reservations().reservations().stream()
                                .filter(each -> !each.job())
                                .toList();
            }

            @Override
            public Result submit(NodeView node, Booking booking, boolean isRoot, TerminalTime time)
                    throws InterruptedException {
                return send(node.id(), booking, "", isRoot, time::format);
            }

            @Override
            public void await(NodeView node, Predicate<NodeView> isShown) throws InterruptedException {
                for (int i = 0;
                        i < MAX_POLLS && !view.get().node(node.id()).stream().allMatch(isShown);
                        i++) {
                    Thread.sleep(POLL);
                }
            }
        };
    }

    static boolean supportsFirm(NodeView node) {
        return node.self()
                || node.state().simulated()
                || PlanReading.of(node.state()).supportsFirm();
    }

    private boolean isEncrypted(Optional<NodeView> node) {
        return mode.get() != Mode.OPEN && node.filter(NodeView::unverified).isEmpty();
    }

    private Result send(NodeId id, Booking booking, String address, boolean isRoot, Function<Instant, String> time)
            throws InterruptedException {
        Optional<NodeView> tooOld = view.get()
                .node(id)
                .filter(node -> booking.isFirm() && isEncrypted(Optional.of(node)) && !supportsFirm(node));
        if (tooOld.isPresent()) {
            return new Result(false, ReservationMessages.noFirmSupport(tooOld.get()));
        }
        Optional<ReservationAnswer> answer =
                id.equals(self) ? Optional.of(decide(booking, address, "", isRoot)) : simulation.apply(id, booking);
        boolean canAsk = isEncrypted(view.get().node(id));
        if (answer.isEmpty() && canAsk) {
            answer = exchange.ask(id, booking);
        }
        Optional<NodeView> node = view.get().node(id);
        ReservationMessages messages = new ReservationMessages(
                node.map(NodeView::name).orElse(id.value()),
                node,
                id.equals(self) ? book.programs(booking.request().gpus()) : List.of(),
                booking,
                Instant.now(),
                time);
        return answer.map(known -> new Result(known == ReservationAnswer.DONE, messages.of(known)))
                .orElseGet(() -> new Result(false, canAsk ? messages.noResponse() : messages.needsEncryption()));
    }

    private ReservationAnswer decide(NodeId from, Booking booking) {
        try {
            return decide(booking, "", from.value(), false);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ReservationAnswer.FAILED;
        }
    }

    private ReservationAnswer decide(Booking booking, String address, String console, boolean isRoot)
            throws InterruptedException {
        ReservationRequest request = booking.request();
        Set<Role> roles = isRoot ? EnumSet.allOf(Role.class) : accounts.rolesOf(request.user());
        ReservationAnswer answer =
                roles.contains(Role.VIEWER) ? apply(booking, roles.contains(Role.OPERATOR)) : ReservationAnswer.DENIED;
        AuditEvent event = AuditEvent.of(request.isEnd() ? "reservation-end" : "reservation", address, request.user())
                .with("gpus", gpus(request))
                .with("minutes", Integer.toString(request.minutes()))
                .with("start", booking.start() == null ? "" : booking.start().toString())
                .with("result", answer.name());
        if (booking.isFirm()) {
            event = event.with("firm", "yes");
        }
        audit.record(console.isEmpty() ? event : event.with("console", console));
        publish.run();
        return answer;
    }

    private ReservationAnswer apply(Booking booking, boolean isOperator) {
        ReservationRequest request = booking.request();
        Instant start = booking.start();
        if (!request.isEnd() && view.get().self().filter(SlurmNode::isEngineOf).isPresent()) {
            return ReservationAnswer.SLURM;
        }
        if (isRefusedForMaintenance(booking)) {
            return ReservationAnswer.MAINTENANCE;
        }
        if (start != null) {
            ReservationAnswer answer = request.isEnd()
                    ? plans.cancel(request, start, isOperator)
                    : plans.add(booking.plan(), book.present(), book.ofUsers());
            book.onPlansChanged();
            return answer;
        }
        return !request.isEnd() && plans.excludes(request, Instant.now())
                ? ReservationAnswer.TAKEN
                : book.apply(request, isOperator);
    }

    /** Users can still release their reservations, and change the end of a current one. */
    private boolean isRefusedForMaintenance(Booking booking) {
        ReservationRequest request = booking.request();
        Instant start = Objects.requireNonNullElseGet(booking.start(), Instant::now);
        List<Integer> own = book.ofUsers().stream()
                .filter(each -> each.user().equals(request.user()))
                .flatMap(each -> each.gpus().stream())
                .toList();
        boolean isNew = !request.isEnd() && (booking.start() != null || !own.containsAll(request.gpus()));
        return isNew
                && view.get().self().flatMap(node -> node.maintenance(start)).isPresent();
    }

    private static String gpus(ReservationRequest request) {
        return request.gpus().stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
