package org.corelink.node.usage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.corelink.node.HostReading;
import org.corelink.node.Section;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.node.usage.ServedModel.Placement;
import org.corelink.node.usage.ServedModel.Reach;
import org.corelink.node.usage.ServedModel.Use;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServedModelTest {
    private static final int EXTENSION_BYTES = 15 + "10.0.0.7".length();

    private static final ServedModel QWEN = new ServedModel(
            "qwen3-32b",
            Engine.VLLM,
            new Access(Reach.NETWORK, 8_000, false, false, "10.0.0.7", ""),
            new Placement(List.of(0, 1), 120_000, null, 4_711, List.of(4_712L, 4_713L)),
            new Use(false, 3, 0, 212, 0, 1_400, 90_000L));

    private static final ServedModel UNKNOWN = new ServedModel(
            "",
            Engine.OTHER,
            new Access(Reach.UNKNOWN, 0, true, null),
            new Placement(List.of(), null, null, 0, List.of(0L)),
            new Use(true, null, null, null, null, null));

    private static List<ServedModel> sent(List<ServedModel> models) {
        return HostReading.UNKNOWN
                .with(ServedModel.SECTION, models)
                .sections()
                .get(ServedModel.SECTION)
                .orElseThrow();
    }

    @Test
    void modelsArriveAsTheyWereSent() {
        assertThat(sent(List.of(QWEN, UNKNOWN))).containsExactly(QWEN, UNKNOWN);
        assertThat(ServedModel.SECTION.writer().apply(List.of(QWEN))).hasSizeLessThan(80);
    }

    @Test
    void listEndsWhereNoFurtherModelHasRoom() {
        ServedModel longest = new ServedModel(
                "日".repeat(80),
                Engine.VLLM,
                QWEN.access(),
                new Placement(
                        IntStream.range(0, 16).boxed().toList(),
                        1,
                        1,
                        1,
                        LongStream.range(0, 99).boxed().toList()),
                QWEN.use());
        List<ServedModel> sent = sent(Collections.nCopies(9, longest));
        assertThat(sent).hasSize(4).extracting(ServedModel::name).containsOnly("日".repeat(40));
        assertThat(sent(Collections.nCopies(9, QWEN))).hasSize(ServedModel.MOST);
        assertThat(sent(List.of(longest)).getFirst().placement().workers()).hasSizeGreaterThan(8);
    }

    /** A newer version has appended two bytes to the model, and has another engine. */
    @Test
    void valuesOfNewerVersionsAreIgnored() {
        byte[] sent = ServedModel.SECTION.writer().apply(List.of(QWEN));
        byte[] newer = Arrays.copyOf(sent, sent.length + 2);
        newer[0] = (byte) (newer[0] + 2);
        newer[2 + QWEN.name().length()] = 99;
        assertThat(ServedModel.SECTION.reader().apply(newer)).singleElement().satisfies(model -> {
            assertThat(model.engine()).isEqualTo(Engine.OTHER);
            assertThat(model.placement()).isEqualTo(QWEN.placement());
        });
    }

    /** Earlier releases stop before the extension, and build a URL whenever they get a port. */
    @ParameterizedTest
    @CsvSource({
        "NETWORK, 10.0.0.7, '', 8000",
        "NODE, localhost, '', 8000",
        "NETWORK, 10.0.0.7, /llm, 0",
        "NETWORK, '', '', 0",
        "ONE_ADDRESS, 10.0.0.7, '', 0",
        "NODE, 172.17.0.1, '', 0",
        "NODE, [::1], '', 0"
    })
    void earlierReleasesGetAPortOnlyIfTheirUrlIsRight(Reach reach, String host, String prefix, int port) {
        Access access = new Access(reach, 8_000, false, false, host, prefix);
        ServedModel model = new ServedModel("tiny", false, Engine.LLAMA_CPP, access, QWEN.placement(), QWEN.use());
        assertThat(sent(List.of(model))).containsExactly(model);
        byte[] sent = ServedModel.SECTION.writer().apply(List.of(model));
        byte[] earlier = Arrays.copyOf(sent, sent.length - 15 - host.length() - prefix.length());
        earlier[0] = (byte) (earlier.length - 1);
        ServedModel read = ServedModel.SECTION.reader().apply(earlier).getFirst();
        assertThat(read.access().port()).isEqualTo(port);
        assertThat(read.placement()).isEqualTo(QWEN.placement());
        assertThat(read.access().url()).as("their own URLs are unconfirmed").isEmpty();
        assertThat(read.access().unconfirmedUrl("ws7", "10.0.0.7"))
                .isEqualTo(port == 0 ? "" : reach == Reach.NODE ? "http://localhost:8000/v1" : "http://ws7:8000/v1");
        assertThat(access.unconfirmedUrl("ws7", "10.0.0.7")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ws1;reboot, ''", "ws1, /$(reboot)", "ws1, llm", "a@b, ''", "ws1, '/a b'"})
    void urlThatIsUnsafeInAShellIsDropped(String host, String prefix) {
        assertThat(new Access(Reach.NETWORK, 80, false, null, host, prefix).url())
                .isEmpty();
    }

    @Test
    void urlThatHasNoRoomIsDroppedAndNotCut() {
        Access access = new Access(Reach.NETWORK, 80, true, null, "h".repeat(100), "/" + "p".repeat(99));
        assertThat(sent(List.of(
                        new ServedModel("n".repeat(120), Engine.VLLM, access, QWEN.placement(), QWEN.use()), QWEN)))
                .extracting(model -> model.access().url())
                .containsExactly("", "http://10.0.0.7:8000/v1");
    }

    @Test
    void truncatedModelsAreUnknown() {
        byte[] sent = ServedModel.SECTION.writer().apply(List.of(QWEN));
        for (int length = 1; length < sent.length; length++) {
            byte[] part = Arrays.copyOf(sent, length);
            Section<byte[]> raw = new Section<>(ServedModel.SECTION.number(), bytes -> bytes, bytes -> bytes);
            assertThat(HostReading.UNKNOWN.with(raw, part).sections().get(ServedModel.SECTION))
                    .isEmpty();
        }
    }

    @Test
    void modelWithoutEnergyAndFurtherWorkersIsRead() {
        byte[] sent = ServedModel.SECTION.writer().apply(List.of(QWEN));
        byte[] shorter = Arrays.copyOf(sent, sent.length - 9 - EXTENSION_BYTES);
        shorter[0] = (byte) (shorter.length - 1);
        assertThat(ServedModel.SECTION.reader().apply(shorter)).singleElement().satisfies(model -> {
            assertThat(model.placement().workers()).containsExactly(4_712L);
            assertThat(model.use()).isEqualTo(new Use(false, 3, 0, 212, 0, null));
        });
    }
}
