package org.corelink.host.machine;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.host.machine.ClusterPorts.Port;
import org.corelink.host.machine.ClusterPorts.Use;
import org.corelink.shared.text.ShellWord;

/** The rules of one firewall. A port only counts as closed if no rule can open it, so a rule that isn't understood never stops an admin. */
public sealed interface Firewall permits UfwRules, NftRules {
    enum Access {
        OPEN,
        UNKNOWN,
        CLOSED
    }

    String name();

    /** What happens to a new IPv4 connection. */
    Access access(Port port, Senders senders);

    /** Commands for root that open all ports for a network, now and after a reboot. */
    List<List<String>> commands(ClusterPorts ports, Senders senders);

    /**
     * A firewall that is or may be in the way.
     *
     * @param closed what it certainly blocks
     * @param commands empty if the LAN is unknown
     */
    record Obstacle(String text, Set<Use> closed, List<List<String>> commands) {
        /** A node can have several firewalls, but gets one command line. */
        public static Obstacle merge(List<Obstacle> all) {
            return new Obstacle(
                    all.stream().map(Obstacle::text).distinct().collect(Collectors.joining(" ")),
                    all.stream().flatMap(each -> each.closed.stream()).collect(Collectors.toSet()),
                    all.stream().flatMap(each -> each.commands.stream()).toList());
        }

        public String commandLine() {
            return commands.stream()
                    .map(words -> words.stream().map(ShellWord::of).collect(Collectors.joining(" ", "sudo ", "")))
                    .collect(Collectors.joining(" && "));
        }
    }

    /** The active firewalls, from the output of {@code ufw status verbose} and {@code nft list ruleset}. */
    static List<Firewall> read(String ufwStatus, String nftRuleset) {
        Optional<UfwRules> ufw = UfwRules.read(ufwStatus);
        return Stream.<Firewall>concat(ufw.stream(), NftRules.read(nftRuleset, ufw.isPresent()).stream())
                .toList();
    }

    /** Browsers are anywhere in the senders' networks. */
    default Optional<Obstacle> obstacle(ClusterPorts ports, List<Senders> senders) {
        Set<Port> closed = new LinkedHashSet<>();
        Set<Port> unknown = new LinkedHashSet<>();
        Set<Senders> networks = new LinkedHashSet<>();
        for (Port port : ports.needed()) {
            for (Senders each : senders.isEmpty() ? List.of(Senders.UNKNOWN) : senders) {
                Access access = access(port, port.use() == Use.WEB ? each.wholeNetwork() : each);
                if (access != Access.OPEN) {
                    (access == Access.CLOSED ? closed : unknown).add(port);
                    networks.add(each.wholeNetwork());
                }
            }
        }
        if (networks.isEmpty()) {
            return Optional.empty();
        }
        String text = closed.isEmpty()
                ? "Can't tell whether " + name() + " allows " + ClusterPorts.describe(List.copyOf(unknown)) + "."
                : name() + " is blocking " + ClusterPorts.describe(List.copyOf(closed)) + ".";
        List<List<String>> commands = networks.stream()
                .filter(network -> !network.equals(Senders.UNKNOWN))
                .flatMap(network -> commands(ports, network).stream())
                .distinct()
                .toList();
        return Optional.of(new Obstacle(text, closed.stream().map(Port::use).collect(Collectors.toSet()), commands));
    }
}
