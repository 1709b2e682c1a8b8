package org.corelink.ui.page.node;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemText;
import org.corelink.node.Detail;
import org.corelink.shared.Impure;
import org.corelink.ui.page.ReaderZone;

/**
 * A problem of a node or its GPUs, as its page shows it.
 *
 * @param before the last values and processes of the GPU; empty if unknown
 * @param zone of the reader
 */
@Impure
public record ProblemLine(Problem problem, String before, ZoneId zone) {
    /** The line of a problem on the page with these GPUs. */
    static ProblemLine of(Problem problem, List<GpuSheet> gpus, ZoneId zone) {
        String before = gpus.stream()
                .filter(gpu -> Objects.equals(gpu.index(), problem.gpu()))
                .map(GpuSheet::before)
                .findFirst()
                .orElse("");
        return new ProblemLine(problem, before, zone);
    }

    /** What happened. */
    public String text() {
        return describe().summary();
    }

    /** The evidence and the likely cause; empty if unknown. */
    public String details() {
        return describe().cause();
    }

    private ProblemText describe() {
        return problem.describe().in(zone, Instant.now());
    }

    /** Whether it's still going on, so that it has a duration. */
    public boolean isOngoing() {
        return !problem.isPast() && problem.since() != null;
    }

    /** Whether it happened at a moment that its text doesn't name. */
    public boolean isMoment() {
        return problem.isPast() && problem.since() != null && !(problem.detail() instanceof Detail.Outage);
    }

    /** When it began, in the reader's zone; empty if unknown. */
    public String since() {
        return ReaderZone.localise(isoTime(), zone, Instant.now());
    }

    /** The same for programs; empty if unknown. */
    public String isoTime() {
        Instant since = problem.since();
        return since == null ? "" : Quantity.time(since);
    }

    /** For how long it has existed; empty if unknown. */
    public String age() {
        Instant since = problem.since();
        return since == null ? "" : Quantity.age(Instant.now().getEpochSecond() - since.getEpochSecond());
    }
}
