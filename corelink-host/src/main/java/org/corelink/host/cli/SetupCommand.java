package org.corelink.host.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.feature.terminal.SetupState;
import org.corelink.gossip.Mode;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.setup.ClusterSetup;
import org.corelink.host.setup.PackageFile;
import org.corelink.host.setup.SetupException;
import org.corelink.host.setup.SetupNodes;
import org.corelink.host.terminal.LocalClient;
import org.corelink.host.terminal.Terminal;
import org.corelink.job.QueueEngine;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.shared.JsonObject;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.terminal.LocalReply;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corelink setup}: turns machines into an encrypted cluster. */
@Command(
        description =
                "Uses your own SSH and sudo on Debian or Ubuntu. It checks all nodes, prints its plan and asks before"
                        + " it changes anything. Run it again to add, upgrade or repair nodes, or to continue after an"
                        + " interruption. Running and queued jobs go on.",
        footer = {
            "corelink setup ws1 ws2 ws3",
            "corelink setup --dry-run ws1 root@10.0.0.7",
            "corelink setup --new-ca ws1 ws2 ws3",
            "corelink setup --queue slurm ws1 ws2 ws3",
            "corelink setup"
        })
final class SetupCommand extends HostCommand {
    private static final int MAX_NODES = 254;

    /** Where setup and the manual's steps leave the installed package. */
    private static final Path INSTALLED = Path.of("/var/cache/corelink.deb");

    private static final Path SERVICE_DATA = Path.of("/var/lib/corelink");

    @Parameters(
            paramLabel = "NODE",
            arity = "0..*",
            split = "[,\\s]+",
            description =
                    "A host, SSH alias or user@host (default: this machine). The first node of a new cluster gets its"
                            + " CA.")
    private List<String> targets = new ArrayList<>();

    @Option(
            names = "--package",
            paramLabel = "FILE",
            description =
                    "The Debian package, once for each architecture (default: the clone's build, or the package that"
                            + " was installed here).")
    private List<Path> packages = new ArrayList<>();

    @Option(names = "--dry-run", description = "Check the nodes and print the plan, but change nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Don't ask before carrying out the plan.")
    private boolean yes;

    @Option(names = "--new-cluster", description = "Create a cluster even if the network already has an encrypted one.")
    private boolean newCluster;

    @Option(
            names = "--new-ca",
            description = "Replace a lost CA with a new one on the first node. Name all nodes. Jobs go on, and browsers"
                    + " need the new certificate.")
    private boolean newCa;

    @Option(
            names = "--readmit",
            paramLabel = "NODE",
            split = ",",
            description = "Let this evicted node rejoin without a question. --yes alone doesn't.")
    private List<String> readmitted = new ArrayList<>();

    @Option(
            names = "--queue",
            paramLabel = "ENGINE",
            description = "slurm installs and configures Slurm, as one queue for all nodes. builtin goes back.")
    private @Nullable String queue;

    @Option(
            names = "--no-cgroups",
            description = "With --queue slurm, don't confine jobs, where Slurm can't use cgroups.")
    private boolean withoutCgroups;

    /** The server's setting of the same name doesn't apply here. */
    private Optional<QueueEngine> engine() {
        if (!spec.commandLine().getParseResult().hasMatchedOption("--queue")) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(queue).map(QueueEngine::parse);
        } catch (IllegalArgumentException e) {
            throw invalid("Invalid value for --queue: " + e.getMessage());
        }
    }

    @Override
    void check(Host host) {
        boolean isForSlurm = engine().equals(Optional.of(QueueEngine.SLURM));
        if (withoutCgroups && !isForSlurm) {
            throw invalid("--no-cgroups requires --queue slurm");
        }
        if (targets.size() > MAX_NODES) {
            throw invalid("A cluster can have at most " + MAX_NODES + " nodes.");
        }
        for (String target : targets) {
            if (target.isEmpty() || target.endsWith(".deb") || target.matches("[^:/]++:[0-9]++")) {
                throw invalid("'" + target
                        + "' isn't a node. Write a port as ssh://HOST:PORT, and a package as --package FILE.");
            }
        }
    }

    /** The nodes have their own names and data directories. */
    @Override
    boolean isScript() {
        return true;
    }

    @Override
    ExitCode run(CommandContext context) throws IOException, InterruptedException {
        Terminal terminal = context.terminal();
        if (context.ownContainer().isPresent()) {
            terminal.printError(
                    "setup installs the systemd service, so it can't run in a container. Run it in a clone on a host.");
            return ExitCode.PREREQUISITE_MISSING;
        }
        try (SetupNodes nodes = new SetupNodes(terminal, targets)) {
            ClusterSetup.Options options = new ClusterSetup.Options(
                    commandLine(context, nodes), newCluster, newCa, readmitted, engine(), withoutCgroups);
            ClusterSetup setup = new ClusterSetup(nodes, terminal, readPackages(context.runner()), options);
            nodes.connect(
                    context.host().application().orElseThrow().resolve("lib"),
                    context.localNames().name(),
                    context.runner());
            boolean hasWork = setup.printPlan(clusterAddresses(context));
            if (dryRun) {
                return ExitCode.DONE;
            }
            if (hasWork && !yes && !terminal.confirm("Continue?")) {
                terminal.printError("Nothing was changed."
                        + (terminal.isInteractive()
                                ? ""
                                : " There is no terminal to confirm this. Add --yes to go ahead."));
                return terminal.isInteractive() ? ExitCode.FAILED : ExitCode.USAGE;
            }
            return apply(setup, terminal);
        } catch (SetupException e) {
            terminal.printProgress(String.valueOf(e.getMessage()));
            terminal.printError("Nothing was changed."
                    + (context.host().process().user().sudo() && !targets.isEmpty()
                            ? " Without sudo, setup uses your own SSH login instead of root's."
                            : ""));
            return ExitCode.PREREQUISITE_MISSING;
        }
    }

    /** Empty unless this machine's service is in an encrypted cluster. */
    private static List<InetAddress> clusterAddresses(CommandContext context) throws IOException, InterruptedException {
        boolean isEncrypted = askState(context, SERVICE_DATA)
                .filter(state -> state.mode() != Mode.OPEN)
                .isPresent();
        return isEncrypted
                ? context.host().attachments().stream().map(Attachment::address).toList()
                : List.of();
    }

    /** Empty unless a server with this data directory responds. */
    static Optional<SetupState> askState(CommandContext context, Path data) throws InterruptedException {
        LocalReply reply = new LocalClient(
                        context.host().application(), Optional.empty(), Optional.of(data), context.terminal())
                .call(SetupState.COMMAND, List.of());
        return reply.output().startsWith("{")
                ? Optional.of(SetupState.read(JsonObject.read(reply.output())))
                : Optional.empty();
    }

    private static ExitCode apply(ClusterSetup setup, Terminal terminal) throws InterruptedException {
        try {
            setup.confirmEvicted();
            boolean isComplete = setup.apply();
            setup.keptOut().forEach(terminal::printError);
            if (!setup.keptOut().isEmpty()) {
                return ExitCode.FAILED;
            }
            return isComplete ? ExitCode.DONE : ExitCode.INCOMPLETE;
        } catch (SetupException e) {
            terminal.printProgress(String.valueOf(e.getMessage()));
            terminal.printError("Setup isn't finished. To continue, run the same command again.");
            return ExitCode.FAILED;
        }
    }

    private String commandLine(CommandContext context, SetupNodes nodes) {
        return context.host().command() + " setup"
                + (yes && !context.terminal().isInteractive() ? " --yes" : "")
                + (dryRun ? " --dry-run" : "")
                + (newCa ? " --new-ca" : "")
                + engine().map(engine -> " --queue " + engine.name().toLowerCase(Locale.ROOT))
                        .orElse("")
                + (withoutCgroups ? " --no-cgroups" : "")
                + packages.stream()
                        .map(file -> " --package " + ShellWord.of(file))
                        .collect(Collectors.joining())
                + nodes.targets().stream()
                        .map(target -> " " + ShellWord.of(target))
                        .collect(Collectors.joining());
    }

    private List<PackageFile> readPackages(ProgramRunner runner) throws SetupException, InterruptedException {
        Map<String, PackageFile> byArchitecture = new LinkedHashMap<>();
        for (Path path : packages.isEmpty() ? defaultPackage(runner).stream().toList() : packages) {
            PackageFile file = PackageFile.read(path, runner);
            if (byArchitecture.put(file.architecture(), file) != null) {
                throw new SetupException(
                        "There are two packages for " + file.architecture() + ". Name only one of them.");
            }
        }
        return List.copyOf(byArchitecture.values());
    }

    /** A clone's script names its build. */
    private static Optional<Path> defaultPackage(ProgramRunner runner) throws InterruptedException {
        Optional<Path> built =
                Optional.ofNullable(System.getenv("CORELINK_BUILT_PACKAGE")).map(Path::of);
        return built.isEmpty() && PackageFile.isInstalled(INSTALLED, runner) ? Optional.of(INSTALLED) : built;
    }
}
