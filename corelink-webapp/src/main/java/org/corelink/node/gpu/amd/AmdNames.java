package org.corelink.node.gpu.amd;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.shared.files.ForeignFile;

/**
 * Names of models. Most cards do not know their own, so it comes from the table of libdrm, which each host has that draws or computes
 * with GPUs of AMD: {@code 744C, C8, AMD Radeon RX 7900 XTX}.
 *
 * @param tables places of that table
 */
record AmdNames(List<Path> tables) {
    static final AmdNames OF_HOST = new AmdNames(
            List.of(Path.of("/usr/share/libdrm/amdgpu.ids"), Path.of("/opt/amdgpu/share/libdrm/amdgpu.ids")));

    /** Models that compute and are newer than the table of many hosts, in its format. */
    private static final String RECENT = """
        7448, 00, Radeon Pro W7900
        744C, C8, Radeon RX 7900 XTX
        744C, CC, Radeon RX 7900 XT
        744C, CE, Radeon RX 7900 GRE
        745E, CC, Radeon Pro W7800
        7470, 00, Radeon Pro W7700
        747E, C8, Radeon RX 7800 XT
        747E, FF, Radeon RX 7700 XT
        7480, CF, Radeon RX 7600
        74A0, 00, Instinct MI300A
        74A1, 00, Instinct MI300X
        74A5, 00, Instinct MI325X
        7550, C0, Radeon RX 9070 XT
        7550, C3, Radeon RX 9070
        7551, C0, Radeon AI PRO R9700
        7590, C0, Radeon RX 9060 XT
        75A0, 00, Instinct MI350X
        75A3, 00, Instinct MI355X
        """;

    private static final String VENDOR = "AMD ";
    private static final int COLUMNS = 3;

    /**
     * The name of a card, which begins with {@code "AMD "}.
     *
     * @param own name that the card has itself; empty for none
     * @param device its number among the devices of AMD, such as {@code "744C"}
     * @param revision such as {@code "C8"}; empty if unknown
     */
    String of(String own, String device, String revision) {
        String name = own.isEmpty() ? listed(device, revision).orElse("GPU " + device.toUpperCase(Locale.ROOT)) : own;
        return GpuInventory.modelOf(name.startsWith(VENDOR) ? name : VENDOR + name);
    }

    private Optional<String> listed(String device, String revision) {
        List<List<String>> rows = Stream.concat(tables.stream().map(ForeignFile::readOrEmpty), Stream.of(RECENT))
                .flatMap(String::lines)
                .map(line -> Arrays.stream(line.split(",", COLUMNS))
                        .map(String::strip)
                        .toList())
                .filter(row -> row.size() == COLUMNS && row.getFirst().equalsIgnoreCase(device))
                .toList();
        return rows.stream()
                .filter(row -> row.get(1).equalsIgnoreCase(revision))
                .findFirst()
                .or(() -> rows.stream().findFirst())
                .map(List::getLast);
    }
}
