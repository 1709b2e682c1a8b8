package org.corelink.feature.usage.report;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.history.metric.HistoryPeriod;
import org.corelink.cluster.history.metric.StoredReadings.GpuEnergy;
import org.corelink.gossip.NodeId;

/**
 * The hosts that were idle for at least a quarter of a period, and what that has cost. Only the energy of GPUs is known, so it is the least.
 *
 * @param names by name
 * @param share of the period
 */
public record IdleHosts(List<String> names, double share, double kilowattHours, Cost cost) {
    public static final IdleHosts NONE = new IdleHosts(List.of(), 0, 0, Cost.NONE);

    private static final double LEAST_SHARE = 0.25;
    private static final int MOST_NAMES = 4;
    private static final double LEAST_ENERGY = 0.1;

    public IdleHosts {
        names = List.copyOf(names);
    }

    /** @param share of the period in which the host was idle */
    record IdleHost(String name, double share, double kilowattHours, Cost cost) {}

    /** @param hours of each node with GPUs, for at least the period */
    static IdleHosts find(
            ClusterView view, Map<NodeId, List<IdleHours>> hours, HistoryPeriod asked, EnergyCosts costs) {
        Map<NodeView, IdleTime> times = new HashMap<>();
        for (NodeView node : view.nodes()) {
            if (hours.containsKey(node.id())) {
                times.put(node, IdleTime.of(asked, hours.get(node.id())));
            }
        }
        long first = times.values().stream().mapToLong(IdleTime::first).min().orElse(asked.end());
        double length = Math.max(1, asked.end() - first);
        return of(times.entrySet().stream()
                .map(each -> host(each.getKey(), each.getValue(), length, costs))
                .toList());
    }

    private static IdleHost host(NodeView node, IdleTime time, double length, EnergyCosts costs) {
        List<GpuEnergy> days = time.kilowattHours().entrySet().stream()
                .map(day -> new GpuEnergy(node.id(), 0, day.getKey(), day.getValue()))
                .toList();
        return new IdleHost(
                node.name(),
                time.seconds() / length,
                days.stream().mapToDouble(GpuEnergy::kilowattHours).sum(),
                days.stream().map(costs::of).reduce(Cost.NONE, Cost::plus));
    }

    static IdleHosts of(List<IdleHost> hosts) {
        List<IdleHost> idle = hosts.stream()
                .filter(host -> host.share >= LEAST_SHARE)
                .sorted(Comparator.comparing(IdleHost::name))
                .toList();
        double energy = idle.stream().mapToDouble(IdleHost::kilowattHours).sum();
        return energy < LEAST_ENERGY
                ? NONE
                : new IdleHosts(
                        idle.stream().map(IdleHost::name).toList(),
                        idle.stream().mapToDouble(IdleHost::share).average().orElseThrow(),
                        energy,
                        idle.stream().map(IdleHost::cost).reduce(Cost.NONE, Cost::plus));
    }

    /** {@code "ws4, ws5 and ws9"}, {@code "ws1, ws2, ws3, ws4 and 8 more"}. */
    public String hosts() {
        int shown = names.size() <= MOST_NAMES + 1 ? names.size() - 1 : MOST_NAMES;
        String last = names.size() - shown == 1 ? names.getLast() : names.size() - shown + " more";
        return shown == 0 ? last : names.stream().limit(shown).collect(Collectors.joining(", ")) + " and " + last;
    }

    public long percent() {
        return Math.round(100 * share);
    }

    /** {@code "84 kWh (25.20 EUR)"}. */
    public String energy() {
        String price = cost.text();
        return Quantity.energy(kilowattHours) + (price.isEmpty() ? "" : " (" + price + ")");
    }
}
