package org.corelink.node.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.compatibility.GeneratedDocument;
import org.corelink.node.NodeMetric;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.wire.StateWriter.StateField;
import org.corelink.node.wire.WireField.PayloadKind;
import org.corelink.node.wire.WireField.PublishedState;
import org.junit.jupiter.api.Test;

/** Compares PAYLOAD.md with the code. */
class PayloadDocumentTest {
    private static final Path DOCUMENT = Path.of("PAYLOAD.md");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (`\\w+` \\d+.*?) \\| (\\w+) \\|");
    private static final Pattern FIELD = Pattern.compile("`(\\w+)` (\\d+)");
    private static final long NOW = 1_795_442_639_100L;

    @Test
    void allFieldsAreListedInTheirOrder() throws IOException {
        List<? extends WireField<?>> listed = listed();
        GeneratedDocument.check(DOCUMENT, page -> withRows(page, listed));
        assertThat(ROW.matcher(Files.readString(DOCUMENT)).results().flatMap(PayloadDocumentTest::fields))
                .containsExactlyElementsOf(listed.stream()
                        .map(field -> field.name() + " " + field.key() + " "
                                + field.home().name().toLowerCase(Locale.ROOT))
                        .toList());
    }

    private static List<? extends WireField<?>> listed() {
        return Stream.of(
                        PayloadKind.INVENTORY.always(),
                        PayloadKind.READING.always(),
                        List.of(
                                ReservationFields.QUESTION,
                                ReservationFields.REPLIES,
                                AlertFields.MESSAGES,
                                HoursFields.HOURS,
                                HoursFields.ENERGY,
                                HoursFields.LABELLED,
                                SectionField.SECTIONS),
                        PayloadKind.OPEN.whereItFits(),
                        ProcessFields.ALL,
                        List.of(MachineFields.HANGING, MachineFields.MISSING_SHARES, MetricFields.of(NodeMetric.USERS)))
                .flatMap(List::stream)
                .filter(PayloadDocumentTest::isListed)
                .toList();
    }

    /** Adds a row for each new metric of nodes below the row of the field before it. */
    private static String withRows(String page, List<? extends WireField<?>> fields) {
        String complete = page;
        String before = "";
        for (WireField<?> field : fields) {
            String name = "`" + field.name() + "` " + field.key();
            if (!complete.contains(name)) {
                int end = complete.indexOf('\n', complete.indexOf(before)) + 1;
                String rows = Arrays.stream(NodeMetric.values())
                        .filter(metric -> metric.payloadKey() == field.key())
                        .map(metric -> "| " + name + " | reading | " + metric.description() + " |\n")
                        .collect(Collectors.joining());
                complete = complete.substring(0, end) + rows + complete.substring(end);
            }
            before = name;
        }
        return complete;
    }

    private static Stream<String> fields(MatchResult row) {
        return FIELD.matcher(row.group(1))
                .results()
                .map(field -> field.group(1) + " " + field.group(2) + " " + row.group(2));
    }

    /** The metrics have a table of their own. Here, the first of each row stands for all. */
    private static boolean isListed(WireField<?> field) {
        return Arrays.stream(GpuMetric.values())
                .filter(metric -> metric != GpuMetric.UTILIZATION && metric != GpuMetric.MEMORY_UTILIZATION)
                .noneMatch(metric -> metric.payloadKey() == field.key());
    }

    @Test
    void noKeyAndNoNameIsUsedTwice() {
        List<WireField<?>> all = Stream.of(PayloadKind.INVENTORY, PayloadKind.READING)
                .flatMap(kind -> Stream.concat(kind.always().stream(), kind.whereItFits().stream()))
                .toList();
        assertThat(all)
                .extracting(WireField::key)
                .as(
                        "the next free key is %d",
                        all.stream().mapToInt(WireField::key).max().orElseThrow() + 1)
                .doesNotHaveDuplicates();
        assertThat(all).extracting(WireField::key).doesNotContain(StateField.FORMAT_KEY, StateField.GPUS_KEY);
        assertThat(all).extracting(WireField::name).doesNotHaveDuplicates();
    }

    /** Of eight GPUs all main metrics fit: see {@link NodeStateCodecTest}. */
    @Test
    void openPayloadOfSixteenGpusHasTheirUtilisationOnly() {
        PublishedState sixteen = new PublishedState(StateBounds.fit(DataCentreNode.withGpus(16)), NOW);
        String payload = new String(StateWriter.write(sixteen, PayloadKind.OPEN).toByteArray(), UTF_8);
        assertThat(payload).contains("\"util\":").doesNotContain("\"mem\":", "\"temp\":", "\"power\":");
    }
}
