package org.corelink.feature.usage.report;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Decodes what {@link SumsWriter} has written. The caller has verified that the bytes are undamaged. Not thread-safe. */
final class SumsReader {
    private final byte[] bytes;
    private int at;

    SumsReader(byte[] bytes) {
        this.bytes = bytes;
    }

    long longCount() {
        long value = 0;
        int shift = 0;
        byte part;
        do {
            part = bytes[at++];
            value |= (part & 0x7FL) << shift;
            shift += 7;
        } while (part < 0);
        return value;
    }

    int count() {
        return Math.toIntExact(longCount());
    }

    boolean flag() {
        return longCount() != 0;
    }

    double number() {
        return Double.longBitsToDouble(longCount());
    }

    String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    byte[] bytes() {
        int length = count();
        at += length;
        return Arrays.copyOfRange(bytes, at - length, at);
    }

    boolean hasMore() {
        return at < bytes.length;
    }
}
