package org.corelink.job.command;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import org.corelink.auth.access.Role;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.job.Exit;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.NodeJobs;
import org.corelink.job.QueueEngine;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.Replicas;
import org.corelink.job.cluster.SweepIndex;
import org.corelink.job.cluster.TestReplicas;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.ui.terminal.Caller;
import org.jspecify.annotations.Nullable;

/** A model of what users do to their sweeps on three nodes. It knows the truth about each attempt, and what ws1 would know of it. */
final class SweepHistory {
    static final String USER = "anna";

    private static final List<NodeView> NODES =
            List.of(Views.self(Views.node("ws1", 0)), Views.node("ws2", 0), Views.node("ws3", 0));
    private static final int STEPS = 90;
    private static final int LINE_BYTES = 10;

    final List<Attempt> attempts = new ArrayList<>();

    private final Random random;
    private final boolean isHomeShared;
    private final boolean hasOutput;
    private final boolean hasOldNode;
    private final Map<NodeView, Long> numbers = new HashMap<>();
    private final Map<String, Long> logSizes = new HashMap<>();
    private final Map<String, Integer> rounds = new HashMap<>();
    private final StringBuilder notes = new StringBuilder();
    private Instant clock = Instant.parse("2027-01-01T00:00:00Z");

    /** One job. Those with the same {@code grid} and {@code place} repeat each other. */
    static final class Attempt {
        NodeView node = NODES.getFirst();
        long number;
        String user = USER;
        String grid = "";
        int place;
        String sweep = "";
        String line = "";
        String log = "";

        /** What it ran with, and what its client has stored. */
        String settings = "";

        String storedSettings = "";
        String rerunOf = "";
        String rerunAs = "";
        Instant submitted = Instant.EPOCH;

        @Nullable
        Instant start;

        @Nullable
        JobResult result;

        /** The offsets of the lines that it has written. */
        final List<Long> lines = new ArrayList<>();

        String id() {
            return node.name() + "/" + number;
        }

        boolean isQueued() {
            return start == null && result == null;
        }

        boolean hasSucceeded() {
            return result != null && result.state() == JobState.FINISHED;
        }
    }

    /** The sweep under test has the ID p1. The same user has another, and so has a colleague with the same ID. */
    SweepHistory(long seed) {
        random = new Random(seed * 7_919);
        isHomeShared = random.nextBoolean();
        hasOutput = random.nextBoolean();
        hasOldNode = random.nextInt(3) == 0;
        submit(USER, "p1");
        submit(USER, "p2");
        submit("ben", "p1");
        for (int step = 0; step < STEPS; step++) {
            clock = clock.plusSeconds(60);
            act(attempts.get(random.nextInt(attempts.size())));
        }
    }

    private void submit(String user, String grid) {
        for (int place = 0; place < 6; place++) {
            Attempt job = new Attempt();
            job.user = user;
            job.grid = grid;
            job.place = place;
            job.sweep = grid;
            job.settings = "batch=" + (place < 3 ? 256 : 512) + " seed=" + place % 3;
            job.storedSettings = job.settings;
            job.line = "train.py " + job.settings;
            job.log = hasOutput ? "/" + user + "/" + grid + "-" + place + ".log" : "";
            add(job, true, false);
        }
    }

    private void add(Attempt job, boolean isNoted, boolean hasChanges) {
        clock = clock.plusMillis(1);
        job.node = NODES.get(random.nextInt(NODES.size()));
        job.number = numbers.merge(job.node, 1L, Long::sum);
        job.submitted = clock;
        job.log = hasOutput ? job.log : "/" + job.id() + ".log";
        attempts.add(job);
        String start = clock.getEpochSecond() + "\t" + job.id() + "\t";
        if (isNoted && job.user.equals(USER)) {
            notes.append(start + "/project\t" + job.storedSettings + "\t" + job.line + "\n"
                    + (hasChanges ? start + "rerun\n" : ""));
        }
    }

    private void act(Attempt job) {
        int choice = random.nextInt(100);
        if (choice < 3) {
            clock = clock.plus(Duration.ofDays(1 + random.nextInt(4)));
        } else if (job.isQueued() && choice < 70) {
            start(job);
        } else if (job.isQueued()) {
            job.result = JobResult.unknown(clock, clock).because(JobResult.Cause.CANCELLED, JobState.STOPPED);
            if (choice < 85) {
                rerun(job, false);
            }
        } else if (job.result == null) {
            write(job);
            job.result =
                    JobResult.of(Exit.of(OptionalInt.of(choice < 50 ? 0 : 1 << Byte.SIZE), "", false, 0), clock, clock);
        } else if (isKept(job) && (job.rerunAs.isEmpty() || choice < 20)) {
            rerun(job, random.nextBoolean());
        }
    }

    private void start(Attempt job) {
        job.start = clock;
        if (job.user.equals(USER) && (job.node.self() || (isHomeShared && !isOld(job.node)))) {
            notes.append("log\t" + clock.getEpochSecond() + "\t" + job.id() + "\t"
                    + logSizes.getOrDefault(file(job), 0L) + "\thome\t" + job.log + "\n");
        }
        if (random.nextBoolean()) {
            write(job);
        }
    }

    /** An old node leaves no trace of its logs, so it has its own. */
    String file(Attempt job) {
        return (isHomeShared && !isOld(job.node) ? "" : job.node.name()) + job.log;
    }

    private void write(Attempt job) {
        job.lines.add(logSizes.merge(file(job), (long) LINE_BYTES, Long::sum) - LINE_BYTES);
    }

    private boolean isOld(NodeView node) {
        return hasOldNode && node.equals(NODES.getLast());
    }

    /** The original's node makes it. Its note reaches ws1 if the command was typed there, or through the home directory. */
    private void rerun(Attempt original, boolean isChanged) {
        String change = isChanged ? "--batch " + (1 + random.nextInt(64)) : "";
        Attempt job = new Attempt();
        job.user = original.user;
        job.grid = original.grid;
        job.place = original.place;
        job.sweep =
                SweepIndex.rerunId(original.sweep, rounds.merge(original.user + original.sweep, 1, Integer::sum) - 1);
        job.line = (original.line + " " + change).strip();
        job.log = original.log;
        job.settings = original.settings + (isChanged ? " +" + change : "");
        job.storedSettings = original.storedSettings + (isChanged && !isOld(original.node) ? " +" + change : "");
        job.rerunOf = original.id();
        boolean isCurrent = !isOld(original.node);
        add(job, isHomeShared || original.node.self() || (isCurrent && random.nextBoolean()), isCurrent);
        original.rerunAs = job.id();
    }

    /** Whether ws1 still has its record. */
    boolean isKept(Attempt job) {
        Duration kept = job.node.self() ? JobPeriod.ALL.length() : Replicas.KEPT;
        return job.result == null || job.result.noticed().isAfter(clock.minus(kept));
    }

    boolean hasOldNode() {
        return hasOldNode;
    }

    /** For a command on ws1. */
    JobLookup lookup(String user) {
        JobTracker tracker = new JobTracker();
        NodeJobs own = new NodeJobs();
        tracker.replicas().useOwn(NODES.getFirst().id(), "ws1", own);
        ClusterView view = Views.view(1, NODES.toArray(NodeView[]::new));
        for (Attempt job : attempts.stream().filter(this::isKept).toList()) {
            if (job.node.self()) {
                own.put(record(job));
            } else {
                TestReplicas.restore(tracker, new JobPart(job.node.id(), job.node.name(), record(job), clock));
            }
        }
        TestReplicas.publish(tracker, clock);
        SlurmListing noSlurm = new SlurmListing(QueueEngine.BUILTIN, () -> {
            throw new AssertionError("This node has no Slurm.");
        });
        Caller caller = new Caller(1_000, user, Set.of(Role.VIEWER), false, Optional.empty());
        return new JobLookup(tracker, view, caller, clock, SlurmLookup.live(noSlurm, tracker, view))
                .withSubmissions(user.equals(USER) ? notes.toString() : "\n");
    }

    private static JobRecord record(Attempt job) {
        return new JobRecord(
                job.number,
                JobLabels.of(JobLabels.Starter.DETACHED, job.user, "train.py", "", 1)
                        .with(new JobLabels.Stored("", true, job.rerunOf, job.rerunAs, job.sweep)),
                job.submitted,
                job.start,
                job.start == null ? List.of() : List.of(JobRecord.GpuUse.unused(0)),
                JobRecord.Processes.NONE,
                job.result,
                JobSummary.UNKNOWN,
                job.node.self()
                        ? new JobRecord.JobCommand(job.line, "/project", job.log, "/job", "", "")
                                .withSettings(job.storedSettings)
                        : null);
    }
}
