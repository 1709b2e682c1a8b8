package org.corelink.feature.model;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.corelink.feature.model.EngineApi.Answer;
import org.corelink.feature.model.ModelHost.Request;
import org.corelink.shared.Impure;
import org.corelink.shared.tls.CaTrust;

/** Sends requests to model servers on this node, without a proxy, redirections or keys. */
@Impure
final class ServerClient {
    /** Time for a whole answer. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The metrics of vLLM have some 100 kB. */
    static final int MOST_BYTES = 1 << 20;

    /** The tags of DNS names and IP addresses in RFC 5280. */
    private static final Set<Object> HOST_TAGS = Set.of(2, 7);

    private static final int MAX_NAMES = 8;

    private static final System.Logger LOG = System.getLogger(ServerClient.class.getName());

    private ServerClient() {}

    /** The answer of a server; empty if there is none in time, or if it is too long. */
    static Optional<Answer> send(Request request) throws InterruptedException {
        // A client keeps its connections, and each open connection occupies a thread of llama.cpp.
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(TIMEOUT);
        HttpClient client = (request.isTls() ? builder.sslContext(anyCertificate()) : builder).build();
        HttpRequest.Builder http = HttpRequest.newBuilder(uri(request));
        if (!request.json().isEmpty()) {
            http.header("Content-Type", "application/json").POST(BodyPublishers.ofString(request.json()));
        }
        CompletableFuture<HttpResponse<byte[]>> response =
                client.sendAsync(http.build(), BodyHandlers.limiting(BodyHandlers.ofByteArray(), MOST_BYTES));
        try {
            HttpResponse<byte[]> answer = response.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.of(new Answer(
                    answer.statusCode(),
                    new String(answer.body(), StandardCharsets.UTF_8),
                    answer.sslSession().map(ServerClient::certifiedNames).orElse(List.of())));
        } catch (TimeoutException | ExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "A model server is not responding", e);
            return Optional.empty();
        } finally {
            // Also ends an answer that still arrives.
            client.shutdownNow();
        }
    }

    /** The kernel has already identified the socket, the connection doesn't leave the node, and requests contain no secret. */
    private static SSLContext anyCertificate() {
        try {
            return CaTrust.any();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has TLS", e);
        }
    }

    /** The first host names and IP addresses that the server's certificate is valid for. */
    private static List<String> certifiedNames(SSLSession session) {
        try {
            return Stream.ofNullable(((X509Certificate) session.getPeerCertificates()[0]).getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> HOST_TAGS.contains(name.getFirst()))
                    .map(name -> String.valueOf(name.get(1)))
                    .limit(MAX_NAMES)
                    .toList();
        } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
            return List.of();
        }
    }

    private static URI uri(Request request) {
        InetSocketAddress socket = request.socket();
        InetAddress bound = socket.getAddress();
        String host = bound.isAnyLocalAddress() ? "127.0.0.1" : OwnAddresses.inUrl(bound);
        return URI.create((request.isTls() ? "https://" : "http://") + host + ":" + socket.getPort() + request.path());
    }
}
