package org.corelink.ui.api;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.DetailJson;
import org.corelink.cluster.health.Problem;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.ReadingAges;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.Unit;
import org.corelink.node.label.Label;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.link.NetworkLink.Duplex;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.machine.MachineReading.Disk;
import org.corelink.node.system.SystemReading;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.jspecify.annotations.Nullable;

/** One node as JSON. */
final class NodeJson {
    private static final long BITS_PER_MBIT = 1_000_000;

    private static final double MILLIS_PER_SECOND = 1_000;

    /** By the object that they are in. */
    private static final Map<String, List<NodeMetric>> METRICS = Arrays.stream(NodeMetric.values())
            .collect(Collectors.groupingBy(NodeMetric::jsonObject, LinkedHashMap::new, Collectors.toList()));

    private NodeJson() {}

    static void write(JsonFields json, NodeView node, Snapshot snapshot) {
        NodeState state = node.state();
        json.text("id", node.id().value())
                .text("host", node.name())
                .text("state", EnumWords.of(node.membership()))
                .text("reason", node.reason())
                .text("since", node.since())
                .number("lastSeenSeconds", snapshot.lastSeenSeconds(node))
                .flag("live", Snapshot.isLive(node))
                .flag("self", node.self())
                .flag("hostTaken", node.nameTaken())
                .flag("simulated", state.simulated())
                .flag("unverified", node.unverified())
                .text("version", state.version())
                .texts("addresses", node.self() ? snapshot.ownAddresses() : List.of(node.address()))
                .text("clockSource", state.host().clockSource());
        METRICS.forEach((object, metrics) -> metrics(json, object, metrics, state));
        labels(json, state);
        host(json, state.host());
        ages(json, state.host().ages(), Math.round(snapshot.lastSeenSeconds(node) * MILLIS_PER_SECOND));
        json.objects("problems", node.problems(), NodeJson::problem)
                .objects("remarks", node.log().notes(), NodeJson::problem)
                .text("gpuProblem", state.gpuProblem())
                .flag("starting", !state.hasReadGpus())
                .objects("gpus", state.gpus(), (fields, gpu) -> GpuJson.write(fields, gpu, node));
    }

    static void labels(JsonFields json, NodeState state) {
        List<Label> labels = state.host().system().labels();
        if (!labels.isEmpty()) {
            json.object("labels", fields -> labels.forEach(label -> fields.text(label.name(), label.value())));
        }
    }

    private static void problem(JsonFields json, Problem problem) {
        json.text("kind", problem.kind().state())
                .number("gpu", problem.gpu())
                .text("text", problem.text())
                .text("key", problem.key())
                .text("level", EnumWords.of(problem.level()))
                .text("since", problem.since())
                .text("nextStep", problem.nextStep())
                .text("command", problem.command())
                .text("title", problem.title())
                .text("cause", problem.describe().cause());
        DetailJson.write(json, problem.detail(), problem.errors());
    }

    private static void host(JsonFields json, HostReading host) {
        if (!host.links().isEmpty()) {
            json.objects("links", host.links(), NodeJson::link);
        }
        if (!host.system().machine().equals(MachineReading.UNKNOWN)) {
            json.object("machine", fields -> machine(fields, host.system().machine()));
        }
        if (!host.gpuSource().equals(GpuSample.Origin.UNKNOWN)) {
            json.object("gpuSource", fields -> origin(fields, host.gpuSource()));
        }
    }

    private static void machine(JsonFields json, MachineReading machine) {
        // Scripts add up the disks.
        machine.disks().stream()
                .filter(Disk::isSharedMemory)
                .findFirst()
                .ifPresent(disk -> json.object("sharedMemory", fields -> disk(fields, disk)));
        json.objects(
                        "disks",
                        machine.disks().stream()
                                .filter(disk -> !disk.isSharedMemory())
                                .toList(),
                        NodeJson::disk)
                .objects(
                        "hangingMounts",
                        machine.hanging(),
                        (fields, mount) -> fields.text("mount", mount.mount()).text("source", mount.source()))
                .objects(
                        "ports",
                        machine.ports(),
                        (fields, port) -> fields.text("name", port.name())
                                .number("bitsPerSecond", Unit.SPEED.toJson(port.mbit()))
                                .number("bestBitsPerSecond", Unit.SPEED.toJson(port.bestMbit()))
                                .number("downs", port.downs()))
                .texts("readOnlyMounts", machine.mountFaults().readOnly())
                .texts("missingMounts", machine.mountFaults().missing())
                .texts("restartPackages", machine.restart());
    }

    private static void disk(JsonFields json, Disk disk) {
        json.text("mount", disk.mount())
                .number("totalBytes", Unit.MEMORY.toJson(disk.totalMiB()))
                .number("freeBytes", Unit.MEMORY.toJson(disk.freeMiB()));
    }

    private static void origin(JsonFields json, GpuSample.Origin origin) {
        json.text("name", origin.source()).text("reason", origin.reason()).text("lastError", origin.lastError());
    }

    /** Age of the values of each source: the published age plus the time since the heartbeat. */
    private static void ages(JsonFields json, ReadingAges ages, long sinceMillis) {
        if (!ages.equals(ReadingAges.UNKNOWN)) {
            ReadingAges now = ages.later(sinceMillis);
            json.object(
                    "readingAgeSeconds",
                    fields -> now.millis()
                            .forEach((source, millis) ->
                                    fields.number(EnumWords.of(source), millis / MILLIS_PER_SECOND)));
        }
    }

    private static void link(JsonFields json, NetworkLink link) {
        json.text("name", link.name())
                .number("bitsPerSecond", known(link.mbit(), BITS_PER_MBIT))
                .number("maxBitsPerSecond", known(link.maxMbit(), BITS_PER_MBIT))
                .text("duplex", link.duplex() == Duplex.UNKNOWN ? null : EnumWords.of(link.duplex()));
    }

    private static void metrics(JsonFields json, String object, List<NodeMetric> metrics, NodeState state) {
        if (object.isEmpty()) {
            metrics(json, metrics, state);
        } else if (metrics.stream().anyMatch(metric -> state.value(metric) != null)) {
            json.object(object, fields -> metrics(fields, metrics, state));
        }
    }

    private static void metrics(JsonFields json, List<NodeMetric> metrics, NodeState state) {
        for (NodeMetric metric : metrics) {
            Double value = state.value(metric);
            json.number(metric.jsonName(), value == null ? null : (Double) metric.toJson(value));
        }
        if (metrics.contains(NodeMetric.CPU)) {
            SystemReading system = state.host().system();
            json.text("kernel", system.kernel()).text("bootId", system.bootId());
            List<String> addresses = system.machine().wake().writtenAddresses();
            if (!addresses.isEmpty()) {
                json.texts("hardwareAddresses", addresses);
            }
        }
    }

    /** 0 stands for unknown. */
    private static @Nullable Long known(int value, long factor) {
        return value == 0 ? null : (Long) (value * factor);
    }
}
