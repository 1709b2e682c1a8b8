package org.corelink.node.linux;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.TimedReads;

/**
 * An entry of {@code utmp} or {@code wtmp}: a login, a boot or a shutdown.
 *
 * @param type such as {@code BOOT_TIME} or {@code USER_PROCESS}
 * @param process id of its process
 * @param user name of the account; {@code shutdown} for the end of a boot
 */
public record LoginRecord(short type, int process, String user, Instant time) {
    private static final int PROCESS = 4;
    private static final int USER = 44;
    private static final int USER_BYTES = 32;

    /** {@code struct utmp} of glibc, whose times have 32 bits on x86-64, and 64 bits on ARM. */
    private enum Form {
        X86(384, 340, Integer.BYTES),
        ARM(400, 344, Long.BYTES);

        private final int size;
        private final int time;
        private final int timeBytes;

        Form(int size, int time, int timeBytes) {
            this.size = size;
            this.time = time;
            this.timeBytes = timeBytes;
        }

        /** The form of a file with that length. If both are possible, it is that of this processor. */
        private static Form of(long length) {
            boolean isArm = System.getProperty("os.arch", "").equals("aarch64");
            Form usual = isArm ? ARM : X86;
            Form other = isArm ? X86 : ARM;
            return length % usual.size != 0 && length % other.size == 0 ? other : usual;
        }
    }

    /** The newest entries of a file, the oldest first. */
    public static List<LoginRecord> newest(Path file, int most) throws IOException {
        return TimedReads.call(file, () -> tail(file, most));
    }

    private static List<LoginRecord> tail(Path file, int most) throws IOException {
        long length = Files.size(file);
        Form form = Form.of(length);
        try (InputStream in = RegularFile.open(file)) {
            in.skipNBytes(Math.max(0, length / form.size - most) * form.size);
            ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(most * form.size)).order(ByteOrder.nativeOrder());
            List<LoginRecord> records = new ArrayList<>();
            for (int start = 0; start + form.size <= bytes.limit(); start += form.size) {
                records.add(read(bytes, start, form));
            }
            return records;
        }
    }

    private static LoginRecord read(ByteBuffer bytes, int start, Form form) {
        byte[] name = new byte[USER_BYTES];
        bytes.get(start + USER, name);
        String user = new String(name, StandardCharsets.ISO_8859_1);
        int end = user.indexOf(0);
        long seconds = form.timeBytes == Long.BYTES
                ? bytes.getLong(start + form.time)
                : Integer.toUnsignedLong(bytes.getInt(start + form.time));
        return new LoginRecord(
                bytes.getShort(start),
                bytes.getInt(start + PROCESS),
                end < 0 ? user : user.substring(0, end),
                // A damaged entry can hold any number.
                Instant.ofEpochSecond(Math.clamp(seconds, 0, Instant.MAX.getEpochSecond())));
    }
}
