package org.corelink.ui.api;

import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionIdListener;
import jakarta.servlet.http.HttpSessionListener;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.ViewChange;
import org.corelink.shared.Impure;
import org.corelink.ui.api.AccessFilter.Grant;
import org.corelink.ui.api.StreamClient.StreamEvent;
import org.corelink.ui.api.StreamClient.StreamKind;
import org.corelink.ui.live.LivePush.ChangeListener;

/**
 * All clients of the stream. Each change of the view is encoded once, and all clients share the bytes. A slow client
 * never delays the rest. Any thread.
 */
@Impure
public final class EventStreams implements ChangeListener, HttpSessionListener, HttpSessionIdListener, AutoCloseable {
    /** Most readers at once. */
    static final int MAX_CLIENTS = 256;

    /** Without any change, a sign of life as often as this. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(15);

    private static final System.Logger LOG = System.getLogger(EventStreams.class.getName());

    private final Function<ClusterView, Snapshot> snapshots;

    /** Changes are guarded by this. */
    private final List<StreamClient> clients = new CopyOnWriteArrayList<>();

    // Guarded by this.
    private ClusterView shown = ClusterView.EMPTY;
    private long lastEvent;
    private final Map<StreamKind, Long> lastNanos = new EnumMap<>(StreamKind.class);
    private boolean closed;

    /** Streams without readers; {@code snapshots} gives everything else that is sent with a view. */
    public EventStreams(Function<ClusterView, Snapshot> snapshots) {
        this.snapshots = snapshots;
    }

    /** A new reader, and where it begins. */
    @SuppressWarnings("ArrayRecordComponent") // It is written, and never compared.
    record Opened(StreamClient client, byte[] first) {}

    /** Lets a reader in; empty if there are as many as are served, or the server ends. */
    Optional<Opened> open(StreamKind feed, Grant grant) {
        StreamClient client = new StreamClient(feed, grant);
        ClusterView from;
        long fromEvent;
        synchronized (this) {
            if (closed || clients.size() >= MAX_CLIENTS) {
                return Optional.empty();
            }
            if (feed == StreamKind.EVENTS && !isRead(StreamKind.EVENTS)) {
                lastEvent = snapshots.apply(shown).events().last();
            }
            clients.add(client);
            // What the next message starts from.
            from = shown;
            fromEvent = lastEvent;
        }
        Snapshot snapshot = snapshots.apply(from);
        byte[] first = switch (feed) {
            case CLUSTER -> StreamEvent.snapshot(viewId(snapshot), ClusterJson.cluster(snapshot));
            case EVENTS ->
                StreamEvent.position(eventId(snapshot, fromEvent), ClusterJson.position(snapshot, fromEvent));
        };
        return Optional.of(new Opened(client, first));
    }

    private static String viewId(Snapshot snapshot) {
        return snapshot.release().boot() + "-" + snapshot.view().revision();
    }

    private static String eventId(Snapshot snapshot, long number) {
        return snapshot.release().boot() + "-" + number;
    }

    /** Whether somebody follows the nodes, and not their events alone. Never waits. */
    public boolean isViewRead() {
        return isRead(StreamKind.CLUSTER);
    }

    /** The reader is gone. */
    synchronized void onGone(StreamClient client) {
        clients.remove(client);
    }

    @Override
    public synchronized void onChange(ViewChange change, long nowNanos) {
        if (clients.isEmpty()) {
            lastNanos.clear();
        } else {
            sendAll(change, nowNanos);
        }
        shown = change.to();
    }

    @Override
    public synchronized boolean skipTo(ClusterView view) {
        if (clients.isEmpty()) {
            lastNanos.clear();
            shown = view;
        }
        return clients.isEmpty();
    }

    private void sendAll(ViewChange change, long nowNanos) {
        Snapshot snapshot = snapshots.apply(change.to());
        send(
                StreamKind.CLUSTER,
                change.to().revision() != change.from().revision(),
                nowNanos,
                () -> delta(change, snapshot));
        send(StreamKind.EVENTS, snapshot.events().last() != lastEvent, nowNanos, () -> news(snapshot));
        lastEvent = snapshot.events().last();
    }

    private static byte[] delta(ViewChange change, Snapshot snapshot) {
        return StreamEvent.delta(viewId(snapshot), ClusterJson.delta(change, snapshot));
    }

    private byte[] news(Snapshot snapshot) {
        return StreamEvent.events(
                eventId(snapshot, snapshot.events().last()), ClusterJson.eventsAfter(snapshot, lastEvent));
    }

    /** Encodes once for all readers of the feed, and not at all for none. */
    private void send(StreamKind feed, boolean changed, long nowNanos, Supplier<byte[]> message) {
        if (!isRead(feed)) {
            lastNanos.remove(feed);
            return;
        }
        long last = lastNanos.computeIfAbsent(feed, _ -> nowNanos);
        if (changed || nowNanos - last >= KEEP_ALIVE.toNanos()) {
            lastNanos.put(feed, nowNanos);
            byte[] bytes = changed ? message.get() : StreamEvent.KEEP_ALIVE;
            clients.removeIf(client -> client.feed() == feed && isTooSlow(client, bytes));
        }
    }

    private boolean isRead(StreamKind feed) {
        return clients.stream().anyMatch(client -> client.feed() == feed);
    }

    private static boolean isTooSlow(StreamClient client, byte[] message) {
        if (client.offer(message)) {
            return false;
        }
        client.cut();
        LOG.log(System.Logger.Level.INFO, "Disconnected a stream client that fell behind. It can reconnect.");
        return true;
    }

    @Override
    public void sessionIdChanged(HttpSessionEvent event, String oldId) {
        ofSession(oldId).forEach(client -> client.onSessionId(event.getSession().getId()));
    }

    @Override
    public void sessionDestroyed(HttpSessionEvent event) {
        ofSession(event.getSession().getId()).forEach(StreamClient::cut);
    }

    private synchronized List<StreamClient> ofSession(String id) {
        return clients.stream().filter(client -> client.isOf(id)).toList();
    }

    @Override
    public synchronized void close() {
        closed = true;
        clients.forEach(StreamClient::cut);
        clients.clear();
    }
}
