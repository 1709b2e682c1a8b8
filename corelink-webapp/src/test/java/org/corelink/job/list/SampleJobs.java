package org.corelink.job.list;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.corelink.gossip.NodeId;
import org.corelink.job.list.JobEntry.Metrics;
import org.corelink.job.list.JobEntry.Place;
import org.corelink.job.list.JobEntry.QueueSlot;
import org.corelink.job.list.JobEntry.State;

/** Job lists for tests. */
public final class SampleJobs {
    public static final Instant NOW = Instant.parse("2026-12-21T12:00:00Z");

    private SampleJobs() {}

    /** A job on GPUs 0 to 3 and 6 of ws1 that started 4 h 12 min ago. */
    public static JobEntry job(State state, String user, String name, int utilization, String detail) {
        return new JobEntry(
                user + name,
                state,
                user,
                false,
                name,
                "run?user=" + user,
                List.of(new Place(new NodeId("ws1"), "ws1", List.of(0, 1, 2, 3, 6))),
                5,
                NOW.minusSeconds(252 * 60),
                state.isActive() ? null : NOW.minusSeconds(600),
                state.isActive() ? new Metrics(utilization, 40L << 30, 3.5, null) : Metrics.NONE,
                detail,
                null,
                JobEntry.Facts.NONE,
                null);
    }

    /** A job in each group. */
    public static JobList mixed() {
        List<Place> ws2 = List.of(new Place(new NodeId("ws2"), "ws2", List.of()));
        List<Place> gpu = List.of(new Place(new NodeId("ws2"), "ws2", List.of(1)));
        return new JobList(
                NOW,
                List.of(
                        job(State.STALLED, "anna", "pretrain.py", 100, "Likely cause: GPU lost (ws1, GPU 3)."),
                        job(State.RUNNING, "ben", "Train model.py", 25, ""),
                        new JobEntry(
                                "q",
                                State.QUEUED,
                                "annabel",
                                false,
                                "sweep.py",
                                "",
                                ws2,
                                2,
                                NOW.minusSeconds(300),
                                null,
                                Metrics.NONE,
                                "",
                                new QueueSlot(1, 3),
                                JobEntry.Facts.NONE,
                                null),
                        new JobEntry(
                                "r",
                                State.RESERVED,
                                "ben",
                                false,
                                "",
                                "",
                                gpu,
                                1,
                                null,
                                NOW.plusSeconds(6 * 3_600),
                                Metrics.NONE,
                                "",
                                null,
                                JobEntry.Facts.NONE,
                                null),
                        job(State.FAILED, "anna", "eval.py", 0, "Result: exit code 1.")),
                List.of(),
                JobPeriod.HOUR);
    }

    public static JobList many(int count, int utilization) {
        return new JobList(
                NOW,
                IntStream.range(0, count)
                        .mapToObj(i -> job(State.RUNNING, "user" + i, "train.py", i == 0 ? utilization : 90, ""))
                        .toList(),
                List.of(),
                JobPeriod.HOUR);
    }
}
