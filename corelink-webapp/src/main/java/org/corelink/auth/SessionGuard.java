package org.corelink.auth;

import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionIdListener;
import jakarta.servlet.http.HttpSessionListener;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.Role;
import org.corelink.shared.Impure;
import org.corelink.shared.SleepMeter;

/**
 * Tracks all sessions, ends each at its deadline, and keeps them across a restart. When a session ends, the container
 * closes its WebSockets. Any thread.
 */
@Impure
public final class SessionGuard implements HttpSessionListener, HttpSessionIdListener {
    private static final System.Logger LOG = System.getLogger(SessionGuard.class.getName());

    private final SessionTable table;
    private final Map<String, HttpSession> live = new ConcurrentHashMap<>();
    private final SessionFile file;
    private final AuditLog audit;
    private final SleepMeter sleep = new SleepMeter();
    private volatile boolean frozen;

    /**
     * A guard of the sessions in {@code path}, and of those to come.
     *
     * @param path the file that keeps them; none is there yet at the first start
     * @param idleLimit how long a session may go unused; empty for as long as it lasts
     */
    public SessionGuard(Path path, Optional<Duration> idleLimit, AuditLog audit) {
        table = new SessionTable(idleLimit);
        file = new SessionFile(path);
        this.audit = audit;
        table.restore(file.load());
    }

    @Override
    public void sessionCreated(HttpSessionEvent event) {
        String key = keyOf(event);
        live.put(key, event.getSession());
        table.onCreated(key, System.nanoTime());
        table.tooMany(other -> !SignInDialogs.isWaiting(live.get(other))).forEach(other -> end(other, "too many"));
    }

    @Override
    public void sessionIdChanged(HttpSessionEvent event, String oldId) {
        String oldKey = SignedInSession.keyOf(oldId);
        String newKey = keyOf(event);
        live.remove(oldKey);
        live.put(newKey, event.getSession());
        table.onRenamed(oldKey, newKey);
        if (table.find(newKey).isPresent()) {
            save();
        }
    }

    @Override
    public void sessionDestroyed(HttpSessionEvent event) {
        String key = keyOf(event);
        live.remove(key);
        if (!frozen) {
            end(key, "signed out");
        }
    }

    private static String keyOf(HttpSessionEvent event) {
        return SignedInSession.keyOf(event.getSession().getId());
    }

    /** Somebody has signed in, in the session with that id. */
    public void onSignedIn(String id, UserPrincipal user, Set<Role> roles, String address) {
        if (table.onSignedIn(SignedInSession.keyOf(id), user, roles, address, System.nanoTime())) {
            save();
        }
    }

    /** The person gave the password again, in the session with that id. */
    public void onPasswordGiven(String id) {
        table.onPasswordGiven(SignedInSession.keyOf(id), System.nanoTime());
        save();
    }

    /** The person has these roles now. */
    void onRoles(SignedInSession session, Set<Role> roles) {
        if (!session.roles().equals(roles)) {
            table.onRoles(session.key(), roles);
            save();
        }
    }

    public void onUsed(String id) {
        table.onUsed(SignedInSession.keyOf(id), System.nanoTime());
    }

    /** The session with that id, if somebody is signed in: in this run of the server, or before. */
    public Optional<SignedInSession> find(String id) {
        return table.find(SignedInSession.keyOf(id));
    }

    public List<SignedInSession> list() {
        return table.signedIn();
    }

    /**
     * Ends the sessions that are due. Called about once a second.
     *
     * @param writer runs the steps that can wait for a disk or a connection
     */
    public void sweep(Executor writer) {
        long slept = sleep.look();
        if (slept > 0) {
            table.onSlept(slept);
            writer.execute(this::save);
        }
        if (!table.due(System.nanoTime()).isEmpty()) {
            writer.execute(() -> table.due(System.nanoTime()).forEach(this::end));
        }
    }

    /**
     * Ends all sessions that {@code which} names.
     *
     * @param reason for the audit line
     * @return how many there were
     */
    public int end(Predicate<SignedInSession> which, String reason) {
        List<SignedInSession> ending = table.signedIn().stream().filter(which).toList();
        ending.forEach(session -> end(session.key(), reason));
        return ending.size();
    }

    private void end(String key, String reason) {
        Optional<SignedInSession> session = table.find(key);
        boolean wasSignedIn = table.onEnded(key);
        HttpSession open = live.remove(key);
        if (open != null) {
            invalidate(open);
        }
        if (wasSignedIn) {
            session.ifPresent(ended -> audit.record(
                    AuditEvent.of("session-ended", ended.address(), ended.user().name())
                            .with("reason", reason)));
            save();
        }
    }

    private static void invalidate(HttpSession session) {
        try {
            session.invalidate();
        } catch (IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "session had ended already", e);
        }
    }

    /** The server ends: what the container destroys from now on is to go on after the restart. */
    public void freeze() {
        frozen = true;
    }

    /** Writers wait for each other, so the newest state is written last. */
    private synchronized void save() {
        file.save(table.signedIn());
    }
}
