package org.corelink.feature.alert.notify;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.gossip.NodeId;
import org.corelink.shared.PrintableText;

/**
 * A message in words.
 *
 * @param title of one line: {@code "[lab] ws7: GPU 3 lost"}
 * @param blocks what it reports
 * @param shown most blocks of a state in the text
 * @param source where it comes from
 */
public record Notification(String title, List<Block> blocks, int shown, Source source) {
    private static final int MOST_SHOWN = 20;
    private static final int LONGEST_TITLE = 200;
    private static final int LONGEST_LINE = 500;
    private static final int MAX_DETAIL = 800;

    /** Names of hosts that need no escapes in an address. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    public Notification {
        title = shortened(title, LONGEST_TITLE);
        blocks = List.copyOf(blocks);
    }

    /**
     * The console that sends.
     *
     * @param cluster name of the cluster
     * @param console name of the node
     * @param address of the console, ending with a slash
     */
    public record Source(String cluster, String console, String address) {
        String page(Alert alert) {
            NodeId node = alert.subject().node();
            boolean isNamed = PLAIN.matcher(alert.host()).matches();
            return address + (node == null ? "alerts" : "nodes/" + (isNamed ? alert.host() : node));
        }
    }

    /**
     * The alerts of one rule and node.
     *
     * @param headline what happened; empty if the title says all
     * @param details the lines below it
     */
    record Block(Phase phase, String headline, List<String> details, List<Alert> alerts) {
        Block {
            details = List.copyOf(details);
            alerts = List.copyOf(alerts);
        }

        private Stream<String> lines(boolean withHeadline) {
            return withHeadline && !headline.isEmpty()
                    ? Stream.concat(Stream.of(headline), details.stream().map(line -> "  " + line))
                    : details.stream();
        }
    }

    /** A message about alerts; {@code nodes} have the last readings. */
    public static Notification of(List<Alert> alerts, Source source, Map<NodeId, NodeView> nodes, ZoneId zone) {
        Map<List<Object>, List<Alert>> groups = alerts.stream()
                .collect(Collectors.groupingBy(
                        alert -> List.of(
                                alert.phase(),
                                alert.subject().rule(),
                                String.valueOf(alert.subject().node())),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<Block> blocks = groups.values().stream()
                .map(group -> block(group, source, nodes, zone))
                .sorted(Comparator.comparing(Block::phase))
                .toList();
        return new Notification("[" + source.cluster() + "] " + title(blocks), blocks, MOST_SHOWN, source);
    }

    private static Block block(List<Alert> group, Source source, Map<NodeId, NodeView> nodes, ZoneId zone) {
        Alert first = group.getFirst();
        NodeId node = first.subject().node();
        AlertText text = new AlertText(group, node == null ? null : nodes.get(node), zone);
        Stream<String> details = text.details().stream().map(line -> shortened(line, MAX_DETAIL));
        Stream<String> link =
                first.phase() == Phase.ACTIVE && node != null ? Stream.of(source.page(first)) : Stream.empty();
        return new Block(
                first.phase(),
                shortened(text.headline(), LONGEST_LINE),
                Stream.concat(details, link).toList(),
                group);
    }

    public static Notification test(Source source) {
        Block text = new Block(
                Phase.ACTIVE, "", List.of("This channel is set up correctly.", source.address() + "alerts"), List.of());
        return new Notification("[" + source.cluster() + "] Test notification", List.of(text), 1, source);
    }

    /**
     * A message to a user.
     *
     * @param page address of the page about it, relative to that of the console
     */
    public static Notification personal(String title, String text, String page, Source source) {
        Block block = new Block(Phase.ACTIVE, "", List.of(text, source.address() + page), List.of());
        return new Notification("[" + source.cluster() + "] " + title, List.of(block), 1, source);
    }

    /** The lines below the title. They don't repeat it. */
    public String text() {
        return text(blocks.size() != 1 || !title.endsWith(blocks.getFirst().headline()));
    }

    /** The text for receivers that may ignore the title. */
    String standaloneText() {
        return text(true);
    }

    private String text(boolean withHeadlines) {
        List<String> lines = new ArrayList<>();
        for (Phase phase : Phase.values()) {
            List<Block> all =
                    blocks.stream().filter(block -> block.phase() == phase).toList();
            all.stream()
                    .limit(shown)
                    .flatMap(block -> block.lines(withHeadlines))
                    .forEach(lines::add);
            int more = all.stream()
                    .skip(shown)
                    .mapToInt(block -> block.alerts().size())
                    .sum();
            if (more > 0) {
                lines.add((phase == Phase.ACTIVE ? "and " : AlertText.prefix(phase)) + more + " more");
            }
        }
        boolean hasAlerts = blocks.isEmpty()
                || blocks.stream().anyMatch(block -> !block.alerts().isEmpty());
        lines.add("Sent by CoreLink on " + source.console()
                + (hasAlerts ? ". All alerts: " + source.address() + "alerts" : "."));
        return String.join("\n", lines);
    }

    /** The message with as many blocks as a channel accepts; the text says how many alerts it leaves out. */
    Notification fitting(Predicate<Notification> accepted) {
        return IntStream.iterate(shown, most -> most >= 0, most -> most - 1)
                .mapToObj(most -> new Notification(title, blocks, most, source))
                .filter(accepted)
                .findFirst()
                .orElseGet(() -> new Notification(title, List.of(), 0, source));
    }

    /** Whether it reports only ends. */
    boolean isOver() {
        return blocks.stream().noneMatch(block -> block.phase() == Phase.ACTIVE);
    }

    private static String title(List<Block> blocks) {
        List<Alert> all =
                blocks.stream().flatMap(block -> block.alerts().stream()).toList();
        String over =
                blocks.stream().anyMatch(block -> block.phase() == Phase.ACTIVE) ? "" : AlertText.prefix(Phase.OVER);
        if (blocks.size() == 1) {
            return blocks.getFirst().headline();
        }
        List<String> hosts = all.stream()
                .map(Alert::host)
                .filter(host -> !host.isEmpty())
                .distinct()
                .toList();
        int more = hosts.size() - 3;
        long resolved =
                all.stream().filter(alert -> alert.phase() != Phase.ACTIVE).count();
        long active = all.size() - resolved;
        String count = active > 0 && resolved > 0
                ? active + (active == 1 ? " new alert" : " new alerts") + " and " + resolved + " resolved"
                : all.size() + " alerts";
        return over
                + count
                + (hosts.isEmpty() ? "" : " on ")
                + hosts.stream().limit(3).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + (more == 1 ? " more node" : " more nodes") : "");
    }

    /** A line of at most that length. Texts come from other nodes. */
    private static String shortened(String line, int longest) {
        String clean = PrintableText.clean(line, longest + 1);
        return clean.length() <= longest ? clean : PrintableText.cut(clean, longest - 1) + "…";
    }
}
