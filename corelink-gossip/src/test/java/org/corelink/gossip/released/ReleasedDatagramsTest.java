package org.corelink.gossip.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.GroupKey;
import org.corelink.gossip.Identity;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.MessageType;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.format.Codec.Decoding;
import org.corelink.gossip.format.Message;
import org.corelink.gossip.format.Message.Note;
import org.corelink.gossip.format.OpenDecoder;
import org.corelink.gossip.format.OpenEncoder;
import org.corelink.gossip.format.Origin;
import org.corelink.gossip.format.SealedFormat;
import org.corelink.gossip.released.ReleasedVersion.Release;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Today's code and each released version understand each other's datagrams, of every type. */
class ReleasedDatagramsTest {
    private static final Path FOLDER = Path.of("src/test/resources/released");
    private static final HexFormat HEX = HexFormat.of();

    /** The keys under which the sealed datagrams were recorded. */
    private static final Keyring RING = new Keyring(0x5EED, Optional.of(key(1)), key(2), Optional.of(key(3)));

    /** Signatures are verified at a limited rate. */
    private static final long STEP_NANOS = 1_000_000_000;

    /** A datagram of the first released version, and its content. */
    private record Recorded(String datagram, String content) {}

    private static GroupKey key(int epoch) {
        byte[] secret = new byte[GroupKey.SECRET_BYTES];
        secret[0] = (byte) epoch;
        return new GroupKey(epoch, Payload.of(secret));
    }

    private static List<String> lines(String file) throws IOException {
        return Files.readAllLines(FOLDER.resolve(file));
    }

    /** A line with a datagram and an indented one with its content take turns; lines with keys come first. */
    private static List<Recorded> recorded(String file) throws IOException {
        List<String> lines =
                lines(file).stream().filter(line -> !line.startsWith("key ")).toList();
        List<Recorded> recorded = new ArrayList<>();
        for (int i = 0; i < lines.size(); i += 2) {
            recorded.add(new Recorded(lines.get(i), lines.get(i + 1).strip()));
        }
        return recorded;
    }

    private static Message message(Decoding decoding) {
        assertThat(decoding).isInstanceOf(Decoding.Decoded.class);
        return ((Decoding.Decoded) decoding).message();
    }

    @ParameterizedTest
    @EnumSource
    void openDatagramsAreUnderstoodInBothDirections(Release release) throws IOException, ReflectiveOperationException {
        try (ReleasedVersion version = ReleasedVersion.open(release)) {
            ReleasedCodec released = new ReleasedCodec(version, RING);
            Set<MessageType> types = EnumSet.noneOf(MessageType.class);
            for (Recorded recorded : recorded("open-datagrams.txt")) {
                byte[] datagram = recorded.datagram().getBytes(UTF_8);
                Message message = message(OpenDecoder.decode(datagram));
                types.add(message.type());
                assertThat(MessageText.of(message).strip()).isEqualTo(recorded.content());

                byte[] written = new OpenEncoder(nameIn(recorded.datagram())).encode(message);
                assertThat(released.readOpen(written)).isEqualTo(released.readOpen(datagram));
            }
            assertThat(types).hasSize(9);
        }
    }

    private static String nameIn(String json) {
        return json.replaceFirst(".*?\"node_id\":\"([^\"]*)\".*", "$1");
    }

    @ParameterizedTest
    @EnumSource
    void sealedDatagramsAreUnderstoodInBothDirections(Release release)
            throws IOException, GeneralSecurityException, ReflectiveOperationException {
        Map<NodeId, SealedFormat> senders = senders();
        KeyPair keys = Identity.newKeys();
        SealedFormat receiver = new SealedFormat(
                Identity.idOf(keys.getPublic().getEncoded()), keys, RING, GossipConfig.DEFAULT_MAX_MEMBERS);
        Set<MessageType> types = EnumSet.noneOf(MessageType.class);
        try (ReleasedVersion version = ReleasedVersion.open(release)) {
            ReleasedCodec ofRecorded = new ReleasedCodec(version, RING);
            ReleasedCodec ofWritten = new ReleasedCodec(version, RING);
            long nanos = 0;
            for (Recorded recorded : recorded("sealed-datagrams.txt")) {
                byte[] datagram = HEX.parseHex(recorded.datagram());
                nanos += STEP_NANOS;
                receiver.turn(nanos);
                Message message = message(receiver.decode(datagram, InetAddress.getLoopbackAddress()));
                types.add(message.type());
                assertThat(MessageText.of(message).strip()).isEqualTo(recorded.content());

                byte[] written = senders.get(message.origin().node()).encode(message);
                assertThat(ofWritten.readSealed(written, nanos)).isEqualTo(ofRecorded.readSealed(datagram, nanos));
            }
        }
        assertThat(types)
                .isEqualTo(EnumSet.complementOf(EnumSet.of(
                        MessageType.DIGEST_REQUEST,
                        MessageType.DIGEST_RESPONSE,
                        MessageType.NOTE,
                        MessageType.DIRECT)));
    }

    /** Their consoles warn about rejected datagrams, so an application must not send notes to them. */
    @ParameterizedTest
    @EnumSource(names = {"FIRST", "SECOND"})
    void releasedNodesRejectNotes(Release release)
            throws IOException, GeneralSecurityException, ReflectiveOperationException {
        KeyPair keys = Identity.newKeys();
        NodeId id = Identity.idOf(keys.getPublic().getEncoded());
        SealedFormat sender = new SealedFormat(id, keys, RING, GossipConfig.DEFAULT_MAX_MEMBERS);
        byte[] note = sender.encode(new Note(Origin.of(id, 1, 2), Payload.of(new byte[] {1})));
        try (ReleasedVersion version = ReleasedVersion.open(release)) {
            ReleasedCodec released = new ReleasedCodec(version, RING);
            assertThatThrownBy(() -> released.readSealed(note, 0)).hasMessageContaining("UNKNOWN_TYPE");
        }
    }

    /** Today's code with the key pairs of the nodes that were recorded. */
    private static Map<NodeId, SealedFormat> senders() throws IOException, GeneralSecurityException {
        KeyFactory factory = KeyFactory.getInstance(Identity.KEY_ALGORITHM);
        Map<NodeId, SealedFormat> senders = new HashMap<>();
        for (String line : lines("sealed-datagrams.txt")) {
            if (line.startsWith("key ")) {
                String[] words = line.split(" ", -1);
                NodeId id = new NodeId(words[1]);
                KeyPair keys = new KeyPair(
                        factory.generatePublic(new X509EncodedKeySpec(HEX.parseHex(words[3]))),
                        factory.generatePrivate(new PKCS8EncodedKeySpec(HEX.parseHex(words[2]))));
                senders.put(id, new SealedFormat(id, keys, RING, GossipConfig.DEFAULT_MAX_MEMBERS));
            }
        }
        return senders;
    }
}
