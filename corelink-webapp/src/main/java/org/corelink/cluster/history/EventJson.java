package org.corelink.cluster.history;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import org.corelink.cluster.health.DetailJson;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.gossip.NodeId;
import org.corelink.node.Detail;
import org.corelink.node.LegacyText;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;

/** An event as JSON. The API and the stored files differ only in the wording of {@code reason}. */
public final class EventJson {
    private static final System.Logger LOG = System.getLogger(EventJson.class.getName());

    private EventJson() {}

    /** Writes the fields of an event. Empty ones are left out. */
    public static void write(JsonFields json, ClusterEvent event) {
        write(json, event, event.news().reason());
    }

    /** Writes the line of a file. Earlier releases parse its reason after a downgrade, so it keeps their wording. */
    static void store(JsonFields json, ClusterEvent event) {
        write(json, event, event.news().storedText());
    }

    private static void write(JsonFields json, ClusterEvent event, String reason) {
        EventDetails news = event.news();
        json.number("id", event.number())
                .text("time", event.time())
                .text("kind", news.kind().word())
                .text("node", news.node().value())
                .text("host", news.host())
                .text("reason", reason)
                .text("evidence", news.kind() == EventKind.DOWN ? reason : "")
                .text("problem", news.problem())
                .number("count", news.count());
        if (!news.gpus().isEmpty()) {
            json.numbers("gpus", news.gpus());
        }
        if (!(news.detail() instanceof Detail.Text)) {
            DetailJson.write(json, news.detail(), news.errors());
        }
    }

    /**
     * Reads an event.
     *
     * @throws IllegalArgumentException if a field is missing or damaged
     */
    static ClusterEvent read(JsonObject line) {
        String word = line.requiredText("kind");
        EventKind kind = EventKind.ofWord(word)
                .orElseThrow(() -> new IllegalArgumentException("unknown kind of event: " + word));
        String reason = line.text("reason").orElse("");
        NodeId node = new NodeId(line.requiredText("node"));
        String host = line.text("host").orElse("");
        List<Integer> gpus =
                line.list("gpus", Long.class).stream().map(Long::intValue).toList();
        long count = line.requiredNumber("count");
        String problem = line.text("problem").orElse(formerProblem(kind, reason));
        EventDetails news = detail(line)
                .map(facts -> new EventDetails(kind, node, host, gpus, count, problem, facts.detail(), facts.errors()))
                .orElseGet(() -> new EventDetails(kind, node, host, gpus, count, reason, problem));
        return new ClusterEvent(line.requiredNumber("id"), time(line.requiredText("time")), news);
    }

    /** Empty if the line has no details, or ones that this release can't read. Its reason applies then. */
    private static Optional<LegacyText.Facts> detail(JsonObject line) {
        try {
            return line.fields().containsKey("details")
                    ? Optional.of(new LegacyText.Facts(DetailJson.readDetail(line), DetailJson.readErrors(line)))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't read the details of a stored event", e);
            return Optional.empty();
        }
    }

    /** CoreLink 0.02.0 does not store the key of the problem. */
    private static String formerProblem(EventKind kind, String reason) {
        return kind == EventKind.GPU_HOT && LegacyText.isThrottling(reason)
                ? ProblemKind.THROTTLED.key()
                : kind.problem();
    }

    /** A time of ISO 8601. */
    public static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("no time: " + text, e);
        }
    }
}
