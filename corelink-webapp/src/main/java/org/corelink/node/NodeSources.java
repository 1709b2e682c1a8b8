package org.corelink.node;

import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.corelink.node.clock.ClockSource;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.link.NetworkLink.LinkSource;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.system.SystemReading;

/**
 * Where a {@link NodeSampler} takes all values of a node from. What may block is read on a thread of its own.
 *
 * @param gpus of the node
 * @param links of the node
 * @param clock how far the clock is from NTP time
 * @param system the node as a whole
 * @param process CoreLink's own cost; read on the thread of {@code system}
 * @param disk where CoreLink keeps its data
 * @param machine disks, ports, and whether a restart is due
 * @param console adds what the console itself knows, such as labels, reservations and alerts; must not block
 * @param watched whether somebody looks at this node now; asked once an interval; must not block
 */
public record NodeSources(
        GpuSource gpus,
        LinkSource links,
        ClockSource clock,
        Supplier<SystemReading> system,
        Supplier<Map<NodeMetric, Double>> process,
        Supplier<Map<NodeMetric, Double>> disk,
        Supplier<MachineReading> machine,
        UnaryOperator<HostReading> console,
        BooleanSupplier watched) {
    /** What a {@link NodeSampler} asks, each by itself. The order is that in which ages travel: new ones come last. */
    public enum NodeSource {
        GPUS,
        LINKS,
        CLOCK,
        /** The node as a whole and CoreLink's own process. */
        SYSTEM,
        DISK
    }
}
