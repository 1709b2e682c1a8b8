package org.corelink.server;

import java.io.IOException;
import java.net.BindException;
import java.net.SocketException;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.catalina.LifecycleException;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.process.PortOwner;
import org.corelink.shared.StartException;
import org.corelink.shared.files.ErrorText;

/** Puts the failures of Tomcat's start into words. */
final class StartFailure {
    private StartFailure() {}

    static StartException of(LifecycleException failure, ServerConfig config) {
        Optional<SocketException> socket = causes(failure)
                .filter(SocketException.class::isInstance)
                .map(SocketException.class::cast)
                .findFirst();
        if (socket.isEmpty()) {
            return new StartException("The web server failed to start: " + rootMessage(failure), failure);
        }
        boolean denied = String.valueOf(socket.get().getMessage()).contains("Permission denied");
        if (denied) {
            return new StartException(
                    "Port " + config.port()
                            + " requires root. Use sudo, or choose a port above 1023, such as --port 8443.",
                    failure);
        }
        if (socket.get() instanceof BindException) {
            return new StartException(
                    "Port " + config.port() + " is in use by "
                            + PortOwner.ofTcp(config.port())
                                    .map(PortOwner::describe)
                                    .orElse("another process") + ". Stop it, or choose another port with --port.",
                    failure);
        }
        return new StartException(
                "Can't open port " + config.port() + ": " + socket.get().getMessage(), failure);
    }

    /** This node's identity cannot be kept, or is in use. */
    static StartException ofIdentity(IOException failure) {
        return new StartException("CoreLink can't start: " + failure.getMessage() + ".", failure);
    }

    /** Gossip could not open its sockets. */
    static StartException ofGossip(IOException failure, ServerConfig config) {
        int unicast = config.settings().gossip().port() + 1;
        String owner = PortOwner.ofUdp(unicast)
                .map(found -> ". The port is in use by " + found.describe())
                .orElse("");
        return new StartException(
                "Can't start cluster traffic: " + failure.getMessage() + owner
                        + ". Is CoreLink already running? Stop it, or choose another pair of ports with --gossip-port.",
                failure);
    }

    private static String rootMessage(Throwable failure) {
        return causes(failure)
                .reduce((outer, inner) -> inner)
                .map(ErrorText::of)
                .orElseThrow();
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause);
    }
}
