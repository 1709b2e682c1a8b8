package org.corelink.ui.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.corelink.testing.Eventually.eventually;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocketHandshakeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.corelink.server.ConsoleClient;
import org.corelink.server.LiveSocket;
import org.corelink.server.SharedConsole;
import org.corelink.server.SharedUser;
import org.corelink.server.TestAccount;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What open pages are sent, over each transport, by the production server. On a busy host, a page may miss an update and catch up,
 * so these tests wait for updates without a gap.
 */
class PushIT extends SharedConsole {
    private final TestAccount account = SharedUser.account();

    private ConsoleClient signedIn() throws Exception {
        ConsoleClient client = new ConsoleClient(url);
        client.signIn(account.name(), account.password());
        return client;
    }

    @Test
    void webSocketDeliversNumberedUpdatesAsBytes() throws Exception {
        try (ConsoleClient client = signedIn();
                LiveSocket socket = LiveSocket.open(client)) {
            eventually(() -> {
                ReceivedUpdate first = socket.next();
                assertThat(socket.next().from()).isEqualTo(first.to());
            });
        }
    }

    @Test
    void snapshotIsWhatTheNextUpdateStartsFromOrLater() throws Exception {
        try (ConsoleClient client = signedIn();
                LiveSocket socket = LiveSocket.open(client)) {
            eventually(() -> {
                ReceivedUpdate before = socket.next();
                long revision = snapshot(client, "").to();
                assertThat(revision).isGreaterThanOrEqualTo(before.to());
                ReceivedUpdate next = socket.next();
                while (next.to() < revision) {
                    next = socket.next();
                }
                assertThat(next.from() == revision || next.to() == revision).isTrue();
            });
        }
    }

    @Test
    void pageCatchesUpFromARecentRevisionAndGetsEverythingAfterALongTime() throws Exception {
        try (ConsoleClient client = signedIn();
                LiveSocket socket = LiveSocket.open(client)) {
            // Nodes that still join add rows.
            eventually(() -> {
                long recent = socket.next().to();
                ReceivedUpdate missed = snapshot(client, "?since=" + recent);
                assertThat(missed.from()).isEqualTo(recent);
                assertThat(missed.json()).doesNotContainKey("rows");
            });
            assertThat(snapshot(client, "?since=999999999").json()).containsKey("rows");
            assertThat(snapshot(client, "").from()).isZero();
        }
    }

    private static ReceivedUpdate snapshot(ConsoleClient client, String query) throws Exception {
        return ReceivedUpdate.parse(client.get("live/snapshot" + query).body());
    }

    @Test
    void snapshotIsCompressed() throws Exception {
        try (ConsoleClient client = signedIn()) {
            HttpResponse<String> answer = client.send(
                    HttpRequest.newBuilder(client.uri("live/snapshot")).header("Accept-Encoding", "gzip"));
            assertThat(answer.headers().firstValue("content-encoding")).contains("gzip");
            assertThat(answer.body()).doesNotContain("nodes");
        }
    }

    @Test
    void serverSentEventsDeliverTheSameUpdatesAsText() throws Exception {
        try (ConsoleClient client = signedIn()) {
            HttpResponse<Stream<String>> answer =
                    client.http().send(stream(client), HttpResponse.BodyHandlers.ofLines());
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValue("content-encoding")).isEmpty();
            try (Stream<String> lines = answer.body()) {
                Iterator<ReceivedUpdate> heads = heads(lines);
                eventually(() -> {
                    ReceivedUpdate first = heads.next();
                    assertThat(heads.next().from()).isEqualTo(first.to());
                });
            }
        }
    }

    private static HttpRequest stream(ConsoleClient client) {
        return HttpRequest.newBuilder(client.uri(LiveSocket.query("sse", "0")))
                .header("Accept", "text/event-stream")
                .build();
    }

    private static Iterator<ReceivedUpdate> heads(Stream<String> lines) {
        return lines.filter(line -> line.matches("data:[A-Za-z0-9+/=]{4,}"))
                .map(line -> ReceivedUpdate.of(line.substring("data:".length())))
                .iterator();
    }

    @Test
    void longPollAnswersWithTheSameUpdatesAsTextAndTheNextGoesOn() throws Exception {
        try (ConsoleClient client = signedIn()) {
            String id = LiveSocket.firstPoll(client);
            eventually(() -> {
                long shown = poll(client, id).getLast().to();
                for (int polls = 0; polls < 3; polls++) {
                    for (ReceivedUpdate update : poll(client, id)) {
                        // What was sent just as the last poll ended may come again, and is nothing new to a page.
                        if (update.to() > shown) {
                            assertThat(update.from()).isEqualTo(shown);
                            shown = update.to();
                        }
                    }
                }
            });
        }
    }

    @Test
    void pagesThatLeftWithoutNoticeDoNotStopTheUpdatesOfOthers() throws Exception {
        try (ConsoleClient client = signedIn()) {
            for (String part : List.of("alerts", "jobs", "alerts")) {
                String poll = LiveSocket.query("long-polling", LiveSocket.firstPoll(client));
                assertThat(client.get(poll + "&of=" + part).statusCode()).isEqualTo(200);
            }
            try (LiveSocket socket = LiveSocket.open(client)) {
                ReceivedUpdate first = socket.next();
                assertThat(socket.next().to()).isGreaterThanOrEqualTo(first.to());
            }
        }
    }

    /** The connection of the first one was lost, or its end is still under way. */
    @Test
    void secondPollOfAPageIsAnsweredBesideTheFirst() throws Exception {
        try (ConsoleClient client = signedIn()) {
            String id = LiveSocket.firstPoll(client);
            HttpRequest poll = HttpRequest.newBuilder(client.uri(LiveSocket.query("long-polling", id)))
                    .timeout(Duration.ofSeconds(30))
                    .build();
            List<CompletableFuture<HttpResponse<String>>> polls = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                polls.add(client.http().sendAsync(poll, HttpResponse.BodyHandlers.ofString()));
            }
            for (CompletableFuture<HttpResponse<String>> answer : polls) {
                assertThat(answer.orTimeout(60, TimeUnit.SECONDS).join().statusCode())
                        .isEqualTo(200);
            }
        }
    }

    /** The updates since the last poll: several if the client was slow. */
    private static List<ReceivedUpdate> poll(ConsoleClient client, String id) throws Exception {
        HttpResponse<String> answer =
                client.get(LiveSocket.query("long-polling", id) + "&X-Atmosphere-TrackMessageSize=true");
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("content-encoding")).isEmpty();
        List<ReceivedUpdate> updates = new ArrayList<>();
        // Each message is preceded by its length.
        String rest = answer.body().strip();
        while (!rest.isEmpty()) {
            int start = rest.indexOf('|') + 1;
            int end = start + Integer.parseInt(rest.substring(0, start - 1));
            updates.add(ReceivedUpdate.of(rest.substring(start, end)));
            rest = rest.substring(end);
        }
        return updates;
    }

    /** Pages send the library's few words only: see LiveServlet. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void messageOfAPageHasAtMost4096CharactersOrBytes(boolean text) throws Exception {
        try (ConsoleClient client = signedIn();
                LiveSocket longest = LiveSocket.open(client);
                LiveSocket tooLong = LiveSocket.open(client)) {
            send(longest, text, 4_096);
            send(tooLong, text, 4_097);
            assertThat(tooLong.awaitEnd()).isTrue();
            // 1009: the message is too big. 1006: the connection ended without these words, which has been seen too: by
            // its
            // sources (WsSession.sendCloseMessage) Tomcat closes the socket where the words cannot be written in time,
            // or
            // not in the state that a push on another thread has left the channel in, and tells nobody. A page does the
            // same either way: it connects again.
            assertThat(tooLong.closedWith()).isIn(1009, 1006);
            ReceivedUpdate last = longest.next();
            assertThat(longest.next().from()).as("the other goes on").isEqualTo(last.to());
        }
    }

    private static void send(LiveSocket socket, boolean text, int length) {
        if (text) {
            socket.sendText(length);
        } else {
            socket.sendBytes(length);
        }
    }

    @Test
    void pageThatPollsLateGetsWhatItMissedButNoMoreThan16Messages() throws Exception {
        try (ConsoleClient client = signedIn();
                LiveSocket beside = LiveSocket.open(client)) {
            String id = LiveSocket.firstPoll(client);
            long last = poll(client, id).getLast().to();
            while (beside.next().to() < last) {
                // It was sent before the poll ended, which counts what follows.
            }
            receive(beside, 5);
            assertThat(poll(client, id)).hasSizeBetween(4, 16);
            receive(beside, 18);
            assertThat(poll(client, id)).hasSize(16);
        }
    }

    private static void receive(LiveSocket socket, int messages) throws InterruptedException {
        for (int count = 0; count < messages; count++) {
            socket.next();
        }
    }

    @Test
    void noOtherSiteIsToldThatItMayRead() throws Exception {
        try (ConsoleClient client = signedIn()) {
            HttpResponse<Stream<String>> answer = client.http()
                    .send(
                            HttpRequest.newBuilder(client.uri(LiveSocket.query("sse", "0")))
                                    .header("Accept", "text/event-stream")
                                    .header("Origin", "https://elsewhere.example")
                                    .build(),
                            HttpResponse.BodyHandlers.ofLines());
            try (Stream<String> _ = answer.body()) {
                assertThat(answer.statusCode()).isEqualTo(200);
                assertThat(answer.headers().map().keySet())
                        .filteredOn(name -> name.toLowerCase(Locale.ROOT).startsWith("access-control"))
                        .isEmpty();
            }
        }
    }

    @Test
    void webSocketFromAnotherSiteIsRefused() throws Exception {
        try (ConsoleClient client = signedIn()) {
            assertThatThrownBy(() -> LiveSocket.openFrom(client, "https://elsewhere.example"))
                    .isInstanceOf(CompletionException.class)
                    .hasCauseInstanceOf(WebSocketHandshakeException.class);
        }
    }

    @Test
    void webSocketIsClosedWhenItsSessionEnds() throws Exception {
        try (ConsoleClient client = signedIn();
                LiveSocket socket = LiveSocket.open(client)) {
            socket.next();
            client.post("sign-out", Map.of());
            assertThat(socket.awaitEnd()).isTrue();
        }
    }

    @Test
    void serverSentEventsEndWhenTheirSessionEnds() throws Exception {
        try (ConsoleClient client = signedIn()) {
            HttpResponse<Stream<String>> answer =
                    client.http().send(stream(client), HttpResponse.BodyHandlers.ofLines());
            try (Stream<String> lines = answer.body()) {
                Iterator<ReceivedUpdate> heads = heads(lines);
                heads.next();
                client.post("sign-out", Map.of());
                int more = 0;
                while (heads.hasNext() && more < 100) {
                    heads.next();
                    more++;
                }
                assertThat(more).isLessThan(100);
            }
        }
    }

    @Test
    void pageThatDoesNotReadHoldsUpNobody() throws Exception {
        try (ConsoleClient client = signedIn();
                LiveSocket _ = LiveSocket.openWithoutReading(client);
                LiveSocket reader = LiveSocket.open(client)) {
            eventually(() -> {
                ReceivedUpdate last = reader.next();
                for (int i = 0; i < 12; i++) {
                    ReceivedUpdate next = reader.next();
                    assertThat(next.from()).isEqualTo(last.to());
                    last = next;
                }
            });
        }
    }
}
