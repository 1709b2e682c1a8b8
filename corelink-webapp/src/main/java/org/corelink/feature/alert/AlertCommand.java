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
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.cluster.search.QueryWords;
import org.corelink.cluster.search.SearchContext;
import org.corelink.feature.alert.AlertList.Item;
import org.corelink.feature.alert.notify.AlertFileEdit;
import org.corelink.feature.alert.notify.AlertStatus.LastResponse;
import org.corelink.feature.alert.notify.Channel;
import org.corelink.feature.alert.notify.MailPassword;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.shared.Impure;
import org.corelink.shared.text.TypedText;
import org.corelink.shared.text.TypedTime;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;
import org.jspecify.annotations.Nullable;

/** The command for the forms of alerts. All actions but tests and silences change the text of the file of alerts. */
@Impure
record AlertCommand(AlertService alerts, Supplier<ClusterView> views) {
    private static final Parameter ACTION =
            Parameter.required("action", "silence, add, test, remove, send, wait, new-rule, delete-rule or save");
    private static final Parameter ALERT = Parameter.text("alert", "alert keys, or a node name for all of its alerts");
    private static final Parameter UNTIL =
            Parameter.optional("until", "hour, tomorrow, end (until resolved), or now (unsilence)");
    private static final Parameter TYPE = Parameter.optional("type", "type of the new channel, such as mail or slack");
    private static final Parameter TARGET = Parameter.secret("target", "URL or email address of the new channel");
    private static final Parameter SERVER = Parameter.optional("server", "SMTP server as HOST:PORT");
    private static final Parameter USER = Parameter.optional("user", "SMTP user name");
    private static final Parameter PASSWORD = Parameter.secret("smtp-password", "SMTP password");
    private static final Parameter CHANNEL =
            Parameter.secret("channel", "channel name, as shown under Admin > Notifications");
    private static final Parameter RULE = Parameter.optional("rule", "rule name");
    private static final Parameter SENT = Parameter.optional("sent", "whether the rule sends notifications: yes or no");
    private static final Parameter DURATION =
            Parameter.optional("duration", "how long the condition must last before a notification is sent");
    private static final Parameter SEARCH = Parameter.text("search", "search that defines the new rule");
    private static final Parameter TEXT = Parameter.secret("text", "new content of the alerts file");
    private static final Parameter VERSION =
            Parameter.optional("version", "version of the alerts file that was edited");

    private static final CommandResult CHANGED =
            CommandResult.failed("Nothing was changed. This channel has since been removed or replaced.");

    private static final String OTHER_VERSION =
            "Not saved. The file has changed since you opened it. Save again to overwrite it, or reload the page to"
                    + " see the changes.";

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
                        isSent ? "Notifications are on for " + rule + "." : "Notifications are off for " + rule + ".");
            case "wait" ->
                edit(
                        file -> file.withDuration(rule, duration),
                        "The rule " + rule + " now notifies after " + duration + ".");
            case "new-rule" -> newRule(TypedText.field(arguments.text(SEARCH)), duration);
            case "delete-rule" -> edit(file -> file.withoutRule(rule), "Rule deleted.");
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
        return Alerts.edited(problem, "File saved." + remarks());
    }

    /** Remarks on all rules of the file. */
    private String remarks() {
        return alerts.status().settings().rules().stream()
                .filter(rule -> !BuiltInRules.has(rule.name()))
                .map(rule -> remarks(rule.meaning()))
                .collect(Collectors.joining());
    }

    /** Names the terms that no present node has, so that a rule with a mistake does not wait for ever; empty for none. */
    private String remarks(String search) {
        String remarks = Query.parse(search) instanceof QueryResult.Understood(Query query)
                ? new QueryWords(Row.of(views.get())).remarks(query)
                : "";
        return remarks.isEmpty() ? "" : " Note: " + remarks + ".";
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
                        .map(problem -> "Nothing was changed: " + problem),
                "Channel removed.");
        return result.done() ? result.audited(label + " removed") : result;
    }

    private CommandResult test(int number, Arguments arguments) {
        List<Channel> channels = channels();
        String label = Channel.labels(channels).get(number);
        LastResponse answer =
                alerts.test(channels.get(number), arguments.caller().user());
        CommandResult result = answer.accepted()
                ? CommandResult.ok("Test notification sent to " + label + " ("
                        + answer.text().strip() + ").")
                : CommandResult.failed("Couldn't send a test notification to " + label + ": " + answer.text());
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
        CommandResult added = Alerts.edited(alerts.edit(file -> file.with(line), password), "Channel added.");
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
            throw new InvalidArgumentException("Enter an SMTP server, such as smtp.lab.example:587.");
        }
        if (user.isEmpty() != arguments.text(PASSWORD).isEmpty()) {
            throw new InvalidArgumentException("Enter both the SMTP user name and the password, or neither.");
        }
        if (user.contains("\"")) {
            throw new InvalidArgumentException(
                    "This form doesn't accept quotation marks in the user name. Edit the alerts file on the node"
                            + " instead.");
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
                "Added the rule " + name + " for \"" + search + "\"." + remarks(search));
    }

    private CommandResult silence(Arguments arguments) {
        Set<String> keys = Set.copyOf(List.of(arguments.text(ALERT).split(",", -1)));
        String until = arguments.text(UNTIL);
        List<Item> found = alerts.list().items().stream()
                .filter(item -> keys.contains(item.node().name())
                        || item.subjects().stream().anyMatch(subject -> keys.contains(subject.key())))
                .toList();
        if (found.isEmpty()) {
            return CommandResult.failed("This alert is already resolved.");
        }
        // Only a rule notices the end, so without one the silence would also hide the next occurrence.
        List<Item> chosen = found.stream()
                .filter(item -> !until.equals("end") || !item.alerts().isEmpty())
                .toList();
        if (chosen.isEmpty()) {
            return CommandResult.failed("This alert can only be silenced for an hour or until tomorrow.");
        }
        // The name of a node doesn't silence an outage of many nodes.
        List<AlertSubject> subjects = chosen.stream()
                .flatMap(item -> item.subjects().stream())
                .filter(subject -> subject.node() != null || keys.contains(subject.key()))
                .distinct()
                .toList();
        if (subjects.isEmpty()) {
            return CommandResult.failed("This node is part of a larger outage. Silence that on the Alerts page.");
        }
        silence(subjects, until, arguments.caller().zone());
        String what =
                chosen.size() == 1 ? "the alert on " + chosen.getFirst().node().name() : chosen.size() + " alerts";
        return CommandResult.ok(
                switch (until) {
                    case "now" -> "Unsilenced " + what + ".";
                    case "tomorrow" -> "Silenced " + what + " until 9:00 tomorrow.";
                    case "end" -> "Silenced " + what + " until resolved.";
                    default -> "Silenced " + what + " for 1 hour.";
                });
    }

    private void silence(List<AlertSubject> subjects, String until, ZoneId zone) {
        switch (until) {
            case "now" -> alerts.endSilence(subjects);
            case "tomorrow" ->
                alerts.silenceUntil(
                        subjects,
                        TypedTime.read("tomorrow", Instant.now(), zone.getRules())
                                .getFirst());
            default -> alerts.silence(subjects, until.equals("end"));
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
