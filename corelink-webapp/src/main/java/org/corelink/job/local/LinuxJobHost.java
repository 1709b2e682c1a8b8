package org.corelink.job.local;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.job.Exit;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.linux.HostCounters;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.machine.KernelLog;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.node.slurm.SlurmJobs;
import org.corelink.node.slurm.SlurmStatus;
import org.corelink.node.syscall.ExitStatuses;
import org.corelink.node.syscall.ProcessEnd;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.ErrorText;

/** This host's kernel, Slurm and container engines. */
@Impure
final class LinuxJobHost implements JobHost {
    private static final System.Logger LOG = System.getLogger(LinuxJobHost.class.getName());
    private static final Pattern CONTAINER_STATE = Pattern.compile("exited ([0-9]{1,3}) (true|false)");

    private final Optional<KernelLog> kernel;
    private final SlurmJobs slurm = SlurmJobs.ofHost();
    private final TaskThread thread = new TaskThread("job-results");
    private boolean hasWatched;

    LinuxJobHost(Optional<KernelLog> kernel) {
        this.kernel = kernel;
    }

    @Override
    public String boot() {
        return HostCounters.OF_HOST.bootId();
    }

    @Override
    public ProcessWatch watch(RunningProcess process) {
        if (!hasWatched
                && !ExitStatuses.needNoEvents(HostCounters.OF_HOST.kernelRelease())
                && !ProcessEnd.hasExitEvents()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "CoreLink can't read exit codes on this kernel, so job results will be unknown. "
                            + ExitStatuses.ADVICE);
        }
        hasWatched = true;
        return new KernelWatch(process, kernel);
    }

    @Override
    public boolean isRunning(RunningProcess process) {
        return process.isThere();
    }

    @Override
    public String name(RunningProcess process) {
        return LinuxProcess.of(process.pid()).name();
    }

    @Override
    public List<String> arguments(RunningProcess process) {
        return LinuxProcess.of(process.pid()).arguments();
    }

    @Override
    public String directory(RunningProcess process) {
        return LinuxProcess.of(process.pid())
                .workingDirectory()
                .map(Path::toString)
                .orElse("");
    }

    @Override
    public Optional<ProcessContainer> container(RunningProcess process) {
        LinuxProcess source = LinuxProcess.of(process.pid());
        return ProcessContainer.of(source)
                .filter(_ ->
                        source.withAncestors().anyMatch(each -> each.status().isContainerInit()));
    }

    @Override
    public CompletableFuture<Optional<SlurmStatus>> askSlurm(String id) {
        return ask("Asking Slurm about job " + id, () -> slurm.describe(id));
    }

    @Override
    public CompletableFuture<Optional<Exit>> askEngine(ProcessContainer container) {
        return ask("Asking for the exit code of container " + container.id(), () -> {
            ProgramResult result = container.ask(
                    ChildProcess::run,
                    "inspect",
                    "--format",
                    "{{.State.Status}} {{.State.ExitCode}} {{.State.OOMKilled}}",
                    container.id());
            return Optional.of(CONTAINER_STATE.matcher(result.text().strip()))
                    .filter(Matcher::matches)
                    .map(state -> Exit.of(
                            OptionalInt.of(Integer.parseInt(state.group(1)) << Byte.SIZE),
                            "",
                            Boolean.parseBoolean(state.group(2)),
                            0));
        });
    }

    private <T> CompletableFuture<Optional<T>> ask(String what, Callable<Optional<T>> question) {
        CompletableFuture<Optional<T>> answer = new CompletableFuture<>();
        thread.run(what, () -> {
            try {
                answer.complete(question.call());
            } catch (Exception e) {
                if (!thread.isEnding()) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "{0} failed, so its result may be unknown: {1}",
                            what,
                            ErrorText.of(e));
                }
                answer.complete(Optional.empty());
            }
        });
        return answer;
    }

    @Override
    public boolean mayBeShuttingDown() {
        try {
            return SystemState.read() != SystemState.UP;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
