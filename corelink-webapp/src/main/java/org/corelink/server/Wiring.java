package org.corelink.server;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.ServletRegistration;
import java.util.Optional;
import org.atmosphere.cpr.SessionSupport;
import org.corelink.auth.ConsoleCookies;
import org.corelink.auth.StepUp;
import org.corelink.auth.StepUp.StepUpServlet;
import org.corelink.gossip.NodeId;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.signin.LoginService;
import org.corelink.server.tomcat.CaCertificateServlet;
import org.corelink.shared.StartException;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.live.JobChannel;
import org.corelink.ui.live.LivePush;
import org.corelink.ui.live.LiveServlet;
import org.corelink.ui.live.LiveServlet.EndWithSession;
import org.corelink.ui.live.SnapshotServlet;
import org.corelink.ui.page.node.NodeAddress;

/**
 * Joins the application to its container: starts the {@link Console} with the application, ends it with it, and hands
 * its parts to servlets and pages.
 */
public final class Wiring implements ServletContextListener {
    private static final String CONSOLE = Console.class.getName();

    @Override
    public void contextInitialized(ServletContextEvent event) {
        ServletContext context = event.getServletContext();
        if (!(context.getAttribute(ServerContext.ATTRIBUTE) instanceof ServerContext handover)) {
            throw new IllegalStateException(
                    "This WAR only runs in CoreLink's embedded Tomcat. Start it with 'corelink serve' or 'corelink"
                            + " start'.");
        }
        try {
            start(context, handover);
        } catch (StartException e) {
            handover.onFailure(e);
        }
    }

    private static void start(ServletContext context, ServerContext handover) throws StartException {
        ServerConfig config = handover.config();
        LoginService login = handover.login();
        LiveServlet live = new LiveServlet(login.displays()::isValid);
        Console console = ConsoleParts.start(config, live, login);
        console.add(JobChannel.class, live);
        context.setAttribute(CONSOLE, console);
        ConsoleCookies.name(context, console.get(NodeId.class).value());
        handover.onStart(console.get(ConsoleGossip.class)::interfaces);
        ServletRegistration.Dynamic channel = context.addServlet("live", live);
        channel.addMapping(LiveServlet.PATH);
        channel.setAsyncSupported(true);
        channel.setLoadOnStartup(1);
        context.addServlet("snapshot", new SnapshotServlet(console.get(LivePush.class)))
                .addMapping("/live/snapshot");
        context.addServlet("nodes", new NodeAddress(() -> console.view().nodes()))
                .addMapping(NodeAddress.PATH);
        context.addServlet("ca", new CaCertificateServlet(config.caCertificate(), handover.connector()::caVersions))
                .addMapping("/ca.pem");
        ApiWiring.add(context, console, login);
        new AdministrationWiring(context, console, handover).add();
        context.addServlet("step-up", new StepUpServlet(console.get(StepUp.class)))
                .addMapping("/step-up");
        context.addListener(login.sessions());
        context.addListener(new EndWithSession(live::closeAllOf));
        context.addListener(SessionSupport.class);
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        console(event.getServletContext()).ifPresent(Console::close);
    }

    /** Empty if the application hasn't started. */
    static Optional<Console> console(ServletContext context) {
        return Optional.ofNullable((Console) context.getAttribute(CONSOLE));
    }

    /** Gives pages the console. */
    @ApplicationScoped
    static class Producer {
        private final ServletContext context;

        @Inject
        Producer(ServletContext context) {
            this.context = context;
        }

        @Produces
        Console console() {
            return (Console) context.getAttribute(CONSOLE);
        }
    }
}
