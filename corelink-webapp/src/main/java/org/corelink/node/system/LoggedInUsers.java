package org.corelink.node.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.LoginRecord;
import org.corelink.node.linux.LogindFiles;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * Counts the users that {@code who} lists; a user with several sessions counts once. Distributions replace {@code utmp} by the session
 * files of systemd-logind, because its times end in 2038.
 *
 * @param run where both are
 * @param proc the processes of this host
 */
@Impure
record LoggedInUsers(Path run, Path proc) {
    /** {@code USER_PROCESS}. */
    private static final short SESSION = 7;

    private static final int MOST_ENTRIES = 4_096;

    /** The session class of people, as opposed to services and greeters. Since systemd 256, root has the class {@code user-early}. */
    private static final Pattern PERSON = Pattern.compile("user(?:-[a-z-]++)?");

    /** Null if this host has neither, as in some containers. */
    @Nullable
    Integer count() {
        try {
            return (int) LoginRecord.newest(run.resolve("utmp"), MOST_ENTRIES).stream()
                    // A session that was not closed properly stays in the file.
                    .filter(entry -> entry.type() == SESSION
                            && LinuxProcess.of(proc, entry.process()).exists())
                    .map(LoginRecord::user)
                    .distinct()
                    .count();
        } catch (IOException e) {
            // This distribution has no such file.
            return countSessions();
        }
    }

    private @Nullable Integer countSessions() {
        LogindFiles logind = new LogindFiles(run);
        try {
            return Files.notExists(logind.sessionDirectory())
                    ? null
                    : (Integer) (int) logind.sessions().values().stream()
                            .filter(session -> PERSON.matcher(session.getOrDefault("CLASS", ""))
                                            .matches()
                                    && !LogindFiles.isClosing(session))
                            .filter(session -> LogindFiles.isGraphical(session) || "tty".equals(session.get("TYPE")))
                            .map(session -> session.get("UID"))
                            .distinct()
                            .count();
        } catch (IOException e) {
            return null;
        }
    }
}
