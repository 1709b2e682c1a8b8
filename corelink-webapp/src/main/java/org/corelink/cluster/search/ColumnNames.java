package org.corelink.cluster.search;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Column;

/** The names of columns in queries: their keys, and what stands above them on the page. */
final class ColumnNames {
    private static final int LONGEST_WORD = 12;

    /** As in {@code GPU temperature}. */
    private static final String GPU = "gpu ";

    private static final ResourceBundle MESSAGES =
            ResourceBundle.getBundle("org.corelink.ui.page.messages", Locale.ROOT);
    private static final Map<String, Column> BY_HEADER = byHeader();

    /** Headers of earlier releases, which saved searches and alert rules use. Each line has a key and a header. */
    private static final Map<String, Column> BY_FORMER_HEADER = """
        seen Last seen
        util Utilisation
        mem Memory used
        clock Clocks
        pcie PCIe now / best
        nic Network
        drift Clock drift
        io CoreLink I/O
        up Uptime
        problem All problems
        memfree Free memory
        memall Memory
        cap Power limit
        pstate P-state
        throttle Throttled by
        ecc ECC errors
        procs Processes
        addr Address
        version CoreLink
        label Labels
        memutil Memory utilisation
        enc Encoder
        dec Decoder
        tslow Throttles at
        toff Shuts down at
        eccall Corrected errors, lifetime
        eccallbad Uncorrected errors, lifetime
        pages Retired pages (single-bit)
        pagesbad Retired pages (double-bit)
        rows Remapped rows (corrected)
        rowsbad Remapped rows (uncorrected)
        xid Newest XID
        ptx PCIe sent
        prx PCIe received
        memhost Host memory used
        xids Errors (XID)
        advice Advice of the driver
        unlisted Unlisted processes
        numa NUMA node of GPU memory
        stuckfor Seconds stuck at full load
        free Free GPUs
        since Running for
        run Program
        """.lines().map(line -> line.split(" ", 2)).collect(
            Collectors.toUnmodifiableMap(
                    line -> plain(line[1]), line -> Column.ofKey(line[0]).orElseThrow()));

    /** Other usual names, and the beginnings of users such as {@code container:thesis}. */
    private static final Map<String, Column> OTHERS = Map.ofEntries(
            Map.entry("temperature", Column.TEMPERATURE),
            Map.entry("load", Column.UTILIZATION),
            Map.entry("vram", Column.MEMORY_TOTAL),
            Map.entry("memory free", Column.MEMORY_FREE),
            Map.entry("vram free", Column.MEMORY_FREE),
            Map.entry("free vram", Column.MEMORY_FREE),
            Map.entry("vram used", Column.MEMORY),
            Map.entry("used vram", Column.MEMORY),
            Map.entry("vram usage", Column.MEMORY),
            Map.entry("memory usage", Column.MEMORY),
            Map.entry("gpu type", Column.MODEL),
            Map.entry("gpu usage", Column.UTILIZATION),
            Map.entry("type", Column.MODEL),
            Map.entry("status", Column.STATE),
            Map.entry("watts", Column.POWER),
            Map.entry("host", Column.NODE),
            Map.entry("hostname", Column.NODE),
            Map.entry("ip", Column.ADDRESS),
            Map.entry("container", Column.USER),
            Map.entry("jupyterhub", Column.USER));

    private ColumnNames() {}

    private static Map<String, Column> byHeader() {
        Map<String, Column> names = new LinkedHashMap<>();
        Column.all().forEach(column -> names.putIfAbsent(plain(header(column)), column));
        return names;
    }

    /** The column of that name: {@code "temp"}, {@code "Temp."}, {@code "utilization"}. */
    static Optional<Column> find(String name) {
        if (name.isEmpty() || !Character.isLetterOrDigit(name.charAt(0))) {
            return Optional.empty();
        }
        return Column.ofKey(name.toLowerCase(Locale.ROOT))
                .or(() -> Optional.ofNullable(BY_FORMER_HEADER.get(plain(name))))
                .or(() -> Optional.ofNullable(BY_HEADER.get(plain(name))))
                .or(() -> Optional.ofNullable(OTHERS.get(name.toLowerCase(Locale.ROOT))))
                .or(() -> SmiNames.find(name))
                .or(() -> name.regionMatches(true, 0, GPU, 0, GPU.length())
                        ? find(name.substring(GPU.length()))
                        : Optional.empty());
    }

    /** What stands above the column on the page. */
    static String header(Column column) {
        return MESSAGES.getString("column." + column.key());
    }

    /** The headers that are a single word. */
    static Stream<String> headers() {
        return BY_HEADER.keySet().stream().filter(name -> name.length() < LONGEST_WORD);
    }

    /** Letters and digits, in one spelling of English. */
    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "").replace('z', 's');
    }
}
