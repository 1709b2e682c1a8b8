package org.corelink.job.queue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.corelink.job.local.RunRequest;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.source.DeviceNodes;
import org.corelink.node.linux.HostCounters;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.node.syscall.ProcessEnd;
import org.corelink.shared.Impure;

/**
 * Finds what a program has left running when its first process has ended.
 *
 * <p>All its children inherit the variable {@link RunRequest#VARIABLE}, also those in a session of their own whose parent has ended: nothing else that the
 * kernel keeps about them leads back to the program, except a control group, which only systemd could give each program. A container lacks the variable, and is known by having only the
 * program's GPUs. Nothing else keeps them.
 */
@Impure
final class HostPrograms implements Programs {

    /** They inherit the variable from a shell with GPUs, outlive it, and use none. */
    private static final Set<String> AGENTS = Set.of(
            "ssh-agent", "gpg-agent", "scdaemon", "keyboxd", "dirmngr", "dbus-daemon", "dbus-launch", "dconf-service");

    private final ProcessTable table;
    private final DeviceNodes devices;
    private final Runnable onFound;
    private final Set<RunningProcess> watched = ConcurrentHashMap.newKeySet();

    /**
     * Looks under {@code root}, which is {@code /} outside tests.
     *
     * @param onFound called after each search, and when a watched process exits
     */
    HostPrograms(Path root, Runnable onFound) {
        this.table = ProcessTable.under(root);
        this.devices = new DeviceNodes(root);
        this.onFound = onFound;
    }

    @Override
    public String boot() {
        return new HostCounters(table.proc()).bootId();
    }

    @Override
    public boolean isRunning(RunningProcess process) {
        return process.isThere();
    }

    @Override
    public boolean isSuspended(RunningProcess process) {
        return table.get(process.pid()).stat().filter(ProcStat::isStopped).isPresent();
    }

    @Override
    public void watch(RunningProcess process) {
        if (watched.add(process)) {
            Thread.ofPlatform().daemon().name("run-exit").start(() -> {
                boolean hasExited = ProcessEnd.await(process.pid());
                watched.remove(process);
                if (hasExited) {
                    onFound.run();
                }
            });
        }
    }

    /** Searches on a thread of its own, because the kernel lets a reader wait for a process that hangs. */
    @Override
    public CompletableFuture<Optional<RunningProcess>> successor(Lease lease, List<Gpu> gpus, Set<Long> waiting) {
        CompletableFuture<Optional<RunningProcess>> result = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("run-end").start(() -> {
            try {
                result.complete(search(new Search(lease, gpus, waiting)));
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
            onFound.run();
        });
        return result;
    }

    /** The oldest process that belongs to the program. */
    private Optional<RunningProcess> search(Search search) {
        return table.scan().stream()
                .flatMap(source -> search.look(source).stream())
                .min(Comparator.comparingLong(RunningProcess::start));
    }

    private final class Search {
        private final Lease lease;
        private final Set<Long> waiting;

        private final Set<String> own;
        private final Set<String> all;

        Search(Lease lease, List<Gpu> gpus, Set<Long> waiting) {
            this.lease = lease;
            this.waiting = waiting;

            all = devices.byFile(gpus).keySet();
            own = devices.byFile(lease.of(gpus)).keySet();
        }

        Optional<RunningProcess> look(LinuxProcess source) {
            return Optional.of(source.pid())
                    .filter(pid -> !waiting.contains(pid))
                    .flatMap(RunningProcess::find)
                    .filter(process -> process.start() >= lease.start())
                    .filter(_ -> belongs(source));
        }

        private boolean belongs(LinuxProcess source) {
            String run = source.environment().get(RunRequest.VARIABLE);
            if (run != null) {
                return run.equals(lease.run()) && !AGENTS.contains(source.name());
            }
            if (ProcessContainer.of(source).isEmpty()) {
                return false;
            }
            List<String> seen = all.stream()
                    .filter(file -> Files.exists(source.resolve(file)))
                    .toList();
            return !seen.isEmpty() && own.containsAll(seen);
        }
    }
}
