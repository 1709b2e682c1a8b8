package org.corelink.ui.api;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.corelink.shared.Impure;
import org.corelink.ui.api.AccessFilter.Grant;
import org.jspecify.annotations.Nullable;

/** A client of the stream: its bounded queue, and the loop that writes to it. */
@Impure
final class StreamClient {
    /** Most messages that wait for a reader; one that falls behind further is cut, and comes again. */
    static final int CAPACITY = 16;

    /** Without any message, what let it in is looked at as often as this. */
    private static final Duration LOOK = Duration.ofSeconds(2);

    private static final byte[] END = new byte[0];

    private final BlockingQueue<byte[]> waiting = new ArrayBlockingQueue<>(CAPACITY);
    private final StreamKind feed;
    private final Grant grant;
    private volatile Optional<String> session;
    private volatile boolean cut;

    StreamClient(StreamKind feed, Grant grant) {
        this.feed = feed;
        this.grant = grant;
        session = grant.session();
    }

    StreamKind feed() {
        return feed;
    }

    /** Lets the message wait for the reader, without blocking; false if it has fallen too far behind. */
    boolean offer(byte[] message) {
        return waiting.offer(message);
    }

    /** Ends it as soon as what is being written is written. Any thread. */
    void cut() {
        cut = true;
        discard();
        waiting.add(END);
    }

    boolean isCut() {
        return cut;
    }

    /** Throws away what waits, as if it had been read; returns how many messages that were. */
    int discard() {
        List<byte[]> thrown = new ArrayList<>();
        return waiting.drainTo(thrown);
    }

    boolean isOf(String sessionId) {
        return session.filter(sessionId::equals).isPresent();
    }

    /** Its session has another id from now on. */
    void onSessionId(String newId) {
        session = Optional.of(newId);
    }

    /** Writes until it is cut, what let it in holds no longer, or the reader is gone. */
    void serve(byte[] first, OutputStream out) throws IOException, InterruptedException {
        byte @Nullable [] next = first;
        while (grant.holds(System.nanoTime()) && write(next, out)) {
            next = waiting.poll(LOOK.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Writes the message if there is one; false at the end. */
    private synchronized boolean write(byte @Nullable [] message, OutputStream out) throws IOException {
        if (message != null && !cut) {
            out.write(message);
            out.flush();
        }
        return !cut;
    }

    /** Ends it, and returns when nothing is written any more: the container takes the connection back. */
    void cutAndWait() {
        cut = true;
        synchronized (this) {
            cut();
        }
    }

    enum StreamKind {
        /** The cluster: a snapshot, and then each change of the view. */
        CLUSTER,
        /** Only what has happened. */
        EVENTS
    }

    /** Frames of server-sent events (WHATWG HTML, 9.2). */
    static final class StreamEvent {
        /**
         * Comments: they keep the connection, and find out that nobody reads any more. With HTTP/2, Chromium confirms each write. After
         * some confirmations of a few bytes, Tomcat suspects an attack and ends the connection.
         */
        static final byte[] KEEP_ALIVE = ":\n\n".repeat(40).getBytes(StandardCharsets.UTF_8);

        /** After which a client that lost the connection comes again, milliseconds. */
        private static final String RETRY = "retry: 2000\n";

        private static final String EVENTS = "event: events\nid: ";
        private static final String DATA = "\ndata: ";

        private StreamEvent() {}

        /** The whole cluster: the beginning of each stream. */
        static byte[] snapshot(String id, byte[] json) {
            return frame(RETRY + "event: snapshot\nid: " + id + DATA, json);
        }

        /** What has changed since the event before. */
        static byte[] delta(String id, byte[] json) {
            return frame("event: delta\nid: " + id + DATA, json);
        }

        /** How far the log of events is: the beginning of each stream of events alone. */
        static byte[] position(String id, byte[] json) {
            return frame(RETRY + EVENTS + id + DATA, json);
        }

        /** What has happened since the event before. */
        static byte[] events(String id, byte[] json) {
            return frame(EVENTS + id + DATA, json);
        }

        /** The JSON is one line: its writer puts none in, and those of texts are escaped. */
        private static byte[] frame(String head, byte[] json) {
            ByteArrayOutputStream out = new ByteArrayOutputStream(head.length() + json.length + 2);
            out.writeBytes(head.getBytes(StandardCharsets.UTF_8));
            out.writeBytes(json);
            out.writeBytes("\n\n".getBytes(StandardCharsets.UTF_8));
            return out.toByteArray();
        }
    }
}
