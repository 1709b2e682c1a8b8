package org.corelink.node.slurm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.MigPartition.Instance;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.shared.files.LongWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order of the first cases is that of the log of slurmd 22.05, with these files. */
class GresConfTest {
    /** The indexes 0 to 3 have the device files 2, 3, 0 and 1. */
    private static final SortedMap<String, Gpu> GPUS = new TreeMap<>(Map.of(
            "/dev/nvidia2",
            card(0, "a"),
            "/dev/nvidia3",
            card(1, "b"),
            "/dev/nvidia0",
            card(2, "c"),
            "/dev/nvidia1",
            card(3, "d")));

    /** A card at this address. */
    static Gpu card(int index, String busId) {
        return card(index, busId, MigPartition.UNKNOWN);
    }

    private static Gpu card(int index, String busId, MigPartition mig) {
        PcieLinks pcie = new PcieLinks(PcieLink.UNKNOWN, PcieLink.UNKNOWN, PcieLink.UNKNOWN, PcieLink.UNKNOWN);
        GpuIdentity identity = new GpuIdentity(busId, null, null, null, null, null);
        return new Gpu(
                new GpuInventory(index, "A100", identity, null, PowerLimits.UNKNOWN, pcie, mig, null, null),
                GpuReading.UNKNOWN,
                GpuCondition.WORKING);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // File | index of the GPU that Slurm calls 0 | 1
                "Name=gpu File=/dev/nvidia[0-3] | 2 | 3",
                "Name=gpu File=/dev/nvidia[1-3] | 3 | 0",
                "Name=gpu File=/dev/nvidia3;Name=gpu File=/dev/nvidia1 | 1 | 3",
                "AutoDetect=nvml | 0 | 1",
                "AutoDetect=nvml;Name=gpu File=/dev/nvidia[1-3] | 0 | 1",
                "AutoDetect=nvml;Name=gpu File=/dev/nvidia[0-1] | 2 | 3",
                "AutoDetect=nvidia;Name=gpu File=/dev/nvidia3;Name=gpu File=/dev/nvidia1 | 3 | 1",
                "'' | 2 | 3",
                "Name=shard Count=8 File=/dev/nvidia3;Name=gpu Count=4 | 2 | 3",
                "name = GPU type=\"a100\" file = \"/dev/nvidia[2,3]\" cores=0-7 | 0 | 1",
                "Name=gpu \\;File=/dev/nvidia2,/dev/nvidia0 | 0 | 2",
                "#AutoDetect=nvml;Name=gpu File=/dev/nvidia[0-3] # AutoDetect=nvml | 2 | 3",
                "NodeName=ws[08-12],x Name=gpu File=/dev/nvidia1;NodeName=ws[1-9] Name=gpu File=/dev/nvidia0 | 3 | ",
                "AutoDetect=nvml;NodeName=ws09 AutoDetect=off Name=gpu File=/dev/nvidia[0-3] | 2 | 3",
                "Name=gpu MultipleFiles=/dev/nvidia3,/dev/nvidia-caps/nvidia-cap1;Name=gpu File=/dev/nvidia0 | 1 | 2"
            })
    void slurmCountsInTheOrderOfItsConfiguration(String file, Integer first, Integer second) {
        GresConf conf = GresConf.parse(file.replace(';', '\n'), "", "ws09");
        assertThat(conf.indexes(Set.of(0), GPUS).orElse(Set.of())).containsExactly(first);
        assertThat(conf.indexes(Set.of(1), GPUS).orElse(Set.of()))
                .isEqualTo(second == null ? Set.of() : Set.of(second));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // Gres in slurm.conf | index of the GPU that Slurm calls 0
                "NodeName=ws09 Gres=gpu:v100:2,gpu:a100:2 | 0",
                "NodeName=ws[01-09] Gres=gpu:a100:2(S:0),gpu:v100:2(S:1) | 2",
                "NodeName=DEFAULT Gres=gpu:v100,gpu:a100 | 0",
                "NodeName=ws10 Gres=gpu:v100:2,gpu:a100:2 | ",
                "NodeName=ws09 Gres=gpu:4 | ",
                "NodeName=ws09 Gres=gpu:v100:no_consume:2,gpu:a100:2 | 0"
            })
    void severalTypesHaveTheOrderOfSlurmConf(String slurm, Integer first) {
        String gres = "Name=gpu Type=a100 File=/dev/nvidia[0-1]\nName=gpu Type=v100 File=/dev/nvidia[2-3]";
        assertThat(GresConf.parse(gres, slurm, "ws09").indexes(Set.of(0), GPUS).orElse(Set.of()))
                .isEqualTo(first == null ? Set.of() : Set.of(first));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"gpu:a6000:2,gpu:rtx_4090:2", "gpu:rtx_4090:2,gpu:a6000:2", "gpu:1g.5gb:2,gpu:3g.20gb:2", "gpu:4"})
    void autoDetectIgnoresTheOrderOfTypes(String gres) {
        SortedMap<String, Gpu> gpus = new TreeMap<>();
        for (int i = 0; i < 4; i++) {
            gpus.put("/dev/nvidia" + i, card(i, "a").withModel(i < 2 ? "GeForce RTX 4090" : "RTX A6000"));
        }
        assertThat(GresConf.parse("AutoDetect=nvml", "NodeName=ws09 Gres=" + gres, "ws09")
                        .indexes(Set.of(2, 3), gpus))
                .contains(Set.of(2, 3));
    }

    @Test
    void aTypeCanBeANumber() {
        String gres = "Name=gpu Type=4090 File=/dev/nvidia[0-1]\nName=gpu Type=3090 File=/dev/nvidia[2-3]";
        assertThat(GresConf.parse(gres, "NodeName=ws09 Gres=gpu:3090:2,gpu:4090:2", "ws09")
                        .indexes(Set.of(0), GPUS)
                        .orElse(Set.of()))
                .containsExactly(0);
    }

    /** On a host whose first card of this kind is that of the board. */
    @Test
    void filesOfOtherVendorsHaveNumbersOfTheirOwn() {
        SortedMap<String, Gpu> gpus = new TreeMap<>();
        for (int i = 0; i < 2; i++) {
            Gpu gpu = card(i, "a").withModel("AMD Instinct MI210");
            gpus.put("/dev/dri/card" + (i + 1), gpu);
            gpus.put("/dev/dri/renderD" + (i + 128), gpu);
        }
        gpus.put("/dev/dri/renderD127", card(2, "a"));
        for (String gres : List.of(
                "Name=gpu File=/dev/dri/card[1-2]", "Name=gpu File=/dev/dri/renderD[128-129]", "AutoDetect=rsmi")) {
            assertThat(GresConf.parse(gres, "", "").indexes(Set.of(1), gpus).orElse(Set.of()))
                    .as(gres)
                    .containsExactly(1);
        }
    }

    @Test
    void wrongNumberIsWorseThanNone() {
        assertThat(GresConf.parse("AutoDetect=full", "", "ws09")
                        .indexes(Set.of(0), GPUS)
                        .orElse(Set.of()))
                .isEmpty();
    }

    @Test
    void eachPartOfADividedGpuHasANumber() {
        Instance part = new Instance(0, 1, 0, null, null, null);
        Gpu divided = card(0, "a", new MigPartition(true, List.of(part, part, part)));
        SortedMap<String, Gpu> gpus = new TreeMap<>(Map.of("/dev/nvidia0", divided, "/dev/nvidia1", card(1, "b")));
        GresConf conf = GresConf.parse("AutoDetect=nvml", "", "");
        assertThat(conf.indexes(Set.of(0, 2), gpus).orElse(Set.of())).containsExactly(0);
        assertThat(conf.indexes(Set.of(3), gpus).orElse(Set.of())).containsExactly(1);
        assertThat(conf.indexes(Set.of(4), gpus).orElse(Set.of())).isEmpty();
    }

    @Test
    void namesInBracketsAreExpanded() {
        assertThat(GresConf.expand("ws[1-3,07],gpu[08-10]x[0-1]"))
                .containsExactly(
                        "ws1", "ws2", "ws3", "ws07", "gpu08x0", "gpu08x1", "gpu09x0", "gpu09x1", "gpu10x0", "gpu10x1");
    }

    @Test
    void longWordsTakeLinearTime() {
        LongWords.requireLinearTime(
                text -> GresConf.parse(text, text, "ws09"),
                "%s",
                "NodeName=%s Name=gpu",
                "NodeName=ws[%s Name=gpu",
                "Name=gpu File=/dev/nvidia%s");
        LongWords.requireLinearTime(text -> GresConf.expand("ws" + text), "[1-9]%s", "[1-9][%s]");
        assertThat(GresConf.expand("[0-9]".repeat(1_000))).hasSize(1);
        assertThat(GresConf.expand("ws[5-3]x")).isEmpty();
    }
}
