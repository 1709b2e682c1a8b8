package org.corelink.ui.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSocket;
import org.atmosphere.cache.UUIDBroadcasterCache;
import org.atmosphere.cpr.AtmosphereResource;
import org.corelink.server.ConsoleClient;
import org.corelink.server.LiveSocket;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestingConsole;
import org.corelink.server.attack.RawHttp;
import org.corelink.server.attack.Target;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long the push channel waits for a page, and keeps for it what it has not fetched. */
class PushLimitsIT {
    private static final String PASSWORD = MadeUpAccounts.PASSWORD;

    private static final LiveMessage BETWEEN = TestMessage.of(new byte[] {1});

    /** What the kernel keeps for a page that reads nothing is full after some of them. Random bytes stay as long when compressed. */
    private static final LiveMessage LONG_MESSAGE = TestMessage.of(randomBytes(32 * 1024));

    /** Of LiveServlet. */
    private static final Duration WRITE_LIMIT = Duration.ofSeconds(10);

    @TempDir
    static Path folder;

    private static TestingConsole push;

    @BeforeAll
    static void start() throws Exception {
        push = TestingConsole.builder(folder).inProcess().start();
    }

    @AfterAll
    static void stop() {
        push.close();
    }

    @Test
    void pagesThatTakeNothingForTenSecondsAreGivenUp() throws Exception {
        Target person = Target.signedIn(push.port(), "viewer", PASSWORD);
        Thread messages = Thread.ofPlatform().daemon().unstarted(PushLimitsIT::broadcast);
        try (SSLSocket _ = open(person, "websocket", RawHttp.SMALL_BUFFER);
                SSLSocket _ = open(person, "sse", RawHttp.SMALL_BUFFER);
                SSLSocket reading = open(person, "websocket", 64 * 1024)) {
            Thread reader = Thread.ofVirtual().start(() -> readAll(reading));
            eventually(() -> assertThat(pages()).hasSize(3));
            long start = System.nanoTime();
            messages.start();
            eventually(() -> assertThat(pages()).hasSize(1));
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(WRITE_LIMIT.dividedBy(2));
            assertThat(reader.isAlive()).as("the one that reads goes on").isTrue();
        } finally {
            messages.interrupt();
            messages.join();
        }
        eventually(() -> assertThat(pages()).isEmpty());
    }

    @Test
    void pageThatPollsGetsWhatCameBetweenTwoPolls() throws Exception {
        try (ConsoleClient client = signedIn()) {
            String id = pollTwice(client);
            var _ = PushInternals.channel(push).broadcast(BETWEEN).get();
            assertThat(poll(client, id)).contains(TestMessage.text(BETWEEN));
        }
    }

    @Test
    void nothingIsKeptOfAPageThatHasNotPolledForHalfAMinute() throws Exception {
        try (ConsoleClient client = signedIn()) {
            String id = pollTwice(client);
            var _ = PushInternals.channel(push).broadcast(BETWEEN).get();
            UUIDBroadcasterCache cache = (UUIDBroadcasterCache)
                    PushInternals.channel(push).getBroadcasterConfig().getBroadcasterCache();
            assertThat(cache.messages()).containsKey(id);
            eventually(() -> {
                assertThat(cache.messages()).isEmpty();
                assertThat(cache.activeClients()).isEmpty();
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"websocket", "sse"})
    void closedStreamIsForgotten(String transport) throws Exception {
        LiveForms forms = PushInternals.channel(push).getBroadcasterConfig().filters().stream()
                .filter(LiveForms.class::isInstance)
                .map(LiveForms.class::cast)
                .findFirst()
                .orElseThrow();
        eventually(() -> assertThat(pages()).isEmpty());
        String id;
        try (SSLSocket _ = open(Target.signedIn(push.port(), "viewer", PASSWORD), transport, 64 * 1024)) {
            eventually(() -> assertThat(pages()).hasSize(1));
            id = pages().getFirst().uuid();
            assertThat(forms.isStream(id)).isTrue();
        }
        eventually(() -> assertThat(forms.isStream(id)).isFalse());
    }

    private static ConsoleClient signedIn() throws Exception {
        ConsoleClient client = new ConsoleClient(URI.create("https://localhost:" + push.port() + "/"));
        client.signIn("viewer", PASSWORD);
        return client;
    }

    /** The first answer tells the page its id, the second comes with the next message. */
    private static String pollTwice(ConsoleClient client) throws Exception {
        String id = LiveSocket.firstPoll(client);
        poll(client, id);
        return id;
    }

    private static String poll(ConsoleClient client, String id) throws Exception {
        return client.get(LiveSocket.query("long-polling", id)).body();
    }

    private static List<AtmosphereResource> pages() {
        return List.copyOf(PushInternals.channel(push).getAtmosphereResources());
    }

    private static SSLSocket open(Target person, String transport, int buffer) throws Exception {
        SSLSocket socket = RawHttp.connect(push.port(), buffer);
        socket.setSoTimeout(0);
        String request = "GET /" + LiveSocket.query(transport, "0") + " HTTP/1.1\r\nHost: localhost:" + push.port()
                + "\r\nCookie: " + person.cookie() + "\r\n"
                + (transport.equals("websocket") ? upgrade() : "")
                + "\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        socket.getOutputStream().flush();
        return socket;
    }

    private static String upgrade() {
        return "Origin: https://localhost:" + push.port()
                + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";
    }

    private static void readAll(SSLSocket socket) {
        byte[] buffer = new byte[64 * 1024];
        try {
            while (socket.getInputStream().read(buffer) >= 0) {
                // All is taken, and nothing of it looked at.
            }
        } catch (IOException e) {
            // The end of the test.
        }
    }

    private static byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    private static void broadcast() {
        while (!Thread.currentThread().isInterrupted()) {
            var _ = PushInternals.channel(push).broadcast(LONG_MESSAGE);
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }
}
