package org.corelink.cluster.history;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.corelink.shared.EnumWords;

/** What kind of thing has happened. */
public enum EventKind {
    /** A node was heard for the first time, or again after it was forgotten. */
    JOINED,
    /** It reported its end. */
    LEFT,
    /** Signs of life are missing. */
    SUSPECT("suspect"),
    /** It is confirmed as down; the reason is the evidence. */
    DOWN("down"),
    /** No heartbeat for the stale time, without confirmation by other nodes. */
    STALE("down"),
    /** It is alive after it was suspect, down or stale. */
    RETURNED,
    /** It runs anew. */
    RESTARTED,
    /** Gossip has removed it after 60 s of silence, or an administrator from the console. */
    REMOVED,
    /** It has another name than before. */
    RENAMED,
    /** Another node has the same name. */
    NAME_CONFLICT("conflict"),
    /** From now on it is known by the sealed format. */
    VERIFIED,
    /** This node has objected to being held for silent. */
    REFUTED,
    /** Something limits how well this node can determine the state of the cluster. */
    LIMITED,
    /** It does so no longer. */
    UNLIMITED,
    /** A node uses a different key. */
    KEY_ROTATED,
    /** GPUs have stopped to work. */
    GPU_LOST("gpu-lost"),
    /** They work again. */
    GPU_BACK("gpu-lost"),
    /** The driver has reported an error (XID) of a GPU. */
    GPU_ERROR("xid"),
    /** A GPU has been hot or throttled for a minute. */
    GPU_HOT("heat"),
    /** It is neither any more. */
    GPU_COOL("heat"),
    /** A node's clock is far from NTP time. */
    CLOCK_OFF("clock"),
    /** It is near again. */
    CLOCK_RIGHT("clock"),
    /** A program that ran for minutes on GPUs has failed. */
    RUN_FAILED,
    /** Another problem of a node or GPU has begun. */
    PROBLEM,
    PROBLEM_OVER,
    /** Datagrams came that changed nothing, for a reason that needs a look. */
    DATAGRAMS_REJECTED;

    /** A console reads a thousand stored events when it starts. */
    private static final Map<String, EventKind> BY_WORD =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(EventKind::word, Function.identity()));

    private final String problem;

    EventKind() {
        this("");
    }

    EventKind(String problem) {
        this.problem = problem;
    }

    /** The kind for the begin of a problem with this key. */
    static EventKind startOf(String problem) {
        return switch (problem) {
            case "gpu-lost" -> GPU_LOST;
            case "xid" -> GPU_ERROR;
            case "heat", "throttled" -> GPU_HOT;
            case "clock" -> CLOCK_OFF;
            default -> PROBLEM;
        };
    }

    static EventKind endOf(String problem) {
        return switch (startOf(problem)) {
            case GPU_LOST -> GPU_BACK;
            case GPU_HOT -> GPU_COOL;
            case CLOCK_OFF -> CLOCK_RIGHT;
            default -> PROBLEM_OVER;
        };
    }

    /** Key of the problem that such an event is about, if the event does not name it; empty for none. */
    public String problem() {
        return problem;
    }

    /** Whether it ends a problem. */
    public boolean isEnd() {
        return this == GPU_BACK || this == GPU_COOL || this == CLOCK_RIGHT || this == PROBLEM_OVER || this == RETURNED;
    }

    /** The kind of that word; empty if there is none. */
    public static Optional<EventKind> ofWord(String word) {
        return Optional.ofNullable(BY_WORD.get(word));
    }

    /** Its word in interfaces and URLs, for example {@code "gpu-lost"}. */
    public String word() {
        return EnumWords.of(this);
    }
}
