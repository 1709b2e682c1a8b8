package org.corelink.host.machine;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.host.machine.ClusterPorts.Port;
import org.corelink.host.machine.ClusterPorts.Use;
import org.corelink.node.usage.ServedModel.Access;

/** The output of {@code ufw status verbose}. The first rule that applies decides. */
record UfwRules(List<Rule> rules, boolean isOpenByDefault) implements Firewall {
    /** A single space follows a long target. */
    private static final Pattern RULE = Pattern.compile(
            "^(\\S.*?) (ALLOW|LIMIT|DENY|REJECT)(?: IN)? ++(?!OUT |FWD )(\\S[^#\\n]*+)", Pattern.MULTILINE);

    /** An address of this node, ports, an application profile and an interface. Each can be missing. */
    private static final Pattern TARGET = Pattern.compile(
            "(?:Anywhere|(?<address>\\d{1,3}\\.[\\d./]{0,15}\\d))? ?(?<ports>[\\d,:]{1,100}+)?(?:/(?<protocol>\\w++))?"
                    + "(?: \\(.{1,100}\\))?(?: on (?<device>\\S++))?");

    private static final Pattern SOURCE =
            Pattern.compile("(?:Anywhere|(\\d++\\.[\\d./]*\\d))(?:/(\\w++))?(?: ++\\(log[^)]*+\\))?");
    private static final Pattern IPV6 = Pattern.compile("\\(v6\\)|::|(?:\\p{XDigit}{1,4}:){7}");

    record Rule(String target, String action, String source) {}

    /** Empty unless ufw is active. */
    static Optional<UfwRules> read(String status) {
        if (status.lines().noneMatch("Status: active"::equals)) {
            return Optional.empty();
        }
        List<Rule> rules = RULE.matcher(status)
                .results()
                .filter(rule -> !IPV6.matcher(rule.group()).find())
                .map(rule -> new Rule(
                        rule.group(1).strip(), rule.group(2), rule.group(3).strip()))
                .toList();
        return Optional.of(new UfwRules(rules, status.contains("Default: allow (incoming)")));
    }

    @Override
    public String name() {
        return "ufw";
    }

    @Override
    public Access access(Port port, Senders senders) {
        Access otherwise = Access.CLOSED;
        for (Rule rule : rules) {
            // A limit is six connections in 30 seconds. A browser and the heartbeats both need more.
            boolean isRare = port.use() == Use.JOINING || port.use() == Use.RENEWAL;
            boolean allows = rule.action.equals("ALLOW") || (rule.action.equals("LIMIT") && isRare);
            Matcher target = TARGET.matcher(rule.target);
            Matcher source = SOURCE.matcher(rule.source);
            if (target.matches() && !isFor(target, port, senders, allows)) {
                continue;
            }
            if (!target.matches() || !source.matches()) {
                otherwise = allows ? Access.UNKNOWN : otherwise;
            } else if (isFrom(source, port, senders, allows)) {
                return allows ? Access.OPEN : otherwise;
            }
        }
        return isOpenByDefault ? Access.OPEN : otherwise;
    }

    private static boolean isFor(Matcher target, Port port, Senders senders, boolean allows) {
        String address = target.group("address");
        boolean isMulticast = address != null && address.matches("2(?:2[4-9]|3[0-9])\\..*+");
        // A refusal can be for another address than the one that the cluster uses.
        if (address != null && (!allows || (isMulticast && port.use() != Use.TRAFFIC))) {
            return false;
        }
        return (target.group("ports") == null || port.isIn(target.group("ports")))
                && (target.group("protocol") == null || target.group("protocol").equals(port.protocol()))
                && (target.group("device") == null || senders.arriveOn(target.group("device"), allows));
    }

    private static boolean isFrom(Matcher source, Port port, Senders senders, boolean allows) {
        return (source.group(1) == null || senders.matches(source.group(1), allows))
                && (source.group(2) == null || source.group(2).equals(port.protocol()));
    }

    /** A new rule comes last, unless an earlier one would refuse the connection first. */
    @Override
    public List<List<String>> commands(ClusterPorts ports, Senders senders) {
        UfwRules refusals = new UfwRules(rules, true);
        boolean isRefused = ports.all().stream().anyMatch(port -> refusals.access(port, senders) != Access.OPEN);
        return Stream.of("tcp", "udp")
                .map(protocol -> (isRefused ? "ufw prepend" : "ufw") + " allow proto " + protocol + " from "
                        + senders.network() + " to any port " + ports.list(protocol, ":"))
                .map(command -> List.of(command.split(" ", -1)))
                .toList();
    }
}
