package org.corelink.feature.reservation;

import static org.corelink.feature.reservation.ReservationSyntax.DRAIN;
import static org.corelink.feature.reservation.ReservationSyntax.NODE;
import static org.corelink.feature.reservation.ReservationSyntax.UNDRAIN;
import static org.corelink.local.CommandException.usage;
import static org.corelink.local.CommandSyntax.JSON;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.auth.AuditLog;
import org.corelink.auth.AuditLog.AuditEvent;
import org.corelink.auth.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.files.FileErrors;
import org.corelink.files.TypedDuration;
import org.corelink.files.TypedEnd;
import org.corelink.gpu.Availability.Reason;
import org.corelink.local.Caller;
import org.corelink.local.CommandArguments;
import org.corelink.local.CommandException;
import org.corelink.local.LocalCommand;
import org.corelink.local.LocalReply;
import org.corelink.local.LocalRequest;
import org.corelink.local.TerminalTime;
import org.corelink.node.label.Label;
import org.corelink.node.label.LabelWatch;
import org.corelink.node.label.Maintenance;
import org.corelink.node.label.MaintenanceTime;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonFields;

/** Serves {@code corelink drain} and {@code undrain}, which start and end maintenance on this node. */
@Impure
record DrainCommands(LabelWatch labels, Supplier<ClusterView> view, AuditLog audit) {

    private static final Duration POLL = Duration.ofMillis(20);
    private static final int MAX_POLLS = 250;

    List<LocalCommand> commands() {
        return Stream.of(DRAIN, UNDRAIN)
                .map(syntax ->
                        LocalCommand.forViewers(syntax, (request, arguments) -> run(syntax.verb(), request, arguments)))
                .toList();
    }

    private LocalReply run(String verb, LocalRequest request, CommandArguments arguments)
            throws CommandException, InterruptedException {
        TerminalTime time = new TerminalTime(Instant.now(), request.terminal().zone());
        requireThisNode(verb, arguments);
        String value = verb.equals(DRAIN.verb()) ? end(arguments, time) : "";
        requireAdmin(verb, request.caller());
        boolean wasDrained = Maintenance.of(labels.labels(), time.now()).isPresent();
        NodeView node = wasDrained || !value.isEmpty() ? change(verb, value, request.caller()) : self();
        return LocalReply.ok(arguments.has(JSON) ? json(node, time) : text(node, wasDrained, time));
    }

    private NodeView self() throws CommandException {
        return view.get()
                .self()
                .orElseThrow(() -> new CommandException(
                        CommandException.FAILED, "CoreLink is still starting. Try again in a few seconds."));
    }

    private void requireThisNode(String verb, CommandArguments arguments) throws CommandException {
        List<String> names = arguments.wordsWith(NODE);
        if (names.size() > 1
                || names.stream().anyMatch(name -> TypedDuration.parse(name).isPresent())) {
            throw usage("Unexpected argument \"" + names.getLast() + "\". Example: corelink " + verb
                    + (verb.equals(DRAIN.verb()) ? " --for 4h" : ""));
        }
        NodeView node = names.isEmpty() ? self() : NodeNames.find(view.get(), names.getFirst());
        if (!node.self()) {
            throw new CommandException(
                    CommandException.FAILED,
                    "Admin roles apply to one node. Run the command on " + node.name() + ": " + NodeNames.ssh(node)
                            + " -t sudo corelink " + verb);
        }
    }

    private static void requireAdmin(String verb, Caller caller) throws CommandException {
        if (!caller.isRoot() && !caller.ownsServer() && !caller.roles().contains(Role.ADMIN)) {
            throw new CommandException(
                    CommandException.FAILED,
                    "Only an admin can " + verb + " this node. Ask one, or run: sudo corelink " + verb);
        }
    }

    /** The value for the label. */
    private static String end(CommandArguments arguments, TerminalTime time) throws CommandException {
        try {
            return ReservationSyntax.end(arguments)
                    .map(typed ->
                            typed.getKey().read(typed.getValue(), time.now(), time.zone(), TypedEnd.Limit.MAINTENANCE))
                    // The label has whole minutes.
                    .map(end -> end.from(time.now()).plusSeconds(59).toString())
                    .orElse(MaintenanceTime.ON);
        } catch (IllegalArgumentException e) {
            throw usage(e.getMessage() + ".");
        }
    }

    private NodeView change(String verb, String value, Caller caller) throws CommandException, InterruptedException {
        String published;
        try {
            published = labels.set(Label.MAINTENANCE, value);
        } catch (IllegalArgumentException e) {
            throw new CommandException(
                    CommandException.FAILED, "Can't " + verb + " this node: " + e.getMessage() + ".");
        } catch (IOException e) {
            throw new CommandException(
                    CommandException.FAILED, "Can't update the labels file: " + FileErrors.reason(e));
        }
        audit.record(AuditEvent.of(verb, "", caller.person()).with("until", published));
        // The next command must already see the change.
        for (int i = 0; i < MAX_POLLS; i++) {
            NodeView node = self();
            if (published.equals(labelOf(node))) {
                return node;
            }
            Thread.sleep(POLL);
        }
        throw new CommandException(
                CommandException.FAILED,
                "The change was saved, but isn't in effect yet. Check whether the server was started with --label"
                        + " maintenance, and see CoreLink's log.");
    }

    private static String labelOf(NodeView node) {
        return node.state().host().system().labels().stream()
                .filter(label -> label.name().equals(Label.MAINTENANCE))
                .map(Label::value)
                .findFirst()
                .orElse("");
    }

    private static String text(NodeView node, boolean wasDrained, TerminalTime time) {
        Optional<Maintenance> maintenance = node.maintenance(time.now());
        if (maintenance.isEmpty()) {
            return node.name() + (wasDrained ? " is back in service." : " isn't in maintenance. Nothing was changed.");
        }
        List<String> lines = new ArrayList<>();
        lines.add(ReservationMessages.inMaintenance(node.name(), maintenance.get(), time::format));
        lines.add("It takes no new jobs or reservations, and its alerts are silenced. Running jobs continue.");
        new GpuHolders(node, time, true, _ -> Optional.empty())
                .describe(gpu ->
                        !node.availability(gpu).without(Reason.MAINTENANCE).isFree())
                .forEach(line -> lines.add("  " + line));
        lines.add("To end maintenance: corelink undrain");
        return String.join("\n", lines);
    }

    private static String json(NodeView node, TerminalTime time) {
        Optional<Maintenance> maintenance = node.maintenance(time.now());
        return JsonFields.toText(json -> json.text("id", node.id().value())
                .text("host", node.name())
                .flag("maintenance", maintenance.isPresent())
                .text("until", maintenance.flatMap(Maintenance::plannedEnd).orElse(null)));
    }
}
