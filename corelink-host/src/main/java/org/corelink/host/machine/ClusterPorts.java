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
public record ClusterPorts(int https, int gossip, int invite, int ca, boolean hasJoined) {
    public enum Use {
        WEB("the web UI"),
        TRAFFIC("cluster traffic"),
        JOINING("joining"),
        RENEWAL("renewals");

        private final String text;

        Use(String text) {
            this.text = text;
        }
    }

    /** {@code protocol} is {@code tcp} or {@code udp}. */
    public record Port(String protocol, int number, Use use) {
        private static final Pattern RANGE = Pattern.compile("\\b(\\d{1,5})(?:[-:](\\d{1,5}))?\\b");

        /** Whether a list such as {@code 22, 47100-47101} or {@code 22,47100:47101} has it. */
        boolean isIn(String list) {
            return RANGE.matcher(list).results().anyMatch(range -> {
                int first = Integer.parseInt(range.group(1));
                int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
                return number >= first && number <= last;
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
                        new Port("tcp", ca, Use.RENEWAL))
                .filter(port -> port.number > 0)
                .toList();
    }

    List<Port> needed() {
        return all().stream()
                .filter(port -> !hasJoined || port.use == Use.WEB || port.use == Use.TRAFFIC)
                .toList();
    }

    /** For example {@code 443,47102,47103}. */
    String list(String protocol) {
        return all().stream()
                .filter(port -> port.protocol.equals(protocol))
                .map(port -> Integer.toString(port.number))
                .collect(Collectors.joining(","));
    }

    /** For example {@code TCP 443 (the web UI), UDP 47100 and 47101 (cluster traffic)}. */
    static String describe(List<Port> ports) {
        return ports.stream()
                .collect(Collectors.groupingBy(Port::use, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> same.getFirst().protocol.toUpperCase(Locale.ROOT) + " "
                        + same.stream().map(port -> Integer.toString(port.number)).collect(Collectors.joining(" and "))
                        + " (" + same.getFirst().use.text + ")")
                .collect(Collectors.joining(", "));
    }
}
