package org.corelink.node.slurm;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcFiles;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.owner.ProcessAccount;
import org.jspecify.annotations.Nullable;

/** Finds the jobs that have processes on this node. Jobs can't hide from this: it uses Slurm's cgroups and step daemons. */
final class SlurmProcesses {
    static final String STEP_DAEMON = "slurmstepd";

    /** Cgroups of jobs, in version 1 and 2. Since Slurm 26.05, version 2 names a job by a code of 14 characters. */
    private static final List<String> JOBS = List.of(
            "sys/fs/cgroup/freezer/slurm*/uid_*/job_*",
            "sys/fs/cgroup/system.slice/*slurmstepd.scope/{job_*,s?????????????}");

    /** Below a job: the cgroups of its step daemons. Users can't add processes to them. */
    private static final List<String> DAEMONS = List.of(".", "step_*/slurm");

    /** Below a step: the cgroups of the user's processes. */
    private static final List<String> TASKS = List.of(".", "task_*", "user/task_*");

    /** These steps have one process, which gets all of the job's GPUs on this node. */
    private static final List<String> WHOLE_JOB_STEPS = List.of("step_batch", "step_interactive");

    private static final Pattern TITLE = Pattern.compile("slurmstepd: \\[([0-9A-Za-z]{1,14})[^0-9A-Za-z]");

    private final Path root;

    /**
     * A job with processes on this node.
     *
     * @param daemons process IDs of its step daemons
     * @param cgroup null if Slurm uses none, or if it isn't visible, as in a container
     */
    record LocalJob(Set<String> daemons, @Nullable Path cgroup) {}

    /** Reads under {@code root}, which is {@code /} outside tests. */
    SlurmProcesses(Path root) {
        this.root = root;
    }

    /** The jobs by ID, given the running daemons of Slurm. */
    Map<String, LocalJob> jobs(List<LinuxProcess> daemons) throws IOException {
        Map<String, LocalJob> jobs = new TreeMap<>();
        Set<String> inCgroups = new HashSet<>();
        for (Path cgroup : find(root, JOBS)) {
            Set<String> own = processes(find(cgroup, DAEMONS));
            if (!own.isEmpty() || hasTasks(cgroup)) {
                jobs.put(String.valueOf(cgroup.getFileName()).replace("job_", ""), new LocalJob(own, cgroup));
                inCgroups.addAll(own);
            }
        }
        for (LinuxProcess daemon : daemons) {
            if (daemon.name().equals(STEP_DAEMON) && !inCgroups.contains(Long.toString(daemon.pid()))) {
                Matcher title = TITLE.matcher(String.join(" ", daemon.argumentsOrThrow()));
                if (title.lookingAt()) {
                    jobs.computeIfAbsent(title.group(1), _ -> new LocalJob(new HashSet<>(), null))
                            .daemons()
                            .add(Long.toString(daemon.pid()));
                }
            }
        }
        return jobs;
    }

    /** A step daemon stays after its job for as long as it can't report to the controller. */
    boolean hasExited(LocalJob job) throws IOException {
        Path cgroup = job.cgroup();
        if (cgroup != null) {
            return !hasTasks(cgroup);
        }
        return job.daemons().stream()
                .allMatch(
                        pid -> ProcessTable.under(root).get(Long.parseLong(pid)).hasNoChildren());
    }

    private static boolean hasTasks(Path job) throws IOException {
        for (Path step : ProcFiles.directories(job, "step_*")) {
            if (!processes(find(step, TASKS)).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /**
     * What the environment of a job's batch script says; empty if it has none here, or if that is no evidence. The script's children are
     * ignored, because users choose their environment.
     */
    Optional<SlurmJob> fromEnvironment(String id, LocalJob job) throws IOException {
        Path cgroup = job.cgroup();
        for (Path step : cgroup == null ? List.<Path>of() : find(cgroup, WHOLE_JOB_STEPS)) {
            for (String pid : processes(find(step, TASKS))) {
                LinuxProcess process = ProcessTable.under(root).get(Long.parseLong(pid));
                if (process.parent()
                        .filter(parent -> job.daemons().contains(Long.toString(parent.pid())))
                        .isPresent()) {
                    Map<String, String> environment = process.environmentOrThrow();
                    return Optional.ofNullable(ProcessAccount.of(process))
                            .flatMap(user -> BatchEnvironment.parse(id, user, environment));
                }
            }
        }
        return Optional.empty();
    }

    private static Set<String> processes(List<Path> cgroups) throws IOException {
        Set<String> pids = new HashSet<>();
        for (Path cgroup : cgroups) {
            ProcFiles.readUnlessGone(cgroup.resolve("cgroup.procs")).lines().forEach(pids::add);
        }
        return pids;
    }

    /** The directories that match globs of several levels. Levels without a wildcard aren't checked. */
    private static List<Path> find(Path directory, List<String> globs) throws IOException {
        List<Path> all = new ArrayList<>();
        for (String glob : globs) {
            List<Path> found = List.of(directory);
            for (String level : glob.split("/", -1)) {
                List<Path> next = new ArrayList<>();
                for (Path parent : found) {
                    next.addAll(
                            level.contains("*")
                                    ? ProcFiles.directories(parent, level)
                                    : List.of(parent.resolve(level)));
                }
                found = next;
            }
            all.addAll(found);
        }
        return all;
    }
}
