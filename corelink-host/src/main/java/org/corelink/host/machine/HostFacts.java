package org.corelink.host.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.corelink.node.clock.ClockReading;
import org.corelink.node.exec.ProgramResult;
import org.corelink.shared.text.AddressRange;
import org.jspecify.annotations.Nullable;

/**
 * Facts about this host, with the unchanged output of programs. {@link Prerequisites} evaluates them.
 *
 * @param system the operating system
 * @param process this process
 * @param gpus the driver and the container toolkit
 * @param docker Docker
 * @param network ports, firewall and networks
 * @param freeBytes free space for images; null = unknown
 * @param clock difference of the clock
 */
public record HostFacts(
        OperatingSystem system,
        ProcessFacts process,
        GpuFacts gpus,
        DockerFacts docker,
        NetworkFacts network,
        @Nullable Long freeBytes,
        ClockReading clock) {
    /** The same, with a node that runs on this host. */
    public HostFacts withNode() {
        NetworkFacts heard = new NetworkFacts(
                network.httpsOwner(),
                network.gossipOwner(),
                network.console(),
                true,
                network.ufw(),
                network.nft(),
                network.lans(),
                network.isIpv6Only());
        return new HostFacts(system, process, gpus, docker, heard, freeBytes, clock);
    }

    /**
     * GPUs on this host.
     *
     * @param list {@code nvidia-smi -L}
     * @param toolkit {@code nvidia-ctk --version}
     * @param cdi {@code nvidia-ctk cdi list}
     * @param others models of other vendors, if there is none of NVIDIA
     */
    public record GpuFacts(ProgramResult list, ProgramResult toolkit, ProgramResult cdi, List<String> others) {
        public GpuFacts {
            others = List.copyOf(others);
        }
    }

    /**
     * Docker on this host.
     *
     * @param version {@code docker version}: version of the daemon
     * @param runtimes {@code docker info}: the names of its runtimes
     * @param cdiFolders {@code docker info}: the folders for CDI specifications; fails without support for CDI
     * @param client {@code docker --version}; contains the name of Podman if it is installed instead
     * @param socket whether this user may use the daemon's socket
     * @param isSnap whether Docker is installed as a snap
     * @param containerGpus {@code nvidia-smi -L} in the running container; null = no container with GPUs runs
     */
    public record DockerFacts(
            ProgramResult version,
            ProgramResult runtimes,
            ProgramResult cdiFolders,
            ProgramResult client,
            SocketAccess socket,
            boolean isSnap,
            @Nullable ProgramResult containerGpus) {
        public enum SocketAccess {
            OPEN,
            /** The socket exists, but the user has no permission. */
            FORBIDDEN,
            /** No daemon listens. */
            CLOSED
        }

        /** Some clients exit with 0 and print nothing without a daemon. A daemon without a version still has runtimes. */
        public boolean isAnswering() {
            return version.isSuccess()
                    && (!version.text().isEmpty()
                            || (runtimes.isSuccess() && !runtimes.text().isEmpty()));
        }
    }

    /**
     * Network of this host.
     *
     * @param httpsOwner the process on the console's port; null = none
     * @param gossipOwner the process on the cluster's unicast port; null = none
     * @param console the answer of the console's port
     * @param nodeHeard whether a node runs on this host with the gossip port
     * @param ufw {@code ufw status verbose}
     * @param nft {@code nft list ruleset}
     * @param lans private IPv4 networks of interfaces with multicast, by interface
     * @param isIpv6Only whether the host has no IPv4 address but that of loopback
     */
    public record NetworkFacts(
            @Nullable String httpsOwner,
            @Nullable String gossipOwner,
            PortAnswer console,
            boolean nodeHeard,
            ProgramResult ufw,
            ProgramResult nft,
            Map<String, List<AddressRange>> lans,
            boolean isIpv6Only) {
        public NetworkFacts {
            lans = Map.copyOf(lans);
        }
    }

    /**
     * Facts about this process and its permissions.
     *
     * @param user the user who runs CoreLink
     * @param root whether the process has uid 0
     * @param lowPortsAllowed whether the process may bind every port, as root or by CAP_NET_BIND_SERVICE
     * @param firstFreePort lowest port for processes without root ({@code net.ipv4.ip_unprivileged_port_start})
     * @param pamLibrary whether Linux-PAM is installed
     */
    public record ProcessFacts(
            InvokingUser user, boolean root, boolean lowPortsAllowed, int firstFreePort, boolean pamLibrary) {}

    /**
     * The user who runs CoreLink.
     *
     * @param name account
     * @param home home directory
     * @param sudo whether the process runs as root by sudo on behalf of this account
     */
    public record InvokingUser(String name, Path home, boolean sudo) {}
}
