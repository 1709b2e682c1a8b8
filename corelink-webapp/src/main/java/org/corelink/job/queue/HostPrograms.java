package org.corelink.job.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.corelink.job.local.RunRequest;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.gpu.source.DeviceNodes;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;

/**
 * Finds what a program has left running when its first process has ended.
 *
 * <p>All its children inherit the variable {@link RunRequest#VARIABLE}, also those in a session of their own whose parent has ended: nothing else that the
 * kernel keeps about them leads back to the program, except a control group, which only systemd could give each program. A container lacks the variable, and is known by having only the
 * program's GPUs. Nothing else keeps them.
 */
@Impure
public final class HostPrograms {

    /** They inherit the variable from a shell with GPUs, outlive it, and use none. */
    private static final Set<String> AGENTS = Set.of(
            "ssh-agent", "gpg-agent", "scdaemon", "keyboxd", "dirmngr", "dbus-daemon", "dbus-launch", "dconf-service");

    /** Ends the search on a node where other work starts processes all the time. */
    private static final int MAX_SCANS = 20;

    private final ProcessTable table;
    private final DeviceNodes devices;

    /** Looks under {@code root}, which is {@code /} outside tests. */
    public HostPrograms(Path root) {
        this.table = ProcessTable.under(root);
        this.devices = new DeviceNodes(root);
    }

    /**
     * The oldest process that belongs to the program. The kernel lets a reader wait for a process that hangs.
     *
     * @param waiting the process IDs of queued commands; one that the program has started must not keep its GPUs
     */
    public Optional<RunningProcess> successor(Lease lease, List<Gpu> gpus, Set<Long> waiting) {
        Search search = new Search(lease, gpus, waiting);
        Set<LinuxProcess> seen = new HashSet<>();
        // A daemon can fork and exit between the scan and the read. Only the next scan has its child.
        for (int scan = 0; scan < MAX_SCANS; scan++) {
            List<LinuxProcess> added = table.scan().stream().filter(seen::add).toList();
            Optional<RunningProcess> oldest = added.stream()
                    .flatMap(source -> search.look(source).stream())
                    .min(Comparator.comparingLong(RunningProcess::start));
            if (oldest.isPresent() || added.isEmpty()) {
                return oldest;
            }
        }
        return Optional.empty();
    }

    /** The jobs that have processes, according to the variables that these got from the queue of the node {@code name}. */
    public Map<Long, Lease> liveJobs(String name, List<Gpu> gpus, Function<RunningProcess, String> users) {
        Map<Long, Lease> jobs = new TreeMap<>();
        for (LinuxProcess source : table.scan()) {
            Map<String, String> variables = variables(source).orElse(Map.of());
            String id = variables.getOrDefault("CORELINK_JOB_ID", "");
            String run = variables.getOrDefault(RunRequest.VARIABLE, "");
            if (id.matches(Pattern.quote(name) + "/[1-9][0-9]{0,8}")
                    && run.matches("[0-9]{1,10}\\.[0-9]{1,12}")
                    && !AGENTS.contains(source.name())) {
                List<Gpu> own = gpus.stream()
                        .flatMap(gpu -> gpu.parts().stream())
                        .filter(gpu -> isSelected(gpu, gpus, variables))
                        .toList();
                RunningProcess.find(source.pid())
                        .filter(_ -> !own.isEmpty())
                        .ifPresent(process -> jobs.merge(
                                Long.valueOf(id.substring(name.length() + 1)),
                                new Lease(
                                        process,
                                        run,
                                        Lease.partsOf(own),
                                        null,
                                        new Reservation(
                                                own.stream()
                                                        .map(Gpu::index)
                                                        .distinct()
                                                        .toList(),
                                                users.apply(process),
                                                null,
                                                PrintableText.clean(source.name(), Reservation.MAX_PURPOSE),
                                                null,
                                                Reservation.Scheduler.CORELINK,
                                                "")),
                                (one, other) ->
                                        one.process().start() <= other.process().start() ? one : other));
            }
        }
        return jobs;
    }

    /**
     * Whether a process belongs to the job of this command. Setting a title can wipe a process's variables, and then only its process group is left.
     * That alone would also take in the {@code less} behind a pipe.
     */
    public static boolean isStartedBy(RunningProcess command, LinuxProcess process) {
        return variables(process)
                .filter(variables -> RunRequest.run(command).equals(variables.get(RunRequest.VARIABLE))
                        || (variables.isEmpty() && process.status().processGroup() == command.pid()))
                .isPresent();
    }

    private static Optional<Map<String, String>> variables(LinuxProcess process) {
        try {
            return Optional.of(process.environmentOrThrow());
        } catch (IOException e) {
            // It belongs to another user, or is stuck.
            return Optional.empty();
        }
    }

    private static boolean isSelected(Gpu gpu, List<Gpu> all, Map<String, String> variables) {
        return GpuVendor.environment(List.of(gpu), all).entrySet().stream()
                .allMatch(each -> List.of(
                                variables.getOrDefault(each.getKey(), "").split(",", -1))
                        .contains(each.getValue()));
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
            return source.stat()
                    .filter(stat -> stat.start() >= lease.start() && !waiting.contains(stat.pid()))
                    .flatMap(stat -> RunningProcess.find(stat.pid()))
                    .filter(_ -> belongs(source));
        }

        private boolean belongs(LinuxProcess source) {
            if (isStartedBy(lease.firstProcess(), source)) {
                return !AGENTS.contains(source.name());
            }
            if (ProcessContainer.of(source).isEmpty() || source.environment().containsKey(RunRequest.VARIABLE)) {
                return false;
            }
            List<String> seen = all.stream()
                    .filter(file -> Files.exists(source.resolve(file)))
                    .toList();
            return !seen.isEmpty() && own.containsAll(seen);
        }
    }
}
