package org.corelink.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.corelink.gossip.MemberState;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.system.SystemReading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SummaryTest {
    @Test
    void figuresCountOnlyNodesThatAreOnline() {
        ClusterView view = Views.view(
                1,
                Views.node("a", 97, 0, null),
                Views.node("b", 50),
                Views.with(Views.node("c", 50), MemberState.STALE, ""),
                Views.with(Views.node("d", 50), MemberState.DOWN, ""),
                Views.with(Views.node("e", 50), MemberState.SUSPECT, ""),
                Views.with(Views.node("f", 50), MemberState.LEFT, ""));
        assertThat(Summary.of(view))
                .containsEntry("online", "2 / 6")
                .containsEntry("gpus", "4")
                .containsEntry("free", "0")
                .containsEntry("memory", "48.0 / 96 GB")
                .containsEntry("power", "1.2 kW");
    }

    @Test
    void freeGpusAreThoseOfWhichTheirNodesSaySo() {
        NodeView node = Views.node("a", 0, 0, 0);
        List<Gpu> gpus = node.state().gpus();
        List<Gpu> published = List.of(
                gpus.get(0).withFree(true),
                gpus.get(1).withFree(false),
                gpus.get(2).withFree(true));
        assertThat(Summary.of(Views.view(1, Views.with(node, published, null)))).containsEntry("free", "2");
    }

    @Test
    void emptyViewHasZeroes() {
        assertThat(Summary.of(ClusterView.EMPTY))
                .containsEntry("online", "0 / 0")
                .containsEntry("power", "0 W");
    }

    @Test
    void sumOfUnknownValuesIsNoNumber() {
        NodeView silent = Views.with(
                Views.node("a"), List.of(new Gpu(0, "GeForce GT 1030", PcieLink.UNKNOWN, GpuReading.UNKNOWN)), null);
        assertThat(Summary.of(Views.view(1, silent)))
                .containsEntry("gpus", "1")
                .containsEntry("free", "0")
                .containsEntry("memory", "n/a / n/a")
                .containsEntry("power", "n/a");
        assertThat(Summary.of(Views.view(1, silent, Views.node("b", 97))))
                .containsEntry("memory", "≥ 12.0 / 24 GB")
                .containsEntry("power", "≥ 310 W");
    }

    @ParameterizedTest
    @CsvSource({"1048576, 1.0 TB", "12058624, 11.5 TB", "100352, 98 GB", "1000000, 977 GB", "139460608, 133 TB"})
    void memoryOfManyGpusHasTheUnitThatPeopleUse(long mib, String text) {
        assertThat(Quantity.amount(mib)).isEqualTo(text);
    }

    @Test
    void trafficIsMeasuredAgainstTheSlowestLink() {
        assertThat(Summary.traffic(Views.view(1, Views.node("a", 1), Views.node("b", 1))))
                .isEqualTo("2.4 kbit/s, < 0.01% of 1 Gbit/s");
        assertThat(Summary.traffic(ClusterView.EMPTY)).isEqualTo("0.0 kbit/s");
    }

    @Test
    void costIsThatOfTheNodeThatServesTheConsole() {
        NodeView self = Views.self(Views.telling(
                Views.node("a"),
                HostReading.UNKNOWN.with(SystemReading.of(Map.of(
                        NodeMetric.PROCESS_CPU, 0.4, NodeMetric.PROCESS_MEMORY, 148.0, NodeMetric.DISK_OWN, 0.15)))));
        assertThat(Summary.cost(Views.view(1, self, Views.node("b")))).isEqualTo("0.4% CPU, 148 MiB RAM, 0.2 MiB disk");
        assertThat(Summary.cost(Views.view(1, Views.self(Views.node("a"))))).isEqualTo("n/a CPU, n/a RAM, n/a disk");
        assertThat(Summary.cost(Views.view(1, Views.node("b")))).isEqualTo("n/a");
    }
}
