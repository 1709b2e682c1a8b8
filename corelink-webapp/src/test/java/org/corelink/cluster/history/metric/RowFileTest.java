package org.corelink.cluster.history.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import org.corelink.gossip.NodeId;
import org.corelink.shared.files.LimitException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RowFileTest {
    @TempDir
    private Path folder;

    private static byte[] member(String node) {
        RowBuffer rows = new RowBuffer();
        byte[] row = ("1796083200," + node + ",0,10\n").getBytes(StandardCharsets.UTF_8);
        rows.add(1_796_083_200, row, 0, row.length);
        return GzipMember.write(node, rows, Deflater.BEST_SPEED);
    }

    /** The end of the console interrupts the thread that moves rows. They stay in their old file, so they must not be in both. */
    @Test
    void interruptedAppendLeavesTheFileAsItWas() throws Exception {
        RowFile file = new RowFile(folder.resolve("day.csv.gz"));
        file.append("time,node,gpu,util", List.of(member("ws1")));
        byte[] before = Files.readAllBytes(file.path());
        List<byte[]> interrupted = new AbstractList<>() {
            @Override
            public byte[] get(int place) {
                if (place == 1) {
                    Thread.currentThread().interrupt();
                }
                return member("ws" + (2 + place));
            }

            @Override
            public int size() {
                return 2;
            }
        };
        assertThatThrownBy(() -> file.append("time,node,gpu,util", interrupted)).isInstanceOf(IOException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(Files.readAllBytes(file.path())).isEqualTo(before);
    }

    private static List<String> rows(RowFile file) throws IOException {
        List<String> rows = new ArrayList<>();
        file.read(file.places(), bytes -> rows.add(new String(bytes, StandardCharsets.UTF_8).strip()));
        return rows;
    }

    @Test
    void memberThatExpandsBeyondTheLimitIsSkipped() throws IOException {
        RowBuffer huge = new RowBuffer();
        huge.add(1, 1, new byte[GzipMember.MAX_BYTES + 1]);
        RowFile file = new RowFile(folder.resolve("day.csv.gz"));
        file.append("head", List.of(GzipMember.write("ws1", huge, Deflater.BEST_SPEED), member("ws2")));
        assertThat(rows(file).size()).isEqualTo(2);
        assertThat(rows(file)).containsExactly("head", "1796083200,ws2,0,10");
    }

    /** The reader would never get past it. */
    @Test
    void memberWithoutALengthIsSkipped() throws IOException {
        ByteBuffer broken =
                ByteBuffer.wrap(member("ws1")).order(ByteOrder.LITTLE_ENDIAN).putInt(17, 0);
        CRC32 crc = new CRC32();
        crc.update(broken.array(), 0, 40);
        broken.putInt(40, (int) crc.getValue());
        RowFile file = new RowFile(folder.resolve("day.csv.gz"));
        file.append("head", List.of(broken.array(), member("ws2")));
        assertThat(rows(file)).containsExactly("head", "1796083200,ws2,0,10");
    }

    @Test
    void nodeWithEndlessGpuNumbersRefusesOnlyItsOwnHistory() throws IOException {
        RowBuffer odd = new RowBuffer();
        for (int gpu = 0; gpu < 200_000; gpu++) {
            odd.add(1_796_083_200, "ws1".getBytes(StandardCharsets.UTF_8), gpu, new int[] {10});
        }
        ReadingFiles files = new ReadingFiles(folder);
        files.now().append("head", List.of(GzipMember.write("ws1", odd, Deflater.BEST_SPEED), member("ws2")));
        HistoryPeriod period = new HistoryPeriod(1_796_083_200, 1_796_083_260, 60);
        StoredReadings stored = new StoredReadings(files);
        assertThatThrownBy(() -> stored.of(new NodeId("ws1"), period)).isInstanceOf(LimitException.class);
        assertThat(stored.of(new NodeId("ws2"), period).gpus()).containsOnlyKeys(0);
    }
}
