package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.corelink.feature.alert.notify.Notification.Source;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.alert.rule.Outage;
import org.corelink.gossip.NodeId;
import org.corelink.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Channels with real receivers on this host. */
class AlertChannelsIT {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Source SOURCE = new Source("lab", "ws1", "https://ws1:8443/");
    /** For a server that never ends its answer. */
    private static final Duration SHORT = Duration.ofSeconds(5);

    private static final String HOSTILE = "<!channel> *ws7* @everyone \"x\"";

    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private HttpServer server;

    @TempDir
    Path folder;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(task -> Thread.ofVirtual().start(task));
        server.createContext("/ok", exchange -> answer(exchange, 200, "ok"));
        server.createContext("/busy", exchange -> answer(exchange, 429, "slow down"));
        server.createContext("/broken", exchange -> answer(exchange, 500, "no"));
        server.createContext("/large", exchange -> answer(exchange, 200, "x".repeat(1 << 20)));
        server.createContext("/moved", exchange -> {
            exchange.getResponseHeaders().add("Location", "/ok");
            answer(exchange, 307, "");
        });
        server.createContext("/never", _ -> await());
        server.createContext("/slow", this::answerSlowly);
        server.start();
    }

    @AfterEach
    void stop() {
        end.countDown();
        server.stop(0);
    }

    private void await() {
        try {
            end.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void answer(HttpExchange exchange, int status, String text) throws IOException {
        received.add(exchange.getRequestURI() + " "
                + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    /** A byte a second, for ever. */
    private void answerSlowly(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream body = exchange.getResponseBody()) {
            while (!end.await(1, TimeUnit.SECONDS)) {
                body.write('.');
                body.flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Response send(Channel.Type type, String path) throws Exception {
        return send(channel(type, path));
    }

    private Channel channel(Channel.Type type, String path) {
        String address = "http://localhost:" + server.getAddress().getPort() + path;
        return new Channel(type, List.of(address), Map.of());
    }

    private Response send(Channel channel) throws Exception {
        return client(Eventually.PATIENCE).send(channel, message());
    }

    private ChannelClient client(Duration limit) throws Exception {
        return new ChannelClient(folder, SSLContext.getDefault(), limit);
    }

    private static Alert alert(Instant since) {
        AlertSubject subject = new AlertSubject("gpu-lost", new NodeId("0123456789abcdef"), 3);
        return new Alert(subject, HOSTILE, "GPU 3: lost", since, Phase.ACTIVE, Duration.ZERO, null);
    }

    private static Notification message() {
        Alert alert = alert(Instant.parse("2026-12-20T12:00:00Z"));
        return Notification.of(List.of(alert), SOURCE, Map.of(), ZoneOffset.UTC);
    }

    private JsonNode json() {
        String request = received.remove();
        return JSON.readTree(request.substring(request.indexOf(' ')));
    }

    @Test
    void eachChatReceivesPlainText() throws Exception {
        assertThat(send(Channel.Type.SLACK, "/ok").text()).isEqualTo("HTTP 200 ok");
        assertThat(json().at("/text").asString())
                .startsWith("[lab] <\u2060!channel> \\*ws7\\* @\u2060everyone")
                .contains("Started Dec 20 at 12:00 Z", "nodes/0123456789abcdef", "Sent by CoreLink on ws1");
        send(Channel.Type.DISCORD, "/ok");
        JsonNode discord = json();
        assertThat(discord.at("/content").asString()).contains("\\*ws7\\*");
        assertThat(discord.at("/allowed_mentions/parse").isArray()).isTrue();
        send(Channel.Type.TEAMS, "/ok");
        assertThat(json().at("/attachments/0/content/body/0/inlines/0/text").asString())
                .isEqualTo("[lab] " + HOSTILE + ": GPU 3: lost");
        send(Channel.Type.WEBHOOK, "/ok");
        assertThat(json().at("/alerts/0").toString()).contains("\"rule\":\"gpu-lost\"", "\"state\":\"active\"");
    }

    @Test
    void ntfyReceivesTheTopicInItsMessage() throws Exception {
        send(Channel.Type.NTFY, "/ok/gpus?auth=x");
        assertThat(received.element()).startsWith("/ok/?auth=x ");
        JsonNode json = json();
        assertThat(json.at("/topic").asString()).isEqualTo("gpus");
        assertThat(json.at("/title").asString()).contains(HOSTILE);
    }

    @Test
    void errorsAndRedirectsAreNoSuccess() throws Exception {
        assertThat(send(Channel.Type.WEBHOOK, "/busy")).isEqualTo(Response.failed("HTTP 429 slow down"));
        assertThat(send(Channel.Type.WEBHOOK, "/broken").isAccepted()).isFalse();
        received.clear();
        assertThat(send(Channel.Type.WEBHOOK, "/moved").isAccepted()).isFalse();
        assertThat(received).hasSize(1);
        assertThat(send(new Channel(Channel.Type.WEBHOOK, List.of("http://localhost:1/"), Map.of()))
                        .isAccepted())
                .isFalse();
    }

    @Test
    void aLargeAnswerIsCut() throws Exception {
        assertThat(send(Channel.Type.WEBHOOK, "/large").text()).hasSizeLessThan(400);
    }

    @Test
    void anAnswerThatNeverEndsIsAbandoned() throws Exception {
        List<Thread> threads = new ArrayList<>();
        BlockingQueue<Response> answers = new LinkedBlockingQueue<>();
        for (String path : List.of("/never", "/slow")) {
            threads.add(Thread.ofVirtual().start(() -> {
                try {
                    answers.add(client(SHORT).send(channel(Channel.Type.WEBHOOK, path), message()));
                } catch (Exception e) {
                    answers.add(Response.accepted(e.toString()));
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(answers).hasSize(2).allMatch(answer -> answer.equals(Response.unanswered(SHORT)));
    }

    @Test
    void aCommandGetsTitleAndTextAsArguments() throws Exception {
        Path program = folder.resolve("page-me");
        Files.writeString(program, "#!/bin/sh\nprintf '%s\\n' \"$@\" > " + folder + "/arguments\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Channel channel = new Channel(Channel.Type.COMMAND, List.of(program.toString(), "$(id)"), Map.of());
        assertThat(send(channel).isAccepted()).isTrue();
        assertThat(Files.readAllLines(folder.resolve("arguments")))
                .startsWith("$(id)", "[lab] " + HOSTILE + ": GPU 3: lost");
    }

    /** The limits that the services document: ntfy, Rocket.Chat, Discord, Teams, and Express for others. */
    @Test
    void theLargestOutageArrivesInEachChannel() throws Exception {
        server.createContext("/limits/ntfy", exchange -> limited(exchange, 8_192, "/message", 4_096, true));
        server.createContext("/limits/slack", exchange -> limited(exchange, 1 << 20, "/text", 5_000, false));
        server.createContext("/limits/discord", exchange -> limited(exchange, 1 << 20, "/content", 2_000, false));
        server.createContext("/limits/teams", exchange -> limited(exchange, 28_000, "/type", 10, false));
        server.createContext("/limits/webhook", exchange -> limited(exchange, 100_000, "/title", 300, false));
        String address = "http://localhost:" + server.getAddress().getPort() + "/limits/";
        for (Channel.Type type : List.of(
                Channel.Type.NTFY,
                Channel.Type.SLACK,
                Channel.Type.DISCORD,
                Channel.Type.TEAMS,
                Channel.Type.WEBHOOK)) {
            String path = type.word() + (type == Channel.Type.NTFY ? "/gpus" : "");
            Channel channel = new Channel(type, List.of(address + path), Map.of());
            int most = type == Channel.Type.WEBHOOK ? WebRequest.MOST_ALERTS : Integer.MAX_VALUE;
            for (Notification message : Stream.concat(Stream.of(Outage.message(most)), Outage.hostile())
                    .toList()) {
                Response response = client(Eventually.PATIENCE).send(channel, message);
                assertThat(response.text()).as("%s", type).isEqualTo("HTTP 200 ok");
            }
        }
    }

    private void limited(HttpExchange exchange, int mostBytes, String text, int longest, boolean bytes)
            throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String value = JSON.readTree(body).at(text).asString();
        int length = bytes ? value.getBytes(StandardCharsets.UTF_8).length : value.length();
        answer(exchange, body.length > mostBytes ? 413 : length > longest ? 400 : 200, "ok");
    }

    /** An upgrade to HTTP/2 makes uvicorn lose the content, and Node servers with WebSockets refuse it. */
    @Test
    void plainRequestsAskForNoUpgrade() throws Exception {
        server.createContext(
                "/headers",
                exchange -> answer(
                        exchange,
                        200,
                        exchange.getProtocol() + " "
                                + exchange.getRequestHeaders().get("Upgrade")));
        assertThat(send(Channel.Type.WEBHOOK, "/headers").text()).isEqualTo("HTTP 200 HTTP/1.1 null");
    }

    @Test
    void aFinalRefusalIsNoFailureThatTimeRemoves() throws Exception {
        for (int status : new int[] {400, 404, 410, 413, 422}) {
            server.createContext("/" + status, exchange -> answer(exchange, status, "no"));
            assertThat(send(Channel.Type.WEBHOOK, "/" + status)).isEqualTo(Response.refused("HTTP " + status + " no"));
        }
        server.createContext("/wait", exchange -> {
            exchange.getResponseHeaders().add("Retry-After", "90.5");
            answer(exchange, 429, "wait");
        });
        assertThat(send(Channel.Type.DISCORD, "/wait").delay()).isEqualTo(Duration.ofSeconds(91));
        Instant now = Instant.parse("2015-10-21T07:28:00Z");
        assertThat(WebClient.delay("Wed, 21 Oct 2015 07:29:00 GMT", now)).isEqualTo(Duration.ofMinutes(1));
        assertThat(WebClient.delay("soon", now)).isEqualTo(Duration.ZERO);
    }
}
