package org.corelink.feature.maintenance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.feature.maintenance.HostUse.Kind;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.owner.ProcessAccount;
import org.corelink.shared.Impure;

/**
 * Finds use that logind doesn't list: SSH and console logins without {@code pam_systemd}, terminals of tmux, screen or Jupyter, and Slurm
 * jobs. Repeated scans are cheap, because they skip the processes that had nothing to do with any of these. One thread.
 */
@Impure
final class UserProcesses {
    /** Only an authenticated connection has no tag in brackets, such as {@code [priv]}, {@code [net]} or {@code [listener]}. */
    private static final Pattern SSH_TITLE = Pattern.compile("sshd(?:-session)?: ([^\\[]{1,200})");

    /** With cgroup v2, a slurmstepd without a job is always running. */
    private static final Pattern STEP_TITLE = Pattern.compile("slurmstepd: \\[([^.\\]]{1,40}).{0,200}");

    private static final int PTS_MAJOR = 136;

    private final Path root;
    private final ProcessTable table;
    private Set<LinuxProcess> irrelevant = Set.of();

    /** Reads under {@code root}, which is {@code /} outside tests. */
    UserProcesses(Path root) {
        this.root = root;
        table = ProcessTable.under(root);
    }

    List<HostUse> scan() {
        return HostUse.read("processes", this::read);
    }

    /** Call this when a scan is left out, because process ids are reused over time. */
    void forget() {
        irrelevant = Set.of();
    }

    private List<HostUse> read() throws IOException {
        List<LinuxProcess> processes = table.recent();
        if (processes.isEmpty() || !table.showsOtherUsers()) {
            return List.of(HostUse.unknown("other users' processes are hidden (run CoreLink as root)"));
        }
        List<HostUse> found = new ArrayList<>();
        Set<LinuxProcess> skipped = new HashSet<>();
        for (LinuxProcess process : processes) {
            ProcStat stat = irrelevant.contains(process) ? null : process.stat().orElse(null);
            if (stat != null && isRelevant(stat)) {
                use(process, stat).ifPresent(found::add);
            } else {
                skipped.add(process);
            }
        }
        irrelevant = skipped;
        return found;
    }

    private static boolean isRelevant(ProcStat stat) {
        return !stat.isZombie()
                && (stat.name().startsWith("sshd") || stat.name().equals("slurmstepd") || stat.terminal() != 0);
    }

    private Optional<HostUse> use(LinuxProcess process, ProcStat stat) throws IOException {
        String name = stat.name();
        if (name.equals("slurmstepd")) {
            return title(process, STEP_TITLE).map(job -> new HostUse(Kind.JOB, "Slurm job " + job));
        }
        if (name.startsWith("sshd")) {
            return title(process, SSH_TITLE).map(user -> new HostUse(Kind.SESSION, "an SSH connection (" + user + ")"));
        }
        // A login prompt has a terminal too, but no process below login.
        boolean isUser = hasPseudoTerminal(stat)
                || process.parent()
                        .flatMap(LinuxProcess::stat)
                        .filter(parent -> parent.name().equals("login"))
                        .isPresent();
        return isUser ? Optional.of(describeTerminal(process, name)) : Optional.empty();
    }

    private static HostUse describeTerminal(LinuxProcess process, String name) {
        String user = Objects.requireNonNullElse(ProcessAccount.of(process), "a user");
        return new HostUse(Kind.SESSION, user + "'s terminal session (" + name + ", PID " + process.pid() + ")");
    }

    /** The terminal of a service started with {@code docker run -t} is not in the host's {@code /dev/pts}. */
    private boolean hasPseudoTerminal(ProcStat stat) {
        int device = stat.terminal();
        int major = (device >> 8) & 0xfff;
        int minor = (device & 0xff) | ((device >>> 12) & 0xfff00);
        return major == PTS_MAJOR && Files.exists(root.resolve("dev/pts/" + minor));
    }

    /** The first group of the process title, if it matches. */
    private static Optional<String> title(LinuxProcess process, Pattern pattern) throws IOException {
        Matcher matcher =
                pattern.matcher(String.join(" ", process.argumentsOrThrow()).strip());
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
}
