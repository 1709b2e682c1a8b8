package org.corelink.host.machine;

import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ports that a node needs open, for {@code check}, {@code setup} and the manual.
 *
 * @param gossip the first of two UDP ports
 * @param hasJoined whether another node has the CA, so that this one takes no joins or renewals
 */
public record ClusterPorts(int https, int gossip, int invite, int ca, boolean hasJoined, boolean hasSlurm) {
    /** Where {@code srun} listens. It's above Linux's ephemeral ports, and each call takes about five. */
    public static final String SRUN_RANGE = "61001-62000";

    public ClusterPorts(int https, int gossip, int invite, int ca, boolean hasJoined) {
        this(https, gossip, invite, ca, hasJoined, false);
    }

    public enum Use {
        WEB("the web UI"),
        TRAFFIC("cluster traffic"),
        JOINING("joining"),
        RENEWAL("renewals"),
        SLURM("Slurm");

        private final String text;

        Use(String text) {
            this.text = text;
        }
    }

    /** {@code protocol} is {@code tcp} or {@code udp}. */
    public record Port(String protocol, int number, int last, Use use) {
        private static final Pattern RANGE = Pattern.compile("\\b(\\d{1,5})(?:[-:](\\d{1,5}))?\\b");

        Port(String protocol, int number, Use use) {
            this(protocol, number, number, use);
        }

        String format(String dash) {
            return number + (last == number ? "" : dash + last);
        }

        /** Whether a list such as {@code 22, 47100-47101} or {@code 22,47100:47101} has it. */
        boolean isIn(String list) {
            return RANGE.matcher(list).results().anyMatch(range -> {
                int first = Integer.parseInt(range.group(1));
                int end = range.group(2) == null ? first : Integer.parseInt(range.group(2));
                return number >= first && last <= end;
            });
        }
    }

    /** Advice opens all of them, because any node can become the CA node. */
    List<Port> all() {
        return Stream.of(
                        new Port("tcp", https, Use.WEB),
                        new Port("udp", gossip, Use.TRAFFIC),
                        new Port("udp", gossip + 1, Use.TRAFFIC),
                        new Port("tcp", invite, Use.JOINING),
                        new Port("tcp", ca, Use.RENEWAL),
                        new Port("tcp", 6_817, Use.SLURM),
                        new Port("tcp", 6_818, Use.SLURM),
                        new Port("tcp", 61_001, 62_000, Use.SLURM))
                .filter(port -> port.number > 0 && (hasSlurm || port.use != Use.SLURM))
                .toList();
    }

    List<Port> needed() {
        return all().stream()
                .filter(port -> !hasJoined || (port.use != Use.JOINING && port.use != Use.RENEWAL))
                .toList();
    }

    /** For example {@code 443,47102,47103}. {@code dash} is for a range. */
    String list(String protocol, String dash) {
        return all().stream()
                .filter(port -> port.protocol.equals(protocol))
                .map(port -> port.format(dash))
                .collect(Collectors.joining(","));
    }

    /** For example {@code TCP 443 (the web UI), UDP 47100 and 47101 (cluster traffic)}. */
    static String describe(List<Port> ports) {
        return ports.stream()
                .collect(Collectors.groupingBy(Port::use, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> same.getFirst().protocol.toUpperCase(Locale.ROOT) + " "
                        + same.stream().map(port -> port.format("-")).collect(Collectors.joining(" and "))
                        + " (" + same.getFirst().use.text + ")")
                .collect(Collectors.joining(", "));
    }
}
