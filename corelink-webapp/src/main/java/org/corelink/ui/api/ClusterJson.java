package org.corelink.ui.api;

import java.util.List;
import java.util.Map;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.ViewChange;
import org.corelink.cluster.history.EventJson;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;

/** The cluster and its events as JSON. */
public final class ClusterJson {
    private ClusterJson() {}

    public static byte[] cluster(Snapshot snapshot) {
        return JsonFields.document(json -> {
            head(json, snapshot);
            json.objects("nodes", snapshot.view().nodes(), (fields, node) -> NodeJson.write(fields, node, snapshot));
        });
    }

    static byte[] node(Snapshot snapshot, NodeView node) {
        return JsonFields.document(json -> {
            json.number("revision", snapshot.view().revision());
            NodeJson.write(json, node, snapshot);
        });
    }

    /**
     * A change of the view: nodes that are new or differ, in full, and the ids of those that were removed.
     *
     * @param snapshot of the newer view
     */
    public static byte[] delta(ViewChange change, Snapshot snapshot) {
        Map<NodeId, NodeView> after = change.to().byId();
        List<String> removed = change.from().nodes().stream()
                .map(NodeView::id)
                .filter(id -> !after.containsKey(id))
                .map(NodeId::value)
                .toList();
        return JsonFields.document(json -> {
            json.number("from", change.from().revision());
            head(json, snapshot);
            json.objects("nodes", change.nodes(), (fields, node) -> NodeJson.write(fields, node.after(), snapshot))
                    .texts("removed", removed);
        });
    }

    /** The events with a greater number than this one, the oldest first. */
    public static byte[] eventsAfter(Snapshot snapshot, long number) {
        return events(
                snapshot,
                snapshot.events().events().stream()
                        .filter(event -> event.number() > number)
                        .toList());
    }

    /** Without events: only the number of the newest one. */
    public static byte[] position(Snapshot snapshot, long number) {
        return events(snapshot, number, List.of());
    }

    static byte[] events(Snapshot snapshot, List<ClusterEvent> events) {
        return events(snapshot, snapshot.events().last(), events);
    }

    private static byte[] events(Snapshot snapshot, long last, List<ClusterEvent> events) {
        return JsonFields.document(json -> json.number("revision", last)
                .number("oldest", oldest(snapshot))
                .objects("events", events, EventJson::write));
    }

    private static Long oldest(Snapshot snapshot) {
        List<ClusterEvent> kept = snapshot.events().events();
        return kept.isEmpty() ? 0L : kept.getFirst().number();
    }

    private static void head(JsonFields json, Snapshot snapshot) {
        ClusterView view = snapshot.view();
        json.number("revision", view.revision())
                .object("cluster", fields -> summary(fields, snapshot))
                .text("self", view.self().map(node -> node.id().value()).orElse(null));
    }

    static void summary(JsonFields json, Snapshot snapshot) {
        ClusterView view = snapshot.view();
        json.text("boot", snapshot.release().boot())
                .text("version", snapshot.release().version())
                .texts(
                        "limits",
                        view.limits().stream()
                                .map(limit -> limit.replace('_', '-'))
                                .toList())
                .texts("missing", snapshot.missing().causes())
                .number("nodeCount", view.nodes().size())
                .object("nodesByState", fields -> {
                    for (MemberState state : MemberState.values()) {
                        fields.number(EnumWords.of(state), count(view, state));
                    }
                })
                .number(
                        "gpuCount",
                        view.nodes().stream()
                                .filter(Snapshot::isLive)
                                .mapToInt(node -> node.state().gpus().size())
                                .sum());
    }

    static long count(ClusterView view, MemberState state) {
        return view.nodes().stream().filter(node -> node.membership() == state).count();
    }
}
