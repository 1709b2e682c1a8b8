package org.corelink.host.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.host.machine.HostFacts.NetworkFacts;
import org.corelink.host.machine.Prerequisites.Requirements;
import org.corelink.node.exec.ProgramResult;
import org.jspecify.annotations.Nullable;

/** Checks ports, the firewall, and the connection to a LAN. */
final class NetworkFindings {
    private static final String FIREWALL = "Firewall";

    /** Start of the names of CoreLink's main classes, which are part of its command line. */
    private static final String CORELINK = "org.corelink.";

    private NetworkFindings() {}

    static List<Finding> of(NetworkFacts network, Requirements requirements) {
        List<Finding> findings = new ArrayList<>();
        if (requirements.port() > 0) {
            findings.add(port(
                    "TCP " + requirements.port(),
                    network.httpsOwner(),
                    network.console() == PortAnswer.CONSOLE,
                    network.console() == PortAnswer.SLOW,
                    "--port N"));
        }
        findings.add(port(
                "UDP " + (requirements.gossipPort() + 1),
                network.gossipOwner(),
                network.nodeHeard(),
                network.console() == PortAnswer.SLOW,
                "--gossip-port N"));
        findings.add(lan(network));
        findings.add(firewall(network, requirements));
        return findings;
    }

    /** {@code isSlow}: the program on the console's port has not answered in time, so it is unknown whether it is CoreLink. */
    private static Finding port(
            String port, @Nullable String owner, boolean isCoreLink, boolean isSlow, String option) {
        String subject = Finding.PORT + port;
        if (owner == null) {
            return Finding.ok(subject, "free");
        }
        // Only root and its owner see the command line of a process.
        if (isCoreLink || owner.contains(CORELINK)) {
            return Finding.ok(subject, "used by CoreLink");
        }
        return isSlow
                ? Finding.warn(
                        subject,
                        "In use by " + owner + ". This may be CoreLink, but it didn't respond in time.",
                        "If this node is busy, check again later. Otherwise, choose another port with " + option + ".")
                : Finding.fail(
                        subject,
                        "In use by " + owner + ".",
                        "Stop that process, or choose another port with " + option + ".");
    }

    private static Finding lan(NetworkFacts network) {
        if (network.isIpv6Only()) {
            return Finding.warn(
                    "Multicast",
                    "This node only has IPv6 addresses, but nodes discover each other over IPv4.",
                    "Give it a private IPv4 address on the cluster's network.");
        }
        return network.lans().isEmpty()
                ? Finding.warn(
                        "Multicast",
                        "No active interface has both a private IPv4 address and multicast support.",
                        "Connect this node to the LAN, or choose an interface with --interface NAME.")
                : Finding.ok(
                        "Multicast",
                        network.lans().entrySet().stream()
                                .sorted(Map.Entry.comparingByKey())
                                .map(lan -> lan.getKey() + " " + lan.getValue().getFirst())
                                .collect(Collectors.joining(", ")));
    }

    private static Finding firewall(NetworkFacts network, Requirements requirements) {
        List<Senders> lans = network.lans().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(lan -> lan.getValue().stream().map(range -> Senders.of(lan.getKey(), range)))
                .toList();
        List<Firewall> firewalls = Firewall.read(output(network.ufw()), output(network.nft()));
        List<Firewall.Obstacle> obstacles = firewalls.stream()
                .flatMap(firewall -> firewall.obstacle(requirements.ports(), lans).stream())
                .toList();
        if (!obstacles.isEmpty()) {
            return closed(obstacles);
        }
        if (firewalls.stream().anyMatch(UfwRules.class::isInstance)) {
            return Finding.ok(FIREWALL, "ufw allows CoreLink");
        }
        Optional<ProgramResult> late = Stream.of(network.ufw(), network.nft())
                .filter(ProgramResult.TimedOut.class::isInstance)
                .findFirst();
        if (late.isPresent()) {
            return Finding.warn(
                    FIREWALL,
                    "Can't read the rules: " + late.get().failure() + ".",
                    "Check again when this node is less busy.");
        }
        if (isRefused(network.ufw()) || isRefused(network.nft())) {
            return Finding.warn(FIREWALL, "Only root can read the rules.", "To check them, run: sudo corelink check");
        }
        return Finding.ok(FIREWALL, "not blocking the LAN");
    }

    private static boolean isRefused(ProgramResult asked) {
        return asked instanceof ProgramResult.Ended && !asked.isSuccess();
    }

    private static String output(ProgramResult result) {
        return result.isSuccess() ? result.text() : "";
    }

    private static Finding closed(List<Firewall.Obstacle> obstacles) {
        Firewall.Obstacle all = Firewall.Obstacle.merge(obstacles);
        String advice = all.commands().isEmpty()
                ? "Allow these ports from the LAN in your firewall rules."
                : "To open CoreLink's ports for the LAN, run: " + all.commandLine();
        return Finding.warn(FIREWALL, all.text(), advice).fixedBy(all.commands());
    }
}
