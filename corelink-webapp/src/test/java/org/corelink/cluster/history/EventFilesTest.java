package org.corelink.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.gossip.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventFilesTest {
    private static final Instant NOW = Instant.parse("2026-12-20T03:12:09.5Z");
    private static final List<EventKind> KINDS = List.of(EventKind.values());

    @TempDir
    private Path folder;

    private EventFiles files;

    @BeforeEach
    void makeFiles() {
        files = new EventFiles(folder, EventFiles.MAX_BYTES);
    }

    private static ClusterEvent event(long number, Instant time) {
        EventKind kind = KINDS.get((int) (number % KINDS.size()));
        return new ClusterEvent(
                number,
                time,
                new EventDetails(
                        kind,
                        new NodeId("3fa2"),
                        number % 2 == 0 ? "ws – \"1\"" : "",
                        number % 3 == 0 ? List.of(0, 7) : List.of(),
                        number,
                        number % 5 == 0 ? "" : "line\nfeed"));
    }

    private static List<ClusterEvent> events(long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(number -> event(number, NOW))
                .toList();
    }

    private Path month(String name) {
        return folder.resolve(name + ".jsonl");
    }

    private List<String> names() throws IOException {
        try (Stream<Path> names = Files.list(folder)) {
            return names.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void eventsOfEachMonthHaveAFileWithOneEventPerLine() throws IOException {
        List<ClusterEvent> all = events(1, 30);
        files.append(all.subList(0, 10));
        files.append(all.subList(10, 30));
        files.append(List.of(event(31, Instant.parse("2027-01-01T00:00:00Z"))));
        assertThat(names()).containsExactly("2026-12.jsonl", "2027-01.jsonl");
        assertThat(Files.readAllLines(month("2026-12")))
                .hasSize(31)
                .startsWith("{\"version\":1}")
                .contains("{\"id\":4,\"time\":\"2026-12-20T03:12:09.500Z\",\"kind\":\"stale\",\"node\":\"3fa2\","
                        + "\"host\":\"ws – \\\"1\\\"\",\"reason\":\"line\\nfeed\",\"problem\":\"down\",\"count\":4}");
        assertThat(files.newest()).startsWith(all.toArray(ClusterEvent[]::new)).hasSize(31);
    }

    @Test
    void anyTruncationLosesOnlyTheLastLine() throws IOException {
        List<ClusterEvent> all = events(1, 12);
        files.append(all);
        byte[] whole = Files.readAllBytes(month("2026-12"));
        ClusterEvent next = event(13, NOW);
        for (int length = 0; length <= whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            Files.write(month("2026-12"), part);
            long complete = new String(part, StandardCharsets.ISO_8859_1)
                    .chars()
                    .filter(letter -> letter == '\n')
                    .count();
            List<ClusterEvent> kept = all.subList(0, (int) Math.max(0, complete - 1));
            assertThat(files.newest()).as("after %s bytes", length).isEqualTo(kept);
            files.append(List.of(next));
            assertThat(files.newest())
                    .as("continued after %s bytes", length)
                    .isEqualTo(Stream.concat(kept.stream(), Stream.of(next)).toList());
        }
    }

    @Test
    void damagedByteLosesOnlyItsLine() throws IOException {
        List<ClusterEvent> all = events(1, 5);
        files.append(all);
        byte[] whole = Files.readAllBytes(month("2026-12"));
        for (int damaged = 0; damaged < whole.length; damaged++) {
            byte[] bytes = whole.clone();
            bytes[damaged] = 0;
            Files.write(month("2026-12"), bytes);
            // Without a line feed, two lines are one.
            int lost = whole[damaged] == '\n' ? 2 : 1;
            assertThat(files.newest()).as("with damage at %s", damaged).hasSizeGreaterThanOrEqualTo(all.size() - lost);
        }
    }

    @Test
    void afterTheClockWasSetBackTheNewestEventsAreStillTheNewest() throws IOException {
        files.append(List.of(event(100, Instant.parse("2030-01-01T00:00:00Z"))));
        files.append(events(101, 103));
        assertThat(files.newest()).extracting(ClusterEvent::number).containsExactly(100L, 101L, 102L, 103L);
        files.append(events(104, 104 + EventLog.CAPACITY));
        assertThat(files.newest())
                .hasSize(EventLog.CAPACITY)
                .endsWith(event(104 + EventLog.CAPACITY, NOW))
                .doesNotContain(event(104, NOW));
    }

    @Test
    void aYearIsKept() throws IOException {
        for (int month = 0; month < 20; month++) {
            Instant time = NOW.atOffset(ZoneOffset.UTC).plusMonths(month).toInstant();
            files.append(List.of(event(month + 1, time)));
        }
        assertThat(names())
                .hasSize(EventFiles.MAX_FILES)
                .startsWith("2027-07.jsonl")
                .endsWith("2028-07.jsonl");
    }

    @Test
    void oldestEventsMakeRoom() throws IOException {
        EventFiles small = new EventFiles(folder, 10_000);
        small.append(List.of(event(1, Instant.parse("2026-11-01T00:00:00Z"))));
        for (long number = 2; number < 500; number++) {
            small.append(List.of(event(number, NOW)));
            assertThat(Files.size(month("2026-12"))).isLessThanOrEqualTo(10_000);
        }
        assertThat(names()).containsExactly("2026-12.jsonl");
        List<ClusterEvent> newest = small.newest();
        assertThat(newest).hasSizeGreaterThan(20).endsWith(event(499, NOW));
        assertThat(newest).isEqualTo(events(newest.getFirst().number(), 499));
    }

    @Test
    void fileOfANewerFormatIsLeftAlone() throws IOException {
        Files.writeString(month("2026-12"), "{\"version\":2}\n{\"x\":1}\n");
        files.append(List.of(event(7, Instant.parse("2026-11-01T00:00:00Z"))));
        assertThat(files.newest()).extracting(ClusterEvent::number).containsExactly(7L);
        assertThatThrownBy(() -> files.append(events(8, 8))).hasMessageContaining("written by a newer release");
        assertThat(Files.readString(month("2026-12"))).isEqualTo("{\"version\":2}\n{\"x\":1}\n");
    }

    @Test
    void fullDiskIsAnError() {
        assertThatThrownBy(() -> new JsonLines(Path.of("/dev/full")).append(new byte[] {'\n'}))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("No space left");
    }
}
