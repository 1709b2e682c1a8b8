package org.corelink.ui.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.RowSelection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RowExportTest {

    private static RowExport export(Snapshot snapshot, Map<String, String> parameters) {
        return RowExport.of(
                snapshot,
                RowSelection.read(name -> Optional.ofNullable(parameters.get(name)))
                        .selection(),
                null);
    }

    private static String csv(Snapshot snapshot, Map<String, String> parameters) {
        return new String(export(snapshot, parameters).csv(), StandardCharsets.UTF_8);
    }

    @Test
    void numbersAreInTheUnitOfTheHeadAndWhatIsUnknownIsEmpty() {
        Snapshot snapshot = Snapshots.of(Views.view(1, Views.node("a", 50, null), Views.node("b")));
        assertThat(csv(snapshot, Map.of("sort", "-gpu", "cols", "node,gpu,util,mem,temp,fan,drift")))
                .isEqualTo("""
                    id,node,gpu,util (%),mem (GiB),temp (°C),fan (%),drift (ms),time\r
                    a,a,1,,11.994,71,,3,2026-11-23T10:00:00Z\r
                    a,a,0,50,11.994,71,,3,2026-11-23T10:00:00Z\r
                    b,b,,,,,,3,2026-11-23T10:00:00Z\r
                    """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+a", "-a", "@a", "\ta"})
    void nameThatWouldBeAFormulaIsHarmless(String name) {
        Snapshot snapshot = Snapshots.of(Views.view(1, Views.named(name, Views.node("a", 1))));
        assertThat(csv(snapshot, Map.of("cols", "node"))).contains("'" + name);
    }

    @Test
    void quotesCommasAndLineEndsStayWithinTheirField() {
        Snapshot snapshot = Snapshots.of(Views.view(1, Views.named("a \"b\", c\nd", Views.node("a", 1))));
        assertThat(csv(snapshot, Map.of("cols", "node"))).endsWith("a,\"a \"\"b\"\", c\nd\",2026-11-23T10:00:00Z\r\n");
    }

    @Test
    void jsonTellsItsColumnsAndLeavesOutWhatIsUnknown() {
        Snapshot snapshot = Snapshots.of(Views.view(7, Views.node("a", 50, null)));
        String json = new String(
                export(snapshot, Map.of("q", "temp>70", "cols", "node,util,mem"))
                        .json(),
                StandardCharsets.UTF_8);
        assertThat(json)
                .isEqualTo("{\"revision\":7,\"cluster\":" + summary(snapshot)
                        + ",\"query\":\"temp>70\",\"total\":2,\"freeGpuCount\":0,\"columns\":[{\"key\":\"node\"},"
                        + "{\"key\":\"util\",\"unit\":\"%\"},{\"key\":\"mem\",\"unit\":\"GiB\"}],"
                        + "\"rows\":[{\"id\":\"a\",\"status\":\"busy\",\"node\":\"a\",\"util\":50,\"mem\":11.994,\"memall\":23.988},"
                        + "{\"id\":\"a\",\"status\":\"busy\",\"node\":\"a\",\"mem\":11.994,\"memall\":23.988}]}");
    }

    private static String summary(Snapshot snapshot) {
        String cluster = new String(ClusterJson.cluster(snapshot), StandardCharsets.UTF_8);
        return cluster.replaceFirst("^.*?\"cluster\":(.*),\"nodes\":.*$", "$1").replaceFirst(",\"self\":.*$", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        node,gpu       | id,node,gpu,time
        gpu,node       | id,node,gpu,time
        node,gpu,time  | id,node,gpu,time
        time,node      | id,node,time
        ' time '       | id,node,state,gpu,model,util (%),mem (GiB),temp (°C),power (W),fan (%),clock (MHz),pcie,nic (Gbit/s),drift (ms),io (kbit/s),seen (s),up (s),driver,time
        ''             | id,node,state,gpu,model,util (%),mem (GiB),temp (°C),power (W),fan (%),clock (MHz),pcie,nic (Gbit/s),drift (ms),io (kbit/s),seen (s),up (s),driver,time
        """)
    void timeIsAlwaysTheLastColumn(String columns, String head) {
        ApiResponse answer =
                api().answer(new ApiRequest("GET", "/api/v1/rows.csv", Map.of("cols", List.of(columns)), null, null));
        assertThat(answer.text().lines().findFirst()).contains(head);
    }

    @Test
    void callThatMakesNoSenseIsAProblemInWords() {
        Api api = api();
        ApiResponse wrong =
                api.answer(new ApiRequest("GET", "/api/v1/rows.csv", Map.of("q", List.of("utl>1")), null, null));
        assertThat(wrong.status()).isEqualTo(400);
        assertThat(wrong.text()).contains("Did you mean");
        ApiResponse right =
                api.answer(new ApiRequest("GET", "/api/v1/rows.csv", Map.of("q", List.of("util>1")), null, null));
        assertThat(right.header("Content-Disposition")).contains("corelink-rows.csv");
    }

    private static Api api() {
        return Snapshots.api(Snapshots::full, Snapshots::history, Snapshots.NO_READINGS);
    }
}
