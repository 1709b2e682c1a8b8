package org.corelink.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.TokenFile;
import org.corelink.ui.manager.AdminCommand.Caller;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.Commands;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenCommandsTest {
    private static final String FIRST = "a".repeat(32);
    private static final String SECOND = "b".repeat(32);
    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");

    private Path path;
    private TokenFile tokens;

    @BeforeEach
    void open(@TempDir Path directory) {
        path = directory.resolve(TokenFile.NAME);
        tokens = new TokenFile(path);
    }

    private void write(String content, String permissions) throws IOException {
        Files.writeString(path, content);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }

    private CommandResult run(String command, String... namesAndValues) {
        Map<String, List<String>> given = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            given.put(namesAndValues[i], List.of(namesAndValues[i + 1]));
        }
        Commands commands = new Commands(TokenCommands.of(tokens));
        return commands.run(commands.find(command).orElseThrow(), given, new Caller("anna", ZoneOffset.UTC, ""));
    }

    @Test
    void newTokenWorksUntilItIsRevokedAndIsNeverShownAgain() {
        CommandResult created = run("createToken", "name", "night job", "role", "Operator");
        String token = created.body().strip();
        assertThat(tokens.find(token)).hasValue(new TokenFile.Access(Role.OPERATOR, "night-job"));
        assertThat(created.audit() + run("tokens").text()).doesNotContain(token);
        assertThat(run("revokeToken", "name", "night-job").text()).isEqualTo("OK - Revoked API token [night-job]\n");
        assertThat(tokens.accepts(token)).isFalse();
    }

    @Test
    void commentsAndOtherLinesAreKept() throws IOException {
        String kept = "# für Grafana\r\n" + FIRST + "   # since May\r\n\r\n# cron\r\n";
        write(kept + SECOND + " admin cron\r\n" + SECOND + "  admin  cron", "rw-------");
        String token = run("createToken", "name", "new").body().strip();
        assertThat(run("revokeToken", "name", "cron").done()).isTrue();
        assertThat(Files.readString(path)).isEqualTo(kept + token + " viewer new\r\n");
    }

    @Test
    void tokensWithoutAUniqueNameAreRevokedById() throws IOException {
        write(FIRST + " admin cron\n" + SECOND + " viewer cron\n" + "c".repeat(32) + "\n", "rw-------");
        assertThat(run("revokeToken", "name", "cron").message()).startsWith("2 API tokens have this name");
        assertThat(run("revokeToken", "name", tokens.list().getLast().id()).done())
                .isTrue();
        assertThat(run("revokeToken", "name", tokens.list().getFirst().id()).done())
                .isTrue();
        assertThat(Files.readAllLines(path)).containsExactly(SECOND + " viewer cron");
    }

    @ParameterizedTest
    @CsvSource({
        "a#b, admin, [name] must",
        "ü, admin, [name] must",
        "x, root, [role] must",
        "cron, admin, already exists"
    })
    void invalidArgumentsChangeNothing(String name, String role, String message) throws IOException {
        write(FIRST + " admin cron\n", "rw-------");
        assertThat(run("createToken", "name", name, "role", role).firstLine())
                .startsWith("FAIL")
                .contains(message);
        assertThat(Files.readAllLines(path)).hasSize(1);
    }

    @Test
    void exposedFileIsNotRevivedByRewritingIt() throws IOException {
        write(FIRST + " admin cron\n", "rw-r--r--");
        assertThat(run("createToken", "name", "new").firstLine())
                .startsWith("FAIL")
                .contains("chmod 600");
        assertThat(run("tokens").message()).contains("are being ignored");
        assertThat(tokens.accepts(FIRST)).isFalse();
    }

    @Test
    void fileNeverGrowsBeyondTheSizeAtWhichItIsIgnored() throws IOException {
        write(FIRST + "\n" + "#\n".repeat((64 * 1024 - 40) / 2), "rw-------");
        assertThat(run("createToken", "name", "new").firstLine())
                .startsWith("FAIL")
                .contains("would exceed");
        assertThat(tokens.accepts(FIRST)).isTrue();
    }

    @Test
    void lastUseIsSavedHourlyAndAtShutdown() throws IOException {
        write(FIRST + " viewer grafana\n" + SECOND + "\n", "rw-------");
        assertThat(tokens.use(FIRST, "10.0.0.1", NOW)).isPresent();
        assertThat(tokens.use(FIRST, "10.0.0.2", NOW.plusSeconds(60))).isPresent();
        assertThat(new TokenFile(path).list().getFirst().lastUse()).hasValue(new TokenFile.LastUse(NOW, "10.0.0.1"));
        tokens.saveUses();
        tokens = new TokenFile(path);
        assertThat(run("tokens").body())
                .matches("\\w{12}\tgrafana\tviewer\t2026-03-01T10:01:00Z\t10.0.0.2\n\\w{12}\t-\tviewer\t-\t-\n");
        assertThat(Files.readString(path.resolveSibling("api-tokens-used"))).doesNotContain(FIRST);
    }
}
