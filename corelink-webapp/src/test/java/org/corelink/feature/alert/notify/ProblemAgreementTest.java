package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Delays;
import org.corelink.cluster.health.Level;
import org.corelink.cluster.health.Observation;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.health.ProblemLog;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult.Understood;
import org.corelink.cluster.search.SearchContext;
import org.corelink.feature.alert.ProblemExamples;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.AlertEvaluator;
import org.corelink.feature.alert.rule.AlertRecords;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.feature.alert.rule.Outage;
import org.corelink.gossip.NodeId;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuSample;
import org.corelink.ui.api.ClusterJson;
import org.corelink.ui.api.ClusterMetrics;
import org.corelink.ui.api.MetricsText;
import org.corelink.ui.api.Snapshots;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The list, the search, events, alerts, metrics and the API agree on start, text and next step of each problem. */
class ProblemAgreementTest {
    private static final Instant BEGIN = ProblemExamples.BEGIN;
    private static final int STEP = ProblemExamples.STEP;

    private Instant now = BEGIN;
    private Map<NodeId, List<Problem>> compared = Map.of();
    private ClusterView view = ClusterView.EMPTY;
    private final InstantSource clock = () -> now;
    private final EventRecorder events = new EventRecorder(
            List.of(),
            clock.withZone(ZoneOffset.UTC),
            () -> view,
            () -> Snapshots.full().counters());
    private final AlertEvaluator evaluator = new AlertEvaluator(new AlertRecords());

    private List<Alert> look(NodeView... nodes) {
        now = now.plusSeconds(STEP);
        long nanos = Duration.between(BEGIN, now).toNanos();
        view = Views.withOthers(view, List.of(nodes), now).compared(compared, now);
        events.look(nanos);
        return evaluator.look(view, new Moment(now, nanos), BuiltInRules.ALL);
    }

    @ParameterizedTest
    @EnumSource
    void allPartsAgree(ProblemKind kind) {
        now = BEGIN.minusSeconds(STEP);
        look(ProblemExamples.FIRST);
        NodeView[] nodes = ProblemExamples.nodes(kind);
        compared = ProblemExamples.compared(kind);
        List<Alert> alerts = new ArrayList<>(look(nodes));
        Instant start = now;
        Problem problem = view.byId()
                .get(ProblemExamples.WELL.id())
                .log()
                .current()
                .filter(each -> each.kind() == kind)
                .findFirst()
                .orElseThrow();
        assertThat(problem.since()).isEqualTo(start);
        assertThat(problem.nextStep()).isNotBlank().doesNotContain("{");
        assertThat(problem.command()).doesNotContain("{");
        Delays delays = kind.delays();
        long seconds = Stream.of(delays.event(), delays.alert())
                        .filter(Objects::nonNull)
                        .mapToLong(Duration::toSeconds)
                        .max()
                        .orElse(0)
                + 30;
        for (long second = 0; second < seconds; second += STEP) {
            alerts = look(nodes);
        }
        if (problem.level() != Level.NOTE) {
            checkSearchAndApi(problem);
        }
        if (delays.event() != null) {
            assertThat(events.log().events().stream().map(ClusterEvent::news)).anySatisfy(event -> {
                assertThat(event.problem()).isEqualTo(problem.key());
                // An event has its time in a field of its own.
                assertThat(event.reason()).isEqualTo(problem.since(null).text());
            });
        }
        // Outages decides about nodes that are not visible.
        if (delays.alert() != null && !problem.key().equals(BuiltInRules.DOWN)) {
            assertThat(alerts).filteredOn(Alert::isActive).anySatisfy(alert -> {
                assertThat(alert.subject().rule()).isEqualTo(problem.key());
                assertThat(alert.text()).isEqualTo(problem.text());
                assertThat(alert.since()).isEqualTo(start);
            });
        }
    }

    /** What happened in a moment is known for an hour, also if the console is restarted. */
    @ParameterizedTest
    @EnumSource(names = {"DRIVER_ERROR", "PROGRAM_ERROR", "MEMORY_ERROR", "REBOOT", "CRASHED", "POWER_LOST"})
    void eventsSurviveARestartOfTheConsole(ProblemKind kind) {
        look(ProblemExamples.FIRST);
        look(ProblemExamples.of(kind));
        EventRecorder next = new EventRecorder(
                events.log().events(),
                clock.withZone(ZoneOffset.UTC),
                () -> view,
                () -> Snapshots.full().counters());
        ProblemLog log = ProblemLog.continuing(next.openProblems().get(ProblemExamples.WELL.id()));
        NodeView node = view.node(ProblemExamples.WELL.id()).orElseThrow();
        Observation observation = new Observation(
                node.name(), node.membership(), null, false, node.state(), now.plus(Duration.ofMinutes(50)));
        assertThat(log.after(observation).current())
                .containsExactlyElementsOf(node.log().current().toList());
        assertThat(log.after(new Observation(
                                node.name(),
                                node.membership(),
                                null,
                                false,
                                node.state(),
                                now.plus(Duration.ofMinutes(70))))
                        .current())
                .isEmpty();
        long before = next.log().last();
        next.look(0);
        assertThat(next.log().last()).isEqualTo(before);
    }

    /** Without its library, the driver lists no GPU, or one without readings. */
    @Test
    void aReplacedDriverIsOneProblem() {
        Gpu silent = ProblemExamples.WELL.state().gpus().getFirst().withoutReading();
        for (List<Gpu> gpus : List.of(ProblemExamples.WELL.state().gpus(), List.of(silent), List.<Gpu>of())) {
            look(ProblemExamples.FIRST);
            look(Views.with(ProblemExamples.of(ProblemKind.RESTART_DUE), gpus, GpuSample.DRIVER_REPLACED));
            assertThat(view.nodes().getFirst().log().current())
                    .extracting(Problem::kind)
                    .containsExactly(ProblemKind.DRIVER_REPLACED);
        }
    }

    @ParameterizedTest
    @CsvSource({"GPU is lost, 2, systemctl reboot", "GPU requires reset, 1, --gpu-reset"})
    void aGpuThatFailsIsOneProblemWithTheAdviceOfTheDriver(String fault, int advice, String command) {
        look(ProblemExamples.FIRST);
        Gpu gpu = ProblemExamples.gpu(1).with(GpuMetric.RECOVERY_ACTION, advice);
        Gpu failed = new Gpu(gpu.inventory(), gpu.reading(), GpuCondition.ofFault(fault));
        look(Views.with(ProblemExamples.WELL, List.of(ProblemExamples.gpu(0), failed), null));
        assertThat(view.nodes().getFirst().log().current())
                .singleElement()
                .satisfies(problem -> assertThat(problem.command()).contains(command));
    }

    /** XID 94 needs a new start of the program, XID 79 a restart. */
    @Test
    void twoGpusInAMessageHaveTheStepOfTheWorse() {
        look(Views.with(ProblemExamples.WELL, List.of(gpu(0, 0), gpu(1, 0)), null));
        List<Alert> alerts = look(Views.with(ProblemExamples.WELL, List.of(gpu(0, 94), gpu(1, 79)), null));
        assertThat(alerts).hasSize(2);
        assertThat(Notification.of(alerts, Outage.SOURCE, view.byId(), ZoneOffset.UTC)
                        .text())
                .contains("systemctl reboot");
    }

    private static Gpu gpu(int index, int xid) {
        return ProblemExamples.gpu(index).with(GpuMetric.XID, xid);
    }

    @Test
    void eachRuleHasASentenceOnThePage() {
        ResourceBundle texts = ResourceBundle.getBundle("org.corelink.ui.page.alerts", Locale.ROOT);
        assertThat(BuiltInRules.ALL).allMatch(rule -> texts.containsKey("rule." + rule.name()));
    }

    private void checkSearchAndApi(Problem problem) {
        Query query = ((Understood) Query.parse("problem:" + problem.key())).query();
        assertThat(Row.of(view)).anyMatch(query.at(new SearchContext(0, null)));
        var snapshot = Snapshots.of(view, EventLog.EMPTY);
        assertThat(new String(ClusterJson.cluster(snapshot), StandardCharsets.UTF_8))
                .contains(
                        "\"text\":\"" + problem.text() + "\"",
                        "\"key\":\"" + problem.key() + "\"",
                        "\"since\":\"" + problem.since() + "\"",
                        "\"nextStep\":\"" + problem.nextStep() + "\"");
        String metrics =
                new String(MetricsText.PROMETHEUS.write(ClusterMetrics.of(snapshot, false)), StandardCharsets.UTF_8);
        assertThat(metrics.lines()).anySatisfy(line -> {
            assertThat(line)
                    .startsWith("corelink_node_problem_start_timestamp_seconds{")
                    .contains("problem=\"" + problem.key() + "\"");
            assertThat(Double.parseDouble(line.substring(line.indexOf("} ") + 2)))
                    .isEqualTo(BEGIN.getEpochSecond() + (double) STEP);
        });
    }
}
