package org.corelink.host.cli;

import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.gossip.Mode;
import org.corelink.gossip.MulticastCheck;
import org.corelink.gossip.MulticastCheck.Sender;
import org.corelink.gossip.net.NetworkInterfaces;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.enrolment.Endpoint;
import org.corelink.host.machine.ClusterFindings;
import org.corelink.host.machine.ClusterFindings.ClusterSettings;
import org.corelink.host.machine.ClusterPorts;
import org.corelink.host.machine.ContainerState.Origin;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.machine.Finding;
import org.corelink.host.machine.Finding.Severity;
import org.corelink.host.machine.HostFacts;
import org.corelink.host.machine.ImageServer;
import org.corelink.host.machine.NodePath;
import org.corelink.host.machine.PathSurvey;
import org.corelink.host.machine.PathSurvey.OnlyIpv6Exception;
import org.corelink.host.machine.Prerequisites;
import org.corelink.host.machine.Prerequisites.Requirements;
import org.corelink.host.terminal.ConsoleReport;
import org.corelink.host.terminal.Terminal;
import org.corelink.job.QueueEngine;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.linux.HostCounters;
import org.corelink.node.slurm.SlurmJobs;
import org.corelink.server.config.GossipSettings;
import org.corelink.server.gossip.StoredMode;
import org.corelink.shared.JsonFields;
import org.corelink.shared.StartException;
import org.corelink.shared.files.FileErrors;
import org.corelink.ui.terminal.LocalReply;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corelink check}: checks this host for the installation that it has. {@code --fix} runs commands that fix problems. */
@picocli.CommandLine.Command(
        description =
                "Covers the GPU driver, ports, the firewall, multicast and the clock. It also covers Docker if that is"
                        + " installed and this node uses neither the service nor serve, or with --no-gpu or --any-os.",
        footer = {"sudo corelink check --fix", "corelink check ws2"})
final class CheckCommand extends HostCommand {
    /** Enough to install a package. */
    private static final Duration FIX_TIME = Duration.ofMinutes(15);

    /** Longest time between two heartbeats of a node, and a second more. */
    private static final Duration LISTENING = Duration.ofSeconds(7);

    private static final int SUBJECT_WIDTH = 16;

    @Mixin
    private final ContainerOptions container = new ContainerOptions();

    @Mixin
    private final CommandSpec gossipOptions = DeclaredOptions.of(GossipSettings.class);

    @Parameters(
            arity = "0..1",
            paramLabel = "HOST",
            converter = OptionValues.PeerAddress.class,
            description = "Test the connection to another node instead.")
    private @Nullable String other;

    @Option(names = "--fix", description = "Offer to fix what's wrong. Asks before each change.")
    private boolean fix;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    void check(Host host) throws IOException {
        gossip().check(host, this);
    }

    @Override
    ExitCode run(CommandContext context) throws IOException, InterruptedException {
        context.terminal().printProgress("Looking for other nodes (" + LISTENING.toSeconds() + " seconds)...");
        MulticastCheck heard = context.host().multicasts(gossip().config(), LISTENING);
        if (other != null) {
            return print(context, path(other, context.host(), heard));
        }
        List<Finding> cluster = cluster(context, heard);
        List<Finding> findings = findings(context, heard, cluster);
        ExitCode result = print(context, findings);
        if (fix && fix(context, findings)) {
            context.terminal().printProgress("Checking again...");
            return print(context, findings(context, heard, cluster));
        }
        return result;
    }

    private GossipOptions gossip() {
        return new GossipOptions(DeclaredOptions.read(GossipSettings.class, gossipOptions));
    }

    private List<Finding> path(String name, Host host, MulticastCheck heard) throws IOException, InterruptedException {
        Requirements requirements = container.requirements(gossip().given().port());
        try {
            NodePath path = PathSurvey.to(name, requirements, host.attachments());
            return path.findings(
                    requirements, heard, NetworkInterfaces.unusedLeadingTo(path.address(), gossip().config()));
        } catch (OnlyIpv6Exception e) {
            return List.of(new Finding(
                    Severity.FAIL,
                    "Address",
                    String.valueOf(e.getMessage()),
                    "Give that node a private IPv4 address on the cluster's network.",
                    List.of()));
        } catch (UnknownHostException e) {
            return List.of(new Finding(
                    Severity.FAIL,
                    "Address",
                    "Can't resolve " + name + ".",
                    "Check the spelling and DNS, or use its IP address.",
                    List.of()));
        }
    }

    /** The other nodes, from multicasts and the running console of this host. */
    private List<Finding> cluster(CommandContext context, MulticastCheck heard)
            throws IOException, InterruptedException {
        try {
            CertificateStore store = context.store();
            Path keyring = store.groupKeys(context.localNames()).file();
            GossipSettings given = gossip().given();
            Mode mode = given.mode().isPresent() ? given.mode().get() : StoredMode.of(keyring);
            ConsoleReport report = new ClusterAccess(context)
                    .report(context.ownContainer()
                            .flatMap(OwnContainer::server)
                            .map(ImageServer::port)
                            .orElse(container.port));
            List<Finding> findings = new ArrayList<>(ClusterFindings.of(
                    heard,
                    new ClusterSettings(mode, given.port(), !given.peers().isEmpty()),
                    report.missing()));
            report.problems()
                    .forEach(problem -> findings.add(
                            new Finding(Severity.WARN, "This node", problem.text(), problem.nextStep(), List.of())));
            return findings;
        } catch (StartException | StoreException e) {
            return List.of(new Finding(Severity.WARN, "Other nodes", String.valueOf(e.getMessage()), "", List.of()));
        }
    }

    private ExitCode print(CommandContext context, List<Finding> findings) {
        if (json) {
            context.terminal()
                    .print(findings.stream().map(CheckCommand::toJson).collect(Collectors.joining(",", "[", "]")));
        } else {
            findings.forEach(finding -> print(finding, context.terminal()));
        }
        return Prerequisites.isBlocked(findings) ? ExitCode.PREREQUISITE_MISSING : ExitCode.DONE;
    }

    private List<Finding> findings(CommandContext context, MulticastCheck heard, List<Finding> cluster)
            throws InterruptedException {
        Finding results = Prerequisites.jobResults(
                HostCounters.OF_HOST.kernelRelease(), context.ownContainer().isPresent());
        if (context.ownContainer().isPresent()) {
            Finding skipped = new Finding(
                    Severity.OK,
                    "Container",
                    "Docker, the GPU driver and the firewall can only be checked on the host.",
                    "",
                    List.of());
            return Stream.concat(Stream.of(skipped, results), cluster.stream()).toList();
        }
        Requirements requirements = new Requirements(ports(context), !container.noGpu, container.anyOs);
        HostFacts facts = context.host().facts(requirements, context.runner());
        boolean isRunning = heard.senders().stream().anyMatch(Sender::isOwn);
        HostFacts known = isRunning ? facts.withNode() : facts;
        boolean isContainerAsked = isFlagForm || container.noGpu || container.anyOs;
        List<Finding> findings = new ArrayList<>(
                isContainerAsked
                        ? Prerequisites.forContainer(known, requirements)
                        : forInstallation(context, known, requirements));
        findings.add(results);
        slurm(context).ifPresent(findings::add);
        findings.addAll(cluster);
        return findings;
    }

    private ClusterPorts ports(CommandContext context) {
        boolean hasJoined;
        try {
            hasJoined =
                    context.store().enrolment(context.localNames()).membership().isPresent();
        } catch (IOException | StoreException _) {
            // The findings about other nodes report it. Until then, all ports count.
            hasJoined = false;
        }
        return new ClusterPorts(
                container.port,
                gossip().given().port(),
                configuredPort(context, "invite-port").orElse(Endpoint.DEFAULT_PORT),
                configuredPort(context, "ca-port").orElse(Endpoint.CA_PORT),
                hasJoined);
    }

    private static Optional<Integer> configuredPort(CommandContext context, String setting) {
        return context.settings()
                .of(setting)
                .map(Settings.Setting::argument)
                .filter(text -> text.matches("[0-9]{1,5}"))
                .map(Integer::valueOf);
    }

    /** Checks for the server that runs without Docker, else for the container, else for the service, else for what Docker allows. */
    private static List<Finding> forInstallation(CommandContext context, HostFacts facts, Requirements requirements)
            throws InterruptedException {
        List<Finding> forHost = Prerequisites.forHost(facts, requirements);
        if (StatusCommand.isRunningOnHost(context)) {
            return forHost;
        }
        boolean isServiceInUse = DataFolder.isServiceInUse(context.host());
        if (hasContainer(context, isServiceInUse)) {
            return Prerequisites.forContainer(facts, requirements);
        }
        // A server can run without responding to this user.
        Optional<Finding> outage =
                StatusCommand.isRunningHere(context) ? Optional.empty() : ServiceAdvice.outage(context);
        if (outage.isPresent() || isServiceInUse || !StatusCommand.isDockerInstalled(context)) {
            return Stream.concat(outage.stream(), forHost.stream()).toList();
        }
        return Prerequisites.forContainer(facts, requirements);
    }

    /** A stopped container doesn't count on a node that has switched to the service. */
    private static boolean hasContainer(CommandContext context, boolean isServiceInUse) throws InterruptedException {
        try {
            return context.docker()
                    .state()
                    .filter(state -> state.origin() != Origin.OTHER && (state.running() || !isServiceInUse))
                    .isPresent();
        } catch (DockerException e) {
            // Docker is missing, stopped or not for this user.
            return false;
        }
    }

    /** Empty unless Slurm runs jobs on this node. */
    private Optional<Finding> slurm(CommandContext context) throws InterruptedException {
        try {
            if (!SlurmJobs.ofHost().hasNodeDaemon()) {
                return Optional.empty();
            }
        } catch (IOException e) {
            return Optional.of(new Finding(
                    Severity.WARN, "Slurm", "Can't look for slurmd: " + FileErrors.describe(e) + ".", "", List.of()));
        }
        LocalReply engine = new ClusterAccess(context).local(null).call("queue-engine", List.of());
        return Optional.of(Prerequisites.slurm(engine.output().strip().equals(QueueEngine.SLURM.name())));
    }

    private static void print(Finding finding, Terminal terminal) {
        String subject = finding.subject()
                + " ".repeat(Math.max(1, SUBJECT_WIDTH - finding.subject().length()));
        terminal.print(
                finding.severity(),
                subject + finding.text() + (finding.advice().isEmpty() ? "" : " " + finding.advice()));
    }

    private static String toJson(Finding finding) {
        return JsonFields.toText(fields -> fields.text("subject", finding.subject())
                .text("result", finding.severity().name())
                .text("text", finding.text())
                .text("advice", finding.advice()));
    }

    /** Whether a command was run. */
    private static boolean fix(CommandContext context, List<Finding> findings) throws InterruptedException {
        boolean isChanged = false;
        for (Finding finding : findings) {
            if (finding.severity() != Severity.OK && !finding.fix().isEmpty()) {
                isChanged |= offer(context, finding);
            }
        }
        if (!isChanged) {
            context.terminal().printProgress("Nothing was changed.");
        }
        return isChanged;
    }

    private static boolean offer(CommandContext context, Finding finding) throws InterruptedException {
        Terminal terminal = context.terminal();
        boolean isRoot = context.host().process().root();
        List<Command> commands =
                finding.fix().stream().map(argv -> asRoot(argv, isRoot)).toList();
        terminal.printProgress(finding.subject() + ": " + finding.text() + " These commands fix it:");
        commands.forEach(command -> terminal.printProgress("  " + command));
        if (!terminal.confirm("Run them?")) {
            return false;
        }
        for (Command command : commands) {
            ProgramResult result = context.runner().run(command, terminal::printProgress);
            if (!result.isSuccess()) {
                terminal.printError(result.failure() + ". Run the command yourself, or ask this node's admin.");
                return true;
            }
        }
        return true;
    }

    private static Command asRoot(List<String> argv, boolean isRoot) {
        List<String> command = new ArrayList<>();
        if (!isRoot) {
            command.add("sudo");
        }
        command.addAll(argv);
        return new Command(command, FIX_TIME);
    }
}
