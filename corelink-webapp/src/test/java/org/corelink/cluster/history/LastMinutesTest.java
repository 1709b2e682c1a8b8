package org.corelink.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.label.Label;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.system.SystemReading;
import org.junit.jupiter.api.Test;

class LastMinutesTest {
    private static final Instant START = Instant.parse("2026-12-21T08:52:00Z");
    private static final String SILENT = "36 probes unanswered, silent for 3.7 s";
    private static final int LOST = 61;

    private final LastMinutes minutes = new LastMinutes(true);

    private static Moment at(int second) {
        return new Moment(START.plusSeconds(second), TimeUnit.SECONDS.toNanos(second));
    }

    /** A node with two GPUs, as of its heartbeat in that second. */
    private static NodeView node(String name, String label, int watts, int second) {
        NodeView node = Views.node(name, 50, 50);
        List<Gpu> gpus = node.state().gpus().stream()
                .map(gpu -> gpu.with(GpuMetric.POWER, watts))
                .toList();
        NodeView with = Views.saying(node, Views.labelled(node.state().with(gpus, null), List.of(Label.parse(label))));
        return Views.heardAt(with, TimeUnit.SECONDS.toNanos(second));
    }

    private void look(int second, NodeView... nodes) {
        minutes.look(Views.view(1, nodes), at(second));
    }

    /** The nodes run for a minute; then those with a reason are down. */
    private List<Problem> reports(String error, String... reasons) {
        List<NodeView> last = new ArrayList<>();
        for (int second = 1; second <= LOST; second += 5) {
            last.clear();
            for (int i = 0; i < reasons.length; i++) {
                last.add(node("ws" + i, "power=c" + i / 2, second < 50 ? 40 : 230, second));
            }
            look(second, last.toArray(NodeView[]::new));
            if (!error.isEmpty()) {
                last.forEach(node -> minutes.onKernelError(
                        node.id(), Payload.of(error.getBytes(StandardCharsets.US_ASCII)), node.heardNanos()));
            }
        }
        NodeView[] now = new NodeView[reasons.length];
        for (int second = LOST + 5; second < LOST + 40; second++) {
            for (int i = 0; i < reasons.length; i++) {
                now[i] = reasons[i].isEmpty() ? last.get(i) : Views.with(last.get(i), MemberState.DOWN, reasons[i]);
            }
            look(second, now);
        }
        return minutes.problems().map(found -> found.problem()).toList();
    }

    @Test
    void aCrashIsReportedWithPowerKernelAndNeighbours() {
        assertThat(reports("", SILENT, "", "")).singleElement().satisfies(report -> {
            assertThat(report.text()).isEqualTo("Went offline at 2026-12-21T08:53Z without shutting down");
            assertThat(report.describe().cause())
                    .isEqualTo("Likely cause: a crash, a power loss or a network failure. In the last minute, GPU power"
                            + " jumped from 80 W to 460 W (GPUs 0, 1). It reported no kernel errors. ws1 (also"
                            + " power=c0) stayed online.");
            assertThat(report.nextStep()).startsWith("Once ws0 is back online");
            assertThat(report.since()).isEqualTo(START.plusSeconds(LOST));
        });
    }

    @Test
    void nodeThatVanishedWhileThisHostSleptIsNotReportedAsLost() {
        minutes.onResume(TimeUnit.SECONDS.toNanos(LOST + 1));
        assertThat(reports("", SILENT)).isEmpty();
    }

    @Test
    void nodeThatIsLostAfterAResumeIsReported() {
        minutes.onResume(TimeUnit.SECONDS.toNanos(LOST - 1));
        assertThat(reports("", SILENT)).hasSize(1);
    }

    @Test
    void nodesWithTheSameLabelThatFailedTogetherAreNamed() {
        assertThat(reports("nfs: server nas not responding", SILENT, SILENT, ""))
                .hasSize(2)
                .anySatisfy(report -> assertThat(report.describe().cause())
                        .contains("Its last kernel error was \"nfs: server nas not responding\".")
                        .endsWith("ws1 (also power=c0) went offline at the same time."));
    }

    @Test
    void anEndedCoreLinkIsNoCrashOfTheHostAndAStopIsNothing() {
        assertThat(reports("", "its port is closed"))
                .singleElement()
                .satisfies(report -> assertThat(report.text()).startsWith("CoreLink stopped unexpectedly"));
        LastMinutes other = new LastMinutes(true);
        NodeView node = node("ws9", "rack=r1", 40, 1);
        other.look(Views.view(1, node), at(1));
        other.look(Views.view(1, Views.with(node, MemberState.LEFT, "stopped normally")), at(100));
        assertThat(other.problems()).isEmpty();
    }

    @Test
    void theReturnedNodeNamesTheCause() {
        reports("", SILENT, "");
        NodeView back = node("ws0", "power=c0", 40, 300);
        SystemReading system = back.state()
                .host()
                .system()
                .with(new MachineReading(
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new PreviousBoot(PreviousBoot.End.CRASH, "Kernel panic - not syncing: Fatal exception")));
        NodeState state = back.state().with(system);
        look(300, back);
        look(301, Views.saying(back, up(state, 60)));
        look(302, Views.saying(back, up(state, 61)));
        Problem report = minutes.problems().findFirst().orElseThrow().problem();
        assertThat(report.describe()
                        .in(ZoneOffset.UTC, START.plus(Duration.ofHours(18)))
                        .summary())
                .isEqualTo("Crashed Dec 21 at 08:53 (kernel panic). Back online at 08:57");
        assertThat(report.describe().cause()).contains("Kernel panic - not syncing: Fatal exception");
        assertThat(report.nextStep()).startsWith("If the kernel message names a driver");
    }

    @Test
    void aNodeThatDidNotRebootWasCutOff() {
        reports("", SILENT, "");
        NodeView back = node("ws0", "power=c0", 40, 300);
        SystemReading system = back.state()
                .host()
                .system()
                .with(new MachineReading(List.of(), List.of(), List.of(), List.of(), PreviousBoot.UNOBSERVED));
        look(300, Views.saying(back, up(back.state().with(system), 9_000)));
        assertThat(minutes.problems().map(found -> found.problem().text()))
                .singleElement(STRING)
                .endsWith("without rebooting. Back online at 2026-12-21T08:57Z");
    }

    private static NodeState up(NodeState state, long seconds) {
        return new NodeState(state.version(), false, state.gpus(), null, 0, 0, null, 0, seconds, state.host());
    }

    @Test
    void aRestoredReportKnowsWhenTheNodeCameBack() {
        NodeId id = Views.node("ws7").id();
        minutes.restore(List.of(
                new ClusterEvent(
                        1,
                        START,
                        new EventDetails(
                                EventKind.PROBLEM,
                                id,
                                "ws7",
                                List.of(),
                                1,
                                "was lost without a shutdown, and its host did not answer",
                                "last-minute")),
                new ClusterEvent(2, START.plusSeconds(240), EventDetails.of(EventKind.RESTARTED, id, "ws7", "")),
                new ClusterEvent(3, START.plusSeconds(900), EventDetails.of(EventKind.RETURNED, id, "ws7", ""))));
        Problem report = minutes.problems().findFirst().orElseThrow().problem();
        assertThat(report.describe().in(ZoneOffset.UTC, START).summary())
                .isEqualTo("Went offline at 08:52 without shutting down. Back online at 08:56");
        assertThat(report.nextStep()).startsWith("Check the end of the previous boot's log");
    }

    @Test
    void aReportSurvivesARestartForADay() {
        EventDetails details = new EventDetails(
                EventKind.PROBLEM,
                Views.node("ws7").id(),
                "ws7",
                List.of(),
                1,
                "lost without a shutdown",
                ProblemKind.LAST_MINUTE.key());
        LastMinutes next = new LastMinutes(true);
        next.restore(List.of(new ClusterEvent(1, START, details)));
        next.look(Views.view(1), at(0));
        assertThat(next.problems().map(found -> found.problem().text())).containsExactly("lost without a shutdown");
        next.look(Views.view(1), at((int) Duration.ofHours(25).toSeconds()));
        assertThat(next.problems()).isEmpty();
    }
}
