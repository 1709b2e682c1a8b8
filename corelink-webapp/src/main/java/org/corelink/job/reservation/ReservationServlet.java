package org.corelink.job.reservation;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneRules;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.corelink.auth.FormServlet;
import org.corelink.auth.Permission;
import org.corelink.auth.Permission.Verdict;
import org.corelink.auth.access.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.gossip.NodeId;
import org.corelink.job.reservation.ReservationControl.Result;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonFields;
import org.corelink.shared.text.CommandStyle;
import org.corelink.shared.text.TypedDuration;
import org.corelink.shared.text.TypedTime;
import org.corelink.ui.page.ReaderZone;
import org.corelink.ui.page.node.NodePage;

/** Takes the forms on the page of a node that reserve GPUs and end reservations. It leads back to that page. */
@Impure
public final class ReservationServlet extends FormServlet {
    public static final String PATH = "/reserve";

    private static final long serialVersionUID = 1L;

    private final transient ReservationControl reservations;
    private final transient Permission permission;
    private final transient Supplier<ClusterView> view;
    private final transient CommandStyle style;

    public ReservationServlet(
            ReservationControl reservations, Permission permission, Supplier<ClusterView> view, CommandStyle style) {
        this.style = style;
        this.view = view;
        this.reservations = reservations;
        this.permission = permission;
    }

    @Override
    protected boolean isComplete(HttpServletRequest request) {
        return NodeId.isValid(text(request, "node"));
    }

    @Override
    protected void serve(HttpServletRequest request, HttpServletResponse response, HttpSession session)
            throws IOException, InterruptedException {
        if (permission.ask(request, Role.VIEWER) != Verdict.GRANTED) {
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
            return;
        }
        if ("read".equals(request.getParameter("action"))) {
            write(response, reading(request));
            return;
        }
        NodeId id = new NodeId(text(request, "node"));
        Result result = result(request, id);
        if ("application/json".equals(request.getHeader("Accept"))) {
            answerJson(request, response, id, result);
            return;
        }
        if ("text/plain".equals(request.getHeader("Accept"))) {
            answer(response, result, new ReaderZone(request));
            return;
        }
        session.setAttribute(ReservationForm.RESULT, result.text());
        redirect(request, response, "/" + NodePage.address(id) + "#reservations");
    }

    /** For reserve.js, which stays on its page, and shows the commands to use the GPUs. */
    private void answerJson(HttpServletRequest request, HttpServletResponse response, NodeId id, Result result)
            throws IOException {
        Optional<String> commands = view.get()
                .node(id)
                .filter(node -> result.isDone() && !node.state().simulated())
                .map(node -> HeldGpus.shellCommand(
                        node,
                        TypedRequest.toEnd(request.getRemoteUser(), String.join(",", request.getParameterValues("gpu")))
                                .gpus()));
        response.setStatus(result.isDone() ? HttpServletResponse.SC_OK : HttpServletResponse.SC_CONFLICT);
        response.setContentType("application/json;charset=UTF-8");
        response.getWriter()
                .write(JsonFields.toText(json -> json.text("text", new ReaderZone(request).localise(result.text()))
                        .text("commands", commands.map(style::apply).orElse(null))));
    }

    private static void answer(HttpServletResponse response, Result result, ReaderZone zone) throws IOException {
        response.setStatus(result.isDone() ? HttpServletResponse.SC_OK : HttpServletResponse.SC_CONFLICT);
        write(response, Objects.requireNonNull(zone.localise(result.text())));
    }

    private static void write(HttpServletResponse response, String text) throws IOException {
        response.setContentType("text/plain;charset=UTF-8");
        response.getWriter().write(text);
    }

    /** What the typed end means, before anything is reserved: {@code Until Fri 25 Dec 18:00}. */
    private static String reading(HttpServletRequest request) {
        Instant now = Instant.now();
        ZoneRules zone = ReaderZone.of(request).getRules();
        try {
            TypedPeriod period = TypedPeriod.read(text(request, "until"), now, zone);
            // Refuses a period that is too short or too long.
            TypedRequest.parse(request.getRemoteUser(), "0", period, "", now);
            Instant start = Objects.requireNonNullElse(period.start(), now);
            Instant end = period.end().from(start);
            return (period.start() == null ? "Until " : "From " + time(start, now, zone) + " until ")
                    + time(end, now, zone) + ", "
                    + TypedDuration.text(Duration.ofMinutes(period.end().minutes(start)));
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }

    private static String time(Instant time, Instant now, ZoneRules zone) {
        return TypedTime.text(time.truncatedTo(ChronoUnit.MINUTES), now, zone);
    }

    private Result result(HttpServletRequest request, NodeId node) {
        String user = Objects.requireNonNullElse(request.getRemoteUser(), "");
        String[] chosen = request.getParameterValues("gpu");
        if (chosen == null) {
            return new Result(false, "Choose at least one GPU.");
        }
        String gpus = String.join(",", chosen);
        try {
            boolean isEnd = "end".equals(request.getParameter("action"));
            Booking booking = isEnd ? end(request, user, gpus) : booking(request, user, gpus);
            return reservations.request(node, booking, request.getRemoteAddr());
        } catch (IllegalArgumentException e) {
            return new Result(false, e.getMessage() + ".");
        }
    }

    private static Booking end(HttpServletRequest request, String user, String gpus) {
        String start = text(request, "from");
        return new Booking(TypedRequest.toEnd(user, gpus), start.isEmpty() ? null : TypedRequest.start(start));
    }

    /** The form has the end of the reservation; former ones have its length. */
    private static Booking booking(HttpServletRequest request, String user, String gpus) {
        String until = request.getParameter("until");
        String purpose = text(request, "purpose");
        if (until == null) {
            return Booking.now(TypedRequest.parse(user, gpus, text(request, "minutes"), purpose));
        }
        Instant now = Instant.now();
        ZoneRules zone = ReaderZone.of(request).getRules();
        return TypedRequest.parse(user, gpus, TypedPeriod.read(until, now, zone), purpose, now)
                .withFirm(request.getParameter("firm") != null);
    }
}
