package org.corelink.cluster.history;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.StoredNode;
import org.corelink.gossip.Format;
import org.corelink.gossip.Member;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.shared.EnumWords;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.files.FileErrors;

/**
 * The file of the nodes that this console knows: a line per node, with its last payloads. Not thread-safe.
 */
@Impure
record NodeFile(Path file) {
    private static final System.Logger LOG = System.getLogger(NodeFile.class.getName());

    private static final int MOST = 1_000;
    private static final int MAX_BYTES = 8 * 1024 * 1024;

    void save(List<StoredNode> nodes, Moment now) throws IOException {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        lines.writeBytes(JsonLines.head());
        nodes.forEach(node -> lines.writeBytes(JsonLines.line(json -> write(json, node, now))));
        PrivateFile.replace(file, lines.toByteArray());
    }

    /** The stored nodes; none if there is no file, or it cannot be read, which is logged. */
    List<StoredNode> load(Moment now) {
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            return new JsonLines(file).newest(MOST, MAX_BYTES, line -> read(line, now));
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Can''t read {0} ({1}), so nodes are listed only once they are seen again.",
                    file,
                    FileErrors.reason(e));
            return List.of();
        }
    }

    private static void write(JsonFields json, StoredNode node, Moment now) {
        Member member = node.member();
        json.text("id", member.id().value())
                .requiredText("host", member.name())
                .text("state", EnumWords.of(member.state()))
                .requiredText("reason", member.reason())
                .text("since", node.since().orElse(null))
                .text("joined", node.joined())
                .text("heard", now.timeAt(member.heardNanos()))
                .text("address", member.address().getHostAddress())
                .text("format", EnumWords.of(member.format()))
                .number(
                        "incarnation",
                        member.incarnation().isPresent()
                                ? (Long) member.incarnation().getAsLong()
                                : null)
                .number("sequence", member.sequence())
                .number("sentMillis", Math.round(member.epochSeconds() * 1_000))
                .requiredText("inventory", encoded(member.inventory()))
                .requiredText("reading", encoded(member.reading()));
    }

    private static String encoded(Payload payload) {
        return Base64.getEncoder().encodeToString(payload.toByteArray());
    }

    private static StoredNode read(JsonObject line, Moment now) {
        Optional<Long> incarnation = line.number("incarnation");
        Member member = new Member(
                new NodeId(line.requiredText("id")),
                line.requiredText("host"),
                MemberState.valueOf(line.requiredText("state").toUpperCase(Locale.ROOT)),
                line.requiredText("reason"),
                Format.valueOf(line.requiredText("format").toUpperCase(Locale.ROOT)),
                InetAddress.ofLiteral(line.requiredText("address")),
                incarnation.isPresent() ? OptionalLong.of(incarnation.get()) : OptionalLong.empty(),
                line.requiredNumber("sequence"),
                line.requiredNumber("sentMillis") / 1_000.0,
                now.nanosAt(EventJson.time(line.requiredText("heard"))),
                payload(line, "inventory"),
                payload(line, "reading"),
                Optional.empty());
        Optional<Instant> since = line.text("since").map(EventJson::time);
        return new StoredNode(member, EventJson.time(line.requiredText("joined")), since);
    }

    private static Payload payload(JsonObject line, String name) {
        return Payload.of(Base64.getDecoder().decode(line.requiredText(name)));
    }
}
