package org.corelink.host.machine;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.MulticastCheck;
import org.corelink.gossip.MulticastCheck.Sender;
import org.corelink.host.machine.Prerequisites.Requirements;
import org.corelink.shared.EnumWords;
import org.jspecify.annotations.Nullable;

/**
 * The path from this host to another node, from {@link PathSurvey}.
 *
 * @param address of the other node
 * @param isLocal whether it is on a subnet of this host
 * @param console the answer of its HTTPS port
 * @param isGossipClosed whether its host answers that no program has the gossip port
 */
public record NodePath(InetAddress address, boolean isLocal, PortAnswer console, boolean isGossipClosed) {
    /**
     * Turns the route to a node and its heartbeats into findings.
     *
     * @param heard the multicasts that arrive here
     * @param unusedInterface the interface that leads to the node, if CoreLink doesn't use it
     */
    public List<Finding> findings(Requirements requirements, MulticastCheck heard, Optional<String> unusedInterface) {
        List<Finding> findings = new ArrayList<>();
        String text = address.getHostAddress();
        findings.add(
                isLocal
                        ? Finding.ok("Address", text + ", on a subnet of this host")
                        : Finding.warn(
                                "Address",
                                text + " is on no subnet of this host.",
                                "Check the netmask of both hosts. Other subnets need a sealed cluster, and --peer on"
                                        + " both hosts."));
        findings.add(console(requirements.port()));
        findings.add(gossip(requirements.gossipPort() + 1));
        Optional<Sender> sender = heard.senders().stream()
                .filter(each -> each.address().equals(address))
                .findFirst();
        findings.add(unusedInterface
                .map(name -> Finding.warn(
                        "Multicast",
                        text + " is reached through " + name + ", which CoreLink doesn't use. It uses "
                                + String.join(", ", heard.interfaces()) + ".",
                        "Start CoreLink with --interface " + name))
                .orElseGet(() -> heartbeats(sender.orElse(null), heard, requirements.gossipPort())));
        return findings;
    }

    private Finding console(int port) {
        String subject = "TCP " + port;
        return switch (console) {
            case CONSOLE -> Finding.ok(subject, "A console answers.");
            case OTHER_PROGRAM ->
                Finding.warn(subject, "Another program answers.", "Name the port of the console there: --port N");
            case SLOW ->
                Finding.warn(
                        subject,
                        "A program accepts the connection, and has not answered within 10 s.",
                        "If this is the console, its host is busy: check again later.");
            case CLOSED ->
                Finding.warn(
                        subject,
                        "No program listens on this port.",
                        "Start CoreLink there, or name its port: --port N");
            case NONE ->
                Finding.warn(
                        subject,
                        "There is no answer.",
                        "Check that the host runs, and that its firewall allows this port.");
        };
    }

    private Finding gossip(int port) {
        String subject = "UDP " + port;
        return isGossipClosed
                ? Finding.warn(
                        subject,
                        "No program has this port.",
                        "Start CoreLink there, or use its --gossip-port on this host.")
                : Finding.ok(subject, "The port is open, or a firewall drops datagrams.");
    }

    private static Finding heartbeats(@Nullable Sender sender, MulticastCheck heard, int port) {
        String subject = "Multicast";
        if (sender != null) {
            return Finding.ok(
                    subject,
                    "Heartbeats arrive in the "
                            + sender.format().map(EnumWords::of).orElse("unknown")
                            + " format.");
        }
        return Finding.warn(
                subject,
                "No heartbeat arrives on " + String.join(", ", heard.interfaces()) + ", port " + port + ".",
                "If CoreLink runs there with this --gossip-port, the network drops multicast: start both nodes with"
                        + " --peer and the name of the other one.");
    }
}
