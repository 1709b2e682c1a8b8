package org.corelink.feature.model;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.fit.ContextLength;
import org.corelink.cluster.fit.FitAnswer;
import org.corelink.cluster.fit.ModelName;
import org.corelink.cluster.fit.ModelRoom;
import org.corelink.cluster.fit.ModelSize;
import org.corelink.cluster.fit.RoomReport;
import org.corelink.gossip.NodeId;
import org.corelink.node.reservation.Reservation;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.node.NodePage;
import org.jspecify.annotations.Nullable;

/** "Which node can run…" on the Models page. It only looks at the name: a visitor must not learn anything about this node's files. */
@Named
@RequestScoped
public class FitPage {
    private static final int MAX_ROWS = 10;

    private final String model;
    private final String context;
    private final @Nullable FitAnswer answer;

    @Inject
    public FitPage(Console console, HttpServletRequest request) throws InterruptedException {
        model = parameter(request, "fit");
        context = parameter(request, "context");
        ClusterView view = console.view();
        List<ModelSize> sizes = contextLength()
                .map(length -> ModelName.estimate(model).stream()
                        .map(size -> size.with(length))
                        .toList())
                .orElse(List.of());
        answer = sizes.isEmpty()
                ? null
                : FitAnswer.of(sizes, mib -> RoomReport.of(view, mib, true, request.getRemoteUser()));
    }

    private static String parameter(HttpServletRequest request, String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "").strip();
    }

    private Optional<ContextLength> contextLength() {
        return context.isEmpty() ? Optional.of(ContextLength.DEFAULT) : ContextLength.parse(context);
    }

    public String getModel() {
        return model;
    }

    public String getContext() {
        return context;
    }

    public boolean isContextInvalid() {
        return contextLength().isEmpty();
    }

    public boolean isPath() {
        return ModelName.isPath(model);
    }

    /** What is missing from the name; empty if nothing is. */
    public String getQuestion() {
        return model.isEmpty() || isPath() || !ModelName.estimate(model).isEmpty() ? "" : ModelName.question(model);
    }

    /** Null if there is no estimate. */
    public @Nullable FitAnswer getAnswer() {
        return answer;
    }

    public List<ModelRoom> getRooms() {
        return rooms().stream().limit(MAX_ROWS).toList();
    }

    /** The number of nodes with room that aren't listed. */
    public int getMore() {
        return Math.max(0, rooms().size() - MAX_ROWS);
    }

    public String address(ModelRoom room) {
        return NodePage.address(new NodeId(room.node()));
    }

    public String gpus(ModelRoom room) {
        return Reservation.names(room.gpus());
    }

    /** When the reservations end; empty if there is room now. */
    public String from(ModelRoom room) {
        return room.from() == null ? "" : Quantity.time(room.from());
    }

    private List<ModelRoom> rooms() {
        return answer == null ? List.of() : answer.report().rooms();
    }
}
