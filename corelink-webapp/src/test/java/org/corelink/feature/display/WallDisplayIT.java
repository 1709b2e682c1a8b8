package org.corelink.feature.display;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.corelink.gossip.GossipNode;
import org.corelink.server.LoopbackNeighbour;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a display on a wall shows can be read at 3 m: a screen of 55 inches, 1,218 mm wide, on which capital letters are seen
 * under at least 16 minutes of arc, the least of ISO 9241-303.
 */
@NeedsBrowser
class WallDisplayIT {
    private static final Path PICTURES = Path.of("target/screenshots");
    private static final double LEAST_MINUTES = 16;

    /** Texts that are in sight, each with how high its capital letters are seen, in minutes of arc. */
    private static final String MEASURE = """
        const minutes = (px) => Math.atan2(px * 1218 / innerWidth, 3000) * 180 / Math.PI * 60;
        const ruler = document.createElement('canvas').getContext('2d');
        const capital = (font) => {
          ruler.font = font;
          return ruler.measureText('H').actualBoundingBoxAscent;
        };
        // Not the shorthand, which is empty where it cannot tell all, as of figures of one width.
        const fontOf = (style) => `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
        const isSeen = (each) => each.checkVisibility() && !each.closest('.visually-hidden, .ui-helper-hidden-accessible')
            && each.getBoundingClientRect().top < innerHeight && each.textContent.trim() !== '';
        const texts = (selector) => [...document.querySelectorAll(selector)]
            .filter((each) => each.children.length === 0 && isSeen(each))
            .map((each) => [each.textContent.trim(), minutes(capital(fontOf(getComputedStyle(each))))]);
        """;

    private static TestAccount account;

    @TempDir
    private Path folder;

    @BeforeAll
    static void makeAccount() throws Exception {
        account = MadeUpAccounts.add("corelink-wall");
    }

    @AfterAll
    static void removeAccount() throws Exception {
        account.close();
    }

    /** Beside the node itself. */
    @ParameterizedTest
    @ValueSource(ints = {2, 30, 254})
    void canBeReadAtThreeMetres(int simulated) throws Exception {
        try (TestingConsole console =
                TestingConsole.builder(folder).simulatedNodes(simulated).start()) {
            int port = console.port();
            console.nvidiaSmi()
                    .set("mode", "exit 9 NVIDIA-SMI has failed because it couldn't communicate with the driver");
            try (TestBrowser browser = new TestBrowser(port)) {
                browser.size(1920, 1080);
                browser.signIn("cluster.xhtml?kiosk", account);
                browser.await(
                        "all nodes",
                        () -> browser.texts("[data-figure=online]")
                                .equals(List.of((simulated + 1) + " / " + (simulated + 1))));
                boolean isList = simulated < 14;
                String problems = isList ? ".nodes [data-cell=trouble]" : "#trouble li";
                browser.await(
                        "the problem",
                        () -> browser.texts(problems).stream()
                                .anyMatch(text -> text.contains("GPU driver not responding")));
                assertThat(unreadable(browser, ".strip *, #trouble li, .nodes *, .note"))
                        .isEmpty();
                assertThat(browser.run("return document.documentElement.scrollHeight <= innerHeight"))
                        .isEqualTo(true);
                assertThat(browser.run("return document.querySelector('.figure.online').getBoundingClientRect().right"
                                + " <= innerWidth"))
                        .isEqualTo(true);
                // Before its names are measured, which are not drawn then.
                browser.picture(PICTURES.resolve("wall-" + simulated + ".png"));
                if (simulated > 30) {
                    browser.await(
                            "each equal problem once",
                            () -> browser.texts("#trouble li")
                                    .containsAll(List.of("17 nodes: GPU driver not responding", "32 nodes: GPU lost")));
                } else if (!isList) {
                    assertThat(unreadableOnTheMap(browser)).isEmpty();
                }
                browser.open("cluster.xhtml?kiosk&view=table");
                browser.await("the table", () -> browser.is("#connection[data-state=live]"));
                browser.picture(PICTURES.resolve("wall-" + simulated + "-table.png"));
                assertThat(unreadable(browser, ".strip *, table.gpus *")).isEmpty();
                browser.await(
                        "trouble first",
                        () -> browser.texts("table.gpus tbody tr:first-child [data-cell=trouble]")
                                .getFirst()
                                .contains("driver"));
            }
        }
    }

    /** Fourteen nodes are a list, more are a map: also if they join while the display is on. */
    @Test
    void listBecomesAMapAsNodesJoin() throws Exception {
        try (TestingConsole console =
                TestingConsole.builder(folder).simulatedNodes(13).start()) {
            int port = console.port();
            try (TestBrowser browser = new TestBrowser(port)) {
                browser.size(1920, 1080);
                browser.signIn("cluster.xhtml?kiosk", account);
                browser.await(
                        "a list of all nodes",
                        () -> browser.all("table.nodes time[data-row]").size() == 14);
                try (GossipNode _ = LoopbackNeighbour.start(console.gossipPort(), "blade-joining", 7)) {
                    browser.await("a map", () -> browser.is("#map-tiles") && !browser.is("table.nodes"));
                }
                assertThat(browser.complaints()).isEmpty();
            }
        }
    }

    /** A frozen picture that looks live is worse than none. */
    @Test
    void displayWithoutConnectionTurnsGreyAndSaysSinceWhen() throws Exception {
        try (TestingConsole console =
                TestingConsole.builder(folder).simulatedNodes(3).start()) {
            int port = console.port();
            try (TestBrowser browser = new TestBrowser(port)) {
                browser.signIn("cluster.xhtml?kiosk", account);
                browser.await("a live display", () -> browser.is("#connection[data-state=live]"));
                assertThat(browser.find(".wall-lost").isDisplayed()).isFalse();
                console.process().kill();
                browser.await("the message", () -> browser.find(".wall-lost").isDisplayed());
                assertThat(browser.find(".wall-lost").getText()).matches("Disconnected. Last update: \\d\\d:\\d\\d");
                assertThat(browser.find("#table").getCssValue("filter")).contains("grayscale");
            }
        }
    }

    private static List<?> unreadable(TestBrowser browser, String selector) {
        String script = MEASURE + """
            const all = texts(arguments[0]);
            if (all.length < 10) return [`only ${all.length} texts`];
            return all.filter(([, minutes]) => minutes < arguments[1]).map(([text, minutes]) => `${text}: ${minutes}`);
            """;
        return list(browser.run(script, selector, LEAST_MINUTES));
    }

    /** Names of nodes and numbers of GPUs, as they are drawn. */
    private static List<?> unreadableOnTheMap(TestBrowser browser) {
        String script = MEASURE + """
            const drawn = [];
            const pen = document.getElementById('map-tiles').getContext('2d');
            pen.fillText = function (text) {
              drawn.push([text, minutes(capital(this.font))]);
            };
            document.dispatchEvent(new Event('corelink:fitted'));
            delete pen.fillText;
            if (drawn.length < 10) return [`only ${drawn.length} texts`];
            return drawn.filter(([, minutes]) => minutes < arguments[0]).map(([text, minutes]) => `${text}: ${minutes}`);
            """;
        return list(browser.run(script, LEAST_MINUTES));
    }

    private static List<?> list(@Nullable Object found) {
        return (List<?>) Objects.requireNonNull(found);
    }
}
