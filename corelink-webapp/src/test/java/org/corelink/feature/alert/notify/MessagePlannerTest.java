package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.feature.alert.notify.WaitingMessage.Stored;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertRecords;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.gossip.NodeId;
import org.corelink.node.alert.AlertRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MessagePlannerTest {
    private static final Instant EVENING = Instant.parse("2026-12-20T21:50:00Z");
    private static final AlertSettings QUIET = new AlertSettings(
            "lab",
            BuiltInRules.ALL,
            Set.of("held"),
            new QuietHours(LocalTime.of(22, 0), LocalTime.of(7, 0), ZoneOffset.UTC, Set.of("down")),
            List.of());

    private final AlertRecords records = new AlertRecords();
    private final Outbox outbox = new Outbox(records);
    private final MessagePlanner sender = new MessagePlanner(records, outbox);

    private static Moment at(Duration time) {
        return new Moment(EVENING.plus(time), time.toNanos());
    }

    private static Alert alert(String rule, Phase phase, int remaining, @Nullable Duration pause) {
        AlertSubject subject = new AlertSubject(rule, new NodeId("ws7"), null);
        return new Alert(subject, "ws7", rule, EVENING, phase, Duration.ofSeconds(remaining), pause);
    }

    /** The rules of a message that is accepted at once: begun, ended, past. */
    private List<List<String>> send(Duration time, Alert... alerts) {
        List<Alert> message = sender.look(List.of(alerts), QUIET, true, at(time));
        outbox.add(message, List.of(), at(time));
        return message.isEmpty()
                ? List.of()
                : Arrays.stream(Phase.values())
                        .map(phase -> message.stream()
                                .filter(alert -> alert.phase() == phase)
                                .map(alert -> alert.subject().rule())
                                .toList())
                        .toList();
    }

    @Test
    void alertsThatBeginWithinTenSecondsShareAMessage() {
        assertThat(send(Duration.ZERO, alert("heat", Phase.ACTIVE, 5, null))).isEmpty();
        assertThat(send(
                        Duration.ZERO,
                        alert("heat", Phase.ACTIVE, 0, null),
                        alert("disk", Phase.ACTIVE, 10, null),
                        alert("clock", Phase.ACTIVE, 11, null),
                        alert("held", Phase.ACTIVE, 0, null)))
                .containsExactly(List.of("heat", "disk"), List.of(), List.of());
        assertThat(send(Duration.ofMinutes(1), alert("heat", Phase.ACTIVE, 0, null)))
                .isEmpty();
    }

    @Test
    void anEndIsSentOnlyAfterItsBegin() {
        assertThat(send(Duration.ZERO, alert("heat", Phase.OVER, 0, null))).isEmpty();
        send(Duration.ZERO, alert("heat", Phase.ACTIVE, 0, null));
        assertThat(send(Duration.ofMinutes(1), alert("heat", Phase.OVER, 0, null)))
                .containsExactly(List.of(), List.of("heat"), List.of());
        assertThat(send(Duration.ofMinutes(1), alert("heat", Phase.OVER, 0, null)))
                .isEmpty();
    }

    @Test
    void anEventIsRepeatedAfterItsPauseOnly() {
        Duration day = Duration.ofDays(1);
        assertThat(send(Duration.ZERO, alert("xid", Phase.ACTIVE, 0, day))).hasSize(3);
        assertThat(records.hasOpen()).isFalse();
        assertThat(send(Duration.ofMinutes(1), alert("xid", Phase.ACTIVE, 0, day)))
                .isEmpty();
        Alert later = new Alert(
                new AlertSubject("xid", new NodeId("ws7"), null),
                "ws7",
                "xid",
                EVENING.plus(Duration.ofHours(34)),
                Phase.ACTIVE,
                Duration.ZERO,
                day);
        assertThat(send(Duration.ofHours(34), later)).hasSize(3);
    }

    @Test
    void quietHoursEndWithOneSummary() {
        send(Duration.ZERO, alert("clock", Phase.ACTIVE, 0, null));
        Duration night = Duration.ofHours(3);
        assertThat(send(
                        night,
                        alert("heat", Phase.ACTIVE, 0, null),
                        alert("disk", Phase.ACTIVE, 0, null),
                        alert("clock", Phase.OVER, 0, null)))
                .isEmpty();
        assertThat(send(night, alert("down", Phase.ACTIVE, 0, null))).hasSize(3);
        Duration morning = Duration.ofHours(10);
        assertThat(send(morning, alert("disk", Phase.ACTIVE, 0, null), alert("clock", Phase.OVER, 0, null)))
                .containsExactly(List.of("disk"), List.of("clock"), List.of("heat"));
        assertThat(send(morning, alert("disk", Phase.ACTIVE, 0, null))).isEmpty();
    }

    private static Alert hot(@Nullable Integer gpu, Phase phase) {
        return hot(gpu, phase, EVENING);
    }

    private static Alert hot(@Nullable Integer gpu, Phase phase, Instant since) {
        AlertSubject subject = new AlertSubject("hot", new NodeId("ws7"), gpu);
        return new Alert(subject, "ws7", "hot on GPU " + gpu, since, phase, Duration.ZERO, null);
    }

    @Test
    void gpusThatWereReportedTogetherAreNotReportedAgain() {
        send(Duration.ZERO, hot(null, Phase.ACTIVE));
        Alert later = hot(1, Phase.ACTIVE, EVENING.plusSeconds(11));
        assertThat(sender.look(
                        List.of(hot(0, Phase.ACTIVE), later, hot(2, Phase.ACTIVE)), QUIET, true, at(Duration.ZERO)))
                .containsExactly(later);
        assertThat(send(Duration.ofMinutes(1), hot(0, Phase.ACTIVE), hot(2, Phase.OVER)))
                .as("each GPU has its own end")
                .containsExactly(List.of(), List.of("hot"), List.of());
    }

    @Test
    void gpusAreNotReportedWhileAMessageAboutAllOfThemWaits() {
        outbox.restore(new Stored(List.of(hot(null, Phase.ACTIVE)), EVENING, false, List.of(7)));
        assertThat(send(Duration.ZERO, hot(0, Phase.ACTIVE))).isEmpty();
    }

    @Test
    void quietHoursHaveHeldBackAllGpusTogether() {
        sender.holdBack(hot(null, Phase.ACTIVE));
        assertThat(send(Duration.ofHours(10), hot(0, Phase.ACTIVE)))
                .containsExactly(List.of("hot"), List.of(), List.of());
    }

    @Test
    void lostGpuIsReportedAfterItsDriver() {
        send(Duration.ZERO, alert("gpu-lost", Phase.ACTIVE, 0, null));
        Alert lost = new Alert(
                new AlertSubject("gpu-lost", new NodeId("ws7"), 3),
                "ws7",
                "GPU 3 lost",
                EVENING,
                Phase.ACTIVE,
                Duration.ZERO,
                null);
        assertThat(send(Duration.ZERO, lost)).hasSize(3);
    }

    @Test
    void aRecordTakesSevenBytes() {
        AlertRecord record = AlertRecord.of(-5, true, null, EVENING);
        ByteBuffer bytes = ByteBuffer.allocate(AlertRecord.BYTES);
        record.write(bytes);
        assertThat(AlertRecord.read(bytes.flip())).isEqualTo(record);
        assertThat(record.time()).isEqualTo(EVENING);
        AlertRecord end = AlertRecord.of(-5, false, record, EVENING);
        assertThat(end.replaces(record)).isTrue();
        assertThat(record.replaces(end)).isFalse();
    }

    @Test
    void waitingMessagesAreStored() {
        Alert hostile = new Alert(
                new AlertSubject("xid", new NodeId("ws7"), 3),
                "ws\t7\nheld",
                "a\tb\r\n1f0c33ab open 1",
                EVENING,
                Phase.ACTIVE,
                Duration.ZERO,
                Duration.ofDays(1));
        Alert past = alert("heat", Phase.PAST, 0, null);
        RecordFile.Content content = new RecordFile.Content(
                List.of(AlertRecord.of(-5, true, null, EVENING)),
                List.of(new Stored(List.of(hostile, past), EVENING, true, List.of(-1, 7))),
                List.of(alert("disk", Phase.ACTIVE, 0, null)),
                List.of(alert("clock", Phase.ACTIVE, 0, null)));
        String text = RecordFile.format(content);
        assertThat(text).hasLineCount(6);
        RecordFile.Content read = RecordFile.parse("nonsense\nbegun\tx\n" + text + "message\t\n");
        assertThat(read.records()).isEqualTo(content.records());
        assertThat(read.heldBack()).isEqualTo(content.heldBack());
        assertThat(read.active()).isEqualTo(content.active());
        assertThat(read.messages()).singleElement().satisfies(waiting -> {
            assertThat(waiting.channels()).containsExactly(-1, 7);
            assertThat(waiting.accepted()).isTrue();
            assertThat(waiting.alerts()).hasSize(2).endsWith(past);
            assertThat(waiting.alerts().getFirst().subject()).isEqualTo(hostile.subject());
            assertThat(waiting.alerts().getFirst().text()).isEqualTo("a b  1f0c33ab open 1");
        });
    }
}
