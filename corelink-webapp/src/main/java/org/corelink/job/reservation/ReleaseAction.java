package org.corelink.job.reservation;

import static org.corelink.job.reservation.ReservationSyntax.ALL;
import static org.corelink.job.reservation.ReservationSyntax.FROM;
import static org.corelink.job.reservation.ReservationSyntax.NODE;
import static org.corelink.ui.terminal.CommandException.usage;
import static org.corelink.ui.terminal.CommandSyntax.JSON;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.job.reservation.ReservationControl.Result;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.ReservationRequest;
import org.corelink.shared.JsonFields;
import org.corelink.shared.text.TypedTime;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalReply;
import org.corelink.ui.terminal.LocalRequest;
import org.corelink.ui.terminal.TerminalTime;

/** One call of {@code corelink release}. Other users' reservations are only released if their GPUs or that user are named. */
record ReleaseAction(ReservationDesk desk, LocalRequest request, CommandArguments arguments, TerminalTime time) {

    static LocalReply run(ReservationDesk desk, LocalRequest request, CommandArguments arguments, Instant now)
            throws CommandException, InterruptedException {
        return new ReleaseAction(
                        desk,
                        request,
                        arguments,
                        new TerminalTime(now, request.terminal().zone()))
                .release();
    }

    private String user() {
        return request.caller().person();
    }

    private LocalReply release() throws CommandException, InterruptedException {
        Optional<NodeView> node = node();
        List<Integer> gpus = ReservationSyntax.gpus(arguments);
        List<HeldGpus> matching = matching(node.map(List::of).orElse(desk.view().nodes()), gpus);
        Optional<String> other = arguments.get(ReservationSyntax.USER);
        if (other.isPresent()) {
            List<HeldGpus> theirs = matching.stream()
                    .filter(held -> held.user().equals(other.get()))
                    .toList();
            if (theirs.isEmpty()) {
                throw new CommandException(
                        CommandException.FAILED, other.get() + " has no reservations that this node knows of.");
            }
            return release(theirs);
        }
        List<HeldGpus> own =
                matching.stream().filter(held -> held.user().equals(user())).toList();
        if (own.isEmpty()) {
            return release(ofOthers(node, gpus, matching));
        }
        if (gpus.isEmpty() || arguments.has(ALL)) {
            return own.size() == 1 || arguments.has(ALL) ? release(own) : choices(own);
        }
        // Named GPUs mean the current reservations, if there are any.
        List<HeldGpus> current =
                own.stream().filter(held -> held.start() == null).toList();
        boolean isOneNode =
                own.stream().map(held -> held.node().id()).distinct().count() == 1;
        return own.size() == 1 || (isOneNode && !current.isEmpty())
                ? release(current.isEmpty() ? own : current)
                : choices(own);
    }

    private Optional<NodeView> node() throws CommandException {
        List<String> names = arguments.wordsWith(NODE);
        if (names.isEmpty()) {
            return Optional.empty();
        }
        if (!arguments.has(NODE) && names.getFirst().matches("[^/]++/[0-9]++")) {
            throw usage("release is for reservations, and " + names.getFirst() + " is a job. "
                    + ReservationSyntax.NO_PAUSE);
        }
        if (names.size() > 1 || (!arguments.has(NODE) && names.getFirst().matches("[0-9,-]+"))) {
            throw usage(
                    "Unexpected argument \"" + names.getLast() + "\". Example: corelink release --node ws3 --gpu 0,1");
        }
        NodeView node = NodeNames.find(desk.view(), names.getFirst());
        NodeNames.requireReachable(desk, node, "release", request.arguments());
        return Optional.of(node);
    }

    /** Everybody's reservations that the options select. A current one is narrowed to the named GPUs. */
    private List<HeldGpus> matching(List<NodeView> nodes, List<Integer> gpus) throws CommandException {
        List<Instant> starts = starts();
        return nodes.stream()
                .flatMap(node -> Stream.concat(
                        desk.reservations(node).stream().map(each -> HeldGpus.of(node, each)),
                        PlanReading.of(node.state()).plans().stream().map(plan -> HeldGpus.of(node, plan))))
                .filter(held -> gpus.isEmpty() || !Collections.disjoint(gpus, held.gpus()))
                .filter(held -> starts.isEmpty() || (held.start() != null && starts.contains(held.start())))
                .map(held -> gpus.isEmpty() || held.start() != null
                        ? held
                        : held.withGpus(
                                held.gpus().stream().filter(gpus::contains).toList()))
                .toList();
    }

    /** What {@code --from} can mean; empty without it. */
    private List<Instant> starts() throws CommandException {
        Optional<String> text = arguments.get(FROM);
        List<Instant> starts =
                text.map(from -> TypedTime.read(from, time.now(), time.zone())).orElse(List.of());
        if (text.isPresent() && starts.isEmpty()) {
            throw usage("\"" + text.get() + "\" isn't a time. Use a time such as 20:00 or 'tomorrow 9:00'.");
        }
        return starts;
    }

    /** Named GPUs that aren't the caller's. Their node decides whether the caller may release them, and says why not. */
    private List<HeldGpus> ofOthers(Optional<NodeView> asked, List<Integer> gpus, List<HeldGpus> matching)
            throws CommandException {
        Optional<NodeView> node = asked.or(desk.view()::self);
        if (gpus.isEmpty() || node.isEmpty()) {
            throw new CommandException(CommandException.FAILED, nothing(asked));
        }
        List<HeldGpus> found = matching.stream()
                .filter(held -> held.node().id().equals(node.get().id()))
                .filter(held -> arguments.has(FROM) || held.start() == null)
                .toList();
        if (found.isEmpty() && arguments.has(FROM)) {
            throw new CommandException(CommandException.FAILED, nothing(asked));
        }
        return found.isEmpty() ? List.of(new HeldGpus(node.get(), gpus, user(), null, null, "", false)) : found;
    }

    private String nothing(Optional<NodeView> asked) {
        List<NodeView> nodes = asked.map(List::of).orElse(desk.view().nodes());
        boolean hasJob = nodes.stream()
                .flatMap(node -> node.state().host().reservations().reservations().stream())
                .anyMatch(each -> each.job() && each.user().equals(user()));
        boolean isPartial = nodes.stream().anyMatch(node -> node.isAlive() && !desk.canReach(node));
        return "You have no reservations" + (arguments.has(FROM) ? " that start at that time" : "")
                + asked.map(node -> " on " + node.name()).orElse(isPartial ? " on this node" : "") + "."
                + (hasJob ? " Your jobs' GPUs are released when the jobs exit." : "")
                + (isPartial
                        ? " Cluster traffic is unencrypted, so run this command on the node that has the GPUs."
                        : "");
    }

    private LocalReply choices(List<HeldGpus> own) {
        String list = own.stream()
                .map(held -> "\n" + held.describe(time) + ": " + held.releaseCommand())
                .collect(Collectors.joining());
        return new LocalReply(
                CommandException.USAGE,
                arguments.has(JSON) ? json(List.of(), own) : "",
                "You have " + own.size() + " reservations. Choose one, or add --all:" + list);
    }

    /** One failure doesn't stop the others. */
    private LocalReply release(List<HeldGpus> chosen) throws CommandException, InterruptedException {
        List<HeldGpus> released = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        for (HeldGpus held : chosen) {
            try {
                release(held);
                released.add(held);
            } catch (CommandException e) {
                errors.add(Objects.requireNonNull(e.getMessage()));
            }
        }
        String text = released.stream()
                .map(held -> "Released " + (held.user().equals(user()) ? "" : held.user() + "'s reservation of ")
                        + held.name() + (held.start() == null ? "" : " from " + time.format(held.start())) + ".")
                .collect(Collectors.joining("\n"));
        return new LocalReply(
                errors.isEmpty() ? 0 : CommandException.FAILED,
                arguments.has(JSON) ? json(released, List.of()) : text,
                String.join("\n", errors));
    }

    private void release(HeldGpus held) throws CommandException, InterruptedException {
        NodeNames.requireReachable(desk, held.node(), "release", request.arguments());
        Booking booking;
        try {
            booking = new Booking(new ReservationRequest(held.gpus(), user(), 0, ""), held.start());
        } catch (IllegalArgumentException e) {
            throw usage(e.getMessage() + ".");
        }
        Result result = desk.submit(held.node(), booking, request.caller().isRoot(), time);
        if (!result.isDone()) {
            throw new CommandException(CommandException.FAILED, result.text());
        }
        desk.await(held.node(), node -> isGone(node, held));
    }

    private static boolean isGone(NodeView node, HeldGpus held) {
        return held.start() == null
                ? node.state().host().reservations().reservations().stream()
                        .noneMatch(each -> !each.job() && each.hasAny(held.gpus()))
                : PlanReading.of(node.state()).plans().stream()
                        .noneMatch(plan ->
                                plan.gpus().equals(held.gpus()) && plan.start().equals(held.start()));
    }

    private static String json(List<HeldGpus> released, List<HeldGpus> choices) {
        return JsonFields.toText(json -> json.objects("released", released, (fields, held) -> held.write(fields))
                .objects("choices", choices, (fields, held) -> held.write(fields)));
    }
}
