package org.corelink.cluster.history.metric;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads rows of CSV in sequence. Headings and other lines without a time are skipped. */
final class RowCursor {
    private static final int RADIX = 10;

    private final byte[] bytes;
    private final int[] values;
    private int start;
    private int next;
    private int at;

    private long time;
    private int nodeStart;
    private int nodeEnd;
    private int gpu;
    private String node = "";
    private byte[] nodeBytes = new byte[0];

    /**
     * Before the first row.
     *
     * @param columns number of values in a row; missing ones are unknown
     */
    RowCursor(byte[] bytes, int columns) {
        this.bytes = bytes;
        values = new int[columns];
    }

    /** Goes to the next row; false if there is none. */
    boolean next() {
        while (next < bytes.length) {
            start = next;
            at = start;
            boolean isRow = bytes[at] == '-' || isDigit(bytes[at]);
            if (isRow) {
                time = number();
                skipNode();
                gpu = isKnown() ? (int) number() : RowBuffer.NO_GPU;
                readValues();
            }
            while (at < bytes.length && bytes[at] != '\n') {
                at++;
            }
            next = at + 1;
            if (isRow) {
                return true;
            }
        }
        return false;
    }

    private static boolean isDigit(byte letter) {
        return letter >= '0' && letter <= '9';
    }

    /** Reads a number; afterwards, the position is behind its comma. */
    private long number() {
        boolean isNegative = bytes[at] == '-';
        if (isNegative) {
            at++;
        }
        long value = 0;
        while (at < bytes.length && isDigit(bytes[at])) {
            value = value * RADIX + bytes[at++] - '0';
        }
        skipComma();
        return isNegative ? -value : value;
    }

    private void skipComma() {
        if (at < bytes.length && bytes[at] == ',') {
            at++;
        }
    }

    private void skipNode() {
        nodeStart = at;
        boolean isQuoted = false;
        while (at < bytes.length && (isQuoted || bytes[at] != ',') && bytes[at] != '\n') {
            isQuoted ^= bytes[at] == '"';
            at++;
        }
        nodeEnd = at;
        skipComma();
    }

    private void readValues() {
        for (int i = 0; i < values.length; i++) {
            values[i] = isKnown() ? (int) number() : RowColumns.UNKNOWN;
        }
    }

    /** Whether a number follows; an empty field is skipped. */
    private boolean isKnown() {
        boolean isNumber = at < bytes.length && (isDigit(bytes[at]) || bytes[at] == '-');
        if (!isNumber) {
            skipComma();
        }
        return isNumber;
    }

    /** UTC seconds. */
    long time() {
        return time;
    }

    /** Number of the GPU, or {@link RowBuffer#NO_GPU}. */
    int gpu() {
        return gpu;
    }

    /** The values of the row; the next row replaces them. */
    int[] values() {
        return values;
    }

    /** The node as it is written in the row; empty for the cluster. */
    String node() {
        if (!Arrays.equals(bytes, nodeStart, nodeEnd, nodeBytes, 0, nodeBytes.length)) {
            nodeBytes = Arrays.copyOfRange(bytes, nodeStart, nodeEnd);
            node = new String(nodeBytes, StandardCharsets.UTF_8);
        }
        return node;
    }

    /** Adds the line of the row to others. */
    void copyTo(RowBuffer rows) {
        rows.add(time, bytes, start, Math.min(next, bytes.length) - start);
    }
}
