package org.corelink.feature.event;

import java.time.Instant;
import java.util.List;
import org.corelink.cluster.history.EventJson;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.cluster.history.JsonLines;
import org.corelink.gossip.NodeId;
import org.corelink.shared.JsonObject;

/**
 * Where a card was put, or what failed there.
 *
 * @param card its UUID
 * @param host name of the node
 * @param gpu index on the node
 * @param problem key of the problem; empty for a new place
 * @param text of the problem, in the stored form of events
 */
public record CardEvent(Instant time, String card, NodeId node, String host, int gpu, String problem, String text) {
    /** Whether it is about a new place. */
    public boolean isMove() {
        return problem.isEmpty();
    }

    /** What happened, without the GPU's number; empty for a new place. */
    public String describe() {
        return new EventDetails(EventKind.PROBLEM, node, host, List.of(gpu), 1, text, problem)
                .describe()
                .map(fault -> fault.forGpus(List.of()).summary())
                .orElse(text);
    }

    /** A host that was set up again has another id, and its name. */
    boolean isAtSamePlaceAs(CardEvent other) {
        return host.equals(other.host) && gpu == other.gpu;
    }

    byte[] toLine() {
        return JsonLines.line(json -> json.text("time", time)
                .text("card", card)
                .text("node", node.value())
                .text("host", host)
                .number("gpu", gpu)
                .requiredText("problem", problem)
                .requiredText("text", text));
    }

    static CardEvent read(JsonObject line) {
        return new CardEvent(
                EventJson.time(line.requiredText("time")),
                line.requiredText("card"),
                new NodeId(line.requiredText("node")),
                line.requiredText("host"),
                (int) line.requiredNumber("gpu"),
                line.requiredText("problem"),
                line.requiredText("text"));
    }
}
