package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertRecords;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.gossip.NodeId;
import org.junit.jupiter.api.Test;

class SilenceTest {
    private static final Instant START = Instant.parse("2026-12-20T21:50:00Z");
    private static final AlertSubject HEAT = new AlertSubject("heat", new NodeId("ws7"), 3);

    private final AlertRecords records = new AlertRecords();
    private final Outbox outbox = new Outbox(records);
    private final MessagePlanner sender = new MessagePlanner(records, outbox);

    private static Moment at(int minute) {
        return new Moment(
                START.plus(Duration.ofMinutes(minute)),
                Duration.ofMinutes(minute).toNanos());
    }

    private boolean isSent(Phase phase, int minute) {
        Alert heat = new Alert(HEAT, "ws7", "GPU 3 throttled", START, phase, Duration.ZERO, null);
        List<Alert> message = sender.look(List.of(heat), AlertSettings.DEFAULT, true, at(minute));
        outbox.add(message, List.of(), at(minute));
        return !message.isEmpty();
    }

    @Test
    void anAlertIsSilentForAnHour() {
        records.silence(HEAT.hash(), false, at(0));
        assertThat(isSent(Phase.ACTIVE, 1)).isFalse();
        assertThat(isSent(Phase.ACTIVE, 59)).isFalse();
        assertThat(isSent(Phase.ACTIVE, 61)).isTrue();
        assertThat(isSent(Phase.OVER, 70)).isTrue();
    }

    @Test
    void anAlertIsSilentUntilATime() {
        records.silenceUntil(HEAT.hash(), at(600).time(), at(0));
        assertThat(isSent(Phase.ACTIVE, 599)).isFalse();
        records.endSilence(HEAT.hash(), at(599));
        records.silence(HEAT.hash(), false, at(599));
        assertThat(isSent(Phase.ACTIVE, 601))
                .as("within the hour of the new silence")
                .isFalse();
        assertThat(isSent(Phase.ACTIVE, 660)).isTrue();
    }

    @Test
    void anAlertIsSilentUntilItEndsAndItsEndIsNotReported() {
        records.silence(HEAT.hash(), true, at(0));
        assertThat(isSent(Phase.ACTIVE, 500)).isFalse();
        assertThat(isSent(Phase.OVER, 600)).isFalse();
        assertThat(isSent(Phase.ACTIVE, 700)).as("the next time").isTrue();
    }

    @Test
    void anAdministratorEndsASilence() {
        for (boolean toTheEnd : new boolean[] {false, true}) {
            records.silence(HEAT.hash(), toTheEnd, at(0));
            records.endSilence(HEAT.hash(), at(1));
        }
        assertThat(isSent(Phase.ACTIVE, 2)).isTrue();
    }

    @Test
    void otherConsolesLearnItFromTheRecords() {
        AlertRecords others = new AlertRecords();
        records.silence(HEAT.hash(), true, at(0));
        others.merge(records.toPublish(at(0)), 0);
        assertThat(others.isSilent(HEAT.hash(), at(90).time())).isTrue();
        records.endSilence(HEAT.hash(), at(91));
        others.merge(records.toPublish(at(91)), 0);
        assertThat(others.isSilent(HEAT.hash(), at(92).time())).isFalse();
    }
}
