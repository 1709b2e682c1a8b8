package org.corelink.node;

import java.util.Map;
import org.corelink.node.gpu.Unit;
import org.corelink.shared.EnumWords;
import org.jspecify.annotations.Nullable;

/**
 * The table of the metrics of a node. Payloads, the page of a node, JSON, its description and Prometheus read it. A new metric needs a
 * line here, a source such as {@code ProcSystem}, and a label {@code fact.KEY} in {@code node.properties}.
 */
public enum NodeMetric {
    UPTIME("up", 4, Unit.DURATION, 1, 9_999_999_999L, "uptimeSeconds", "uptime_seconds", "Time since the node booted"),
    DRIFT(
            "ntp_drift",
            8,
            Unit.OFFSET,
            1_000_000,
            1_000_000_000_000_000L,
            "clockDriftSeconds",
            "clock_drift_seconds",
            "Local clock minus NTP time"),
    LINK(
            "link_speed",
            6,
            Unit.SPEED,
            1,
            10_000_000,
            "linkBitsPerSecond",
            "link_speed_bytes_per_second",
            "Negotiated speed of the fastest link"),
    LINK_MAX(
            "link_speed_max",
            7,
            Unit.SPEED,
            1,
            10_000_000,
            "linkMaxBitsPerSecond",
            "link_max_speed_bytes_per_second",
            "Maximum speed of the fastest link"),
    TRAFFIC(
            "net_kbps",
            5,
            Unit.RATE,
            1_000,
            1_000_000_000_000L,
            "corelinkBitsPerSecond",
            "traffic_bytes_per_second",
            "CoreLink's network traffic, 10-second average"),
    CPU("cpu", 14, Unit.PERCENT, 10, 1_000, "system.cpuPercent", "cpu_ratio", "CPU utilization"),
    USERS("users", 98, Unit.NUMBER, 1, 1_000_000, "system.users", "users", "Logged-in users"),
    MEMORY_TOTAL(
            "ram", 15, Unit.MEMORY, 1, 1L << 36, "system.memoryTotalBytes", "memory_total_bytes", "Total system RAM"),
    MEMORY_AVAILABLE(
            "ram",
            15,
            Unit.MEMORY,
            1,
            1L << 36,
            "system.memoryAvailableBytes",
            "memory_available_bytes",
            "Available RAM"),
    MEMORY_LOW(
            "ramlow",
            161,
            Unit.DURATION,
            1,
            9_999_999_999L,
            "system.memoryLowSeconds",
            "memory_low_seconds",
            "Time for which RAM has been almost full, in whole minutes; absent otherwise"),
    LOAD_1("load", 16, Unit.NUMBER, 100, 10_000_000_000L, "system.load1", "load1", "1-minute load average"),
    LOAD_5("load", 16, Unit.NUMBER, 100, 10_000_000_000L, "system.load5", "load5", "5-minute load average"),
    LOAD_15("load", 16, Unit.NUMBER, 100, 10_000_000_000L, "system.load15", "load15", "15-minute load average"),
    DISK_TOTAL(
            "dsk",
            19,
            Unit.MEMORY,
            1,
            1L << 36,
            "disk.totalBytes",
            "disk_total_bytes",
            "Size of the file system with CoreLink's data"),
    DISK_FREE(
            "dsk",
            19,
            Unit.MEMORY,
            1,
            1L << 36,
            "disk.freeBytes",
            "disk_free_bytes",
            "Free space on the file system with CoreLink's data"),
    DISK_OWN(
            "dsk",
            19,
            Unit.MEMORY,
            1_024,
            1L << 36,
            "disk.corelinkBytes",
            "disk_own_bytes",
            "Disk space used by CoreLink's data"),
    PROCESS_CPU(
            "own",
            20,
            Unit.PERCENT,
            10,
            10_000_000,
            "process.cpuPercent",
            "process_cpu_ratio",
            "CoreLink's CPU usage, relative to one core"),
    PROCESS_MEMORY(
            "own",
            20,
            Unit.MEMORY,
            1,
            1L << 36,
            "process.residentBytes",
            "process_resident_bytes",
            "CoreLink's resident memory"),
    PROCESS_HEAP(
            "own",
            20,
            Unit.MEMORY,
            1,
            1L << 36,
            "process.heapBytes",
            "process_heap_bytes",
            "Java heap in use by CoreLink"),
    PROCESS_THREADS(
            "own", 20, Unit.NUMBER, 1, 10_000_000, "process.threads", "process_threads", "Number of CoreLink threads"),
    PROCESS_FILES(
            "own",
            20,
            Unit.NUMBER,
            1,
            10_000_000,
            "process.openFiles",
            "process_open_files",
            "Files, sockets and pipes that CoreLink has open"),
    SENT(
            "io",
            21,
            Unit.RATE,
            10,
            10_000_000_000L,
            "traffic.sentBitsPerSecond",
            "sent_bytes_per_second",
            "Traffic sent by CoreLink, 10-second average"),
    RECEIVED(
            "io",
            21,
            Unit.RATE,
            10,
            10_000_000_000L,
            "traffic.receivedBitsPerSecond",
            "received_bytes_per_second",
            "Traffic received by CoreLink, 10-second average"),
    SENT_DATAGRAMS(
            "io",
            21,
            Unit.NUMBER,
            10,
            10_000_000_000L,
            "traffic.sentDatagramsPerSecond",
            "sent_datagrams_per_second",
            "Packets sent by CoreLink, 10-second average"),
    RECEIVED_DATAGRAMS(
            "io",
            21,
            Unit.NUMBER,
            10,
            10_000_000_000L,
            "traffic.receivedDatagramsPerSecond",
            "received_datagrams_per_second",
            "Packets received by CoreLink, 10-second average"),
    WAITING("line", 110, Unit.NUMBER, 1, 1_000_000, "waitingRuns", "waiting_runs", "Jobs queued for the node's GPUs"),
    CA_PORT(
            "ca",
            128,
            Unit.NUMBER,
            1,
            65_535,
            "caPort",
            "ca_port",
            "TCP port of the node's CA, if it isn't the default"),
    HTTPS_PORT("web", 136, Unit.NUMBER, 1, 65_535, "httpsPort", "https_port", "HTTPS port of the node's web UI"),
    NETWORK_RECEIVED(
            "thru",
            135,
            Unit.THROUGHPUT,
            1,
            100_000_000_000L,
            "system.networkReceivedBytesPerSecond",
            "network_receive_bytes_per_second",
            "Network traffic received by all NICs, without InfiniBand and RDMA, 10-second average"),
    NETWORK_SENT(
            "thru",
            135,
            Unit.THROUGHPUT,
            1,
            100_000_000_000L,
            "system.networkSentBytesPerSecond",
            "network_transmit_bytes_per_second",
            "Network traffic sent by all NICs, without InfiniBand and RDMA, 10-second average"),
    INFINIBAND_RECEIVED(
            "thru",
            135,
            Unit.THROUGHPUT,
            1,
            100_000_000_000L,
            "system.infinibandReceivedBytesPerSecond",
            "infiniband_receive_bytes_per_second",
            "InfiniBand and RDMA traffic received, 10-second average"),
    INFINIBAND_SENT(
            "thru",
            135,
            Unit.THROUGHPUT,
            1,
            100_000_000_000L,
            "system.infinibandSentBytesPerSecond",
            "infiniband_transmit_bytes_per_second",
            "InfiniBand and RDMA traffic sent, 10-second average"),
    DISK_READ(
            "thru",
            135,
            Unit.THROUGHPUT,
            1,
            100_000_000_000L,
            "system.diskReadBytesPerSecond",
            "disk_read_bytes_per_second",
            "Data read from all physical disks, 10-second average"),
    DISK_WRITTEN(
            "thru",
            135,
            Unit.THROUGHPUT,
            1,
            100_000_000_000L,
            "system.diskWriteBytesPerSecond",
            "disk_write_bytes_per_second",
            "Data written to all physical disks, 10-second average");

    private final String field;
    private final int payloadKey;
    private final Unit unit;
    private final int steps;
    private final long highest;
    private final String jsonPath;
    private final String prometheusName;
    private final String description;

    /**
     * A metric.
     *
     * @param field name of its field in the open payload; metrics with the same field are an array, in this order
     * @param payloadKey number of this field in the sealed payload; never used for anything else
     * @param steps how many steps of the payload a unit has: 10 for tenths
     * @param highest greatest number in a payload, in steps
     * @param jsonPath its field in JSON, after the object that it is in
     */
    NodeMetric(
            String field,
            int payloadKey,
            Unit unit,
            int steps,
            long highest,
            String jsonPath,
            String prometheusName,
            String description) {
        this.field = field;
        this.payloadKey = payloadKey;
        this.unit = unit;
        this.steps = steps;
        this.highest = highest;
        this.jsonPath = jsonPath;
        this.prometheusName = prometheusName;
        this.description = description;
    }

    /** Its name in labels: {@code "process-cpu"}. */
    public String key() {
        return EnumWords.of(this);
    }

    public String field() {
        return field;
    }

    /** Number of this field in the sealed payload. */
    public int payloadKey() {
        return payloadKey;
    }

    public Unit unit() {
        return unit;
    }

    /** Greatest number in a payload, in steps. */
    public long highest() {
        return highest;
    }

    /** The value as a whole number of steps. */
    public long toSteps(double value) {
        return Math.round(value * steps);
    }

    /** The value of so many steps. */
    public double ofSteps(long number) {
        return number / (double) steps;
    }

    /** The object in JSON that it is in; empty for the node itself. */
    public String jsonObject() {
        return jsonPath.substring(0, Math.max(0, jsonPath.indexOf('.')));
    }

    /** Its field in this object, in the base unit. */
    public String jsonName() {
        return jsonPath.substring(jsonPath.indexOf('.') + 1);
    }

    /** Whether its values in JSON are whole numbers. */
    public boolean isWhole() {
        return steps == 1 || unit.toJson(1) > 1;
    }

    public double toJson(double value) {
        return isWhole() ? Math.round(value * unit.toJson(1)) : value;
    }

    public String prometheusName() {
        return "corelink_node_" + prometheusName;
    }

    public String description() {
        return description;
    }

    /** Adds a value, unless it is unknown. */
    public void put(Map<NodeMetric, Double> values, @Nullable Number value) {
        if (value != null && !Double.isNaN(value.doubleValue())) {
            values.put(this, value.doubleValue());
        }
    }
}
