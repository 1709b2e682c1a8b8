package org.corelink.gossip.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.shared.RegularFile;

/**
 * Tells interfaces that lead to other hosts from those that only lead to this host's containers and VMs. Network cards, bridge ports and
 * default routes decide. Names only count where the kernel has no such facts.
 */
final class NetworkTopology {
    private static final System.Logger LOG = System.getLogger(NetworkTopology.class.getName());

    /** Names that container engines and hypervisors give the bridges to their guests. */
    private static final String BRIDGES = "docker|br-[0-9a-f]{12}$|virbr|podman|cni|lx[cd]|incusbr|flannel";

    static final Pattern GUEST_BRIDGE_NAME = Pattern.compile(BRIDGES);

    /** The same with their ports, tunnels and the interfaces of CNI plugins. */
    private static final Pattern GUEST_NAME = Pattern.compile(
            BRIDGES + "|br-[0-9a-f]{4,11}$|veth|vnet|tun|tap|cali|cilium_|vxlan\\.calico|ovn-k8s|kube-ipvs");

    /** The kernel nests interfaces no deeper. */
    private static final int MAX_DEPTH = 8;

    private static final int MAX_ATTRIBUTE_BYTES = 64;
    private static final int IFF_NOARP = 0x80;
    private static final String LOWER = "lower_";
    private static final String ANY = "00000000";
    private static final int DESTINATION = 1;
    private static final int MASK = 7;

    private final Path interfaces;
    private final List<String> defaultRoutes;

    /** Reads {@code sys} and {@code proc} below {@code root}. */
    NetworkTopology(Path root) {
        interfaces = root.resolve("sys/class/net");
        defaultRoutes = defaultRoutes(root.resolve("proc/net/route"));
    }

    static NetworkTopology ofThisHost() {
        return new NetworkTopology(Path.of("/"));
    }

    private static List<String> defaultRoutes(Path table) {
        try (BufferedReader routes = new BufferedReader(new InputStreamReader(RegularFile.open(table), ISO_8859_1))) {
            return routes.lines()
                    .map(line -> line.split("\t", -1))
                    .filter(route -> route.length > MASK && route[DESTINATION].equals(ANY) && route[MASK].equals(ANY))
                    .map(route -> route[0])
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the routing table can't be read", e);
            return List.of();
        }
    }

    /** Whether the interface has the preferred default route, which the kernel lists first. */
    boolean isPrimary(String name) {
        return defaultRoutes.indexOf(name) == 0;
    }

    /** Whether the interface only leads to containers, VMs or a tunnel. */
    boolean isVirtual(String name) {
        return isVirtual(name, MAX_DEPTH);
    }

    boolean isGuestBridge(String name) {
        return has(name, "bridge") && isVirtual(name);
    }

    private boolean isVirtual(String name, int depth) {
        if (has(name, "device") || (defaultRoutes.contains(name) && !isTap(name))) {
            return false;
        }
        if (depth > 0 && has(name, "brif")) {
            return entries(interfaces.resolve(name).resolve("brif")).allMatch(port -> isGuestPort(port, depth - 1));
        }
        List<String> lower = lower(name);
        return (depth > 0 && !lower.isEmpty())
                ? lower.stream().allMatch(parent -> isVirtual(parent, depth - 1))
                : GUEST_NAME.matcher(name).lookingAt();
    }

    private boolean isGuestPort(String port, int depth) {
        if (has(port, "device") || !lower(port).isEmpty()) {
            return isVirtual(port, depth);
        }
        // A host without network cards is a container itself, and its own uplink is a veth.
        return isTap(port) || isDummy(port) || (isVeth(port) && hasCard()) || isVirtual(port, depth);
    }

    /** The members of a bond, or the parent of a VLAN or macvlan. */
    private List<String> lower(String name) {
        return entries(interfaces.resolve(name))
                .filter(entry -> entry.startsWith(LOWER))
                .map(entry -> entry.substring(LOWER.length()))
                .toList();
    }

    private boolean hasCard() {
        return entries(interfaces).anyMatch(name -> has(name, "device"));
    }

    private boolean isTap(String name) {
        return has(name, "tun_flags");
    }

    private boolean isDummy(String name) {
        String flags = attribute(name, "flags");
        return flags.matches("0x[0-9a-f]{1,7}") && (Integer.decode(flags) & IFF_NOARP) != 0;
    }

    /** The link of a veth is its peer. */
    private boolean isVeth(String name) {
        String link = attribute(name, "iflink");
        return !link.equals("0") && !link.equals(attribute(name, "ifindex"));
    }

    private boolean has(String name, String entry) {
        return Files.exists(interfaces.resolve(name).resolve(entry));
    }

    private String attribute(String name, String attribute) {
        try {
            Path file = interfaces.resolve(name).resolve(attribute);
            return new String(RegularFile.head(file, MAX_ATTRIBUTE_BYTES), ISO_8859_1).strip();
        } catch (IOException e) {
            // The interface has just been removed.
            return "";
        }
    }

    private static Stream<String> entries(Path directory) {
        String[] names = directory.toFile().list();
        return names == null ? Stream.empty() : Stream.of(names);
    }
}
