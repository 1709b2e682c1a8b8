package org.corelink.gossip.format;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.corelink.gossip.Evidence;
import org.corelink.gossip.Hearing;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.format.Message.Ack;
import org.corelink.gossip.format.Message.Beat;
import org.corelink.gossip.format.Message.Claim;
import org.corelink.gossip.format.Message.DigestRequest;
import org.corelink.gossip.format.Message.DigestResponse;
import org.corelink.gossip.format.Message.Heartbeat;
import org.corelink.gossip.format.Message.Leave;
import org.corelink.gossip.format.Message.Probe;
import org.corelink.gossip.format.Message.ProbeRequest;
import org.corelink.gossip.format.OpenObject.Field;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The fields of each message of the open format. Other fields of a heartbeat are its payload; other messages skip them. */
final class OpenMessageReader {
    private static final Field<NodeId> ID = new Field<>(WireFormat.ID, Fields::nodeId);
    private static final Field<Long> INCARNATION = integer(WireFormat.INCARNATION, 1, WireFormat.MAX_INTEGER);
    private static final Field<Long> BOOT = integer(WireFormat.BOOT, 0, WireFormat.MAX_BOOT);
    private static final Field<String> NAME = new Field<>(WireFormat.NODE_ID, Fields::name);

    private static final Field<String> TYPE = new Field<>(WireFormat.TYPE, OpenMessageReader::heartbeatType);
    private static final Field<String> TIMESTAMP = new Field<>(WireFormat.TIMESTAMP, Fields::timestamp);
    private static final Field<Long> SEQUENCE = integer(WireFormat.SEQUENCE, 0, WireFormat.MAX_INTEGER);
    private static final Field<Double> EPOCH = new Field<>(WireFormat.EPOCH, Fields::epochSeconds);
    private static final Field<Hearing> HEARS =
            new Field<>(WireFormat.HEARS, parser -> Fields.hearing(Fields.string(parser)));
    private static final List<Field<?>> OF_HEARTBEATS =
            List.of(ID, INCARNATION, BOOT, NAME, TYPE, TIMESTAMP, SEQUENCE, EPOCH, HEARS);

    private static final Field<String> TARGET = new Field<>(WireFormat.TARGET, Fields::name);
    private static final Field<Map<String, Long>> DIGEST = new Field<>(WireFormat.DIGEST, Fields::sequences);
    private static final Field<List<Heartbeat>> UPDATES =
            new Field<>(WireFormat.UPDATES, OpenMessageReader::heartbeats);
    private static final Field<Boolean> GREETS = new Field<>(WireFormat.GREETS, Fields::flag);
    private static final List<Field<?>> OF_DIGESTS =
            List.of(ID, INCARNATION, BOOT, NAME, TARGET, DIGEST, UPDATES, GREETS);

    private static final Field<NodeId> SUBJECT = new Field<>(WireFormat.SUBJECT, Fields::nodeId);
    private static final Field<Long> NONCE = integer(WireFormat.NONCE, 0, WireFormat.MAX_INTEGER);
    private static final Field<Long> SUBJECT_INCARNATION =
            integer(WireFormat.SUBJECT_INCARNATION, 1, WireFormat.MAX_INTEGER);
    private static final Field<Claim.State> CHARGE =
            new Field<>(WireFormat.CHARGE, parser -> Fields.constant(parser, Claim.State.values()));
    private static final Field<Evidence.Kind> EVIDENCE =
            new Field<>(WireFormat.EVIDENCE, parser -> Fields.constant(parser, Evidence.Kind.values()));
    private static final Field<Long> SILENT_MILLIS = integer(WireFormat.SILENT_MILLIS, 0, Evidence.MAX_SILENT_MILLIS);
    private static final Field<Long> PROBES = integer(WireFormat.PROBES, 0, Evidence.MAX_PROBES);

    /** Of the failure detector. Its messages have the name of the sender only for 0.01.x nodes. */
    private static final List<Field<?>> OF_PROBES = List.of(
            ID, INCARNATION, BOOT, SUBJECT, NONCE, SUBJECT_INCARNATION, CHARGE, EVIDENCE, SILENT_MILLIS, PROBES);

    private OpenMessageReader() {}

    private static Field<Long> integer(String name, long least, long most) {
        return new Field<>(name, parser -> Fields.integer(parser, least, most));
    }

    /** Reads the rest of the object in which the parser stands; null if the type is unknown. */
    static @Nullable Message read(String type, JsonParser parser) {
        return switch (type) {
            case WireFormat.HEARTBEAT -> heartbeat(parser);
            case WireFormat.DIGEST_REQUEST -> request(OpenObject.read(parser, OF_DIGESTS));
            case WireFormat.DIGEST_RESPONSE -> response(OpenObject.read(parser, OF_DIGESTS));
            case WireFormat.BEAT -> new Beat(origin(OpenObject.read(parser, OF_PROBES)));
            case WireFormat.LEAVE -> new Leave(origin(OpenObject.read(parser, OF_PROBES)));
            case WireFormat.PROBE -> probe(OpenObject.read(parser, OF_PROBES));
            case WireFormat.PROBE_REQUEST -> probeRequest(OpenObject.read(parser, OF_PROBES));
            case WireFormat.ACK -> ack(OpenObject.read(parser, OF_PROBES));
            case WireFormat.ACCUSATION -> claim(OpenObject.read(parser, OF_PROBES));
            default -> null;
        };
    }

    private static Heartbeat heartbeat(JsonParser parser) {
        ByteArrayOutputStream payload = new ByteArrayOutputStream(512);
        OpenObject object;
        try (JsonGenerator rest = Json.generator(payload)) {
            rest.writeStartObject();
            object = OpenObject.read(
                    parser, OF_HEARTBEATS, (name, value) -> Json.copyValue(value, rest.writeName(name)));
            rest.writeEndObject();
        }
        Fields.require(object.find(TIMESTAMP).isPresent(), "timestamp is missing");
        return new Heartbeat(
                originOrName(object),
                object.get(NAME),
                object.get(SEQUENCE),
                object.get(EPOCH),
                Payload.of(payload.toByteArray()),
                0,
                object.find(HEARS));
    }

    private static String heartbeatType(JsonParser parser) {
        Fields.require(Fields.string(parser).equals(WireFormat.HEARTBEAT), "not a heartbeat");
        return WireFormat.HEARTBEAT;
    }

    private static List<Heartbeat> heartbeats(JsonParser parser) {
        Fields.require(parser.currentToken() == JsonToken.START_ARRAY, "updates is not an array");
        List<Heartbeat> heartbeats = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            Fields.require(parser.currentToken() == JsonToken.START_OBJECT, "not an object");
            heartbeats.add(heartbeat(parser));
        }
        return heartbeats;
    }

    private static DigestRequest request(OpenObject object) {
        return new DigestRequest(originOrName(object), object.get(NAME), object.get(TARGET), object.get(DIGEST));
    }

    /** States of third nodes are ignored, because they can be older than those from the nodes themselves. */
    private static DigestResponse response(OpenObject object) {
        String name = object.get(NAME);
        return object.get(UPDATES).stream()
                .filter(update -> update.name().equals(name))
                .findFirst()
                .map(state -> new DigestResponse(state, object.find(GREETS).orElse(false)))
                .orElseThrow(() -> new Fields.InvalidField("digest_resp without the responder's own state"));
    }

    private static Probe probe(OpenObject object) {
        return new Probe(origin(object), object.get(NONCE));
    }

    private static ProbeRequest probeRequest(OpenObject object) {
        return new ProbeRequest(origin(object), object.get(SUBJECT), object.get(NONCE));
    }

    private static Ack ack(OpenObject object) {
        return new Ack(origin(object), object.get(SUBJECT), object.get(NONCE));
    }

    private static Claim claim(OpenObject object) {
        Evidence evidence = new Evidence(
                object.get(EVIDENCE),
                object.get(SILENT_MILLIS).intValue(),
                object.get(PROBES).intValue());
        return new Claim(
                origin(object), object.get(SUBJECT), object.get(SUBJECT_INCARNATION), object.get(CHARGE), evidence);
    }

    /** The run that has sent the message. */
    private static Origin origin(OpenObject object) {
        return Origin.of(object.get(ID), object.get(INCARNATION), object.get(BOOT));
    }

    /** The origin of a message that 0.01.x nodes send too. They have only a name. */
    private static Origin originOrName(OpenObject object) {
        boolean isLegacy = object.find(ID).isEmpty()
                && object.find(INCARNATION).isEmpty()
                && object.find(BOOT).isEmpty();
        return isLegacy ? Origin.legacy(object.get(NAME)) : origin(object);
    }
}
