package org.corelink.cluster.history.metric;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Views;
import org.corelink.gossip.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that stores minute after minute is killed at random moments, and the next process continues. */
class KilledStoreTest {
    private static final int KILLS = 100;
    private static final Instant START = Instant.parse("2026-11-30T20:00:00Z");

    @TempDir
    private Path data;

    /** The process: stores minutes from a given one on, and prints each when it is on the disk. Ends with the test at the latest. */
    static final class Writer {
        private Writer() {}

        /** Data folder and first minute. */
        public static void main(String[] args) {
            ClusterView view = Views.view(1, Views.node("ws1", 50));
            AtomicReference<Instant> now = new AtomicReference<>(START);
            ReadingStore store = new ReadingStore(Path.of(args[0]), HistorySize.DEFAULT, now::get, () -> view);
            ProcessHandle test = ProcessHandle.current().parent().orElseThrow();
            for (int minute = Integer.parseInt(args[1]); test.isAlive(); minute++) {
                MinuteMeans means = new MinuteMeans();
                means.add(view);
                now.set(START.plus(Duration.ofMinutes(minute)));
                store.write(means.rows(now.get().getEpochSecond()));
                System.out.println(minute);
            }
        }
    }

    @Test
    void killCostsAtMostAMinute() throws Exception {
        Random random = new Random(7);
        TreeSet<Integer> stored = new TreeSet<>();
        int next = 0;
        Path output = data.resolve("output");
        for (int kill = 0; kill < KILLS; kill++) {
            Process writer = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Writer.class.getName(),
                            data.toString(),
                            Integer.toString(next))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .redirectOutput(output.toFile())
                    .start();
            while (Files.size(output) == 0 && writer.isAlive()) {
                Thread.sleep(1);
            }
            Thread.sleep(random.nextInt(30));
            writer.destroyForcibly().waitFor();
            // The last line may be cut.
            String lines = Files.readString(output);
            lines.substring(0, lines.lastIndexOf('\n') + 1)
                    .lines()
                    .map(Integer::valueOf)
                    .forEach(stored::add);
            // The minute that was being written may be there or not.
            next = stored.getLast() + 2;
        }
        Instant end = START.plus(Duration.ofMinutes(next));
        new Upkeep(new ReadingFiles(StoredReadings.folder(data)), HistorySize.DEFAULT.bytes()).run(end);
        StoredReadings readings = new StoredReadings(data);
        for (int minute : stored) {
            Instant from = START.plus(Duration.ofMinutes(minute));
            assertThat(readings.of(new NodeId("ws1"), HistoryPeriod.of(from, from.plusSeconds(60), 10))
                            .gpus())
                    .as("minute " + minute)
                    .containsKey(0);
        }
        assertThat(stored).hasSizeGreaterThan(KILLS);
    }
}
