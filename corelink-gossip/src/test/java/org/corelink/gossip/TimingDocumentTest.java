package org.corelink.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.gossip.protocol.Timing;
import org.junit.jupiter.api.Test;

/** The table of times in PROTOCOL.md has the values of the code, and each time and limit of the code has its reason. */
class TimingDocumentTest {
    private static final Path DOCUMENT = Path.of("PROTOCOL.md");
    private static final Path SOURCES = Path.of("src/main/java/org/corelink/gossip");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\| ([^|]+) \\| [^|]{10,} \\|$");

    /** A time or a number of three digits and more, with the line before it. */
    private static final Pattern CONSTANT = Pattern.compile("([^\\n"
            + "]*)\\n"
            + " *[a-z ]*static final (?:Duration|int|long) (\\w+) = (?:Duration\\.of\\w+\\(|[\\d_]{3,})[^.\\n"
            + "]*;");

    @Test
    void timesInTheTableAreThoseOfTheCode() throws IOException {
        Map<String, String> code = values();
        Map<String, String> documented = new LinkedHashMap<>();
        ROW.matcher(section("## Times")).results().forEach(row -> documented.put(row.group(1), row.group(2)));

        assertThat(documented).hasSizeGreaterThan(15).containsKeys("BEAT", "DOWN_AFTER", "heartbeat");
        assertThat(code).containsAllEntriesOf(documented);
    }

    /** The constants of {@link Timing}, and the defaults of {@link GossipConfig}. */
    private static Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        Arrays.stream(Timing.class.getFields())
                .forEach(field -> values.put(field.getName(), text(read(() -> field.get(null)))));
        GossipConfig lan = GossipConfig.lan("any");
        for (RecordComponent choice : GossipConfig.class.getRecordComponents()) {
            values.put(choice.getName(), text(read(() -> choice.getAccessor().invoke(lan))));
        }
        return values;
    }

    private interface Reflection {
        Object get() throws ReflectiveOperationException;
    }

    private static Object read(Reflection value) {
        try {
            return value.get();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("not public", e);
        }
    }

    private static String text(Object value) {
        if (!(value instanceof Duration duration)) {
            return value.toString();
        }
        return duration.toMillis() % 1_000 == 0 ? duration.toSeconds() + " s" : duration.toMillis() + " ms";
    }

    @Test
    void everyTimeAndLimitHasAComment() throws IOException {
        for (String folder : List.of("protocol", "net")) {
            try (Stream<Path> files = Files.list(SOURCES.resolve(folder))) {
                for (Path file : files.toList()) {
                    assertThat(uncommented(Files.readString(file)))
                            .as(file.toString())
                            .isEmpty();
                }
            }
        }
    }

    @Test
    void aConstantWithoutACommentIsFound() {
        assertThat(uncommented("""

            /** Because. */
            static final int A = 100;

            private static final Duration B = Duration.ofSeconds(2);
            """)).containsExactly("B");
    }

    private static List<String> uncommented(String source) {
        return CONSTANT.matcher(source)
                .results()
                .filter(constant -> !constant.group(1).endsWith("*/"))
                .map((MatchResult constant) -> constant.group(2))
                .toList();
    }

    private static String section(String heading) throws IOException {
        String tail = Files.readString(DOCUMENT).split("(?m)^" + heading + "$", 2)[1];
        return tail.split("(?m)^## ", 2)[0];
    }
}
