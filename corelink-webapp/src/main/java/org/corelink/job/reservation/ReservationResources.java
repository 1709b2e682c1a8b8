package org.corelink.job.reservation;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.job.reservation.ReservationControl.Result;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.JsonFields;
import org.corelink.ui.api.ApiResponse;
import org.corelink.ui.api.ApiResponse.Problem;
import org.corelink.ui.api.ReservationJson;
import org.corelink.ui.api.Route;
import org.corelink.ui.api.Route.Call;
import org.corelink.ui.api.Snapshot;

/** Lists reserved GPUs, reserves GPUs, and ends reservations. */
public record ReservationResources(ReservationControl reservations) {
    private static final String PATH = "/api/v1/reservations";
    private static final List<String> JSON = List.of(ApiResponse.JSON);

    public List<Route> routes() {
        return List.of(
                Route.ofView(PATH, ReservationResources::all),
                new Route(
                        Set.of("POST"),
                        PATH,
                        Set.of("node", "gpus", "minutes", "until", "purpose", "firm"),
                        JSON,
                        call -> {
                            String purpose = call.parameter("purpose").orElse("");
                            return request(
                                    call,
                                    (user, gpus) ->
                                            booking(call, user, gpus, purpose).withFirm(isFirm(call)));
                        }),
                new Route(
                        Set.of("DELETE"),
                        PATH,
                        Set.of("node", "gpus", "from"),
                        JSON,
                        call -> request(
                                call,
                                (user, gpus) -> new Booking(
                                        TypedRequest.toEnd(user, gpus),
                                        call.parameter("from")
                                                .map(TypedRequest::start)
                                                .orElse(null)))));
    }

    /** Times are in the time zone of this console. */
    private static Booking booking(Call call, String user, String gpus, String purpose) {
        Instant now = call.snapshot().time();
        ZoneRules zone = ZoneId.systemDefault().getRules();
        return call.parameter("until")
                .map(until -> TypedRequest.parse(user, gpus, TypedPeriod.read(until, now, zone), purpose, now))
                .orElseGet(() -> Booking.now(
                        TypedRequest.parse(user, gpus, call.parameter("minutes").orElse(""), purpose)));
    }

    private static boolean isFirm(Call call) {
        String text = call.parameter("firm").orElse("false");
        if (!text.matches("true|false")) {
            throw new IllegalArgumentException("firm must be true or false");
        }
        return text.equals("true");
    }

    @FunctionalInterface
    private interface Reader {
        Booking read(String user, String gpus);
    }

    private ApiResponse request(Call call, Reader reader) {
        String user = call.request().user();
        if (user == null || !call.request().hasPassword()) {
            return Problem.FORBIDDEN.answer(
                    "Changing reservations needs a user name and password (HTTP Basic authentication). API tokens and"
                            + " sessions are read-only.");
        }
        String asked = call.parameter("node").orElse("");
        Optional<NodeView> node = find(call.snapshot().view().nodes(), asked);
        if (node.isEmpty()) {
            return Problem.UNKNOWN_NODE.answer(
                    "Unknown node \"" + asked + "\". Set the node parameter to a node name or ID.");
        }
        Booking booking =
                Call.read(() -> reader.read(user, call.parameter("gpus").orElse("")));
        Result result =
                reservations.request(node.get().id(), booking, call.request().address());
        return result.isDone()
                ? call.answer(JsonFields.document(json -> {
                    json.text("detail", result.text());
                    if (!booking.request().isEnd()) {
                        Instant start =
                                booking.start() == null ? call.snapshot().time() : booking.start();
                        Duration length = Duration.ofMinutes(booking.request().minutes());
                        json.text("end", Quantity.time(start.plus(length)));
                    }
                }))
                : Problem.NOT_POSSIBLE.answer(result.text());
    }

    /** A node by its id, or by its name if no other node has that name. */
    private static Optional<NodeView> find(List<NodeView> nodes, String asked) {
        return Stream.concat(
                        nodes.stream().filter(node -> node.id().value().equals(asked)),
                        nodes.stream().filter(node -> node.name().equals(asked) && !node.nameTaken()))
                .findFirst();
    }

    private static byte[] all(Snapshot snapshot) {
        ClusterView view = snapshot.view();
        List<Listed> all = view.nodes().stream()
                .flatMap(node -> node.state().host().reservations().reservations().stream()
                        .map(reservation -> new Listed(node, reservation)))
                .toList();
        return JsonFields.document(json -> json.number("revision", view.revision())
                .objects("reservations", all, (fields, listed) -> {
                    fields.text("id", listed.node.id().value())
                            .text("host", listed.node.name())
                            .numbers("gpus", listed.reservation.gpus());
                    ReservationJson.write(fields, listed.reservation);
                })
                .objects("planned", planned(view), ReservationResources::write));
    }

    private static List<Planned> planned(ClusterView view) {
        return view.nodes().stream()
                .flatMap(node -> PlanReading.of(node.state()).plans().stream().map(plan -> new Planned(node, plan)))
                .toList();
    }

    private static void write(JsonFields json, Planned planned) {
        Plan plan = planned.plan;
        json.text("id", planned.node.id().value())
                .text("host", planned.node.name())
                .numbers("gpus", plan.gpus())
                .text("user", plan.user())
                .text("from", plan.start())
                .text("until", plan.end())
                .text("purpose", plan.purpose())
                .flag("firm", plan.isFirm());
    }

    private record Planned(NodeView node, Plan plan) {}

    private record Listed(NodeView node, Reservation reservation) {}
}
