package org.corelink.ui.live;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.function.Predicate;
import org.atmosphere.cpr.AtmosphereResource;
import org.atmosphere.cpr.AtmosphereResource.TRANSPORT;
import org.atmosphere.cpr.AtmosphereResourceEvent;
import org.atmosphere.handler.AbstractReflectorAtmosphereHandler;
import org.corelink.auth.SecureCookie;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** Keeps each page's request open and writes messages to it; what pages send is ignored. Atmosphere's threads. */
@Impure
final class LiveHandler extends AbstractReflectorAtmosphereHandler {
    private static final System.Logger LOG = System.getLogger(LiveHandler.class.getName());

    /** Request attribute: the session in which a channel was opened. */
    static final String SESSION = LiveHandler.class.getName() + ".session";

    /** Request attribute: the key of the display link that opened a channel without a session. */
    private static final String DISPLAY = LiveHandler.class.getName() + ".display";

    /** Session attribute: it is ending, and no channel may open in it any more. */
    private static final String ENDED = LiveHandler.class.getName() + ".ended";

    /** Of a long poll: not one that the container would compress for each page. */
    private static final String UNCOMPRESSED = "application/octet-stream";

    /** There is an update every 3 s. A poll that the library has lost ends then, and the page asks again. */
    private static final long LONGEST_POLL_MS = 15_000;

    private final LiveForms forms;
    private final SecureCookie displayCookie;
    private final Predicate<String> displays;
    private final Runnable onOpened;

    /**
     * A handler of pages whose messages {@code forms} counts.
     *
     * @param displayCookie the cookie with the key of a display link
     * @param displays whether the display link with this key is valid now
     */
    LiveHandler(LiveForms forms, SecureCookie displayCookie, Predicate<String> displays, Runnable onOpened) {
        this.onOpened = onOpened;
        this.forms = forms;
        this.displayCookie = displayCookie;
        this.displays = displays;
    }

    @Override
    public void onRequest(AtmosphereResource page) throws IOException {
        if (!"GET".equals(page.getRequest().getMethod())) {
            return;
        }
        boolean display = isDisplay(page.getRequest());
        HttpSession session = display ? null : page.getRequest().getSession(false);
        page.getRequest().setAttribute(SESSION, session);
        page.getRequest().setAttribute(DISPLAY, display ? displayKey(page.getRequest()) : null);
        boolean isPoll = page.transport() == TRANSPORT.LONG_POLLING;
        if (isPoll) {
            page.getResponse().setContentType(UNCOMPRESSED);
        }
        forms.onOpen(page);
        try {
            page.suspend(isPoll ? LONGEST_POLL_MS : -1);
        } finally {
            // Also after a failure, because only greeted pages are ever forgotten.
            forms.onGreeted(page);
        }
        onOpened.run();
        // The session may have ended before this channel was one of those that are closed with it.
        if (display ? hasExpired(page) : hasEnded(session)) {
            page.close();
        }
    }

    /** Whether a request was admitted without a sign-in. Only wall displays are. */
    static boolean isDisplay(HttpServletRequest request) {
        return request.getUserPrincipal() == null;
    }

    private String displayKey(HttpServletRequest request) {
        return displayCookie.valueIn(request.getCookies(), displays).orElse("");
    }

    /** Whether the page belongs to a display link that has expired or was revoked. */
    private boolean hasExpired(AtmosphereResource page) {
        return page.getRequest().getAttribute(DISPLAY) instanceof String key && !displays.test(key);
    }

    /** Before the channels of a session are closed: those that open meanwhile close themselves. */
    static void markEnded(HttpSession session) {
        try {
            session.setAttribute(ENDED, true);
        } catch (IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "The push connection was already closed", e);
        }
    }

    /** Whether channels of that session are to be closed; null if it was gone already. */
    static boolean hasEnded(@Nullable HttpSession session) {
        try {
            return session == null || session.getAttribute(ENDED) != null;
        } catch (IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "A push connection was opened while its session expired", e);
            return true;
        }
    }

    /** The session in which the page opened its channel; null if there is none any more, or if the page has gone. */
    static @Nullable HttpSession sessionOf(AtmosphereResource page) {
        try {
            return page.getRequest().getAttribute(SESSION) instanceof HttpSession session ? session : null;
        } catch (IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "A browser disconnected", e);
            return null;
        }
    }

    @Override
    public void onStateChange(AtmosphereResourceEvent event) throws IOException {
        Object message = event.getMessage();
        if (message == null) {
            // A page that ends: its request may belong to the container again.
            return;
        }
        if (hasExpired(event.getResource())) {
            event.getResource().close();
            return;
        }
        forms.onWritten(event.getResource());
        if (message instanceof byte[] bytes) {
            event.getResource().getResponse().write(bytes);
        } else {
            super.onStateChange(event);
        }
    }

    @Override
    public void destroy() {
        // Nothing is held.
    }
}
