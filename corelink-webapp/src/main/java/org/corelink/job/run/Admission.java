package org.corelink.job.run;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.corelink.auth.access.Role;
import org.corelink.cluster.NodeView;
import org.corelink.job.local.RunRequest;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.reservation.ReservationService.Accounts;
import org.corelink.job.slurm.SlurmNode;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;
import org.corelink.ui.terminal.TerminalTime;

/** What the queue checks before it takes a job, whether that is detached or not. All calls can block. */
@Impure
record Admission(RunMessages messages, Accounts accounts) {
    private static final Duration POLL = Duration.ofMillis(20);

    /** A driver can take a minute to wake its GPUs. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    static void awaitStart(BooleanSupplier isStarted) throws InterruptedException, CommandException {
        if (!await(START_TIMEOUT, isStarted)) {
            throw new CommandException(
                    CommandException.UNAVAILABLE,
                    "CoreLink hasn't been able to read this node's GPUs. Check them with nvidia-smi.");
        }
    }

    /** Returns whether the condition came true in time. */
    static boolean await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            Thread.sleep(POLL);
        }
        return true;
    }

    /** Refuses what this node can't give. A command that was already queued keeps its position during maintenance. */
    void check(RunQuestion question, RunRequest job, GpuSearch search, boolean hasWaited)
            throws CommandException, InterruptedException {
        NodeView node = messages.self();
        Optional<String> drained = node.maintenance(Instant.now())
                .filter(_ -> !hasWaited
                        && !question.waitsForMaintenance()
                        && !node.state().gpus().isEmpty())
                .map(maintenance ->
                        maintenance.describe(node.name(), new TerminalTime(Instant.now(), question.zone())::format)
                                + " It takes no new jobs.");
        Optional<String> reason = drained.or(() -> messages.impossibility(question, search));
        if (reason.isPresent()) {
            throw new CommandException(
                    drained.isPresent() ? CommandException.NONE_FREE : CommandException.TOO_MANY,
                    (reason.get() + " " + (mayView(job) ? messages.others(question, search) : "")).strip());
        }
    }

    void warnOfSlurm(LocalConnection connection) throws IOException {
        Optional<String> warning = SlurmNode.warning(messages.self(), "job");
        if (warning.isPresent()) {
            connection.send(QueueProtocol.line("say " + warning.get()));
        }
    }

    /** See {@link RunMessages#details}. */
    List<String> details(RunQuestion question, RunRequest job, GpuSearch search) throws InterruptedException {
        return messages.details(question, search, mayView(job));
    }

    /** Without future reservations, there is nobody to name, and the user's roles aren't looked up. */
    boolean showsReservers(RunRequest job) throws InterruptedException {
        return !messages.book().plans().isEmpty() && mayView(job);
    }

    boolean mayView(RunRequest job) throws InterruptedException {
        return job.process().uid() == 0 || accounts.rolesOf(job.user()).contains(Role.VIEWER);
    }
}
