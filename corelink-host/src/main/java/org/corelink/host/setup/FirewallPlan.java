package org.corelink.host.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.corelink.gossip.net.NetworkInterfaces;
import org.corelink.host.machine.ClusterPorts.Use;
import org.corelink.host.machine.Firewall;
import org.corelink.host.machine.Firewall.Obstacle;
import org.corelink.host.machine.Senders;
import org.corelink.shared.text.AddressRange;

/** What each node's firewall keeps from the other nodes and from browsers. Setup only stops for a port that it needs itself. */
record FirewallPlan(List<NodeFacts> nodes, Optional<NodeFacts> caNode, boolean hasSlurm) {
    private static final Pattern NETWORK = Pattern.compile("([^\\s=]{1,15})=([0-9.]{7,15}/[0-9]{1,2})");

    Optional<Obstacle> obstacle(NodeFacts node) {
        List<Firewall> firewalls = Firewall.read(node.get("ufw"), node.get("nft"));
        List<Senders> senders = firewalls.isEmpty() ? List.of() : senders(node);
        List<Obstacle> obstacles = firewalls.stream()
                .flatMap(firewall ->
                        firewall.obstacle(node.ports(!caNode.equals(Optional.of(node)), hasSlurm), senders).stream())
                .toList();
        return obstacles.isEmpty() ? Optional.empty() : Optional.of(Obstacle.merge(obstacles));
    }

    boolean blocks(NodeFacts node, Use use) {
        return obstacle(node).filter(found -> found.closed().contains(use)).isPresent();
    }

    /** Whether nodes couldn't join, or couldn't see each other afterward. */
    boolean blocksJoining() {
        return nodes.stream().anyMatch(node -> blocks(node, Use.TRAFFIC) || blocks(node, Use.JOINING));
    }

    /** A finding and a command for each node whose firewall is in the way. */
    List<String> advice(BiFunction<NodeFacts, String, String> onNode) {
        List<String> advice = new ArrayList<>();
        for (NodeFacts node : nodes) {
            obstacle(node)
                    .map(found -> node.target() + ": " + found.text()
                            + (found.commands().isEmpty()
                                    ? " Allow these ports from the LAN in its firewall."
                                    : " To open CoreLink's ports in this firewall, run:\n  "
                                            + onNode.apply(node, found.commandLine())))
                    .ifPresent(advice::add);
        }
        return advice;
    }

    static List<Senders> networks(NodeFacts node) {
        return NETWORK.matcher(node.get("networks"))
                .results()
                .filter(found -> !NetworkInterfaces.isNamedLikeGuestBridge(found.group(1)))
                .map(found -> {
                    AddressRange own = AddressRange.read(found.group(2));
                    return Senders.of(found.group(1), AddressRange.around(own.first(), own.prefixBits()));
                })
                .toList();
    }

    /** The other nodes, or a single node's private networks. */
    private List<Senders> senders(NodeFacts node) {
        List<Senders> networks = networks(node);
        if (nodes.size() == 1) {
            return networks.stream()
                    .filter(lan -> lan.network().first().isSiteLocalAddress())
                    .toList();
        }
        return nodes.stream()
                .filter(other -> !other.target().equals(node.target()))
                .flatMap(other -> asSender(other, networks).stream())
                .toList();
    }

    /** A node in another subnet only gets the ports opened for its own address. */
    private static Optional<Senders> asSender(NodeFacts other, List<Senders> networks) {
        List<AddressRange> addresses = other.addresses().stream()
                .filter(address -> address.matches("[0-9.]++"))
                .map(AddressRange::read)
                .toList();
        for (AddressRange address : addresses) {
            for (Senders lan : networks) {
                if (lan.network().contains(address.first())) {
                    return Optional.of(new Senders(lan.device(), lan.network(), address));
                }
            }
        }
        return addresses.stream().findFirst().map(address -> Senders.of("", address));
    }
}
