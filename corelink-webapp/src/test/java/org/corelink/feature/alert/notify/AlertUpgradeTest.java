package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.feature.alert.ProblemExamples;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An upgrade neither repeats nor loses a notification, although every sentence differs from that of the stored alerts. */
class AlertUpgradeTest {
    /** What the release had stored and published at a time. */
    record Recording(ProblemKind kind, boolean wasSent, Instant time, String payload, String file) {
        @Override
        public String toString() {
            return kind.name();
        }

        /** What must follow once the problem ends. Events have no end. */
        List<Phase> ending() {
            return kind.delays().pause() == null ? List.of(Phase.OVER) : List.of();
        }
    }

    private static List<Recording> recordings(boolean wasSent) throws IOException {
        try (InputStream in = AlertUpgradeTest.class.getResourceAsStream("records-bfe7d449.txt")) {
            String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            return Arrays.stream(text.split("(?m)^== "))
                    .skip(1)
                    .map(AlertUpgradeTest::parse)
                    .filter(recording -> recording.wasSent() == wasSent)
                    .toList();
        }
    }

    private static Recording parse(String section) {
        String[] parts = section.split("\n", 2);
        String[] head = parts[0].split(" ", -1);
        boolean wasSent = head[1].equals("sent");
        return new Recording(
                ProblemKind.valueOf(head[0]), wasSent, Instant.parse(head[2]), wasSent ? head[3] : "", parts[1]);
    }

    static List<Recording> sent() throws IOException {
        return recordings(true);
    }

    static List<Recording> waiting() throws IOException {
        return recordings(false);
    }

    private static void assertOnlyTheEndFollows(SendingNode node, Recording old) {
        node.show(old.kind());
        assertThat(node.alerts()).isEmpty();
        node.resolve();
        assertThat(node.alerts()).extracting(Alert::phase).isEqualTo(old.ending());
    }

    @ParameterizedTest
    @MethodSource("sent")
    void alertSentBeforeTheUpgradeIsNotRepeatedButResolved(Recording old) {
        assertOnlyTheEndFollows(new SendingNode(old.file(), old.time()), old);
    }

    @ParameterizedTest
    @MethodSource("sent")
    void alertThatEndedDuringTheUpgradeIsResolved(Recording old) {
        SendingNode node = new SendingNode(old.file(), old.time());
        node.resolve();

        assertThat(node.alerts()).extracting(Alert::phase).isEqualTo(old.ending());
    }

    @ParameterizedTest
    @MethodSource("waiting")
    void notificationThatWasWaitingArrivesOnce(Recording old) {
        SendingNode node = new SendingNode(old.file(), old.time());
        node.show(old.kind());

        assertThat(node.alerts())
                .extracting(Alert::subject)
                .containsExactly(
                        RecordFile.parse(old.file()).active().getFirst().subject());
    }

    @ParameterizedTest
    @MethodSource("sent")
    void newNodeTakesOverFromAnOldSender(Recording old) {
        SendingNode node = new SendingNode("", old.time());
        node.receive(old.payload());

        assertOnlyTheEndFollows(node, old);
    }

    @ParameterizedTest
    @MethodSource("sent")
    void oldNodesGetTheRecordsThatTheyWouldHaveWritten(Recording old) {
        SendingNode node = new SendingNode("", ProblemExamples.BEGIN);
        node.show(old.kind());

        assertThat(node.alerts()).hasSize(1);
        assertThat(node.payload()).isEqualTo(old.payload());
        assertThat(withoutText(node.file())).isEqualTo(withoutText(old.file()));
    }

    private static String withoutText(String file) {
        return file.replaceAll("(?m)\t[^\t\n]*$", "");
    }
}
