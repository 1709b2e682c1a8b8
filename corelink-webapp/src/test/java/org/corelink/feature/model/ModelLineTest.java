package org.corelink.feature.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.gossip.MemberState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.usage.ServedModel;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Placement;
import org.corelink.node.usage.ServedModel.Reach;
import org.corelink.node.usage.ServedModel.Use;
import org.corelink.ui.api.MetricsText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelLineTest {
    private static final NodeView WS7 = Views.named("ws7", Views.node("ws7", 97));
    private static final Optional<EnergyPrice> PRICE = Optional.of(new EnergyPrice(0.3, "EUR"));

    private static ClusterView view(Use use, NodeView... others) {
        NodeView[] nodes = new NodeView[others.length + 1];
        nodes[0] = SampleModels.on(WS7, SampleModels.used(use));
        System.arraycopy(others, 0, nodes, 1, others.length);
        return Views.view(1, nodes);
    }

    private static ModelLine line(Use use, NodeView... others) {
        return ModelLine.of(view(use, others), PRICE).getFirst();
    }

    /** A node with a free GPU of this size. */
    private static NodeView free(String name, int memoryMiB) {
        GpuReading reading = new GpuReading(
                Map.of(GpuMetric.UTILIZATION, 0, GpuMetric.MEMORY_USED, 0, GpuMetric.MEMORY_TOTAL, memoryMiB),
                null,
                List.of());
        return Views.with(
                Views.named(name, Views.node(name, 0)), List.of(new Gpu(0, "H100", PcieLink.UNKNOWN, reading)), null);
    }

    @ParameterizedTest
    @CsvSource(nullValues = "-", delimiter = '|', textBlock = """
        3 | 0 | 212 | 0    | 3 requests, 0 waiting, 212 tokens/s
        1 | - | -   | 0    | 1 request
        0 | 2 | 0   | 0    | 0 requests, 2 waiting, 0 tokens/s
        0 | 0 | 0   | 0    | in use
        - | - | -   | 1    | no requests for 1 minute
        - | - | -   | 150  | no requests for 2 hours, holding 30.3 GB
        0 | 0 | 0   | 4320 | no requests for 3 days, holding 30.3 GB
        - | - | -   | -    | n/a
        """)
    void useIsInWords(Integer running, Integer waiting, Integer tokens, Integer quiet, String words) {
        assertThat(line(new Use(false, running, waiting, tokens, quiet, null)).use())
                .isEqualTo(words);
    }

    /** The model needs 50,000 MiB, and a tenth of the memory stays free. */
    @Test
    void nodeWithRoomForAllOfTheModelIsNamed() {
        Use use = new Use(false, null, null, null, 0, null);
        assertThat(line(use, free("small", 55_000)).problem())
                .isEqualTo("38% of the model runs on the CPU. Likely cause: not enough free GPU memory when it was"
                        + " loaded.");
        assertThat(line(use, free("small", 55_000), free("ws5", 81_559)).problem())
                .endsWith(" ws5 has enough free GPU memory for all of it.");
        assertThat(line(use).remark()).isEqualTo("Exposed to the network with no API key.");
    }

    @ParameterizedTest
    @CsvSource(nullValues = "-", delimiter = '|', textBlock = """
        1400 | 0.42 EUR per million tokens
        40   | 0.012 EUR per million tokens
        -    | ''
        """)
    void costNeedsEnergyAndAPrice(Integer wattHours, String cost) {
        Use use = new Use(false, 0, 0, 0, 0, wattHours);
        assertThat(line(use).cost()).isEqualTo(cost);
        assertThat(ModelLine.of(view(use), Optional.empty()).getFirst().cost()).isEmpty();
    }

    private static ModelLine line(Access access, NodeView node) {
        ServedModel model = SampleModels.LLAMA;
        return new ModelLine(
                new ServedModel(model.name(), model.engine(), access, model.placement(), model.use()),
                node,
                null,
                "",
                null);
    }

    @Test
    void addressIsShownOnlyIfTheNodeHasConfirmedIt() {
        Access open = new Access(Reach.NETWORK, 8_000, false, null, "10.0.0.7", "/llm");
        assertThat(line(open, WS7).address()).isEqualTo("http://10.0.0.7:8000/llm/v1");
        assertThat(line(open, WS7).remark()).isEmpty();
        assertThat(line(new Access(Reach.NODE, 8_443, true, false, "localhost", ""), WS7)
                        .address())
                .isEqualTo("https://localhost:8443/v1");
        assertThat(line(new Access(Reach.ONE_ADDRESS, 80, false, false, "10.0.0.7", ""), WS7)
                        .remark())
                .isEqualTo("No API key. Anyone who can reach its IP address can use it.");
        ModelLine unconfirmed = line(new Access(Reach.NETWORK, 8_000, false, null), WS7);
        assertThat(unconfirmed.address()).isEmpty();
        assertThat(unconfirmed.remark()).isEqualTo("CoreLink couldn't confirm the URL of the server on port 8000.");
        ModelLine workers = line(new Access(Reach.WORKERS, 0, false, null), WS7);
        assertThat(workers.address()).isEmpty();
        assertThat(workers.remark()).contains("Ray workers");
    }

    @Test
    void rowOfTheGpuShowsTheModelInPlaceOfItsProgram() {
        List<GpuProcess> processes = List.of(
                new GpuProcess(4_712, GpuProcess.Type.COMPUTE, 31_000, Owner.ofProgram("anna", "ollama", null)),
                new GpuProcess(5_000, GpuProcess.Type.COMPUTE, 1_000, Owner.ofProgram("anna", "train.py", null)));
        NodeView plain = Views.with(
                WS7, List.of(new Gpu(0, "H100", PcieLink.UNKNOWN, new GpuReading(Map.of(), null, processes))), null);
        ServedModel model = SampleModels.LLAMA;
        Placement whole = new Placement(List.of(0), 31_000, 0, 4_711, List.of(4_712L));
        Row before = Row.of(plain).findFirst().orElseThrow();
        Row row = Row.of(SampleModels.on(
                        plain, new ServedModel(model.name(), model.engine(), model.access(), whole, model.use())))
                .findFirst()
                .orElseThrow();
        assertThat(Column.RUN.cell(before).text()).isEqualTo("ollama, train.py");
        assertThat(Column.RUN.cell(row).text()).isEqualTo("llama3.3:70b (Ollama), train.py");
        assertThat(row.hasSameCellsAs(before)).as("open pages get the name").isFalse();
    }

    @Test
    void modelsWithTheSameNameAndPortHaveASampleEach() {
        assertThat(metrics(SampleModels.LLAMA, SampleModels.LLAMA).lines())
                .filteredOn(line -> line.startsWith("corelink_model_cpu_ratio{"))
                .satisfiesExactly(
                        line -> assertThat(line).contains("server=\"11434\""),
                        line -> assertThat(line).contains("server=\"11434-2\""));
    }

    private static String metrics(ServedModel... models) {
        ClusterView view = Views.view(1, SampleModels.on(WS7, models));
        return new String(MetricsText.PROMETHEUS.write(ModelMetrics.of(ModelLine.of(view, PRICE))), UTF_8);
    }

    @Test
    void restartOfAServerStartsNoNewSeries() {
        ServedModel model = SampleModels.LLAMA;
        Placement restarted = new Placement(List.of(0), 31_000, 38, 9_001, List.of(9_002L));
        assertThat(metrics(new ServedModel(model.name(), model.engine(), model.access(), restarted, model.use())))
                .isEqualTo(metrics(model).replaceFirst("(corelink_model_process_info.*pid=.)4711", "$19001"))
                .contains("pid=\"9001\"")
                .contains("corelink_model_generated_tokens_total{")
                .contains("corelink_model_info{address=\"http://10.0.0.7:11434/v1\",engine=\"Ollama\",gpus=\"0\",");
    }

    @Test
    void cutListSaysHowManyModelsAreMissing() {
        ServedModel model = SampleModels.LLAMA;
        Placement shared = new Placement(List.of(0), 1, 0, 4_711, List.of(4_712L), 80);
        List<ServedModel> models = IntStream.range(0, 80)
                .mapToObj(i -> new ServedModel("m" + i, model.engine(), model.access(), shared, model.use()))
                .toList();
        NodeView node = Views.telling(WS7, Models.publish(WS7.state().host(), models, List.of()));
        ModelListing listing = ModelListing.of(Views.view(1, node), PRICE);
        assertThat(listing.models()).hasSize(8);
        assertThat(listing.unlisted()).extracting(ModelListing.Unlisted::count).containsExactly(72);
        assertThat(ServedModel.title(node.state(), 4_712).orElseThrow()).endsWith("m7 and 72 more (Ollama)");
    }

    @Test
    void nodesThatAreDownServeNothing() {
        NodeView node = SampleModels.on(WS7, SampleModels.LLAMA);
        assertThat(ModelLine.of(Views.view(1, Views.with(node, MemberState.DOWN, "")), PRICE))
                .isEmpty();
    }

    @Test
    void unknownValuesHaveNoSample() {
        String metrics = new String(
                MetricsText.PROMETHEUS.write(
                        ModelMetrics.of(ModelLine.of(view(new Use(false, null, null, null, 90, 1_000)), PRICE))),
                UTF_8);
        assertThat(metrics)
                .contains("corelink_model_idle_seconds{", "model=\"llama3.3:70b\"", "} 5400.0", "} 0.38", "} 3.6")
                .doesNotContain("corelink_model_requests_running{");
    }
}
