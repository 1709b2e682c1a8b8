package org.corelink.job.local;

import static org.corelink.node.usage.ExitReason.Signal.SIGKILL;

import java.util.List;
import java.util.Optional;
import org.corelink.job.Exit;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.node.launcher.Launcher.Kind;

/**
 * The result of a job on one node. It is the launcher's exit status. The workers only tell a failure from a stop where that status is
 * ambiguous.
 */
final class LauncherResult {
    /** A worker that exits this much later than its launcher has outlived it, rather than been stopped by it. */
    static final long EXIT_SECONDS = 10;

    /** Exits are polled, and a launcher may not wait for the workers it has killed. */
    private static final long POLL_SECONDS = 2;

    private static final int SIGINT = 2;
    private static final int SIGTERM = 15;

    private LauncherResult() {}

    /** {@code workers} are those of the last restart, without the launcher itself. */
    static Exit of(Kind kind, Exit launcher, List<Exit> workers) {
        long end = launcher.uptimeSeconds();
        List<Exit> recent = workers.stream()
                .filter(worker -> worker.uptimeSeconds() >= end - JobResult.REACTION.toSeconds()
                        && worker.uptimeSeconds() <= end + POLL_SECONDS)
                .toList();
        if (kind == Kind.RAY_WORKER && !launcher.isKernelReport()) {
            return Exit.unknown(end);
        }
        // A script that leaves its work in the background says nothing about how that ends.
        List<Exit> later = workers.stream()
                .filter(worker -> worker.uptimeSeconds() > end + EXIT_SECONDS)
                .toList();
        if (launcher.state() == JobState.FINISHED && kind != Kind.RAY && !later.isEmpty()) {
            return later.stream().filter(Exit::isFailure).findFirst().orElse(later.getLast());
        }
        // A shell reports the OOM killer's signal as exit code 137.
        Optional<Exit> reported = recent.stream().filter(Exit::isKernelReport).findFirst();
        if (reported.isPresent() && (launcher.reason() == null || launcher.isCode(Exit.SIGNAL_OFFSET + SIGKILL))) {
            return new Exit(JobState.FAILED, reported.get().reason(), end);
        }
        if (launcher.reason() == null) {
            return launcher;
        }
        // Ray's signal handler exits with the number of the signal.
        if (kind == Kind.RAY && launcher.isCode(SIGTERM)) {
            return launcher.as(JobState.STOPPED);
        }
        if (kind != Kind.RANKS) {
            return launcher;
        }
        // Launchers send SIGKILL only after a gentler signal. If a rank got it first, somebody else killed that rank,
        // and the job failed.
        long firstExit = recent.stream().mapToLong(Exit::uptimeSeconds).min().orElse(end);
        if (launcher.isFailure()
                && recent.stream().anyMatch(rank -> rank.isSignal(SIGKILL) && rank.uptimeSeconds() == firstExit)) {
            return launcher;
        }
        // Once all ranks have been stopped, it doesn't matter how slowly or badly the launcher shuts down.
        boolean areAllStopped = !workers.isEmpty()
                && workers.stream().allMatch(rank -> rank.state() == JobState.STOPPED && rank.uptimeSeconds() <= end);
        return areAllStopped && launcher.isFailure() && !launcher.isKernelReport()
                ? launcher.as(JobState.STOPPED)
                : ofRanks(launcher, recent);
    }

    private static Exit ofRanks(Exit launcher, List<Exit> ranks) {
        boolean hasFailedRank =
                ranks.stream().anyMatch(rank -> rank.isFailure() && rank.uptimeSeconds() <= launcher.uptimeSeconds());
        // When a rank fails, Lightning's rank 0 kills all ranks, including itself.
        if (launcher.isSignal(SIGKILL) && hasFailedRank) {
            return launcher.as(JobState.FAILED);
        }
        // torchrun, Accelerate and Lightning pass a signal on to their ranks, and then exit with code 1.
        boolean wasStopped = ranks.stream()
                .anyMatch(rank -> rank.isSignal(SIGINT) || (rank.state() == JobState.STOPPED && !hasFailedRank));
        return launcher.isCode(1) && wasStopped ? launcher.as(JobState.STOPPED) : launcher;
    }
}
