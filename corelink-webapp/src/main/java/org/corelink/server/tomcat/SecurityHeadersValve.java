package org.corelink.server.tomcat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.corelink.server.config.BrowserAccess;

/**
 * Sets the security headers of every response. This is a valve because filters do not see responses of the
 * authenticator or the container.
 */
public final class SecurityHeadersValve extends ValveBase {
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "same-origin",
            "Cross-Origin-Opener-Policy",
            "same-origin",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Permissions-Policy",
            "camera=(), geolocation=(), microphone=()",
            "Cache-Control",
            "no-store");

    private static final List<String> OF_PROXIES =
            List.of("X-Forwarded-For", "X-Forwarded-Proto", "X-Forwarded-Host", "Forwarded", "Via");

    private final Optional<Duration> hsts;

    /** @param hsts as in {@link BrowserAccess} */
    public SecurityHeadersValve(Optional<Duration> hsts) {
        super(true);
        this.hsts = hsts;
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        HEADERS.forEach(response::setHeader);
        boolean isProxied = OF_PROXIES.stream().anyMatch(name -> request.getHeader(name) != null);
        transportSecurity(hsts, isProxied).ifPresent(value -> response.setHeader("Strict-Transport-Security", value));
        getNext().invoke(request, response);
    }

    /**
     * The header {@code Strict-Transport-Security}. Browsers apply it to all ports of the name, so that programs beside the console
     * would not open by HTTP any more. Therefore the default ends such a rule. The name of a proxy belongs to the proxy.
     */
    static Optional<String> transportSecurity(Optional<Duration> hsts, boolean isProxied) {
        return hsts.or(() -> isProxied ? Optional.empty() : Optional.of(Duration.ZERO))
                .map(time -> "max-age=" + time.toSeconds());
    }
}
