package org.corelink.host.terminal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.corelink.ui.table.Listing;
import org.corelink.ui.terminal.LocalReply;

/** Reads the API through the local endpoint, which needs neither TLS nor a password. */
public record LocalConsoleClient(LocalClient local) implements ConsoleClient {
    /** The local command that answers API requests. */
    public static final String COMMAND = "api";

    /** The local endpoint has refused or failed. The message is complete. */
    static final class LocalException extends IOException {
        private static final long serialVersionUID = 1L;

        LocalException(String message) {
            super(message);
        }
    }

    @Override
    public Response get(String path, Map<String, String> query, String authorization)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(path));
        query.forEach((name, value) -> arguments.add(name + "=" + value));
        LocalReply reply = local.call(COMMAND, arguments);
        String[] parts = reply.output().split("\n", 2);
        if (reply.exitCode() != 0 || parts.length < 2 || !parts[0].matches("[0-9]{3}")) {
            throw new LocalException(reply.error().isEmpty() ? "CoreLink sent an invalid response." : reply.error());
        }
        return new Response(Integer.parseInt(parts[0]), parts[1].stripTrailing().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String listingPath() {
        return Listing.PATH;
    }

    @Override
    public void close() {
        // Each request has its own connection.
    }
}
