package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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
import org.corelink.host.machine.Docker;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.machine.Finding;
import org.corelink.host.machine.Finding.Severity;
import org.corelink.host.machine.ImageBuild;
import org.corelink.host.machine.OldVolume;
import org.corelink.host.machine.Prerequisites;
import org.corelink.host.machine.Prerequisites.Requirements;
import org.corelink.host.terminal.Terminal;
import org.corelink.node.gpu.host.GpuVendor;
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
final class StartCommand extends HostCommand {
    @Mixin
    private final ContainerOptions container = new ContainerOptions();

    @Mixin
    private final ConsoleOptions console = new ConsoleOptions();

    @Mixin
    private final ImageOptions image = new ImageOptions();

    @Option(names = "--yes", description = "Replace an existing container named corelink without asking.")
    private boolean yes;

    @Override
    void check(Host host) throws IOException {
        console.check(host, this);
    }

    @Override
    ExitCode run(CommandContext context)
            throws IOException, StoreException, StartException, DockerException, InterruptedException {
        Terminal terminal = context.terminal();
        Host host = context.host();
        Docker docker = context.docker();
        Optional<SiteCertificate> site = console.certificate().read();
        if (context.refusesInContainer("restart") || isBlocked(context)) {
            return ExitCode.PREREQUISITE_MISSING;
        }
        // Before the question and the build, which takes minutes.
        CertificateStore store = context.announcedStore();
        Optional<ContainerState> replaced = docker.state();
        if (replaced.isPresent() && !yes && !new ContainerConsent(context).allowsReplacing(replaced.get())) {
            return ExitCode.FAILED;
        }
        Optional<ImageBuild> build = image.build(context);
        if (build.isEmpty() || !provideImage(context, build.get())) {
            return ExitCode.FAILED;
        }
        HostNames names = context.names();
        renew(context, store, names);
        NodeCertificate certificate = store.ensure(names);
        console.certificate().copy(store, names);
        requireKeys(console.settings().gossip().mode(), store.groupKeys(names));
        Path data = dataFolder(context, store, names, build.get().image(), replaced);
        docker.start(spec(context, build.get().image(), names, certificate, data), replaced);
        if (!new ConsoleWait(terminal, host, docker)
                .isServed(container.port, certificate.ca().file())) {
            return ExitCode.FAILED;
        }
        new ConsoleAddresses(terminal, console.settings().access(), site)
                .print(
                        names.attachedTo(host.reachableAttachments()),
                        container.port,
                        certificate,
                        host.clock().instant());
        console.gossip().reportUnusedInterfaces(host, terminal);
        console.saveIfAsked(this, context);
        terminal.print("Sign in with your Linux account. No password? Run 'corelink login' for a sign-in link.");
        terminal.print("To stop CoreLink, run 'corelink stop'.");
        return ExitCode.DONE;
    }

    /** Uses the loaded image of this release unless a base is chosen, or builds one. False, with a message, if it cannot run. */
    private static boolean provideImage(CommandContext context, ImageBuild build)
            throws DockerException, IOException, InterruptedException {
        Docker docker = context.docker();
        Optional<String> loaded =
                build.base().equals(ImageBuild.DEFAULT_BASE) ? docker.releasedFor(build.image()) : Optional.empty();
        if (loaded.isEmpty()) {
            if (!docker.hasImage(build)) {
                BuildCommand.build(context, build);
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

    /** The data folder, with the files from the volume of an earlier release. */
    private static Path dataFolder(
            CommandContext context,
            CertificateStore store,
            HostNames names,
            String image,
            Optional<ContainerState> replaced)
            throws IOException, StoreException, DockerException, InterruptedException {
        Docker docker = context.docker();
        Path data = store.dataFolder(names);
        OldVolume volume = new OldVolume(docker);
        if (!volume.isDue(data)) {
            return data;
        }
        boolean wasRunning = replaced.filter(ContainerState::running).isPresent();
        if (wasRunning) {
            // The container writes to the volume until it ends.
            docker.stop();
        }
        try {
            volume.adopt(image, data).forEach(context.terminal()::print);
            // Sets the owner of the copied files.
            return store.dataFolder(names);
        } catch (DockerException | IOException | StoreException e) {
            if (wasRunning) {
                docker.restart();
            }
            throw e;
        }
    }

    /** Renews keys and certificate of a joined node. After a failure, the present ones are used. */
    private static void renew(CommandContext context, CertificateStore store, HostNames names) throws StoreException {
        try {
            new Reenrolment(store, context.host().clock()).renew(names, null);
        } catch (JoinException e) {
            context.terminal().printError(e.getMessage());
        }
    }

    private boolean isBlocked(CommandContext context) throws InterruptedException {
        Requirements requirements =
                container.requirements(console.settings().gossip().port());
        List<Finding> findings =
                Prerequisites.forContainer(context.host().facts(requirements, context.runner()), requirements);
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
