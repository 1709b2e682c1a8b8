package org.corelink.job.local;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.corelink.job.Exit;
import org.corelink.job.WorkerActivity;
import org.corelink.job.queue.Moment;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.node.slurm.SlurmStatus;

/** A host's clocks and processes. */
final class SimulatedHost implements JobHost {
    Duration clockError = Duration.ZERO;

    private final Set<RunningProcess> alive = new HashSet<>();
    private Instant time = Instant.parse("2026-12-21T23:59:00Z");
    private Duration uptime = Duration.ofHours(1);
    private int boots;
    private long lastPid;

    Moment now() {
        return new Moment(time.plus(clockError), uptime);
    }

    void pass(Duration duration) {
        time = time.plus(duration);
        uptime = uptime.plus(duration);
    }

    void reboot() {
        boots++;
        alive.clear();
        uptime = Duration.ZERO;
        pass(Duration.ofSeconds(30));
    }

    RunningProcess spawn(long uid) {
        RunningProcess process = new RunningProcess(++lastPid, uid, uptime.toMillis() / 10);
        alive.add(process);
        return process;
    }

    void kill(RunningProcess process) {
        alive.remove(process);
    }

    @Override
    public String boot() {
        return "boot" + boots;
    }

    @Override
    public boolean isRunning(RunningProcess process) {
        return alive.contains(process);
    }

    @Override
    public ProcessWatch watch(RunningProcess process) {
        return new ProcessWatch() {
            @Override
            public Optional<Exit> poll(long seconds) {
                return isRunning(process)
                        ? Optional.empty()
                        : Optional.of(Exit.of(OptionalInt.of(0), "", false, seconds));
            }

            @Override
            public WorkerActivity activity(long seconds) {
                return WorkerActivity.UNKNOWN;
            }

            @Override
            public boolean isSuspended() {
                return false;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public String name(RunningProcess process) {
        return "python";
    }

    @Override
    public List<String> arguments(RunningProcess process) {
        return List.of();
    }

    @Override
    public String directory(RunningProcess process) {
        return "/";
    }

    @Override
    public Optional<ProcessContainer> container(RunningProcess process) {
        return Optional.empty();
    }

    @Override
    public CompletableFuture<Optional<SlurmStatus>> askSlurm(String job) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public CompletableFuture<Optional<Exit>> askEngine(ProcessContainer container) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public boolean mayBeShuttingDown() {
        return false;
    }

    @Override
    public void close() {}
}
