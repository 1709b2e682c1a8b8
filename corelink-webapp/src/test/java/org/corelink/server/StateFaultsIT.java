package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;

/**
 * The console reports a file that is unreadable, of the wrong type, or writable for other users. It then denies access
 * and continues. These consoles are root without the right to pass by permissions.
 */
@NeedsRoot
class StateFaultsIT extends Endurance {
    private static final String[] HELD_BY_PERMISSIONS = {"setpriv", "--bounding-set=-dac_override,-dac_read_search"};

    private static void permit(Path path, String permissions) throws Exception {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }

    @Test
    void filesOfAnotherOwnerOpenNothingAndAreSaid() throws Exception {
        start(HELD_BY_PERMISSIONS);
        settlePort();
        try (ConsoleClient before = signedIn()) {
            server.terminate();
            Shell.run("chown", "nobody", data().resolve("sessions").toString());
            start(HELD_BY_PERMISSIONS);
            awaitService();
            assertThat(isIn(before))
                    .as("a session that others could have written")
                    .isFalse();
            eventually(
                    () -> assertThat(server.log()).contains("Can't use " + data().resolve("sessions"), "sessions.bad"));
        }
        server.terminate();
        for (String name : List.of("sessions", "gossip-identity")) {
            permit(data().resolve(name), "rw-rw-rw-");
        }
        start(HELD_BY_PERMISSIONS);
        awaitService();
        eventually(() ->
                assertThat(server.log()).contains("sessions.bad", "gossip-identity.bad", "writable by other users"));
        requireNothingUnexpected();
    }

    @Test
    void unreadableIdentityIsSaidAtTheStartWithWhatToDo() throws Exception {
        start(HELD_BY_PERMISSIONS);
        server.terminate();
        Path identity = data().resolve("gossip-identity");
        permit(identity, "---------");
        ServerProcess refused = launch(HELD_BY_PERMISSIONS);
        assertThat(refused.awaitExit()).isEqualTo(1);
        assertThat(refused.log())
                .contains("permission denied for " + identity, "Make sure that")
                .doesNotContain("\tat ");
        permit(identity, "rw-------");
        start(HELD_BY_PERMISSIONS);
        awaitService();
    }

    @Test
    void folderThatCannotBeUsedAnyMoreIsSaidAndTheConsoleServesOn() throws Exception {
        start(HELD_BY_PERMISSIONS);
        requireService();
        Holdings before = Holdings.of(server);
        permit(data(), "---------");
        try (ConsoleClient person = signedIn()) {
            eventually(() ->
                    assertThat(server.log()).contains("everyone has to sign in again", "appears only in this log"));
            permit(data(), "rwx------");
            awaitService();
            assertThat(isIn(person)).isTrue();
        }
        assertThat(Files.readString(data().resolve("audit.log"))).contains(account.name());
        awaitBaseLine(before);
        requireNothingUnexpectedBut("appears only in this log");
    }

    @Test
    void foldersInThePlaceOfFilesAreSaidAndTheConsoleServesOn() throws Exception {
        start(HELD_BY_PERMISSIONS);
        requireService();
        Holdings before = Holdings.of(server);
        List<String> names = List.of("sessions", "audit.log", "roles", "manager-addresses", "api-tokens");
        for (String name : names) {
            Files.deleteIfExists(data().resolve(name));
            Files.createDirectory(data().resolve(name));
        }
        try (ConsoleClient person = signedIn()) {
            assertThat(person.get("api/v1/cluster").statusCode()).isEqualTo(200);
            eventually(() -> assertThat(server.log())
                    .contains(
                            "Can't write to " + data().resolve("sessions"),
                            "Could not write to " + data().resolve("audit.log"),
                            "roles: it is a directory"));
            for (String name : names) {
                Files.delete(data().resolve(name));
            }
            awaitService();
            assertThat(isIn(person)).isTrue();
        }
        assertThat(data().resolve("sessions")).isRegularFile();
        awaitBaseLine(before);
        requireNothingUnexpectedBut("appears only in this log");
    }
}
