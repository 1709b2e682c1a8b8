package org.corelink.node.gpu;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A host with GPUs as the driver reports it, for both stand-ins: as a script for the fake NVML, whose header lists the
 * keys, and as tables of nvidia-smi.
 */
public final class FakeNode {
    private static final Map<String, String> WORDS = Map.of(
            "!4", "Insufficient Permissions",
            "!14", "Corrupted infoROM",
            "!15", "GPU is lost",
            "!16", "GPU requires reset",
            "!999", "Unknown Error");

    /** Columns of nvidia-smi that hold the same number as a key. */
    private static final Map<String, String> NUMBERS = Map.ofEntries(
            Map.entry("utilization.encoder", "util.encoder"),
            Map.entry("utilization.decoder", "util.decoder"),
            Map.entry("temperature.gpu", "temperature"),
            Map.entry("fan.speed", "fan"),
            Map.entry("clocks.sm", "clock.sm"),
            Map.entry("clocks.mem", "clock.memory"),
            Map.entry("ecc.errors.corrected.volatile.total", "ecc.volatile.corrected"),
            Map.entry("ecc.errors.uncorrected.volatile.total", "ecc.volatile.uncorrected"),
            Map.entry("ecc.errors.corrected.aggregate.total", "ecc.aggregate.corrected"),
            Map.entry("ecc.errors.uncorrected.aggregate.total", "ecc.aggregate.uncorrected"),
            Map.entry("retired_pages.single_bit_ecc.count", "retired.single"),
            Map.entry("retired_pages.double_bit.count", "retired.double"),
            Map.entry("pcie.link.gen.current", "pcie.generation"),
            Map.entry("pcie.link.width.current", "pcie.lanes"),
            Map.entry("pcie.link.gen.gpumax", "pcie.generation.card"),
            Map.entry("pcie.link.gen.max", "pcie.generation.both"),
            Map.entry("pcie.link.width.max", "pcie.lanes.both"));

    private static final double MILLIWATTS_PER_WATT = 1_000;

    private final Map<String, String> values = new TreeMap<>();

    /** A node without GPUs. */
    public FakeNode() {
        values.put("driver", "550.54.15");
        values.put("cuda", "12040");
        values.put("count", "0");
    }

    /** That many data-centre cards at work, each with every value. */
    public static FakeNode dataCentre(int gpus) {
        FakeNode node = new FakeNode();
        for (int i = 0; i < gpus; i++) {
            node.addDataCentreCard(i);
        }
        return node.set("count", gpus);
    }

    private void addDataCentreCard(int i) {
        set(i, "name", "NVIDIA H100 80GB HBM3").set(i, "uuid", "GPU-0a1b2c3d-0000-4000-8000-%012x".formatted(i));
        set(i, "serial", 1_650_923_000 + i).set(i, "vbios", "96.00.74.00.0%d".formatted(i % 10));
        set(i, "bus", "00000000:%02X:00.0".formatted(16 + 8 * i));
        set(i, "memory.total", 85_520_809_984L).set(i, "memory.reserved", 526_057_472L);
        set(i, "memory.used", 3_141_592_653L * (1 + i));
        set(i, "util.gpu", 90 + i % 10).set(i, "util.memory", 40 + i).set(i, "util.encoder", 0);
        set(i, "util.decoder", i).set(i, "temperature", 50 + i).set(i, "temperature.slowdown", 92);
        set(i, "temperature.shutdown", 95).set(i, "power", 612_495 + i).set(i, "power.limit", 700_000);
        set(i, "energy", 4_500_000_000_000L + i);
        set(i, "power.standard", 700_000).set(i, "power.lowest", 200_000).set(i, "power.highest", 700_000);
        set(i, "clock.sm", 1_755)
                .set(i, "clock.memory", 2_619)
                .set(i, "pstate", 0)
                .set(i, "throttle", 4);
        set(i, "ecc.volatile.corrected", i).set(i, "ecc.volatile.uncorrected", 0);
        set(i, "ecc.aggregate.corrected", 17).set(i, "ecc.aggregate.uncorrected", 1);
        set(i, "remapped.corrected", 0).set(i, "remapped.uncorrected", 2);
        set(i, "pcie.tx", 123_456)
                .set(i, "pcie.rx", 7_890 + i)
                .set(i, "pcie.generation", 5)
                .set(i, "pcie.lanes", 16);
        set(i, "pcie.generation.both", 5).set(i, "pcie.lanes.both", 16).set(i, "pcie.generation.card", 5);
        set(i, "compute", 0).set(i, "mig", 0).set(i, "processes", 1);
        set(i, "process.0", (4_000 + i) + " C 2147483648").set("process." + (4_000 + i), "python");
    }

    /** One card for players, with the values that such a card has. */
    public static FakeNode geForce() {
        FakeNode node = new FakeNode().set("count", 1);
        node.set(0, "name", "NVIDIA GeForce RTX 4090")
                .set(0, "uuid", "GPU-4090-1")
                .set(0, "vbios", "95.02.18.80.5F");
        node.set(0, "bus", "00000000:01:00.0").set(0, "memory.total", 25_757_220_864L);
        node.set(0, "memory.used", 536_870_912L).set(0, "util.gpu", 3).set(0, "util.memory", 1);
        node.set(0, "util.encoder", 12).set(0, "util.decoder", 34).set(0, "temperature", 41);
        node.set(0, "temperature.slowdown", 97).set(0, "temperature.shutdown", 100);
        node.set(0, "power", 28_493).set(0, "power.limit", 450_000).set(0, "power.standard", 450_000);
        node.set(0, "power.lowest", 150_000).set(0, "power.highest", 600_000).set(0, "fan", 30);
        node.set(0, "clock.sm", 210)
                .set(0, "clock.memory", 405)
                .set(0, "pstate", 8)
                .set(0, "throttle", 1);
        node.set(0, "pcie.tx", 450)
                .set(0, "pcie.rx", 0)
                .set(0, "pcie.generation", 1)
                .set(0, "pcie.lanes", 16);
        node.set(0, "pcie.generation.both", 4).set(0, "pcie.lanes.both", 16).set(0, "pcie.generation.card", 4);
        node.set(0, "compute", 0).set(0, "processes", 1);
        node.set(0, "process.0", "1411 G 104857600").set("process.1411", "/usr/lib/xorg/Xorg");
        return node.set(0, "process.1", "2202 CG -1").set("process.2202", "blender & co");
    }

    /** Sets a value of the node. */
    public FakeNode set(String key, Object value) {
        values.put(key, value.toString());
        return this;
    }

    /** Sets a value of one GPU. */
    public FakeNode set(int gpu, String key, Object value) {
        return set(gpu + "." + key, value);
    }

    /** Takes a value of one GPU away, as if the card had none. */
    public FakeNode remove(int gpu, String key) {
        values.remove(gpu + "." + key);
        return this;
    }

    /** Every value that a GPU has becomes {@code value}. */
    public FakeNode setAll(int gpu, String value) {
        keys(gpu).forEach(key -> set(gpu, key, value));
        return this;
    }

    /** A value of one GPU. */
    public String value(int gpu, String key) {
        return value(gpu + "." + key);
    }

    /** The keys that have a value on that GPU. */
    public Set<String> keys(int gpu) {
        String prefix = gpu + ".";
        return values.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .collect(Collectors.toSet());
    }

    /** What the fake NVML reads. */
    public String toScript() {
        return values.entrySet().stream()
                .map(value -> value.getKey() + " " + value.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** What the stand-in for nvidia-smi reads. */
    public String toTables() {
        int count = Integer.parseInt(value("count"));
        StringBuilder lines = new StringBuilder("count " + count + "\n");
        int process = 0;
        for (int i = 0; i < count; i++) {
            if (!value(i, "handle").isEmpty()) {
                lines.append(i + ".broken Unable to determine the device handle for GPU"
                        + value(i, "bus").substring(4) + ": " + WORDS.get(value(i, "handle"))
                        + ".  Reboot the system to recover this GPU\n");
                continue;
            }
            for (Map.Entry<String, String> cell : cells(i).entrySet()) {
                lines.append(i + "." + cell.getKey() + " " + cell.getValue() + "\n");
            }
            for (int j = 0; !value(i, "process." + j).isEmpty(); j++) {
                String[] parts = value(i, "process." + j).split(" ", -1);
                if (parts.length == 3 && parts[1].contains("C")) {
                    String key = "process." + process++ + ".";
                    lines.append(key + "gpu_uuid " + value(i, "uuid") + "\n" + key + "pid " + parts[0] + "\n");
                    lines.append(key + "used_memory "
                            + (parts[2].equals("-1") ? "[N/A]" : Long.toString(Long.parseLong(parts[2]) >> 20)) + "\n");
                    lines.append(
                            key + "process_name " + values.getOrDefault("process." + parts[0], "[Not Found]") + "\n");
                }
            }
        }
        return lines.toString();
    }

    /** A single call of the library returns both values, so an error affects both. */
    private Map<String, String> cells(int i) {
        Map<String, String> cells = new TreeMap<>();
        cells.put("index", Integer.toString(i));
        cells.put("driver_version", value("driver"));
        Map.of("name", "name", "uuid", "uuid", "serial", "serial", "vbios_version", "vbios", "pci.bus_id", "bus")
                .forEach((column, key) -> cells.put(column, text(i, key)));
        cells.put("memory.total", mib(i, togetherWith(i, "memory.total", "memory.used")));
        cells.put("memory.used", mib(i, refusal(i, "memory.total") != null ? "memory.total" : "memory.used"));
        cells.put("memory.reserved", reservedMib(i));
        cells.put("utilization.gpu", text(i, togetherWith(i, "util.gpu", "util.memory")));
        cells.put("utilization.memory", text(i, togetherWith(i, "util.memory", "util.gpu")));
        cells.put("power.draw", watts(i, "power"));
        cells.put("enforced.power.limit", watts(i, "power.limit"));
        cells.put("power.default_limit", watts(i, "power.standard"));
        cells.put("power.min_limit", watts(i, togetherWith(i, "power.lowest", "power.highest")));
        cells.put("power.max_limit", watts(i, togetherWith(i, "power.highest", "power.lowest")));
        NUMBERS.forEach((column, key) -> cells.put(column, text(i, key)));
        String state = text(i, "pstate");
        cells.put("pstate", state.matches("[0-9]+") ? "P" + state : state);
        String mask = value(i, "throttle");
        cells.put(
                "clocks_event_reasons.active",
                mask.matches("[0-9]+") ? "0x%016x".formatted(Long.parseLong(mask)) : text(i, "throttle"));
        cells.put("compute_mode", word(i, "compute", "Default", "Exclusive_Thread", "Prohibited", "Exclusive_Process"));
        cells.put("mig.mode.current", word(i, "mig", "Disabled", "Enabled"));
        return cells;
    }

    private String value(String key) {
        return values.getOrDefault(key, "");
    }

    /** A refusal as nvidia-smi writes it; null where there is a value. */
    private @Nullable String refusal(int i, String key) {
        String value = value(i, key);
        return value.isEmpty() ? "[N/A]" : value.startsWith("!") ? "[" + WORDS.get(value) + "]" : null;
    }

    private String text(int i, String key) {
        return Objects.requireNonNullElse(refusal(i, key), value(i, key));
    }

    private String mib(int i, String key) {
        String refusal = refusal(i, key);
        return refusal != null ? refusal : Long.toString(Long.parseLong(value(i, key)) >> 20);
    }

    /** One call returns all memory values. */
    private String reservedMib(int i) {
        String total = togetherWith(i, "memory.total", "memory.used");
        return refusal(i, total) != null
                ? mib(i, total)
                : refusal(i, "memory.reserved") != null ? "0" : mib(i, "memory.reserved");
    }

    private String watts(int i, String key) {
        String refusal = refusal(i, key);
        return refusal != null
                ? refusal
                : String.format(Locale.ROOT, "%.2f", Double.parseDouble(value(i, key)) / MILLIWATTS_PER_WATT);
    }

    private String word(int i, String key, String... words) {
        String value = value(i, key);
        return value.matches("[0-9]") ? words[Integer.parseInt(value)] : text(i, key);
    }

    private String togetherWith(int i, String key, String other) {
        return refusal(i, key) != null || refusal(i, other) == null ? key : other;
    }
}
