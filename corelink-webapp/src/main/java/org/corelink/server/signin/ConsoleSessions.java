package org.corelink.server.signin;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.catalina.Session;
import org.apache.catalina.session.StandardManager;
import org.corelink.auth.SessionGuard;
import org.corelink.auth.SignedInSession;
import org.jspecify.annotations.Nullable;

/**
 * Tomcat's sessions. {@link SessionGuard} restores them after a restart with user and roles only.
 */
public final class ConsoleSessions extends StandardManager {
    private static final String FORM = "FORM";

    /** The longest time that a new id needs to reach the browser. */
    private static final Duration ON_ITS_WAY = Duration.ofSeconds(8);

    private final SessionGuard guard;

    /** Former ids of signed-in sessions, with the time of the change. */
    private final Map<String, Long> replaced = new ConcurrentHashMap<>();

    public ConsoleSessions(SessionGuard guard) {
        this.guard = guard;
        // No file of Java-serialised sessions.
        setPathname(null);
    }

    @Override
    public @Nullable Session findSession(@Nullable String id) throws IOException {
        Session session = super.findSession(id);
        if (session != null || id == null || isJustReplaced(id)) {
            return session;
        }
        SignedInSession saved = guard.find(id).orElse(null);
        return saved == null ? null : revive(id, saved);
    }

    @Override
    protected void changeSessionId(Session session, String newId, boolean notifySession, boolean notifyContainer) {
        replaced.keySet().removeIf(id -> !isJustReplaced(id));
        if (session.getPrincipal() != null) {
            // Before the guard learns the new id, a request could revive the former one.
            replaced.put(session.getIdInternal(), System.nanoTime());
        }
        super.changeSessionId(session, newId, notifySession, notifyContainer);
    }

    /** Whether the session has a new id, which its browser may not know yet. */
    boolean isJustReplaced(@Nullable String id) {
        Long since = id == null ? null : replaced.get(id);
        return since != null && System.nanoTime() - since < ON_ITS_WAY.toNanos();
    }

    private synchronized Session revive(String id, SignedInSession saved) throws IOException {
        Session present = super.findSession(id);
        if (present != null) {
            return present;
        }
        Session revived = createSession(id);
        revived.setAuthType(FORM);
        revived.setPrincipal(ConsoleRealm.principal(saved.user(), saved.roles()));
        return revived;
    }

    @Override
    protected void stopInternal() throws org.apache.catalina.LifecycleException {
        guard.freeze();
        super.stopInternal();
    }
}
