package org.corelink.host.cli;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.feature.admin.RemoveAction;
import org.corelink.feature.admin.users.RoleAction;
import org.corelink.job.command.JobSyntax;
import org.corelink.job.reservation.ReservationSyntax;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.terminal.CommandSyntax;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The commands of {@code corelink}. Each is typed as {@code verb} or as {@code --verb}. A command's class can add a longer text with
 * {@code @Command(description)} and examples with {@code @Command(footer)}.
 */
enum Subcommand {
    SETUP("setup", Group.SERVER, "Install, upgrade and encrypt a cluster over SSH", SetupCommand::new),
    SERVE("serve", Group.SERVER, "Run CoreLink in the foreground until Ctrl-C", ServeCommand::new),
    DEMO("demo", Group.SERVER, "Try CoreLink in a pretend lab, without a GPU", DemoCommand::new),
    LOGIN("login", Group.SERVER, "Print a one-time sign-in link for the web UI", LoginCommand::new),

    START("start", Group.CONTAINER, "Start CoreLink in a container, now and at every boot", StartCommand::new),
    STOP("stop", Group.CONTAINER, "Stop the container", StopCommand::new),
    RESTART("restart", Group.CONTAINER, "Restart the container with the current build", RestartCommand::new),

    LOGS_FOLLOW("logs-follow", Group.CONTAINER, "Follow the container's log until Ctrl-C", () -> new LogsCommand(true)),
    BUILD("build", Group.CONTAINER, "Build the container image", BuildCommand::new),

    STATUS("status", Group.CLUSTER, "Show how CoreLink runs here, free GPUs and active alerts", StatusCommand::new),
    NODES(TerminalSyntax.NODES, Group.CLUSTER, () -> new NodesCommand(TerminalSyntax.NODES)),
    TOP(TerminalSyntax.TOP, Group.CLUSTER, TopCommand::new),
    JOBS(TerminalSyntax.JOBS, Group.CLUSTER, JobsCommand::new),
    MODELS(TerminalSyntax.MODELS, Group.CLUSTER, ModelsCommand::new),
    FITS("fits", Group.CLUSTER, "Find nodes with enough free GPU memory for a model", FitsCommand::new),

    RUN(ReservationSyntax.RUN, Group.GPUS, RunCommand::new),
    LOGS(JobSyntax.LOGS, Group.GPUS, () -> new JobControlCommand(JobSyntax.LOGS)),
    WAIT(JobSyntax.WAIT, Group.GPUS, () -> new JobControlCommand(JobSyntax.WAIT)),
    KILL(JobSyntax.KILL, Group.GPUS, () -> new JobControlCommand(JobSyntax.KILL)),
    RERUN(JobSyntax.RERUN, Group.GPUS, () -> new JobControlCommand(JobSyntax.RERUN)),
    EDIT(JobSyntax.EDIT, Group.GPUS, () -> new JobControlCommand(JobSyntax.EDIT)),
    RESERVE(ReservationSyntax.RESERVE, Group.GPUS),
    RELEASE(ReservationSyntax.RELEASE, Group.GPUS),

    SEAL("encrypt", Group.ENCRYPTION, "Turn on encryption for cluster traffic", SealCommand::new),
    INVITE("invite", Group.ENCRYPTION, "Print a join command for new nodes and wait for them", InviteCommand::new),
    JOIN("join", Group.ENCRYPTION, "Join an encrypted cluster with an invitation", JoinCommand::new),
    EVICT("evict", Group.ENCRYPTION, "Remove a node and replace the keys on all the others", EvictCommand::new),
    ROTATE_KEYS("rotate-keys", Group.ENCRYPTION, "Replace the cluster key without downtime", RotateKeysCommand::new),
    AGENT("agent", Group.ENCRYPTION, "Keep the container's certificate and keys up to date", AgentCommand::new),

    CHECK("check", Group.ADMIN, "Check this node's prerequisites and network", CheckCommand::new),
    CONFIG("config", Group.ADMIN, "Show the current settings and where they come from", ConfigCommand::new),
    ROLE(RoleAction.SYNTAX, Group.ADMIN),
    REMOVE(RemoveAction.SYNTAX, Group.ADMIN),
    DRAIN(ReservationSyntax.DRAIN, Group.ADMIN),
    UNDRAIN(ReservationSyntax.UNDRAIN, Group.ADMIN),
    MAY_RESTART("may-restart", Group.ADMIN, "Hold this node for a reboot, if that is safe now", MayRestartCommand::new),
    WAKE("wake", Group.ADMIN, "Power on a node with Wake-on-LAN and wait for it", WakeCommand::new),
    GPU_REPORT("gpu-report", Group.ADMIN, "Print this node's GPU details for a support case", GpuReportCommand::new),
    GET_CA("get-ca", Group.ADMIN, "Show the CA certificate and how to trust it in browsers", GetCaCommand::new),
    REGEN_CERT("regen-cert", Group.ADMIN, "Create a new key and certificate for this node", RegenCertCommand::new),
    BACKUP("backup", Group.ADMIN, "Save keys, certificates and settings to a file", BackupCommand::new),
    RESTORE("restore", Group.ADMIN, "Restore a backup, or copy another user's data directory", RestoreCommand::new),

    COMPLETION("completion", Group.HELP, "Print the completion script for bash and zsh", CompletionCommand::new),
    MAN("man", Group.HELP, "Print the man page", ManCommand::new);

    private final String verb;
    private final Group group;
    private final String summary;

    @SuppressWarnings("ImmutableEnumChecker") // A constructor, which has no state.
    private final Supplier<HostCommand> command;

    Subcommand(CommandSyntax syntax, Group group) {
        this(syntax, group, () -> new ClusterCommand(syntax));
    }

    Subcommand(CommandSyntax syntax, Group group, Supplier<HostCommand> command) {
        this(syntax.verb(), group, syntax.summary(), command);
    }

    Subcommand(String verb, Group group, String summary, Supplier<HostCommand> command) {
        this.verb = verb;
        this.group = group;
        this.summary = summary;
        this.command = command;
    }

    /** The sections of the full help, in order. */
    enum Group {
        CLUSTER("View the cluster"),
        GPUS("Use GPUs"),
        SERVER("Run CoreLink"),
        CONTAINER("Manage the Docker container (not serve or the systemd service)"),
        ENCRYPTION("Encrypt the cluster"),
        ADMIN("Administer nodes"),
        HELP("Get help");

        private final String heading;

        Group(String heading) {
            this.heading = heading;
        }

        String heading() {
            return heading;
        }
    }

    /** The command for a verb such as {@code serve}. */
    static Optional<Subcommand> ofVerb(String word) {
        return Arrays.stream(values())
                .filter(command -> command.verbs().contains(word))
                .findFirst();
    }

    /** The command for a flag such as {@code --serve}. */
    static Optional<Subcommand> ofFlag(String word) {
        return word.startsWith("--") ? ofVerb(word.substring(2)).filter(Subcommand::hasFlagForm) : Optional.empty();
    }

    static Stream<Subcommand> of(Group group) {
        return Arrays.stream(values()).filter(command -> command.group == group);
    }

    /** The commands that have this option. Slow, because it builds every parser. */
    static List<Subcommand> with(String option) {
        return Arrays.stream(values())
                .filter(command -> command.spec().optionsMap().containsKey(option))
                .toList();
    }

    /** The name that help and messages show. */
    String verb() {
        return verb;
    }

    /** All names of this command, starting with {@link #verb}. */
    List<String> verbs() {
        return switch (this) {
            case SEAL -> List.of(verb, "seal");
            case KILL -> List.of(verb, "cancel");
            default -> List.of(verb);
        };
    }

    /** {@code --wait} is an option of {@code may-restart}. */
    boolean hasFlagForm() {
        return this != WAIT && this != KILL && this != RERUN && this != ROLE && this != REMOVE && this != SETUP;
    }

    /** Whether its standard output has next steps, and no text of users. */
    boolean printsAdvice() {
        return group == Group.ENCRYPTION
                || EnumSet.of(SERVE, START, STOP, RESTART, REGEN_CERT, RESTORE).contains(this);
    }

    /** Whether it can stop work, or replace data or keys. */
    boolean isDestructive() {
        return EnumSet.of(KILL, STOP, RESTART, EVICT, RESTORE, DRAIN, RELEASE, REGEN_CERT, REMOVE)
                .contains(this);
    }

    Group group() {
        return group;
    }

    /** One line for lists of commands, without a period. */
    String summary() {
        return summary;
    }

    CommandLine parser() {
        HostCommand options = command.get();
        CommandLine parser = new CommandLine(options).setCommandName(verb);
        CommandSpec spec = parser.getCommandSpec();
        options.declare(spec);
        if (options.isScript()) {
            List.of("--hostname", "--domain", "--node-names", "--data", "--verbose")
                    .forEach(name -> spec.remove(spec.findOption(name)));
        }
        OptionValues.register(parser);
        return parser;
    }

    CommandSpec spec() {
        return parser().getCommandSpec();
    }

    /** The options that nearly all commands have. */
    static List<OptionSpec> globalOptions() {
        return MAN.spec().options();
    }
}
