package org.corelink.job.page;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.corelink.job.list.JobCells;
import org.corelink.job.list.JobList;
import org.corelink.shared.JsonFields;

/**
 * The live updates of the Jobs page, in the envelope that {@code live.js} expects. An update has the cells that changed, and a hash of
 * everything else. A page whose hash differs fetches its rows again, because only the server searches and sorts.
 */
public final class JobFeed {
    private final String boot;
    private Map<String, List<String>> cells = Map.of();
    private int layout;
    private long revision;

    /** @param boot identifies this run of the server */
    public JobFeed(String boot) {
        this.boot = boot;
    }

    /** Moves on to this list, and returns the update that leads there. Rows that are gone have no cells. */
    public synchronized byte[] advance(JobList list) {
        Map<String, List<String>> next = new HashMap<>();
        list.entries()
                .forEach(entry ->
                        next.put(entry.id(), JobCells.of(entry, list.time()).pageTexts()));
        Map<String, List<String>> changed = new HashMap<>(next);
        cells.forEach((id, before) -> {
            if (!changed.remove(id, before)) {
                changed.putIfAbsent(id, List.of());
            }
        });
        cells = next;
        layout = layout(list);
        return encode(revision++, changed);
    }

    /** Everything, unless the page already has the newest revision. */
    public synchronized byte[] since(String known) {
        return Long.toString(revision).equals(known) ? encode(revision, Map.of()) : encode(0, cells);
    }

    private byte[] encode(long from, Map<String, List<String>> changed) {
        return JsonFields.document(json -> json.text("boot", boot)
                .number("from", from)
                .number("to", revision)
                .text("layout", layout)
                .object("cells", fields -> changed.forEach(fields::texts)));
    }

    /** A hash of what the page shows besides the cells. It leaves out the order, which may follow a start time that is a little off. */
    static int layout(JobList list) {
        // A sweep's times aren't cells, so its row is fetched once a minute.
        boolean hasRunningSweep = SweepRow.isAnyRunning(list.entries());
        return list.unlisted().hashCode()
                + (hasRunningSweep ? Long.hashCode(list.time().getEpochSecond() / 60) : 0)
                + list.entries().stream()
                        .mapToInt(entry -> Objects.hash(
                                entry.id(),
                                entry.stateText(),
                                entry.user(),
                                entry.name(),
                                entry.places(),
                                entry.end(),
                                entry.detail()))
                        .map(hash -> hash * Integer.rotateLeft(hash, Short.SIZE))
                        .sum();
    }
}
