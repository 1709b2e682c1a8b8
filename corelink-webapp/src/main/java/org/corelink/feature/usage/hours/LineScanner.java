package org.corelink.feature.usage.hours;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.corelink.shared.Impure;

/** Reads the lines in a part of a file of GPU-hours through a fixed buffer. Empty lines are skipped. Not thread-safe. */
@Impure
final class LineScanner {
    /** More than twice the longest line that CoreLink writes. */
    static final int MAX_LINE_BYTES = 8_192;

    /** The line doesn't start with a date. */
    static final int NO_DATE = -1;

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int DATE_LENGTH = 10;

    private final FileChannel file;
    private final long limit;
    private final byte[] bytes = new byte[BUFFER_BYTES];

    /** Position of the buffer in the file. */
    private long offset;

    private int filled;
    private int start;
    private int end = -1;
    private boolean isCut;

    LineScanner(FileChannel file, long from, long to) {
        this.file = file;
        offset = from;
        limit = to;
    }

    /** Moves to the next line; false if there is none. Only the start of an overlong line is available. */
    boolean next() throws IOException {
        do {
            boolean isRestOfLine = isCut;
            start = Math.min(isCut ? end : end + 1, filled);
            end = lineEnd(start);
            while (end == filled && end - start <= MAX_LINE_BYTES && offset + filled < limit) {
                int scanned = end - start;
                refill();
                end = lineEnd(scanned);
            }
            isCut = end == filled && offset + filled < limit;
            if (end > start && !isRestOfLine) {
                return true;
            }
        } while (offset + end < limit);
        return false;
    }

    private int lineEnd(int from) {
        byte[] buffer = bytes;
        int last = filled;
        for (int at = from; at < last; at++) {
            byte letter = buffer[at];
            if (letter <= '\r' && (letter == '\n' || letter == '\r')) {
                return at;
            }
        }
        return last;
    }

    private void refill() throws IOException {
        System.arraycopy(bytes, start, bytes, 0, filled - start);
        offset += start;
        filled -= start;
        start = 0;
        int wanted = (int) Math.min(bytes.length - filled, limit - offset - filled);
        int count = file.read(ByteBuffer.wrap(bytes, filled, wanted), offset + filled);
        if (count < 0) {
            throw new IOException("A GPU-hours file was truncated while it was being read");
        }
        filled += count;
    }

    /** The date at the start of the line as a number such as 20261201, which need not be a valid day; or {@link #NO_DATE}. */
    int date() {
        int at = bytes[start] == '"' ? start + 1 : start;
        if (end - at <= DATE_LENGTH || bytes[at + 4] != '-' || bytes[at + 7] != '-') {
            return NO_DATE;
        }
        int date = 0;
        for (int i = 0; i < DATE_LENGTH; i++) {
            int digit = bytes[at + i] - '0';
            if (digit >= 0 && digit <= 9) {
                date = 10 * date + digit;
            } else if (i != 4 && i != 7) {
                return NO_DATE;
            }
        }
        return date;
    }

    byte[] bytes() {
        return bytes;
    }

    /** Start of the line in {@link #bytes}. */
    int start() {
        return start;
    }

    /** End of the line in {@link #bytes}. */
    int end() {
        return end;
    }

    /** Start of the line in the file. */
    long position() {
        return offset + start;
    }
}
