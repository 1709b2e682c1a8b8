package org.corelink.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.cluster.Views.named;
import static org.corelink.cluster.Views.node;
import static org.corelink.cluster.Views.with;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.gossip.MemberState;
import org.corelink.node.GossipReading;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.ReadingAges;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.link.NetworkLink.Duplex;
import org.corelink.node.system.SystemReading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeCellsTest {
    private static final NodeView NODE = named("gpu-07", node("3fa2b1c4d5e6f708", 97));

    @Test
    void nodeGoesByItsNameAndTellsItsIdOnlyToWhoAsks() {
        assertThat(NodeCells.name(NODE)).isEqualTo(Cell.of("gpu-07").withHint("10.0.0.1"));
    }

    @Test
    void nodesOfOneNameAreToldApartByTheirFirstDigits() {
        NodeView conflicting = NODE.withNameTaken(true);
        assertThat(NodeCells.name(conflicting).text()).isEqualTo("gpu-07 · 3fa2b1");
        assertThat(NodeCells.state(conflicting).text()).isEqualTo("online – duplicate node name");
    }

    @Test
    void nodeWithoutAnIdIsToldApartByItsAddress() {
        NodeView old = node("gpu-07", 97).withNameTaken(true);
        assertThat(NodeCells.name(old)).isEqualTo(Cell.of("gpu-07 · 10.0.0.1").withHint("no ID, 10.0.0.1"));
    }

    /** The node reports it, so that all consoles show it. */
    @Test
    void copiedIdentityIsShownAndNeedsAttention() {
        NodeView copied = Views.withGossip(NODE, new GossipReading(List.of(), false, true));
        assertThat(NodeCells.state(copied).text()).isEqualTo("online – duplicate node ID");
        assertThat(copied.isInTrouble()).isTrue();
        assertThat(Row.of(copied)).allSatisfy(row -> assertThat(row.problems()).isNotEmpty());
        assertThat(NODE.isInTrouble()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "ONLINE, online",
        "SUSPECT, unreachable",
        "DOWN, 'offline – its port is closed, reported by gpu-03'",
        "STALE, unreachable",
        "LEFT, shut down"
    })
    void stateIsAWordAndItsReasonIsTheHint(MemberState state, String text) {
        String reason = "its port is closed, reported by gpu-03";
        assertThat(NodeCells.state(with(NODE, state, reason)))
                .isEqualTo(Cell.of(text).withHint(reason));
    }

    @ParameterizedTest
    @CsvSource({"ONLINE, online", "SUSPECT, suspect", "DOWN, down", "STALE, stale", "LEFT, left"})
    void exportsKeepTheReleasedNamesOfStates(MemberState state, String word) {
        assertThat(NodeCells.STATES.main(new Row(with(NODE, state, ""), null))).isEqualTo(word);
    }

    @Test
    void timeAtWhichANodeWentDownIsAnInstantThatPagesShowInTheReadersZone() {
        Instant since = Instant.parse("2026-12-20T03:12:09Z");
        assertThat(NodeCells.state(Views.since(with(NODE, MemberState.DOWN, "its port is closed"), since))
                        .text())
                .isEqualTo("offline since 2026-12-20T03:12Z – its port is closed");
    }

    @ParameterizedTest
    @CsvSource({"0, 0 s", "119, 119 s", "120, 2 min", "7199, 119 min", "7200, 2 h", "172799, 47 h", "172800, 2 d"})
    void ageHasOneUnit(long seconds, String text) {
        assertThat(Quantity.age(seconds)).isEqualTo(text);
    }

    @Test
    void worstStateSortsLast() {
        assertThat(Stream.of(MemberState.values())
                        .sorted(Comparator.comparingDouble(state -> NodeCells.severity(with(NODE, state, "")))))
                .containsExactly(
                        MemberState.ONLINE, MemberState.LEFT, MemberState.SUSPECT, MemberState.STALE, MemberState.DOWN);
        assertThat(NodeCells.severity(NODE.withNameTaken(true))).isGreaterThan(NodeCells.severity(NODE));
    }

    private static NodeState telling(List<NetworkLink> links, String clockSource, Map<NodeMetric, Double> traffic) {
        HostReading host = HostReading.of(
                links, clockSource, SystemReading.of(traffic), GpuSample.Origin.UNKNOWN, ReadingAges.UNKNOWN);
        return Views.telling(Views.node("a"), host).state();
    }

    @Test
    void hintsTellWhatStandsBehindTheValues() {
        NodeState state = telling(
                List.of(
                        new NetworkLink("eth0", 1_000, 10_000, Duplex.FULL),
                        new NetworkLink("eth1", 100, 1_000, Duplex.HALF),
                        NetworkLink.unknown("eth2")),
                "chrony",
                Map.of(
                        NodeMetric.SENT, 1.0,
                        NodeMetric.RECEIVED, 0.2,
                        NodeMetric.SENT_DATAGRAMS, 3.5,
                        NodeMetric.RECEIVED_DATAGRAMS, 12.0));
        assertThat(NodeCells.link(state))
                .isEqualTo(Cell.of("1 / 10 Gbit/s")
                        .withHint("eth0: 1 / 10 Gbit/s, full duplex; eth1: 100 / 1000 Mbit/s, half duplex; eth2: n/a"));
        assertThat(NodeCells.drift(state)).isEqualTo(Cell.of("+3 ms").withHint("chrony"));
        assertThat(NodeCells.traffic(state).hint())
                .isEqualTo("sent 1.0 kbit/s (3.5 packets/s), received 0.2 kbit/s (12.0 packets/s)");
    }

    @Test
    void aNodeThatTellsNothingMoreHasNoHints() {
        NodeState state = Views.node("a").state();
        assertThat(List.of(NodeCells.link(state), NodeCells.drift(state), NodeCells.traffic(state)))
                .extracting(Cell::hint)
                .containsOnly("");
    }

    @Test
    void loadAndDriverAreUnknownUntilTheyAreTold() {
        NodeState silent = Views.node("a", 1).state();
        assertThat(List.of(NodeCells.cpu(silent), NodeCells.ram(silent), NodeCells.driver(silent)))
                .containsOnly(Cell.UNKNOWN);
        assertThat(NodeCells.driver(Views.node("b").state())).isEqualTo(Cell.NONE);
        SystemReading system = SystemReading.of(
                Map.of(NodeMetric.CPU, 37.5, NodeMetric.MEMORY_TOTAL, 65_536.0, NodeMetric.MEMORY_AVAILABLE, 16_384.0));
        NodeState telling =
                Views.telling(Views.node("a"), HostReading.UNKNOWN.with(system)).state();
        assertThat(NodeCells.cpu(telling)).isEqualTo(new Cell("38%", 38));
        assertThat(NodeCells.ram(telling)).isEqualTo(new Cell("48.0 / 64 GB", 75));
    }
}
