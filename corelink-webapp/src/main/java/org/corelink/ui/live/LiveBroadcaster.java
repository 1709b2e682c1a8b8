package org.corelink.ui.live;

import java.util.function.Predicate;
import org.atmosphere.cache.UUIDBroadcasterCache;
import org.atmosphere.cpr.AtmosphereResource;
import org.atmosphere.cpr.Broadcaster;
import org.atmosphere.cpr.BroadcasterCache;
import org.atmosphere.cpr.DefaultBroadcaster;
import org.atmosphere.cpr.Deliver;
import org.corelink.shared.Impure;

/**
 * Hands messages out to pages, on the thread that has made them, the push thread, which does nothing else meanwhile. What may
 * wait, the writing, is left to a thread of each page. That a page goes while something is written to it is no fault: it
 * is written down, with other signs of life of the library, at the level of debugging. Made by Atmosphere, by the name of
 * this class.
 */
@Impure
public final class LiveBroadcaster extends DefaultBroadcaster {
    private static final System.Logger LOG = System.getLogger(LiveBroadcaster.class.getName());

    public LiveBroadcaster() {
        // Atmosphere gives it the rest.
    }

    /**
     * {@inheritDoc}
     *
     * <p>The library takes the next poll of a page for the one that it has just answered, if that is still listed, and would never
     * answer it.
     */
    @Override
    public Broadcaster addAtmosphereResource(AtmosphereResource page) {
        for (AtmosphereResource former : resources) {
            if (!isSame(former, page) && former.equals(page) && resources.removeIf(each -> isSame(each, former))) {
                former.resume();
            }
        }
        return super.addAtmosphereResource(page);
    }

    /**
     * {@inheritDoc}
     *
     * <p>If a newer poll has replaced this one, the library would remove the newer poll. This method prevents that.
     */
    @Override
    protected Broadcaster removeAtmosphereResource(AtmosphereResource page, boolean executeDone) {
        boolean isReplaced = resources.contains(page) && resources.stream().noneMatch(each -> isSame(each, page));
        return isReplaced ? this : super.removeAtmosphereResource(page, executeDone);
    }

    @SuppressWarnings("ReferenceEquality") // All polls of a page are equal.
    private static boolean isSame(AtmosphereResource one, AtmosphereResource other) {
        return one == other;
    }

    @Override
    protected void spawnReactor() {
        // Nobody waits for messages: they are handed out at once.
    }

    @Override
    protected void dispatchMessages(Deliver message) {
        push(message);
    }

    /**
     * {@inheritDoc}
     *
     * <p>The library catches what the writing itself throws, but not that the container has taken the request back when
     * the library tidies up after it. {@link LiveForms} lets go of such a page with the next message.
     */
    @Override
    protected void executeAsyncWrite(AsyncWriteToken token) {
        try {
            super.executeAsyncWrite(token);
        } catch (IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "A browser disconnected during a write", e);
        }
    }

    /**
     * Stores messages for pages between two long polls. Pages with an open channel need no cache: they receive a
     * message immediately, or detect the gap. Caching each message for each page would cost as much as sending it. Any
     * thread.
     */
    static final class PollCache extends UUIDBroadcasterCache {
        private final Predicate<String> isStream;

        /** A cache for all but those pages, by their ids, for which {@code isStream} holds. */
        PollCache(Predicate<String> isStream) {
            this.isStream = isStream;
        }

        @Override
        public BroadcasterCache cacheCandidate(String broadcasterId, String uuid) {
            return isStream.test(uuid) ? this : super.cacheCandidate(broadcasterId, uuid);
        }
    }
}
