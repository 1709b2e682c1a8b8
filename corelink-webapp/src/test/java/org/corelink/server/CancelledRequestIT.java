package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;
import java.util.zip.GZIPInputStream;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.corelink.testing.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A browser that leaves a page cancels its requests. The next page loads its files on the same connection of HTTP/2. */
class CancelledRequestIT {
    private static final String PASSWORD = MadeUpAccounts.PASSWORD;
    private static final String CONNECTION = "Connection-Id";

    private static HeldAnswers answers;
    private static TestingConsole server;

    /** Names the connection. Of a text, it sends the headers at once, and the rest when the test says so. */
    private static final class HeldAnswers extends ValveBase {
        final BlockingQueue<Thread> writers = new LinkedBlockingQueue<>();
        final Semaphore goOn = new Semaphore(0);
        final CompletableFuture<Boolean> floodEnded = new CompletableFuture<>();

        HeldAnswers() {
            super(true);
        }

        @Override
        public void invoke(Request request, Response response) throws IOException, ServletException {
            response.setHeader(CONNECTION, request.getServletConnection().getConnectionId());
            if (request.getParameter("flood") != null) {
                response.flushBuffer();
                floodEnded.join();
            } else if (request.getParameter("bytes") == null) {
                getNext().invoke(request, response);
            } else {
                sendText(request, response);
            }
        }

        private void sendText(Request request, Response response) throws IOException {
            response.setContentType("text/plain");
            response.flushBuffer();
            writers.add(Thread.currentThread());
            goOn.acquireUninterruptibly();
            response.getOutputStream().write(text(Integer.parseInt(request.getParameter("bytes"))));
            if (Boolean.parseBoolean(request.getParameter("flush"))) {
                response.flushBuffer();
            }
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        answers = new HeldAnswers();
        server = TestingConsole.builder(folder)
                .customizeTomcat(tomcat -> tomcat.getHost().getPipeline().addValve(answers))
                .start();
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    /** Compressed, 12,000 bytes reach the network only at the end of the answer, and 200,000 before it. */
    @ParameterizedTest
    @CsvSource(textBlock = """
        gzip,        100, false
        gzip,        100, true
        gzip,      12000, false
        gzip,      12000, true
        gzip,     200000, false
        gzip,     200000, true
        identity,    100, true
        identity,  12000, false
        identity, 200000, true
        """)
    void connectionOutlivesACancelledAnswer(String encoding, int bytes, boolean flush) throws Exception {
        try (ConsoleClient client = client()) {
            String connection = connection(client);
            begin(client, encoding, "?bytes=" + bytes + "&flush=" + flush).close();
            // Tomcat has read the cancellation when it answers this.
            assertThat(connection(client)).isEqualTo(connection);
            finish();
            assertThat(connection(client)).isEqualTo(connection);
        }
    }

    @Test
    void streamThatIsCancelledAsItBeginsLogsNoError() throws Exception {
        List<String> errors = new CopyOnWriteArrayList<>();
        String tomcat = answers.getContainer().getLogName();
        List<Logger> logs = List.of(Logger.getLogger(tomcat), Logger.getLogger("org.jboss.weld.Servlet"));
        logs.forEach(log -> log.setFilter(line -> errors.add(line.getMessage())));
        try (ConsoleClient client = client()) {
            client.signIn("viewer", PASSWORD);
            String connection = connection(client);
            Random random = new Random(1);
            for (int i = 0; i < 300; i++) {
                Future<?> stream = client.http()
                        .sendAsync(request(client, "api/v1/stream").build(), HttpResponse.BodyHandlers.discarding());
                LockSupport.parkNanos(random.nextInt(2_000_000));
                stream.cancel(true);
                // Tomcat takes a connection with little else than cancellations for an attack.
                for (int others = 0; others < 3; others++) {
                    assertThat(connection(client)).isEqualTo(connection);
                }
            }
            assertThat(errors).isEmpty();
        } finally {
            logs.forEach(log -> log.setFilter(null));
        }
    }

    @Test
    void connectionWithOnlyCancelledRequestsIsClosed() throws Exception {
        try (ConsoleClient client = client()) {
            String connection = connection(client);
            try {
                for (int i = 0; i < 15; i++) {
                    begin(client, "identity", "?flood").close();
                }
            } catch (IOException _) {
                // The server has closed the connection during this request.
            }
            Eventually.eventually(() -> assertThat(connection(client)).isNotEqualTo(connection));
        } finally {
            answers.floodEnded.complete(true);
        }
    }

    @Test
    void answerThatIsNotCancelledIsCompressedOnceAndComplete() throws Exception {
        try (ConsoleClient client = client();
                InputStream body = begin(client, "gzip", "?bytes=12000")) {
            finish();
            assertThat(new GZIPInputStream(body).readAllBytes()).isEqualTo(text(12_000));
        }
    }

    private static ConsoleClient client() throws Exception {
        return new ConsoleClient(URI.create("https://localhost:" + server.port() + "/"));
    }

    private static InputStream begin(ConsoleClient client, String encoding, String query) throws Exception {
        HttpResponse<InputStream> answer = client.http()
                .send(
                        request(client, "healthz" + query)
                                .header("Accept-Encoding", encoding)
                                .build(),
                        HttpResponse.BodyHandlers.ofInputStream());
        assertThat(answer.version()).isEqualTo(HttpClient.Version.HTTP_2);
        assertThat(answer.headers().firstValue("Content-Encoding").orElse("identity"))
                .isEqualTo(encoding);
        return answer.body();
    }

    /** Each request has a virtual thread of its own. */
    private static void finish() throws InterruptedException {
        answers.goOn.release();
        assertThat(answers.writers.take().join(Eventually.PATIENCE)).isTrue();
    }

    private static String connection(ConsoleClient client) throws Exception {
        return client.http()
                .send(request(client, "healthz").build(), HttpResponse.BodyHandlers.discarding())
                .headers()
                .firstValue(CONNECTION)
                .orElseThrow();
    }

    private static HttpRequest.Builder request(ConsoleClient client, String path) {
        return HttpRequest.newBuilder(client.uri(path)).version(HttpClient.Version.HTTP_2);
    }

    /** It can hardly be compressed. */
    private static byte[] text(int bytes) {
        byte[] random = new byte[bytes * 3 / 4];
        new Random(bytes).nextBytes(random);
        return Base64.getEncoder().encodeToString(random).getBytes(StandardCharsets.US_ASCII);
    }
}
