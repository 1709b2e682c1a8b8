package org.corelink.host.machine;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import org.corelink.server.config.ConsolePath;
import org.corelink.shared.Impure;
import org.corelink.shared.tls.CaTrust;

/** Asks a TCP port whether it is that of a console. */
@Impure
final class ConsolePort {
    private static final Duration CONNECTION_TIME = Duration.ofSeconds(3);

    /** A host whose processors are busy with computations needs several seconds for a handshake. */
    private static final Duration RESPONSE_TIME = Duration.ofSeconds(10);

    private ConsolePort() {}

    static PortAnswer ask(InetAddress host, int port) throws InterruptedException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), (int) CONNECTION_TIME.toMillis());
        } catch (ConnectException e) {
            return PortAnswer.CLOSED;
        } catch (IOException e) {
            return PortAnswer.NONE;
        }
        return answer(host, port);
    }

    /** Every release names itself when it asks for a password. */
    private static PortAnswer answer(InetAddress host, int port) throws InterruptedException {
        URI address = URI.create("https://" + host.getHostAddress() + ":" + port + "/api/v1/events");
        try (HttpClient http = HttpClient.newBuilder()
                .sslContext(CaTrust.any())
                .connectTimeout(RESPONSE_TIME)
                .build()) {
            HttpResponse<Void> response = send(http, address);
            Optional<URI> redirection = ConsolePath.redirection(
                    address, response.statusCode(), response.headers().firstValue("Location"));
            if (redirection.isPresent()) {
                response = send(http, redirection.get());
            }
            return response.headers().allValues("WWW-Authenticate").stream()
                            .anyMatch(offer -> offer.contains("realm=\"CoreLink\""))
                    ? PortAnswer.CONSOLE
                    : PortAnswer.OTHER_PROGRAM;
        } catch (HttpTimeoutException e) {
            return PortAnswer.SLOW;
        } catch (IOException e) {
            return PortAnswer.OTHER_PROGRAM;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime has no TLS", e);
        }
    }

    private static HttpResponse<Void> send(HttpClient http, URI address) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(address).timeout(RESPONSE_TIME).build(), BodyHandlers.discarding());
    }
}
