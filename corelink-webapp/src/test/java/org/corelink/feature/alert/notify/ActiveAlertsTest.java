package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.feature.alert.notify.Notification.Source;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.gossip.MemberState;
import org.corelink.node.alert.AlertCopy;
import org.corelink.shared.JsonObject;
import org.corelink.shared.files.SettingsFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActiveAlertsTest {
    private static final Instant START = Instant.parse("2026-12-20T21:50:00Z");
    private static final NodeView SELF = Views.self(Views.node("ws1", 0));
    private static final NodeView BUSY = Views.node("ws7", 97);
    private static final NodeView CALM = Views.node("ws7", 0);

    /** What Alertmanager's receiver would get. */
    private final List<String> received = new ArrayList<>();

    private AlertDispatcher dispatcher;
    private ActiveAlerts alertmanager;
    private AlertSettings settings;
    private int seconds;
    private int refreshed;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        dispatcher = new AlertDispatcher(new RecordFile(data.resolve("records")).load());
        alertmanager = new ActiveAlerts(dispatcher.records());
        configure("");
    }

    private void configure(String line) throws IOException {
        String text = "alertmanager http://localhost:9093\nrule busy util>90 for 10s\noff down\n" + line;
        settings = AlertFile.parse(SettingsFile.parse(text.getBytes(StandardCharsets.UTF_8)));
    }

    private Moment now() {
        return new Moment(
                START.plusSeconds(seconds), Duration.ofSeconds(seconds).toNanos());
    }

    private void run(NodeView node, int duration) {
        for (int end = seconds + duration; seconds < end; seconds += 2) {
            AlertDispatcher.Result result =
                    dispatcher.look(Views.view(seconds, SELF, node), new AlertCopy(1, START), settings, now());
            if (result.isSender()) {
                alertmanager
                        .look(result.alerts(), result.silent(), settings, now())
                        .ifPresent(this::receive);
            }
        }
    }

    private void receive(ActiveAlerts.Change change) {
        refreshed = seconds;
        if (!change.ended().isEmpty()) {
            received.add("resolved");
        }
        if (!change.active().isEmpty() && received.size() % 2 == 0) {
            received.add("firing");
        }
    }

    @Test
    void shortBreaksDoNotResolveAnAlert() {
        for (int flap = 0; flap < 3; flap++) {
            run(BUSY, 40);
            run(CALM, 20);
        }
        assertThat(received).containsExactly("firing");
        run(CALM, 50);
        assertThat(received).containsExactly("firing", "resolved");
        run(BUSY, 20);
        assertThat(received).containsExactly("firing", "resolved", "firing");
    }

    @Test
    void alertKeepsFiringWhileItsNodeIsUnreachable() {
        run(BUSY, 40);
        run(Views.with(BUSY, MemberState.DOWN, "no answer"), 600);
        assertThat(seconds - refreshed).isLessThanOrEqualTo(62);
        run(BUSY, 40);
        assertThat(received).containsExactly("firing");
    }

    @Test
    void quietHoursHoldBackNewAlertsButResolveNone() throws IOException {
        configure("quiet 22:00-06:00 UTC");
        run(BUSY, 900);
        assertThat(received).containsExactly("firing");
        run(CALM, 90);
        run(BUSY, 90);
        assertThat(received).containsExactly("firing", "resolved");
    }

    @Test
    void turningTheRuleOffResolvesItsAlertImmediately() throws IOException {
        run(BUSY, 40);
        configure("off busy");
        run(BUSY, 2);
        assertThat(received).containsExactly("firing", "resolved");
    }

    @Test
    void silencingResolvesAnAlertImmediately() {
        run(BUSY, 40);
        dispatcher.active().forEach(alert -> dispatcher.records().silence(alert.hash(), true, now()));
        run(BUSY, 2);
        assertThat(received).containsExactly("firing", "resolved");
    }

    @ParameterizedTest
    @CsvSource({"gpu-lost, critical", "down, critical", "heat, warning", "busy, warning"})
    void labelsMatchThoseOfThePrometheusRules(String rule, String severity) {
        Alert alert = new Alert(
                new AlertSubject(rule, BUSY.id(), 3), "ws7", "text", START, Phase.ACTIVE, Duration.ZERO, null);
        Channel channel = settings.channels().getFirst();
        String json = WebRequest.alertmanager(
                        channel, List.of(alert), List.of(), new Source("lab", "ws1", "https://ws1/"), START)
                .getFirst()
                .json();
        assertThat(JsonObject.read(json.substring(1, json.length() - 1))
                        .object("labels")
                        .fields())
                .containsAllEntriesOf(Map.of("host", "ws7", "node", "ws7", "gpu", "3", "severity", severity));
    }
}
