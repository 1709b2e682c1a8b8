package org.corelink.cluster.history.metric;

import java.util.Arrays;

/** Rows of CSV as bytes: time in UTC seconds, node, GPU, and values. */
final class RowBuffer {
    /** For a row that belongs to a whole node or to the cluster. */
    static final int NO_GPU = -1;

    /** Digits of a long, its sign, and a comma. */
    private static final int NUMBER_BYTES = 21;

    private static final int FIRST_BYTES = 4_096;
    private static final int RADIX = 10;

    private byte[] bytes = new byte[FIRST_BYTES];
    private int length;
    private long from = Long.MAX_VALUE;
    private long to = Long.MIN_VALUE;

    void add(long time, byte[] node, int gpu, int[] values) {
        reserve(node.length + NUMBER_BYTES * (values.length + 3));
        include(time);
        number(time);
        bytes[length++] = ',';
        System.arraycopy(node, 0, bytes, length, node.length);
        length += node.length;
        bytes[length++] = ',';
        if (gpu != NO_GPU) {
            number(gpu);
        }
        for (int value : values) {
            bytes[length++] = ',';
            if (value != RowColumns.UNKNOWN) {
                number(value);
            }
        }
        bytes[length++] = '\n';
    }

    /** Adds a complete line of that time. */
    void add(long time, byte[] source, int start, int count) {
        reserve(count);
        include(time);
        System.arraycopy(source, start, bytes, length, count);
        length += count;
    }

    /** Adds lines whose times are from {@code first} to {@code last}. */
    void add(long first, long last, byte[] lines) {
        add(first, lines, 0, lines.length);
        include(last);
    }

    private void include(long time) {
        from = Math.min(from, time);
        to = Math.max(to, time);
    }

    private void reserve(int count) {
        if (length + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + count));
        }
    }

    private void number(long value) {
        long rest = Math.abs(value);
        int digits = 1;
        for (long power = RADIX; power <= rest; power *= RADIX) {
            digits++;
        }
        if (value < 0) {
            bytes[length++] = '-';
        }
        for (int i = length + digits - 1; i >= length; i--) {
            bytes[i] = (byte) ('0' + rest % RADIX);
            rest /= RADIX;
        }
        length += digits;
    }

    int length() {
        return length;
    }

    boolean isEmpty() {
        return length == 0;
    }

    long from() {
        return from;
    }

    long to() {
        return to;
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, length);
    }
}
