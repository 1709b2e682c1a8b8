package org.corelink.ui.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.corelink.cluster.Column;
import org.corelink.ui.table.Listing.ListedRow;
import org.corelink.ui.table.TableLayout.Slot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TableLayoutTest {
    private static final List<ListedRow> ENTRIES = Listings.small().rows();

    private static final Set<Column> DEFAULT = Set.copyOf(TableColumns.DEFAULT);

    private static List<Column> columns(TableLayout layout) {
        return layout.slots().stream().map(Slot::column).toList();
    }

    @Test
    void narrowTerminalKeepsWhatAnswersWhatIsFree() {
        TableLayout layout = TableLayout.of(DEFAULT, Set.of(), ENTRIES, 40, TableFormat.GPUS);
        assertThat(columns(layout))
                .containsExactly(Column.NODE, Column.GPU, Column.STATE, Column.UTILIZATION, Column.MEMORY);
        assertThat(layout.hidden()).contains(Column.MODEL, Column.PROBLEM);
    }

    @Test
    void usualTerminalHasUsersAndJobsBeforeBars() {
        TableLayout layout = TableLayout.of(DEFAULT, Set.of(), ENTRIES, 80, TableFormat.GPUS);
        assertThat(columns(layout)).contains(Column.USER, Column.RUN, Column.MODEL, Column.SINCE);
        assertThat(layout.slots()).allMatch(slot -> slot.bar() == 0);
    }

    @ParameterizedTest
    @CsvSource({"80, 9", "200, 22"})
    void gpuTypeIsShortenedBeforeTheJobName(int width, int expected) {
        ListedRow first = ENTRIES.getFirst();
        var values = new HashMap<>(first.values());
        values.put(Column.MODEL.key(), "A100 80GB PCIe Passive");
        values.put(ListedRow.JOB, "finetune_llama_with_lora.py");
        TableLayout layout = TableLayout.of(
                DEFAULT, Set.of(), List.of(new ListedRow(first.node(), values, List.of())), width, TableFormat.GPUS);
        assertThat(layout.slots())
                .filteredOn(slot -> slot.column() == Column.MODEL)
                .extracting(Slot::width)
                .containsExactly(expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {80, 90, 100, 110, 120, 140})
    void noTimeIsCutWhileTheTypeOrTemperatureIsShown(int width) {
        String times = "11h20m, idle for 1h10m, 7h52m left";
        ListedRow first = ENTRIES.getFirst();
        var values = new HashMap<>(first.values());
        values.put(ListedRow.SHOWN_TIMES, times);
        values.put(ListedRow.JOB, "llama-sft (ws1/27)");

        TableLayout layout = TableLayout.of(
                DEFAULT, Set.of(), List.of(new ListedRow(first.node(), values, List.of())), width, TableFormat.GPUS);

        boolean isWhole = layout.slots().stream()
                .anyMatch(slot -> slot.column() == Column.SINCE && slot.width() >= times.length());
        assertThat(isWhole).isEqualTo(width >= 110);
        if (!isWhole) {
            assertThat(columns(layout)).doesNotContain(Column.MODEL, Column.TEMPERATURE, Column.POWER);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        llama-sft (ws1/27)         | 18 | llama-sft (ws1/27)
        llama-sft (ws1/27)         | 14 | llam… (ws1/27)
        llama-sft (ws1/27) ⚑ paper | 19 | llama-sft (ws1/27)…
        llama-sft (gpu-node-1/270) | 14 | gpu-node-1/270
        a name (without an ID)     | 10 | a name (w…
        """)
    void aJobsNameIsCutBeforeItsId(String job, int columns, String expected) {
        assertThat(StyledLine.cut(CellText.keepId(job, columns), columns)).isEqualTo(expected);
    }

    @Test
    void wideTerminalShowsAllDefaultColumns() {
        TableLayout layout = TableLayout.of(DEFAULT, Set.of(), ENTRIES, 200, TableFormat.GPUS);
        assertThat(columns(layout)).containsExactlyElementsOf(TableColumns.DEFAULT);
        assertThat(layout.hidden()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 20, 40, 60, 80, 99, 100, 120, 160, 200, 400})
    void noLineIsWiderThanTheTerminal(int width) {
        TableLayout layout = TableLayout.of(Set.copyOf(Column.all()), Set.of(), ENTRIES, width, TableFormat.GPUS);
        int gaps = Math.max(0, layout.slots().size() - 1) * new TextTable(OptionalInt.of(width), false).gap();
        assertThat(layout.slots().stream().mapToInt(Slot::fullWidth).sum() + gaps)
                .isLessThanOrEqualTo(width);
    }

    @Test
    void numberThatGetsADigitMoreMovesNothing() {
        List<ListedRow> others = ENTRIES.stream()
                .map(entry -> {
                    var values = new HashMap<>(entry.values());
                    values.replace("util", 100.0);
                    values.replace("temp", 9.0);
                    values.replace("power", 7.0);
                    return new ListedRow(entry.node(), values, entry.alerts());
                })
                .toList();
        assertThat(TableLayout.of(DEFAULT, Set.of(), others, 120, TableFormat.GPUS))
                .isEqualTo(TableLayout.of(DEFAULT, Set.of(), ENTRIES, 120, TableFormat.GPUS));
    }

    @Test
    void withoutATerminalNothingIsCut() {
        ListedRow longName = new ListedRow("a", Map.of("node", "n".repeat(64), "state", "online"), List.of());
        TableLayout layout =
                TableLayout.unbounded(Set.of(Column.NODE, Column.STATE), List.of(longName), TableFormat.GPUS);
        assertThat(layout.slots().getFirst().width()).isEqualTo(64);
    }
}
