package org.corelink.feature.model;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.exec.ProcFiles;
import org.corelink.exec.ProgramRunner;
import org.corelink.exec.RunningProcess;
import org.corelink.exec.SocketTable;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.node.usage.ServedModel.Reach;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * Finds the model server behind a process on a GPU: from the process to its parents, and to the port on which the server listens. It reads
 * files of the kernel and the description of containers, and connects to nothing.
 */
@Impure
final class ServerSearch {
    private static final int MOST_BYTES = 1 << 17;
    private static final String NETWORK = "net/tcp";
    private static final Pattern VLLM_KEY = Pattern.compile("(?:^|\\x00)VLLM_API_KEY=[^\\x00]");

    private final Path proc;
    private final PublishedPorts published;

    ServerSearch(Path proc, ProgramRunner runner) {
        this.proc = proc;
        published = new PublishedPorts(runner);
    }

    /** A process with the command line of a server. */
    private record Candidate(HostProcess process, EngineCommand command) {}

    /** The server that has started a process, or is the process; empty for all other programs. */
    Optional<ModelServer> find(long pid) throws InterruptedException {
        HostProcess process = new HostProcess(proc.resolve(Long.toString(pid)));
        Optional<RayWorker> worker = RayWorker.of(process);
        List<Candidate> servers = worker.flatMap(RayWorker::server)
                .orElse(process)
                .withParents()
                .flatMap(each -> each.command().map(command -> new Candidate(each, command)).stream())
                .toList();
        if (servers.isEmpty()) {
            return worker.flatMap(ServerSearch::withoutServer);
        }
        // Ollama starts llama-server, and knows the model. A llama-server without a model starts one for each.
        Optional<ModelServer> reached = server(servers.getLast());
        if (reached.isEmpty()
                || servers.size() == 1
                || servers.getLast().command.engine() != Engine.LLAMA_CPP) {
            return reached;
        }
        return server(servers.getFirst())
                .map(child -> new ModelServer(
                        child.process(), reached.get().access(), child.command(), child.socket(), reached));
    }

    private static Optional<ModelServer> withoutServer(RayWorker worker) {
        return RunningProcess.find(worker.first().pid())
                .map(first -> new ModelServer(
                        first,
                        new Access(Reach.WORKERS, 0, false, null),
                        new EngineCommand(Engine.VLLM, List.of()),
                        Optional.empty(),
                        Optional.empty()));
    }

    private Optional<ModelServer> server(Candidate server) throws InterruptedException {
        Optional<InetSocketAddress> socket = socket(server);
        return RunningProcess.find(server.process.pid())
                .map(process -> new ModelServer(
                        process,
                        access(server, socket),
                        server.command,
                        socket.filter(_ -> !server.command.isTls()),
                        Optional.empty()));
    }

    private static Access access(Candidate server, Optional<InetSocketAddress> socket) {
        Reach reach = socket.map(InetSocketAddress::getAddress)
                .map(address -> address.isLoopbackAddress() ? Reach.NODE : Reach.NETWORK)
                .orElse(Reach.UNKNOWN);
        return new Access(
                reach, socket.map(InetSocketAddress::getPort).orElse(0), server.command.isTls(), needsKey(server));
    }

    /** Only for vLLM, whose metrics need no key. The values of the environment are not kept. */
    private static @Nullable Boolean needsKey(Candidate server) {
        if (server.command.engine() != Engine.VLLM) {
            return null;
        }
        String environment = new String(
                ProcFiles.bytes(server.process.folder().resolve("environ"), MOST_BYTES), StandardCharsets.UTF_8);
        if (server.command.has("--api-key") || VLLM_KEY.matcher(environment).find()) {
            return true;
        }
        boolean isUnknown = environment.isEmpty() || server.command.has("--config");
        return isUnknown ? null : (Boolean) false;
    }

    /** Where the server listens on this node. */
    private Optional<InetSocketAddress> socket(Candidate server) throws InterruptedException {
        Optional<InetSocketAddress> listening = listening(server);
        if (listening.isEmpty() || isOnNode(server.process.folder())) {
            return listening;
        }
        // A published port does not lead to the loopback address of a container.
        return listening.get().getAddress().isLoopbackAddress()
                ? Optional.empty()
                : published.of(server.process, listening.get().getPort());
    }

    /** Where the server listens in its network: on the port of its command line, or on its only one. */
    private static Optional<InetSocketAddress> listening(Candidate server) {
        Optional<List<SocketTable.Row>> own = server.process.sockets();
        long uid = server.process.uid();
        List<SocketTable.Row> rows = own.map(List::stream)
                .orElseGet(() -> server.process.network().filter(row -> row.uid() == uid))
                .filter(row -> row.state() == SocketTable.LISTENING)
                .toList();
        // Without the open files of the server, the only port of its user can belong to any program.
        boolean isOnly = own.isPresent()
                && server.command.hasOnlyApiPort()
                && rows.stream().map(SocketTable.Row::port).distinct().count() == 1;
        return server.command.ports().stream()
                .flatMap(port -> rows.stream().filter(row -> row.port() == port))
                .findFirst()
                .or(() -> rows.stream().filter(_ -> isOnly).findFirst())
                .map(row -> new InetSocketAddress(row.address(), row.port()));
    }

    /** Whether the process uses the network of this node, and not one of a container. */
    private boolean isOnNode(Path folder) {
        // Only root may read the link ns/net of other users. Each network has a file of its own for its sockets, which
        // all can examine.
        try {
            return Files.getAttribute(folder.resolve(NETWORK), "unix:ino")
                    .equals(Files.getAttribute(proc.resolve("self").resolve(NETWORK), "unix:ino"));
        } catch (IOException e) {
            // It has just ended.
            return false;
        }
    }
}
