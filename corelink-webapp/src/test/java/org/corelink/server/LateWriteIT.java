package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * On a busy machine, Atmosphere writes to the response of a poll after its end. If Tomcat used this object again, another request would
 * get those bytes, or an answer without headers.
 */
class LateWriteIT {
    private static final String PASSWORD = MadeUpAccounts.PASSWORD;
    private static final int POLLS = 20;

    private static final class Polls extends ValveBase {
        final Queue<Response> responses = new ConcurrentLinkedQueue<>();

        Polls() {
            super(true);
        }

        @Override
        public void invoke(Request request, Response response) throws IOException, ServletException {
            if (request.getRequestURI().equals("/live/push")) {
                responses.add(response);
            }
            getNext().invoke(request, response);
        }
    }

    @Test
    void responseOfAPollServesNoOtherRequest(@TempDir Path folder) throws Exception {
        Polls polls = new Polls();
        try (TestingConsole server = TestingConsole.builder(folder)
                .customizeTomcat(tomcat -> tomcat.getHost().getPipeline().addValve(polls))
                .start()) {
            poll(server, HttpClient.Version.HTTP_2, Optional.empty());
            assertThat(polls.responses).as("HTTP/2").hasSize(POLLS).doesNotHaveDuplicates();
            polls.responses.clear();
            poll(server, HttpClient.Version.HTTP_1_1, Optional.of("close"));
            assertThat(polls.responses).as("HTTP/1.1").hasSize(POLLS).doesNotHaveDuplicates();
        }
    }

    private static void poll(TestingConsole server, HttpClient.Version version, Optional<String> connection)
            throws Exception {
        try (ConsoleClient client = new ConsoleClient(URI.create("https://localhost:" + server.port() + "/"))) {
            client.signIn("viewer", PASSWORD);
            HttpRequest poll = HttpRequest.newBuilder(client.uri(LiveSocket.query("long-polling", "0")))
                    .version(version)
                    .build();
            for (int i = 0; i < POLLS; i++) {
                HttpResponse<String> answer = client.http().send(poll, HttpResponse.BodyHandlers.ofString());
                assertThat(answer.statusCode()).isEqualTo(200);
                assertThat(answer.version()).isEqualTo(version);
                assertThat(answer.headers().firstValue("connection")).isEqualTo(connection);
            }
        }
    }
}
