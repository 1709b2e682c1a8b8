package org.corelink.node.gpu.smi;

import java.util.List;

/**
 * The tables of nvidia-smi that CoreLink reads, and their columns. The names of columns are stable; those in the XML
 * log ({@code -q -x}) change with the driver.
 */
enum NvidiaSmiQuery {
    /** One row for each GPU. A name may have anything in it, so it comes last. */
    GPUS(
            "--query-gpu",
            "index",
            "pci.bus_id",
            "uuid",
            "serial",
            "vbios_version",
            "driver_version",
            "utilization.gpu",
            "utilization.memory",
            "utilization.encoder",
            "utilization.decoder",
            "memory.used",
            "memory.total",
            "memory.reserved",
            "temperature.gpu",
            "power.draw",
            "enforced.power.limit",
            "power.default_limit",
            "power.min_limit",
            "power.max_limit",
            "fan.speed",
            "clocks.sm",
            "clocks.mem",
            "pstate",
            "clocks_event_reasons.active",
            "clocks_throttle_reasons.active",
            "ecc.errors.corrected.volatile.total",
            "ecc.errors.uncorrected.volatile.total",
            "ecc.errors.corrected.aggregate.total",
            "ecc.errors.uncorrected.aggregate.total",
            "retired_pages.single_bit_ecc.count",
            "retired_pages.double_bit.count",
            "pcie.link.gen.current",
            "pcie.link.width.current",
            "pcie.link.gen.gpumax",
            "pcie.link.gen.max",
            "pcie.link.width.max",
            "compute_mode",
            "mig.mode.current",
            "name"),
    /** One row for each process that computes. */
    PROCESSES("--query-compute-apps", "gpu_uuid", "pid", "used_memory", "process_name");

    private final String option;

    @SuppressWarnings("ImmutableEnumChecker") // An immutable list.
    private final List<String> columns;

    NvidiaSmiQuery(String option, String... columns) {
        this.option = option;
        this.columns = List.of(columns);
    }

    /** Those that some version knows; none knows all. */
    List<String> columns() {
        return columns;
    }

    List<String> arguments(List<String> asked) {
        return List.of(option + "=" + String.join(",", asked), "--format=csv,noheader,nounits");
    }
}
