package org.corelink.node.slurm;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.corelink.node.slurm.ScontrolOutput.NodeUsage;
import org.corelink.node.slurm.SlurmProcesses.LocalJob;
import org.jspecify.annotations.Nullable;

/**
 * What Slurm's controller last said about this node's jobs. Every node of a cluster asks the same controller, so this asks only about this
 * node and single jobs, mostly when something has changed. The node's GPU count shows whether the jobs explain everything. One thread.
 */
final class ControllerCache {
    /** How soon an allocation without a process on this node, such as that of {@code salloc}, is noticed. */
    private static final Duration NODE_INTERVAL = Duration.ofSeconds(15);

    /** How soon a changed time limit is noticed. */
    private static final Duration JOB_INTERVAL = Duration.ofMinutes(1);

    private Map<String, SlurmJob> jobs = Map.of();
    /** The {@link SlurmCommands#status} of each job just before its details were read. */
    private final Map<String, String> statuses = new HashMap<>();

    private Map<String, LocalJob> lastLocal = Map.of();
    private @Nullable String node;
    private NodeUsage usage = new NodeUsage("", 0, Closure.NONE);
    private @Nullable String failure;
    private Instant nodeAsked = Instant.EPOCH;
    private Instant jobsAsked = Instant.EPOCH;

    /** The jobs by ID. While the controller can't be asked, they are those of its last response. */
    Map<String, SlurmJob> jobs() {
        return jobs;
    }

    Closure closure() {
        return usage.closure();
    }

    /** Slurm's name of this node; empty while the controller can't be asked. */
    Optional<String> node() {
        return Optional.ofNullable(node);
    }

    /** Why the last request failed; empty if it didn't. */
    Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /** Whether the controller counted more GPUs in use than the known jobs hold. */
    boolean hasUnexplainedGpus() {
        return units(jobs) < usage.units();
    }

    /**
     * Asks the controller if that is due.
     *
     * @param local the jobs with processes on this node
     * @param force ask in any case
     */
    void update(SlurmCommands commands, Map<String, LocalJob> local, boolean force, Instant now)
            throws InterruptedException {
        Set<String> started = new TreeSet<>(local.keySet());
        started.removeIf(id -> isSameRun(lastLocal.get(id), local.get(id)));
        boolean hasChanged = force || !started.isEmpty() || !local.keySet().equals(lastLocal.keySet());
        lastLocal = local;
        if (!hasChanged && isRecent(nodeAsked, NODE_INTERVAL, now)) {
            return;
        }
        nodeAsked = now;
        try {
            String name = node == null ? commands.nodeName() : node;
            node = name;
            if (hasChanged || areJobsDue(now) || !commands.usage(name).equals(usage)) {
                askForJobs(commands, name, started);
                jobsAsked = now;
            }
            failure = null;
        } catch (IOException e) {
            failure = e.getMessage();
            statuses.clear();
            node = null;
            // A requeued job can have other GPUs than before.
            jobs = new TreeMap<>(jobs);
            jobs.entrySet()
                    .removeIf(job ->
                            started.contains(job.getKey()) && !job.getValue().isCpuOnly());
        }
    }

    private boolean areJobsDue(Instant now) {
        // Nothing on this node shows when a job without processes ends.
        return failure != null
                || !isRecent(jobsAsked, JOB_INTERVAL, now)
                || !lastLocal.keySet().containsAll(jobs.keySet());
    }

    /** A requeued job keeps its ID, but not its step daemons. */
    private static boolean isSameRun(@Nullable LocalJob before, LocalJob now) {
        return before != null
                && (before.daemons().equals(now.daemons()) || !Collections.disjoint(before.daemons(), now.daemons()));
    }

    /** False if the clock was set back. */
    private static boolean isRecent(Instant then, Duration interval, Instant now) {
        return !now.isBefore(then) && now.isBefore(then.plus(interval));
    }

    private void askForJobs(SlurmCommands commands, String name, Set<String> started)
            throws IOException, InterruptedException {
        Set<String> ids = new TreeSet<>(lastLocal.keySet());
        ids.addAll(jobs.keySet());
        Map<String, SlurmJob> found = new TreeMap<>();
        for (String id : ids) {
            SlurmJob known = jobs.get(id);
            boolean isLocal = lastLocal.containsKey(id);
            if (known != null && known.isCpuOnly() && !started.contains(id)) {
                if (isLocal) {
                    found.put(id, known);
                }
            } else {
                details(commands, id, name, started.contains(id) ? null : known)
                        .or(() ->
                                Optional.ofNullable(known).filter(_ -> isLocal).map(SlurmJob::released))
                        .ifPresent(job -> found.put(id, job));
            }
        }
        NodeUsage used = commands.usage(name);
        if (units(found) < used.units()) {
            for (String id : commands.jobIds(name)) {
                if (!found.containsKey(id)) {
                    details(commands, id, name, null).ifPresent(job -> found.put(id, job));
                }
            }
            used = commands.usage(name);
        }
        // Jobs that hold nothing here, such as one that has shrunk, need no further requests.
        found.entrySet()
                .removeIf(job ->
                        !lastLocal.containsKey(job.getKey()) && job.getValue().units() == 0);
        jobs = found;
        statuses.keySet().retainAll(found.keySet());
        usage = used;
    }

    /** Details are expensive for the controller, so they are only read again if the job's status has changed. */
    private Optional<SlurmJob> details(SlurmCommands commands, String id, String name, @Nullable SlurmJob known)
            throws IOException, InterruptedException {
        Optional<String> status = commands.status(id);
        if (known != null && status.isPresent() && status.get().equals(statuses.get(id))) {
            return Optional.of(known);
        }
        Optional<SlurmJob> job = commands.job(id, name);
        statuses.put(id, status.orElse(""));
        return job;
    }

    private static long units(Map<String, SlurmJob> jobs) {
        return jobs.values().stream().mapToLong(SlurmJob::units).sum();
    }
}
