package org.corelink.auth.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastSignInsTest {
    private static final Instant MORNING = Instant.parse("2026-12-20T09:00:00Z");

    @TempDir
    private Path folder;

    private static String line(String what, String user, Instant time) {
        return AuditEvent.of(what, "10.1.2.3", user).line(time) + "\n";
    }

    @Test
    void newestSignInOfAllFilesCounts() throws Exception {
        Path file = folder.resolve("audit.log");
        Files.writeString(
                file,
                line("sign-in", "anna", MORNING)
                        + line("sign-in-failed", "eve", MORNING)
                        + line("denied", "sign-in address=1 user=\"eve\"", MORNING)
                        + "damaged \u00ff\n");
        Files.writeString(
                folder.resolve("audit.log.1"),
                line("sign-in", "anna", MORNING.minusSeconds(60))
                        + line("sign-in", "CORP\\j\u00fcrgen \"j\"", MORNING));
        LastSignIns signIns = new LastSignIns(_ -> {});
        signIns.load(file);
        assertThat(signIns.times()).isEqualTo(Map.of("anna", MORNING, "CORP\\j\u00fcrgen \"j\"", MORNING));
    }

    @Test
    void signInWithALinkCounts() {
        LastSignIns signIns = new LastSignIns(_ -> {});
        signIns.read(AuditEvent.of("sign-in", "10.1.2.3", "root")
                .with("method", "root-link")
                .line(MORNING));
        assertThat(signIns.times()).isEqualTo(Map.of("root", MORNING));
    }

    @Test
    void newSignInsAreStoredAndCounted() {
        List<AuditEvent> stored = new ArrayList<>();
        LastSignIns signIns = new LastSignIns(stored::add);
        signIns.record(AuditEvent.of("sign-in", "10.1.2.3", "anna"));
        signIns.record(AuditEvent.of("sign-in-failed", "10.1.2.3", "bert"));
        signIns.read(line("sign-in", "anna", MORNING).strip());
        assertThat(stored).hasSize(2);
        assertThat(signIns.times()).containsOnlyKeys("anna");
        assertThat(signIns.times().get("anna")).isAfter(MORNING);
    }
}
