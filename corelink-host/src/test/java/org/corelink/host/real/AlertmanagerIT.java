package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The channel {@code alertmanager} with a real Alertmanager. Takes four minutes, because a server sends no alerts in its first two. */
@RealPrograms({"alertmanager"})
class AlertmanagerIT {
    private static final Duration BREAK = Duration.ofSeconds(20);

    @Test
    void alertFiresThroughAShortBreakAndIsResolvedAfterItsEnd(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory)) {
            RealHost host = lan.boot("gpu1");
            host.startCoreLink();
            Alertmanager alertmanager = Alertmanager.start(host);
            host.write(
                    "/var/lib/corelink/data/gpu1/alerts",
                    "alertmanager " + Alertmanager.URL + "\nrule hot temp>83 for 10s\n");
            host.gpus().set("3.temperature", 84);
            await(
                    Duration.ofMinutes(5),
                    () -> assertThat(isFiring(alertmanager)).isTrue());
            assertThat(host.run("amtool --alertmanager.url=" + Alertmanager.URL
                            + " alert query alertname=hot node=gpu1 host=gpu1 gpu=3 severity=warning"))
                    .contains("gpu1: ");

            host.gpus().set("3.temperature", 60);
            await(() -> assertThat(host.rows("temp>83", "gpu")).isEmpty());
            assertFiringFor(BREAK, alertmanager);
            host.gpus().set("3.temperature", 84);
            await(() -> assertThat(host.rows("temp>83", "gpu")).containsExactly("3"));
            assertFiringFor(BREAK, alertmanager);

            host.gpus().set("3.temperature", 60);
            await(
                    Duration.ofMinutes(3),
                    () -> assertThat(isFiring(alertmanager)).isFalse());
        }
    }

    private static boolean isFiring(Alertmanager alertmanager) throws IOException {
        for (JsonNode alert : alertmanager.alerts()) {
            if (alert.at("/labels/alertname").asText().equals("hot")) {
                return true;
            }
        }
        return false;
    }

    private static void assertFiringFor(Duration duration, Alertmanager alertmanager) throws IOException {
        Instant end = Instant.now().plus(duration);
        await(() -> assertThat(!isFiring(alertmanager) || Instant.now().isAfter(end))
                .isTrue());
        assertThat(isFiring(alertmanager)).as("still firing").isTrue();
    }
}
