package org.corelink.feature.model;

import java.net.InetSocketAddress;
import java.util.Optional;
import org.corelink.exec.RunningProcess;
import org.corelink.node.usage.ServedModel.Access;

/**
 * A model server on this node.
 *
 * @param process that knows the model
 * @param access for programs: to this process, or to its router
 * @param command of the process
 * @param socket where the process answers on this node; empty if that is unknown, or needs TLS
 * @param router that has started the process, and forwards requests to it
 */
record ModelServer(
        RunningProcess process,
        Access access,
        EngineCommand command,
        Optional<InetSocketAddress> socket,
        Optional<ModelServer> router) {}
