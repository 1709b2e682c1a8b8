package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.auth.LoginLinkMode;
import org.corelink.cluster.simulation.Demo;
import org.corelink.cluster.simulation.SimulatedLab;
import org.corelink.feature.admin.nodes.ClusterCa;
import org.corelink.feature.admin.nodes.Installation;
import org.corelink.feature.terminal.ServerFacts;
import org.corelink.feature.terminal.ServerFacts.Launch;
import org.corelink.gossip.Mode;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.NodeCertificate;
import org.corelink.host.cli.PortOptions.CaPortOption;
import org.corelink.host.enrolment.RenewalAgent;
import org.corelink.host.enrolment.StoreCa;
import org.corelink.host.machine.Finding;
import org.corelink.host.machine.HostFacts.ProcessFacts;
import org.corelink.host.machine.ImageServer;
import org.corelink.host.machine.Prerequisites;
import org.corelink.host.terminal.Terminal;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.gossip.StoredMode;
import org.corelink.server.process.ServerLog;
import org.corelink.shared.Impure;
import org.corelink.shared.StartException;
import org.corelink.shared.text.ShellWord;
import org.corelink.shared.tls.SiteCertificate;
import org.corelink.ui.terminal.LocalReply;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corelink serve}: runs the server in this process until Ctrl-C or SIGTERM. */
@Command(
        description = "In a terminal, it prints a one-time link that signs you in to the web UI. Port 443 and other"
                + " users' sign-ins require root.",
        footer = {"sudo corelink serve", "corelink serve --port 8443", "corelink serve --port 8443 --simulate 5"})
@Impure
final class ServeCommand extends HostCommand {
    private static final System.Logger LOG = System.getLogger(ServeCommand.class.getName());

    /** Not {@code /dev/console} or a serial line, which are often recorded. */
    private static final Pattern TERMINAL = Pattern.compile("/dev/(?:pts/[0-9]++|tty[0-9]*+)");

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "443",
            converter = OptionValues.AnyPort.class,
            description = "HTTPS port, or 0 for any free port (default: ${DEFAULT-VALUE}).")
    private int port;

    @Mixin
    private final ConsoleOptions console = new ConsoleOptions();

    @Option(
            names = "--gossip-keys",
            paramLabel = "FILE",
            description = "Cluster key file for --gossip encrypted or mixed (default: the keys from corelink encrypt or"
                    + " corelink join).")
    private @Nullable Path keys;

    @Mixin
    private final CaPortOption caPort = new CaPortOption();

    @Option(
            names = "--simulate",
            paramLabel = "N",
            defaultValue = "0",
            converter = OptionValues.Simulated.class,
            description = "Add N simulated nodes with 8 GPUs each, 0 to 254 (default: ${DEFAULT-VALUE}).")
    private int simulated;

    @Option(
            names = "--simulate-faults",
            description = "Give about half of the simulated nodes a fault, instead of one in eight, to try out alerts.")
    private boolean simulatesFaults;

    /** For {@code lib/demo}. */
    @Option(names = DemoCommand.SERVER_OPTION, hidden = true, defaultValue = "NONE")
    private Demo demo = Demo.NONE;

    @Override
    void check(Host host) throws IOException {
        console.check(host, this);
        if (keys != null && console.settings().gossip().mode().orElse(Mode.OPEN) == Mode.OPEN) {
            throw invalid("--gossip-keys requires --gossip encrypted or --gossip mixed");
        }
    }

    @Override
    ExitCode run(CommandContext context) throws IOException, StoreException, StartException, InterruptedException {
        Terminal terminal = context.terminal();
        Host host = context.host();
        Optional<Path> application = host.application();
        if (application.isEmpty()) {
            terminal.printError(
                    "The web UI's files are missing (war/ next to lib/). Start CoreLink with " + host.command());
            return ExitCode.FAILED;
        }
        ServerLog.configure(verbose);
        if (!verbose && context.ownContainer().isEmpty()) {
            ServerLog.quietInTerminal();
        }
        ProcessFacts facts = host.process();
        List<Finding> findings = Prerequisites.forServe(facts, port);
        findings.forEach(finding -> terminal.printError(finding.text() + " " + finding.advice()));
        if (Prerequisites.isBlocked(findings)) {
            return ExitCode.PREREQUISITE_MISSING;
        }
        Optional<SiteCertificate> site = console.certificate().read();
        CertificateStore store = context.announcedStore();
        HostNames names = context.names();
        NodeCertificate certificate = store.ensure(names);
        Path stored = keys != null ? keys : store.groupKeys(names).file();
        Optional<Mode> given = console.settings().gossip().mode();
        Mode chosen = given.isPresent() ? given.get() : StoredMode.of(stored);
        boolean isDemonstration = simulated > 0 && given.isEmpty() && chosen == Mode.OPEN;
        Path keyring = isDemonstration ? store.groupKeys(names).simulationKeys() : stored;
        ClusterCa clusterCa = clusterCa(context, store, names, isDemonstration);
        ServerConfig config = new ServerConfig(
                names.name(),
                port,
                application.get().resolve("war"),
                store.dataFolder(names),
                certificate.current().resolve(certificate.chain().getFileName()),
                certificate.current().resolve(certificate.privateKey().getFileName()),
                certificate.current().resolve("ca.crt"),
                isDemonstration ? Mode.MIXED : chosen,
                keyring,
                new SimulatedLab(simulated, simulatesFaults, demo),
                console.settings());
        try (ConsoleServer server = context.starter().start(config, clusterCa)) {
            new ConsoleAddresses(terminal, config.settings().access(), site)
                    .print(
                            names.attachedTo(host.reachableAttachments()),
                            server.port(),
                            certificate,
                            host.clock().instant());
            if (certificate.caIsNew()) {
                suggestFormerData(context);
            }
            console.gossip().reportUnusedInterfaces(host, terminal);
            console.saveIfAsked(this, context);
            Optional<OwnContainer> container = context.ownContainer();
            if (container.isPresent()) {
                Path ca = certificate.current().resolve("ca.crt");
                String path = config.settings().access().path().text();
                container.get().announce(new ImageServer(server.port(), path, config.data(), ca));
            }
            if (simulated == 0 && isOutputTerminal() && GpuVendor.isAbsent()) {
                terminal.print("This node has no NVIDIA or AMD GPU. To try CoreLink with pretend ones, run: "
                        + host.command() + " demo");
            }
            printSignIn(context, server.port());
            container
                    .map(own -> "To stop CoreLink: " + own.command("stop"))
                    .or(() -> Optional.of("Press Ctrl-C to stop CoreLink.")
                            .filter(_ -> ServerFacts.Launch.detect(application.get()) != ServerFacts.Launch.SERVICE))
                    .ifPresent(terminal::print);
            caPort.store(config.data(), terminal);
            try (RenewalAgent agent = new RenewalAgent(store, names, host::attachments, host.clock(), caPort.number)) {
                if (demo == Demo.NONE) {
                    agent.start();
                }
                server.awaitClose();
            }
        }
        return ExitCode.DONE;
    }

    private ClusterCa clusterCa(
            CommandContext context, CertificateStore store, HostNames names, boolean isDemonstration) {
        Installation installation = installation(context);
        if (keys != null) {
            return new ClusterCa.Unavailable(
                    "This node uses the key file from --gossip-keys, which CoreLink can't change.",
                    "To add a node, copy that file to it and start CoreLink there with the same options.",
                    installation);
        }
        if (isDemonstration) {
            return new ClusterCa.Unavailable(
                    "This server runs simulated nodes with temporary keys.",
                    demo == Demo.NONE
                            ? "To add real nodes, restart it without --simulate."
                            : "For real nodes, see \"Set up a cluster\" in the manual.",
                    installation);
        }
        StoreCa.Setup setup =
                new StoreCa.Setup(InviteCommand.configuredPort(context.settings()), caPort.number, installation);
        return new StoreCa(
                store, names, context.host()::attachments, context.host().clock(), setup);
    }

    private static Installation installation(CommandContext context) {
        return switch (Launch.detect(context.host().application().orElseThrow())) {
            case CONTAINER -> Installation.DOCKER;
            case SERVICE -> Installation.SERVICE;
            case SERVE -> context.host().command().contains("/") ? Installation.CLONE : Installation.COMMAND;
        };
    }

    /** A link is a credential, so it never goes to a pipe or a file, or to a container's terminal, which its engine logs. */
    private void printSignIn(CommandContext context, int httpsPort) throws IOException, InterruptedException {
        Terminal terminal = context.terminal();
        Optional<OwnContainer> container = context.ownContainer();
        String login = container
                        .map(own -> own.command("exec") + " corelink")
                        .orElse(context.host().command()) + " login";
        if (console.settings().loginLinks() == LoginLinkMode.NO) {
            terminal.print("Sign in with your Linux username and password.");
        } else if (container.isPresent() || !isOutputTerminal()) {
            terminal.print("Sign in with your Linux password, or get a one-time link with: " + login);
        } else {
            printLink(terminal, LoginCommand.requestLink(context, httpsPort, false), login);
        }
    }

    private static void printLink(Terminal terminal, LocalReply reply, String login) {
        terminal.print("");
        if (reply.exitCode() == 0) {
            terminal.print("Open this link to sign in:");
            terminal.print("  " + reply.output().strip());
            reply.error().lines().forEach(terminal::print);
            terminal.print("For a new link, run: " + login);
        } else {
            terminal.print("Couldn't create a sign-in link.");
            reply.error().lines().forEach(terminal::print);
        }
        terminal.print("");
    }

    /** Unlike {@link Terminal#width}, this doesn't depend on standard input or on the terminal having a size. */
    private static boolean isOutputTerminal() {
        try {
            return TERMINAL.matcher(
                            Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString())
                    .matches();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't tell whether standard output is a terminal.", e);
            return false;
        }
    }

    /** A system service has its own data folder, so it becomes a new node even if a user has run CoreLink on this host. */
    private static void suggestFormerData(CommandContext context) {
        Path folder = context.folder();
        context.host().dataFolders().stream()
                .filter(former -> !former.equals(folder))
                .forEach(former -> context.terminal()
                        .printError("This is a new node, but this machine already has a CoreLink data directory in "
                                + former
                                + ". To continue as the existing node, stop this one, delete " + folder
                                + ", and run: corelink restore " + ShellWord.of(former) + " --data "
                                + ShellWord.of(folder)));
    }
}
