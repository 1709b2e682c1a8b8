package org.corelink.feature.model;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.linux.SocketTable;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.shared.Impure;

/**
 * Finds the model server behind a process on a GPU: from the process to its parents, and to the port on which the server listens. It reads
 * files of the kernel and the description of containers, and connects to nothing.
 */
@Impure
final class ServerSearch {

    /** Programs that listen on behalf of a server somewhere else. */
    private static final Set<String> TUNNELS = Set.of("ssh", "autossh", "socat", "kubectl");

    private final Path proc;
    private final PublishedPorts published;

    ServerSearch(Path proc, ProgramRunner runner) {
        this.proc = proc;
        published = new PublishedPorts(runner);
    }

    /** A process with the command line of a server. */
    private record Candidate(LinuxProcess process, EngineCommand command) {}

    /** The server that has started a process, or is the process; empty for all other programs. */
    Optional<ModelServer> find(long pid) throws InterruptedException {
        LinuxProcess process = LinuxProcess.of(proc, pid);
        Optional<RayWorker> worker = RayWorker.of(process);
        List<Candidate> chain = worker.flatMap(RayWorker::server)
                .orElse(process)
                .withAncestors()
                .flatMap(each ->
                        EngineCommand.of(each.arguments()).map(command -> new Candidate(each, command)).stream())
                .toList();
        List<Candidate> servers = chain.stream()
                .filter(each -> each.command.engine() != Engine.LLAMA_SWAP)
                .toList();
        if (servers.isEmpty()) {
            return worker.flatMap(ServerSearch::withoutServer);
        }
        // Ollama starts llama-server, and knows the model. A llama-server without a model starts one for each.
        Candidate main =
                servers.getLast().command.engine() == Engine.LLAMA_CPP ? servers.getFirst() : servers.getLast();
        return server(
                main, main.equals(chain.getLast()) ? Optional.empty() : server(chain.getLast(), Optional.empty()));
    }

    /** The instances of llama-swap on this node. */
    List<ModelServer> swapRouters() throws InterruptedException {
        List<ModelServer> routers = new ArrayList<>();
        for (LinuxProcess process : new ProcessTable(proc).scan()) {
            Optional<EngineCommand> command =
                    EngineCommand.of(process.arguments()).filter(found -> found.engine() == Engine.LLAMA_SWAP);
            if (command.isPresent()) {
                server(new Candidate(process, command.get()), Optional.empty()).ifPresent(routers::add);
            }
        }
        return routers;
    }

    private static Optional<ModelServer> withoutServer(RayWorker worker) {
        return RunningProcess.find(worker.first().pid())
                .map(first -> new ModelServer(
                        first, new EngineCommand(Engine.VLLM, List.of()), Optional.empty(), Optional.empty()));
    }

    private Optional<ModelServer> server(Candidate found, Optional<ModelServer> router) throws InterruptedException {
        Candidate server = new Candidate(found.process, InheritedOptions.addTo(found.command, found.process));
        Optional<InetSocketAddress> socket = server.command.isHeadless() ? Optional.empty() : socket(server);
        return RunningProcess.find(server.process.pid())
                .map(process -> new ModelServer(process, server.command, socket, router));
    }

    /** Where the server listens on this node. */
    private Optional<InetSocketAddress> socket(Candidate server) throws InterruptedException {
        Optional<InetSocketAddress> listening = listening(server);
        if (listening.isEmpty() || server.process.network().isSharedWith(LinuxProcess.self(proc))) {
            return listening;
        }
        // A published port does not lead to the loopback address of a container.
        return listening.get().getAddress().isLoopbackAddress()
                ? Optional.empty()
                : published.of(server.process, listening.get().getPort());
    }

    /** Where the server listens in its network: on the port of its settings, or on its only one. */
    private Optional<InetSocketAddress> listening(Candidate server) {
        Optional<List<SocketTable.Row>> own = server.process.network().ownTcp();
        long uid = server.process.uid().orElse(-1);
        List<InetSocketAddress> sockets = own.map(List::stream)
                .orElseGet(() -> server.process.network().tcp().filter(row -> row.uid() == uid))
                .filter(row -> row.state() == SocketTable.LISTENING)
                .map(row -> new InetSocketAddress(row.address(), row.port()))
                .sorted(Comparator.comparingInt(socket -> rank(socket.getAddress())))
                .toList();
        Optional<InetSocketAddress> expected = server.command.ports().stream()
                .flatMap(port -> sockets.stream().filter(socket -> socket.getPort() == port))
                .findFirst();
        if (own.isEmpty()) {
            return expected.flatMap(socket -> withoutOpenFiles(server, socket, sockets));
        }
        boolean isOnly = server.command.hasOnlyApiPort()
                && sockets.stream().map(InetSocketAddress::getPort).distinct().count() == 1;
        return isOnly ? Optional.of(sockets.getFirst()) : expected;
    }

    /** The address that most clients can reach comes first. */
    private static int rank(InetAddress address) {
        return address.isAnyLocalAddress() ? 0 : address.isLoopbackAddress() ? 2 : 1;
    }

    /** A socket of the server's user belongs to the server only if no other program of that user can have opened it. */
    private Optional<InetSocketAddress> withoutOpenFiles(
            Candidate server, InetSocketAddress socket, List<InetSocketAddress> ofUser) {
        if (server.command.port().isEmpty()
                && server.command.has("--config")
                && server.command.mayHaveHiddenSettings()) {
            return Optional.empty();
        }
        if (!hasRival(server, socket.getPort())) {
            return Optional.of(socket);
        }
        // Two servers can have the same port on different IP addresses.
        return server.command
                .port()
                .flatMap(port -> server.command
                        .option("--host")
                        .flatMap(host -> ofUser.stream()
                                .filter(each -> each.getPort() == port
                                        && each.getAddress().getHostAddress().equals(host))
                                .findFirst()));
    }

    private boolean hasRival(Candidate server, int port) {
        long uid = server.process.uid().orElse(-1);
        boolean isNamed = server.command.port().isPresent();
        return new ProcessTable(proc)
                .scan().stream()
                        .filter(other -> other.hasUid(uid) && mayListen(other, port, isNamed))
                        .filter(other -> !other.equals(server.process) && !isFork(other, server.process))
                        .anyMatch(other -> other.network().isSharedWith(server.process));
    }

    /** A server that names the port has it in preference to programs that only might use it. */
    private static boolean mayListen(LinuxProcess other, int port, boolean mustName) {
        List<String> arguments = other.arguments();
        boolean isTunnel = !arguments.isEmpty()
                && TUNNELS.contains(EngineCommand.fileName(arguments.getFirst()))
                && arguments.stream().anyMatch(argument -> argument.contains(Integer.toString(port)));
        return (isTunnel && !mustName)
                || EngineCommand.of(arguments)
                        .filter(command -> command.ports().contains(port)
                                && (!mustName || command.port().isPresent()))
                        .isPresent();
    }

    /** Workers can have the command line of their server, and all helpers of LM Studio look like it. */
    private static boolean isFork(LinuxProcess other, LinuxProcess server) {
        return other.withAncestors().anyMatch(server::equals);
    }
}
