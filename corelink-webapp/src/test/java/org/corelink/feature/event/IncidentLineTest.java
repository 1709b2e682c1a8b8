package org.corelink.feature.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.node.Detail;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentLineTest {
    private static final NodeView NODE = Views.node("a", 50);

    private static IncidentLine line(EventKind kind, String problem, Detail detail, boolean isActive) {
        List<Integer> gpus = kind == EventKind.DOWN || kind == EventKind.PROBLEM ? List.of() : List.of(3);
        return line(new EventDetails(kind, NODE.id(), NODE.name(), gpus, 1, problem, detail, List.of()), isActive);
    }

    private static IncidentLine line(EventDetails event, boolean isActive) {
        EventLog log = EventLog.EMPTY.with(List.of(event), Instant.EPOCH);
        return IncidentLine.of(
                Incidents.problems(log.events()).getFirst(), CardRecords.NONE, true, isActive, ZoneOffset.UTC);
    }

    @Test
    void textIsInThePastTenseOnceItIsOverAndDoesNotRepeatTheGpu() {
        Detail heat = new Detail.Temperature(92, true);
        assertThat(line(EventKind.GPU_HOT, "heat", heat, true))
                .extracting(IncidentLine::where, IncidentLine::text)
                .containsExactly("a GPU 3", "GPU overheating, throttled at 92 °C");
        assertThat(line(EventKind.GPU_HOT, "heat", heat, false).text())
                .isEqualTo("GPU was overheating, throttled at 92 °C");
    }

    @Test
    void outageIsNamedByTheStateOfTheNode() {
        Detail evidence = new Detail.Text("3 probes failed");
        assertThat(line(EventKind.DOWN, "down", evidence, true).text()).isEqualTo("Offline");
        assertThat(line(EventKind.DOWN, "down", evidence, false).text()).isEqualTo("Was offline");
    }

    @Test
    void followUpIsOnlyForWhatIsOverAndLeavesSomethingToCheck() {
        Detail heat = new Detail.Temperature(92, false);
        assertThat(line(EventKind.GPU_HOT, "heat", heat, false).next())
                .isEqualTo("Check the fans, the air intakes and the room temperature");
        assertThat(line(EventKind.GPU_HOT, "heat", heat, true).next()).isEmpty();
        assertThat(line(EventKind.PROBLEM, "disk", new Detail.DiskSpace("/data", 2), false)
                        .next())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"GPU 3 lost, GPU was lost", "GPU is lost, GPU was lost", "'', GPU was lost"})
    void eventOfAnEarlierReleaseGetsTodaysText(String stored, String text) {
        EventDetails event = new EventDetails(EventKind.GPU_LOST, NODE.id(), NODE.name(), List.of(3), 1, stored);
        assertThat(line(event, false).text()).isEqualTo(text);
    }
}
