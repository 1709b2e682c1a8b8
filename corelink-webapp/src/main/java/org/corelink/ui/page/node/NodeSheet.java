package org.corelink.ui.page.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Column;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.Row;
import org.corelink.cluster.WireText;
import org.corelink.cluster.health.Problem;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeSources.NodeSource;
import org.corelink.node.NodeState;
import org.corelink.node.ReadingAges;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.link.NetworkLink.Duplex;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.machine.MachineReading.Disk;
import org.corelink.node.machine.MachineReading.Port;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.machine.PreviousBoot.End;
import org.corelink.node.system.SystemReading;
import org.corelink.node.system.SystemReading.MemorySize;
import org.corelink.shared.EnumWords;
import org.corelink.ui.page.node.Fact.FactGroup;
import org.jspecify.annotations.Nullable;

/**
 * All known values of a node. Unknown values are listed as such, so that readers do not search for them.
 *
 * @param groups of the node as a whole
 * @param gpus by the driver's numbers
 */
public record NodeSheet(List<FactGroup> groups, List<GpuSheet> gpus) {
    /** Of a node that is not known. */
    public static final NodeSheet NONE = new NodeSheet(List.of(), List.of());

    private static final double MILLIS_PER_SECOND = 1_000;
    private static final long MILLIS_PER_MINUTE = 60_000;

    /** The disk as a whole, the processors, the memory, the load and the throughput. Low memory is an alert. */
    private static final Set<NodeMetric> WITH_OWN_FORM = EnumSet.of(
            NodeMetric.CPU,
            NodeMetric.LOAD_1,
            NodeMetric.LOAD_5,
            NodeMetric.LOAD_15,
            NodeMetric.MEMORY_TOTAL,
            NodeMetric.MEMORY_AVAILABLE,
            NodeMetric.MEMORY_LOW,
            NodeMetric.DISK_TOTAL,
            NodeMetric.DISK_FREE,
            NodeMetric.NETWORK_RECEIVED,
            NodeMetric.NETWORK_SENT,
            NodeMetric.INFINIBAND_RECEIVED,
            NodeMetric.INFINIBAND_SENT,
            NodeMetric.DISK_READ,
            NodeMetric.DISK_WRITTEN);

    public NodeSheet {
        groups = List.copyOf(groups);
        gpus = List.copyOf(gpus);
    }

    /**
     * The sheet of a node.
     *
     * @param addresses where it can be reached
     * @param heartbeats which nodes receive its heartbeats
     * @param silentMillis time since its last message, by which all its values have grown older
     */
    public static NodeSheet of(NodeView node, List<String> addresses, String heartbeats, long silentMillis) {
        NodeState state = node.state();
        List<Problem> problems = node.problems();
        return new NodeSheet(
                List.of(
                        group("system", system(state), "cpu", "memory", "uptime"),
                        group("network", network(node, addresses, heartbeats), "nic", "heartbeats"),
                        group("clock", clock(state), "drift", "clockSource"),
                        group("source", source(state), "gpuSource", "driver"),
                        group("corelink", corelink(node, silentMillis), "version")),
                state.gpus().stream()
                        .map(gpu -> GpuSheet.of(gpu, node.availability(gpu), state, ofGpu(gpu.index(), problems)))
                        .toList());
    }

    private static List<Problem> ofGpu(int index, List<Problem> problems) {
        return problems.stream()
                .filter(problem -> Objects.equals(problem.gpu(), index))
                .toList();
    }

    /** A group that shows these facts also while it is closed. */
    private static FactGroup group(String key, List<Fact> facts, String... shown) {
        List<Fact> brief = facts.stream()
                .filter(fact -> List.of(shown).contains(fact.key()) && !fact.unknown())
                .toList();
        return new FactGroup(key, brief, facts);
    }

    private static List<Fact> system(NodeState state) {
        SystemReading system = state.host().system();
        List<Fact> facts = new ArrayList<>(List.of(
                Fact.of("cpu", Quantity.percent(rounded(system.cpuPercent()))),
                Fact.of("load", load(system)),
                Fact.of("memory", memory(system.memory())),
                Fact.of("disk", disk(system)),
                Fact.of("diskIo", rates(system, NodeMetric.DISK_READ, "read", NodeMetric.DISK_WRITTEN, "write")),
                Fact.of("uptime", Quantity.duration(state.uptimeSeconds())),
                Fact.of("kernel", system.kernel()),
                Fact.of("bootId", system.bootId())));
        facts.addAll(metrics("system", system));
        facts.addAll(machine(system.machine()));
        return facts;
    }

    private static List<Fact> machine(MachineReading machine) {
        List<Fact> facts = new ArrayList<>();
        machine.wake().writtenAddresses().forEach(address -> facts.add(Fact.of("hardwareAddress", address)));
        for (Disk disk : machine.disks()) {
            Cell used = Quantity.memory(disk.totalMiB() - disk.freeMiB(), disk.totalMiB());
            facts.add(Fact.of("mount", disk.mount(), used));
        }
        machine.hanging()
                .forEach(each ->
                        facts.add(Fact.of("mount", each.mount(), Cell.of(each.source() + " is not responding"))));
        PreviousBoot before = machine.previousBoot();
        if (before != null && before.end() != End.UNOBSERVED) {
            facts.add(Fact.of("previousBoot", before.inWords()));
        }
        if (!machine.restart().isEmpty()) {
            facts.add(Fact.of("restart", String.join(", ", machine.restart())));
        }
        return facts;
    }

    private static Cell port(Port port) {
        return port.mbit() == 0 ? Cell.of("no link") : Quantity.link(port.mbit(), port.bestMbit());
    }

    private static @Nullable Integer rounded(@Nullable Double value) {
        return value == null ? null : (Integer) (int) Math.round(value);
    }

    /** The metrics of an object in JSON, but for those that have a form of their own. */
    private static List<Fact> metrics(String object, SystemReading system) {
        return Arrays.stream(NodeMetric.values())
                .filter(metric -> metric.jsonObject().equals(object) && !WITH_OWN_FORM.contains(metric))
                .map(metric -> Fact.of(metric.key(), text(metric, system.value(metric))))
                .toList();
    }

    private static @Nullable String text(NodeMetric metric, @Nullable Double value) {
        if (value == null) {
            return null;
        }
        return switch (metric.unit()) {
            case PERCENT -> Quantity.tenths(value) + "%";
            case MEMORY -> (value < 1 ? Quantity.tenths(value) : Long.toString(Math.round(value))) + " MiB";
            default -> Long.toString(Math.round(value));
        };
    }

    private static Cell load(SystemReading system) {
        String text = Stream.of(NodeMetric.LOAD_1, NodeMetric.LOAD_5, NodeMetric.LOAD_15)
                .map(system::value)
                .filter(Objects::nonNull)
                .map(load -> String.format(Locale.ROOT, "%.2f", load))
                .collect(Collectors.joining(" · "));
        return text.isEmpty() ? Cell.UNKNOWN : Cell.of(text).withHint("over 1, 5 and 15 minutes");
    }

    private static Cell memory(@Nullable MemorySize memory) {
        return memory == null || memory.totalMiB() <= 0
                ? Cell.UNKNOWN
                : Quantity.memory(memory.usedMiB(), memory.totalMiB());
    }

    private static Cell disk(SystemReading system) {
        Double total = system.value(NodeMetric.DISK_TOTAL);
        Double free = system.value(NodeMetric.DISK_FREE);
        return total == null || free == null || total <= 0
                ? Cell.UNKNOWN
                : Quantity.memory(Math.round(total - free), Math.round(total));
    }

    private static List<Fact> network(NodeView node, List<String> addresses, String heartbeats) {
        List<Fact> facts = new ArrayList<>();
        node.state().host().links().forEach(link -> facts.add(nic(link)));
        if (facts.isEmpty()) {
            facts.add(Fact.of("nic", of(node, Column.NIC)));
        }
        Set<String> links =
                node.state().host().links().stream().map(NetworkLink::name).collect(Collectors.toSet());
        node.state().host().system().machine().ports().stream()
                .filter(port -> !links.contains(port.name()))
                .forEach(port -> facts.add(Fact.of("port", port.name(), port(port))));
        SystemReading system = node.state().host().system();
        facts.add(Fact.of(
                "throughput", rates(system, NodeMetric.NETWORK_RECEIVED, "in", NodeMetric.NETWORK_SENT, "out")));
        if (system.value(NodeMetric.INFINIBAND_RECEIVED) != null) {
            facts.add(Fact.of(
                    "infiniband",
                    rates(system, NodeMetric.INFINIBAND_RECEIVED, "in", NodeMetric.INFINIBAND_SENT, "out")));
        }
        facts.add(Fact.of("addresses", String.join(", ", addresses)));
        facts.add(Fact.of("heartbeats", heartbeats));
        facts.add(Fact.of("traffic", of(node, Column.IO)));
        return facts;
    }

    /** {@code "120 MB/s in, 2.0 MB/s out"}. */
    private static Cell rates(
            SystemReading system, NodeMetric first, String firstLabel, NodeMetric second, String secondLabel) {
        Double one = system.value(first);
        Double other = system.value(second);
        return one == null || other == null
                ? Cell.UNKNOWN
                : Cell.of(Quantity.rate(one) + " " + firstLabel + ", " + Quantity.rate(other) + " " + secondLabel);
    }

    private static Fact nic(NetworkLink link) {
        Cell speed = Quantity.link(link.mbit(), link.maxMbit());
        String duplex =
                link.duplex() == Duplex.UNKNOWN ? "" : ", " + link.duplex().inWords();
        Cell cell = Cell.of(speed.text() + duplex);
        boolean slow = link.mbit() > 0 && link.mbit() < link.maxMbit();
        return Fact.of("nic", link.name(), slow ? cell.withHint("below its maximum speed") : cell);
    }

    private static List<Fact> clock(NodeState state) {
        return List.of(
                Fact.of("drift", Quantity.drift(state.clockDriftSeconds())),
                Fact.of("clockSource", state.host().clockSource()));
    }

    private static List<Fact> source(NodeState state) {
        GpuSample.Origin origin = state.host().gpuSource();
        boolean known = !origin.equals(GpuSample.Origin.UNKNOWN);
        return List.of(
                Fact.of("gpuSource", origin.source()),
                Fact.of("gpuReason", origin.reason()),
                Fact.of("gpuProblem", state.gpuProblem() == null ? "none" : WireText.gpuProblem(state.gpuProblem())),
                Fact.of("gpuLastError", known ? Objects.requireNonNullElse(origin.lastError(), "none") : null),
                Fact.of("driver", distinct(state, GpuIdentity::driver)),
                Fact.of("cuda", distinct(state, GpuIdentity::cuda)));
    }

    /** As a rule all cards of a node have the same. */
    private static String distinct(NodeState state, Function<GpuIdentity, @Nullable String> value) {
        return state.gpus().stream()
                .map(gpu -> value.apply(gpu.inventory().identity()))
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static List<Fact> corelink(NodeView node, long silentMillis) {
        HostReading host = node.state().host();
        List<Fact> facts = new ArrayList<>(
                List.of(Fact.of("id", node.id().value()), Fact.of("version", of(node, Column.VERSION))));
        facts.addAll(metrics("process", host.system()));
        facts.addAll(metrics("disk", host.system()));
        if (host.unknownFields() > 0) {
            facts.add(Fact.of("unknownFields", host.unknownFields(), ""));
        }
        ReadingAges ages = host.ages().later(silentMillis);
        for (NodeSource source : NodeSource.values()) {
            facts.add(Fact.of("age." + EnumWords.underscored(source), age(ages, source)));
        }
        return facts;
    }

    private static Cell of(NodeView node, Column column) {
        return column.cell(new Row(node, null));
    }

    /** How old its readings of the GPUs are; null if it has not sent this. */
    public static @Nullable String ageOfGpus(NodeView node, long silentMillis) {
        return age(node.state().host().ages().later(silentMillis), NodeSource.GPUS);
    }

    private static @Nullable String age(ReadingAges ages, NodeSource source) {
        Long millis = ages.of(source);
        return millis == null ? null : age(millis);
    }

    /** {@code "0.4 s"}, {@code "31 s"}, {@code "12 min"}. */
    private static String age(long millis) {
        if (millis < 10 * MILLIS_PER_SECOND) {
            return String.format(Locale.ROOT, "%.1f s", millis / MILLIS_PER_SECOND);
        }
        return millis < 2 * MILLIS_PER_MINUTE
                ? Math.round(millis / MILLIS_PER_SECOND) + " s"
                : millis / MILLIS_PER_MINUTE + " min";
    }
}
