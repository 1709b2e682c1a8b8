package org.corelink.cluster.search;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Column;

/** The names that {@code nvidia-smi} gives to values, in its table and in the list {@code nvidia-smi --help-query-gpu}, and DCGM's metrics. */
final class SmiNames {
    /** Each line has the key of a column, and its names. */
    private static final Map<String, Column> COLUMNS = """
        gpu index
        model name gpu_name
        driver driver_version
        util utilization.gpu gpu-util dcgm_fi_dev_gpu_util gpu_util gpu_utilization
        mem memory.used memory-usage dcgm_fi_dev_fb_used
        memfree memory.free dcgm_fi_dev_fb_free
        memall memory.total
        temp temperature.gpu dcgm_fi_dev_gpu_temp gpu_temp
        power power.draw power.draw.average power.draw.instant pwr:usage/cap dcgm_fi_dev_power_usage
        cap power.limit enforced.power.limit
        fan fan.speed
        pstate perf
        clock clocks.sm clocks.current.sm clocks.gr clocks.current.graphics dcgm_fi_dev_sm_clock
        memutil utilization.memory dcgm_fi_dev_mem_copy_util
        xid dcgm_fi_dev_xid_errors
        memdriver memory.reserved dcgm_fi_dev_fb_reserved
        enc utilization.encoder
        dec utilization.decoder
        ecc ecc.errors.uncorrected.volatile.total
        eccall ecc.errors.corrected.aggregate.total
        eccallbad ecc.errors.uncorrected.aggregate.total
        pages retired_pages.sbe retired_pages.single_bit_ecc.count
        pagesbad retired_pages.dbe retired_pages.double_bit.count
        rows remapped_rows.correctable
        rowsbad remapped_rows.uncorrectable
        throttle clocks_event_reasons.active clocks_throttle_reasons.active
        """.lines()
            .map(line -> line.split(" ", -1))
            .flatMap(line -> Arrays.stream(line).skip(1).map(name -> Map.entry(name, line[0])))
            .collect(Collectors.toUnmodifiableMap(
                    Map.Entry::getKey, entry -> Column.ofKey(entry.getValue()).orElseThrow()));

    private static final Pattern OTHERS = Pattern.compile(
            "(?:pcie?|clocks(?:_event_reasons|_throttle_reasons)?|ecc|retired_pages|remapped_rows|utilization|temperature|power|memory"
                + "|protected_memory|encoder\\.stats|accounting|driver_model|inforom|gom|mig|gsp|fabric)\\.[a-z0-9_.]+"
                + "|timestamp|count|(?:gpu_)?(?:uuid|serial|bus_id)|vbios_version|compute_(?:mode|cap)|display_(?:mode|active)"
                + "|persistence_mode|addressing_mode");

    private SmiNames() {}

    /** Also finds them with spaces, as in {@code fan speed}. */
    static Optional<Column> find(String name) {
        return Stream.of(" ", ".", "_")
                .map(sign -> COLUMNS.get(name.toLowerCase(Locale.ROOT).replace(" ", sign)))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Whether it is the name of a value that has no column. */
    static boolean isWithoutColumn(String name) {
        return find(name).isEmpty()
                && OTHERS.matcher(name.toLowerCase(Locale.ROOT)).matches();
    }

    /** Whether nvidia-smi counts this value in MiB. */
    static boolean isInMib(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.startsWith("memory.") || lower.startsWith("dcgm_fi_dev_fb_");
    }
}
