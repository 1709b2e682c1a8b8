package org.corelink.host.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.corelink.host.enrolment.Endpoint;
import org.corelink.host.machine.Finding.Severity;
import org.corelink.host.machine.HostFacts.ProcessFacts;
import org.corelink.node.syscall.ExitStatuses;

/** Checks whether this host has what CoreLink needs. */
public final class Prerequisites {
    private static final long GIB = 1L << 30;

    /** More than the image, its base and its build need. */
    private static final long ENOUGH_BYTES = 3 * GIB;

    /** From this difference on, new certificates of other nodes may be invalid on this host. */
    private static final double GROSS_SECONDS = 3_600;

    /** From this difference on, the order of events of several nodes is visibly wrong. */
    private static final double WRONG_SECONDS = 1;

    private Prerequisites() {}

    /** Checks the requirements of the container, the most important first. */
    public static List<Finding> forContainer(HostFacts facts, Requirements requirements) {
        List<Finding> findings = new ArrayList<>();
        findings.add(system(facts.system(), requirements.anyOs()));
        findings.addAll(DockerFindings.of(facts));
        if (requirements.gpus()) {
            findings.addAll(GpuFindings.of(facts));
        }
        findings.addAll(NetworkFindings.of(facts.network(), requirements));
        if (!facts.system().directories().isEmpty()) {
            findings.add(Finding.warn(
                    "Accounts",
                    "Directory accounts ("
                            + String.join(", ", facts.system().directories())
                            + ") can't sign in when CoreLink runs in a container.",
                    "Use 'corelink serve' instead, or the service: sudo systemctl enable --now corelink"));
        }
        findings.add(disk(facts));
        findings.add(clock(facts));
        return findings;
    }

    /** The same for the service and {@code corelink serve}, which need neither Docker nor a GPU. */
    public static List<Finding> forHost(HostFacts facts, Requirements requirements) {
        List<Finding> findings = new ArrayList<>();
        if (requirements.gpus()) {
            findings.add(GpuFindings.forHost(facts));
        }
        findings.addAll(NetworkFindings.of(facts.network(), requirements));
        findings.add(clock(facts));
        return findings;
    }

    /** Whether CoreLink can read the exit codes of jobs on a kernel with this release. */
    public static Finding jobResults(String kernel, boolean isInContainer) {
        String subject = "Job results";
        if (ExitStatuses.needNoEvents(kernel)) {
            return Finding.ok(subject, "Linux " + kernel + " reports exit codes");
        }
        if (ExitStatuses.needNoRoot(kernel) && !isInContainer) {
            return Finding.ok(
                    subject, "Linux " + kernel + " reports exit codes to the service and to 'corelink serve'");
        }
        return Finding.warn(
                subject,
                "On Linux " + kernel + ", job results are unknown if CoreLink runs in a container"
                        + (isInContainer ? "." : " or without root."),
                ExitStatuses.ADVICE);
    }

    /** For a node on which slurmd runs. */
    public static Finding slurm(boolean hasOurJobs) {
        return hasOurJobs
                ? Finding.ok("Slurm", "corelink run hands its jobs to Slurm")
                : Finding.warn(
                        "Slurm",
                        "Slurm doesn't know about the jobs of corelink run, and can give their GPUs to others.",
                        "Add 'queue = slurm' to /etc/corelink.conf, and restart CoreLink.");
    }

    /** Whether one of {@code findings} prevents CoreLink from running. */
    public static boolean isBlocked(List<Finding> findings) {
        return findings.stream().anyMatch(finding -> finding.severity() == Severity.FAIL);
    }

    private static Finding system(OperatingSystem system, boolean anyOs) {
        String subject = "System";
        if (system.isSupported()) {
            return Finding.ok(subject, system.name());
        }
        String text = system.name() + " isn't a supported OS (Ubuntu 20.04 to 26.04).";
        return anyOs
                ? Finding.warn(subject, text, "The container hasn't been tested on it.")
                : Finding.fail(subject, text, "To try it anyway, add --any-os.");
    }

    private static Finding disk(HostFacts facts) {
        String subject = "Disk";
        Long free = facts.freeBytes();
        if (free == null) {
            return Finding.warn(subject, "Can't tell how much space is free for images.", "Check with 'df -h'.");
        }
        String text = String.format(Locale.ROOT, "%.1f GiB free for images", (double) free / GIB);
        return free >= ENOUGH_BYTES
                ? Finding.ok(subject, text)
                : Finding.warn(
                        subject, text + ", but a build needs up to 3 GiB.", "Remove unused images: docker image prune");
    }

    private static Finding clock(HostFacts facts) {
        String subject = "Clock";
        Double drift = facts.clock().driftSeconds();
        if (drift == null) {
            return Finding.warn(
                    subject,
                    "Can't tell whether the clock is accurate (" + facts.clock().source() + ").",
                    "Install a time service: " + Finding.INSTALL + "chrony");
        }
        String text = String.format(
                Locale.ROOT, "%.3f s off, according to %s", drift, facts.clock().source());
        if (Math.abs(drift) < WRONG_SECONDS) {
            return Finding.ok(subject, text);
        }
        String advice = "Fix it with 'chronyc makestep' or 'timedatectl set-ntp true'.";
        return Math.abs(drift) < GROSS_SECONDS
                ? Finding.warn(subject, text + ".", advice)
                : Finding.fail(subject, text + ", so this node may reject other nodes' certificates.", advice);
    }

    /**
     * Checks the requirements of the console in the foreground. The result contains problems only.
     *
     * @param port HTTPS port, 0 = any free one
     */
    public static List<Finding> forServe(ProcessFacts facts, int port) {
        List<Finding> findings = new ArrayList<>();
        if (port > 0 && port < facts.firstFreePort() && !facts.lowPortsAllowed()) {
            findings.add(Finding.fail(
                    "Port",
                    "Port " + port + " needs root, like all ports below " + facts.firstFreePort() + " on this node.",
                    "Run 'sudo corelink serve', or choose another port: corelink serve --port "
                            + Math.max(8_443, facts.firstFreePort())));
        }
        if (!facts.pamLibrary()) {
            findings.add(Finding.fail(
                    "PAM",
                    "Linux-PAM (libpam.so.0), which checks passwords at sign-in, isn't installed.",
                    "On Debian and Ubuntu, run: " + Finding.INSTALL + "libpam0g"));
        }
        if (!facts.root()) {
            findings.add(Finding.warn(
                    "Sign-in",
                    "Without root, only " + facts.user().name()
                            + " can sign in with a password, because PAM can't check other users' passwords.",
                    "To let everyone sign in, run: sudo corelink serve"));
        }
        return findings;
    }

    /**
     * The requirements of the container.
     *
     * @param ports whose HTTPS port is 0 for any free one
     * @param gpus whether the container uses GPUs
     * @param anyOs whether a system other than Ubuntu is accepted
     */
    public record Requirements(ClusterPorts ports, boolean gpus, boolean anyOs) {
        /** For a node that may become the CA node, with the default ports for that. */
        public Requirements(int port, int gossipPort, boolean gpus, boolean anyOs) {
            this(new ClusterPorts(port, gossipPort, Endpoint.DEFAULT_PORT, Endpoint.CA_PORT, false), gpus, anyOs);
        }

        public int port() {
            return ports.https();
        }

        public int gossipPort() {
            return ports.gossip();
        }
    }
}
