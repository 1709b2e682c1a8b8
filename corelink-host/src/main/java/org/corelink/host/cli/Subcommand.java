package org.corelink.host.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The commands of {@code corelink}, in the order of the help. */
enum Subcommand {
    SERVE("--serve", Group.CONSOLE, "Runs the console in the foreground until Ctrl-C.", ServeCommand::new),
    START(
            "--start",
            Group.CONSOLE,
            "Starts the console in a container, which starts again with the host.",
            StartCommand::new),
    STOP("--stop", Group.CONSOLE, "Stops the container.", StopCommand::new),
    RESTART(
            "--restart",
            Group.CONSOLE,
            "Restarts the container, and waits until the console answers.",
            RestartCommand::new),
    STATUS("--status", Group.CONSOLE, "Shows whether the container runs.", StatusCommand::new),
    LOGS("--logs", Group.CONSOLE, "Prints the container's log.", () -> new LogsCommand(false)),
    LOGS_FOLLOW(
            "--logs-follow",
            Group.CONSOLE,
            "Prints the end of the log and new lines, until Ctrl-C.",
            () -> new LogsCommand(true)),

    NODES("--nodes", Group.CLUSTER, "Prints a table of the nodes and GPUs of the cluster.", NodesCommand::new),
    TOP("--top", Group.CLUSTER, "Shows this table live in the terminal, until q.", TopCommand::new),
    MODELS(
            "--models",
            Group.CLUSTER,
            "Prints which models the nodes serve, how they are used, and their addresses.",
            ModelsCommand::new),
    FITS("--fits", Group.CLUSTER, "Prints which nodes have room for a model.", FitsCommand::new),
    RUN("--run", Group.CLUSTER, "Runs a program on free GPUs of this node, or waits for them.", RunCommand::new),
    MAY_RESTART(
            "--may-restart",
            Group.CLUSTER,
            "Checks whether this node may restart: its GPUs are unused, and no other node restarts.",
            MayRestartCommand::new),
    WAKE(
            "--wake",
            Group.CLUSTER,
            "Starts a node that is off, by Wake-on-LAN, and waits until it runs.",
            WakeCommand::new),
    GPU_REPORT(
            "--gpu-report",
            Group.CLUSTER,
            "Prints what a vendor asks about the GPUs of this node, with their faults.",
            GpuReportCommand::new),

    SEAL("--seal", Group.SEALED, "Creates the keys of a sealed cluster, or sets the mode of gossip.", SealCommand::new),
    INVITE("--invite", Group.SEALED, "Invites nodes: prints a line to paste on them, and waits.", InviteCommand::new),
    JOIN("--join", Group.SEALED, "Joins the cluster of the inviting node.", JoinCommand::new),
    EVICT("--evict", Group.SEALED, "Evicts a node: replaces the keys on all other nodes.", EvictCommand::new),
    ROTATE_KEYS(
            "--rotate-keys",
            Group.SEALED,
            "Replaces the cluster key on all nodes without interruption.",
            RotateKeysCommand::new),
    AGENT(
            "--agent",
            Group.SEALED,
            "Renews certificate and keys for a console in the container, until Ctrl-C.",
            AgentCommand::new),

    GET_CA("--get-ca", Group.HOST, "Shows the CA certificate and how to install it in browsers.", GetCaCommand::new),
    REGEN_CERT("--regen-cert", Group.HOST, "Creates a new key and certificate for this node.", RegenCertCommand::new),
    CHECK("--check", Group.HOST, "Checks whether this host has what the container needs.", CheckCommand::new),
    BUILD("--build", Group.HOST, "Builds the container's image.", BuildCommand::new),
    BACKUP("--backup", Group.HOST, "Saves keys, certificates and settings in a file.", BackupCommand::new),
    RESTORE("--restore", Group.HOST, "Restores a backup, or copies the data folder of a user.", RestoreCommand::new),
    CONFIG("--config", Group.HOST, "Prints the settings in effect and their sources.", ConfigCommand::new),
    COMPLETION("--completion", Group.HOST, "Prints a completion script for bash and zsh.", CompletionCommand::new),
    MAN("--man", Group.HOST, "Prints the manual page: corelink --man | man -l -", ManCommand::new);

    private static final int NAME_WIDTH = 18;

    /** Commands and their meaning. */
    private static final List<List<String>> EXAMPLES = List.of(
            List.of("--serve --port 8443", "the console without Docker, until Ctrl-C"),
            List.of("--nodes --search 'memfree>20GiB'", "the GPUs with that much free memory"),
            List.of("--run 2 -- python train.py", "a program on two free GPUs"),
            List.of("--start --help", "the options of a command; /etc/corelink.conf can set them"));

    private final String option;
    private final Group group;
    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // A constructor, which has no state.
    private final Supplier<HostCommand> command;

    Subcommand(String option, Group group, String description, Supplier<HostCommand> command) {
        this.option = option;
        this.group = group;
        this.description = description;
        this.command = command;
    }

    enum Group {
        CONSOLE("Run the console"),
        CLUSTER("Look at the cluster"),
        SEALED("Seal the cluster"),
        HOST("Set up this host");

        private final String heading;

        Group(String heading) {
            this.heading = heading;
        }

        String heading() {
            return heading;
        }
    }

    /** The command with this name, such as {@code --serve}. */
    static Optional<Subcommand> named(String option) {
        return Arrays.stream(values())
                .filter(command -> command.option.equals(option))
                .findFirst();
    }

    static Stream<Subcommand> of(Group group) {
        return Arrays.stream(values()).filter(command -> command.group == group);
    }

    static List<Subcommand> with(String option) {
        return Arrays.stream(values())
                .filter(command -> command.parser("").getCommandSpec().findOption(option) != null)
                .toList();
    }

    String option() {
        return option;
    }

    String description() {
        return description;
    }

    /** A parser of its options; {@code program} is the name of the program for the help. */
    CommandLine parser(String program) {
        HostCommand options = command.get();
        CommandLine parser = new CommandLine(options).setCommandName((program + " " + option).strip());
        CommandSpec spec = parser.getCommandSpec();
        options.refusedOptions().forEach(name -> spec.remove(spec.findOption(name)));
        parser.getCommandSpec().usageMessage().description(description + "%n");
        OptionValues.register(parser);
        return parser;
    }

    /** The options of this command, without the global ones. */
    List<OptionSpec> ownOptions() {
        List<String> common = new CommandLine(new GlobalOptions())
                .getCommandSpec().options().stream()
                        .map(OptionSpec::longestName)
                        .toList();
        return parser("").getCommandSpec().options().stream()
                .filter(each -> !common.contains(each.longestName())
                        && !List.of("--verbose", "--version", "--help").contains(each.longestName()))
                .toList();
    }

    /** The help without a command: all commands, and examples. */
    static List<String> overview(String program) {
        List<String> lines = new ArrayList<>(List.of(
                "Usage: " + program + " COMMAND [OPTIONS]",
                "CoreLink shows all nodes and GPUs of the LAN on every host."));
        for (Group group : Group.values()) {
            lines.add("");
            lines.add(group.heading() + ":");
            of(group)
                    .map(command -> "  " + command.option + " ".repeat(NAME_WIDTH - command.option.length())
                            + command.description)
                    .forEach(lines::add);
        }
        lines.add("");
        lines.add("Examples:");
        int width = EXAMPLES.stream()
                .mapToInt(example -> example.getFirst().length())
                .max()
                .orElseThrow();
        EXAMPLES.forEach(example -> lines.add("  " + program + " " + example.getFirst()
                + " ".repeat(width - example.getFirst().length() + 3) + example.getLast()));
        lines.add("");
        lines.add("Exit codes:");
        lines.add(Arrays.stream(ExitCode.values())
                .map(code -> code.number() + " " + code.meaning())
                .collect(Collectors.joining(", ", "  ", "")));
        return lines;
    }
}
