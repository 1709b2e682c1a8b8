package org.corelink.feature.alert.notify;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.feature.alert.notify.Notification.Source;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.corelink.shared.PrintableText;

/**
 * What a channel with a web address receives by POST, within the limits of its service.
 *
 * @param json the content
 */
public record WebRequest(URI address, String json) {
    /** Characters. Slack splits longer texts, Rocket.Chat refuses more than 5,000. */
    private static final int LONGEST_SLACK = 4_000;

    /** Characters. */
    private static final int LONGEST_DISCORD = 2_000;

    /** Bytes of the request. Teams documents 28 KB, but refuses some messages from 21 KB on. */
    private static final int LONGEST_TEAMS = 20_000;

    /** Bytes of the text. */
    private static final int LONGEST_NTFY = 4_096;

    /** Alerts in a request, so that it has less than 100 KB, the limit of many web frameworks. */
    static final int MOST_ALERTS = 100;

    /** Characters. Texts come from other nodes. */
    private static final int LONGEST_TEXT = 1_000;

    private static final int MAX_ADVICE = 800;

    private static final String SLACK_HOST = "hooks.slack";
    private static final int NTFY_HIGH = 4;
    private static final int NTFY_NORMAL = 3;
    private static final Duration LIFETIME = Duration.ofMinutes(5);

    private static final Set<String> CRITICAL = Set.of(BuiltInRules.DOWN, BuiltInRules.LOST);

    /** The request for a message; not for mail, commands and Alertmanager. */
    static WebRequest of(Channel channel, Notification message) {
        URI address = URI.create(channel.target());
        return switch (channel.type()) {
            case SLACK -> new WebRequest(address, slack(address, message));
            case DISCORD -> new WebRequest(address, discord(message));
            case TEAMS ->
                new WebRequest(address, teams(message.fitting(shorter -> bytes(teams(shorter)) <= LONGEST_TEAMS)));
            case NTFY ->
                ntfy(
                        address,
                        message.fitting(shorter -> bytes(lines(Markup.NONE, shorter.text(), shorter)) <= LONGEST_NTFY
                                && bytes(ntfy(address, shorter).json()) <= 2 * LONGEST_NTFY));
            case WEBHOOK -> new WebRequest(address, webhook(message));
            case ALERTMANAGER, MAIL, USER_MAIL, COMMAND -> throw new IllegalArgumentException(channel.label());
        };
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static String lines(Markup markup, String text, Notification message) {
        return markup.format(text, message.source().address());
    }

    /** Title and text, as long as the channel accepts. */
    private static String lines(Markup markup, Notification message, int longest) {
        Notification fitting = message.fitting(shorter -> lines(markup, shorter).length() <= longest);
        return lines(markup, fitting);
    }

    private static String lines(Markup markup, Notification message) {
        return lines(markup, message.title() + "\n" + message.text(), message);
    }

    private static String slack(URI address, Notification message) {
        Markup markup = address.getHost().startsWith(SLACK_HOST) ? Markup.SLACK : Markup.MARKDOWN;
        return JsonFields.toText(
                json -> json.text("text", lines(markup, message, LONGEST_SLACK)).flag("mrkdwn", false));
    }

    private static String discord(Notification message) {
        return JsonFields.toText(json -> json.text("content", lines(Markup.DISCORD, message, LONGEST_DISCORD))
                .object("allowed_mentions", mentions -> mentions.texts("parse", List.of())));
    }

    /** An Adaptive Card, which workflows accept. Its text runs have no markup. */
    private static String teams(Notification message) {
        List<String> lines = Stream.concat(
                        Stream.of(message.title()), message.text().lines())
                .toList();
        return JsonFields.toText(json -> json.text("type", "message")
                .objects(
                        "attachments",
                        List.of(lines),
                        (attachment, _) -> attachment
                                .text("contentType", "application/vnd.microsoft.card.adaptive")
                                .object(
                                        "content",
                                        card -> card.text("type", "AdaptiveCard")
                                                .text("version", "1.4")
                                                .objects(
                                                        "body",
                                                        lines,
                                                        (run, line) ->
                                                                textRun(run, line, line.equals(message.title()))))));
    }

    private static void textRun(JsonFields json, String line, boolean isTitle) {
        json.text("type", "RichTextBlock")
                .objects(
                        "inlines",
                        List.of(line),
                        (run, text) -> run.text("type", "TextRun")
                                .requiredText("text", text)
                                .text("weight", isTitle ? "bolder" : "default"));
    }

    /** As JSON to the server, because headers cannot hold every letter. */
    private static WebRequest ntfy(URI address, Notification message) {
        String whole = address.toString();
        int topic = address.getRawPath().lastIndexOf('/') + whole.indexOf(address.getRawPath(), "https://".length());
        String query = address.getRawQuery() == null ? "" : "?" + address.getRawQuery();
        String name = address.getPath().substring(address.getPath().lastIndexOf('/') + 1);
        return new WebRequest(
                URI.create(whole.substring(0, topic + 1) + query),
                JsonFields.toText(json -> json.text("topic", name)
                        .text("title", lines(Markup.NONE, message.title(), message))
                        .text("message", lines(Markup.NONE, message.text(), message))
                        .number("priority", message.isOver() ? NTFY_NORMAL : NTFY_HIGH)
                        .text("click", message.source().address() + "alerts")));
    }

    private static String webhook(Notification message) {
        List<Alert> alerts = message.blocks().stream()
                .flatMap(block -> block.alerts().stream())
                .toList();
        return JsonFields.toText(json -> json.text("title", message.title())
                .text("text", message.standaloneText())
                .text("cluster", message.source().cluster())
                .text("console", message.source().console())
                .objects("alerts", alerts, (fields, alert) -> alert(fields, alert, message.source())));
    }

    private static void alert(JsonFields json, Alert alert, Source source) {
        AlertSubject subject = alert.subject();
        json.text("rule", subject.rule())
                .text("state", EnumWords.of(alert.phase()))
                .text("node", subject.node() == null ? null : PrintableText.cut(alert.host(), LONGEST_TEXT))
                .text("id", subject.node())
                .number("gpu", subject.gpu())
                .requiredText("text", PrintableText.cut(alert.text(), LONGEST_TEXT))
                .text("since", alert.since())
                .text("url", source.page(alert));
    }

    /** The active alerts for Alertmanager. It drops them after five minutes without a repetition. */
    public static List<WebRequest> alertmanager(
            Channel channel, List<Alert> active, List<Alert> ended, Source source, Instant now) {
        URI address = URI.create(channel.target().replaceFirst("(?<!/)/++$", "") + "/api/v2/alerts");
        List<String> alerts = Stream.concat(
                        active.stream().map(alert -> alertmanager(alert, source, now.plus(LIFETIME))),
                        ended.stream().map(alert -> alertmanager(alert, source, now)))
                .toList();
        return IntStream.rangeClosed(0, Math.max(0, alerts.size() - 1) / MOST_ALERTS)
                .mapToObj(part -> alerts.stream()
                        .skip((long) part * MOST_ALERTS)
                        .limit(MOST_ALERTS)
                        .collect(Collectors.joining(",", "[", "]")))
                .map(json -> new WebRequest(address, json))
                .toList();
    }

    /** {@code host}, {@code gpu} and {@code severity} mean the same as in prometheus-rules.yml, where {@code node} is the id. */
    private static String alertmanager(Alert alert, Source source, Instant end) {
        String advice = String.join("\n", new AlertText(List.of(alert), null, ZoneOffset.UTC).advice());
        AlertSubject subject = alert.subject();
        return JsonFields.toText(json -> json.object(
                        "labels",
                        labels -> labels.text("alertname", subject.rule())
                                .text("cluster", source.cluster())
                                .text("node", subject.node() == null ? null : alert.host())
                                .text("host", subject.node() == null ? null : alert.host())
                                .text("id", subject.node())
                                .text("gpu", subject.gpu())
                                .text("severity", CRITICAL.contains(subject.rule()) ? "critical" : "warning"))
                .object(
                        "annotations",
                        texts -> texts.text("summary", alert.line())
                                .text("description", advice.isEmpty() ? null : PrintableText.cut(advice, MAX_ADVICE)))
                .text("startsAt", alert.since())
                .text("endsAt", end)
                .text("generatorURL", source.page(alert)));
    }
}
