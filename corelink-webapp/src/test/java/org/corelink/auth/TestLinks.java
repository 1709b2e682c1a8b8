package org.corelink.auth;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.corelink.auth.LoginLinks.Created;
import org.corelink.auth.LoginLinks.Requester;
import org.corelink.server.ConsoleClient;
import org.corelink.server.TestingConsole;
import org.corelink.ui.context.Console;

/** Creates and redeems sign-in links of an in-process {@link TestingConsole}, without the local endpoint. */
public final class TestLinks {
    public static final Requester ROOT = new Requester(0, "root", Optional.empty(), false);

    /** The user ID of all made-up accounts. */
    private static final long UID = 20_000;

    private TestLinks() {}

    /** A made-up account that runs {@code corelink login}. */
    static Requester user(String name) {
        return new Requester(UID, name, Optional.empty(), false);
    }

    static Requester sudo(String name) {
        return new Requester(0, "root", Optional.of(name), false);
    }

    static Created create(TestingConsole server, Requester requester) throws InterruptedException {
        return create(server, requester, Instant.now());
    }

    public static Created create(TestingConsole server, Requester requester, Instant when) throws InterruptedException {
        Console console = (Console) server.application().getServletContext().getAttribute(Console.class.getName());
        return (Created) console.get(LoginLinks.class).create(requester, when);
    }

    /** Sends the form that the page's button sends. */
    public static HttpResponse<String> redeem(ConsoleClient client, String link, String user)
            throws IOException, InterruptedException {
        return client.post("login", Map.of("link", link, "confirm", user));
    }
}
