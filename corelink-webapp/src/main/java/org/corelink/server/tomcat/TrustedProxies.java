package org.corelink.server.tomcat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.catalina.Pipeline;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.util.NetMask;
import org.apache.catalina.valves.ValveBase;
import org.corelink.shared.text.AddressRange;

/**
 * Gives requests of trusted proxies the address of the browser, and the scheme, name and port that the browser uses. The same
 * headers of other clients have no effect.
 */
public final class TrustedProxies extends ValveBase {
    private static final String HTTPS = "https";
    private static final int HTTPS_PORT = 443;
    private static final int HTTP_PORT = 80;

    private final List<NetMask> proxies;
    private final RejectedRequests rejected = new RejectedRequests();

    private TrustedProxies(List<NetMask> proxies) {
        super(true);
        this.proxies = proxies;
    }

    public static void addTo(Pipeline pipeline, List<AddressRange> proxies) {
        if (!proxies.isEmpty()) {
            pipeline.addValve(new TrustedProxies(
                    proxies.stream().map(range -> new NetMask(range.toString())).toList()));
        }
    }

    private boolean isProxy(InetAddress address) {
        return proxies.stream().anyMatch(range -> range.matches(address));
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        try {
            if (isProxy(InetAddress.ofLiteral(request.getPeerAddr()))) {
                ForwardedRequest.of(name -> Collections.list(request.getHeaders(name)), this::isProxy)
                        .ifPresent(forwarded -> apply(request, forwarded));
            }
        } catch (IllegalArgumentException e) {
            rejected.log(
                    "the proxy " + request.getPeerAddr() + " sent invalid forwarding headers: " + e.getMessage(),
                    "Configure it to send the client's IP address in X-Forwarded-For and the host name in"
                            + " X-Forwarded-Host");
            response.sendError(Response.SC_BAD_REQUEST);
            return;
        }
        getNext().invoke(request, response);
    }

    private static void apply(Request request, ForwardedRequest forwarded) {
        // In the form of Java, as the addresses of direct clients.
        request.setRemoteAddr(forwarded.client().getHostAddress());
        request.setRemoteHost(forwarded.client().getHostAddress());
        forwarded.scheme().ifPresent(scheme -> {
            request.setSecure(scheme.equals(HTTPS));
            request.getCoyoteRequest().scheme().setString(scheme);
        });
        forwarded
                .host()
                .ifPresent(host -> request.getCoyoteRequest().serverName().setString(host));
        // Browsers leave out the usual port of the scheme.
        boolean isUsual = forwarded.host().isPresent() || forwarded.scheme().isPresent();
        Optional<Integer> usual = isUsual ? Optional.of(request.isSecure() ? HTTPS_PORT : HTTP_PORT) : Optional.empty();
        forwarded
                .port()
                .or(() -> usual)
                .ifPresent(port -> request.getCoyoteRequest().setServerPort(port));
    }
}
