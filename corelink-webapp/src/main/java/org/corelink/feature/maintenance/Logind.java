package org.corelink.feature.maintenance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.corelink.feature.maintenance.HostUse.Kind;
import org.corelink.node.linux.LogindFiles;
import org.corelink.node.linux.ProcessTable;
import org.corelink.shared.Impure;

/**
 * The sessions and inhibitor locks of systemd-logind, from its files in {@code /run}.
 *
 * @param root {@code /} outside tests
 */
@Impure
record Logind(Path root) {
    /** Login screens, systemd's user managers and cron jobs. Any other class counts as a user, including future ones. */
    private static final Set<String> SYSTEM_CLASSES =
            Set.of("greeter", "lock-screen", "manager", "manager-early", "background", "background-light");

    /** Other locks only claim a key or the lid switch, as every login screen does. */
    private static final Set<String> STAY_ON = Set.of("shutdown", "sleep", "idle");

    Path sessionDirectory() {
        return files().sessionDirectory();
    }

    private LogindFiles files() {
        return new LogindFiles(root.resolve("run"));
    }

    /**
     * The sessions of users.
     *
     * @param onSession gets the id of every session that was read, whether or not it belongs to a user
     */
    List<HostUse> sessions(Consumer<String> onSession) {
        if (Files.exists(root.resolve(".dockerenv")) || Files.exists(root.resolve("run/.containerenv"))) {
            return List.of(HostUse.unknown("CoreLink runs in a container, which hides the host's sessions (install it"
                    + " on the host to use --idle)"));
        }
        if (Files.notExists(sessionDirectory())) {
            return List.of(HostUse.unknown("desktop sessions are not visible without systemd-logind"));
        }
        return HostUse.read("login sessions", () -> {
            Map<String, Map<String, String>> sessions = files().sessions();
            sessions.keySet().forEach(onSession);
            return sessions.entrySet().stream()
                    .filter(session -> isUser(session.getValue()) && !isOver(session.getValue()))
                    .map(session -> describeSession(session.getKey(), session.getValue()))
                    .toList();
        });
    }

    private static boolean isUser(Map<String, String> session) {
        return !SYSTEM_CLASSES.contains(session.getOrDefault("CLASS", ""))
                || session.getOrDefault("SERVICE", "").equals("sshd");
    }

    /** logind sometimes misses the exit of the last process of a closing session. */
    private boolean isOver(Map<String, String> session) {
        String scope = session.get("SCOPE");
        return scope != null
                && LogindFiles.isClosing(session)
                && ProcessTable.under(root).recent().stream()
                        .noneMatch(process -> process.cgroups().isInUnit(scope));
    }

    private static HostUse describeSession(String id, Map<String, String> session) {
        return new HostUse(
                Kind.SESSION,
                (LogindFiles.isClosing(session) ? "processes left from " : "") + session.getOrDefault("USER", "a user")
                        + "'s login session " + id + " (" + session.getOrDefault("SERVICE", "unknown service") + ")");
    }

    /** The locks that keep the host on. A lock in delay mode only asks for a few seconds' notice. */
    List<HostUse> locks() {
        return HostUse.read(
                "inhibitor locks",
                () -> files().locks().stream()
                        .filter(lock -> !lock.getOrDefault("MODE", "").equals("delay"))
                        .filter(lock -> Arrays.stream(
                                        lock.getOrDefault("WHAT", "shutdown").split(":", -1))
                                .anyMatch(STAY_ON::contains))
                        .map(lock -> new HostUse(
                                Kind.LOCK,
                                "an inhibitor lock held by " + lock.getOrDefault("WHO", "an unknown process") + " ("
                                        + lock.getOrDefault("WHY", "no reason given") + ")"))
                        .toList());
    }
}
