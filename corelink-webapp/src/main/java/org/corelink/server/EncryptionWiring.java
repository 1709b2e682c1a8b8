package org.corelink.server;

import java.io.IOException;
import org.corelink.cluster.ClusterState;
import org.corelink.cluster.history.LastMinutes;
import org.corelink.feature.admin.ConnectorControl;
import org.corelink.gossip.GossipNode;
import org.corelink.gossip.Mode;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.gossip.CaWatch;
import org.corelink.server.gossip.EncryptionService;
import org.corelink.server.tomcat.CertificateWatch;
import org.corelink.shared.StartException;
import org.corelink.shared.files.FolderWatch;
import org.corelink.shared.tls.TrustedCa;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.context.Encryption;

/** Passes a new mode, new cluster keys and a new CA to the running parts of the server. */
final class EncryptionWiring {
    private static final System.Logger LOG = System.getLogger(EncryptionWiring.class.getName());

    private final Console console;
    private final CaWatch ca;
    private final EncryptionService service;

    /**
     * Reads the CA, the keys and the mode, and adds {@link Encryption} to the console.
     *
     * @throws StartException if a file can't be used
     */
    EncryptionWiring(Console console, ServerConfig config) throws StartException {
        this.console = console;
        ca = new CaWatch(config);
        service = new EncryptionService(
                config,
                new EncryptionService.Sources(
                        console::view,
                        () -> console.get(ConsoleGossip.class).rejectedSources(),
                        ca::caNode,
                        () -> console.get(OwnNode.class).publish()));
        console.add(Encryption.class, service);
    }

    EncryptionService service() {
        return service;
    }

    TrustedCa ca() {
        return ca.ca();
    }

    /** Follows the files from now on. */
    void start(GossipNode gossip, PublishedStates states, LastMinutes lastMinutes) {
        service.start((before, now) -> {
            if (!now.hasSameModeAndClusterAs(before)) {
                states.useMode(now.mode(), now.keys(), gossip);
                console.get(ConsoleGossip.class).useMode(now.mode());
                console.get(ClusterState.class).useMode(now.mode());
                lastMinutes.setSealed(now.mode() != Mode.OPEN);
            } else if (!now.keys().equals(before.keys())) {
                now.keys().ifPresent(gossip::use);
            }
        });
        FolderWatch folder = console.get(FolderWatch.class);
        folder.repeat("reading the cluster keys", FolderWatch.ROUND, service::reload);
        folder.repeat("checking for a new CA", FolderWatch.ROUND, this::followCa);
    }

    /** Commands trust the new CA immediately, so its certificate can't wait for {@link CertificateWatch}. */
    private void followCa() {
        if (ca.poll()) {
            console.find(ConnectorControl.class).ifPresent(EncryptionWiring::reloadTls);
        }
    }

    private static void reloadTls(ConnectorControl connector) {
        try {
            connector.reloadTls();
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Can''t use the new certificate, so the previous one is still in use: {0}",
                    e.getMessage());
        }
    }
}
