package org.corelink.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * What went wrong in a job, beyond its exit status.
 *
 * @param failure null unless its log names a cause
 * @param crash the first of its GPU programs that crashed; null for none
 * @param conflicts they stay when they're over
 * @param waiting null unless it is queued on a node of 0.03.2 or later
 * @param leftover null unless its command has exited, and an idle process keeps its GPUs
 */
public record JobFindings(
        @Nullable FailureCause failure,
        @Nullable Crash crash,
        List<Conflict> conflicts,
        @Nullable WaitReason waiting,
        @Nullable Leftover leftover) {
    public static final JobFindings NONE = new JobFindings(null, null, List.of(), null, null);

    /** A record must fit into one packet. */
    private static final int MAX_CONFLICTS = 4;

    public JobFindings {
        conflicts = conflicts.stream().limit(MAX_CONFLICTS).toList();
    }

    public record Leftover(String program, Instant idleSince) {
        public Leftover {
            program = PrintableText.clean(program, JobLabels.MAX_NAME);
        }

        public String describe() {
            return "Its command has exited, but " + program
                    + " is still in the background, and keeps its GPUs without using them.";
        }
    }

    public record Crash(String program, ExitReason reason) {
        public Crash {
            program = PrintableText.clean(program, JobLabels.MAX_NAME);
        }

        /** {@code "train.py exited with 3"}. */
        public String describe() {
            return reason instanceof ExitReason.Code(int code)
                    ? program + " exited with " + code
                    : program + " crashed (" + JobResult.describe(reason) + ")";
        }
    }

    /**
     * A GPU that was used by another job than the one that {@code corelink run} gave it to.
     *
     * @param isIntruder whether this job wasn't given it. Otherwise, it was
     * @param otherUser of the other job; empty for none
     */
    public record Conflict(int gpu, boolean isIntruder, String otherUser) {
        public Conflict {
            otherUser = PrintableText.clean(otherUser, JobLabels.MAX_NAME);
        }

        /** As a sentence about the job. */
        public String describe() {
            return isIntruder
                    ? "It used GPU " + gpu + ", which it wasn't given"
                            + (otherUser.isEmpty() ? "." : " and which a job of " + otherUser + " had.")
                    : "Another job of " + otherUser + " used GPU " + gpu + ", which was given to this one.";
        }

        public String advice() {
            return isIntruder
                    ? "Use only the GPUs that CoreLink assigns to a job, and don't set CUDA_VISIBLE_DEVICES in its"
                            + " script."
                    : "Sharing a GPU can slow the job down, or make it run out of GPU memory.";
        }

        public String explain() {
            return describe() + " " + advice();
        }

        /** For the job's log. */
        public String warning() {
            return "Warning about this job: " + explain();
        }
    }

    /** What follows a result in a sentence: {@code " (disk full)"}, {@code ", but train.py exited with 3"} or nothing. */
    public static String afterResult(Optional<FailureCause> failure, Optional<Crash> crash) {
        return failure.map(cause -> " (" + cause.describe() + ")").orElse("")
                + crash.map(each -> ", but " + each.describe()).orElse("");
    }

    /** {@code "7 out of GPU memory, 2 missing module"}: the most frequent first. */
    public static String countCauses(Stream<String> causes) {
        return causes
                .collect(Collectors.groupingBy(cause -> cause, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(cause -> cause.getValue() + " " + cause.getKey())
                .collect(Collectors.joining(", "));
    }

    public JobFindings with(@Nullable FailureCause other) {
        return new JobFindings(other, crash, conflicts, waiting, leftover);
    }

    public JobFindings withLeftover(@Nullable Leftover other) {
        return new JobFindings(failure, crash, conflicts, waiting, other);
    }

    /** The first crash stays. */
    public JobFindings with(Crash other) {
        return crash == null ? new JobFindings(failure, other, conflicts, waiting, leftover) : this;
    }

    /** Each GPU has one conflict, which keeps the first user that it names. */
    public JobFindings with(Conflict other) {
        List<Conflict> all = new ArrayList<>(conflicts);
        all.replaceAll(each -> each.gpu == other.gpu && each.otherUser.isEmpty() ? other : each);
        if (all.stream().noneMatch(each -> each.gpu == other.gpu)) {
            all.add(other);
        }
        return new JobFindings(failure, crash, all, waiting, leftover);
    }
}
