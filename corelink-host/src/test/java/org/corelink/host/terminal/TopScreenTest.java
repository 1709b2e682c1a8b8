package org.corelink.host.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.corelink.host.terminal.TopScreen.ScreenData;
import org.corelink.host.terminal.TopScreen.Size;
import org.corelink.host.terminal.TopState.KeyStroke;
import org.corelink.host.terminal.TopState.Viewport;
import org.corelink.ui.table.ClusterTable.Look;
import org.corelink.ui.table.Listing;
import org.corelink.ui.table.TableFormat;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopScreenTest {
    private static final Look LOOK = new Look(true, true);
    private static final TopState START = TopState.of(Listings.wanted(Map.of()));

    private static ScreenData data(Listing listing) {
        return new ScreenData(listing, "ws1", "14:03:27", "");
    }

    private static TopScreen screen(TopState state, ScreenData data, Size size) {
        return TopScreen.of(state, data, size, LOOK);
    }

    private static List<String> lines(TopScreen screen) {
        return screen.lines().stream()
                .map(line -> line.toString().stripTrailing())
                .toList();
    }

    private static String text(TopScreen screen) {
        return lines(screen).stream().collect(Collectors.joining("\n"));
    }

    @Test
    void terminalOfEightyColumnsShowsWhatMattersMost() {
        assertThat(text(screen(START, data(Listings.small()), new Size(80, 10))))
                .isEqualTo("""
                    CoreLink ws1 · 3 nodes: 2 online, 1 offline · 1 of 3 GPUs free          14:03:27
                    All 5 rows · sorted by node · 2 nodes need attention
                    NODE   GPU STATUS      TYPE       UTIL        MEM USER    TIME JOB
                    ws1      0 busy        RTX 4090    97% 12.0/24.0G anna    2h5m train.py
                             1 free        RTX 4090    n/a  0.2/24.0G –          – –
                             2 reserved    RTX 4090     0%  0.2/24.0G ben        – ⚑ until 18:00
                      ! GPU 1 is overheating
                    ws2      0 offline 12s RTX A6000   12%  1.0/48.0G n/a      n/a n/a
                      ! Offline
                     q quit  / search  ←→ sort  r reverse  v GPUs/nodes  ! alerts first    1-4 of 5\
                    """);
    }

    @ParameterizedTest
    @CsvSource({"80, 24", "200, 60", "40, 15", "20, 5", "10, 2", "1, 1"})
    void everyLineFitsAndEveryPlaceIsFilled(int columns, int rows) {
        TopScreen screen = screen(
                START,
                data(Listings.small("\"limits\":[]", "\"limits\":[\"multicast-silent\"]")),
                new Size(columns, rows));
        assertThat(screen.lines()).hasSize(rows);
        assertThat(screen.lines()).allMatch(line -> line.columnLength() <= columns);
    }

    @Test
    void oldValuesAreFaintAndTellTheirAgeAndUnknownOnesAreNeverZero() {
        TopScreen screen = screen(START, data(Listings.small()), new Size(120, 24));
        assertThat(line(screen, "ws2").toString()).contains("offline 12s", "12%", "1.0/48.0G");
        assertThat(styleAt(line(screen, "ws2"), "12%")).isEqualTo(AttributedStyle.DEFAULT.faint());
        assertThat(line(screen, "91°C").toString()).contains("free", "n/a").doesNotContain("0%");
        assertThat(line(screen(START, data(Listings.small()), new Size(80, 24)), "ws3")
                        .toString())
                .contains("no GPU", "–")
                .doesNotContain("0%", "n/a");
    }

    @Test
    void withoutColoursTheSameWordsAreThere() {
        ScreenData data = data(Listings.small());
        TopScreen plain = TopScreen.of(START, data, new Size(120, 24), new Look(false, true));
        assertThat(text(plain)).isEqualTo(text(screen(START, data, new Size(120, 24))));
        assertThat(plain.lines()).noneMatch(line -> line.toAnsi().matches("(?s).*\033\\[[0-9;]*3[0-7]m.*"));
    }

    @Test
    void terminalWithoutUnicodeGetsBarsOfAscii() {
        TopScreen plain = TopScreen.of(START, data(Listings.small()), new Size(200, 24), new Look(true, false));
        assertThat(line(plain, "97%").toString()).contains("|||").doesNotContain("━", "╌");
        assertThat(line(plain, "ben").toString()).contains("* until 18:00");
    }

    @Test
    void silentConsoleIsSaidAndItsRowsAreFaint() {
        ScreenData old = new ScreenData(Listings.small(), "ws1", "14:03:27", "These values are 12s old: no answer");
        TopScreen screen = screen(START, old, new Size(120, 24));
        assertThat(text(screen)).contains("These values are 12s old: no answer");
        assertThat(styleAt(line(screen, "97%"), "97%")).isEqualTo(AttributedStyle.DEFAULT.faint());
    }

    @Test
    void searchThatIsTypedStandsAtTheFootWithWhatIsWrongAboveIt() {
        TopState typing = START.on(KeyStroke.LETTER, "/", viewport()).on(KeyStroke.LETTER, "utl>5", viewport());
        TopScreen screen = screen(typing, data(Listings.small()), new Size(40, 15));
        List<String> lines = lines(screen);
        assertThat(lines.getLast()).isEqualTo("/utl>5");
        assertThat(String.join("", lines)).contains("Unknown column \"utl\"");
        assertThat(screen.cursor()).isEqualTo(6);
    }

    @Test
    void listEndsAtTheBottomHoweverFarItIsScrolled() {
        TopState far = new TopState(START.selection(), 1_000, null, false, null);
        TopScreen screen = screen(far, data(Listings.small()), new Size(80, 6));
        assertThat(lines(screen).get(3)).startsWith("ws3");
        assertThat(lines(screen).getLast()).endsWith("5-5 of 5");
    }

    @Test
    void nothingFoundIsSaid() {
        assertThat(text(screen(START, data(Listings.none()), new Size(80, 24)))).contains("Nothing matches");
    }

    @Test
    void rowsOfANodeNameItEachWhereTheyAreSorted() {
        TopState sorted = TopState.of(Listings.wanted(Map.of("sort", "-temp")));
        TopScreen screen = screen(sorted, data(Listings.small()), new Size(80, 24));
        assertThat(line(screen, "91°C").toString()).startsWith("ws1");
        assertThat(text(screen)).contains("TEMP▼");
        assertThat(line(screen(START, data(Listings.small()), new Size(80, 24)), "1 free")
                        .toString())
                .startsWith("   ");
    }

    @Test
    void keySwitchesBetweenGpusAndNodes() {
        Size size = new Size(80, 24);
        TopState byNode = START.on(
                KeyStroke.LETTER,
                "v",
                screen(START, data(Listings.small()), size).viewport());
        TopScreen screen = screen(byNode, data(Listings.small()), size);
        assertThat(line(screen, "#.r").toString()).contains("ws1", "1/3 free");
        assertThat(byNode.on(KeyStroke.LETTER, "v", screen.viewport()).format()).isEqualTo(TableFormat.GPUS);
    }

    private static Viewport viewport() {
        return new Viewport(10, 4, List.of(), TableFormat.GPUS);
    }

    private static AttributedString line(TopScreen screen, String part) {
        return screen.lines().stream()
                .filter(line -> line.toString().contains(part))
                .findFirst()
                .orElseThrow(() -> new AssertionError(part + " is not in\n" + text(screen)));
    }

    private static AttributedStyle styleAt(AttributedString line, String part) {
        return line.styleAt(line.toString().indexOf(part));
    }
}
