package org.corelink.job.reservation;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.cluster.search.SearchContext;
import org.corelink.job.RunPeriod;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.reservation.ReservationControl.Result;
import org.corelink.job.slurm.SlurmNode;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.JsonFields;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalReply;
import org.corelink.ui.terminal.LocalRequest;
import org.corelink.ui.terminal.TerminalTime;

/** One call of {@code corelink reserve}. */
final class ReserveAction {
    private static final String VERB = "reserve";

    private final ReservationDesk desk;
    private final LocalRequest request;
    private final ReserveOptions options;
    private final TerminalTime time;
    private final ClusterView view;
    private final GpuPicker picker;

    private ReserveAction(
            ReservationDesk desk, LocalRequest request, ReserveOptions options, TerminalTime time, long nowNanos)
            throws CommandException {
        this.desk = desk;
        this.request = request;
        this.options = options;
        this.time = time;
        view = desk.view();
        Query query = switch (Query.parse(options.search(), view)) {
            case QueryResult.Understood(Query understood) -> understood;
            case QueryResult.Misunderstood(String message, int _) -> throw CommandException.usage(message);
        };
        picker = new GpuPicker(
                booking(List.of(0)),
                query,
                time.now(),
                new SearchContext(nowNanos, request.caller().person()));
    }

    static LocalReply run(
            ReservationDesk desk, LocalRequest request, CommandArguments arguments, Instant now, long nowNanos)
            throws CommandException, InterruptedException {
        TerminalTime time = new TerminalTime(now, request.terminal().zone());
        return new ReserveAction(desk, request, ReserveOptions.of(arguments, now, time.zone()), time, nowNanos)
                .reserve();
    }

    private LocalReply reserve() throws CommandException, InterruptedException {
        NodeView self = view.self()
                .filter(node -> node.state().hasReadGpus())
                .orElseThrow(() -> new CommandException(
                        CommandException.FAILED,
                        "CoreLink hasn't read this node's GPUs yet. Try again in a few seconds."));
        NodeView asked =
                options.node().isPresent() ? NodeNames.find(view, options.node().get()) : self;
        if (SlurmNode.isEngineOf(asked)) {
            throw new CommandException(
                    CommandException.FAILED,
                    ReservationMessages.useSlurm(
                            SlurmNode.of(asked)
                                    .map(SlurmNode::name)
                                    .filter(_ -> options.node().isPresent()
                                            || !options.gpus().isEmpty()),
                            options.gpus().isEmpty()
                                    ? options.count()
                                    : options.gpus().size(),
                            booking(List.of(0)),
                            time.now()));
        }
        NodeNames.requireReachable(desk, asked, VERB, request.arguments());
        if (!options.gpus().isEmpty()) {
            return submit(asked, options.gpus());
        }
        List<NodeView> nodes = options.node().isPresent()
                ? List.of(asked)
                : view.nodes().stream()
                        .filter(each -> desk.canReach(each) && !SlurmNode.isEngineOf(each))
                        .filter(this::canHold)
                        .toList();
        NodeView node = picker.candidates(nodes, options.count()).stream()
                .findFirst()
                .orElseThrow(() -> notEnough(asked, nodes));
        return submit(
                node,
                picker.pick(node, options.count()).stream().map(Gpu::index).toList());
    }

    private boolean canHold(NodeView node) {
        return !picker.booking().isFirm() || ReservationService.supportsFirm(node);
    }

    private Booking booking(List<Integer> gpus) throws CommandException {
        try {
            return TypedRequest.parse(
                            request.caller().person(),
                            gpus.stream().map(String::valueOf).collect(Collectors.joining(",")),
                            options.period(),
                            options.note(),
                            time.now())
                    .withFirm(options.firm());
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(e.getMessage() + ".");
        }
    }

    private LocalReply submit(NodeView node, List<Integer> gpus) throws CommandException, InterruptedException {
        Booking booking = booking(gpus);
        Result result = desk.submit(node, booking, request.caller().isRoot(), time);
        if (!result.isDone()) {
            throw new CommandException(
                    CommandException.FAILED, result.text() + (canHold(node) ? freeInstead(node, gpus) : ""));
        }
        desk.await(node, shown -> isShown(shown, booking));
        NodeView updated = desk.view().node(node.id()).orElse(node);
        boolean isFirm = booking.isFirm() || plans(updated, booking).anyMatch(Plan::isFirm);
        Instant end = Objects.requireNonNullElse(booking.start(), time.now())
                .plus(Duration.ofMinutes(booking.request().minutes()))
                .truncatedTo(ChronoUnit.SECONDS);
        HeldGpus held = new HeldGpus(
                node,
                booking.request().gpus(),
                booking.request().user(),
                booking.start(),
                end,
                booking.request().purpose(),
                isFirm);
        return new LocalReply(
                0,
                options.json() ? json(held) : text(held),
                (ReservationMessages.warnings(updated, booking, time.now()).strip() + "\n" + noteOnFirm(held)).strip());
    }

    private String noteOnFirm(HeldGpus held) {
        if (held.start() == null) {
            return options.firm()
                    ? "--firm changes nothing without --from. Other users' jobs never start on GPUs that are reserved"
                            + " now."
                    : "";
        }
        if (held.isFirm() || !ReservationService.supportsFirm(held.node())) {
            return "";
        }
        return "Other users' jobs can still start on these GPUs and run into your reservation. To make them wait: "
                + firmCommand(held);
    }

    /** Makes a future reservation firm. */
    private static String firmCommand(HeldGpus held) {
        Duration length = Duration.between(Objects.requireNonNull(held.start()), Objects.requireNonNull(held.end()));
        return "corelink reserve " + held.options() + " --from " + held.start() + " --for " + RunPeriod.option(length)
                + " --firm";
    }

    private static Stream<Plan> plans(NodeView node, Booking booking) {
        return PlanReading.of(node.state()).plans().stream()
                .filter(plan -> plan.gpus().equals(booking.request().gpus())
                        && plan.start().equals(booking.start()));
    }

    private static boolean isShown(NodeView node, Booking booking) {
        List<Integer> gpus = booking.request().gpus();
        return booking.start() == null
                ? gpus.stream()
                        .allMatch(gpu ->
                                node.state().host().reservations().of(gpu).isPresent())
                : plans(node, booking).anyMatch(plan -> plan.isFirm() || !booking.isFirm());
    }

    /** Other GPUs of the node that would do, after the named ones were refused. */
    private String freeInstead(NodeView node, List<Integer> refused) {
        List<Gpu> available = picker.available(node);
        boolean isAboutGpus = !available.stream().map(Gpu::index).toList().containsAll(refused);
        return isAboutGpus && available.size() >= refused.size()
                ? "\nOther GPUs on " + node.name() + " are free. Use -n " + refused.size() + " instead of --gpu."
                : "";
    }

    private String text(HeldGpus held) {
        if (held.node().state().simulated()) {
            return "Reserved " + held.describe(time)
                    + ". That node is simulated, so it can't run commands.\nTo release early: " + held.releaseCommand();
        }
        return """
            Reserved %s.

              %s

            %s opens a shell with these GPUs. Any corelink run on %s uses your reserved GPUs first.
            To change the end: corelink reserve %s%s --until TIME
            To release early:  %s\
            """.formatted(
                        held.describe(time),
                        held.node().self()
                                ? HeldGpus.runCommand(held.node(), held.gpus())
                                : HeldGpus.shellCommand(held.node(), held.gpus()),
                        held.start() == null ? "That" : "From the start on, that",
                        held.node().name(),
                        held.options(),
                        held.start() == null ? "" : " --from " + held.start(),
                        held.releaseCommand());
    }

    private static String json(HeldGpus held) {
        return JsonFields.toText(json -> {
            held.write(json);
            json.text("ssh", NodeNames.ssh(held.node()))
                    .object(
                            "environment",
                            variables -> HeldGpus.environment(held.node(), held.gpus())
                                    .forEach(variables::text));
        });
    }

    /** Says what stands in the way on the node that was asked or comes closest, and names the best alternative. */
    private CommandException notEnough(NodeView asked, List<NodeView> tried) {
        int count = options.count();
        boolean exists = tried.stream()
                .anyMatch(node -> node.state().gpus().stream()
                                .filter(gpu -> picker.suits(node, gpu))
                                .count()
                        >= count);
        NodeView closest = tried.stream()
                .max(Comparator.comparingInt(
                                (NodeView node) -> picker.available(node).size())
                        .thenComparingLong(NodeView::freeGpus)
                        .thenComparing(node -> node.equals(asked)))
                .orElse(asked);
        int free = picker.available(closest).size();
        String wanted = count
                + (exists ? " free" : "")
                + (count == 1 ? " GPU" : " GPUs")
                + (options.search().isEmpty() ? "" : " matching '" + options.search() + "'");
        List<String> lines = new ArrayList<>();
        lines.add(
                tried.size() == 1
                        ? closest.name() + " doesn't have " + wanted + " (" + free + " of "
                                + closest.state().gpus().size() + " available)."
                        : "No node has " + wanted + "."
                                + (free == 0 ? "" : " Closest: " + closest.name() + " (" + free + " free)."));
        if (exists) {
            lines.addAll(obstacles(closest));
        }
        alternative(closest, free, exists).ifPresent(lines::add);
        return new CommandException(
                exists ? CommandException.NONE_FREE : CommandException.TOO_MANY, String.join("\n", lines));
    }

    private List<String> obstacles(NodeView node) {
        List<String> lines = new ArrayList<>(
                new GpuHolders(node, time, true, _ -> Optional.empty()).describe(gpu -> picker.suits(node, gpu)));
        List<Plan> plans = node.state().gpus().stream()
                .flatMap(gpu -> picker.conflicts(node, gpu))
                .distinct()
                .toList();
        for (Plan plan : plans) {
            lines.add(Reservation.names(plan.gpus()) + ": reserved by " + plan.user() + " from "
                    + time.format(plan.start()) + " until " + time.format(plan.end()));
            if (options.firm()
                    && !plan.isFirm()
                    && plan.user().equals(request.caller().person())) {
                lines.add("To make that reservation firm: " + firmCommand(HeldGpus.of(node, plan)));
            }
        }
        return lines;
    }

    private Optional<String> alternative(NodeView closest, int free, boolean exists) {
        int count = options.count();
        Optional<NodeView> other = picker.candidates(view.nodes(), count).stream()
                .filter(node -> canHold(node) || !desk.canReach(node))
                .min(Comparator.comparing(node -> !desk.canReach(node)));
        if (other.isPresent()) {
            NodeView node = other.get();
            return Optional.of(node.name() + " has " + picker.available(node).size() + " free. "
                    + (desk.canReach(node)
                            ? "Use " + NodeNames.option(node)
                            : NodeNames.needsEncryption(node, VERB, withoutNode())));
        }
        String asleep = ReservationMessages.asleep(
                view, count, new GpuSearch(picker.query(), request.caller().person(), () -> view));
        if (!asleep.isEmpty()) {
            return Optional.of(asleep);
        }
        if (free > 0) {
            return Optional.of("To take what's free, use -n " + free + " " + NodeNames.option(closest));
        }
        return Optional.of("To start a job as soon as GPUs are free: corelink run -n " + count + " -- COMMAND")
                .filter(_ -> exists && closest.self());
    }

    /** The arguments as typed, for another node. */
    private List<String> withoutNode() {
        List<String> all = request.arguments();
        return IntStream.range(0, all.size())
                .filter(i -> !all.get(i).startsWith(ReservationSyntax.NODE.name())
                        && (i == 0 || !all.get(i - 1).equals(ReservationSyntax.NODE.name())))
                .mapToObj(all::get)
                .toList();
    }
}
