package org.corelink.host.machine;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.corelink.host.machine.HostFacts.DockerFacts;
import org.corelink.host.machine.HostFacts.GpuFacts;
import org.corelink.host.machine.HostFacts.InvokingUser;
import org.corelink.host.machine.HostFacts.NetworkFacts;
import org.corelink.host.machine.HostFacts.ProcessFacts;
import org.corelink.node.clock.ClockReading;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.shared.text.AddressRange;

/** Nodes for tests. */
public final class FixedFacts {
    private static final InvokingUser ANNA = new InvokingUser("anna", Path.of("/home/anna"), false);
    private static final long FREE = 100L << 30;

    static final GpuFacts TWO_GPUS = new GpuFacts(
            ok("nvidia-smi", "GPU 0: NVIDIA H100 (UUID: GPU-1)\nGPU 1: NVIDIA H100 (UUID: GPU-2)\n"),
            ok("nvidia-ctk", "NVIDIA Container Toolkit CLI version 1.17.4\ncommit: 9b69590\n"),
            ok("nvidia-ctk", ""),
            List.of());

    static final DockerFacts DOCKER = new DockerFacts(
            ok("docker", "28.2.2\n"),
            ok("docker", "io.containerd.runc.v2 nvidia runc \n"),
            ok("docker", ""),
            ok("docker", "Docker version 28.2.2, build e6534b4"),
            DockerFacts.SocketAccess.OPEN,
            false,
            null);

    static final NetworkFacts LAN = new NetworkFacts(
            null,
            null,
            PortAnswer.CLOSED,
            false,
            missing("ufw"),
            missing("nft"),
            Map.of("eth0", List.of(AddressRange.read("192.168.1.0/24"))),
            false);

    /** Ubuntu 22.04 with two GPUs, Docker and a LAN. */
    public static final HostFacts GOOD = new HostFacts(
            new OperatingSystem("ubuntu", "22.04", "Ubuntu 22.04.4 LTS", List.of()),
            new ProcessFacts(ANNA, true, true, 1_024, true),
            TWO_GPUS,
            DOCKER,
            LAN,
            FREE,
            new ClockReading(0.000_12, "chrony"));

    /** The same without Docker. */
    public static final HostFacts WITHOUT_DOCKER = with(docker(missing("docker"), DockerFacts.SocketAccess.CLOSED));

    private FixedFacts() {}

    /** A Docker whose programs all answer the same. */
    static DockerFacts docker(ProgramResult answer, DockerFacts.SocketAccess socket) {
        return new DockerFacts(answer, answer, answer, answer, socket, false, null);
    }

    static HostFacts with(OperatingSystem system) {
        return new HostFacts(system, GOOD.process(), TWO_GPUS, DOCKER, LAN, FREE, GOOD.clock());
    }

    static HostFacts with(GpuFacts gpus) {
        return new HostFacts(GOOD.system(), GOOD.process(), gpus, DOCKER, LAN, FREE, GOOD.clock());
    }

    static HostFacts with(DockerFacts docker) {
        return new HostFacts(GOOD.system(), GOOD.process(), TWO_GPUS, docker, LAN, FREE, GOOD.clock());
    }

    /** {@link #GOOD}, but for that. */
    public static HostFacts with(NetworkFacts network) {
        return new HostFacts(GOOD.system(), GOOD.process(), TWO_GPUS, DOCKER, network, FREE, GOOD.clock());
    }

    static HostFacts with(ClockReading clock) {
        return new HostFacts(GOOD.system(), GOOD.process(), TWO_GPUS, DOCKER, LAN, FREE, clock);
    }

    static HostFacts withFree(long bytes) {
        return new HostFacts(GOOD.system(), GOOD.process(), TWO_GPUS, DOCKER, LAN, bytes, GOOD.clock());
    }

    static ProgramResult ok(String program, String output) {
        return new ProgramResult.Ended(Command.of(program), 0, output, "");
    }

    static ProgramResult failed(String program, String errors) {
        return new ProgramResult.Ended(Command.of(program), 1, "", errors);
    }

    static ProgramResult missing(String program) {
        return new ProgramResult.NotInstalled(Command.of(program));
    }

    static ProgramResult hanging(String program) {
        return new ProgramResult.TimedOut(Command.of(program).within(Duration.ofSeconds(30)), "");
    }
}
