package org.corelink.feature.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterTotals;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Level;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.feature.alert.AlertsPage.SectionRows;
import org.corelink.feature.alert.notify.AlertDispatcher;
import org.corelink.feature.alert.notify.AlertFile;
import org.corelink.feature.alert.notify.AlertSettings;
import org.corelink.feature.alert.notify.AlertStatus;
import org.corelink.feature.alert.notify.RecordFile.Content;
import org.corelink.feature.alert.notify.SettingsCopy;
import org.corelink.feature.alert.rule.AlertRecords;
import org.corelink.feature.alert.rule.Outages;
import org.corelink.gossip.MemberState;
import org.corelink.node.Detail;
import org.corelink.node.label.Label;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The Active view, and the number that it shares with the header and the dashboard. */
class AlertsPageTest {
    private static final int STEP = ProblemExamples.STEP;

    private final AlertDispatcher dispatcher = new AlertDispatcher(Content.NONE);
    private AlertSettings settings = AlertSettings.DEFAULT;
    private ClusterView view = ClusterView.EMPTY;
    private AlertStatus status = AlertStatus.NONE;
    private Instant now = ProblemExamples.BEGIN;

    private Moment moment() {
        return new Moment(now, Duration.between(ProblemExamples.BEGIN, now).toNanos());
    }

    private void tick(NodeView... nodes) {
        now = now.plusSeconds(STEP);
        view = Views.withOthers(view, List.of(nodes), now);
        evaluate();
    }

    private void evaluate() {
        status = AlertStatus.of(
                new SettingsCopy.State(settings, null, null), dispatcher.look(view, null, settings, moment()));
    }

    private AlertsPage page(String path, Map<String, String[]> parameters) {
        return new AlertsPage(AlertList.of(view, status, now), status, path, parameters, ZoneOffset.UTC);
    }

    private AlertsPage page() {
        return page("/alerts", Map.of());
    }

    private static List<AlertGroup> groups(AlertsPage page, String section) {
        return page.getSections().stream()
                .filter(each -> each.name().equals(section))
                .flatMap(each -> each.groups().stream())
                .toList();
    }

    private List<AlertRow> rows(String section) {
        return groups(page(), section).stream()
                .flatMap(group -> group.rows().stream())
                .toList();
    }

    private void assertNodesNeedAttention(int count) {
        assertThat(page().getCount()).isEqualTo(count);
        assertThat(rows("attention").stream().map(AlertRow::link).distinct()).hasSize(count);
    }

    private void silence(AlertRow row) {
        row.items().stream()
                .flatMap(item -> item.subjects().stream())
                .forEach(subject -> dispatcher.records().silence(subject.hash(), false, moment()));
        evaluate();
    }

    private static NodeView[] offline(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> Views.with(Views.node("node" + number, 50), MemberState.DOWN, ""))
                .toArray(NodeView[]::new);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "HELD")
    void everyProblemHasARowWithANextStepAndCanBeSilenced(ProblemKind kind) {
        tick(ProblemExamples.FIRST);
        tick(ProblemExamples.nodes(kind));
        view = view.compared(ProblemExamples.compared(kind), now);
        int expected = (int) ClusterTotals.of(view).problems();

        assertNodesNeedAttention(expected);
        assertThat(expected == 0).isEqualTo(kind.level() == Level.NOTE);
        evaluate();
        assertNodesNeedAttention(expected);
        List<AlertRow> rows = rows(expected == 0 ? "info" : "attention");
        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            assertThat(row.title()).isEqualTo(kind.title());
            assertThat(row.nextStep()).isNotBlank();
        });

        rows.forEach(this::silence);
        assertNodesNeedAttention(0);
        assertThat(page().getSections()).extracting(SectionRows::name).containsExactly("silenced");
    }

    @Test
    void silenceExpires() {
        NodeView hot = ProblemExamples.of(ProblemKind.HOT);
        tick(hot);
        assertThat(rows("attention").getFirst().isResolvable())
                .as("no rule would notice the end")
                .isFalse();
        silence(rows("attention").getFirst());
        assertNodesNeedAttention(0);

        now = now.plus(AlertRecords.SILENCE);
        tick(hot);
        assertNodesNeedAttention(1);
    }

    @Test
    void nodeWithSeveralAlertsCountsOnceUntilAllAreSilenced() {
        tick(Views.drifting(ProblemExamples.of(ProblemKind.GPU_LOST), 3.0));
        assertThat(rows("attention")).extracting(AlertRow::level).containsExactly(Level.BAD, Level.WARN);
        assertNodesNeedAttention(1);

        silence(rows("attention").getFirst());
        assertNodesNeedAttention(1);
        silence(rows("attention").getFirst());
        assertNodesNeedAttention(0);
    }

    @Test
    void customRuleCountsOnceItHasLastedLongEnough() throws SettingsException {
        settings = AlertFile.parse(SettingsFile.parse("rule busy util>40 for 15s".getBytes(StandardCharsets.UTF_8)));
        tick(ProblemExamples.WELL);
        assertNodesNeedAttention(0);
        assertThat(rows("info").getFirst().pending()).isNotEmpty();

        tick(ProblemExamples.WELL);
        tick(ProblemExamples.WELL);
        assertNodesNeedAttention(1);
        assertThat(rows("attention")).singleElement().satisfies(row -> {
            assertThat(row.texts()).hasSize(2);
            assertThat(row.search()).isEqualTo("util>40");
            assertThat(row.pending()).isEmpty();
        });
    }

    @Test
    void heldGpuIsListedOnlyAfterTheDurationOfItsRule() {
        NodeView held = ProblemExamples.of(ProblemKind.HELD);
        tick(held);
        assertThat(page().getSections()).isEmpty();

        for (int second = 0; second < Duration.ofHours(2).toSeconds(); second += STEP) {
            tick(held);
        }
        assertThat(rows("info")).hasSize(1);
        assertNodesNeedAttention(0);
    }

    @Test
    void nodeInMaintenanceIsListedButNotCounted() {
        NodeView lost = ProblemExamples.of(ProblemKind.GPU_LOST);
        Label label = new Label(Label.MAINTENANCE, now.plusSeconds(3_600).toString());
        NodeView node = Views.saying(lost, Views.labelled(lost.state(), List.of(label)));
        tick(node);
        assertNodesNeedAttention(0);
        assertThat(rows("silenced")).singleElement().matches(AlertRow::isInMaintenance);

        now = now.plus(Duration.ofHours(1));
        tick(node);
        assertNodesNeedAttention(1);
    }

    @Test
    void sameAlertOnManyNodesIsFoldedAndEachNodeCounts() {
        tick(offline(5));
        assertThat(groups(page(), "attention")).hasSize(5);

        tick(offline(6));
        assertThat(groups(page(), "attention")).singleElement().satisfies(group -> {
            assertThat(group.isFolded()).isTrue();
            assertThat(group.hosts()).isEqualTo("node0, node1, node2, node3, node4, node5");
            assertThat(group.keys().split(",")).hasSize(6);
        });
        assertNodesNeedAttention(6);
    }

    @Test
    void silencingANodeOfALargeOutageSilencesItsOneNotification() {
        evaluate();
        tick(offline(6));
        assertThat(groups(page(), "attention").getFirst().keys()).isEqualTo(Outages.MANY.key());

        silence(rows("attention").getFirst());
        assertThat(status.silent()).contains(Outages.MANY);
        assertNodesNeedAttention(0);
    }

    @ParameterizedTest
    @CsvSource({
        "text, node0 down, 1",
        "text, what happened to node0?, 1",
        "text, is node1 offline now, 1",
        "text, overheating, 0",
        "text, ws5 down, 0",
        "machine, node1, 1",
        "machine, ws5, 0"
    })
    void filterNarrowsTheListButNotTheCount(String name, String value, int found) {
        tick(offline(2));
        AlertsPage page = page("/alerts", Map.of(name, new String[] {value}));

        assertThat(groups(page, "attention")).hasSize(found);
        assertThat(page.getCount()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "/alerts, '', active",
        "/alerts.xhtml, nonsense, active",
        "/alerts, history, history",
        "/alerts, all, history",
        "/alerts, drift, drift",
        "/incidents, '', history",
        "/incidents.xhtml, problems, history",
        "/incidents, nodes, history",
        "/incidents, differences, drift",
        "/events.xhtml, '', history"
    })
    void urlsOfAllReleasesSelectATab(String path, String view, String tab) {
        assertThat(page(path, Map.of("view", new String[] {view})).getTab()).isEqualTo(tab);
    }

    @Test
    void tabsKeepTheFilter() {
        assertThat(page().url("active")).isEqualTo("alerts");
        assertThat(page("/alerts", Map.of("text", new String[] {"a&b"})).url("history"))
                .isEqualTo("alerts?view=history&text=a%26b");
    }

    @Test
    void alertWithoutARuleSaysThatItNotifiesNobody() {
        tick(ProblemExamples.of(ProblemKind.HOT));
        assertThat(rows("attention")).singleElement().matches(AlertRow::isUnsent);
        tick(ProblemExamples.of(ProblemKind.HEAT));
        assertThat(rows("attention")).isNotEmpty().noneMatch(AlertRow::isUnsent);
    }

    @Test
    void crashOfOnlyCoreLinkHasOneCauseAndPointsToItsLog() {
        NodeView node = offline(1)[0];
        tick(node);
        Detail outage = new Detail.Outage(Detail.Outage.Symptom.PORT_CLOSED, null, null, null, false, null);
        view = view.compared(
                Map.of(node.id(), List.of(new Problem(ProblemKind.LAST_MINUTE, null, now, outage, node.name()))), now);
        tick(node);

        List<AlertRow> all =
                Stream.concat(rows("attention").stream(), rows("info").stream()).toList();
        assertThat(all).hasSize(2).allMatch(row -> row.nextStep().startsWith("Check CoreLink's log"));
        assertThat(all)
                .filteredOn(row -> row.cause().contains("Likely cause"))
                .singleElement()
                .matches(row -> row.cause().contains("CoreLink crashed"));
    }
}
