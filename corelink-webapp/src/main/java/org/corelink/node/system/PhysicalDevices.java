package org.corelink.node.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.Impure;

/**
 * The devices whose counters add up to the node's throughput, with each byte counted once. Bonds, bridges, VLANs, tunnels, partitions,
 * device mapper and software RAID only pass data on to these.
 *
 * @param interfaces names as in {@code /proc/net/dev}
 * @param rdmaPorts the directories of the InfiniBand and RoCE ports. RDMA bypasses the counters of network interfaces
 * @param disks names as in {@code /proc/diskstats}
 */
@Impure
record PhysicalDevices(Set<String> interfaces, List<Path> rdmaPorts, Set<String> disks) {
    /** {@code ARPHRD_INFINIBAND}. The port's counters include IP over InfiniBand. */
    private static final String IPOIB = "32";

    private static final String UPPER = "upper_";

    /** The switch's side of a virtual function, such as {@code pf0vf3}. */
    private static final Pattern REPRESENTOR = Pattern.compile("(?:c[0-9]{1,3})?pf[0-9]{1,3}[vs]f[0-9]{1,5}");

    /** One path to the NVMe namespace {@code nvme0n1} is {@code nvme0c2n1}. Only the paths have counters on all kernels. */
    private static final Pattern NVME_PATH = Pattern.compile("(nvme[0-9]{1,5})c[0-9]{1,5}(n[0-9]{1,5})");

    static PhysicalDevices scan(Path sys) {
        List<Path> ports = ProcFiles.list(sys.resolve("class/infiniband"), "*").stream()
                .flatMap(adapter -> ProcFiles.list(adapter.resolve("ports"), "*").stream())
                .toList();
        return new PhysicalDevices(interfaces(sys.resolve("class/net")), ports, disks(sys.resolve("block")));
    }

    private static Set<String> interfaces(Path directory) {
        List<Path> all = ProcFiles.list(directory, "*");
        List<Path> cards = all.stream().filter(PhysicalDevices::hasDevice).toList();
        return (cards.isEmpty()
                        ? all.stream().filter(PhysicalDevices::leadsOutOfContainer)
                        : cards.stream().filter(card -> !isCountedElsewhere(card)))
                .map(PhysicalDevices::name)
                .collect(Collectors.toSet());
    }

    /** Cloud VMs with accelerated networking have a synthetic NIC on top of the real one, whose counters include both. */
    private static boolean isCountedElsewhere(Path card) {
        return attribute(card, "type").equals(IPOIB)
                || REPRESENTOR.matcher(attribute(card, "phys_port_name")).matches()
                || ProcFiles.list(card, UPPER + "*").stream()
                        .anyMatch(upper ->
                                hasDevice(card.resolveSibling(name(upper).substring(UPPER.length()))));
    }

    /** In a container, the uplink is a veth or macvlan whose other end is in another namespace. */
    private static boolean leadsOutOfContainer(Path link) {
        String other = attribute(link, "iflink");
        return !other.equals("0")
                && !other.equals(attribute(link, "ifindex"))
                && !Files.exists(link.resolve("brport"))
                && ProcFiles.list(link, "lower_*").isEmpty();
    }

    private static Set<String> disks(Path directory) {
        Set<String> names = ProcFiles.list(directory, "*").stream()
                .filter(disk -> hasDevice(disk)
                        && ProcFiles.list(disk.resolve("slaves"), "*").isEmpty())
                .map(disk -> name(disk).replace('!', '/'))
                .collect(Collectors.toSet());
        Set<String> withPaths = names.stream()
                .map(NVME_PATH::matcher)
                .filter(path -> path.matches())
                .map(path -> path.group(1) + path.group(2))
                .collect(Collectors.toSet());
        return names.stream().filter(name -> !withPaths.contains(name)).collect(Collectors.toSet());
    }

    private static boolean hasDevice(Path directory) {
        return Files.exists(directory.resolve("device"));
    }

    private static String attribute(Path directory, String name) {
        return ProcFiles.beginning(directory.resolve(name)).strip();
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
