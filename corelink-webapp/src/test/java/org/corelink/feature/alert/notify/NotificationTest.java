package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.feature.alert.ProblemExamples;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.alert.rule.Outage;
import org.corelink.node.Detail;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

class NotificationTest {
    private static String field(Channel channel, Notification notification) {
        return new JsonMapper()
                .readTree(WebRequest.of(channel, notification).json())
                .at("/text")
                .asString();
    }

    private static String slack(Notification notification) {
        return field(SendingNode.SLACK, notification);
    }

    private static SendingNode play(ProblemKind kind) {
        SendingNode node = new SendingNode("", ProblemExamples.BEGIN);
        node.show(kind);
        node.resolve();
        return node;
    }

    private static Alert lost(int gpu, Phase phase) {
        Problem problem = new Problem(ProblemKind.GPU_LOST, gpu, null, Detail.NONE, "ws7");
        return new Alert(
                AlertSubject.of(ProblemExamples.WELL, problem),
                "ws7",
                problem.text(),
                ProblemExamples.BEGIN,
                phase,
                Duration.ZERO,
                null,
                problem);
    }

    private static Notification of(Alert... alerts) {
        return Notification.of(List.of(alerts), Outage.SOURCE, Map.of(), ZoneOffset.UTC);
    }

    @ParameterizedTest
    @MethodSource("org.corelink.feature.alert.notify.SendingNode#kinds")
    void everyAlertSaysWhatHappenedWhyAndWhatToDo(ProblemKind kind) {
        SendingNode node = play(kind);
        Alert alert = node.alerts().getFirst();
        List<String> lines = slack(node.sent.getFirst()).lines().toList();

        assertThat(lines.getFirst()).isEqualTo("[lab] ws7: " + alert.text());
        assertThat(lines.get(1))
                .doesNotContain("ws7: ")
                .doesNotStartWith("Next step")
                .endsWith(".");
        assertThat(lines.get(2)).startsWith("Next step: ");
        assertThat(node.sent.stream().skip(1)).allSatisfy(resolved -> {
            assertThat(resolved.title()).startsWith("[lab] Resolved: ws7: ").doesNotEndWith(alert.text());
            assertThat(resolved.text()).doesNotContain("Next step", "Resolved: ");
        });
        assertThat(node.sent).hasSize(kind.delays().pause() == null ? 2 : 1);
    }

    @Test
    void outageIsResolvedInThePastTense() {
        assertThat(play(ProblemKind.DOWN).sent)
                .extracting(Notification::title)
                .containsExactly("[lab] ws7: Offline", "[lab] Resolved: ws7: Back online");
    }

    @Test
    void gpusWithTheSameProblemShareASentence() {
        assertThat(of(lost(2, Phase.ACTIVE), lost(5, Phase.ACTIVE)).title()).isEqualTo("[lab] ws7: GPUs 2, 5 lost");
        assertThat(of(lost(2, Phase.OVER), lost(5, Phase.OVER)).title())
                .isEqualTo("[lab] Resolved: ws7: GPUs 2, 5 were lost");
        assertThat(of(lost(2, Phase.ACTIVE).past()).title())
                .isEqualTo("[lab] Resolved during quiet hours: ws7: GPU 2 was lost");
    }

    @Test
    void severalAlertsHaveAHeadlineEach() {
        Notification both = of(lost(2, Phase.ACTIVE), lost(5, Phase.OVER));

        assertThat(both.title()).isEqualTo("[lab] 1 new alert and 1 resolved on ws7");
        assertThat(both.text().lines().filter(line -> !line.startsWith(" ")))
                .startsWith("ws7: GPU 2 lost", "Resolved: ws7: GPU 5 lost");
    }

    @Test
    void headlineIsRepeatedOnlyWhereTheTitleMayNotShowIt() {
        Alert alert = lost(2, Phase.ACTIVE);
        Channel webhook = new Channel(Channel.Type.WEBHOOK, List.of("http://localhost/"), Map.of());
        assertThat(field(webhook, of(alert))).startsWith("ws7: GPU 2 lost\n");

        String text = "x".repeat(300);
        Notification cut =
                of(new Alert(alert.subject(), "ws7", text, alert.since(), Phase.ACTIVE, Duration.ZERO, null));
        assertThat(Stream.of(cut.title(), cut.text()).filter(part -> part.contains(text)))
                .containsExactly(cut.text());
    }
}
