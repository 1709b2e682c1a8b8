package org.corelink.server;

import jakarta.servlet.ServletContext;
import java.util.List;
import java.util.function.Predicate;
import org.corelink.auth.SessionGuard;
import org.corelink.auth.SignedInSession;
import org.corelink.auth.StepUp;
import org.corelink.feature.admin.ConnectorControl;
import org.corelink.feature.admin.ConsoleCommands;
import org.corelink.feature.admin.Eviction;
import org.corelink.feature.admin.HtmlServlet;
import org.corelink.feature.admin.ProcessControl;
import org.corelink.feature.admin.SessionControl;
import org.corelink.feature.admin.StatusServlet;
import org.corelink.feature.admin.TextServlet;
import org.corelink.feature.admin.nodes.ClusterCa;
import org.corelink.server.signin.LoginService;
import org.corelink.ui.context.Console;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.CommandForm;
import org.corelink.ui.manager.CommandRunner;

/** Joins the manager to the container, and the forms of pages. */
final class AdministrationWiring {
    private final ServletContext context;
    private final Console console;
    private final LoginService login;
    private final CommandRunner runner;

    AdministrationWiring(ServletContext context, Console console, ServerContext handover) {
        this.context = context;
        this.console = console;
        login = handover.login();
        console.add(Eviction.class, handover.ca());
        console.add(ClusterCa.class, handover.ca());
        console.add(SessionControl.class, new Sessions(login.sessions()));
        console.add(ProcessControl.class, new ServerProcessControl());
        console.add(ConnectorControl.class, handover.connector());
        login.addTo(console);
        runner = new CommandRunner(
                ConsoleCommands.of(console, console.get(Features.class).commands()),
                login.permission(),
                console.get(StepUp.class),
                login.audit());
        console.add(CommandRunner.class, runner);
    }

    /** Adds all servlets. */
    void add() {
        context.addServlet("manager-text", new TextServlet(runner)).addMapping("/manager/text/*");
        context.addServlet("manager-html", new HtmlServlet(runner)).addMapping("/manager/html/*");
        context.addServlet("manager-status", new StatusServlet(runner, console)).addMapping("/manager/status");
        for (AdminCommand command : runner.commands()) {
            if (command.page() != null) {
                context.addServlet(command.name(), new CommandForm(command, runner))
                        .addMapping(command.form());
            }
        }
        console.get(Features.class)
                .servlets()
                .forEach((path, servlet) -> context.addServlet(path, servlet).addMapping(path));
    }

    /** The sessions, on the clock that they are measured by. */
    private record Sessions(SessionGuard guard) implements SessionControl {
        @Override
        public List<SignedInSession> list() {
            return guard.list();
        }

        @Override
        public int end(Predicate<SignedInSession> which, String reason) {
            return guard.end(which, reason);
        }

        @Override
        public long nowNanos() {
            return System.nanoTime();
        }
    }
}
