package org.corelink.host.terminal;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.corelink.host.terminal.ConsoleClient.Response;
import org.corelink.server.config.ConsolePath;
import org.corelink.shared.Impure;
import org.corelink.shared.tls.CaTrust;

/** A client for a console on this host. */
@Impure
public final class HttpsConsoleClient implements ConsoleClient {
    /** A host whose processors are busy with computations needs several seconds. */
    private static final Duration REQUEST_TIME = Duration.ofSeconds(15);

    private static final Duration CHECK_TIME = Duration.ofSeconds(3);
    private static final int SERVER_ERROR = 500;

    private final HttpClient http;
    private final int port;
    private final Duration timeout;

    private HttpsConsoleClient(SSLContext tls, int port, Duration timeout) {
        this.http =
                HttpClient.newBuilder().sslContext(tls).connectTimeout(timeout).build();
        this.port = port;
        this.timeout = timeout;
    }

    /**
     * A client that only accepts a certificate of this CA; sends nothing yet.
     *
     * @throws IOException if the CA certificate cannot be read
     */
    public static ConsoleClient of(int port, Path caCertificate) throws IOException {
        return of(port, caCertificate, REQUEST_TIME);
    }

    private static ConsoleClient of(int port, Path caCertificate, Duration timeout) throws IOException {
        try {
            return new HttpsConsoleClient(CaTrust.in(caCertificate), port, timeout);
        } catch (GeneralSecurityException e) {
            throw new IOException("the CA certificate cannot be used: " + caCertificate, e);
        }
    }

    /** A client that accepts any certificate, because the owner of a local port is verified by different means. */
    public static ConsoleClient ofAny(int port) {
        try {
            return new HttpsConsoleClient(CaTrust.any(), port, REQUEST_TIME);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime has no TLS", e);
        }
    }

    /** Whether a console with a certificate of this CA responds, and not with a server error. */
    public static boolean isServed(int port, Path caCertificate) {
        try (ConsoleClient client = of(port, caCertificate, CHECK_TIME)) {
            return client.get("/", Map.of(), "").status() < SERVER_ERROR;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public Response get(String path, Map<String, String> query, String authorization)
            throws IOException, InterruptedException {
        // Not by name: a certificate of the site, which is for browsers, can include localhost.
        URI address = URI.create("https://127.0.0.1:" + port + path + encoded(query));
        HttpResponse<byte[]> response = send(address, authorization);
        Optional<URI> redirection = ConsolePath.redirection(
                address, response.statusCode(), response.headers().firstValue("Location"));
        if (redirection.isPresent()) {
            response = send(redirection.get(), authorization);
        }
        return new Response(response.statusCode(), response.body());
    }

    private HttpResponse<byte[]> send(URI address, String authorization) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(address).timeout(timeout);
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        try {
            return http.send(request.build(), BodyHandlers.ofByteArray());
        } catch (HttpTimeoutException e) {
            throw new LateResponseException(e);
        }
    }

    private static String encoded(Map<String, String> query) {
        return query.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&", query.isEmpty() ? "" : "?", ""));
    }

    @Override
    public void close() {
        // Not close(), which would wait for a pending response.
        http.shutdownNow();
    }
}
