package org.corelink.cluster.history.metric;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * A member of a gzip file (RFC 1952): a stream of its own with some rows. Its extra field has its length and what it
 * contains, so that a reader can skip it. Other programs ignore that field.
 *
 * @param version of the format
 * @param node whose rows it has, as written in them; empty for rows of the cluster, or of all nodes
 * @param from time of the earliest row, UTC seconds
 * @param to time of the latest row, UTC seconds
 * @param length of the whole member, in bytes
 * @param energy of the GPUs in its rows; null if it is not written
 */
record GzipMember(
        int version,
        String node,
        long from,
        long to,
        int length,
        @Nullable MemberEnergy energy) {
    /** Version of the format. A release that adds columns keeps it. */
    static final int VERSION = 1;

    /** At least as long as every head. */
    static final int MAX_HEAD_BYTES = 1_024;

    /** Limit of a member, compressed or not. A month of a node with 16 GPUs has less than 2 MiB. A larger member counts as damaged. */
    static final int MAX_BYTES = 16 << 20;

    static final String TOO_LARGE = "a block of rows exceeds the limit of " + (MAX_BYTES >> 20) + " MiB";

    /** Magic number, method "deflate", and the flag of the extra field. */
    private static final int MAGIC = 0x04088b1f;

    private static final byte UNKNOWN_SYSTEM = (byte) 0xff;

    /** Id of our part of the extra field: {@code CL}. */
    private static final short ID = 0x4c43;

    /** Up to the start of our part. */
    private static final int GZIP_HEAD_BYTES = 12;

    /** Id and length of our part. */
    private static final int PART_HEAD_BYTES = 4;

    /** Version, length, from, to. */
    private static final int FIXED_BYTES = 1 + Integer.BYTES + 2 * Long.BYTES;

    /** CRC-32 and size of the content. */
    private static final int TRAILER_BYTES = 2 * Integer.BYTES;

    /** Deflate never compresses better than this. */
    private static final int MAX_RATIO = 1_032;

    static byte[] write(String node, RowBuffer rows, int level) {
        return write(VERSION, node, rows.from(), rows.to(), rows.toBytes(), level, new byte[0]);
    }

    /** Compresses rows of a node, with the energy of its GPUs. */
    static byte[] write(String node, RowBuffer rows, int level, boolean isHourly) {
        byte[] content = rows.toBytes();
        byte[] energy = MemberEnergy.of(content, isHourly).toBytes();
        return write(VERSION, node, rows.from(), rows.to(), content, level, energy);
    }

    /** Compresses the first line of a file. */
    static byte[] writeHead(String line) {
        return writeHead(line, VERSION);
    }

    /** The first line of a file in a format of that version. */
    static byte[] writeHead(String line, int version) {
        byte[] content = line.getBytes(StandardCharsets.UTF_8);
        return write(version, "", Long.MAX_VALUE, Long.MIN_VALUE, content, Deflater.BEST_SPEED, new byte[0]);
    }

    private static byte[] write(
            int version, String node, long from, long to, byte[] content, int level, byte[] energy) {
        byte[] name = node.getBytes(StandardCharsets.UTF_8);
        int part = FIXED_BYTES + name.length + Integer.BYTES;
        int extra = PART_HEAD_BYTES + part + energy.length;
        int head = GZIP_HEAD_BYTES + extra;
        byte[] member = deflated(content, level, head);
        ByteBuffer out = little(member);
        out.putInt(MAGIC).putInt(0).put((byte) 0).put(UNKNOWN_SYSTEM).putShort((short) extra);
        out.putShort(ID).putShort((short) part).put((byte) version).putInt(member.length);
        out.putLong(from).putLong(to).put(name);
        out.putInt(checksum(member, out.position())).put(energy);
        out.position(member.length - TRAILER_BYTES);
        out.putInt(checksum(content, content.length)).putInt(content.length);
        return member;
    }

    /** The compressed content behind {@code head} bytes and before the trailer. */
    private static byte[] deflated(byte[] content, int level, int head) {
        Deflater deflater = new Deflater(level, true);
        try {
            deflater.setInput(content);
            deflater.finish();
            byte[] bytes = new byte[head + content.length / 4 + 64];
            int length = head;
            while (!deflater.finished()) {
                if (length == bytes.length) {
                    bytes = Arrays.copyOf(bytes, 2 * bytes.length);
                }
                length += deflater.deflate(bytes, length, bytes.length - length);
            }
            return Arrays.copyOf(bytes, length + TRAILER_BYTES);
        } finally {
            deflater.end();
        }
    }

    private static ByteBuffer little(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static int checksum(byte[] bytes, int length) {
        return checksum(bytes, 0, length);
    }

    private static int checksum(byte[] bytes, int start, int length) {
        CRC32 crc = new CRC32();
        crc.update(bytes, start, length);
        return (int) crc.getValue();
    }

    /** Whether a member may start there. */
    static boolean isStart(byte[] bytes, int at) {
        return at + Integer.BYTES <= bytes.length && little(bytes).getInt(at) == MAGIC;
    }

    /** The member that starts there; null if there is none, or its head is damaged. */
    static @Nullable GzipMember read(byte[] bytes, int at) {
        int fixed = at + GZIP_HEAD_BYTES + PART_HEAD_BYTES;
        if (!isStart(bytes, at) || fixed + FIXED_BYTES + Integer.BYTES > bytes.length) {
            return null;
        }
        ByteBuffer in = little(bytes);
        int part = Short.toUnsignedInt(in.getShort(fixed - Short.BYTES));
        int end = fixed + part - Integer.BYTES;
        boolean isValid = in.getShort(fixed - PART_HEAD_BYTES) == ID
                && part >= FIXED_BYTES + Integer.BYTES
                && fixed + part <= bytes.length
                && in.getInt(end) == checksum(bytes, at, end - at);
        if (!isValid) {
            return null;
        }
        in.position(fixed);
        int version = in.get();
        int length = in.getInt();
        if (length < GZIP_HEAD_BYTES + PART_HEAD_BYTES + part + TRAILER_BYTES) {
            return null;
        }
        long from = in.getLong();
        long to = in.getLong();
        String node = new String(bytes, in.position(), end - in.position(), StandardCharsets.UTF_8);
        int extra = Short.toUnsignedInt(in.getShort(at + GZIP_HEAD_BYTES - Short.BYTES));
        MemberEnergy energy = MemberEnergy.read(bytes, fixed + part, at + GZIP_HEAD_BYTES + extra);
        return new GzipMember(version, node, from, to, length, energy);
    }

    /**
     * The rows of a whole member.
     *
     * @throws DataFormatException if it is damaged
     */
    static byte[] content(byte[] member) throws DataFormatException {
        ByteBuffer in = little(member);
        int head = GZIP_HEAD_BYTES + Short.toUnsignedInt(in.getShort(GZIP_HEAD_BYTES - Short.BYTES));
        int compressed = member.length - head - TRAILER_BYTES;
        int size = in.getInt(member.length - Integer.BYTES);
        if (compressed <= 0 || size < 0 || size > (long) compressed * MAX_RATIO) {
            throw new DataFormatException("invalid size");
        }
        if (size > MAX_BYTES) {
            throw new DataFormatException(TOO_LARGE);
        }
        byte[] content = new byte[size];
        Inflater inflater = new Inflater(true);
        try {
            inflater.setInput(member, head, compressed);
            int length = inflater.inflate(content);
            // The end of the stream may need a call of its own.
            boolean isComplete = length == size && inflater.inflate(new byte[1]) == 0 && inflater.finished();
            if (!isComplete || checksum(content, size) != in.getInt(member.length - TRAILER_BYTES)) {
                throw new DataFormatException("checksum mismatch");
            }
            return content;
        } finally {
            inflater.end();
        }
    }

    /** Whether it may have rows of that time. */
    boolean overlaps(long start, long end) {
        return from < end && to >= start;
    }

    /** Whether it has the first line of the file instead of rows. */
    boolean isHead() {
        return from > to;
    }
}
