package org.corelink.server.config;

import java.nio.file.Path;
import org.corelink.cluster.simulation.SimulatedLab;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;

/**
 * All settings of the server. Immutable and checked.
 *
 * @param name this node's name in the cluster; valid as a {@link NodeId}
 * @param port HTTPS port, 0 = any free one
 * @param webapp the exploded WAR
 * @param data folder for files that must survive a restart; created if missing
 * @param certificate PEM file: this node's certificate, followed by its CA's; the server notices when its path leads to a newer one
 * @param privateKey PEM file (PKCS #8) of the certificate's key
 * @param caCertificate PEM file of the CA's certificate, offered for download on the sign-in page
 * @param mode formats of gossip
 * @param keyring file with the keys of the cluster, read unless the mode is {@link Mode#OPEN}
 * @param simulation the simulated nodes to start beside this one
 * @param settings options of the administrator
 */
public record ServerConfig(
        String name,
        int port,
        Path webapp,
        Path data,
        Path certificate,
        Path privateKey,
        Path caCertificate,
        Mode mode,
        Path keyring,
        SimulatedLab simulation,
        ConsoleSettings settings) {
    /**
     * Checks all bounds and makes the paths absolute.
     *
     * @throws IllegalArgumentException with the name of the value that is out of bounds
     */
    public ServerConfig {
        require(NodeId.isValid(name), "The node name '" + name + "' must be " + NodeId.RULE + ".");
        require(port >= 0 && port <= 65_535, "port must be between 0 and 65535, not " + port);
        webapp = webapp.toAbsolutePath();
        data = data.toAbsolutePath();
        certificate = certificate.toAbsolutePath();
        privateKey = privateKey.toAbsolutePath();
        caCertificate = caCertificate.toAbsolutePath();
        keyring = keyring.toAbsolutePath();
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
