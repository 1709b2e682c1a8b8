package org.corelink.feature.admin.users;

import java.io.StringWriter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.corelink.auth.LoginLinks;
import org.corelink.auth.LoginLinks.Created;
import org.corelink.auth.access.AccessRefusal;
import org.corelink.shared.PrintableText;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** The output of {@code corelink login}. */
final class LinkText {
    private static final JsonFactory JSON = new JsonFactory();
    private static final int MAX_NAME = 64;
    private static final int FIRST_UNPRIVILEGED_PORT = 1_024;

    private LinkText() {}

    /** What follows the first URL. */
    static String explanation(Created link, List<String> urls, int port) {
        StringBuilder text = new StringBuilder("For %s (%s), valid once, for %d minutes.\n"
                .formatted(
                        PrintableText.clean(link.user(), MAX_NAME),
                        link.role().roleName(),
                        LoginLinks.LIFETIME.toMinutes()));
        if (urls.size() > 1) {
            text.append("If your browser can't reach that host, use one of these instead:\n");
            urls.stream().skip(1).forEach(url -> text.append("  ").append(url).append('\n'));
        }
        text.append(
                port < FIRST_UNPRIVILEGED_PORT
                        ? "Over SSH, you can add -L 8443:localhost:%d and use localhost:8443 in the link.\n"
                                .formatted(port)
                        : "Over SSH, add -L %d:localhost:%d to use the localhost link.\n".formatted(port, port));
        return text.toString();
    }

    static String json(Created link, List<String> urls) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            json.writeStartObject();
            json.writeStringProperty("url", urls.getFirst());
            json.writeArrayPropertyStart("otherUrls");
            urls.stream().skip(1).forEach(json::writeString);
            json.writeEndArray();
            json.writeStringProperty("user", link.user());
            json.writeStringProperty("role", link.role().roleName());
            json.writeStringProperty(
                    "expires", link.expires().truncatedTo(ChronoUnit.SECONDS).toString());
            json.writeEndObject();
        }
        return text.append('\n').toString();
    }

    /** Why there is no link, and what to do. */
    static String refusal(AccessRefusal reason, LoginLinks.Requester requester) {
        String user = PrintableText.clean(requester.account(), MAX_NAME);
        String text = reason.describe(user);
        boolean rootCouldSignIn =
                requester.uid() == 0 && reason != AccessRefusal.TURNED_OFF && reason != AccessRefusal.RATE_LIMITED;
        return text
                + (rootCouldSignIn ? "\nTo sign in as root instead, run: sudo env -u SUDO_USER corelink login" : "");
    }
}
