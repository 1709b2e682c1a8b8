package org.corelink.feature.terminal;

import java.util.List;
import java.util.Optional;
import org.corelink.gossip.Mode;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.corelink.ui.context.EncryptionStatus;
import org.corelink.ui.context.NodeEncryption;

/**
 * What {@code corelink setup}, {@code encrypt} and {@code invite} ask a server about its cluster. Other releases read this too.
 *
 * @param gpus of this node; empty until they have been read
 * @param peers the other online nodes
 * @param otherCluster IP addresses that send encrypted traffic with keys that this node doesn't have
 */
public record SetupState(
        String node,
        String url,
        Mode mode,
        Optional<Long> gpus,
        List<Peer> peers,
        List<String> otherCluster,
        List<String> advice) {
    public static final String COMMAND = "setup-state";

    public record Peer(String name, String address, boolean hasJoined) {}

    static SetupState of(String name, String url, EncryptionStatus status) {
        return new SetupState(
                name,
                url,
                status.mode(),
                status.nodes().stream()
                        .map(NodeEncryption::node)
                        .filter(node -> node.self() && node.state().hasReadGpus())
                        .map(node -> (long) node.state().gpus().size())
                        .findFirst(),
                status.nodes().stream()
                        .filter(each -> !each.node().self()
                                && each.node().isAlive()
                                && !each.node().state().simulated())
                        .map(each -> new Peer(
                                each.node().name(),
                                each.node().address(),
                                each.state().hasJoined()))
                        .toList(),
                status.otherCluster(),
                status.advice());
    }

    public static SetupState read(JsonObject json) {
        return new SetupState(
                json.requiredText("node"),
                json.requiredText("url"),
                json.constant("mode", Mode.OPEN),
                json.number("gpus"),
                json.list("peers", JsonObject.class).stream()
                        .map(peer ->
                                new Peer(peer.requiredText("name"), peer.requiredText("address"), peer.flag("joined")))
                        .toList(),
                json.list("otherCluster", String.class),
                json.list("advice", String.class));
    }

    String toJson() {
        return JsonFields.toText(json -> json.requiredText("node", node)
                .requiredText("url", url)
                .text("mode", EnumWords.of(mode))
                .number("gpus", gpus.orElse(null))
                .objects(
                        "peers",
                        peers,
                        (fields, peer) -> fields.requiredText("name", peer.name)
                                .requiredText("address", peer.address)
                                .flag("joined", peer.hasJoined))
                .texts("otherCluster", otherCluster)
                .texts("advice", advice));
    }
}
