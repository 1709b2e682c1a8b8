package org.corelink.feature.alert.rule;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.feature.alert.notify.Notification;
import org.corelink.feature.alert.notify.Notification.Source;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.gossip.NodeId;

/** The largest messages: an outage of 254 nodes with 8 GPUs each. */
public final class Outage {
    public static final Source SOURCE = new Source("lab", "ws1", "https://ws1.lab.example:8443/");
    private static final Instant BEGIN = Instant.parse("2026-12-20T12:00:00Z");
    private static final int NODES = 254;

    private Outage() {}

    /** All GPUs have failed, and as many other alerts have ended; the first alerts of that message, at most so many. */
    public static Notification message(int most) {
        Map<NodeId, NodeView> views = new HashMap<>();
        for (int node = 0; node < NODES; node++) {
            views.put(id(node), Views.node(name(node), 97, 98, 99, 97, 98, 99, 97, 98));
        }
        List<Alert> alerts = Stream.of(Phase.ACTIVE, Phase.OVER)
                .flatMap(phase -> alerts(phase).stream())
                .limit(most)
                .toList();
        return Notification.of(alerts, SOURCE, views, ZoneOffset.UTC);
    }

    private static List<Alert> alerts(Phase phase) {
        return IntStream.range(0, NODES)
                .boxed()
                .flatMap(node -> IntStream.range(0, 8).mapToObj(gpu -> alert(node, gpu, phase)))
                .toList();
    }

    /** Messages that are hard to shorten: one long alert, and many letters that take several bytes. */
    public static Stream<Notification> hostile() {
        return Stream.of("x", "\"", "\\", "é", "日", "😀", "*", "@", "<", " ").map(letter -> {
            Alert alert = new Alert(
                    new AlertSubject("a", id(0), 0),
                    letter.repeat(5_000),
                    letter.repeat(50_000),
                    BEGIN,
                    Phase.ACTIVE,
                    Duration.ZERO,
                    null);
            Alert end = new Alert(alert.subject(), alert.host(), alert.text(), BEGIN, Phase.OVER, Duration.ZERO, null);
            return Notification.of(List.of(alert, end, alert.past()), SOURCE, Map.of(), ZoneOffset.UTC);
        });
    }

    private static NodeId id(int node) {
        return new NodeId("%016x".formatted(node));
    }

    private static String name(int node) {
        return "gpu-node-%03d".formatted(node);
    }

    private static Alert alert(int node, int gpu, Phase phase) {
        String text = "GPU " + gpu + " has fallen off the bus";
        return new Alert(
                new AlertSubject("gpu-lost", id(node), gpu), name(node), text, BEGIN, phase, Duration.ZERO, null);
    }
}
