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
        Map<String, String> commands = new TreeMap<>();
        for (JobPart part : job.parts()) {
            boolean hasId = !part.shortId().isEmpty();
            if (!part.isSimulated()
                    && HOST_NAME.matcher(part.host()).matches()
                    && (hasId ? !part.record().isOver() : !job.pids(part.node()).isEmpty())) {
                // A job that handles the signal can exit with any code, so only CoreLink's own kill makes it count as
                // stopped.
                commands.putIfAbsent(
                        part.host(),
                        hasId
                                ? "ssh " + part.host() + " corelink kill " + part.shortId()
                                : command(job, part.host(), job.pids(part.node())));
            }
        }
        return List.copyOf(commands.values());
    }

    /** For a node of an earlier release. Ranks that catch SIGTERM can deadlock while they shut down, as Lightning's do, so they only get a grace period. */
    private static String command(Job job, String host, List<Long> pids) {
        String list = pids.stream().map(String::valueOf).collect(Collectors.joining(" "));
        return pids.size() == 1
                        || job.records()
                                .allMatch(
                                        record -> record.processes().launchers().isEmpty())
                ? "ssh " + host + " kill " + list
                : "ssh " + host + " 'kill " + list + "; sleep 30; kill -9 " + list + " 2>/dev/null'";
    }
}
