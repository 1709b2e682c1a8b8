package org.corelink.ui.table;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.corelink.cluster.Column;
import org.corelink.cluster.GpuStatus;
import org.corelink.gossip.MemberState;
import org.corelink.node.NodeStatus;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * The data of a table. Its JSON is that of {@code /api/v1/rows.json} with a few more fields, which only the local endpoint sends. Missing
 * values are unknown.
 *
 * @param totals of the whole cluster
 * @param rows the selected rows, in order
 * @param total the number of all rows
 */
public record Listing(Totals totals, List<ListedRow> rows, long total) {
    /** The local endpoint's {@code api} command returns a listing for this path. */
    public static final String PATH = "/listing";

    public Listing {
        rows = List.copyOf(rows);
    }

    /**
     * The whole cluster in numbers.
     *
     * @param byState the number of nodes by the API's word for their state
     * @param sleeping how many of the nodes that have left are sleeping
     * @param gpus the number of GPUs on live nodes
     * @param freeGpus null if unknown
     * @param nodesWithAlerts null if unknown
     * @param limits keys of the conditions that limit this node's view
     */
    public record Totals(
            long nodes,
            SequencedMap<String, Long> byState,
            long sleeping,
            long gpus,
            @Nullable Long freeGpus,
            @Nullable Long nodesWithAlerts,
            List<String> limits) {
        public Map<NodeStatus, Long> byStatus() {
            Map<NodeStatus, Long> counts = new EnumMap<>(NodeStatus.class);
            byState.forEach((word, count) -> counts.merge(status(word), count, Long::sum));
            counts.merge(NodeStatus.SHUT_DOWN, -sleeping, Long::sum);
            counts.put(NodeStatus.SLEEPING, sleeping);
            return counts;
        }
    }

    /** An alert of a row's GPU, or of its whole node. */
    public record RowAlert(String text, boolean isCritical) {}

    /**
     * A GPU, a node without GPUs, or the summary of a node.
     *
     * @param node the node's id
     * @param values texts and numbers by column key or by one of the constants here; numbers in the unit of the search
     */
    public record ListedRow(String node, Map<String, Object> values, List<RowAlert> alerts) {
        /** The word of a {@link GpuStatus}. */
        public static final String GPU_STATUS = "gpuStatus";

        /** The names of the GPU's programs, without their users. */
        public static final String JOB = "job";

        /** The names and IDs of the GPU's jobs, which a terminal shows in the place of {@link #JOB}. */
        public static final String JOB_TITLE = "jobTitle";

        /** Runtime, idle time and time left, which a terminal shows in the place of the runtime. */
        public static final String TIMES = "times";

        /** The same in a row that a terminal shows. */
        static final String SHOWN_TIMES = "shownTimes";

        /** Present if the GPU's job has no process on it yet. */
        public static final String STARTING = "starting";

        /** Why a GPU without a job isn't free. */
        public static final String REASON = "reason";

        /** Who has reserved the GPU and until when, for people. */
        public static final String RESERVATION = "reservation";

        /** Who has reserved the GPU for later, and from when. Only a terminal shows it. */
        public static final String PLAN = "plan";

        /** In a node's summary, a character for each GPU. */
        static final String TILES = "tiles";

        public ListedRow {
            values = Map.copyOf(values);
            alerts = List.copyOf(alerts);
        }

        /** The row as a person sees it. */
        ListedRow withJobTitle() {
            Map<String, Object> shown = new HashMap<>(values);
            Optional.ofNullable(text(JOB_TITLE)).ifPresent(title -> shown.put(JOB, title));
            Optional.ofNullable(text(TIMES)).ifPresent(times -> shown.put(SHOWN_TIMES, times));
            if (values.containsKey(STARTING)) {
                shown.remove(RESERVATION);
                shown.put(GPU_STATUS, GpuStatus.BUSY.word());
            }
            Optional.ofNullable(text(PLAN))
                    .ifPresent(plan -> shown.merge(RESERVATION, plan, (current, later) -> current + ", " + later));
            return new ListedRow(node, shown, alerts);
        }

        /** The text of a column; null if it is unknown. */
        public @Nullable String text(Column column) {
            return text(column.key());
        }

        @Nullable
        String text(String key) {
            return values.get(key) instanceof String text ? text : null;
        }

        /** The number in a column; null if it is unknown. */
        @Nullable
        Double number(Column column) {
            return values.get(column.key()) instanceof Number number ? number.doubleValue() : null;
        }

        /** The API's word for the node's state; empty if it is unknown. */
        String state() {
            return words(Column.STATE).getFirst();
        }

        NodeStatus status() {
            return words(Column.STATE).contains(EnumWords.of(NodeStatus.SLEEPING))
                    ? NodeStatus.SLEEPING
                    : Listing.status(state());
        }

        /** Whether the values are current. */
        boolean isLive() {
            return state().equals(EnumWords.of(MemberState.ONLINE))
                    || state().equals(EnumWords.of(MemberState.SUSPECT));
        }

        /** Empty for a row without a GPU, and if the server didn't send it. */
        Optional<GpuStatus> gpuStatus() {
            return Optional.ofNullable(text(GPU_STATUS)).map(GpuStatus::parse);
        }

        /** The API's word for the worst problem; empty if there is none. */
        String trouble() {
            return words(Column.TROUBLE).getFirst();
        }

        /** The API separates the enum values of a column with commas. */
        private List<String> words(Column column) {
            String words = text(column);
            return words == null ? List.of("") : List.of(words.split(", ", -1));
        }

        boolean hasQueue() {
            Double jobs = number(Column.QUEUED);
            return jobs != null && jobs > 0;
        }

        boolean hasGpu() {
            return values.containsKey(Column.GPU.key()) || values.containsKey(TILES);
        }
    }

    private static NodeStatus status(String state) {
        return Arrays.stream(MemberState.values())
                .filter(known -> EnumWords.of(known).equals(state))
                .findFirst()
                .map(NodeStatus::of)
                .orElse(NodeStatus.UNREACHABLE);
    }

    /**
     * Parses a response.
     *
     * @throws IllegalArgumentException if it isn't a listing
     */
    public static Listing of(JsonObject response) {
        return new Listing(
                totals(response.object("cluster")),
                response.list("rows", JsonObject.class).stream()
                        .map(Listing::row)
                        .toList(),
                number(response, "total"));
    }

    private static ListedRow row(JsonObject row) {
        Map<String, Object> values = new HashMap<>(row.fields());
        values.keySet().removeAll(List.of("id", "alerts"));
        return new ListedRow(
                row.requiredText("id"),
                values,
                row.list("alerts", JsonObject.class).stream()
                        .map(alert -> new RowAlert(
                                alert.requiredText("text"),
                                Boolean.TRUE.equals(alert.fields().get("critical"))))
                        .toList());
    }

    private static Totals totals(JsonObject cluster) {
        JsonObject states = cluster.object("nodesByState");
        SequencedMap<String, Long> byState = new LinkedHashMap<>();
        states.fields().keySet().forEach(state -> byState.put(state, number(states, state)));
        return new Totals(
                number(cluster, "nodeCount"),
                byState,
                number(cluster, "sleepingNodeCount"),
                number(cluster, "gpuCount"),
                cluster.number("freeGpuCount").orElse(null),
                cluster.number("nodesWithAlerts").orElse(null),
                cluster.list("limits", String.class));
    }

    private static long number(JsonObject object, String name) {
        return object.number(name).orElse(0L);
    }

    /** What {@link #of} parses. */
    public String toJson() {
        return JsonFields.toText(json -> json.number("total", total)
                .object(
                        "cluster",
                        cluster -> cluster.number("nodeCount", totals.nodes)
                                .object("nodesByState", states -> totals.byState.forEach(states::number))
                                .number("sleepingNodeCount", totals.sleeping)
                                .number("gpuCount", totals.gpus)
                                .number("freeGpuCount", totals.freeGpus)
                                .number("nodesWithAlerts", totals.nodesWithAlerts)
                                .texts("limits", totals.limits))
                .objects("rows", rows, Listing::write));
    }

    private static void write(JsonFields json, ListedRow row) {
        json.text("id", row.node());
        row.values().forEach((key, value) -> {
            if (value instanceof Number number) {
                json.number(key, (Double) number.doubleValue());
            } else {
                json.requiredText(key, value.toString());
            }
        });
        json.objects(
                "alerts",
                row.alerts(),
                (fields, alert) -> fields.text("text", alert.text()).flag("critical", alert.isCritical()));
    }
}
