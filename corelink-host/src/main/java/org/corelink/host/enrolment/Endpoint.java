package org.corelink.host.enrolment;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.shared.text.TypedText;

/**
 * The address of an invitation or a CA.
 *
 * @param host name or IP address
 * @param port TCP port
 */
public record Endpoint(String host, int port) {
    /** Default port of an invitation; the two ports before it are for gossip. */
    public static final int DEFAULT_PORT = 47_102;

    /** Default port on which a CA serves joined nodes. */
    public static final int CA_PORT = 47_103;

    private static final Pattern TEXT =
            Pattern.compile("(?:\\[([0-9a-fA-F:.]+)]|([A-Za-z0-9.-]{1,253}))(?::([0-9]{1,5}))?");
    private static final int MAX_PORT = 65_535;

    /** Parses {@code HOST}, {@code HOST:PORT} or {@code [IPV6]:PORT} of an invitation; empty if the text is invalid. */
    public static Optional<Endpoint> parse(String text) {
        return parse(text, DEFAULT_PORT);
    }

    public static Optional<Endpoint> parse(String text, int defaultPort) {
        Matcher parts = TEXT.matcher(TypedText.syntax(text));
        if (!parts.matches()) {
            return Optional.empty();
        }
        int port = parts.group(3) == null ? defaultPort : Integer.parseInt(parts.group(3));
        String host = parts.group(1) != null ? parts.group(1) : parts.group(2);
        return port == 0 || port > MAX_PORT ? Optional.empty() : Optional.of(new Endpoint(host, port));
    }

    /** The format of {@link #parse}. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
