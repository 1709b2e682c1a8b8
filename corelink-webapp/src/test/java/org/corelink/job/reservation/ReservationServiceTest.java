package org.corelink.job.reservation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.Mode;
import org.corelink.job.reservation.ReservationControl.Result;
import org.corelink.node.AllocationWatch;
import org.corelink.node.reservation.ReservationRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReservationServiceTest {
    private static final Map<String, Set<Role>> ROLES =
            Map.of("anna", Set.of(Role.VIEWER), "oscar", Set.of(Role.VIEWER, Role.OPERATOR));

    @TempDir
    Path data;

    private final List<AuditEvent> audit = new ArrayList<>();
    private final NodeView self = Views.node("ws7", 5, 90);
    private final ClusterView view = Views.view(1, self, Views.node("ws8", 5));

    private ReservationService service(Mode mode) {
        ReservationService service = new ReservationService(
                self.id(),
                data,
                new AllocationWatch(List.of(), List::of, () -> {}),
                user -> ROLES.getOrDefault(user, Set.of()),
                audit::add,
                () -> view,
                () -> mode,
                (_, _) -> Optional.empty(),
                () -> {});
        service.onNodes(List.of(Views.self(self)));
        return service;
    }

    private Result reserve(ReservationService service, String user) {
        return service.request(self.id(), Booking.now(new ReservationRequest(List.of(1), user, 60, "")), "10.1.2.3");
    }

    @Test
    void userNeedsARoleOnTheNodeOfTheGpu() {
        ReservationService service = service(Mode.SEALED);
        assertThat(reserve(service, "nobody"))
                .isEqualTo(new Result(
                        false,
                        "nobody has no CoreLink role on ws7. Reserving needs an account with a role on that node."));
        assertThat(reserve(service, "anna"))
                .matches(Result::isDone)
                .matches(result -> result.text().matches("GPU 1 on ws7 is reserved for you until [0-9T:-]+Z\\."));
        assertThat(reserve(service, "oscar").text()).startsWith("GPU 1 on ws7 is already reserved");
        assertThat(audit)
                .extracting(event -> event.user() + " " + event.details().get("result"))
                .containsExactly("nobody DENIED", "anna DONE", "oscar TAKEN");
    }

    @Test
    void operatorEndsTheReservationOfAnother() {
        ReservationService service = service(Mode.SEALED);
        reserve(service, "oscar");
        assertThat(service.request(self.id(), Booking.now(TypedRequest.toEnd("anna", "1")), "")
                        .text())
                .isEqualTo("Only the owner or an operator on ws7 can release this reservation.");
        reserve(service, "anna");
        assertThat(service.request(self.id(), Booking.now(TypedRequest.toEnd("oscar", "1")), "")
                        .text())
                .isEqualTo("Released GPU 1 on ws7.");
        assertThat(service.reading().reservations()).isEmpty();
    }

    @Test
    void nodeOfAnEarlierReleaseIsNotAskedForAFirmReservation() {
        Booking firm = new Booking(
                new ReservationRequest(List.of(0), "anna", 60, ""),
                Instant.now().plusSeconds(600),
                true);
        Result result = service(Mode.SEALED).request(view.nodes().getLast().id(), firm, "");
        assertThat(result.isDone()).isFalse();
        assertThat(result.text()).startsWith("ws8 doesn't offer firm reservations, so nothing was reserved.");
    }

    @Test
    void openClusterLeadsToTheConsoleOfTheNode() {
        NodeView other = view.nodes().getLast();
        assertThat(service(Mode.OPEN)
                        .request(other.id(), Booking.now(new ReservationRequest(List.of(0), "anna", 60, "")), "")
                        .text())
                .contains("need an encrypted cluster. Sign in to ws8 directly");
    }
}
