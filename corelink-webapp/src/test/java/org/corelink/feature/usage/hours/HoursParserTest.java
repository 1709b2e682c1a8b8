package org.corelink.feature.usage.hours;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import org.corelink.gossip.NodeId;
import org.junit.jupiter.api.Test;

/** The fast parser and formatter agree with the plain ones. */
class HoursParserTest {
    private static final LocalDate DAY = LocalDate.parse("2026-03-05");
    private static final List<String> TEXTS =
            List.of("ws1", "ws10", "", "'=a", "'b", "\"a,b\"", "\"a\"\"b\"", "\"a", "\"a\"b", "zoë");
    private static final List<String> NUMBERS = List.of(
            "0.00",
            "0.07",
            "192.35",
            "",
            "1",
            "1.005",
            "-2.50",
            "1e2",
            "x.00",
            ".50",
            "\"1.00\"",
            "12345678901234567.89");
    private static final List<String> LABELS =
            List.of("", "team=a", "\"rack=r1,team=a\"", "\"\"\"a=b,c\"\"\"", "Bad", "\"a=b");
    private static final List<String> FLAGS = List.of("yes", "no", "", "\"no\"", "none");

    @Test
    void randomLinesAreParsedAsByThePlainParser() {
        Random random = new Random(1);
        HoursParser parser = new HoursParser();
        List<List<String>> columns = List.of(TEXTS, TEXTS, TEXTS, NUMBERS, NUMBERS, LABELS, FLAGS, NUMBERS, TEXTS);
        int valid = 0;
        for (int i = 0; i < 10_000; i++) {
            String line = columns.stream()
                    .limit(4 + random.nextInt(6))
                    .map(values -> values.get(random.nextInt(random.nextBoolean() ? 2 : values.size())))
                    .collect(Collectors.joining(",", DAY + ",", ""));
            byte[] bytes = ("\n" + line + "\n,").getBytes(StandardCharsets.UTF_8);
            UserHours expected = UserHours.parse(line).orElse(null);
            assertThat(parser.parse(DAY, bytes, 1, bytes.length - 2)).as(line).isEqualTo(expected);
            valid += expected == null ? 0 : 1;
        }
        assertThat(valid).isBetween(2_000, 9_000);
    }

    @Test
    void numbersAreFormattedWithTwoDecimals() {
        HoursCsv csv = new HoursCsv(List.of("gpuHours"));
        for (double hours : new double[] {0, -0.0, 0.05, 0.285, 1.005, 192.35, -2.5, 3e7, 1e300, Double.NaN}) {
            assertThat(csv.line(new UserHours(DAY, new NodeId("a"), "a", "anna", hours, 0, List.of(), true)))
                    .isEqualTo(String.format(Locale.ROOT, "%.2f\n", hours));
        }
    }
}
