package org.corelink.feature.admin.users;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The host names for a sign-in link. The server can't know how a browser reaches it, so it offers several, all of which it accepts.
 *
 * @param node the node's name
 * @param path the path prefix of the web UI; empty for none
 * @param publicNames the values of {@code --public-name}
 * @param behindProxy whether a reverse proxy serves the public names, presumably on port 443
 * @param certificateNames the names in the certificate of {@code --certificate}
 */
public record LinkHosts(
        String node, String path, List<String> publicNames, boolean behindProxy, Set<String> certificateNames) {
    private static final int HTTPS = 443;

    /** Excludes wildcards, and the underscores that node names can have but URLs can't. */
    private static final Pattern HOST_NAME = Pattern.compile("[a-z0-9][a-z0-9.-]*+");

    public LinkHosts {
        node = node.toLowerCase(Locale.ROOT);
        publicNames = List.copyOf(publicNames);
        certificateNames = Set.copyOf(certificateNames);
    }

    /**
     * The base URLs without a trailing slash, starting with the one that is most likely to work. The last one is {@code localhost}, unless
     * that is a public name.
     *
     * @param isNameUsable whether the node's name has an IP address and is in its default certificate
     * @param ssh the address of this node that the user's SSH client connected to
     * @param lan this node's main address
     */
    List<String> urls(int port, boolean isNameUsable, Optional<InetAddress> ssh, Optional<InetAddress> lan) {
        Set<String> urls = new LinkedHashSet<>();
        publicNames.stream()
                .filter(HOST_NAME.asMatchPredicate())
                .forEach(name -> urls.add(url(name, behindProxy ? HTTPS : port)));
        certificateNames.stream()
                .filter(HOST_NAME.asMatchPredicate())
                .min(Comparator.comparing((String name) -> !name.startsWith(node + "."))
                        .thenComparing(Comparator.naturalOrder()))
                .ifPresent(name -> urls.add(url(name, port)));
        ssh.flatMap(LinkHosts::host).ifPresent(host -> urls.add(url(host, port)));
        if (isNameUsable && HOST_NAME.matcher(node).matches() && !node.equals("localhost")) {
            urls.add(url(node, port));
        }
        lan.flatMap(LinkHosts::host).ifPresent(host -> urls.add(url(host, port)));
        urls.add(localUrl(port));
        return List.copyOf(urls);
    }

    String localUrl(int port) {
        return url("localhost", port);
    }

    private static Optional<String> host(InetAddress address) {
        if (address.isLoopbackAddress() || address.isLinkLocalAddress() || address.isAnyLocalAddress()) {
            return Optional.empty();
        }
        String text = address.getHostAddress();
        return Optional.of(address instanceof Inet6Address ? "[" + text + "]" : text);
    }

    private String url(String host, int port) {
        return "https://" + host + (port == HTTPS ? "" : ":" + port) + path;
    }
}
