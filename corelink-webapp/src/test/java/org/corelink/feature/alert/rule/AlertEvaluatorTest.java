package org.corelink.feature.alert.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.feature.alert.notify.AlertFile;
import org.corelink.gossip.MemberState;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.alert.AlertReading;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.label.Label;
import org.corelink.node.system.SystemReading;
import org.corelink.shared.files.SettingsFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each rule finds what it is for, after its time, and nothing else. */
class AlertEvaluatorTest {
    private static final Instant BEGIN = Instant.parse("2026-12-20T12:00:00Z");
    private static final NodeView WELL = Views.node("ws7", 50, 50);

    private final AlertRecords records = new AlertRecords();
    private final AlertEvaluator watch = new AlertEvaluator(records);
    private List<AlertRule> rules = BuiltInRules.ALL;
    private ClusterView view = ClusterView.EMPTY;
    private Duration time = Duration.ZERO;
    private Duration asleep = Duration.ZERO;

    private Moment now() {
        return new Moment(BEGIN.plus(time).plus(asleep), time.toNanos());
    }

    /** The texts of the alerts, of the last look in that time. */
    private List<String> after(Duration duration, NodeView... nodes) {
        List<Alert> alerts = new ArrayList<>();
        for (Duration end = time.plus(duration); time.compareTo(end) < 0; time = time.plusSeconds(2)) {
            view = Views.withOthers(
                    view,
                    Arrays.stream(nodes)
                            .map(node -> node.isAlive() ? Views.heardAt(node, time.toNanos()) : node)
                            .toList(),
                    now().time());
            alerts = watch.look(view, now(), rules);
        }
        return alerts.stream().filter(Alert::isActive).map(Alert::line).toList();
    }

    private static NodeView withGpu(Gpu changed) {
        return Views.with(WELL, List.of(changed, WELL.state().gpus().get(1)), null);
    }

    private static Gpu gpu() {
        return WELL.state().gpus().getFirst();
    }

    private static Gpu gpu(GpuCondition condition) {
        return new Gpu(gpu().inventory(), gpu().reading(), condition);
    }

    private static NodeView booted(@Nullable String boot, MemberState state) {
        SystemReading system = new SystemReading(Map.of(), null, boot, List.of());
        return Views.with(Views.telling(WELL, HostReading.UNKNOWN.with(system)), state, "");
    }

    @Test
    void aNodeThatWorksCausesNoAlert() {
        assertThat(after(Duration.ofHours(3), WELL)).isEmpty();
    }

    @Test
    void aNodeIsReportedAfterTwoMinutesUnlessItWasStoppedNormally() {
        NodeView other = Views.node("ws8", 1);
        after(Duration.ofMinutes(1), WELL, other);
        NodeView silent = Views.heardAt(WELL, time.toNanos());
        NodeView down = Views.with(silent, MemberState.DOWN, "crashed");
        assertThat(after(Duration.ofSeconds(118), down, other)).isEmpty();
        assertThat(after(Duration.ofSeconds(6), down, other)).containsExactly("ws7: Offline");
        assertThat(after(Duration.ofHours(1), Views.with(silent, MemberState.LEFT, ""), other))
                .isEmpty();
    }

    @Test
    void settingsChangeTheTimeThatANodeMayBeInvisible() throws Exception {
        byte[] file = "wait down 10s".getBytes(StandardCharsets.UTF_8);
        rules = AlertFile.parse(SettingsFile.parse(file)).rules();
        NodeView other = Views.node("ws8", 1);
        after(Duration.ofMinutes(1), WELL, other);
        NodeView down = Views.with(Views.heardAt(WELL, time.toNanos()), MemberState.DOWN, "crashed");
        assertThat(after(Duration.ofSeconds(6), down, other)).isEmpty();
        assertThat(after(Duration.ofSeconds(10), down, other)).containsExactly("ws7: Offline");
    }

    @Test
    void aRebootIsReportedUnlessTheNodeWasStoppedNormallyBefore() {
        after(Duration.ofMinutes(2), booted("a", MemberState.ONLINE));
        after(Duration.ofMinutes(2), booted("a", MemberState.LEFT));
        // The reading of the last boot is there for a moment.
        after(Duration.ofSeconds(4), booted("a", MemberState.ONLINE));
        assertThat(after(Duration.ofMinutes(2), booted("b", MemberState.ONLINE)))
                .isEmpty();
        assertThat(after(Duration.ofSeconds(10), booted("c", MemberState.ONLINE)))
                .containsExactly("ws7: Rebooted unexpectedly");
    }

    @Test
    void theEndOfAnOutageNamesItsCause() {
        NodeView other = Views.node("ws8", 1);
        after(Duration.ofMinutes(1), booted("a", MemberState.ONLINE), other);
        NodeView down = Views.heardAt(booted("a", MemberState.DOWN), time.toNanos());
        assertThat(after(Duration.ofMinutes(3), down, other)).containsExactly("ws7: Offline");
        report(BuiltInRules.DOWN, null);
        assertThat(after(Duration.ofSeconds(10), booted("b", MemberState.ONLINE), other))
                .as("the end of the outage says it")
                .isEmpty();
        assertThat(watch.look(view, now(), rules))
                .filteredOn(alert -> alert.phase() == Alert.Phase.OVER)
                .extracting(Alert::line)
                .containsExactly("ws7: Back online. Rebooted unexpectedly");
    }

    @Test
    void aBrokenOrMissingGpuIsReportedAfterAMinute() {
        after(Duration.ofMinutes(1), WELL);
        NodeView lost = withGpu(gpu(new GpuCondition(GpuCondition.State.LOST, GpuCondition.LOST)));
        assertThat(after(Duration.ofSeconds(58), lost)).isEmpty();
        assertThat(after(Duration.ofSeconds(6), lost)).containsExactly("ws7: GPU 0 lost");
        assertThat(after(Duration.ofSeconds(70), Views.with(WELL, List.of(gpu()), null)))
                .containsExactly("ws7: GPU 1 missing");
    }

    @Test
    void aRestartOfTheConsoleReportsNoGpu() {
        after(Duration.ofMinutes(1), WELL);
        assertThat(after(Duration.ofMinutes(10), Views.with(WELL, List.of(), NodeState.GPUS_NOT_READ)))
                .isEmpty();
    }

    @Test
    void onlyCriticalErrorsOfTheDriverAreReported() {
        after(Duration.ofMinutes(1), WELL);
        assertThat(after(Duration.ofMinutes(1), withGpu(gpu().with(GpuMetric.XID, 31))))
                .isEmpty();
        assertThat(after(Duration.ofSeconds(62), withGpu(gpu().with(GpuMetric.XID, 79))))
                .containsExactly("ws7: GPU 0 reported XID 79 (GPU has fallen off the bus)");
    }

    @Test
    void theSameErrorAgainIsNews() {
        Gpu once = gpu().with(GpuMetric.XID, 62).with(GpuMetric.XID_COUNT, 1);
        after(Duration.ofMinutes(1), withGpu(once));
        assertThat(after(Duration.ofMinutes(1), withGpu(once))).isEmpty();
        // A heartbeat without room for the values does not take them back.
        after(Duration.ofMinutes(1), WELL);
        assertThat(after(Duration.ofMinutes(1), withGpu(once))).isEmpty();
        assertThat(after(Duration.ofSeconds(62), withGpu(once.with(GpuMetric.XID_COUNT, 2))))
                .containsExactly("ws7: GPU 0 reported XID 62 (internal microcontroller halt)");
    }

    @Test
    void newMemoryErrorsAreReported() {
        after(Duration.ofMinutes(1), withGpu(gpu().with(GpuMetric.UNCORRECTED_ERRORS, 3)));
        assertThat(after(Duration.ofSeconds(62), withGpu(gpu().with(GpuMetric.UNCORRECTED_ERRORS, 4))))
                .containsExactly("ws7: GPU 0 reported 1 uncorrectable ECC error");
        after(Duration.ofHours(2), WELL);
        NodeView pending = withGpu(gpu(GpuCondition.of(true, Set.of(GpuCondition.REMAPPING_PENDING))));
        assertThat(after(Duration.ofMinutes(2), pending))
                .as("it works normally")
                .isEmpty();
        NodeView worn = withGpu(gpu(GpuCondition.ofFault(GpuCondition.REMAPPING_FAILED)));
        assertThat(after(Duration.ofMinutes(2), worn)).containsExactly("ws7: GPU 0 has faulty VRAM");
    }

    @Test
    void heatDurationsRestartWhenANodeReturns() {
        GpuReading hot = new GpuReading(gpu().reading().values(), Set.of(ThrottleReason.HARDWARE_THERMAL), null);
        NodeView node = withGpu(new Gpu(gpu().inventory(), hot, GpuCondition.WORKING));
        NodeView other = Views.node("ws8", 1);
        after(Duration.ofMinutes(4), node, other);
        after(Duration.ofSeconds(8), Views.with(Views.heardAt(node, time.toNanos()), MemberState.DOWN, ""), other);
        assertThat(after(Duration.ofMinutes(4), node, other)).isEmpty();
        assertThat(after(Duration.ofMinutes(2), node, other))
                .containsExactly("ws7: GPU 0 overheating, throttled at 71 °C");
    }

    @Test
    void diskCertificateAndClockAreReported() {
        NodeView full = Views.telling(
                WELL,
                HostReading.UNKNOWN.with(
                        SystemReading.of(Map.of(NodeMetric.DISK_TOTAL, 1_000.0, NodeMetric.DISK_FREE, 49.0))));
        assertThat(after(Duration.ofMinutes(11), full)).containsExactly("ws7: Disk is 96% full");
        AlertReading alerts = new AlertReading(BEGIN.plus(Duration.ofDays(13)), null, List.of());
        assertThat(after(Duration.ofMinutes(62), Views.saying(WELL, WELL.state().with(alerts))))
                .containsExactly("ws7: Certificate expires in 12 days");
        assertThat(after(Duration.ofMinutes(11), Views.drifting(WELL, -1.2)))
                .containsExactly("ws7: Clock is 1.2 s behind");
    }

    @Test
    void idleGpusWithMemoryInUseAreReportedAfterTwoHours() {
        NodeView idle = Views.node("ws7", 0, 50);
        assertThat(after(Duration.ofMinutes(119), idle)).isEmpty();
        assertThat(after(Duration.ofMinutes(2), idle)).containsExactly("ws7: GPU 0 allocated but idle");
    }

    @Test
    void aRuleOfTheFileFindsRowsOfASearch() {
        rules = List.of(CustomRule.of("hot-rack", "temp>70 label:rack=r3", Duration.ofMinutes(10)));
        NodeView inRack = Views.saying(WELL, Views.labelled(WELL.state(), List.of(new Label("rack", "r3"))));
        assertThat(after(Duration.ofMinutes(9), inRack, Views.node("ws8", 1))).isEmpty();
        assertThat(after(Duration.ofMinutes(2), inRack, Views.node("ws8", 1)))
                .hasSize(2)
                .first()
                .asString()
                .startsWith("ws7: GPU 0 matches the rule hot-rack (")
                .contains("temp 71 °C");
    }

    @Test
    void freeGpusOfANodeAreASingleAlert() {
        rules = List.of(CustomRule.of("two-free", "free>=2", Duration.ofMinutes(1)));
        List<Gpu> gpus =
                WELL.state().gpus().stream().map(gpu -> gpu.withFree(true)).toList();
        assertThat(after(Duration.ofMinutes(2), Views.with(WELL, gpus, null)))
                .containsExactly("ws7: Matches the rule two-free (GPUs 0, 1 free)");
    }

    @Test
    void maintenanceHoldsBackAllAlertsUntilItEnds() {
        NodeView other = Views.node("ws8", 1);
        String end = "2026-12-20T13:00Z";
        NodeView node = Views.saying(WELL, Views.labelled(WELL.state(), List.of(new Label(Label.MAINTENANCE, end))));
        after(Duration.ofMinutes(1), node, other);
        NodeView down = Views.with(Views.heardAt(node, time.toNanos()), MemberState.DOWN, "");
        assertThat(after(Duration.ofMinutes(58), down, other)).isEmpty();
        assertThat(after(Duration.ofMinutes(2), down, other)).containsExactly("ws7: Offline");
    }

    private static final GpuReading HOT =
            new GpuReading(gpu().reading().values(), Set.of(ThrottleReason.HARDWARE_THERMAL), null);

    private static NodeView withHotGpus(int... indexes) {
        List<Gpu> gpus = new ArrayList<>(WELL.state().gpus());
        for (int index : indexes) {
            gpus.set(index, new Gpu(gpus.get(index).inventory(), HOT, GpuCondition.WORKING));
        }
        return Views.with(WELL, gpus, null);
    }

    /** The alerts of the last look that are over. */
    private List<String> over(NodeView... nodes) {
        return watch.look(Views.view(1, nodes), now(), rules).stream()
                .filter(alert -> alert.phase() == Alert.Phase.OVER)
                .map(Alert::line)
                .toList();
    }

    private void report(String rule, @Nullable Integer gpu) {
        records.finish(new AlertSubject(rule, WELL.id(), gpu).hash(), true, now());
    }

    @Test
    void aSecondHotGpuIsAnAlertOfItsOwn() {
        assertThat(after(Duration.ofMinutes(6), withHotGpus(0)))
                .containsExactly("ws7: GPU 0 overheating, throttled at 71 °C");
        assertThat(after(Duration.ofMinutes(6), withHotGpus(0, 1))).hasSize(2);
        report("heat", 0);
        report("heat", 1);
        after(Duration.ofMinutes(2), withHotGpus(1));
        assertThat(over(withHotGpus(1))).containsExactly("ws7: GPU 0 was overheating, throttled at 71 °C");
    }

    /** A release that reported all GPUs of a node together has sent a message about the node. */
    @Test
    void aRecordAboutTheNodeEndsWithItsLastGpu() {
        after(Duration.ofMinutes(6), withHotGpus(0));
        report("heat", null);
        after(Duration.ofMinutes(6), withHotGpus(1));
        assertThat(over(withHotGpus(1))).isEmpty();
        after(Duration.ofMinutes(2), WELL);
        assertThat(over(WELL)).containsExactly("ws7: No longer matches the rule heat");
    }

    @Test
    void anAlertEndsWhenItsRuleIsDeleted() {
        rules = List.of(CustomRule.of("hot-rack", "temp>70", Duration.ofMinutes(1)));
        assertThat(after(Duration.ofMinutes(2), WELL)).hasSize(2);
        report("hot-rack", 0);
        rules = BuiltInRules.ALL;
        assertThat(after(Duration.ofSeconds(2), WELL)).isEmpty();
        assertThat(over(WELL)).containsExactly("ws7: The rule hot-rack was deleted");
    }

    /** The monotonic clock stands still while the host sleeps. */
    private void sleep(Duration slept) {
        asleep = asleep.plus(slept);
        watch.onSlept(slept.toNanos(), now());
    }

    @Test
    void theTimeAsleepCountsForTheAgeOfAnAlertAndNotForItsDuration() {
        NodeView failed = withGpu(gpu().with(GpuMetric.XID, 79));
        after(Duration.ofMinutes(1), WELL);
        after(Duration.ofMinutes(1), failed);
        sleep(Duration.ofMinutes(50));
        assertThat(watch.look(view, now(), rules))
                .singleElement()
                .satisfies(alert -> assertThat(alert.since()).isEqualTo(BEGIN.plus(Duration.ofMinutes(1))));
        sleep(Duration.ofMinutes(10));
        assertThat(after(Duration.ofSeconds(10), failed)).isEmpty();
        after(Duration.ofMinutes(1), withHotGpus(0));
        sleep(Duration.ofHours(8));
        assertThat(after(Duration.ofMinutes(1), withHotGpus(0)))
                .as("hot for two minutes")
                .isEmpty();
    }

    @Test
    void nodeThatVanishedWhileThisHostSleptIsNotReported() {
        NodeView other = Views.node("ws8", 1);
        after(Duration.ofMinutes(1), WELL, other);
        NodeView before = Views.with(Views.heardAt(WELL, time.minusSeconds(2).toNanos()), MemberState.STALE, "");
        sleep(Duration.ofHours(8));
        assertThat(after(Duration.ofMinutes(30), before, other)).isEmpty();

        after(Duration.ofMinutes(1), WELL, other);
        NodeView later = Views.with(Views.heardAt(WELL, time.toNanos()), MemberState.DOWN, "");
        assertThat(after(Duration.ofMinutes(3), later, other)).containsExactly("ws7: Offline");
    }

    @Test
    void theBeginOfAnAlertSurvivesARestart() {
        after(Duration.ofMinutes(30), withHotGpus(0));
        List<Alert> before = watch.look(Views.view(1, withHotGpus(0)), now(), rules);
        AlertEvaluator next = new AlertEvaluator(records);
        next.restore(before);
        time = time.plusMinutes(5);
        assertThat(next.look(Views.view(1, withHotGpus(0, 1)), now(), rules))
                .filteredOn(Alert::isActive)
                .singleElement()
                .satisfies(alert ->
                        assertThat(alert.since()).isEqualTo(before.getFirst().since()));
    }
}
