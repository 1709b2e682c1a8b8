package org.corelink.ui.live;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.atmosphere.client.TrackMessageSizeInterceptor;
import org.atmosphere.cpr.ApplicationConfig;
import org.atmosphere.cpr.AtmosphereFramework;
import org.atmosphere.cpr.AtmosphereResource;
import org.atmosphere.cpr.AtmosphereServlet;
import org.atmosphere.cpr.Broadcaster;
import org.atmosphere.cpr.BroadcasterConfig;
import org.atmosphere.interceptor.HeartbeatInterceptor;
import org.atmosphere.interceptor.IdleResourceInterceptor;
import org.corelink.auth.ConsoleCookies;
import org.corelink.auth.SecureCookie;
import org.corelink.shared.Impure;
import org.corelink.ui.live.LiveBroadcaster.PollCache;
import org.corelink.ui.live.LiveForms.Part;
import org.corelink.ui.live.LivePush.LiveChannel;
import org.jspecify.annotations.Nullable;

/**
 * The push channel: WebSocket, server-sent events and long polling under one path, by Atmosphere. Who may open it is
 * decided by the security constraint on that path in {@code web.xml}, before anything here runs.
 */
@Impure
public final class LiveServlet extends AtmosphereServlet implements LiveChannel, JobChannel {
    public static final String PATH = "/live/push";

    private static final long serialVersionUID = 1L;

    private static final System.Logger LOG = System.getLogger(LiveServlet.class.getName());

    /** Messages kept for a page between two long polls; a page that missed more sees the gap and fetches a snapshot. */
    private static final String CACHED_PER_CLIENT = "16";

    /** Of such a message, and of a page that has not asked for so long. Seconds. */
    private static final String KEPT_SECONDS = "30";

    private static final String CLEANING_SECONDS = "30";

    /** A page that takes nothing for so long is given up. */
    private static final String WRITE_TIMEOUT_MS = "10000";

    private static final String IDLE_LIMIT_MS = "30000";

    /** A thread that has written to a page ends; it would wait for the next message for this time, and be woken to end. */
    private static final String NO_WAIT = "0";

    /** Null until the container has called {@link #init}, from another thread than those that push. */
    private transient volatile @Nullable Broadcaster broadcaster;

    private transient volatile Runnable onOpened = () -> {};

    private final transient LiveForms forms = new LiveForms();
    private final transient Predicate<String> displays;

    /**
     * A channel that has no clients before the container starts it.
     *
     * @param displays whether the display link with this key is valid now
     */
    public LiveServlet(Predicate<String> displays) {
        super(false, false);
        this.displays = displays;
    }

    @Override
    public void init(ServletConfig config) throws ServletException {
        configureFramework(config, false);
        AtmosphereFramework framework = framework();
        configure(framework);
        super.init(config);
        // The requests of WebSockets do not know their context.
        SecureCookie cookie = ConsoleCookies.of(config.getServletContext()).display();
        framework.addAtmosphereHandler(
                PATH,
                new LiveHandler(forms, cookie, displays, () -> onOpened.run()),
                PATH,
                List.of(new TrackMessageSizeInterceptor()));
        framework.interceptor(new LostPages(() -> forms.retain(this::openPages)));
        Broadcaster opened = framework.getBroadcasterFactory().lookup(PATH, true);
        PollCache cache = new PollCache(forms::isStream);
        cache.configure(framework.getAtmosphereConfig());
        BroadcasterConfig settings = opened.getBroadcasterConfig();
        settings.getBroadcasterCache().cleanup();
        settings.setBroadcasterCache(cache).addFilter(forms);
        // The library starts only what it has made itself; nothing of a page that has gone would be forgotten.
        cache.start();
        broadcaster = opened;
    }

    private static void configure(AtmosphereFramework framework) {
        // The one handler is given above. Otherwise the library reads all classes twice, to find more.
        framework.addInitParameter(ApplicationConfig.SCAN_CLASSPATH, "false");
        framework.setLibPath("");
        framework.addInitParameter("org.atmosphere.container.JSR356AsyncSupport.mappingPath", PATH);
        framework.addInitParameter("org.atmosphere.cpr.jsr356.pathMappingLength", "1");
        framework.addInitParameter(ApplicationConfig.PROPERTY_SESSION_SUPPORT, "true");
        // Wall displays have none.
        framework.addInitParameter(ApplicationConfig.PROPERTY_SESSION_CREATE, "false");
        framework.addInitParameter(ApplicationConfig.DROP_ACCESS_CONTROL_ALLOW_ORIGIN_HEADER, "true");
        // SameOriginValve checks this. The library compares with the Host header, which a reverse proxy changes.
        framework.addInitParameter(ApplicationConfig.WEBSOCKET_REQUIRE_SAME_ORIGIN, "false");
        framework.addInitParameter(ApplicationConfig.BROADCASTER_CLASS, LiveBroadcaster.class.getName());
        framework.addInitParameter(ApplicationConfig.BROADCASTER_WAIT_TIME, NO_WAIT);
        // A beat would be timed anew with every message. The server speaks every 3 s anyway.
        framework.addInitParameter(
                ApplicationConfig.DISABLE_ATMOSPHEREINTERCEPTORS,
                HeartbeatInterceptor.class.getName() + "," + IdleResourceInterceptor.class.getName());
        // The default is a thread for each processor, and each timer wakes two of them.
        framework.addInitParameter(ApplicationConfig.SCHEDULER_THREADPOOL_MAXSIZE, "1");
        framework.addInitParameter(ApplicationConfig.UUIDBROADCASTERCACHE_MAX_PER_CLIENT, CACHED_PER_CLIENT);
        framework.addInitParameter(ApplicationConfig.UUIDBROADCASTERCACHE_MESSAGE_TTL, KEPT_SECONDS);
        framework.addInitParameter(ApplicationConfig.UUIDBROADCASTERCACHE_CLIENT_IDLETIME, KEPT_SECONDS);
        framework.addInitParameter(ApplicationConfig.UUIDBROADCASTERCACHE_IDLE_CACHE_INTERVAL, CLEANING_SECONDS);
        // Pages send the library's own few words only.
        framework.addInitParameter(ApplicationConfig.WEBSOCKET_MAXTEXTSIZE, "4096");
        framework.addInitParameter(ApplicationConfig.WEBSOCKET_MAXBINARYSIZE, "4096");
        framework.addInitParameter(ApplicationConfig.WEBSOCKET_BUFFER_SIZE, "4096");
        framework.addInitParameter(ApplicationConfig.WEBSOCKET_WRITE_TIMEOUT, WRITE_TIMEOUT_MS);
        // The server sends every 3 s; a channel that accepted nothing for so long has lost its page.
        framework.addInitParameter(ApplicationConfig.WEBSOCKET_IDLETIME, IDLE_LIMIT_MS);
        framework.addInitParameter(ApplicationConfig.MAX_INACTIVE, IDLE_LIMIT_MS);
        // Virtual threads write to slow pages, so a blocked write delays no other page.
        framework.addInitParameter("org.atmosphere.useVirtualThreads", "true");
        framework.addInitParameter(ApplicationConfig.BROADCASTER_SHARABLE_THREAD_POOLS, "true");
        framework.addInitParameter(ApplicationConfig.ANALYTICS, "false");
    }

    /**
     * {@inheritDoc}
     *
     * <p>A session may have ended after the library had asked whether to keep the request, and before it did: there was
     * nothing to close then, and it would be kept for good.
     */
    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        if (request.getProtocol().startsWith("HTTP/1")) {
            // The next request on this connection could get the same response, and with it a late write of the library.
            response.setHeader("Connection", "close");
        }
        HttpSession session = request.getSession(false);
        super.service(request, response);
        if (request.isAsyncStarted() && !LiveHandler.isDisplay(request) && LiveHandler.hasEnded(session)) {
            complete(request.getAsyncContext());
        }
    }

    private static void complete(AsyncContext kept) {
        try {
            kept.complete();
        } catch (IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "The push connection was closed with its session", e);
        }
    }

    @Override
    public int clients() {
        return (int) openParts().filter(Part::isOfCluster).count();
    }

    @Override
    public boolean hasClients() {
        return openParts().anyMatch(Part::isOfCluster);
    }

    @Override
    public boolean isOpen() {
        return !openPages().isEmpty();
    }

    /** Only the broadcaster knows which pages are open. */
    private Collection<AtmosphereResource> openPages() {
        Broadcaster open = broadcaster;
        return open == null ? List.of() : open.getAtmosphereResources();
    }

    private Stream<Part> openParts() {
        return openPages().stream().map(forms::partOf);
    }

    @Override
    public void whenOpened(Runnable task) {
        onOpened = task;
    }

    @Override
    public void broadcast(LiveMessage message) {
        Broadcaster open = broadcaster;
        if (open != null) {
            // Delivery is per page and asynchronous; a page that misses a message finds the gap by its numbers.
            var _ = open.broadcast(message);
        }
    }

    @Override
    public void showAlerts(IntSupplier count) {
        Broadcaster open = broadcaster;
        if (open != null && openParts().anyMatch(Part.ALERT_COUNT::equals)) {
            var _ = open.broadcast(Integer.toString(count.getAsInt()));
        }
    }

    @Override
    public boolean hasJobPages() {
        return openParts().anyMatch(Part.JOBS::equals);
    }

    @Override
    public void sendJobs(byte[] json) {
        Broadcaster open = broadcaster;
        if (open != null) {
            var _ = open.broadcast(new LiveMessage.Form(() -> json));
        }
    }

    /** Closes what is open in a session. Any thread. */
    public void closeAllOf(HttpSession session) {
        LiveHandler.markEnded(session);
        for (AtmosphereResource resource : openPages()) {
            if (session.equals(LiveHandler.sessionOf(resource))) {
                close(resource);
            }
        }
    }

    private void close(AtmosphereResource resource) {
        try {
            resource.close();
        } catch (IOException | IllegalStateException e) {
            log("The push connection was already closed", e);
        }
    }

    /**
     * Closes the channels of a session that ends. The container does so with WebSockets only; server-sent events and long polls
     * would go on.
     */
    public static final class EndWithSession implements HttpSessionListener {
        private final Consumer<HttpSession> close;

        /**
         * A listener for the container.
         *
         * @param close closes what was opened in a session
         */
        public EndWithSession(Consumer<HttpSession> close) {
            this.close = close;
        }

        @Override
        public void sessionDestroyed(HttpSessionEvent event) {
            close.accept(event.getSession());
        }
    }
}
