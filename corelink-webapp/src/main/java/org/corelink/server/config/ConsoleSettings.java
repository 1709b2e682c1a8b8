package org.corelink.server.config;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.auth.LoginLinkMode;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.cluster.history.metric.HistorySize;
import org.corelink.job.QueueEngine;
import org.corelink.job.QueueOrder;
import org.corelink.node.clock.NtpServer;
import org.corelink.node.gpu.source.ProcessKindRule;
import org.corelink.node.label.Label;
import org.corelink.shared.PrintableText;

/**
 * The options of the console. A component with {@link ConsoleOption} is an option of the command line, a key of the settings file,
 * and a variable of the container.
 */
public record ConsoleSettings(
        GossipSettings gossip,

        @ConsoleOption(
                name = "--site-name",
                value = "NAME",
                standard = "CoreLink",
                description =
                        "Site name shown on the sign-in page and in page titles (default:" + " ${DEFAULT-VALUE}).")
        String siteName,

        @ConsoleOption(
                name = "--tls-min",
                value = "VERSION",
                standard = "1.3",
                description = "Minimum TLS version, 1.2 or 1.3 (default: ${DEFAULT-VALUE}).")
        MinimumTls minimumTls,

        @ConsoleOption(
                name = "--pam-service",
                value = "NAME",
                standard = "corelink",
                description = "PAM service used to check passwords (default: ${DEFAULT-VALUE}).")
        String pamService,

        @ConsoleOption(
                name = "--login-links",
                value = "CHOICE",
                standard = "auto",
                description = "Allow sign-in links from corelink login: yes, no or auto. Links skip a second"
                        + " factor, so auto limits them to root if /etc/pam.d/corelink exists or --pam-service is set"
                        + " (default: ${DEFAULT-VALUE}).")
        LoginLinkMode loginLinks,

        @ConsoleOption(
                name = "--label",
                value = "NAME=VALUE",
                description = "Label for this node, such as rack=r3. Can be repeated.",
                variable = "CORELINK_LABELS")
        List<Label> labels,

        @ConsoleOption(
                name = "--idle-limit",
                value = "MINUTES",
                standard = "0",
                description = "Sign users out after this many idle minutes, 1 to 480, or 0 for never (default:"
                        + " ${DEFAULT-VALUE}).")
        Optional<Duration> idleLimit,

        @ConsoleOption(
                name = "--ntp-server",
                value = "HOST",
                description = "NTP server to check the clock against (default: use this node's time service).")
        Optional<NtpServer> ntpServer,

        @ConsoleOption(
                name = "--people",
                value = "CHOICE",
                standard = "yes",
                description = "Track GPU time per user, and share users and processes with an encrypted cluster:"
                        + " yes or no (default: ${DEFAULT-VALUE}).")
        boolean people,

        @ConsoleOption(
                name = "--queue",
                value = "ENGINE",
                standard = "builtin",
                description = "Who runs the jobs of corelink run: builtin for this node's own queue, or slurm (default:"
                        + " ${DEFAULT-VALUE}).")
        QueueEngine queue,

        @ConsoleOption(
                name = "--queue-order",
                value = "ORDER",
                standard = "fair",
                description =
                        "Who gets the next free GPU: fair for the waiting user who holds the fewest, or fifo for the"
                                + " oldest job (default: ${DEFAULT-VALUE}).")
        QueueOrder queueOrder,

        @ConsoleOption(
                name = "--slurm-turns",
                value = "CHOICE",
                standard = "no",
                description = "With Slurm, let users take turns by giving their detached jobs a nice value: yes or no"
                        + " (default: ${DEFAULT-VALUE}). Only for a Slurm with PriorityType=priority/basic.")
        boolean slurmTurns,

        @ConsoleOption(
                name = "--keep-awake",
                value = "CHOICE",
                standard = "yes",
                description =
                        "Keep this node from suspending while a job of corelink run is running: yes or no (default:"
                                + " ${DEFAULT-VALUE}).")
        boolean keepAwake,

        @ConsoleOption(
                name = "--history-size",
                value = "SIZE",
                standard = "1GB",
                description = "Disk space for metric history, such as 500MB, or 0 to keep none (default:"
                        + " ${DEFAULT-VALUE}).")
        HistorySize historySize,

        @ConsoleOption(
                name = "--energy-price",
                value = "PRICE",
                description = "Price per kWh, such as 0.30EUR, used to show GPU energy costs (default: none).")
        Optional<EnergyPrice> energyPrice,

        @ConsoleOption(
                name = "--process-kind",
                value = "PROGRAM=KIND",
                description =
                        "Count a program's GPU processes as a job, desktop or service, such as blender=desktop. Can be"
                                + " repeated.",
                variable = "CORELINK_PROCESS_KINDS")
        List<ProcessKindRule> processKinds,

        @ConsoleOption(
                name = "--gpu-activity",
                value = "CHOICE",
                standard = "no",
                description = "Measure SM, tensor and DRAM activity on Hopper and later GPUs: yes or no (default:"
                        + " ${DEFAULT-VALUE}).")
        boolean gpuActivity,

        BrowserAccess access) {
    /** The length of a session. */
    private static final long LONGEST_IDLE_MINUTES = 480;

    private static final int LONGEST_NAME = 40;

    public ConsoleSettings {
        ServerConfig.require(
                !siteName.isBlank() && PrintableText.isPrintable(siteName, LONGEST_NAME),
                "The site name must have 1 to " + LONGEST_NAME + " printable characters.");
        ServerConfig.require(
                labels.size() <= Label.MAX_LABELS, "A node can have at most " + Label.MAX_LABELS + " labels.");
        ServerConfig.require(
                pamService.matches("[A-Za-z0-9_-]{1,64}"), "The PAM service must be the name of a file in /etc/pam.d.");
        idleLimit = idleLimit.filter(Duration::isPositive);
        ServerConfig.require(
                idleLimit
                        .map(limit -> limit.toMinutes() >= 1 && limit.toMinutes() <= LONGEST_IDLE_MINUTES)
                        .orElse(true),
                "The idle limit must be 0 to " + LONGEST_IDLE_MINUTES + " minutes.");
        labels = List.copyOf(labels);
        processKinds = List.copyOf(processKinds);
    }

    /**
     * Reads the variables that {@link #toEnvironment} writes, and administrators set.
     *
     * @throws IllegalArgumentException if a value is invalid; the message contains its variable and the valid form
     */
    public static ConsoleSettings fromEnvironment(Variables variables) {
        return OptionRecord.create(ConsoleSettings.class, option -> option.read(variables));
    }

    /** All options as variables. */
    public Map<String, String> toEnvironment() {
        return OptionRecord.variables(this);
    }
}
