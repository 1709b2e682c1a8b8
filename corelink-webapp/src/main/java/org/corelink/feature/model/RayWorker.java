package org.corelink.feature.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.linux.SocketTable;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.shared.Impure;

/** A worker of vLLM that Ray has started. Its parent is the raylet of its node, and not the server. */
@Impure
record RayWorker(LinuxProcess process) {
    /** Ray names a process after its class: {@code RayWorkerWrapper}, or {@code RayWorkerProc} in newer versions of vLLM. */
    private static final String TITLE = "ray::RayWorker";

    /** Empty for all other programs. */
    static Optional<RayWorker> of(LinuxProcess process) {
        return process.arguments().stream()
                .findFirst()
                .filter(title -> title.startsWith(TITLE))
                .map(_ -> new RayWorker(process));
    }

    /**
     * Its server on this node: the server that has a connection to it. If connections are unknown, it is the only server that names Ray on
     * its command line.
     */
    Optional<LinuxProcess> server() {
        Optional<List<SocketTable.Row>> own = process.network().ownTcp();
        List<LinuxProcess> servers = neighbours()
                .flatMap(other -> (own.isPresent() ? connected(other, own.get()) : namingRay(other)).stream())
                .distinct()
                .toList();
        return servers.size() == 1 ? Optional.of(servers.getFirst()) : Optional.empty();
    }

    /** The worker of the same raylet with the lowest id and without a server. It stands for all of them. */
    LinuxProcess first() {
        Optional<LinuxProcess> raylet = process.parent();
        return neighbours()
                .filter(other -> other.parent().equals(raylet))
                .filter(other ->
                        of(other).filter(worker -> worker.server().isEmpty()).isPresent())
                .findFirst()
                .orElse(process);
    }

    /** The processes of the same user in the same container. */
    private Stream<LinuxProcess> neighbours() {
        long uid = process.uid().orElse(-1);
        Optional<ProcessContainer> container = ProcessContainer.outermost(process);
        return new ProcessTable(process.proc())
                .scan().stream()
                        .filter(other -> other.hasUid(uid)
                                && ProcessContainer.outermost(other).equals(container));
    }

    /** The server that another process belongs to, if that process has a connection to this worker. The engine is a child of the server. */
    private static Optional<LinuxProcess> connected(LinuxProcess other, List<SocketTable.Row> own) {
        return other.withAncestors()
                .limit(2)
                .filter(each -> vllm(each).isPresent())
                .reduce((_, parent) -> parent)
                .filter(_ -> other.network().ownTcp().orElse(List.of()).stream()
                        .anyMatch(theirs -> own.stream().anyMatch(row -> areEnds(row, theirs))));
    }

    private static boolean areEnds(SocketTable.Row first, SocketTable.Row second) {
        return first.port() == second.remotePort() && first.remotePort() == second.port();
    }

    private static Optional<LinuxProcess> namingRay(LinuxProcess other) {
        return vllm(other)
                .filter(command -> command.option("--distributed-executor-backend")
                                .filter("ray"::equals)
                                .isPresent()
                        || command.has("--worker-use-ray"))
                .map(_ -> other);
    }

    private static Optional<EngineCommand> vllm(LinuxProcess process) {
        return EngineCommand.of(process.arguments()).filter(command -> command.engine() == Engine.VLLM);
    }
}
