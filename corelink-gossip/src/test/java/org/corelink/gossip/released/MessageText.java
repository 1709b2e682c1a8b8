package org.corelink.gossip.released;

import java.util.HexFormat;
import java.util.stream.Collectors;
import org.corelink.gossip.Hearing;
import org.corelink.gossip.Payload;
import org.corelink.gossip.format.Message;
import org.corelink.gossip.format.Message.Ack;
import org.corelink.gossip.format.Message.Beat;
import org.corelink.gossip.format.Message.BucketDigest;
import org.corelink.gossip.format.Message.Claim;
import org.corelink.gossip.format.Message.DigestRequest;
import org.corelink.gossip.format.Message.DigestResponse;
import org.corelink.gossip.format.Message.Direct;
import org.corelink.gossip.format.Message.Heartbeat;
import org.corelink.gossip.format.Message.Hello;
import org.corelink.gossip.format.Message.HelloAck;
import org.corelink.gossip.format.Message.Inventory;
import org.corelink.gossip.format.Message.InventoryRequest;
import org.corelink.gossip.format.Message.KeyNotice;
import org.corelink.gossip.format.Message.Leave;
import org.corelink.gossip.format.Message.Note;
import org.corelink.gossip.format.Message.Probe;
import org.corelink.gossip.format.Message.ProbeRequest;
import org.corelink.gossip.format.Message.Pull;
import org.corelink.gossip.format.Message.Update;
import org.corelink.gossip.format.Origin;

/** The content of a message with field names of its own, so that it outlives the names in the code. */
final class MessageText {
    private MessageText() {}

    static String of(Message message) {
        return message.type() + " from " + text(message.origin()) + ": " + content(message);
    }

    private static String text(Origin origin) {
        return origin.node().value() + "/" + origin.incarnation().orElse(0) + "/" + origin.boot();
    }

    private static String content(Message message) {
        return switch (message) {
            case Heartbeat heartbeat -> text(heartbeat);
            case DigestResponse response -> "greets=" + response.greets() + " " + text(response.state());
            case DigestRequest request ->
                "name=" + request.name() + " target=" + request.target() + " known=" + request.known();
            case Beat _, Leave _, InventoryRequest _ -> "";
            case Probe probe -> "nonce=" + probe.nonce();
            case ProbeRequest request -> "subject=" + request.subject().value() + " nonce=" + request.nonce();
            case Ack ack -> "subject=" + ack.subject().value() + " nonce=" + ack.nonce();
            case Claim accusation -> text(accusation);
            case Hello hello -> "echo=" + hello.echo() + " nonce=" + hello.nonce() + " " + text(hello.state());
            case HelloAck ack -> "nonce=" + ack.nonce() + " " + text(ack.state());
            case Inventory inventory ->
                "name=" + inventory.name() + " version=" + inventory.version() + " payload=" + hex(inventory.payload());
            case BucketDigest digest -> "hashes=" + digest.hashes();
            case Pull pull -> "buckets=" + pull.buckets();
            case Update update -> text(update);
            case KeyNotice notice -> "epoch=" + notice.epoch();
            case Note note -> "text=" + hex(note.text());
            case Direct direct -> "data=" + hex(direct.data());
        };
    }

    private static String text(Heartbeat heartbeat) {
        return "name=" + heartbeat.name() + " sequence=" + heartbeat.sequence() + " epoch=" + heartbeat.epochSeconds()
                + " reading=" + hex(heartbeat.reading()) + " inventory=" + heartbeat.inventoryHash() + " hears="
                + heartbeat.hearing().map(MessageText::text).orElse("?");
    }

    private static String text(Hearing hearing) {
        return hearing.nodesHash() + "/" + hex(hearing.bits());
    }

    private static String text(Claim accusation) {
        return "subject=" + accusation.subject().value() + "/" + accusation.incarnation() + " charge="
                + charge(accusation.state()) + " evidence="
                + accusation.evidence().kind() + " silent="
                + accusation.evidence().silentMillis() + " probes="
                + accusation.evidence().probes();
    }

    private static String charge(Claim.State charge) {
        return switch (charge) {
            case SUSPECT -> "suspect";
            case DOWN -> "down";
        };
    }

    private static String text(Update update) {
        return update.relayed().stream()
                .map(relayed -> relayed.address().getHostAddress() + "=" + hex(relayed.datagram()))
                .collect(Collectors.joining(" "));
    }

    private static String hex(Payload payload) {
        return HexFormat.of().formatHex(payload.toByteArray());
    }
}
