package org.corelink.node.gpu.nvml;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory.NvLink;
import org.corelink.node.gpu.GpuTopology;
import org.corelink.node.gpu.GpuTopology.Path;
import org.corelink.node.gpu.nvml.NvmlCall.NvmlResult;

/** Asks the library how the GPUs are connected. An error only means that a path is unknown. One thread. */
final class NvmlTopology {
    /** {@code nvmlPciInfo_t}: all its versions have the domain, the bus and the device after a text of 16 bytes. */
    private static final int DOMAIN_OFFSET = 16;

    private static final int BUS_OFFSET = 20;
    private static final int DEVICE_OFFSET = 24;

    /** {@code NVML_TOPOLOGY_MULTIPLE}: up to this level, traffic doesn't pass a host bridge. */
    private static final int SWITCH_LEVEL = 20;

    /** {@code NVML_TOPOLOGY_NODE}: up to this level, both are on the same NUMA node. */
    private static final int SOCKET_LEVEL = 40;

    private final NvmlReader reader;

    /** By GPU index. Kept until the library is reopened, because it takes a call for each pair. */
    private final Map<Integer, GpuTopology> known = new HashMap<>();

    NvmlTopology(NvmlReader reader) {
        this.reader = reader;
    }

    void forget() {
        known.clear();
    }

    /**
     * The same GPUs with their topology.
     *
     * @param devices handles by GPU index; a lost GPU has none
     */
    List<Gpu> addTo(List<Gpu> gpus, Map<Integer, Long> devices) {
        if (!known.keySet().containsAll(devices.keySet())) {
            read(gpus.stream().filter(gpu -> devices.containsKey(gpu.index())).toList(), devices);
        }
        return gpus.stream()
                .map(gpu -> gpu.with(known.getOrDefault(gpu.index(), GpuTopology.UNKNOWN)))
                .toList();
    }

    private record Device(int index, long handle, String busId, Set<String> linkEnds) {}

    private void read(List<Gpu> gpus, Map<Integer, Long> handles) {
        List<Device> devices =
                gpus.stream().map(gpu -> device(gpu, handles.get(gpu.index()))).toList();
        Set<String> gpuIds = devices.stream().map(Device::busId).collect(Collectors.toSet());
        for (Device device : devices) {
            Map<Integer, Path> paths = new HashMap<>();
            devices.stream()
                    .filter(other -> other.index() != device.index())
                    .forEach(other -> path(device, other, gpuIds).ifPresent(path -> paths.put(other.index(), path)));
            known.put(device.index(), new GpuTopology(paths));
        }
    }

    private Device device(Gpu gpu, long handle) {
        List<NvLink> links = gpu.inventory().nvLinks();
        Set<String> ends = (links == null ? List.<NvLink>of() : links)
                .stream()
                        .filter(NvLink::active)
                        .flatMap(link -> linkEnd(handle, link.number()).stream())
                        .collect(Collectors.toSet());
        String busId = String.valueOf(gpu.inventory().identity().busId());
        return new Device(gpu.index(), handle, busId.toUpperCase(Locale.ROOT), ends);
    }

    /** The bus id of the GPU or NVSwitch at the other end of a link. */
    private Optional<String> linkEnd(long device, int link) {
        if (reader.library().call(NvmlCall.NVLINK_REMOTE, device, link, reader.cleared()) != NvmlResult.SUCCESS) {
            return Optional.empty();
        }
        return Optional.of(String.format(
                Locale.ROOT,
                "%08X:%02X:%02X.0",
                reader.intAt(DOMAIN_OFFSET),
                reader.intAt(BUS_OFFSET),
                reader.intAt(DEVICE_OFFSET)));
    }

    private Optional<Path> path(Device from, Device to, Set<String> gpuIds) {
        Set<String> switches =
                from.linkEnds().stream().filter(end -> !gpuIds.contains(end)).collect(Collectors.toSet());
        if (from.linkEnds().contains(to.busId()) || !Collections.disjoint(switches, to.linkEnds())) {
            return Optional.of(Path.NVLINK);
        }
        if (reader.library().callForPair(NvmlCall.COMMON_ANCESTOR, from.handle(), to.handle(), reader.cleared())
                != NvmlResult.SUCCESS) {
            return Optional.empty();
        }
        long level = reader.intAt(0);
        return Optional.of(
                level <= SWITCH_LEVEL ? Path.PCIE_SWITCH : level <= SOCKET_LEVEL ? Path.SAME_SOCKET : Path.REMOTE);
    }
}
