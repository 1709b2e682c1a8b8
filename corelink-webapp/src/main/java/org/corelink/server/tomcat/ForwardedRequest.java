package org.corelink.server.tomcat;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What reverse proxies report about the request of a browser, in {@code X-Forwarded-…} or in {@code Forwarded} (RFC 7239). Each proxy
 * adds its values at the end of a list, so the trusted ones are found from there.
 *
 * @param client address of the browser
 * @param scheme as the browser used it; empty if no proxy reports it, as the next ones
 * @param host name without a port
 * @param port 1 to 65535
 */
record ForwardedRequest(InetAddress client, Optional<String> scheme, Optional<String> host, Optional<Integer> port) {
    /** An address, with the port of the client as Azure and IIS write it, and in brackets if it is one of IPv6. */
    private static final Pattern NODE = Pattern.compile(
            "(?<four>(\\d{1,3}\\.){3}\\d{1,3})(:\\d+)?|\\[(?<six>[^\\]]+)](:\\d+)?|(?<plain>[^\\[\\]]*:[^\\[\\]]*:[^\\[\\]]*)");

    private static final Pattern HOST = Pattern.compile("(?<name>[\\w.-]+|\\[[\\p{XDigit}:.]+])(:(?<port>\\d{1,5}))?");

    private static final Pattern PAIR = Pattern.compile("(?:^|;)\\s*([\\w-]+)=(\"[^\"]*\"|[^;]*)");

    /**
     * Reads the headers; empty if there are none.
     *
     * @param headers the values of a header, one for each line; none if it is missing
     * @param isProxy whether an address is that of a trusted proxy
     * @throws IllegalArgumentException if a value is invalid; the message contains it
     */
    static Optional<ForwardedRequest> of(Function<String, List<String>> headers, Predicate<InetAddress> isProxy) {
        List<String> clients = list(headers, "X-Forwarded-For");
        if (!clients.isEmpty()) {
            return Optional.of(read(
                    clients,
                    list(headers, "X-Forwarded-Proto"),
                    list(headers, "X-Forwarded-Host"),
                    list(headers, "X-Forwarded-Port"),
                    isProxy));
        }
        List<String> hops = list(headers, "Forwarded");
        List<String> named =
                hops.stream().flatMap(hop -> value(hop, "for").stream()).toList();
        return named.isEmpty()
                ? Optional.empty()
                : Optional.of(read(named, values(hops, "proto"), values(hops, "host"), List.of(), isProxy));
    }

    private static ForwardedRequest read(
            List<String> clients,
            List<String> schemes,
            List<String> hosts,
            List<String> ports,
            Predicate<InetAddress> isProxy) {
        int first = clients.size() - 1;
        while (first > 0 && isProxy.test(address(clients.get(first)))) {
            first--;
        }
        int hops = clients.size() - 1 - first;
        Optional<Matcher> host = at(hosts, hops).map(ForwardedRequest::host);
        return new ForwardedRequest(
                address(clients.get(first)),
                at(schemes, hops).map(ForwardedRequest::scheme),
                host.map(found -> found.group("name")),
                host.flatMap(found -> Optional.ofNullable(found.group("port")))
                        .or(() -> at(ports, hops))
                        .map(ForwardedRequest::port));
    }

    /** The entry of the same proxy in a second header. One that replaces the header leaves a shorter list. */
    private static Optional<String> at(List<String> values, int hops) {
        return values.isEmpty() ? Optional.empty() : Optional.of(values.get(Math.max(0, values.size() - 1 - hops)));
    }

    /** Traefik reports WebSockets as wss. In nginx, the variable with this name is "on". */
    private static String scheme(String text) {
        String scheme = text.toLowerCase(Locale.ROOT);
        return scheme.equals("on") ? "https" : scheme.replaceFirst("^ws", "http");
    }

    private static InetAddress address(String text) {
        Matcher node = NODE.matcher(text);
        if (node.matches()) {
            String literal = Arrays.stream(new String[] {"four", "six", "plain"})
                    .map(node::group)
                    .filter(found -> found != null)
                    .collect(Collectors.joining())
                    // The interface of a link-local address exists on the proxy, not here.
                    .replaceFirst("%.*", "");
            try {
                return InetAddress.ofLiteral(literal);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("\"" + text + "\" is not a valid client IP address", e);
            }
        }
        throw new IllegalArgumentException("\"" + text + "\" is not a valid client IP address");
    }

    private static Matcher host(String text) {
        Matcher host = HOST.matcher(text);
        if (!host.matches()) {
            throw new IllegalArgumentException("\"" + text + "\" is not a valid host name");
        }
        return host;
    }

    private static int port(String text) {
        if (!text.matches("\\d{1,5}") || Integer.parseInt(text) < 1 || Integer.parseInt(text) > 65_535) {
            throw new IllegalArgumentException("\"" + text + "\" is not a valid port");
        }
        return Integer.parseInt(text);
    }

    private static List<String> list(Function<String, List<String>> headers, String name) {
        return headers.apply(name).stream()
                .flatMap(line -> Arrays.stream(line.split(",")))
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    private static List<String> values(List<String> hops, String name) {
        return hops.stream().flatMap(hop -> value(hop, name).stream()).toList();
    }

    /** A value of one element of {@code Forwarded}, without its quotes. */
    private static Optional<String> value(String hop, String name) {
        return PAIR.matcher(hop)
                .results()
                .filter(pair -> pair.group(1).equalsIgnoreCase(name))
                .map(pair -> pair.group(2).strip().replaceAll("^\"|\"$", ""))
                .findFirst();
    }
}
