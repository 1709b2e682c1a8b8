package org.corelink.job.cluster;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The commands that stop a whole job, including its launchers, to copy to a terminal. */
public final class KillCommands {
    /** A job, an array task or a component of a heterogeneous job. The ID comes from another node, and a shell runs it. */
    private static final Pattern JOB_ID = Pattern.compile("[0-9]{1,18}(?:[_+][0-9]{1,18})?");

    /** Any node can call itself anything, and this text is run by a shell. */
    private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,252}");

    private KillCommands() {}

    public static List<String> commands(Job job) {
        if (JOB_ID.matcher(job.jobId()).matches()) {
            return List.of("scancel " + job.jobId());
        }
        if (!job.hasStarted()) {
            return job.parts().stream()
                    .filter(part -> HOST_NAME.matcher(part.host()).matches())
                    .map(part -> "ssh " + part.host() + " corelink kill " + part.shortId())
                    .toList();
        }
        Map<String, List<Long>> processes = new TreeMap<>();
        job.parts().stream()
                .filter(part -> HOST_NAME.matcher(part.host()).matches())
                .forEach(part -> processes.computeIfAbsent(part.host(), _ -> job.pids(part.node())));
        return processes.entrySet().stream()
                .filter(host -> !host.getValue().isEmpty())
                .map(host -> command(job, host.getKey(), host.getValue()))
                .toList();
    }

    /** Ranks that catch SIGTERM can deadlock while they shut down, as Lightning's do, so they only get a grace period. */
    private static String command(Job job, String host, List<Long> pids) {
        String list = pids.stream().map(String::valueOf).collect(Collectors.joining(" "));
        return pids.size() == 1
                        || job.records()
                                .allMatch(record -> record.number() == 0
                                        && record.processes().launchers().isEmpty())
                ? "ssh " + host + " kill " + list
                : "ssh " + host + " 'kill " + list + "; sleep 30; kill -9 " + list + " 2>/dev/null'";
    }
}
