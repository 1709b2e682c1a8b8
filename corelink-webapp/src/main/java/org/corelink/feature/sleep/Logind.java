package org.corelink.feature.sleep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.corelink.exec.ProcFiles;
import org.corelink.feature.sleep.HostUse.Kind;
import org.corelink.files.ForeignFile;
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
        return root.resolve("run/systemd/sessions");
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
            Map<String, Map<String, String>> sessions = read(sessionDirectory());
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

    /** A session is "closing" after the logout while its processes run on, such as tmux. logind sometimes misses their exit. */
    private boolean isOver(Map<String, String> session) {
        String scope = session.get("SCOPE");
        return scope != null
                && isClosing(session)
                && ProcFiles.processes(root.resolve("proc")).stream()
                        .noneMatch(process ->
                                ProcFiles.beginning(process.resolve("cgroup")).contains("/" + scope));
    }

    private static boolean isClosing(Map<String, String> session) {
        return session.getOrDefault("STATE", "").equals("closing");
    }

    private static HostUse describeSession(String id, Map<String, String> session) {
        return new HostUse(
                Kind.SESSION,
                (isClosing(session) ? "processes left from " : "") + session.getOrDefault("USER", "a user")
                        + "'s login session " + id + " (" + session.getOrDefault("SERVICE", "unknown service") + ")");
    }

    /** The locks that keep the host on. A lock in delay mode only asks for a few seconds' notice. */
    List<HostUse> locks() {
        return HostUse.read(
                "inhibitor locks",
                () -> read(root.resolve("run/systemd/inhibit")).values().stream()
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

    /** Whether a file name is the id of a session or lock. The pipes ({@code 7.ref}) and temporary files ({@code .#7x}) have a dot. */
    static boolean isId(String name) {
        return !name.contains(".");
    }

    /** The fields of each file, by id. */
    private static Map<String, Map<String, String>> read(Path directory) throws IOException {
        Map<String, Map<String, String>> files = new TreeMap<>();
        for (Path file : ForeignFile.list(directory, "*")) {
            String id = String.valueOf(file.getFileName());
            if (isId(id)) {
                ForeignFile.read(file).ifPresent(text -> files.put(id, fields(text)));
            }
        }
        return files;
    }

    private static Map<String, String> fields(String text) {
        return text.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, _) -> first));
    }
}
