package org.corelink.ui.page.node;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.corelink.cluster.NodeView;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** The readable address of the page of a node: {@code /nodes/ws7}. An id also works, and is used where names are not unique. */
@Impure
public final class NodeAddress extends HttpServlet {
    /** All such addresses. */
    public static final String PATH = "/nodes/*";

    private static final long serialVersionUID = 1L;
    private static final String VIEW = "/machine.xhtml";
    private static final String NODE = "corelink.node";

    /** Needs no escapes in an address. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    private final transient Supplier<List<NodeView>> nodes;

    /** Addresses of these nodes. */
    public NodeAddress(Supplier<List<NodeView>> nodes) {
        this.nodes = nodes;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        String path = request.getPathInfo();
        String asked = path == null ? "" : path.substring(1);
        request.setAttribute(
                NODE, find(nodes.get(), asked).map(node -> node.id().value()).orElse(asked));
        request.getRequestDispatcher(VIEW).forward(request, response);
    }

    /** The id of the node that a request for its page asks for; null if it names none. */
    public static @Nullable String asked(HttpServletRequest request) {
        return request.getAttribute(NODE) instanceof String id ? id : request.getParameter("id");
    }

    /** The address of a node among others, below the context path. */
    public static String of(NodeView node, Collection<NodeView> others) {
        boolean isNamed = PLAIN.matcher(node.name()).matches()
                && find(others, node.name())
                        .filter(found -> found.id().equals(node.id()))
                        .isPresent();
        return isNamed ? "nodes/" + node.name() : NodePage.address(node.id());
    }

    /** The node with this id, or with this name; of several with a name, one that is alive. */
    private static Optional<NodeView> find(Collection<NodeView> nodes, String asked) {
        return nodes.stream()
                .filter(node -> node.id().value().equals(asked))
                .findFirst()
                .or(() -> nodes.stream()
                        .filter(node -> node.name().equals(asked))
                        .min(Comparator.comparing(node -> !node.isAlive())));
    }
}
