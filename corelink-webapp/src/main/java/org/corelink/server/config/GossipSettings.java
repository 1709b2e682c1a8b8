package org.corelink.server.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.Mode;

/** The options for the cluster. */
public record GossipSettings(
        @ConsoleOption(
                name = "--gossip-port",
                value = "N",
                standard = "" + GossipConfig.DEFAULT_PORT,
                description = "UDP port for cluster traffic (default: ${DEFAULT-VALUE}); the next port is also used.")
        int port,

        @ConsoleOption(
                name = "--interface",
                value = "NAME",
                description =
                        "Network interface for cluster traffic; may be repeated (default: all interfaces on private"
                                + " networks).",
                variable = "CORELINK_GOSSIP_INTERFACES")
        List<String> interfaces,

        @ConsoleOption(
                name = "--peer",
                value = "HOST",
                description =
                        "Host name or IPv4 address of another node, for networks without multicast; may be repeated.",
                variable = "CORELINK_PEERS")
        List<String> peers,

        @ConsoleOption(
                name = "--gossip",
                value = "MODE",
                description =
                        "Cluster traffic mode: encrypted, unencrypted, or mixed for both (default: the mode set by"
                                + " corelink encrypt or corelink join, otherwise unencrypted).",
                variable = "CORELINK_GOSSIP_MODE")
        Optional<Mode> mode) {
    public GossipSettings {
        ServerConfig.require(
                port > 0 && port < 65_535, "The gossip port must be between 1 and 65534, not " + port + ".");
        interfaces = List.copyOf(interfaces);
        peers = List.copyOf(peers);
    }

    static Mode mode(String word) {
        return Mode.named(word.toLowerCase(Locale.ROOT))
                .orElseThrow(() ->
                        new IllegalArgumentException("\"" + word + "\" must be encrypted, unencrypted or mixed."));
    }
}
