package org.corelink.feature.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.corelink.shared.JsonObject;
import org.corelink.ui.table.Listing;
import org.corelink.ui.table.Listing.ListedRow;
import org.corelink.ui.table.Listings;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeListTest {
    private static NodesOptions options(String... arguments) {
        try {
            return NodesOptions.of(CommandArguments.parse(TerminalSyntax.NODES, List.of(arguments)), false);
        } catch (CommandException | CommandArguments.UnknownOptionException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static List<String> inTerminal(Listing listing, int width, String... arguments) {
        return NodeList.lines(listing, options(arguments), OptionalInt.of(width), false);
    }

    private static List<String> piped(Listing listing, boolean isFlagForm) {
        return NodeList.lines(
                listing,
                new NodesOptions("", "", "", "", NodesOptions.Output.TABLE, isFlagForm),
                OptionalInt.empty(),
                false);
    }

    @Test
    void eightyColumnsShowFreeGpusUsersJobsReservationsAndAlerts() {
        assertThat(String.join("\n", inTerminal(Listings.small(), 80))).isEqualTo("""
            NODE   GPU STATUS      TYPE       UTIL        MEM USER    TIME JOB
            ws1      0 busy        RTX 4090    97% 12.0/24.0G anna    2h5m train.py
                     1 free        RTX 4090    n/a  0.2/24.0G –          – –
                     2 reserved    RTX 4090     0%  0.2/24.0G ben        – ⚑ until 18:00
              ! GPU 1 is overheating
            ws2      0 offline 12s RTX A6000   12%  1.0/48.0G n/a      n/a n/a
              ! Offline
            ws3      – online      no GPU        –          – –          – –

            3 nodes: 2 online, 1 offline · 1 of 3 GPUs free · 2 nodes need attention\
            \
            """);
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 60, 80})
    void hintsBreakBetweenWords(int width) {
        List<String> lines = inTerminal(Listings.small(), width, "--by", "node");
        assertThat(lines).allMatch(line -> StyledLine.width(line) <= width);
        assertThat(String.join(" ", lines)).contains(NodeList.LEGEND);
    }

    @Test
    void aBusyGpuWithoutAJobShowsTheReason() {
        Listing listing = Listings.small(
                "\"gpuStatus\":\"free\"", "\"gpuStatus\":\"busy\",\"reason\":\"used within the last minute\"");
        assertThat(inTerminal(listing, 200).get(2)).containsSubsequence("busy", "–", "used within the last minute");
    }

    @Test
    void wideTerminalHasBarsAndAColumnForAlerts() {
        List<String> lines = inTerminal(Listings.small(), 200);
        assertThat(lines.getFirst()).contains("POWER", "TIME", "ALERT").doesNotContain("FAN", "CLOCK", "PCIE");
        assertThat(lines.get(1)).contains("━", "anna", "2h5m", "train.py");
        assertThat(lines.get(2)).endsWith("GPU 1 is overheating");
    }

    @Test
    void rowOfANodeSumsUpItsGpusAndNeverCountsUnknownAsZero() {
        assertThat(inTerminal(Listings.small(), 200, "--by", "node").get(1))
                .contains("#.r", "1/3 free", " 49% ", "12.4/72.0G", "91°C", "n/a", "anna, ben", "⚑ until 18:00");
    }

    @Test
    void largeClusterGetsARowPerNodeUnlessGpusAreAskedFor() {
        List<ListedRow> rows = new ArrayList<>();
        IntStream.range(0, 22)
                .forEach(node -> Listings.small().rows().subList(0, 3).stream()
                        .map(row -> new ListedRow("n" + node, row.values(), List.of()))
                        .forEach(rows::add));
        Listing large = new Listing(Listings.small().totals(), rows, rows.size());
        assertThat(inTerminal(large, 80))
                .filteredOn(line -> line.contains("RTX"))
                .hasSize(22);
        assertThat(inTerminal(large, 80, "--by=gpu"))
                .filteredOn(line -> line.contains("RTX"))
                .hasSize(66);
        assertThat(piped(large, false))
                .filteredOn(line -> line.startsWith("ws1"))
                .hasSize(66);
    }

    @Test
    void flagFormKeepsItsColumnsAndWordsInAPipe() {
        List<String> lines = piped(Listings.small(), true);
        assertThat(lines.getFirst().split(" +", -1))
                .containsExactly(
                        "NODE", "STATE", "GPU", "MODEL", "UTIL", "MEM", "TEMP", "POWER", "FAN", "CLOCK", "PCIE", "NIC",
                        "DRIFT", "IO", "UP", "DRIVER");
        assertThat(lines.get(1)).startsWith("ws1    online       0  GeForce RTX 4090");
        assertThat(lines.get(2)).startsWith("       hot          1");
        assertThat(lines.get(4)).startsWith("ws2    down 12s");
        assertThat(lines.getLast()).isEqualTo("3 nodes: 2 online, 1 down · 3 GPUs");
    }

    @Test
    void longErrorWidensNoColumn() {
        Listing broken = Listings.small("\"no GPU\"", "\"no GPU: " + "the driver failed ".repeat(12) + "\"");
        for (boolean isFlagForm : List.of(true, false)) {
            assertThat(piped(broken, isFlagForm).subList(0, 5))
                    .isEqualTo(piped(Listings.small(), isFlagForm).subList(0, 5));
        }
        assertThat(inTerminal(broken, 200)).isEqualTo(inTerminal(Listings.small(), 200));
    }

    @ParameterizedTest
    @ValueSource(strings = {"anna", "train.py", "until 18:00", "GPU 1 is overheating", "ws1", "RTX A6000"})
    void otherPeoplesTextCannotControlTheTerminal(String text) {
        Listing hostile = Listings.small(text, "\\u001b]0;x\\u0007\\u009b2J\\r\\n\\u202e");
        for (int width : List.of(80, 200)) {
            List<String> colored = NodeList.lines(hostile, options(), OptionalInt.of(width), true);
            assertThat(String.join("", colored).replaceAll("\033\\[[0-9;]+m", ""))
                    .contains("?]0;x")
                    .doesNotContainPattern("[\\p{Cc}\\p{Cf}]");
        }
        assertThat(String.join("", piped(hostile, false))).doesNotContainPattern("[\\p{Cc}\\p{Cf}]");
    }

    @Test
    void wideCharactersTakeTwoColumns() {
        List<String> lines = inTerminal(Listings.small("train.py", "训练".repeat(30)), 80);
        assertThat(lines).allMatch(line -> StyledLine.width(line) <= 80);
        assertThat(lines.get(1)).hasSizeLessThan(78).endsWith("…");
    }

    @Test
    void chosenColumnsThatDoNotFitAreNamed() {
        assertThat(String.join(" ", inTerminal(Listings.small(), 30, "--columns", "util,pcie,clock")))
                .endsWith("Not shown, because the terminal is too narrow: clock, pcie");
    }

    @Test
    void listingSurvivesItsJson() {
        Listing again = Listing.of(JsonObject.read(Listings.small().toJson()));
        assertThat(inTerminal(again, 200)).isEqualTo(inTerminal(Listings.small(), 200));
    }

    @Test
    void argumentsAreTheSearchAndAnythingUnusualIsRefused() {
        assertThat(options("2", "free", "--sort", "-util", "--search=h100"))
                .extracting(NodesOptions::search, NodesOptions::sort)
                .containsExactly("h100 2 free", "-util");
        assertThat(options("-busy", "-u", "anna", "--me", "--json", "--", "--by")
                        .search())
                .isEqualTo("-busy -u anna --me --by");
        for (String line : List.of(
                "--sort",
                "--by rack",
                "--json --names",
                "--hostname x",
                "–json",
                "-json",
                "-u",
                "-l",
                "--sort --json",
                "--json=no")) {
            assertThatIllegalArgumentException().as(line).isThrownBy(() -> options(line.split(" ", -1)));
        }
    }

    @Test
    void terminalShowsTheQueueAndTheTimesButAPipeStaysTheSame() {
        Listing listing =
                Listings.small("\"since\":7500,", "\"since\":7500,\"queued\":12,\"times\":\"2h5m, 48m left\",");
        List<String> lines = inTerminal(listing, 120);
        assertThat(lines.getFirst()).containsSubsequence("NODE", "QUEUED", "GPU", "TIME");
        assertThat(lines.get(1)).containsSubsequence("ws1", "12", "anna", "2h5m, 48m left", "train.py");
        assertThat(inTerminal(listing, 80).get(1)).containsSubsequence("12", "2h5m");
        assertThat(inTerminal(listing, 120, "--columns", "util").getFirst()).doesNotContain("QUEUED");
        assertThat(piped(listing, false)).isEqualTo(piped(Listings.small(), false));
    }

    @Test
    void terminalShowsWhoHasAFreeGpuLater() {
        Listing listing =
                Listings.small("\"gpuStatus\":\"free\"", "\"gpuStatus\":\"free\",\"plan\":\"ben from 20:00\"");
        assertThat(inTerminal(listing, 120).get(2)).containsSubsequence("free", "⚑ ben from 20:00");
        assertThat(piped(listing, false)).isEqualTo(piped(Listings.small(), false));
    }
}
