package org.corelink.feature.model;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonObject;

/**
 * The ports of this node that Docker or Podman forwards to containers.
 *
 * @param runner runs their commands
 */
@Impure
record PublishedPorts(ProgramRunner runner) {
    private static final String FORMAT = "{{json .NetworkSettings.Ports}}";
    private static final String PROXY = "docker-proxy";

    /** Where this node forwards connections to a TCP port of a process in a container; empty if it does not, or if that is unknown. */
    Optional<InetSocketAddress> of(LinuxProcess process, int port) throws InterruptedException {
        Optional<ProcessContainer> container = ProcessContainer.of(process);
        return container.isEmpty()
                ? Optional.empty()
                : of(container.get(), port).or(() -> ofProxy(process, port));
    }

    /** A console in a container cannot ask Docker. But Docker starts a proxy for each published port, whose command line all can read. */
    private static Optional<InetSocketAddress> ofProxy(LinuxProcess process, int port) {
        List<String> addresses = process.network().addresses();
        return new ProcessTable(process.proc())
                .scan().stream()
                        .filter(other -> other.hasUid(0))
                        .map(LinuxProcess::arguments)
                        .flatMap(arguments -> forwarded(arguments, addresses, port).stream())
                        .findFirst();
    }

    /** Where a program listens, if it is a proxy for this port at one of these addresses. */
    static Optional<InetSocketAddress> forwarded(List<String> arguments, List<String> addresses, int port) {
        boolean isProxy = !arguments.isEmpty()
                && EngineCommand.fileName(arguments.getFirst()).equals(PROXY)
                && value(arguments, "-proto").equals("tcp")
                && addresses.contains(value(arguments, "-container-ip"))
                && value(arguments, "-container-port").equals(Integer.toString(port));
        try {
            return isProxy
                    ? Optional.of(address(value(arguments, "-host-ip"), value(arguments, "-host-port")))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            // The options of the proxy differ between versions of Docker.
            return Optional.empty();
        }
    }

    private static String value(List<String> arguments, String option) {
        int place = arguments.indexOf(option) + 1;
        return place > 0 && place < arguments.size() ? arguments.get(place) : "";
    }

    /** The same as Docker or Podman reports it. */
    Optional<InetSocketAddress> of(ProcessContainer container, int port) throws InterruptedException {
        ProgramResult result = container.ask(runner, "inspect", "--type=container", "--format", FORMAT, container.id());
        try {
            return result.isSuccess()
                    ? JsonObject.read(result.text()).list(port + "/tcp", JsonObject.class).stream()
                            .findFirst()
                            .map(binding ->
                                    address(binding.text("HostIp").orElse(""), binding.requiredText("HostPort")))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            // A container without a network has "null".
            return Optional.empty();
        }
    }

    private static InetSocketAddress address(String host, String port) {
        return new InetSocketAddress(InetAddress.ofLiteral(host.isEmpty() ? "0.0.0.0" : host), Integer.parseInt(port));
    }
}
