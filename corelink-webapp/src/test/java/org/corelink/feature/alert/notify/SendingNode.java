package org.corelink.feature.alert.notify;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.feature.alert.ProblemExamples;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.feature.alert.rule.Outage;
import org.corelink.gossip.NodeId;
import org.corelink.node.alert.AlertCopy;
import org.corelink.node.alert.AlertRecord;

/** The node that sends notifications about the {@link ProblemExamples} to one Slack channel, in virtual time. */
final class SendingNode {
    static final Channel SLACK =
            new Channel(Channel.Type.SLACK, List.of("https://hooks.slack.com/services/test"), Map.of());

    private static final AlertSettings SETTINGS =
            new AlertSettings("lab", BuiltInRules.ALL, Set.of(), null, List.of(SLACK));
    private static final List<NodeView> HEALTHY = List.of(Views.self(Views.node("ws1", 50)), Views.node("ws2", 50));

    /** What the channel has accepted. */
    final List<Notification> sent = new ArrayList<>();

    boolean channelWorks = true;

    private final AlertDispatcher dispatcher;
    private ClusterView view = ClusterView.EMPTY;
    private Instant now;

    /** @param file the content of its alert-records file */
    SendingNode(String file, Instant start) {
        dispatcher = new AlertDispatcher(RecordFile.parse(file));
        now = start;
    }

    /** The kinds that have a rule. */
    static List<ProblemKind> kinds() {
        return List.of(ProblemKind.values()).stream()
                .filter(kind -> kind.delays().alert() != null)
                .toList();
    }

    /** Lets the problem begin, and last until its notification is due. */
    void show(ProblemKind kind) {
        tick(ProblemExamples.FIRST, Map.of());
        Duration delay = Objects.requireNonNull(kind.delays().alert());
        run(ProblemExamples.of(kind), ProblemExamples.compared(kind), delay.plusMinutes(1));
    }

    /** Ends the problem, and waits until that is certain. */
    void resolve() {
        run(ProblemExamples.FIRST, Map.of(), Duration.ofMinutes(15));
    }

    private void run(NodeView node, Map<NodeId, List<Problem>> compared, Duration duration) {
        NodeView heard = Views.heardAt(node, moment().nanos());
        for (Instant end = now.plus(duration); now.isBefore(end); ) {
            tick(heard, compared);
        }
    }

    private void tick(NodeView node, Map<NodeId, List<Problem>> compared) {
        now = now.plusSeconds(ProblemExamples.STEP);
        List<NodeView> nodes = new ArrayList<>(HEALTHY);
        nodes.add(node);
        view = Views.withOthers(view, nodes, now).compared(compared, now);
        AlertCopy copy = new AlertCopy(1, ProblemExamples.BEGIN);
        for (Outbox.Delivery delivery :
                dispatcher.look(view, copy, SETTINGS, moment()).deliveries()) {
            if (channelWorks) {
                sent.add(Notification.of(delivery.alerts(), Outage.SOURCE, view.byId(), ZoneOffset.UTC));
            }
            dispatcher.onResult(delivery, channelWorks ? Response.accepted("") : Response.failed(""), moment());
        }
    }

    private Moment moment() {
        return new Moment(now, Duration.between(ProblemExamples.BEGIN, now).toNanos());
    }

    Instant now() {
        return now;
    }

    /** The alerts of all accepted notifications. */
    List<Alert> alerts() {
        return sent.stream()
                .flatMap(notification -> notification.blocks().stream())
                .flatMap(block -> block.alerts().stream())
                .toList();
    }

    /** The content of its alert-records file. */
    String file() {
        return RecordFile.format(dispatcher.content());
    }

    /** The records in its payload, in hexadecimal. */
    String payload() {
        List<AlertRecord> records = dispatcher.records().toPublish(moment());
        ByteBuffer bytes = ByteBuffer.allocate(records.size() * AlertRecord.BYTES);
        records.forEach(record -> record.write(bytes));
        return HexFormat.of().formatHex(bytes.array());
    }

    /** Receives the {@link #payload} of another node. */
    void receive(String payload) {
        ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(payload));
        while (bytes.hasRemaining()) {
            dispatcher.records().merge(List.of(AlertRecord.read(bytes)), moment().nanos());
        }
    }
}
