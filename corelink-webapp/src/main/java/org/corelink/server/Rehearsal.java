package org.corelink.server;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.corelink.auth.access.Role;
import org.corelink.server.config.ServerConfig;
import org.corelink.shared.StartException;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.tls.CaTrust;

/**
 * A training run of the console for the JVM's class cache. It starts the server, signs in, and opens every page, so
 * that later starts load these classes from the cache. It is safe: it has a single temporary account, accepts local
 * connections only, and refuses to start in a JVM that writes no cache.
 */
public final class Rehearsal implements AutoCloseable {
    private static final int PASSWORD_BYTES = 16;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** What a person's first minute asks for, and a program's. */
    private static final List<String> PATHS = List.of(
            "cluster.xhtml",
            "incidents",
            "about.xhtml",
            "live/snapshot",
            "api/v1/cluster",
            "metrics",
            "healthz",
            "assets/console.css");

    private final EmbeddedTomcat server;
    private final String password;
    private final HttpClient client;

    private Rehearsal(EmbeddedTomcat server, String password, HttpClient client) {
        this.server = server;
        this.password = password;
        this.client = client;
    }

    /**
     * Starts it.
     *
     * @param config {@link ServerConfig#caCertificate()} has issued the certificate, which is valid for localhost
     * @throws StartException as {@link EmbeddedTomcat#start} does; and in every JVM that was not started to make a cache
     */
    public static Rehearsal start(ServerConfig config) throws StartException {
        if (!ClassCache.isBeingMade()) {
            throw new StartException("This mode is only used during the build. To start CoreLink, run: corelink serve");
        }
        byte[] secret = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(secret);
        String password = HexFormat.of().formatHex(secret);
        try {
            HttpClient client = HttpClient.newBuilder()
                    .sslContext(CaTrust.in(config.caCertificate()))
                    .cookieHandler(new CookieManager())
                    .followRedirects(HttpClient.Redirect.NORMAL)
                    .connectTimeout(PATIENCE)
                    .build();
            EmbeddedTomcat server =
                    EmbeddedTomcat.start(config, _ -> new OneAccount(password), EmbeddedTomcat::limitToThisHost);
            return new Rehearsal(server, password, client);
        } catch (IOException | GeneralSecurityException e) {
            throw new StartException(
                    "The warm-up run can't trust " + config.caCertificate() + ": " + ErrorText.of(e), e);
        }
    }

    public int port() {
        return server.port();
    }

    /**
     * Signs in and looks at everything.
     *
     * @throws IOException if anything is answered otherwise than with 200
     */
    public void visit() throws IOException, InterruptedException {
        get("");
        require(request("j_security_check")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "j_username=" + Role.VIEWER.roleName() + "&j_password=" + password))
                .build());
        for (String path : PATHS) {
            get(path);
        }
    }

    private void get(String path) throws IOException, InterruptedException {
        require(request(path).build());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("https://localhost:" + port() + "/" + path))
                .header("Accept-Encoding", "gzip")
                .timeout(PATIENCE);
    }

    private void require(HttpRequest request) throws IOException, InterruptedException {
        int status =
                client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        if (status != 200) {
            throw new IOException(request.uri() + " returned HTTP " + status);
        }
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }

    /** What the JVM keeps of classes between its starts: {@code -XX:AOTCache}. */
    static final class ClassCache {
        private ClassCache() {}

        /** Whether this JVM was started to make one. */
        static boolean isBeingMade() {
            return isBeingMade(ManagementFactory.getRuntimeMXBean().getInputArguments());
        }

        static boolean isBeingMade(List<String> options) {
            return options.stream().anyMatch(option -> option.startsWith("-XX:AOTCacheOutput="));
        }

        /**
         * Whether the JVM ignores its class cache, because the cache is damaged or belongs to a different runtime or
         * class path.
         */
        static boolean isUnused() {
            return isUnused(
                    ManagementFactory.getRuntimeMXBean().getInputArguments(), System.getProperty("java.vm.info", ""));
        }

        /** The JVM reports its cache only in the last words of {@code java -version}: "mixed mode, sharing". */
        static boolean isUnused(List<String> options, String virtualMachine) {
            return options.stream().anyMatch(option -> option.startsWith("-XX:AOTCache="))
                    && !virtualMachine.contains("sharing");
        }
    }
}
