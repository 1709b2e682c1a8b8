package org.corelink.host.cli;

import org.corelink.feature.admin.nodes.ClusterCa;
import org.corelink.server.EmbeddedTomcat;
import org.corelink.server.config.ServerConfig;
import org.corelink.shared.StartException;

/** A running web console. */
public interface ConsoleServer extends AutoCloseable {
    interface Starter {
        /**
         * Starts a console, and returns when it answers.
         *
         * @param ca invites and evicts nodes
         * @throws StartException with the cause and the next step
         */
        ConsoleServer start(ServerConfig config, ClusterCa ca) throws StartException;
    }

    /** The HTTPS port. */
    int port();

    void awaitClose() throws InterruptedException;

    @Override
    void close();

    /** Starts the console in a Tomcat in this process. SIGINT and SIGTERM close it. */
    static ConsoleServer startTomcat(ServerConfig config, ClusterCa ca) throws StartException {
        EmbeddedTomcat tomcat = EmbeddedTomcat.startOnHost(config, ca);
        return new ConsoleServer() {
            @Override
            public int port() {
                return tomcat.port();
            }

            @Override
            public void awaitClose() throws InterruptedException {
                tomcat.awaitClose();
            }

            @Override
            public void close() {
                tomcat.close();
            }
        };
    }
}
