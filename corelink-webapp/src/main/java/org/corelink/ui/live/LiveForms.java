package org.corelink.ui.live;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.atmosphere.cpr.AtmosphereResource;
import org.atmosphere.cpr.AtmosphereResource.TRANSPORT;
import org.atmosphere.cpr.PerRequestBroadcastFilter;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * Gives each page the form of a message that its channel carries, and nothing while too much waits for it already: such a
 * page finds the gap by the numbers of the next message and fetches a snapshot, so that the newest state wins. Memory for a
 * page that does not read is bounded by that. Called on Atmosphere's thread that hands out messages.
 */
@Impure
final class LiveForms implements PerRequestBroadcastFilter {
    private static final System.Logger LOG = System.getLogger(LiveForms.class.getName());

    /** Most messages that wait for one page: two seconds of a busy cluster. */
    static final int MAX_WAITING = 8;

    /** The parameter with the part of the cluster that a page shows; without it, the page gets everything. */
    static final String PART = "of";

    /** Its value for pages that only get the cells of the list of nodes. */
    static final String NODES = "nodes";

    enum Part {
        EVERYTHING,
        NODE_LIST,
        ALERT_COUNT,
        JOBS;

        boolean isOfCluster() {
            return this == EVERYTHING || this == NODE_LIST;
        }
    }

    /** One request of a page. Each long poll is a new one. */
    private static final class Connection {
        final Part part;

        /** Whether it stays open. Only then are its messages counted here; Atmosphere's cache counts those of long polls. */
        final boolean isStream;

        final AtomicInteger waiting = new AtomicInteger(MAX_WAITING);
        volatile boolean isGreeted;

        Connection(Part part, boolean isStream) {
            this.part = part;
            this.isStream = isStream;
        }
    }

    /** By the ID of the page. */
    private final Map<String, Connection> connections = new ConcurrentHashMap<>();

    /** A stream gets nothing until {@link #onGreeted}: a page takes the first text for the library's greeting. */
    void onOpen(AtmosphereResource page) {
        Part part = switch (page.getRequest().getParameter(PART)) {
            case "alerts" -> Part.ALERT_COUNT;
            case NODES -> Part.NODE_LIST;
            case "jobs" -> LiveHandler.isDisplay(page.getRequest()) ? Part.EVERYTHING : Part.JOBS;
            case null, default -> Part.EVERYTHING;
        };
        boolean isStream = page.transport() == TRANSPORT.WEBSOCKET || page.transport() == TRANSPORT.SSE;
        connections.put(page.uuid(), new Connection(part, isStream));
    }

    Part partOf(AtmosphereResource page) {
        return partOf(connections.get(page.uuid()));
    }

    private static Part partOf(@Nullable Connection connection) {
        return connection == null ? Part.EVERYTHING : connection.part;
    }

    /** The library has greeted the page, which gets all messages from now on. */
    void onGreeted(AtmosphereResource page) {
        Connection connection = connections.get(page.uuid());
        if (connection != null) {
            connection.waiting.set(0);
            connection.isGreeted = true;
        }
    }

    /** Whether a page has a channel that stays open. */
    boolean isStream(String uuid) {
        Connection connection = connections.get(uuid);
        return connection != null && connection.isStream;
    }

    void onWritten(AtmosphereResource page) {
        Connection connection = connections.get(page.uuid());
        if (connection != null) {
            connection.waiting.getAndUpdate(LiveForms::oneLess);
        }
    }

    /** Forgets all pages but the open ones. The library doesn't report every page that leaves. */
    void retain(Supplier<Collection<AtmosphereResource>> openPages) {
        // Copied first, so that a page that connects meanwhile is kept.
        Map<String, Connection> gone = new HashMap<>(connections);
        gone.values().removeIf(connection -> !connection.isGreeted);
        openPages.get().forEach(page -> gone.remove(page.uuid()));
        gone.forEach(connections::remove);
    }

    /** Every broadcast is a message for some page. */
    @Override
    public BroadcastAction filter(String channel, Object original, Object message) {
        return passed(original, message);
    }

    @Override
    public BroadcastAction filter(String channel, AtmosphereResource page, Object original, Object message) {
        Connection connection = connections.get(page.uuid());
        Part part = partOf(connection);
        if (!isFor(part, message)) {
            return new BroadcastAction(BroadcastAction.ACTION.ABORT, message, original);
        }
        if (!(message instanceof LiveMessage || message instanceof LiveMessage.Form)) {
            return passed(original, message);
        }
        boolean isFull = connection != null
                && connection.isStream
                && connection.waiting.getAndUpdate(LiveForms::oneMore) >= MAX_WAITING;
        if (isFull || isGone(page)) {
            return new BroadcastAction(BroadcastAction.ACTION.ABORT, message, original);
        }
        LiveMessage.Form form =
                message instanceof LiveMessage live ? live.form(part == Part.NODE_LIST) : (LiveMessage.Form) message;
        if (page.transport() != TRANSPORT.WEBSOCKET) {
            return passed(original, form.text());
        }
        // Messages are binary from the first push on; earlier messages of the library are text.
        page.forceBinaryWrite(true);
        return passed(original, form.bytes());
    }

    /** A {@link LiveMessage} is for cluster pages, a single form for Jobs pages, and text is the number of alerts. */
    private static boolean isFor(Part part, Object message) {
        return switch (message) {
            case LiveMessage _ -> part.isOfCluster();
            case LiveMessage.Form _ -> part == Part.JOBS;
            default -> part == Part.ALERT_COUNT;
        };
    }

    private static BroadcastAction passed(Object original, Object form) {
        return new BroadcastAction(BroadcastAction.ACTION.CONTINUE, form, original);
    }

    private static int oneMore(int count) {
        return Math.min(count + 1, MAX_WAITING);
    }

    private static int oneLess(int count) {
        return Math.max(count - 1, 0);
    }

    /**
     * Whether the container has taken the request back: that is how a page that was closed while it listened to
     * server-sent events is noticed; the library would try to write to it for ever.
     */
    private boolean isGone(AtmosphereResource page) {
        try {
            var _ = page.getRequest().getAttribute(LiveHandler.SESSION);
            return false;
        } catch (IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "A browser disconnected", e);
            page.removeFromAllBroadcasters();
            return true;
        }
    }
}
