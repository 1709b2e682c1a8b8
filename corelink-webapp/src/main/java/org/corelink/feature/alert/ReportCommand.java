package org.corelink.feature.alert;

import java.util.List;
import java.util.Optional;
import org.corelink.feature.alert.notify.AlertStatus.LastResponse;
import org.corelink.feature.alert.notify.Report;
import org.corelink.feature.alert.notify.ReportLine;
import org.corelink.node.label.Label;
import org.corelink.shared.text.TypedText;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** The command that adds, sends and removes monthly reports. */
record ReportCommand(AlertService alerts) {
    private static final Parameter ACTION = Parameter.required("action", "report, send or remove");
    private static final Parameter TO = Parameter.text("to", "recipients of the new report");
    private static final Parameter SERVER = Parameter.optional("server", "SMTP server as HOST:PORT");
    private static final Parameter LABEL =
            Parameter.optional("label", "limits the report to nodes with this label, such as team=vision");
    private static final Parameter PEOPLE = Parameter.flag("people", "includes usage by user");
    private static final Parameter LINE = Parameter.optional("line", "recipients of the report to send or remove");

    AdminCommand command() {
        return new AdminCommand(
                        "report",
                        Effect.CHANGES,
                        "Adds or removes a monthly usage report, or emails last month's report now.",
                        List.of(ACTION, TO, SERVER, LABEL, PEOPLE, LINE),
                        this::run)
                .onPage(Alerts.SETTINGS_PAGE);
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
                            ? "Nothing was changed. This report has since been removed or replaced."
                            : "Nothing was changed. Several reports have these recipients. Choose one under Admin >"
                                    + " Notifications.");
        }
        return action.equals("send")
                ? send(chosen.getFirst())
                : Alerts.edited(
                        alerts.edit(file -> file.withoutReport(reports.indexOf(chosen.getFirst())), null)
                                .map(problem -> "Nothing was changed: " + problem),
                        "Report removed.");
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
                "Report added. The first email goes out at the start of next month.");
    }

    private CommandResult send(Report report) {
        LastResponse answer = alerts.sendLastMonth(report);
        CommandResult result = answer.accepted()
                ? CommandResult.ok("Report sent to " + recipients(report) + " (" + answer.text() + ").")
                : CommandResult.failed("Couldn't send the report: " + answer.text());
        return result.audited(report.channel().label() + (answer.accepted() ? " accepted" : " failed"));
    }

    private static String recipients(Report report) {
        return String.join(", ", report.channel().arguments());
    }
}
