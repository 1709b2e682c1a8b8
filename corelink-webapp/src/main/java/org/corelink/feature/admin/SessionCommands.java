package org.corelink.feature.admin;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.corelink.auth.SignedInSession;
import org.corelink.auth.access.Role;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** The commands that are about sessions. */
public final class SessionCommands {
    private static final Parameter USER = Parameter.optional("user", "all sessions of this user");
    private static final Parameter ID = Parameter.optional("id", "the session with this ID, as listed by \"sessions\"");

    private static final Parameter IDLE =
            Parameter.optional("idle", "all sessions idle for at least this many minutes (0 to 480)");

    private static final int LONGEST_IDLE = 480;

    /** 64 bits of a hash: enough to distinguish sessions, and useless for taking over a session. */
    private static final int ID_LENGTH = 16;

    private final SessionControl sessions;

    private SessionCommands(SessionControl sessions) {
        this.sessions = sessions;
    }

    static List<AdminCommand> of(SessionControl sessions) {
        SessionCommands commands = new SessionCommands(sessions);
        return List.of(
                AdminCommand.plain(
                        "sessions",
                        Effect.READS,
                        "Lists active sessions: ID, user, role, IP address, minutes until expiry, and minutes idle.",
                        _ -> commands.list()),
                new AdminCommand(
                                "expire",
                                Effect.CHANGES,
                                "Signs out sessions by user, ID or idle time, and closes their live updates.",
                                List.of(USER, ID, IDLE),
                                commands::expire)
                        .onPage("/manager/people"));
    }

    private CommandResult list() {
        List<SessionEntry> listed = listed(sessions);
        String number = listed.size() == 1 ? "1 session" : listed.size() + " sessions";
        return CommandResult.ok(
                "Listed " + number, listed.stream().map(SessionCommands::line).toList());
    }

    /** Order of the session list: by user, then by time left. */
    public static List<SessionEntry> listed(SessionControl sessions) {
        long now = sessions.nowNanos();
        return sessions.list().stream()
                .sorted(Comparator.comparing(
                                (SignedInSession session) -> session.user().name())
                        .thenComparingLong(session -> session.deadlineNanos() - now))
                .map(session -> listed(session, now))
                .toList();
    }

    private static SessionEntry listed(SignedInSession session, long nowNanos) {
        return new SessionEntry(
                idOf(session.key()),
                session.user().name(),
                session.roles().stream().max(Role::compareTo).orElse(Role.VIEWER),
                session.address().isEmpty() ? Optional.empty() : Optional.of(session.address()),
                Duration.ofNanos(session.deadlineNanos() - nowNanos),
                Duration.ofNanos(nowNanos - session.usedNanos()));
    }

    /** Names a session without opening it. */
    public static String idOf(String key) {
        return key.substring(0, Math.min(ID_LENGTH, key.length()));
    }

    private static String line(SessionEntry session) {
        return String.join(
                "\t",
                session.id(),
                session.user(),
                session.role().roleName(),
                session.address().orElse(ClusterCommands.UNKNOWN),
                Long.toString(session.left().toMinutes()),
                Long.toString(session.idle().toMinutes()));
    }

    private CommandResult expire(Arguments arguments) throws InvalidArgumentException {
        if (arguments.values().size() != 1) {
            throw new InvalidArgumentException("Specify [user], [id] or [idle]");
        }
        int ended = sessions.end(chosen(arguments), "ended by an administrator");
        if (ended == 0) {
            return CommandResult.failed("No matching session. Use [sessions] to see all sessions.");
        }
        return CommandResult.ok("Signed out " + (ended == 1 ? "1 session" : ended + " sessions"));
    }

    private Predicate<SignedInSession> chosen(Arguments arguments) throws InvalidArgumentException {
        Optional<String> user = arguments.get(USER.name());
        if (user.isPresent()) {
            return session -> session.user().name().equals(user.get());
        }
        Optional<String> id = arguments.get(ID.name());
        if (id.isPresent()) {
            return session -> idOf(session.key()).equals(id.get());
        }
        long idleNanos =
                Duration.ofMinutes(minutes(arguments.required(IDLE.name()))).toNanos();
        long nowNanos = sessions.nowNanos();
        return session -> nowNanos - session.usedNanos() >= idleNanos;
    }

    private static int minutes(String value) throws InvalidArgumentException {
        if (value.matches("\\d{1,3}") && Integer.parseInt(value) <= LONGEST_IDLE) {
            return Integer.parseInt(value);
        }
        throw new InvalidArgumentException("[idle] must be between 0 and " + LONGEST_IDLE + " minutes");
    }
}
