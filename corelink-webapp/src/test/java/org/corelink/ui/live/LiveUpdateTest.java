package org.corelink.ui.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.cluster.Views.heardAt;
import static org.corelink.cluster.Views.limited;
import static org.corelink.cluster.Views.node;
import static org.corelink.cluster.Views.view;
import static org.corelink.cluster.Views.with;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Summary;
import org.corelink.cluster.ViewChange;
import org.corelink.cluster.Views;
import org.corelink.gossip.Condition;
import org.corelink.gossip.MemberState;
import org.corelink.node.NodeMetric;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LiveUpdateTest {
    private static final long NOW = 5_000_000_000L;
    private static final ListCells LIST = new ListCells();

    private static String json(ClusterView from, ClusterView to, Map<String, String> summary) {
        return new String(
                LiveUpdate.encode("b00t", LIST, ViewChange.between(from, to), summary, NOW, false),
                StandardCharsets.UTF_8);
    }

    @Test
    void onlyChangedCellsAreSent() {
        ClusterView before = view(811, heardAt(node("a", 10, 20), NOW), heardAt(node("b", 30), NOW));
        ClusterView after = view(812, heardAt(node("a", 10, 97), NOW - 400_000_000), heardAt(node("b", 30), NOW));
        assertThat(json(before, after, Map.of())).isEqualTo("""
            {"boot":"b00t","from":811,"to":812,"nodes":{"a":{"seen":0.4,"row":{"util":"10 97"},"gpus":{"1":{"util":["97%",97]}}}}}\
            """);
    }

    @Test
    void updateWithoutChangesShowsThatTheConnectionWorks() {
        ClusterView view = view(7, node("a", 10));
        assertThat(json(view, view, Map.of())).isEqualTo("{\"boot\":\"b00t\",\"from\":7,\"to\":7,\"nodes\":{}}");
    }

    @Test
    void summaryComesWithAllConditions() {
        ClusterView view = limited(view(7), Condition.ALONE);
        assertThat(json(view, view, Map.of("busy", "970")))
                .contains("\"sum\":{\"busy\":\"970\"},\"limits\":[\"alone\"]");
    }

    @Test
    void stateHasItsReasonAsHint() {
        NodeView online = node("a", 10);
        String json = json(view(1, online), view(2, with(online, MemberState.DOWN, "its port is closed")), Map.of());
        assertThat(json)
                .contains("\"is\":[\"down\",true]")
                .contains("\"state\":[\"offline – its port is closed\",null,\"its port is closed\"]");
    }

    @Test
    void nodeThatNeedsMoreAttentionHasItsSeverity() {
        NodeView online = node("a", 10);
        String json = json(view(1, online), view(2, with(online, MemberState.DOWN, "")), Map.of());
        assertThat(json).contains("\"severity\":");
        assertThat(json(view(1, online), view(2, node("a", 90)), Map.of())).doesNotContain("severity");
    }

    @Test
    void nodeThatJoinsTheEncryptedClusterHasItsAccess() {
        NodeView unencrypted = node("a", 10).withEncrypted(false);
        assertThat(json(view(1, unencrypted), view(2, unencrypted.withEncrypted(true)), Map.of()))
                .contains("\"access\":");
        assertThat(json(view(1, unencrypted), view(2, node("a", 90).withEncrypted(false)), Map.of()))
                .doesNotContain("access");
    }

    @Test
    void listOfNodesNeedsNoCellsOfGpus() {
        ViewChange change = ViewChange.between(view(1, node("a", 10, 20)), view(2, node("a", 10, 97)));
        String json = new String(LiveUpdate.encode("b00t", LIST, change, Map.of(), NOW, true), StandardCharsets.UTF_8);
        assertThat(json).contains("\"row\":{\"util\":\"10 97\"}").doesNotContain("gpus");
    }

    @Test
    void addedRowsAreListedInOrder() {
        String json = json(view(1, node("b", 10)), view(2, node("a"), node("b", 10, 20)), Map.of());
        assertThat(json).contains("\"rows\":{\"a\":[\"-\"],\"b\":[\"0\",\"1\"]}");
        ReceivedUpdate update = ReceivedUpdate.parse(json);
        assertThat(update.gpu("b", 0)).as("a GPU that is the same").isEmpty();
        assertThat(update.gpu("b", 1)).as("a new GPU").containsKeys("gpu", "model", "util");
        assertThat(Json.map(update.node("a").get("cells"))).as("a new node").containsKeys("node", "state");
    }

    /** A page that applies every update shows the same as one that loads everything. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void updatesAddUpToTheWholeView(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        ClusterView shown = ClusterView.EMPTY;
        Map<String, Object> page = new TreeMap<>();
        for (int revision = 1; revision <= 200; revision++) {
            ClusterView next = next(shown, revision, random);
            apply(json(shown, next, Summary.of(next)), page);
            Map<String, Object> loaded = new TreeMap<>();
            apply(json(ClusterView.EMPTY, next, Summary.of(next)), loaded);
            assertThat(page).as("revision " + revision).isEqualTo(loaded);
            shown = next;
        }
    }

    /** Some of six nodes with none to three GPUs; most stay as they are. */
    private static ClusterView next(ClusterView before, long revision, SplittableRandom random) {
        List<NodeView> nodes = new ArrayList<>();
        Map<String, NodeView> known = new TreeMap<>();
        before.nodes().forEach(node -> known.put(node.id().value(), node));
        for (String id : List.of("a", "b", "c", "d", "e", "f")) {
            NodeView same = known.get(id);
            if (same != null && random.nextInt(3) > 0) {
                nodes.add(same);
            } else if (random.nextInt(4) > 0) {
                Integer[] loads = random.ints(random.nextInt(4), 0, 4).boxed().toArray(Integer[]::new);
                NodeView node = node(id, loads);
                nodes.add(random.nextInt(5) > 0 ? node : with(node, MemberState.SUSPECT, "it does not answer"));
            }
        }
        return view(revision, nodes.toArray(NodeView[]::new));
    }

    private static void apply(String json, Map<String, Object> page) {
        Map<String, Object> update = Json.object(json);
        page.put("sum", update.get("sum"));
        if (update.containsKey("rows")) {
            page.put("rows", update.get("rows"));
            Map<String, Object> rows = Json.map(update.get("rows"));
            page.keySet().removeIf(key -> key.contains("/") && !isListed(key, rows));
        }
        Json.map(update.get("nodes")).forEach((id, change) -> {
            Map<String, Object> node = Json.map(change);
            if (node.containsKey("is")) {
                page.put(id + "/is", node.get("is"));
            }
            Json.map(node.get("cells")).forEach((column, cell) -> page.put(id + "/own/" + column, cell));
            Json.map(node.get("gpus"))
                    .forEach((gpu, cells) ->
                            Json.map(cells).forEach((column, cell) -> page.put(id + "/" + gpu + "/" + column, cell)));
        });
    }

    private static boolean isListed(String key, Map<String, Object> rows) {
        String[] parts = key.split("/", -1);
        return rows.containsKey(parts[0])
                && (parts[1].equals("is")
                        || parts[1].equals("own")
                        || Json.list(rows.get(parts[0])).contains(parts[1]));
    }

    private static NodeView withInstances(Integer... usedMiB) {
        NodeView node = node("a", 0);
        Gpu gpu = node.state().gpus().getFirst();
        GpuInventory card = gpu.inventory();
        List<MigPartition.Instance> instances = new ArrayList<>();
        for (Integer used : usedMiB) {
            instances.add(new MigPartition.Instance(instances.size(), 1, 0, null, used, 10_240));
        }
        GpuInventory divided = new GpuInventory(
                0,
                card.model(),
                card.identity(),
                card.memoryMiB(),
                card.powerLimits(),
                card.pcie(),
                new MigPartition(true, instances),
                null,
                null);
        return with(node, List.of(new Gpu(divided, gpu.reading(), gpu.condition())), null);
    }

    @Test
    void migInstancesHaveRowsOfTheirOwn() {
        assertThat(json(view(1, withInstances(20, 20)), view(2, withInstances(20, 5_120)), Map.of()))
                .contains("\"gpus\":{\"0.1\":{\"mem\":[\"5.0 / 10 GB\",50],\"user\":\"in use\"}}")
                .doesNotContain("outline");
        assertThat(json(view(1, withInstances(20)), view(2, withInstances(20, 20)), Map.of()))
                .contains("\"outline\":true");
    }

    @Test
    void rowLearnsThatItsGpuIsFreeAndThatJobsWait() {
        NodeView busy = node("a", 0);
        NodeView free = with(busy, List.of(busy.state().gpus().getFirst().withFree(true)), null);
        assertThat(json(view(1, busy), view(2, free), Map.of())).contains("\"status\":\"free\"");
        assertThat(json(view(1, free), view(2, busy), Map.of())).contains("\"status\":\"\"");
        NodeView queued = Views.saying(
                free, free.state().with(free.state().host().system().with(Map.of(NodeMetric.WAITING, 193.0))));
        assertThat(json(view(1, free), view(2, queued), Map.of()))
                .contains("\"row\":{\"queued\":\"193 queued\"}", "\"when\":\"a queued job may take it\"");
    }
}
