package org.corelink.feature.display;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.ui.manager.AdminCommand.Caller;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisplayCommandsTest {
    private static final String ORIGIN = "https://gpu-1.lan";

    @TempDir
    private Path folder;

    private DisplayLinks links;
    private List<AdminCommand> commands = List.of();

    @BeforeEach
    void start() {
        links = new DisplayLinks(
                folder.resolve(DisplayLinks.NAME), _ -> {}, () -> Instant.parse("2026-12-20T09:00:00Z"));
        commands = DisplayCommands.of(links, "gpu-1");
    }

    private String text(String name, Map<String, String> values, String origin) {
        AdminCommand command = commands.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        try {
            return command.action()
                    .run(new Arguments(values, new Caller("anna", ZoneOffset.UTC, origin)))
                    .text();
        } catch (InvalidArgumentException e) {
            return "FAIL - " + e.getMessage();
        }
    }

    private String text(String name, Map<String, String> values) {
        return text(name, values, ORIGIN);
    }

    @Test
    void addressIsShownOnceAndNotInTheFirstLine() {
        assertThat(text("display", Map.of("name", "hall", "days", "30")))
                .startsWith("OK - Created display link [hall] for 30 days. Copy the URL now, because it won't be shown"
                        + " again\n"
                        + "https://gpu-1.lan/display?key=");
        assertThat(text("displays", Map.of())).isEqualTo("""
            OK - Listed 1 display link
            hall\t/?kiosk\t2026-12-20\t2027-01-19\t-\t-
            """);
        assertThat(text("undisplay", Map.of("name", "hall"))).isEqualTo("OK - Revoked display link [hall]\n");
        assertThat(text("undisplay", Map.of("name", "hall"))).startsWith("FAIL - No display link named [hall]");
    }

    /** On the display, localhost would be the display itself. */
    @ParameterizedTest
    @CsvSource({
        "https://localhost:8443, https://gpu-1:8443/display",
        "https://localhost, https://gpu-1/display",
        "https://127.0.0.1:8443/console, https://gpu-1:8443/console/display",
        "https://[::1]:8443, https://gpu-1:8443/display",
        "https://localhost.lab.example, https://localhost.lab.example/display",
        "https://gpu.lab.example/console, https://gpu.lab.example/console/display"
    })
    void addressHasANameThatDisplaysKnow(String origin, String address) {
        assertThat(text("display", Map.of("name", "hall"), origin)).contains("\n" + address + "?key=");
    }

    @Test
    void linkNeedsAPlainNameAndAnEnd() {
        for (String days : List.of("0", "-1", "1826", "99999999999", "1.5", "x")) {
            assertThat(text("display", Map.of("name", "hall", "days", days)))
                    .isEqualTo("FAIL - [days] must be between 1 and 1825");
        }
        assertThat(text("display", Map.of("name", "a/b"))).startsWith("FAIL - [name] must be");
        assertThat(text("display", Map.of("name", "hall", "page", "x")))
                .startsWith("FAIL - [page] must be a dashboard URL");
        assertThat(links.displays()).isEmpty();
        assertThat(text("display", Map.of("name", "hall", "days", "1825"))).startsWith("OK - ");
        assertThat(text("display", Map.of("name", "stairs"))).contains("for 365 days");
        assertThat(text("display", Map.of("name", "lobby 2", "page", "https://gpu-2.lan:8443/?q=h200")))
                .startsWith("OK - Created display link [lobby-2]");
    }
}
