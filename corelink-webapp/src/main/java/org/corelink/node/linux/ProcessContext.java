package org.corelink.node.linux;

import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * What a process passes on to its children, apart from what they can choose themselves. It comes from files that everybody can read.
 *
 * @param sandbox its namespaces, root directory and restrictions; empty if unknown
 * @param group its group ID
 * @param groups its supplementary group IDs
 * @param inherited its control groups, hard limits, priority, CPUs and ignored signals
 */
public record ProcessContext(String sandbox, String group, Set<String> groups, String inherited) {
    /** The fields of a mount up to its mount point. No two namespaces have a mount with the same ID. */
    private static final int MOUNT_FIELDS = 5;

    /** The column of {@code limits} that has the hard ones. */
    private static final int HARD_LIMIT = 47;

    private static final Pattern LOGIN_SESSION = Pattern.compile("/session-[^/\\n]*+");

    /** It doesn't count, because a client ignores it while it writes, and may not have restored it yet. */
    private static final int SIGPIPE = 13;

    /** All logins of a user count as the same control group. */
    public static ProcessContext of(LinuxProcess process) {
        ProcStatus status = process.status();
        String cgroups = process.cgroups().paths();
        List<Object> inherited = List.of(
                LOGIN_SESSION.matcher(cgroups).replaceAll(""),
                ProcFiles.read(process.directory().resolve("limits"))
                        .lines()
                        .map(line -> line.substring(Math.min(HARD_LIMIT, line.length())))
                        .toList(),
                process.stat().map(ProcStat::nice),
                status.values("Cpus_allowed:"),
                status.values("SigIgn:").stream()
                        .map(mask -> new BigInteger(mask, 16).clearBit(SIGPIPE - 1))
                        .toList());
        return new ProcessContext(
                sandbox(process, status, cgroups),
                String.join(" ", status.values("Gid:")),
                new TreeSet<>(status.values("Groups:")),
                inherited.toString());
    }

    private static String sandbox(LinuxProcess process, ProcStatus status, String cgroups) {
        List<String> mount =
                KernelText.words(KernelText.readShort(process.directory().resolve("mountinfo"))
                        .lines()
                        .findFirst()
                        .orElse(""));
        return mount.size() < MOUNT_FIELDS
                ? ""
                : List.of(
                                mount.subList(0, MOUNT_FIELDS),
                                IdMap.of(process),
                                status.pidDepth(),
                                status.values("NoNewPrivs:"),
                                status.values("Seccomp:"),
                                status.values("Seccomp_filters:"),
                                KernelText.readShort(process.directory().resolve("attr/current"))
                                        .contains("(enforce)"),
                                cgroups.contains("/slurm"))
                        .toString();
    }

    /** Whether both see the same files and accounts, and have the same restrictions. */
    public boolean sharesSandboxWith(ProcessContext other) {
        return !sandbox.isEmpty() && sandbox.equals(other.sandbox);
    }

    /** Whether this process creates files with the same group, and can open all that the other one's groups allow. */
    public boolean hasGroupsOf(ProcessContext other) {
        return group.equals(other.group)
                && other.groups.stream().allMatch(each -> groups.contains(each) || group.endsWith(" " + each));
    }
}
