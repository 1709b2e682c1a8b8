package org.corelink.cluster.history.metric;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.corelink.node.gpu.GpuMetric;
import org.jspecify.annotations.Nullable;

/**
 * The energy of the GPUs in the rows of a {@link GzipMember}: watts times minutes, by GPU. It is a part of its own in the extra field
 * of the member, so that the energy of many days is known without reading their rows.
 */
record MemberEnergy(Map<Integer, Integer> wattMinutes) {
    /** Place of the power among the values of a row per minute. */
    private static final int POWER = RowColumns.KEYS.indexOf(GpuMetric.POWER.key());

    /** Id of the part: {@code CE}. */
    private static final short ID = 0x4543;

    private static final int HEAD_BYTES = 2 * Short.BYTES;
    private static final int ENTRY_BYTES = Short.BYTES + Integer.BYTES;

    MemberEnergy {
        wattMinutes = Map.copyOf(wattMinutes);
    }

    /** Uses a row of a GPU with a known power. */
    @FunctionalInterface
    interface RowConsumer {
        void accept(RowCursor row, int watts, int minutes);
    }

    /**
     * Passes all rows of GPUs with a known power to a consumer.
     *
     * @param isHourly whether each row is an hour
     */
    static void forEach(byte[] rows, boolean isHourly, RowConsumer consumer) {
        // A row per hour begins with its number of minutes.
        int power = isHourly ? 1 + POWER : POWER;
        RowCursor row = new RowCursor(rows, power + 1);
        while (row.next()) {
            int watts = row.values()[power];
            if (row.gpu() != RowBuffer.NO_GPU && watts != RowColumns.UNKNOWN) {
                consumer.accept(row, watts, isHourly ? row.values()[0] : 1);
            }
        }
    }

    /** The energy in these rows of a node. */
    static MemberEnergy of(byte[] rows, boolean isHourly) {
        Map<Integer, Integer> sums = new TreeMap<>();
        forEach(rows, isHourly, (row, watts, minutes) -> sums.merge(row.gpu(), watts * minutes, Integer::sum));
        return new MemberEnergy(sums);
    }

    /** The part of the extra field. */
    byte[] toBytes() {
        int length = ENTRY_BYTES * wattMinutes.size() + Integer.BYTES;
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + length).order(ByteOrder.LITTLE_ENDIAN);
        out.putShort(ID).putShort((short) length);
        wattMinutes.forEach((gpu, sum) -> out.putShort((short) (int) gpu).putInt(sum));
        return out.putInt(checksum(out.array(), HEAD_BYTES, out.position())).array();
    }

    /** Reads the part that starts and ends there; null if there is none, or it is damaged. */
    static @Nullable MemberEnergy read(byte[] bytes, int start, int end) {
        if (end > bytes.length || end - start < HEAD_BYTES + Integer.BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(start);
        int last = end - Integer.BYTES;
        boolean isValid = in.getShort() == ID
                && Short.toUnsignedInt(in.getShort()) == end - start - HEAD_BYTES
                && (last - in.position()) % ENTRY_BYTES == 0
                && in.getInt(last) == checksum(bytes, in.position(), last);
        if (!isValid) {
            return null;
        }
        Map<Integer, Integer> sums = new TreeMap<>();
        while (in.position() < last) {
            sums.put(Short.toUnsignedInt(in.getShort()), in.getInt());
        }
        return new MemberEnergy(sums);
    }

    private static int checksum(byte[] bytes, int start, int end) {
        CRC32 crc = new CRC32();
        crc.update(bytes, start, end - start);
        return (int) crc.getValue();
    }
}
