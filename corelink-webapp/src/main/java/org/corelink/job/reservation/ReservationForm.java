package org.corelink.job.reservation;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.corelink.auth.FormToken;
import org.corelink.auth.PersonRequest;
import org.corelink.auth.access.Role;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.node.NodeMetric;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.ReaderZone;
import org.corelink.ui.page.node.NodeAddress;

/** The reservations of a node, the forms that reserve GPUs and end reservations, and the result of the last one. */
@Named
@RequestScoped
public class ReservationForm {
    /** Attribute of a session with what came of a form, in words. */
    public static final String RESULT = ReservationForm.class.getName();

    /** Times that a click enters. */
    private static final List<UsualEnd> ENDS = List.of(
            new UsualEnd("2 hours", "2 h"),
            new UsualEnd("tonight until 22:00", "tonight"),
            new UsualEnd("overnight until 8:00", "overnight"),
            new UsualEnd("Friday", "Friday"),
            new UsualEnd("tomorrow from 9:00 to 18:00", "tomorrow 9:00-18:00"));

    /** The text of a button, and the time that it enters. */
    public record UsualEnd(String label, String time) {}

    private final HttpServletRequest request;

    /** The node of the page; empty on other pages. */
    private final Optional<NodeView> node;

    @Inject
    public ReservationForm(Console console, HttpServletRequest request) {
        this.request = request;
        String asked = NodeAddress.asked(request);
        node = console.view().nodes().stream()
                .filter(each -> each.id().value().equals(asked))
                .findFirst();
    }

    public List<ReservationLine> getReservations() {
        return node.map(ReservationLine::of).orElse(List.of());
    }

    /** Users of these commands; empty if the node does not publish them. */
    public String getWaitingUsers() {
        return node.map(known -> String.join(", ", PlanReading.of(known.state()).waiting()))
                .orElse("");
    }

    /** Number of commands that wait for GPUs of this node; empty for none. */
    public String getWaiting() {
        return node.map(known -> known.state().value(NodeMetric.WAITING))
                .filter(waiting -> waiting > 0)
                .map(waiting -> Quantity.count(waiting.longValue()))
                .orElse("");
    }

    public String getToken() {
        return FormToken.forPage(request.getSession());
    }

    public List<UsualEnd> getEnds() {
        return ENDS;
    }

    /** Longest purpose, in characters. */
    public int getLongestPurpose() {
        return Reservation.MAX_PURPOSE;
    }

    /** Whether the person can end a reservation; its node decides again. */
    public boolean canEnd(ReservationLine line) {
        return !line.job()
                && (line.user().equals(request.getRemoteUser()) || request.isUserInRole(Role.OPERATOR.roleName()));
    }

    /** What came of the last form since this was last asked; empty for nothing. Instants are in the reader's zone. */
    public String takeResult() {
        Object result = PersonRequest.take(request, RESULT);
        return result == null ? "" : Objects.requireNonNull(new ReaderZone(request).localise(result.toString()));
    }
}
