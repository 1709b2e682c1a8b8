package org.corelink.feature.alert;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.admin.AdminCommand;
import org.corelink.admin.AdminCommand.Arguments;
import org.corelink.admin.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.admin.AdminCommand.CommandResult;
import org.corelink.admin.AdminCommand.Effect;
import org.corelink.admin.AdminCommand.Parameter;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Row;
import org.corelink.feature.alert.AlertStatus.LastResponse;
import org.corelink.files.TypedText;
import org.corelink.files.TypedTime;
import org.corelink.search.Query;
import org.corelink.search.Query.QueryResult;
import org.corelink.search.QueryWords;
import org.corelink.search.SearchContext;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** The command for the forms of alerts. All actions but tests and silences change the text of the file of alerts. */
@Impure
record AlertCommand(AlertService alerts, Supplier<ClusterView> views) {
    private static final Parameter ACTION =
            Parameter.required("action", "silence, add, test, remove, send, wait, new-rule, delete-rule or save");
    private static final Parameter ALERT = Parameter.text("alert", "keys of alerts, or the name of their node");
    private static final Parameter UNTIL = Parameter.optional("until", "hour, tomorrow, end, or now");
    private static final Parameter TYPE = Parameter.optional("type", "of a new channel, such as mail");
    private static final Parameter TARGET = Parameter.secret("target", "its address");
    private static final Parameter SERVER = Parameter.optional("server", "its mail server");
    private static final Parameter USER = Parameter.optional("user", "account on that server");
    private static final Parameter PASSWORD = Parameter.secret("smtp-password", "of that account");
    private static final Parameter CHANNEL = Parameter.secret("channel", "its name on the page");
    private static final Parameter RULE = Parameter.optional("rule", "its name");
    private static final Parameter SENT = Parameter.optional("sent", "yes, or no");
    private static final Parameter DURATION = Parameter.optional("duration", "until a state is an alert");
    private static final Parameter SEARCH = Parameter.text("search", "of a new rule");
    private static final Parameter TEXT = Parameter.secret("text", "of the whole file");
    private static final Parameter VERSION = Parameter.optional("version", "of the file that the page has shown");

    private static final CommandResult CHANGED =
            CommandResult.failed("Nothing has changed, because this channel was removed or replaced meanwhile.");

    private static final String OTHER_VERSION =
            "Not saved, because the file has changed since you opened this text. Save"
                    + " again to replace the file, or load the page again to see it.";

    AdminCommand command() {
        return new AdminCommand(
                "alert",
                Effect.CHANGES,
                "Silences alerts, tests a channel, or changes channels and rules.",
                List.of(
                        ACTION, ALERT, UNTIL, TYPE, TARGET, SERVER, USER, PASSWORD, CHANNEL, RULE, SENT, DURATION,
                        SEARCH, TEXT, VERSION),
                this::run);
    }

    private CommandResult run(Arguments arguments) throws InvalidArgumentException {
        String rule = arguments.text(RULE);
        String duration = arguments.text(DURATION);
        boolean isSent = arguments.text(SENT).equals("yes");
        return switch (arguments.text(ACTION)) {
            case "silence" -> silence(arguments);
            case "add" -> add(arguments);
            case "test" ->
                channel(arguments).map(number -> test(number, arguments)).orElse(CHANGED);
            case "remove" -> channel(arguments).map(this::remove).orElse(CHANGED);
            case "send" ->
                edit(
                        file -> file.withSent(rule, isSent),
                        isSent ? "This is reported from now on." : "This is no longer reported.");
            case "wait" -> edit(file -> file.withDuration(rule, duration), "This is reported after " + duration + ".");
            case "new-rule" -> newRule(TypedText.field(arguments.text(SEARCH)), duration);
            case "delete-rule" -> edit(file -> file.withoutRule(rule), "The rule is deleted.");
            case "save" -> save(arguments.text(TEXT), arguments.text(VERSION));
            default -> throw new InvalidArgumentException("[action] must be " + ACTION.meaning());
        };
    }

    private CommandResult edit(UnaryOperator<AlertFileEdit> change, String success) {
        return Alerts.edited(alerts.edit(change, null), success);
    }

    /** The first error in a text of the file; empty if it is valid. */
    String problemOf(String text) {
        return problem(() -> alerts.check(text)).orElse("");
    }

    /** Saves the text, unless the file has changed since the page has shown it. */
    private CommandResult save(String text, String version) {
        Optional<String> problem = problem(() -> {
            if (!version.isEmpty()
                    && !version.equals(String.valueOf(alerts.text().hashCode()))) {
                throw new IllegalArgumentException(OTHER_VERSION);
            }
            alerts.save(text);
        });
        return Alerts.edited(problem, "The file is saved." + remarks());
    }

    /** Remarks on all rules of the file. */
    private String remarks() {
        return alerts.status().settings().rules().stream()
                .filter(rule -> AlertStatus.NONE.settings().rules().stream()
                        .noneMatch(usual -> usual.name().equals(rule.name())))
                .map(rule -> remarks(rule.meaning()))
                .collect(Collectors.joining());
    }

    /** Names the terms that no present node has, so that a rule with a mistake does not wait for ever; empty for none. */
    private String remarks(String search) {
        String remarks = Query.parse(search) instanceof QueryResult.Understood(Query query)
                ? new QueryWords(Row.of(views.get())).remarks(query)
                : "";
        return remarks.isEmpty() ? "" : " Check this: " + remarks + ".";
    }

    private List<Channel> channels() {
        return alerts.status().settings().channels();
    }

    /** The number of the channel with this hash or name; empty if there is none any more. */
    private Optional<Integer> channel(Arguments arguments) {
        List<Channel> channels = channels();
        List<String> labels = Channel.labels(channels);
        return IntStream.range(0, channels.size())
                .filter(number -> List.of(String.valueOf(channels.get(number).hash()), labels.get(number))
                        .contains(arguments.text(CHANNEL)))
                .boxed()
                .findFirst();
    }

    private CommandResult remove(int number) {
        String label = Channel.labels(channels()).get(number);
        CommandResult result = Alerts.edited(
                alerts.edit(file -> file.withoutChannel(number), null)
                        .map(problem -> "Nothing has changed: " + problem),
                "The channel is removed.");
        return result.done() ? result.audited(label + " removed") : result;
    }

    private CommandResult test(int number, Arguments arguments) {
        List<Channel> channels = channels();
        String label = Channel.labels(channels).get(number);
        LastResponse answer =
                alerts.test(channels.get(number), arguments.caller().user());
        CommandResult result = answer.accepted()
                ? CommandResult.ok(label + " has accepted the test message: " + answer.text())
                : CommandResult.failed(label + " has failed: " + answer.text());
        return result.audited(label + (answer.accepted() ? " accepted" : " failed"));
    }

    /** Adds a channel at the end, and tests it. */
    private CommandResult add(Arguments arguments) throws InvalidArgumentException {
        String type = arguments.text(TYPE);
        boolean isMail = type.endsWith("mail");
        MailPassword password = isMail ? password(arguments) : null;
        String line = type + " " + TypedText.field(arguments.text(TARGET))
                + (isMail ? " smtp=" + arguments.text(SERVER) : "")
                + (password == null ? "" : " user=\"" + arguments.text(USER) + "\" password-file=" + password.file());
        CommandResult added = Alerts.edited(alerts.edit(file -> file.with(line), password), "The channel is added.");
        if (!added.done()) {
            return added;
        }
        CommandResult test = test(channels().size() - 1, arguments);
        return CommandResult.ok(test.done() ? test.message() : added.message() + " " + test.message())
                .audited("saved, " + test.audit());
    }

    /** The password for the mail server; null if it needs none. */
    private static @Nullable MailPassword password(Arguments arguments) throws InvalidArgumentException {
        String user = arguments.text(USER);
        if (arguments.text(SERVER).isEmpty()) {
            throw new InvalidArgumentException("Mail needs a mail server, such as smtp.lab.example:587.");
        }
        if (user.isEmpty() != arguments.text(PASSWORD).isEmpty()) {
            throw new InvalidArgumentException("The mail server needs both user name and password, or none of them.");
        }
        if (user.contains("\"")) {
            throw new InvalidArgumentException(
                    "A user name with quotation marks can only be written into the file on the node.");
        }
        return user.isEmpty() ? null : MailPassword.of(arguments.text(PASSWORD));
    }

    /**
     * A search as the file accepts it: without "#", which begins a remark there, and with quotes around names. A word that is no name
     * now is probably a mistake, and the file refuses it.
     */
    private String inFile(String search) {
        return Query.parse(search) instanceof QueryResult.Understood(Query query)
                        && (search.indexOf('#') >= 0 || query.texts().anyMatch(this::isFound))
                ? query.quoting(this::isFound)
                : search;
    }

    private boolean isFound(String text) {
        return Query.parse(Query.quoted(text)) instanceof QueryResult.Understood(Query query)
                && Row.of(views.get()).stream().anyMatch(query.at(new SearchContext(System.nanoTime(), null)));
    }

    private CommandResult newRule(String search, String duration) {
        String name = AlertFileEdit.nameOf(search, alerts.status().settings().rules());
        return edit(
                file -> file.with(
                        "rule " + name + " " + inFile(search) + (duration.isEmpty() ? "" : " for " + duration)),
                "\"" + search + "\" is reported from now on, as " + name + "." + remarks(search));
    }

    private CommandResult silence(Arguments arguments) {
        Set<String> keys = Set.copyOf(List.of(arguments.text(ALERT).split(",", -1)));
        List<Alert> chosen = alerts.status().present().stream()
                .filter(alert -> keys.contains(alert.subject().key())
                        || (!alert.host().isEmpty() && keys.contains(alert.host())))
                .toList();
        if (chosen.isEmpty()) {
            return CommandResult.failed("The alert has ended already.");
        }
        String until = arguments.text(UNTIL);
        chosen.forEach(alert -> silence(alert, until, arguments.caller().zone()));
        return CommandResult.ok((chosen.size() == 1
                        ? chosen.getFirst().line() + " is "
                        : chosen.size() + " alerts are ")
                + switch (until) {
                    case "now" -> "reported again.";
                    case "tomorrow" -> "silent until tomorrow 9:00.";
                    case "end" -> "silent until " + (chosen.size() == 1 ? "it ends." : "they end.");
                    default -> "silent for an hour.";
                });
    }

    private void silence(Alert alert, String until, ZoneId zone) {
        switch (until) {
            case "now" -> alerts.endSilence(alert.subject());
            case "tomorrow" ->
                alerts.silenceUntil(
                        alert.subject(),
                        TypedTime.read("tomorrow", Instant.now(), zone.getRules())
                                .getFirst());
            default -> alerts.silence(alert.subject(), until.equals("end"));
        }
    }

    /** A step that may fail because of the text. */
    @FunctionalInterface
    private interface Attempt {
        void run() throws IOException;
    }

    /** The reason why it has failed; empty if it has not. */
    private static Optional<String> problem(Attempt attempt) {
        try {
            attempt.run();
            return Optional.empty();
        } catch (IllegalArgumentException | IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
