package org.corelink.feature.alert.notify;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a channel shows names and texts of users as they are, without links, mentions and formats. An invisible word joiner separates
 * characters that belong together in a format.
 */
enum Markup {
    /** Mail and ntfy, which only recognise addresses. */
    NONE("(?!)"),
    /** Slack, with {@code mrkdwn} off. */
    SLACK("(?!)"),
    /** Mattermost and Rocket.Chat. They accept the messages of Slack, but format them as Markdown. */
    MARKDOWN("[\\\\*~`#]" + Markup.UNDERSCORE),
    DISCORD("[\\\\*~`#|]" + Markup.UNDERSCORE);

    private static final String JOINER = "\u2060";

    /** Inside a word, it is no format. */
    private static final String UNDERSCORE = "|(?<![\\p{L}\\p{N}])_|_(?![\\p{L}\\p{N}])";

    private static final Pattern ADDRESS = Pattern.compile("(?i)(?<=:)(?=//)|(?<=\\bwww)(?=\\.)|(?<=\\bmailto)(?=:)");

    /** Mentions, links, emojis, quotations and lists. */
    private static final Pattern FORMAT = Pattern.compile(
            "(?<=[@<])|(?<=])(?=\\()|(?<=:)(?=[\\w+-]*+:)(?![0-9A-Z_]*+:)|^(?=[>+-]|[0-9]++[.)])", Pattern.MULTILINE);

    private final Pattern escaped;

    Markup(String escaped) {
        this.escaped = Pattern.compile(escaped);
    }

    /** The text in this format. Links to {@code own}, the address of the console, remain links. */
    String format(String text, String own) {
        StringBuilder formatted = new StringBuilder();
        Matcher links = Pattern.compile(Pattern.quote(own) + "\\S*").matcher(text);
        int end = 0;
        while (links.find()) {
            formatted.append(format(text.substring(end, links.start()))).append(links.group());
            end = links.end();
        }
        return formatted.append(format(text.substring(end))).toString();
    }

    private String format(String text) {
        String plain = ADDRESS.matcher(text).replaceAll(JOINER);
        return switch (this) {
            case NONE -> plain;
            case SLACK -> plain.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
            case MARKDOWN, DISCORD ->
                escaped.matcher(FORMAT.matcher(plain).replaceAll(JOINER)).replaceAll("\\\\$0");
        };
    }
}
