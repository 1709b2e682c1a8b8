package org.corelink.feature.alert.notify;

import java.io.IOException;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.corelink.shared.Impure;
import org.corelink.shared.text.AddressRange;
import org.jspecify.annotations.Nullable;

/** The proxy for outgoing requests, from {@code https_proxy}, {@code http_proxy}, {@code all_proxy} and {@code no_proxy} as in curl. */
@Impure
public final class WebProxy extends ProxySelector {
    private static final System.Logger LOG = System.getLogger(WebProxy.class.getName());
    private static final int USUAL_PORT = 1080;

    /** Invalid ranges that are in the log already. */
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    static {
        allowPasswords();
    }

    private final URI proxy;

    private WebProxy(URI proxy) {
        this.proxy = proxy;
    }

    /**
     * Lets Java send a password to a proxy for https, which it does not do by default. It reads this once, at the first request of any
     * part of the console.
     */
    public static void allowPasswords() {
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    /**
     * The proxy for an address; empty for a direct connection.
     *
     * @param environment of the console
     * @throws IOException if the variable is invalid; the message names it
     */
    static Optional<WebProxy> of(URI address, Map<String, String> environment) throws IOException {
        String variable = address.getScheme().toLowerCase(Locale.ROOT) + "_proxy";
        for (String name : List.of(variable, "all_proxy")) {
            String value = variable(name, environment);
            if (!value.isEmpty()) {
                return isExcepted(address, variable("no_proxy", environment))
                        ? Optional.empty()
                        : Optional.of(new WebProxy(proxy(name, value)));
            }
        }
        return Optional.empty();
    }

    /** The value of a variable in lower or upper case. */
    private static String variable(String name, Map<String, String> environment) {
        return Stream.of(name, name.toUpperCase(Locale.ROOT))
                .map(each -> environment.getOrDefault(each, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static URI proxy(String variable, String value) throws IOException {
        try {
            URI proxy = URI.create(value.contains("://") ? value : "http://" + value);
            if ("http".equalsIgnoreCase(proxy.getScheme()) && proxy.getHost() != null) {
                return proxy;
            }
        } catch (IllegalArgumentException _) {
            // The message below must not contain the password.
        }
        throw new IOException(variable + " isn't a valid proxy URL. Example: http://proxy.lab.example:3128");
    }

    /** Whether {@code no_proxy} has the host, its domain or its network. This host itself needs no proxy. */
    private static boolean isExcepted(URI address, String exceptions) {
        String host = address.getHost().toLowerCase(Locale.ROOT).replaceAll("^\\[|]$|\\.$", "");
        InetAddress ip = literal(host);
        return host.equals("localhost")
                || (ip != null && ip.isLoopbackAddress())
                || Arrays.stream(exceptions.toLowerCase(Locale.ROOT).split("[,\\s]+"))
                        .map(each -> each.replaceFirst("^\\*?\\.", "").replaceFirst("(?<=^[^:]{1,255}):[0-9]+$", ""))
                        .filter(each -> !each.isEmpty())
                        .anyMatch(each -> each.equals("*")
                                || host.equals(each)
                                || (ip == null ? host.endsWith("." + each) : isIn(ip, each)));
    }

    private static @Nullable InetAddress literal(String host) {
        try {
            return InetAddress.ofLiteral(host);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    /** Whether a network such as {@code 10.0.0.0/8} has the address. An invalid range has no addresses. */
    private static boolean isIn(InetAddress ip, String network) {
        String range = network.replaceAll("[\\[\\]]", "");
        try {
            return range.contains("/") ? AddressRange.read(range).contains(ip) : ip.equals(literal(range));
        } catch (IllegalArgumentException e) {
            if (REPORTED.add(range)) {
                LOG.log(System.Logger.Level.WARNING, "Ignoring an invalid range in no_proxy: {0}", e.getMessage());
            }
            return false;
        }
    }

    /** Sends the password of the address, if it has one. */
    Optional<Authenticator> authenticator() {
        String user = proxy.getRawUserInfo();
        if (user == null) {
            return Optional.empty();
        }
        String[] parts = user.split(":", 2);
        PasswordAuthentication password = new PasswordAuthentication(
                decoded(parts[0]), decoded(parts.length == 1 ? "" : parts[1]).toCharArray());
        return Optional.of(new Authenticator() {
            @Override
            protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                return getRequestorType() == RequestorType.PROXY ? password : null;
            }
        });
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** Its host and port, for messages. */
    String name() {
        return proxy.getHost() + ":" + port();
    }

    private int port() {
        return proxy.getPort() < 0 ? USUAL_PORT : proxy.getPort();
    }

    @Override
    public List<Proxy> select(URI address) {
        return List.of(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.getHost(), port())));
    }

    @Override
    public void connectFailed(URI address, SocketAddress server, IOException failure) {
        // The request fails with the same cause.
    }
}
