package org.corelink.host.machine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.host.machine.ClusterPorts.Port;
import org.corelink.node.usage.ServedModel.Access;

/**
 * A chain that filters incoming IPv4 packets, from {@code nft list ruleset}. A packet has to pass each such chain.
 *
 * @param table its family and name
 * @param chains the lines of each chain in that table
 */
record NftRules(String table, String entry, Map<String, List<String>> chains) implements Firewall {
    private static final Pattern TABLE = Pattern.compile("table (\\w++ [\\w.-]++) \\{.*+");
    private static final Pattern CHAIN = Pattern.compile("chain ([\\w.-]++) \\{");
    private static final Pattern INPUT = Pattern.compile("type filter hook input .*+");
    private static final Pattern IGNORED = Pattern.compile("comment \"[^\"]*+\"|counter(?: packets \\d++ bytes \\d++)?"
            + "|\\blog(?: (?:prefix \"[^\"]*+\"|level \\w++|flags \\w++))*+");
    private static final Pattern VERDICT =
            Pattern.compile("(.*?) ?\\b(?:(accept|drop|return)|reject(?: with .*+)?|(jump|goto) (\\S++))");
    private static final Pattern CONDITION = Pattern.compile("\\b((?:tcp|udp|th) dport|ip saddr|iif(?:name)?|ct state"
            + "|meta l4proto|ip protocol|meta nfproto) (!= )?(\\{[^{}]*+\\}|[^\\s@{v]\\S*+)");
    private static final Pattern OTHER_TRAFFIC = Pattern.compile("\\b(?:ip6|icmp|icmpv6|igmp) |ct status dnat");

    /** The table in which iptables, and so ufw, keeps its rules. */
    private static final String IPTABLES = "ip filter";

    private static final String FIREWALLD = "inet firewalld";

    /** The kernel's limit for jumps. */
    private static final int MAX_DEPTH = 16;

    private enum Match {
        YES,
        MAYBE,
        NO
    }

    static List<NftRules> read(String ruleset, boolean isUfwActive) {
        List<NftRules> found = new ArrayList<>();
        Map<String, List<String>> chains = new HashMap<>();
        String table = "";
        String chain = "";
        // A long set continues on the next line.
        for (String line : ruleset.replaceAll(",\\h*+\\n\\s*+", ", ")
                .lines()
                .map(String::strip)
                .toList()) {
            Matcher newTable = TABLE.matcher(line);
            Matcher newChain = CHAIN.matcher(line);
            if (newTable.matches()) {
                table = newTable.group(1);
                chains = new HashMap<>();
            } else if (newChain.matches()) {
                chain = newChain.group(1);
            } else if (line.equals("}")) {
                chain = "";
            } else {
                chains.computeIfAbsent(chain, _ -> new ArrayList<>()).add(line);
            }
            boolean isRead = table.matches("(?:ip|inet) .*+") && !(isUfwActive && table.equals(IPTABLES));
            if (isRead && INPUT.matcher(line).matches()) {
                found.add(new NftRules(table, chain, chains));
            }
        }
        return found;
    }

    @Override
    public String name() {
        return switch (table) {
            case IPTABLES -> "iptables";
            case FIREWALLD -> "firewalld";
            default -> "nftables";
        };
    }

    @Override
    public Access access(Port port, Senders senders) {
        Walk walk = new Walk(port, senders);
        boolean dropsRest = lines(entry).stream().anyMatch(line -> line.contains("policy drop;"));
        if (walk.accepts(entry, 0).orElse(!dropsRest)) {
            return Access.OPEN;
        }
        return walk.mayAccept ? Access.UNKNOWN : Access.CLOSED;
    }

    private List<String> lines(String chain) {
        return chains.getOrDefault(chain, List.of());
    }

    /** The way of one packet through the chains. */
    private final class Walk {
        private final Port port;
        private final Senders senders;

        /** Whether it has passed a rule that may have accepted it. */
        private boolean mayAccept;

        Walk(Port port, Senders senders) {
            this.port = port;
            this.senders = senders;
        }

        /** Empty if the packet returns from the chain. */
        Optional<Boolean> accepts(String chain, int depth) {
            for (String line : depth < MAX_DEPTH ? lines(chain) : List.<String>of()) {
                String text = IGNORED.matcher(line).replaceAll("").strip();
                Matcher rule = VERDICT.matcher(text);
                if (!rule.matches()) {
                    mayAccept |= text.contains(" vmap ") && !text.matches("ct state vmap (?!.*\\bnew\\b).*+");
                    continue;
                }
                String verdict = Objects.requireNonNullElse(rule.group(2), "drop");
                boolean isJump = rule.group(3) != null;
                boolean refuses = !isJump && verdict.equals("drop");
                Match match = match(rule.group(1), !refuses);
                if (match == Match.MAYBE) {
                    mayAccept |= isJump ? accepts(rule.group(4), depth + 1).orElse(false) : !refuses;
                } else if (match == Match.YES && isJump) {
                    Optional<Boolean> result = accepts(rule.group(4), depth + 1);
                    if (result.isPresent() || rule.group(3).equals("goto")) {
                        return result;
                    }
                } else if (match == Match.YES) {
                    return verdict.equals("return") ? Optional.empty() : Optional.of(!refuses);
                }
            }
            return Optional.empty();
        }

        private Match match(String conditions, boolean isAllowing) {
            String rest = CONDITION.matcher(conditions).replaceAll("").strip();
            if (OTHER_TRAFFIC.matcher(rest).find()) {
                return Match.NO;
            }
            Match result = rest.isEmpty() ? Match.YES : Match.MAYBE;
            for (MatchResult condition : CONDITION.matcher(conditions).results().toList()) {
                boolean isNegated = condition.group(2) != null;
                try {
                    if (holds(condition.group(1), condition.group(3), isAllowing != isNegated) == isNegated) {
                        return Match.NO;
                    }
                } catch (IllegalArgumentException _) {
                    // Such as a range of addresses that isn't a subnet.
                    result = Match.MAYBE;
                }
            }
            return result;
        }

        private boolean holds(String key, String value, boolean isAllowing) {
            List<String> values = List.of(value.replaceAll("[{}\" ]", "").split(",", -1));
            return switch (key) {
                case "ip saddr" -> values.stream().anyMatch(range -> senders.matches(range, isAllowing));
                case "iif", "iifname" -> values.stream().anyMatch(name -> senders.arriveOn(name, isAllowing));
                case "ct state" -> values.contains("new");
                case "meta nfproto" -> values.contains("ipv4");
                case "meta l4proto", "ip protocol" -> values.contains(port.protocol());
                default -> (key.startsWith("th") || key.startsWith(port.protocol())) && port.isIn(value);
            };
        }
    }

    @Override
    public List<List<String>> commands(ClusterPorts ports, Senders senders) {
        List<List<String>> commands = new ArrayList<>();
        // With the first two, the file still loads if the chain comes from somewhere else.
        StringBuilder script = new StringBuilder("add table %1$s; add chain %1$s %2$s".formatted(table, entry));
        for (String protocol : List.of("tcp", "udp")) {
            String list = ports.list(protocol, table.equals(IPTABLES) ? ":" : "-");
            if (table.equals(IPTABLES)) {
                commands.add(words("iptables -I %s -s %s -p %s -m multiport --dports %s -j ACCEPT"
                        .formatted(entry, senders.network(), protocol, list)));
            } else if (table.equals(FIREWALLD)) {
                Stream.of(list.split(",", -1))
                        .map(port ->
                                "--add-rich-rule=rule family=ipv4 source address=%s port port=%s protocol=%s accept"
                                        .formatted(senders.network(), port, protocol))
                        .forEach(rule -> commands.add(List.of("firewall-cmd", rule)));
            } else {
                script.append("; insert rule %s %s ip saddr %s %s dport { %s } accept"
                        .formatted(table, entry, senders.network(), protocol, list));
            }
        }
        commands.add(
                switch (table) {
                    case IPTABLES -> words("netfilter-persistent save");
                    case FIREWALLD -> words("firewall-cmd --runtime-to-permanent");
                    default ->
                        List.of("sh", "-c", "printf \"\\n" + script + "\\n\" | tee -a /etc/nftables.conf | nft -f -");
                });
        return commands;
    }

    private static List<String> words(String command) {
        return List.of(command.split(" ", -1));
    }
}
