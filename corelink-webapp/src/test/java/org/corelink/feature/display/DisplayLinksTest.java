package org.corelink.feature.display;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.feature.display.DisplayLinks.RefusedDisplayException;
import org.corelink.feature.display.DisplayLinks.Visit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DisplayLinksTest {
    private static final String WALL = "10.1.2.3";
    private static final String STRANGER = "10.1.2.4";
    private static final Duration MONTH = Duration.ofDays(30);

    @TempDir
    Path folder;

    private Path file;
    private Instant now = Instant.parse("2026-12-20T09:00:00Z");
    private final List<AuditEvent> audit = new ArrayList<>();

    @BeforeEach
    void nameFile() {
        file = folder.resolve(DisplayLinks.NAME);
    }

    private DisplayLinks start() {
        return new DisplayLinks(file, audit::add, () -> now);
    }

    private static String create(DisplayLinks links, String name) throws RefusedDisplayException {
        return links.createDisplay(name, "/?q=h200", MONTH).replaceFirst("/display\\?key=", "");
    }

    private static boolean admits(DisplayLinks links, String key) {
        return links.visit(key, WALL, false) instanceof Visit.Admitted;
    }

    @Test
    void linkSurvivesARestartAndEndsWithItsTime() throws Exception {
        String key = create(start(), "hall");
        DisplayLinks links = start();
        assertThat(links.visit(key, WALL, true))
                .isInstanceOfSatisfying(
                        Visit.Admitted.class,
                        visit -> assertThat(visit.link().page()).isEqualTo("/?kiosk&q=h200"));
        now = now.plus(MONTH).minusSeconds(1);
        assertThat(admits(links, key)).isTrue();
        assertThat(links.isValid(key)).isTrue();
        now = now.plusSeconds(1);
        assertThat(admits(links, key)).isFalse();
        assertThat(links.isValid(key)).isFalse();
        assertThat(audit).extracting(AuditEvent::what).containsExactly("display-opened");
    }

    @Test
    void revokedLinkAdmitsNobodyAlsoAfterARestart() throws Exception {
        DisplayLinks links = start();
        String revoked = create(links, "hall");
        String kept = create(links, "stairs");
        assertThat(links.revokeDisplay("hall")).isTrue();
        assertThat(links.revokeDisplay("hall")).isFalse();
        for (DisplayLinks each : List.of(links, start())) {
            assertThat(admits(each, revoked)).isFalse();
            assertThat(each.isValid(revoked)).isFalse();
            assertThat(admits(each, kept)).isTrue();
        }
    }

    @Test
    void fileIsPrivateAndHasNoKey() throws Exception {
        String key = create(start(), "hall");
        assertThat(key).matches("[A-Za-z0-9_-]{43}");
        assertThat(Files.readString(file))
                .startsWith("corelink-displays 1\nhall\t")
                .doesNotContain(key);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void damagedLinesAreIgnoredAndKept() throws Exception {
        String key = create(start(), "hall");
        String good = Files.readString(file);
        String damaged = good + "stairs\tabc\n" + good.lines().toList().get(1).replace("T09:", "T99:") + "\n\n";
        Files.writeString(file, damaged);
        DisplayLinks links = start();
        assertThat(links.displays()).extracting(DisplayLink::name).containsExactly("hall");
        assertThat(admits(links, key)).isTrue();
        assertThat(folder.resolve("displays.bad")).hasContent(damaged);
        Files.writeString(file, good + good.lines().toList().get(1).concat("\n").repeat(DisplayLinks.MOST));
        assertThat(start().displays()).hasSize(DisplayLinks.MOST);
        Files.writeString(file, good.replace("displays 1", "displays 2"));
        assertThat(start().displays()).isEmpty();
    }

    @Test
    void fileThatOthersCanWriteAdmitsNobody() throws Exception {
        String key = create(start(), "hall");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
        assertThat(admits(start(), key)).isFalse();
    }

    @Test
    void namesAreUniqueAndTheNumberIsLimited() throws Exception {
        DisplayLinks links = start();
        create(links, "hall");
        assertThatThrownBy(() -> create(links, "hall")).hasMessageContaining("undisplay?name=hall");
        for (int number = 1; number < DisplayLinks.MOST; number++) {
            create(links, "wall-" + number);
        }
        assertThatThrownBy(() -> create(links, "more")).hasMessageContaining("Revoke one first");
        now = now.plus(MONTH);
        create(links, "hall");
        assertThat(links.displays()).hasSize(1);
    }

    @Test
    void guessesAreSlowedDownAndDoNotStopTheDisplayOfThatAddress() throws Exception {
        DisplayLinks links = start();
        String key = create(links, "hall");
        assertThat(admits(links, key)).isTrue();
        for (String address : List.of(WALL, STRANGER)) {
            for (int guess = 0; guess < 5; guess++) {
                assertThat(links.visit("guess-" + guess, address, true)).isInstanceOf(Visit.Refused.class);
            }
            assertThat(links.visit("guess", address, true)).isInstanceOf(Visit.TooMany.class);
        }
        assertThat(admits(links, key)).isTrue();
        assertThat(links.visit(key, STRANGER, true)).isInstanceOf(Visit.TooMany.class);
        assertThat(audit).extracting(AuditEvent::what).containsOnly("display-refused");
    }

    @Test
    void lastUseIsStoredOncePerHour() throws Exception {
        DisplayLinks links = start();
        String key = create(links, "hall");
        admits(links, key);
        assertThat(start().displays().getFirst().address()).isEmpty();
        now = now.plusSeconds(3_600);
        assertThat(links.isValid(key)).isTrue();
        assertThat(start().displays()).isEqualTo(links.displays());
        assertThat(links.displays().getFirst().used()).isEqualTo(now);
        assertThat(links.displays().getFirst().address()).isEqualTo(WALL);
    }
}
