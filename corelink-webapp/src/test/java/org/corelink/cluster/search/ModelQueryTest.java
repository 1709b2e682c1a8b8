package org.corelink.cluster.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.Views;
import org.corelink.cluster.fit.ContextLength;
import org.corelink.cluster.fit.ModelName;
import org.corelink.cluster.fit.ModelRoom;
import org.corelink.cluster.fit.RoomSearch;
import org.corelink.cluster.search.Query.QueryResult.Misunderstood;
import org.corelink.cluster.search.Query.QueryResult.Understood;
import org.corelink.feature.model.SampleModels;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches for models, for room for a model, and for the version of CUDA. */
class ModelQueryTest {
    private static final Instant END = Instant.parse("2026-12-24T18:00:00Z");

    private static final List<NodeView> NODES = List.of(
            node("a", "H100 80GB HBM3", "13.0", 81_559, 2),
            node("b", "Tesla V100-SXM2-32GB", "13.0", 32_768, 2),
            SampleModels.on(node("c", "L40S", "12.4", 46_068, 1), SampleModels.LLAMA));

    private static NodeView node(String name, String model, String cuda, int memoryMiB, int gpus) {
        List<Gpu> all = IntStream.range(0, gpus)
                .mapToObj(index -> new Gpu(
                        inventory(index, model, cuda),
                        new GpuReading(
                                Map.of(
                                        GpuMetric.UTILIZATION, 0,
                                        GpuMetric.MEMORY_USED, 0,
                                        GpuMetric.MEMORY_TOTAL, memoryMiB),
                                null,
                                List.of()),
                        GpuCondition.WORKING))
                .toList();
        return Views.with(Views.named(name, Views.node(name, 0)), all, null);
    }

    private static GpuInventory inventory(int index, String model, String cuda) {
        GpuInventory plain = GpuInventory.of(index, model, PcieLink.UNKNOWN);
        return new GpuInventory(
                index,
                model,
                new GpuIdentity(null, null, null, null, "580.1", cuda),
                null,
                plain.powerLimits(),
                plain.pcie(),
                plain.mig(),
                null,
                null);
    }

    private static String found(String text) {
        assertThat(Query.parse(text)).isInstanceOf(Understood.class);
        Query query = ((Understood) Query.parse(text)).query();
        assertThat(Query.parse(query.toString())).as(query.toString()).isEqualTo(new Understood(query));
        return NODES.stream()
                .flatMap(Row::of)
                .filter(query.at(new SearchContext(0, null)))
                .map(row -> row.node().name() + row.gpuKey())
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        serves:llama                 | c0
        Serves: "llama3.3:70b"       | c0
        serves:qwen                  | ''
        cuda>=13                     | a0 a1
        free cuda >= 12.5            | a0 a1 b0 b1
        cuda<13                      | b0 b1 c0
        cuda:12.9                    | a0 a1 b0 b1
        -cuda>=13                    | b0 b1 c0
        fits 70b q4                  | a0 b0 b1
        fits 70b-q4 free             | a0 b0 b1
        fits:llama-3.3-70b-q4        | a0 b0 b1
        fits 70b fp8                 | a0
        fits 72b fp8                 | a0 a1
        fits 32b q4 cuda<13          | b0 c0
        fits 405b q4                 | ''
        """)
    void gpusAreFound(String text, String gpus) {
        assertThat(found(text)).isEqualTo(gpus);
    }

    /** These had a meaning before. */
    @ParameterizedTest
    @CsvSource({
        "cuda=12, label:cuda=12",
        "serves=x, label:serves=x",
        "fits=7b, label:fits=7b",
        "fits anna, fits anna",
        "cuda, cuda"
    })
    void labelsAndTextsKeepTheirMeaning(String text, String same) {
        assertThat(Query.parse(text)).isEqualTo(Query.parse(same));
        assertThat(((Understood) Query.parse(text)).query().toString()).isEqualTo(same);
    }

    /** Links and saved searches contain a query's own text. */
    @ParameterizedTest
    @ValueSource(strings = {"70b q4", "70b :70b", "70b (q4)", "8x7b q4/awq", "can run a 70b q4=k model"})
    void sizeKeepsItsMeaningInTheTextOfTheQuery(String text) {
        Query query = ((Understood) Query.parse(text)).query();
        assertThat(Query.parse(query.toString())).isEqualTo(new Understood(query));
    }

    @ParameterizedTest
    @ValueSource(strings = {"serves:", "cuda>=", "cuda>=new", "fits:anna", "fits:"})
    void missingValuesAreExplained(String text) {
        assertThat(Query.parse(text)).isInstanceOf(Misunderstood.class);
    }

    @Test
    void reservedGpusHaveRoomAtTheEndOfTheirReservation() {
        NodeView node = NODES.getFirst();
        Reservation reservation = new Reservation(List.of(0, 1), "anna", END, "thesis", null, false);
        NodeView reserved = Views.saying(
                node,
                node.state()
                        .with(
                                node.state().gpus().stream()
                                        .map(gpu -> gpu.withFree(false))
                                        .toList(),
                                null)
                        .with(new ReservationReading(List.of(reservation), null, List.of())));
        assertThat(RoomSearch.rooms(Views.view(1, reserved, NODES.get(1)), 40_000, true, null))
                .extracting(ModelRoom::from, ModelRoom::gpus)
                .containsExactly(tuple(null, List.of(0, 1)), tuple(END, List.of(0)));
    }

    /** GB in use by Ollama and vLLM with 4,096 tokens, as published for each model. */
    @ParameterizedTest
    @CsvSource({
        "llama-3.2-3.2b fp16, 7",
        "llama-3.1-8b fp16, 16.5",
        "llama-3.1-8b q8, 9",
        "llama-3.1-8b q4, 6",
        "mistral-7.2b q4, 5",
        "qwen2.5-14.8b q4, 10.5",
        "qwen3-32.8b q4, 22",
        "qwen3-32.8b fp16, 65",
        "llama-3.3-70.6b q4, 43",
        "llama-3.3-70.6b q8, 75",
        "llama-3.3-70.6b fp16, 141",
        "qwen3-235b q4, 142"
    })
    void sizesAreAboutAsPublished(String model, double gigabytes) {
        double computed = ModelName.estimate(model)
                        .getFirst()
                        .with(ContextLength.parse("4k").orElseThrow())
                        .mib()
                * 1_048_576.0
                / 1e9;
        assertThat(computed).isCloseTo(gigabytes, within(0.12 * gigabytes));
    }
}
