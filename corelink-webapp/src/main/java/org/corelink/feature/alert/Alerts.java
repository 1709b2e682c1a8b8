package org.corelink.feature.alert;

import jakarta.servlet.http.HttpServlet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.node.HostReading;
import org.corelink.shared.Impure;
import org.corelink.ui.Feature;
import org.corelink.ui.context.Console;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.CommandRunner;

/** Alerts, and the messages that channels and users get. */
@Impure
public final class Alerts implements Feature {
    static final String PAGE = "/alerts";
    static final String SETTINGS_PAGE = "/notifications";

    private final Console console;
    private final AlertService service;
    private final AlertCommand command;

    /** @param service is running */
    public Alerts(Console console, AlertService service) {
        this.console = console;
        this.service = console.add(AlertService.class, service);
        command = new AlertCommand(service, console::view);
    }

    @Override
    public List<AdminCommand> commands() {
        return List.of(command.command(), new ReportCommand(service).command());
    }

    /** The result of a change of the file. The audit log does not get the problem, which can quote the address of a channel. */
    static CommandResult edited(Optional<String> problem, String success) {
        return problem.map(reason -> CommandResult.failed(reason).audited("not valid"))
                .orElse(CommandResult.ok(success).audited("saved"));
    }

    @Override
    public Map<String, HttpServlet> servlets() {
        return Map.of(
                AlertForm.PATH,
                new AlertForm(command, console.get(CommandRunner.class)),
                PersonalServlet.PATH,
                new PersonalServlet(console));
    }

    @Override
    public HostReading published(HostReading host) {
        return host.with(service.reading());
    }

    @Override
    public void close() {
        service.close();
    }
}
