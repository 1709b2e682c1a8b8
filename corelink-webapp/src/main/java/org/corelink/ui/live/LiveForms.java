package org.corelink.ui.live;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.atmosphere.cpr.AtmosphereResource;
import org.atmosphere.cpr.AtmosphereResource.TRANSPORT;
import org.atmosphere.cpr.PerRequestBroadcastFilter;
import org.corelink.shared.Impure;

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

    /** Its value for pages that only get the number of alerts. */
    private static final String ALERTS = "alerts";

    /** Its value for pages that only get the cells of the list of nodes. */
    static final String NODES = "nodes";

    /** Its value for Jobs pages. */
    private static final String JOBS = "jobs";

    /** How many messages wait for each page whose channel stays open, by its id. */
    private final Map<String, AtomicInteger> waiting = new ConcurrentHashMap<>();

    /** Ids of the pages that only get the number of alerts. */
    private final Set<String> onlyAlerts = ConcurrentHashMap.newKeySet();

    /** Ids of the pages that only get the cells of the list of nodes. */
    private final Set<String> onlyNodes = ConcurrentHashMap.newKeySet();

    /** Ids of the Jobs pages. */
    private final Set<String> onlyJobs = ConcurrentHashMap.newKeySet();

    /**
     * Begins to count for a page whose channel stays open. It gets nothing until {@link #onGreeted}: a page takes the first
     * text for the library's greeting. Those of long polls are counted by Atmosphere's cache.
     */
    void onOpen(AtmosphereResource page) {
        String part = page.getRequest().getParameter(PART);
        if (ALERTS.equals(part)) {
            onlyAlerts.add(page.uuid());
        } else if (NODES.equals(part)) {
            onlyNodes.add(page.uuid());
        } else if (JOBS.equals(part) && !LiveHandler.isDisplay(page.getRequest())) {
            onlyJobs.add(page.uuid());
        }
        if (isStream(page)) {
            waiting.put(page.uuid(), new AtomicInteger(MAX_WAITING));
        }
    }

    boolean isAlertsPage(String uuid) {
        return onlyAlerts.contains(uuid);
    }

    boolean isJobsPage(String uuid) {
        return onlyJobs.contains(uuid);
    }

    boolean isClusterPage(String uuid) {
        return !isAlertsPage(uuid) && !isJobsPage(uuid);
    }

    /** The library has greeted the page, which gets all messages from now on. */
    void onGreeted(AtmosphereResource page) {
        AtomicInteger count = waiting.get(page.uuid());
        if (count != null) {
            count.set(0);
        }
    }

    /** Whether a page has a channel that stays open. */
    boolean isStream(String uuid) {
        return waiting.containsKey(uuid);
    }

    void onWritten(AtmosphereResource page) {
        AtomicInteger count = waiting.get(page.uuid());
        if (count != null) {
            count.getAndUpdate(LiveForms::oneLess);
        }
    }

    void onGone(AtmosphereResource page) {
        waiting.remove(page.uuid());
        onlyAlerts.remove(page.uuid());
        onlyNodes.remove(page.uuid());
        onlyJobs.remove(page.uuid());
    }

    /** Every broadcast is a message for some page. */
    @Override
    public BroadcastAction filter(String channel, Object original, Object message) {
        return passed(original, message);
    }

    @Override
    public BroadcastAction filter(String channel, AtmosphereResource page, Object original, Object message) {
        if (!isFor(page.uuid(), message)) {
            return new BroadcastAction(BroadcastAction.ACTION.ABORT, message, original);
        }
        if (!(message instanceof LiveMessage || message instanceof LiveMessage.Form)) {
            return passed(original, message);
        }
        AtomicInteger count = waiting.get(page.uuid());
        boolean isFull = count != null && count.getAndUpdate(LiveForms::oneMore) >= MAX_WAITING;
        if (isFull || isGone(page)) {
            return new BroadcastAction(BroadcastAction.ACTION.ABORT, message, original);
        }
        LiveMessage.Form form = message instanceof LiveMessage live
                ? live.form(onlyNodes.contains(page.uuid()))
                : (LiveMessage.Form) message;
        if (page.transport() != TRANSPORT.WEBSOCKET) {
            return passed(original, form.text());
        }
        // Messages are binary from the first push on; earlier messages of the library are text.
        page.forceBinaryWrite(true);
        return passed(original, form.bytes());
    }

    /** A {@link LiveMessage} is for cluster pages, a single form for Jobs pages, and text is the number of alerts. */
    private boolean isFor(String uuid, Object message) {
        return switch (message) {
            case LiveMessage _ -> isClusterPage(uuid);
            case LiveMessage.Form _ -> isJobsPage(uuid);
            default -> isAlertsPage(uuid);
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
            onGone(page);
            page.removeFromAllBroadcasters();
            return true;
        }
    }

    private static boolean isStream(AtmosphereResource page) {
        return page.transport() == TRANSPORT.WEBSOCKET || page.transport() == TRANSPORT.SSE;
    }
}
