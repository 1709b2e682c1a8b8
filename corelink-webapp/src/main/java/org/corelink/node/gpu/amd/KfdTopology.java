package org.corelink.node.gpu.amd;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.linux.ProcFiles;

/**
 * The GPUs as the kernel lists them for ROCm. It has an entry for each partition of a GPU.
 *
 * @param kfd {@code /sys/class/kfd/kfd} outside tests
 */
public record KfdTopology(Path kfd) {
    public static final KfdTopology OF_HOST = new KfdTopology(Path.of("/sys/class/kfd/kfd"));

    private static final Pattern PROPERTY = Pattern.compile("^(location_id|domain) ([0-9]{1,10})$", Pattern.MULTILINE);

    private static final String PROCESSOR = "0";

    /** The PCI address of the card of each entry, in the order in which HIP numbers them; empty if it is none of {@code cards}. */
    public List<String> busIds(Set<String> cards) {
        return nodes().map(node -> cardAt(busIdOf(node), cards)).toList();
    }

    /**
     * The card that a location belongs to; empty if that is unknown. Older kernels put the partition number where the PCI function is, so
     * such a location matches its card only up to the function.
     */
    static String cardAt(String location, Set<String> cards) {
        if (cards.contains(location)) {
            return location;
        }
        List<String> candidates = cards.stream()
                .filter(card -> withoutFunction(card).equals(withoutFunction(location)))
                .toList();
        return candidates.size() == 1 ? candidates.getFirst() : "";
    }

    private static String withoutFunction(String busId) {
        return busId.substring(0, busId.lastIndexOf('.') + 1);
    }

    /** The location of the entry with this number of the kernel; empty if there is none. */
    Optional<String> busId(String gpu) {
        return nodes().filter(node -> node.text("gpu_id").equals(gpu))
                .findFirst()
                .map(KfdTopology::busIdOf);
    }

    private Stream<Attributes> nodes() {
        return ProcFiles.list(kfd.resolve("topology/nodes"), "[0-9]*").stream()
                .sorted(Comparator.comparingInt((Path node) -> node.toString().length())
                        .thenComparing(Comparator.naturalOrder()))
                .map(Attributes::new)
                .filter(node ->
                        !node.text("gpu_id").isEmpty() && !node.text("gpu_id").equals(PROCESSOR));
    }

    /** The location has 8 bits for the bus, 5 for the device, 3 for the function, and the number of the partition from bit 28 on. */
    private static String busIdOf(Attributes node) {
        Map<String, Long> numbers = new HashMap<>();
        Matcher lines = PROPERTY.matcher(node.text("properties"));
        while (lines.find()) {
            numbers.put(lines.group(1), Long.valueOf(lines.group(2)));
        }
        long place = numbers.getOrDefault("location_id", 0L);
        return String.format(
                Locale.ROOT,
                "%08X:%02X:%02X.%d",
                numbers.getOrDefault("domain", 0L),
                place >> 8 & 0xFF,
                place >> 3 & 0x1F,
                place & 7);
    }
}
