package org.corelink.feature.usage.report;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Encodes sums compactly and without rounding, for {@link SumsReader}. Not thread-safe. */
final class SumsWriter {
    private byte[] bytes = new byte[1_024];
    private int length;

    /** A whole number, in groups of 7 bits. Small ones that aren't negative take the fewest bytes. */
    SumsWriter count(long value) {
        reserve(Long.BYTES + 2);
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            bytes[length++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[length++] = (byte) rest;
        return this;
    }

    SumsWriter flag(boolean value) {
        return count(value ? 1 : 0);
    }

    /** Zero takes one byte. */
    SumsWriter number(double value) {
        return count(Double.doubleToLongBits(value));
    }

    SumsWriter text(String value) {
        return bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    SumsWriter bytes(byte[] value) {
        count(value.length);
        reserve(value.length);
        System.arraycopy(value, 0, bytes, length, value.length);
        length += value.length;
        return this;
    }

    private void reserve(int more) {
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + more, bytes.length + bytes.length / 2));
        }
    }

    int length() {
        return length;
    }

    /** @param room extra bytes at the end */
    byte[] toBytes(int room) {
        return Arrays.copyOf(bytes, length + room);
    }
}
