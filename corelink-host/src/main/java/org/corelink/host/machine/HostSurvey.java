package org.corelink.host.machine;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.corelink.gossip.net.NetworkInterfaces;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.machine.HostFacts.DockerFacts;
import org.corelink.host.machine.HostFacts.DockerFacts.SocketAccess;
import org.corelink.host.machine.HostFacts.GpuFacts;
import org.corelink.host.machine.HostFacts.NetworkFacts;
import org.corelink.host.machine.Prerequisites.Requirements;
import org.corelink.node.clock.ClockReading;
import org.corelink.node.clock.HostClock;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.server.process.PortOwner;
import org.corelink.shared.Impure;
import org.corelink.shared.text.AddressRange;
import org.jspecify.annotations.Nullable;

/** Collects the facts for {@link Prerequisites}. Blocks while external programs run, each with a time limit. */
@Impure
public final class HostSurvey {
    /** A driver without persistence mode initializes the GPUs first. */
    private static final Duration DRIVER_TIME = Duration.ofSeconds(30);

    /** Start of the address of a local socket. */
    private static final String LOCAL = "unix://";

    private final HostProbe probe;
    private final ProgramRunner runner;

    public HostSurvey(HostProbe probe, ProgramRunner runner) {
        this.probe = probe;
        this.runner = runner;
    }

    /**
     * Collects the facts.
     *
     * @param container name of CoreLink's container
     */
    public HostFacts facts(Requirements requirements, String container) throws InterruptedException {
        DockerFacts docker = docker(container);
        return new HostFacts(
                OperatingSystem.parse(
                        HostProbe.readOr("/etc/os-release", HostProbe.readOr("/usr/lib/os-release", "")),
                        HostProbe.readOr("/etc/nsswitch.conf", "")),
                probe.process(),
                gpus(),
                docker,
                network(requirements),
                freeBytes(),
                HostClock.of(Optional.empty()).read().orElse(ClockReading.NONE));
    }

    private GpuFacts gpus() throws InterruptedException {
        return new GpuFacts(
                runner.run(Command.of("nvidia-smi", "-L").within(DRIVER_TIME)),
                runner.run(Command.of("nvidia-ctk", "--version")),
                runner.run(Command.of("nvidia-ctk", "cdi", "list")),
                GpuVendor.others());
    }

    private DockerFacts docker(String container) throws InterruptedException {
        ProgramResult version = version();
        ProgramResult runtimes = runner.run(Command.of("docker", "info", "--format", Docker.RUNTIMES));
        ProgramResult client = runner.run(Command.of("docker", "--version"));
        ProgramResult cdi = runner.run(Command.of("docker", "info", "--format", "{{range .CDISpecDirs}}{{.}} {{end}}"));
        ProgramResult running = runner.run(Command.of(
                "docker",
                "container",
                "inspect",
                "--format",
                "{{.State.Running}} {{if .HostConfig.DeviceRequests}}gpus{{end}}",
                container));
        @Nullable
        ProgramResult inside = running.text().equals("true gpus")
                ? runner.run(Command.of("docker", "exec", container, "nvidia-smi", "-L")
                        .within(DRIVER_TIME))
                : null;
        return new DockerFacts(version, runtimes, cdi, client, socket(), isSnap(version), inside);
    }

    /** The daemon decides, because a host can have the snap beside a package. The snap's daemon sees Ubuntu Core as its system. */
    private boolean isSnap(ProgramResult version) throws InterruptedException {
        if (!version.isSuccess()) {
            return probe.isFromSnap("docker");
        }
        String daemon = runner.run(Command.of("docker", "info", "--format", "{{.OperatingSystem}} {{.DockerRootDir}}"))
                .text();
        return daemon.startsWith("Ubuntu Core ") || daemon.contains(" /var/snap/docker/");
    }

    /** An engine that was built without a release number can leave one of the two fields empty. */
    private ProgramResult version() throws InterruptedException {
        ProgramResult version = runner.run(Command.of("docker", "version", "--format", "{{.Server.Version}}"));
        return version.isSuccess() && version.text().isEmpty()
                ? runner.run(Command.of("docker", "info", "--format", "{{.ServerVersion}}"))
                : version;
    }

    /** The permissions of the daemon's socket. They are more reliable than the error messages of the client. */
    private SocketAccess socket() throws InterruptedException {
        ProgramResult endpoint =
                runner.run(Command.of("docker", "context", "inspect", "--format", "{{.Endpoints.docker.Host}}"));
        String address = endpoint.isSuccess() ? endpoint.text() : LOCAL + "/var/run/docker.sock";
        if (!address.startsWith(LOCAL)) {
            // A daemon on the network has no file permissions.
            return SocketAccess.OPEN;
        }
        Path socket = Path.of(address.substring(LOCAL.length()));
        try (SocketChannel daemon = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return daemon.isConnected() ? SocketAccess.OPEN : SocketAccess.CLOSED;
        } catch (IOException e) {
            return Files.exists(socket) && !Files.isWritable(socket) ? SocketAccess.FORBIDDEN : SocketAccess.CLOSED;
        }
    }

    private NetworkFacts network(Requirements requirements) throws InterruptedException {
        Optional<String> httpsOwner = PortOwner.ofTcp(requirements.port()).map(PortOwner::describe);
        PortAnswer console = httpsOwner.isPresent()
                ? ConsolePort.ask(InetAddress.getLoopbackAddress(), requirements.port())
                : PortAnswer.CLOSED;
        return new NetworkFacts(
                httpsOwner.orElse(null),
                PortOwner.ofUdp(requirements.gossipPort() + 1)
                        .map(PortOwner::describe)
                        .orElse(null),
                console,
                console == PortAnswer.CONSOLE,
                runner.run(Command.of("ufw", "status", "verbose")),
                runner.run(Command.of("nft", "list", "ruleset")),
                lans(),
                isIpv6Only());
    }

    private boolean isIpv6Only() {
        try {
            List<InetAddress> addresses = probe.attachments().stream()
                    .map(Attachment::address)
                    .filter(address -> !address.isLoopbackAddress())
                    .toList();
            return !addresses.isEmpty() && addresses.stream().allMatch(Inet6Address.class::isInstance);
        } catch (IOException e) {
            // The finding about multicast reports this.
            return false;
        }
    }

    private static Map<String, List<AddressRange>> lans() {
        Map<String, List<AddressRange>> lans = new TreeMap<>();
        try {
            for (NetworkInterface nic : NetworkInterface.networkInterfaces().toList()) {
                List<AddressRange> networks = nic.getInterfaceAddresses().stream()
                        .filter(HostSurvey::isPrivate)
                        .map(bound -> AddressRange.around(bound.getAddress(), bound.getNetworkPrefixLength()))
                        .toList();
                boolean usable = nic.isUp() && nic.supportsMulticast() && !nic.isLoopback() && !nic.isPointToPoint();
                if (usable && !networks.isEmpty() && !NetworkInterfaces.isVirtual(nic.getName())) {
                    lans.put(nic.getName(), networks);
                }
            }
        } catch (IOException e) {
            // The finding about multicast reports this.
            return Map.of();
        }
        return lans;
    }

    private static boolean isPrivate(InterfaceAddress bound) {
        InetAddress address = bound.getAddress();
        return address instanceof Inet4Address && address.isSiteLocalAddress();
    }

    private @Nullable Long freeBytes() throws InterruptedException {
        ProgramResult root = runner.run(Command.of("docker", "info", "--format", "{{.DockerRootDir}}"));
        if (root instanceof ProgramResult.TimedOut) {
            return null;
        }
        Path folder = Path.of(root.text().startsWith("/") ? root.text() : "/var/lib");
        try {
            while (!Files.exists(folder) && folder.getParent() != null) {
                folder = folder.getParent();
            }
            return Files.getFileStore(folder).getUsableSpace();
        } catch (IOException e) {
            return null;
        }
    }
}
