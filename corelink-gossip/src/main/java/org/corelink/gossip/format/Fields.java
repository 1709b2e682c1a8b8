package org.corelink.gossip.format;

import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.gossip.Hearing;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.shared.EnumWords;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads and writes single fields of the open format. Reading is strict: see {@link InvalidField}. */
final class Fields {
    private static final int NODE_ID_LENGTH = 16;
    private static final Pattern HEARING = Pattern.compile("([0-9a-f]{8}):([A-Za-z0-9+/=]+)");

    private Fields() {}

    /**
     * The datagram is JSON but no message: a field is missing, of the wrong type or out of its range. Has no stack trace,
     * since a flood of bad datagrams must be cheap.
     */
    static final class InvalidField extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InvalidField(String message) {
            super(message, null, false, false);
        }
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new InvalidField(message);
        }
    }

    static String name(JsonParser parser) {
        return name(string(parser));
    }

    static String name(String value) {
        require(NodeId.isValid(value), "not a name");
        return value;
    }

    /** The id of a node, 16 lower-case hexadecimal digits; 0.01.x nodes have none. */
    static NodeId nodeId(JsonParser parser) {
        String value = string(parser);
        require(isNodeId(value), "not an id");
        return new NodeId(value);
    }

    private static boolean isNodeId(String value) {
        for (int i = 0; i < value.length(); i++) {
            char digit = value.charAt(i);
            if ((digit < '0' || digit > '9') && (digit < 'a' || digit > 'f')) {
                return false;
            }
        }
        return value.length() == NODE_ID_LENGTH;
    }

    static String string(JsonParser parser) {
        require(parser.currentToken() == JsonToken.VALUE_STRING, "not a string");
        return parser.getString();
    }

    static long integer(JsonParser parser, long least, long most) {
        require(parser.currentToken() == JsonToken.VALUE_NUMBER_INT, "not an integer");
        long value = parser.getLongValue();
        require(value >= least && value <= most, "integer out of range");
        return value;
    }

    static boolean flag(JsonParser parser) {
        require(parser.currentToken().isBoolean(), "not true or false");
        return parser.getBooleanValue();
    }

    /** The constant whose word the field contains. */
    static <E extends Enum<E>> E constant(JsonParser parser, E[] constants) {
        String word = string(parser);
        return Arrays.stream(constants)
                .filter(constant -> EnumWords.underscored(constant).equals(word))
                .findFirst()
                .orElseThrow(() -> new InvalidField("unknown word"));
    }

    static String timestamp(JsonParser parser) {
        String value = string(parser);
        require(value.length() <= WireFormat.MAX_TIMESTAMP_LENGTH, "timestamp too long");
        return value;
    }

    /** The newest sequence of each node, by its name. */
    static Map<String, Long> sequences(JsonParser parser) {
        require(parser.currentToken() == JsonToken.START_OBJECT, "digest is not an object");
        Map<String, Long> sequences = new HashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String node = name(parser.currentName());
            parser.nextToken();
            sequences.put(node, integer(parser, 0, WireFormat.MAX_INTEGER));
        }
        return sequences;
    }

    static double epochSeconds(JsonParser parser) {
        require(parser.currentToken().isNumeric(), "not a number");
        double value = Double.parseDouble(parser.getString());
        require(value >= 0 && value <= WireFormat.MAX_EPOCH_SECONDS, "epoch out of range");
        return value;
    }

    /** The hash of the nodes in eight hexadecimal digits, a colon, and the bits in Base64. */
    static String text(Hearing hearing) {
        return HexFormat.of().toHexDigits(hearing.nodesHash())
                + ":"
                + Base64.getEncoder().encodeToString(hearing.bits().toByteArray());
    }

    static Hearing hearing(String text) {
        Matcher matcher = HEARING.matcher(text);
        require(matcher.matches(), "hears is malformed");
        try {
            byte[] bits = Base64.getDecoder().decode(matcher.group(2));
            require(bits.length <= Hearing.MAX_NODES / 8, "hears too many nodes");
            return new Hearing(HexFormat.fromHexDigits(matcher.group(1)), Payload.of(bits));
        } catch (IllegalArgumentException e) {
            throw new InvalidField("hears is not Base64");
        }
    }
}
