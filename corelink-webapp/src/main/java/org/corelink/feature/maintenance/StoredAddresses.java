package org.corelink.feature.maintenance;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.shared.files.StateFile;

/**
 * The hardware addresses of all nodes that this console has seen. The console lists a node that was stopped only for a day, and it can
 * be woken later. One thread looks, any thread may ask.
 */
final class StoredAddresses {
    private static final int MOST = 500;
    private static final int MAX_BYTES = 256 * 1024;

    private final StateFile file;
    private volatile Map<String, OtherHost> hosts;

    StoredAddresses(Path data) {
        file = new StateFile(
                data.resolve("hardware-addresses"),
                MAX_BYTES,
                "nodes that have been off for a long time can't be woken");
        Map<String, OtherHost> stored = new LinkedHashMap<>();
        file.read().lines().map(line -> line.split(" ", 3)).forEach(words -> {
            if (words.length == 3) {
                stored.put(
                        words[0], new OtherHost(words[0], words[2], OtherHost.GONE, List.of(words[1].split(",", -1))));
            }
        });
        hosts = stored;
    }

    List<OtherHost> all() {
        return List.copyOf(hosts.values());
    }

    /** Stores new and changed nodes. */
    void look(ClusterView view) {
        Map<String, OtherHost> next = new LinkedHashMap<>(hosts);
        view.nodes().stream()
                .filter(node -> !node.self() && !node.state().simulated())
                .map(OtherHost::of)
                .filter(host -> !host.addresses().isEmpty())
                .map(host -> new OtherHost(host.id(), host.name(), OtherHost.GONE, host.addresses()))
                .filter(host -> !host.equals(next.get(host.id())))
                .toList()
                .forEach(host -> {
                    next.remove(host.id());
                    next.put(host.id(), host);
                });
        if (!next.equals(hosts)) {
            next.keySet()
                    .removeAll(next.keySet().stream()
                            .limit(Math.max(0, next.size() - MOST))
                            .toList());
            hosts = next;
            file.write(next.values().stream()
                    .map(host -> host.id() + " " + String.join(",", host.addresses()) + " " + host.name() + "\n")
                    .collect(Collectors.joining()));
        }
    }
}
