package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.corelink.testing.Eventually;
import org.corelink.ui.live.ReceivedUpdate;
import org.jspecify.annotations.Nullable;

/** A page's WebSocket without the page. */
public final class LiveSocket implements AutoCloseable {
    private static final byte[] END = new byte[0];

    /** A connection that ended without a closing message, as browsers report it. */
    private static final int CUT = 1006;

    private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
    private final boolean reading;
    private @Nullable WebSocket socket;

    /** With what code it was closed; 0 while it is open. */
    private volatile int closedWith;

    private LiveSocket(boolean reading) {
        this.reading = reading;
    }

    /** Opens it as a page of the console itself does. */
    public static LiveSocket open(ConsoleClient client) {
        return open(client, origin(client), true);
    }

    /** A socket of a page of a different site. */
    public static LiveSocket openFrom(ConsoleClient client, String origin) {
        return open(client, origin, true);
    }

    /** A socket that never reads its messages. */
    public static LiveSocket openWithoutReading(ConsoleClient client) {
        return open(client, origin(client), false);
    }

    private static String origin(ConsoleClient client) {
        URI root = client.uri("");
        return root.getScheme() + "://" + root.getAuthority();
    }

    private static LiveSocket open(ConsoleClient client, String origin, boolean reading) {
        URI push = client.uri(query("websocket", "0"));
        LiveSocket opened = new LiveSocket(reading);
        opened.socket = client.http()
                .newWebSocketBuilder()
                .header("Origin", origin)
                .buildAsync(URI.create(push.toString().replaceFirst("^https", "wss")), opened.new Listener())
                .join();
        return opened;
    }

    /** The address of the channel for a transport; the tracking id is 0 at first. */
    public static String query(String transport, String trackingId) {
        return "live/push?X-Atmosphere-Transport=" + transport + "&X-Atmosphere-Framework=5.0.7"
                + "&X-Atmosphere-tracking-id=" + trackingId + "&X-atmo-protocol=true";
    }

    /** What the first poll of a page is answered with: the id that it has from then on. */
    public static String firstPoll(ConsoleClient client) throws Exception {
        return client.get(query("long-polling", "0")).body().split("\\|", -1)[0].strip();
    }

    /** The revisions of the next message, which must come. */
    public ReceivedUpdate next() throws InterruptedException {
        byte[] message = received.poll(Eventually.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(message).as("a push").isNotNull();
        return ReceivedUpdate.of(message);
    }

    /** Sends what a page never does: a message of so many letters a. */
    public void sendText(int length) {
        Objects.requireNonNull(socket).sendText("a".repeat(length), true).join();
    }

    /** The same as so many bytes. */
    public void sendBytes(int length) {
        Objects.requireNonNull(socket)
                .sendBinary(ByteBuffer.wrap(new byte[length]), true)
                .join();
    }

    /** With what code of RFC 6455 it was closed; 0 if it is open. */
    public int closedWith() {
        return closedWith;
    }

    /** Waits until it is closed; false if it stays open. */
    public boolean awaitEnd() throws InterruptedException {
        byte[] message = received.poll(Eventually.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        while (message != null && message.length > 0) {
            message = received.poll(Eventually.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
        return message != null;
    }

    @Override
    public void close() {
        if (socket != null) {
            socket.abort();
        }
    }

    private final class Listener implements WebSocket.Listener {
        private final ByteArrayOutputStream partial = new ByteArrayOutputStream();

        @Override
        public void onOpen(WebSocket opened) {
            if (reading) {
                opened.request(1);
            }
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket opened, ByteBuffer data, boolean last) {
            byte[] bytes = new byte[data.remaining()];
            data.get(bytes);
            partial.writeBytes(bytes);
            if (last) {
                received.add(partial.toByteArray());
                partial.reset();
            }
            opened.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket opened, CharSequence data, boolean last) {
            // The library's own words.
            opened.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket opened, int status, String reason) {
            closedWith = status;
            received.add(END);
            return null;
        }

        @Override
        public void onError(WebSocket opened, Throwable error) {
            closedWith = CUT;
            received.add(END);
        }
    }
}
