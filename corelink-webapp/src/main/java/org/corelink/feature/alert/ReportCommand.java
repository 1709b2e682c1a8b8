package org.corelink.feature.alert;

import java.util.List;
import java.util.Optional;
import org.corelink.admin.AdminCommand;
import org.corelink.admin.AdminCommand.Arguments;
import org.corelink.admin.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.admin.AdminCommand.CommandResult;
import org.corelink.admin.AdminCommand.Effect;
import org.corelink.admin.AdminCommand.Parameter;
import org.corelink.feature.alert.AlertStatus.LastResponse;
import org.corelink.files.TypedText;
import org.corelink.node.label.Label;

/** The command that adds, sends and removes monthly reports. */
record ReportCommand(AlertService alerts) {
    private static final Parameter ACTION = Parameter.required("action", "report, send or remove");
    private static final Parameter TO = Parameter.text("to", "mail addresses of a new report");
    private static final Parameter SERVER = Parameter.optional("server", "its mail server");
    private static final Parameter LABEL = Parameter.optional("label", "of its nodes, such as team=vision");
    private static final Parameter PEOPLE = Parameter.flag("people", "names the users");
    private static final Parameter LINE = Parameter.optional("line", "mail addresses of the report to send or remove");

    AdminCommand command() {
        return new AdminCommand(
                        "report",
                        Effect.CHANGES,
                        "Adds a monthly report by mail, sends that of the last month, or removes it.",
                        List.of(ACTION, TO, SERVER, LABEL, PEOPLE, LINE),
                        this::run)
                .onPage(Alerts.PAGE);
    }

    private CommandResult run(Arguments arguments) throws InvalidArgumentException {
        String action = arguments.required(ACTION.name());
        if (action.equals("report")) {
            return add(arguments);
        }
        if (!action.equals("send") && !action.equals("remove")) {
            throw new InvalidArgumentException("[action] must be " + ACTION.meaning());
        }
        List<Report> reports = alerts.status().settings().reports();
        List<Report> chosen = reports.stream()
                .filter(report -> List.of(String.valueOf(report.hash()), recipients(report))
                        .contains(arguments.text(LINE)))
                .distinct()
                .toList();
        if (chosen.size() != 1) {
            return CommandResult.failed(
                    chosen.isEmpty()
                            ? "Nothing has changed, because this report was removed or replaced meanwhile."
                            : "Nothing has changed, because several reports have these addresses. Use the page"
                                    + " Alerts.");
        }
        return action.equals("send")
                ? send(chosen.getFirst())
                : Alerts.edited(
                        alerts.edit(file -> file.withoutReport(reports.indexOf(chosen.getFirst())), null)
                                .map(problem -> "Nothing has changed: " + problem),
                        "The report is removed.");
    }

    private CommandResult add(Arguments arguments) {
        String words = TypedText.field(arguments.text(TO))
                + arguments.get(SERVER.name()).map(server -> " smtp=" + server).orElse("");
        Optional<String> label = arguments.get(LABEL.name());
        boolean hasPeople = arguments.get(PEOPLE.name()).isPresent();
        return Alerts.edited(
                alerts.edit(
                        file -> file.with(
                                ReportLine.write(words, label.map(Label::parse).orElse(null), hasPeople)),
                        null),
                "The report is added. Its first mail comes after the end of this month.");
    }

    private CommandResult send(Report report) {
        LastResponse answer = alerts.sendLastMonth(report);
        CommandResult result = answer.accepted()
                ? CommandResult.ok("The report is sent to " + recipients(report) + ": " + answer.text())
                : CommandResult.failed("The report is not sent: " + answer.text());
        return result.audited(report.channel().label() + (answer.accepted() ? " accepted" : " failed"));
    }

    private static String recipients(Report report) {
        return String.join(", ", report.channel().arguments());
    }
}
