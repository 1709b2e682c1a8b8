package org.corelink.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.gossip.format.BinaryFormat;
import org.corelink.gossip.format.WireFormat;
import org.corelink.gossip.net.SourceShares;
import org.corelink.gossip.protocol.Timing;
import org.junit.jupiter.api.Test;

/** The messages, fields, limits and examples in protocol.md and PROTOCOL.md are those of the code. */
class ProtocolDocumentTest {
    private static final Path OVERVIEW = Path.of("../src/site/markdown/protocol.md");
    private static final Path FORMATS = Path.of("PROTOCOL.md");
    private static final Path GOLDEN = Path.of("src/test/resources/golden");

    @Test
    void everyReasonToRejectIsListed() throws IOException {
        assertThat(rowsOf("## What is rejected")).containsExactlyInAnyOrderElementsOf(names(RejectReason.values()));
    }

    @Test
    void everyConditionIsListed() throws IOException {
        assertThat(rowsOf("## Conditions")).containsExactlyInAnyOrderElementsOf(names(Condition.values()));
    }

    @Test
    void everyStateIsListed() throws IOException {
        assertThat(matches("(?m)^\\| \\*\\*(\\w+)\\*\\* \\|", section("## Members")))
                .map(state -> state.toUpperCase(Locale.ROOT))
                .containsExactlyInAnyOrderElementsOf(names(MemberState.values()));
    }

    @Test
    void everyFieldOfTheExamplesIsListed() throws IOException {
        Set<String> fields = new TreeSet<>(WireFormat.OWN_FIELDS);
        for (String example : examples()) {
            fields.addAll(matches("\"([a-z_]+)\":", example));
        }
        String section = section("## The open format");

        assertThat(fields)
                .contains("subject_inc", "greets", "gpus")
                .allMatch(field -> section.contains("\n| `" + field + "` |")
                        || section.contains("\"" + field + "\":")
                        || field.equals("further") // of another program
                        || field.equals("a"));
    }

    @Test
    void everyMessageOfTheOpenFormatIsListed() throws IOException {
        Set<String> types = new TreeSet<>();
        for (String example : examples()) {
            types.addAll(matches("\"type\": ?\"(\\w+)\"", example));
        }

        assertThat(new TreeSet<>(matches("(?m)^\\| `(\\w+)`[^|]* \\|", section("## Messages"))))
                .hasSizeGreaterThan(8)
                .isEqualTo(types);
    }

    @Test
    void everyMessageOfTheSealedFormatIsListedWithItsNumber() throws IOException, IllegalAccessException {
        Map<Integer, String> types = new TreeMap<>();
        for (Field field : BinaryFormat.class.getFields()) {
            if (!field.getName().endsWith("_BYTES") && field.getInt(null) < BinaryFormat.WITH_HEARING) {
                types.put(field.getInt(null), words(field.getName()));
            }
        }
        Map<Integer, String> documented = new TreeMap<>();
        Pattern.compile("(?m)^\\| (\\d+) \\| ([a-z ]+) \\|")
                .matcher(section("## The sealed format"))
                .results()
                .forEach(row -> documented.put(Integer.valueOf(row.group(1)), row.group(2)));

        assertThat(documented).hasSize(17).isEqualTo(types);
    }

    private static String words(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Line breaks and spaces are for readers of the page. */
    @Test
    void examplesAreThoseOfTheGoldenFiles() throws IOException {
        assertThat(section("## The open format").replaceAll("\\n {4,}", ""))
                .contains(Files.readString(GOLDEN.resolve("accepted/heartbeat.json")));
        for (String beat : List.of("sealed/beat.hex", "sealed/beat-short.hex")) {
            assertThat(section("## The sealed format").replace(" ", ""))
                    .contains(matches("(?m)^datagram=(\\w+)$", Files.readString(GOLDEN.resolve(beat)))
                            .getFirst());
        }
    }

    @Test
    void limitsAreThoseOfTheCode() throws IOException {
        assertThat(document().replaceAll("\\s+", " "))
                .contains(String.format(Locale.ROOT, "at most %,d B, first byte", WireFormat.MAX_DATAGRAM_BYTES))
                .contains(String.format(Locale.ROOT, "payload has at most %,d B", Payload.MAX_BYTES))
                .contains(String.format(Locale.ROOT, "0 to %,d |", Evidence.MAX_SILENT_MILLIS))
                .contains(String.format(Locale.ROOT, "0 to %,d |", Evidence.MAX_PROBES))
                .contains("| Group | " + GossipConfig.GROUP + ",")
                .contains("| Ports | " + GossipConfig.DEFAULT_PORT + " multicast and beats, "
                        + (GossipConfig.DEFAULT_PORT + 1))
                .contains("more than " + WireFormat.MAX_DEPTH + " levels")
                .contains("a field name of more than " + WireFormat.MAX_NAME_LENGTH)
                .contains("a string of more than " + WireFormat.MAX_STRING_LENGTH)
                .contains("a number of more than " + WireFormat.MAX_NUMBER_LENGTH)
                .contains(SourceShares.BURST + " at once and " + SourceShares.PER_SECOND + " a second")
                .contains("at most " + GossipConfig.DEFAULT_MAX_MEMBERS + " members");
    }

    @Test
    void timesInTheTextAreThoseOfTheCode() throws IOException {
        assertThat(document().replaceAll("\\s+", " "))
                .contains("silent for " + seconds(Timing.PROBE_AFTER) + " is probed every "
                        + Timing.PROBE_ROUND.toMillis() + " ms")
                .contains("After " + seconds(Timing.SUSPECT_AFTER) + ", the watcher multicasts")
                .contains("After " + seconds(Timing.DOWN_AFTER) + " and at least")
                .contains("up to " + seconds(Timing.LOSS_EXTENSION) + " longer")
                .contains("receives nothing for " + seconds(Timing.ISOLATED))
                .contains("a heartbeat that arrives " + seconds(Timing.STRAGGLER) + " later")
                .contains("within " + Timing.GREETING_SPREAD.toMillis() + " ms after the first message")
                .contains("within " + seconds(Timing.HEARTBEAT_GAP.plus(Timing.REUNION_SPREAD)) + ", a heartbeat");
    }

    private static String seconds(Duration duration) {
        return BigDecimal.valueOf(duration.toMillis(), 3).stripTrailingZeros().toPlainString() + " s";
    }

    private static List<String> names(Enum<?>[] constants) {
        return Arrays.stream(constants).map(Enum::name).toList();
    }

    private static List<String> rowsOf(String heading) throws IOException {
        return matches("(?m)^\\| `([A-Z_]+)` \\|", section(heading));
    }

    private static String section(String heading) throws IOException {
        String tail = document().split("(?m)^" + Pattern.quote(heading) + "$", 2)[1];
        return tail.split("(?m)^## ", 2)[0];
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map((MatchResult match) -> match.group(1))
                .toList();
    }

    private static String document() throws IOException {
        return Files.readString(OVERVIEW) + Files.readString(FORMATS);
    }

    /** The datagrams of the open format that every node accepts. */
    private static List<String> examples() throws IOException {
        try (Stream<Path> files = Files.list(GOLDEN.resolve("accepted"))) {
            return files.map(ProtocolDocumentTest::read).toList();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
