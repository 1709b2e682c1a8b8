package org.corelink.ui.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import org.corelink.auth.access.Role;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.Mode;
import org.corelink.shared.text.CommandStyle;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.context.Menu;

/** What stands on every page. */
@Named
@RequestScoped
public class PageFrame {
    private static final String MANAGER = "/manager";

    private final Console console;
    private final ConsoleFacts facts;
    private final HttpServletRequest request;
    private final boolean single;

    @Inject
    public PageFrame(Console console, HttpServletRequest request) {
        this.console = console;
        facts = console.get(ConsoleFacts.class);
        this.request = request;
        single = console.view().isSingle();
    }

    /** What the addresses of the pages' scripts, styles and icons begin with. */
    public String getAssets() {
        return request.getContextPath() + Assets.tagged(request.getServletContext());
    }

    /** The pages of features in the menu. */
    public List<Menu.Entry> getMenu() {
        return console.get(Menu.class).shown();
    }

    /** A command, or a text with commands, as it's typed on this node. */
    public String command(String text) {
        CommandStyle style = console.get(CommandStyle.class);
        return (request.getRemoteUser() == null ? style.withoutPath() : style).apply(text);
    }

    public String getSiteName() {
        return facts.siteName();
    }

    /** Whether the cluster consists of the node that serves the page. */
    public boolean isSingle() {
        return single;
    }

    /** Name of the node that serves the page. */
    public String getNode() {
        return facts.node();
    }

    /** Name of the cluster's certificate authority. */
    public String getAuthority() {
        return facts.authority();
    }

    /** SHA-256 of the CA's certificate, as colon-separated hexadecimal. */
    public String getCaFingerprint() {
        return facts.caFingerprint();
    }

    public String getVersion() {
        return facts.version();
    }

    /** The mode of gossip for the message bundle: {@code "open"}, {@code "mixed"}, {@code "sealed"}. */
    public String getMode() {
        return facts.mode().word();
    }

    /** Whether nodes are shown that nobody vouches for. */
    public boolean isUnauthenticated() {
        return facts.mode() == Mode.OPEN || console.view().nodes().stream().anyMatch(NodeView::unverified);
    }

    /** Whether the page is for a display on a wall: without anything to click. */
    public boolean isKiosk() {
        return request.getParameter("kiosk") != null;
    }

    /** Whether the person may administer, and there is something to administer with. */
    public boolean isManager() {
        return request.isUserInRole(Role.ADMIN.roleName())
                && request.getServletContext().getServletRegistrations().values().stream()
                        .anyMatch(servlet -> servlet.getMappings().stream().anyMatch(path -> path.startsWith(MANAGER)));
    }
}
