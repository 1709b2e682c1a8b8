package org.corelink.feature.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.exec.ProcessContainer;
import org.corelink.exec.SocketTable;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.shared.Impure;

/** A worker of vLLM that Ray has started. Its parent is the raylet of its node, and not the server. */
@Impure
record RayWorker(HostProcess process) {
    /** Ray names a process after its class: {@code RayWorkerWrapper}, or {@code RayWorkerProc} in newer versions of vLLM. */
    private static final String TITLE = "ray::RayWorker";

    /** Empty for all other programs. */
    static Optional<RayWorker> of(HostProcess process) {
        return process.arguments().stream()
                .findFirst()
                .filter(title -> title.startsWith(TITLE))
                .map(_ -> new RayWorker(process));
    }

    /**
     * Its server on this node: the server that has a connection to it. If connections are unknown, it is the only server that names Ray on
     * its command line.
     */
    Optional<HostProcess> server() {
        Optional<List<SocketTable.Row>> own = process.sockets();
        List<HostProcess> servers = neighbours()
                .flatMap(other -> (own.isPresent() ? connected(other, own.get()) : namingRay(other)).stream())
                .distinct()
                .toList();
        return servers.size() == 1 ? Optional.of(servers.getFirst()) : Optional.empty();
    }

    /** The worker of the same raylet with the lowest id and without a server. It stands for all of them. */
    HostProcess first() {
        HostProcess raylet = process.parent();
        return neighbours()
                .filter(other -> other.parent().equals(raylet))
                .filter(other ->
                        of(other).filter(worker -> worker.server().isEmpty()).isPresent())
                .findFirst()
                .orElse(process);
    }

    /** The processes of the same user in the same container. */
    private Stream<HostProcess> neighbours() {
        long uid = process.uid();
        Optional<ProcessContainer> container = ProcessContainer.outermost(process.folder());
        return HostProcess.all(process.folder().getParent())
                .filter(other -> other.uid() == uid
                        && ProcessContainer.outermost(other.folder()).equals(container));
    }

    /** The server that another process belongs to, if that process has a connection to this worker. The engine is a child of the server. */
    private static Optional<HostProcess> connected(HostProcess other, List<SocketTable.Row> own) {
        return Stream.of(other, other.parent())
                .filter(each -> vllm(each).isPresent())
                .reduce((_, parent) -> parent)
                .filter(_ -> other.sockets().orElse(List.of()).stream()
                        .anyMatch(theirs -> own.stream().anyMatch(row -> areEnds(row, theirs))));
    }

    private static boolean areEnds(SocketTable.Row first, SocketTable.Row second) {
        return first.port() == second.remotePort() && first.remotePort() == second.port();
    }

    private static Optional<HostProcess> namingRay(HostProcess other) {
        return vllm(other)
                .filter(command -> command.option("--distributed-executor-backend")
                                .filter("ray"::equals)
                                .isPresent()
                        || command.has("--worker-use-ray"))
                .map(_ -> other);
    }

    private static Optional<EngineCommand> vllm(HostProcess process) {
        return process.command().filter(command -> command.engine() == Engine.VLLM);
    }
}
