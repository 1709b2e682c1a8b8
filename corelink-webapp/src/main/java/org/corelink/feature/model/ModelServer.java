package org.corelink.feature.model;

import java.net.InetSocketAddress;
import java.util.Optional;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.usage.ServedModel.Engine;

/**
 * A model server on this node.
 *
 * @param process that knows the model
 * @param command of the process; without arguments for Ray workers whose server is unknown
 * @param socket where the process listens on this node; empty if that is unknown
 * @param router that has started the process, and forwards requests to it
 */
record ModelServer(
        RunningProcess process,
        EngineCommand command,
        Optional<InetSocketAddress> socket,
        Optional<ModelServer> router) {
    Engine engine() {
        return command.engine();
    }

    /** The server that clients connect to. */
    ModelServer front() {
        return router.orElse(this);
    }
}
