package org.corelink.host.cli;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.feature.terminal.ServerFacts.Launch;
import org.corelink.gossip.Mode;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.GroupKeyStore;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.NodeCertificate;
import org.corelink.host.cli.ContainerOptions.ImageOptions;
import org.corelink.host.enrolment.JoinException;
import org.corelink.host.enrolment.Reenrolment;
import org.corelink.host.machine.ContainerSpec;
import org.corelink.host.machine.ContainerSpec.GpuAccess;
import org.corelink.host.machine.ContainerState;
import org.corelink.host.machine.ContainerSwap;
import org.corelink.host.machine.Docker;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.machine.Finding;
import org.corelink.host.machine.Finding.Severity;
import org.corelink.host.machine.HostFacts;
import org.corelink.host.machine.ImageBuild;
import org.corelink.host.machine.OldVolume;
import org.corelink.host.machine.Prerequisites;
import org.corelink.host.machine.Prerequisites.Requirements;
import org.corelink.host.terminal.Terminal;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.OptionRecord;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.RegularFile;
import org.corelink.shared.StartException;
import org.corelink.shared.tls.SiteCertificate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corelink start}: checks this host, provides the image, starts the container, and waits until the console answers. */
@Command(
        description = "Checks this node, builds the image if needed, and replaces the container if there is one. To run"
                + " without Docker, use 'corelink serve'.",
        footer = {"sudo corelink start", "corelink start --port 8443 --no-gpu"})
sealed class StartCommand extends HostCommand permits RestartCommand {
    static final String JOBS_WITHOUT_GPUS =
            "With --no-gpu, the container can't see the host's processes. It loses queued jobs, and track of running"
                    + " ones.";

    @Mixin
    final ContainerOptions container = new ContainerOptions();

    @Mixin
    final ConsoleOptions console = new ConsoleOptions();

    @Mixin
    private final ImageOptions image = new ImageOptions();

    @Option(names = "--yes", description = "Replace an existing container named corelink without asking.")
    boolean yes;

    @Option(names = "--regen-cert", description = "First create a new key and certificate for this node.")
    private boolean regenCert;

    @Override
    void check(Host host) throws IOException {
        console.check(host, this);
    }

    @Override
    final ExitCode run(CommandContext context)
            throws IOException, StoreException, StartException, DockerException, JoinException, InterruptedException {
        // Two commands at once would remove each other's containers. A home can be shared by several hosts.
        Path file = context.folder()
                .resolve(".container-"
                        + CertificateStore.fileName(context.localNames().name()) + ".lock");
        if (!Files.isWritable(context.folder())) {
            return runAlone(context);
        }
        try (FileChannel lock = FileChannel.open(
                RegularFile.requireOrMissing(file),
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS),
                PrivateFile.OWNER_ONLY)) {
            PrivateFile.giveToOwnerOfFolder(file);
            if (lock.tryLock() == null) {
                context.terminal().printProgress("Waiting for another start or restart to finish...");
                lock.lock();
            }
            return runAlone(context);
        }
    }

    ExitCode runAlone(CommandContext context)
            throws IOException, StoreException, StartException, DockerException, JoinException, InterruptedException {
        return context.refusesInContainer("restart")
                ? ExitCode.PREREQUISITE_MISSING
                : start(context, context.names(), List.of());
    }

    /** @param proxies see {@link ContainerSwap#start} */
    final ExitCode start(CommandContext context, HostNames names, List<String> proxies)
            throws IOException, StoreException, StartException, DockerException, JoinException, InterruptedException {
        Terminal terminal = context.terminal();
        Host host = context.host();
        Docker docker = context.docker();
        Optional<SiteCertificate> site = console.certificate().read();
        if (isBlocked(context)) {
            return ExitCode.PREREQUISITE_MISSING;
        }
        // Before the question and the build, which takes minutes.
        CertificateStore store = context.announcedStore();
        ContainerSwap.recover(docker, terminal::printError);
        Optional<ContainerState> replaced = docker.state();
        if (replaced.isPresent() && !yes && !new ContainerConsent(context).allowsReplacing(replaced.get())) {
            return ExitCode.FAILED;
        }
        if (replaced.filter(present -> present.origin() == ContainerState.Origin.START)
                .isPresent()) {
            warnOfChanges(context, replaced.get());
        }
        Optional<ImageBuild> build = image.build(context);
        if (build.isEmpty() || !provideImage(context, build.get())) {
            return ExitCode.FAILED;
        }
        NodeCertificate certificate = provideCertificate(context, store, names);
        console.certificate().copy(store, names);
        requireKeys(console.settings().gossip().mode(), store.groupKeys(names));
        Path data = store.dataFolder(names);
        ContainerSpec wanted = spec(context, build.get().image(), names, certificate, data);
        if (replaced.filter(ContainerState::running).isPresent()) {
            // If NVIDIA's toolkit is broken, the previous container couldn't start again either.
            docker.requireGpus(wanted);
        }
        OldVolume volume = new OldVolume(docker);
        boolean isVolumeDue = volume.isDue(wanted.image(), data);
        try (ContainerSwap swap = new ContainerSwap(docker, terminal::printError)) {
            if (replaced.isPresent()) {
                swap.park(replaced.get());
            }
            // Only now, because the previous container writes to the volume until it stops.
            if (isVolumeDue) {
                volume.adopt(wanted.image(), data).forEach(terminal::print);
                // Sets the owner of the copied files.
                store.dataFolder(names);
            }
            swap.start(wanted, proxies);
            if (!new ConsoleWait(terminal, host, docker)
                    .isServed(container.port, certificate.ca().file(), replaced.isEmpty())) {
                return ExitCode.FAILED;
            }
            swap.confirm();
        }
        if (printsDetails(terminal)) {
            new ConsoleAddresses(terminal, console.settings().access(), site)
                    .print(
                            names.attachedTo(host.reachableAttachments()),
                            container.port,
                            certificate,
                            host.clock().instant());
        } else {
            terminal.printProgress(
                    VERSION + " is running" + (certificate.reason() == null ? "." : " with a new certificate."));
            Optional.ofNullable(certificate.reminder()).ifPresent(terminal::printError);
        }
        console.gossip().reportUnusedInterfaces(host, terminal);
        console.saveIfAsked(this, context);
        new RenewalAdvice(context, store, names).print(certificate, site);
        printResult(terminal);
        return ExitCode.DONE;
    }

    /** Names what the new container loses, although no option has asked for that. */
    private void warnOfChanges(CommandContext context, ContainerState present)
            throws DockerException, InterruptedException {
        Map<String, String> before = context.docker().settings().values();
        Map<String, String> after = console.settings().toEnvironment();
        String dropped = Stream.concat(
                        Stream.of("--port").filter(_ -> present.port() != null && present.port() != container.port),
                        OptionRecord.options(ConsoleSettings.class)
                                .filter(option -> before.containsKey(option.variable())
                                        && (option.type() == Path.class
                                                ? !after.containsKey(option.variable())
                                                : !before.get(option.variable()).equals(after.get(option.variable()))))
                                .map(option -> option.declaration().name()))
                .filter(name -> !isGiven(name)
                        && context.settings().of(name.substring(2)).isEmpty())
                .collect(Collectors.joining(", "));
        if (!dropped.isEmpty()) {
            context.terminal()
                    .printError("These options go back to their defaults: " + dropped
                            + ". To keep them, press Ctrl-C and use 'corelink restart'.");
        }
        if (present.gpus() && container.noGpu) {
            context.terminal().printError(JOBS_WITHOUT_GPUS);
        }
    }

    final boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    boolean printsDetails(Terminal terminal) {
        return true;
    }

    void printResult(Terminal terminal) {
        terminal.printProgress(
                "A job queue for all users, which also survives a reboot, needs the service. 'corelink setup' installs"
                        + " it.");
        terminal.print("Sign in with your Linux account. No password? Run 'corelink login' for a sign-in link.");
        terminal.print("To stop CoreLink, run 'corelink stop'.");
    }

    /** Uses the loaded image of this release unless a base is chosen, or builds one. False, with a message, if it cannot run. */
    private boolean provideImage(CommandContext context, ImageBuild build)
            throws DockerException, IOException, InterruptedException {
        Docker docker = context.docker();
        Optional<String> loaded =
                build.base().equals(ImageBuild.DEFAULT_BASE) ? docker.releasedFor(build.image()) : Optional.empty();
        if (loaded.isEmpty()) {
            if (!docker.hasImage(build)) {
                BuildCommand.build(context, build);
                if (printsDetails(context.terminal())) {
                    context.terminal().print("Built " + build.image() + ".");
                }
            }
        } else if (loaded.get().equals(ImageBuild.architecture())) {
            context.terminal().printProgress("Using the loaded image " + build.image());
        } else {
            context.terminal()
                    .printError("The loaded image " + build.image() + " is for " + loaded.get() + ", but this node is "
                            + ImageBuild.architecture()
                            + ". Load the release image for this architecture, or build one with 'corelink build'.");
            return false;
        }
        return true;
    }

    /** A joined node that can't reach its CA keeps its present keys and certificate, unless a new one was requested. */
    private NodeCertificate provideCertificate(CommandContext context, CertificateStore store, HostNames names)
            throws StoreException, JoinException {
        try {
            boolean hasJoined = new Reenrolment(store, context.host().clock())
                    .renew(names, regenCert ? "requested" : null)
                    .isPresent();
            return store.ensureForContainer(names, regenCert && !hasJoined);
        } catch (JoinException e) {
            if (regenCert) {
                throw e;
            }
            context.terminal().printError(e.getMessage());
            return store.ensure(names);
        }
    }

    private boolean isBlocked(CommandContext context) throws DockerException, InterruptedException {
        Requirements requirements =
                container.requirements(console.settings().gossip().port());
        HostFacts facts = context.host().facts(requirements, context.runner());
        List<Finding> findings = new ArrayList<>(Prerequisites.forContainer(facts, requirements));
        // The present container's faults end with it, and it frees its ports. If another program has one after all, it
        // comes back.
        findings.removeIf(finding -> finding.subject().equals(Finding.CONTAINER));
        List<Finding> failures = findings.stream()
                .filter(finding ->
                        finding.severity() == Severity.FAIL && finding.subject().startsWith(Finding.PORT))
                .toList();
        if (!failures.isEmpty() && facts.docker().isAnswering()) {
            context.docker().state().filter(ContainerState::running).ifPresent(present -> {
                boolean isNewPort = present.port() != null && present.port() != container.port;
                findings.removeIf(finding -> failures.contains(finding)
                        && !(isNewPort && finding.subject().endsWith("TCP " + container.port)));
            });
        }
        findings.stream()
                .filter(finding -> finding.severity() != Severity.OK)
                .forEach(finding -> context.terminal()
                        .printError(finding.subject() + ": " + finding.text() + " " + finding.advice()));
        return Prerequisites.isBlocked(findings);
    }

    /** Reports a problem with the keys before the container starts. */
    private static void requireKeys(Optional<Mode> mode, GroupKeyStore keys) throws StoreException {
        if (mode.orElse(Mode.OPEN) != Mode.OPEN) {
            keys.require();
        } else {
            keys.load();
        }
    }

    private ContainerSpec spec(
            CommandContext context, String imageName, HostNames names, NodeCertificate certificate, Path data)
            throws IOException, InterruptedException {
        int owner = context.host().ownerOf(certificate.privateKey());
        return new ContainerSpec(
                imageName,
                owner == 0 ? ContainerSpec.UNUSED_ID : owner,
                certificate.current().getParent(),
                data,
                names.name(),
                container.port,
                gpus(context),
                context.host().nvidiaMajor(),
                console.settings(),
                Launch.cloneCommand());
    }

    private GpuAccess gpus(CommandContext context) throws InterruptedException {
        if (container.noGpu) {
            return GpuAccess.NONE;
        }
        // Without that runtime, Docker can still have the GPU by CDI.
        if (context.host().isJetson() && context.docker().hasNvidiaRuntime()) {
            return GpuAccess.NVIDIA_RUNTIME;
        }
        return GpuVendor.others().isEmpty() ? GpuAccess.NVIDIA : GpuAccess.OTHER;
    }
}
