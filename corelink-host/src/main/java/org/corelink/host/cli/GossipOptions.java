package org.corelink.host.cli;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import org.corelink.cluster.MissingNodes;
import org.corelink.gossip.GossipConfig;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.terminal.Terminal;
import org.corelink.server.config.GossipSettings;

/** The options for gossip on this host. */
record GossipOptions(GossipSettings given) {
    /** Port and interfaces of the cluster. */
    GossipConfig config() {
        return GossipConfig.lan("corelink").withPort(given.port()).withInterfaces(given.interfaces());
    }

    /** Reports that this node will find no other one because the interface to the LAN has a public address. */
    void reportUnusedInterfaces(Host host, Terminal terminal) throws IOException {
        host.interfacesInsteadOfLan(config()).stream()
                .map(MissingNodes::unusedInterface)
                .forEach(terminal::printError);
        List<InetAddress> addresses = host.attachments().stream()
                .map(Attachment::address)
                .filter(address -> !address.isLoopbackAddress())
                .toList();
        boolean isIpv6Only = !addresses.isEmpty() && addresses.stream().allMatch(Inet6Address.class::isInstance);
        if (isIpv6Only && given.interfaces().isEmpty()) {
            terminal.printError(
                    "This node only has IPv6 addresses, but nodes discover each other over IPv4. To see other nodes,"
                            + " give it a private IPv4 address.");
        }
    }

    /** Rejects unknown interfaces, because the node would find no other node, and more peers than a cluster has nodes. */
    void check(Host host, HostCommand command) throws IOException {
        if (given.peers().size() > GossipConfig.DEFAULT_MAX_MEMBERS) {
            throw command.invalid("--peer can be given at most " + GossipConfig.DEFAULT_MAX_MEMBERS
                    + " times. In an encrypted cluster, two peers are enough.");
        }
        List<String> present = host.interfaces();
        for (String name : given.interfaces()) {
            if (!present.contains(name)) {
                throw command.invalid(
                        "This node has no network interface '" + name + "'. Available interfaces: "
                                + String.join(", ", present),
                        "--interface",
                        name);
            }
        }
    }
}
