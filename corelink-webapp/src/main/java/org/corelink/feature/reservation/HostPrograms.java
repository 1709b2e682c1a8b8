package org.corelink.feature.reservation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.corelink.exec.ProcessContainer;
import org.corelink.gpu.DeviceNodes;
import org.corelink.gpu.Gpu;
import org.corelink.gpu.host.GpuVendor;
import org.corelink.linux.HostCounters;
import org.corelink.linux.LinuxProcess;
import org.corelink.linux.ProcessTable;
import org.corelink.linux.RunningProcess;
import org.corelink.linux.Uptime;

/**
 * Finds what a program has left running when its first process has ended.
 *
 * <p>All its children inherit the variable {@link Lease#RUN}, also those in a session of their own whose parent has ended: nothing else that the
 * kernel keeps about them leads back to the program, except a control group, which only systemd could give each program. What a server
 * has started for the program lacks the variable: a container is known by the GPUs that it sees, and a program in a terminal server or
 * a service by the variables that name its GPUs.
 */
final class HostPrograms implements Programs {
    /** Servers that run programs for their users. */
    private static final Set<String> SERVERS =
            Set.of("tmux: server", "screen", "SCREEN", "systemd", "containerd-shim", "conmon");

    /** They inherit the variable from a shell with GPUs, outlive it, and use none. */
    private static final Set<String> AGENTS = Set.of(
            "ssh-agent", "gpg-agent", "scdaemon", "keyboxd", "dirmngr", "dbus-daemon", "dbus-launch", "dconf-service");

    /** Who asks a server for a program waits until it has started, and mostly ends then. */
    private static final Duration JUST_NOW = Duration.ofSeconds(30);

    /** A container that sees more GPUs than those of the program begins to use them in this time, or is no part of it. */
    private static final Duration LOADING = Duration.ofMinutes(10);

    private final ProcessTable table;
    private final DeviceNodes devices;
    private final Runnable onFound;

    /**
     * Looks under {@code root}, which is {@code /} outside tests.
     *
     * @param onFound called after each search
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

    /** Searches on a thread of its own, because the kernel lets a reader wait for a process that hangs. */
    @Override
    public CompletableFuture<Optional<Successor>> successor(Lease lease, List<Gpu> gpus, Set<RunningProcess> waiting) {
        CompletableFuture<Optional<Successor>> result = new CompletableFuture<>();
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

    /** The oldest process that certainly belongs to the program or, without one, that perhaps does. */
    private Optional<Successor> search(Search search) {
        return table.scan().stream()
                .flatMap(source -> search.look(source).stream())
                .min(Comparator.comparing((Successor found) -> !found.isCertain())
                        .thenComparingLong(found -> found.process().start()));
    }

    private final class Search {
        private final Lease lease;
        private final Set<RunningProcess> waiting;
        private final Duration now = Uptime.now();
        private final Map<String, String> names;
        private final Set<String> own;
        private final Set<String> all;

        Search(Lease lease, List<Gpu> gpus, Set<RunningProcess> waiting) {
            this.lease = lease;
            this.waiting = waiting;
            names = GpuVendor.environment(lease.of(gpus), gpus);
            all = devices.byFile(gpus).keySet();
            own = devices.byFile(lease.of(gpus)).keySet();
        }

        Optional<Successor> look(LinuxProcess source) {
            return RunningProcess.find(source.pid())
                    .filter(process -> process.start() >= lease.start() && !waiting.contains(process))
                    .flatMap(process -> look(source, process));
        }

        private Optional<Successor> look(LinuxProcess source, RunningProcess process) {
            Map<String, String> environment = source.environment();
            String run = environment.get(Lease.RUN);
            if (run != null) {
                return run.equals(lease.run()) && !AGENTS.contains(source.name())
                        ? Optional.of(new Successor(process, true))
                        : Optional.empty();
            }
            boolean isInContainer = ProcessContainer.of(source).isPresent();
            if (!isInContainer && process.uid() != lease.process().uid()) {
                return Optional.empty();
            }
            LinuxProcess parent = source.parent().orElse(table.get(0));
            if (environment.isEmpty()) {
                // This console may not read it, so each program without a parent can be the one.
                boolean isAlone = parent.pid() == 1 || SERVERS.contains(parent.name());
                return isAlone && isYoung(process, LOADING)
                        ? Optional.of(new Successor(process, false))
                        : Optional.empty();
            }
            return isInContainer ? container(source, process) : served(process, isTold(environment), parent.name());
        }

        /** Only the command itself can have asked a server without its variables. */
        private Optional<Successor> served(RunningProcess process, boolean isTold, String parent) {
            boolean isOfCommand = lease.run().equals(Lease.run(lease.process()));
            return isTold || (isOfCommand && isYoung(process, JUST_NOW) && SERVERS.contains(parent))
                    ? Optional.of(new Successor(process, isTold))
                    : Optional.empty();
        }

        /** Whether its variables name the GPUs of the program. */
        private boolean isTold(Map<String, String> environment) {
            return names.entrySet().stream()
                    .anyMatch(name -> name.getKey().endsWith("VISIBLE_DEVICES")
                            && !name.getValue().startsWith("-")
                            && name.getValue().equals(environment.get(name.getKey())));
        }

        private Optional<Successor> container(LinuxProcess source, RunningProcess process) {

            Set<String> seen = all.stream()
                    .filter(file -> Files.exists(source.resolve(file)))
                    .collect(Collectors.toCollection(HashSet::new));
            boolean isOnlyOwn = own.containsAll(seen);
            seen.retainAll(own);
            return !seen.isEmpty() && (isOnlyOwn || isYoung(process, LOADING))
                    ? Optional.of(new Successor(process, isOnlyOwn))
                    : Optional.empty();
        }

        private boolean isYoung(RunningProcess process, Duration age) {
            return now.minus(process.sinceBoot()).compareTo(age) < 0;
        }
    }
}
