package org.corelink.ui.page.dashboard;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.Row;
import org.corelink.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A program on several GPUs that stands still because of one of them. A feature finds it, and lists of GPUs show it.
 *
 * @param page address of its page
 * @param node of the GPU that may stop it
 * @param gpu index of that GPU; null if the whole node may stop it
 * @param place the same for people: {@code "ws5 GPU 3"}
 * @param evidence what is wrong there
 * @param rows keys of the rows of the GPUs that wait, see {@link Row#key}
 */
public record StalledProgram(
        String user,
        String program,
        String page,
        Instant since,
        NodeId node,
        @Nullable Integer gpu,
        String place,
        String evidence,
        Set<String> rows) {
    /** Finds such programs. A part of the console, if a feature provides it. */
    @FunctionalInterface
    public interface Source {
        List<StalledProgram> now();
    }

    public StalledProgram {
        rows = Set.copyOf(rows);
    }

    /** For a page, which shows it in the reader's time zone. */
    public String sinceText() {
        return Quantity.time(since);
    }

    boolean isStoppedBy(Row row) {
        return row.node().id().equals(node)
                && (gpu == null || (row.gpu() != null && row.gpu().index() == gpu));
    }

    /** Whether GPUs of this node wait. */
    boolean isOn(String id) {
        return rows.stream().anyMatch(row -> row.startsWith(id + "/"));
    }
}
