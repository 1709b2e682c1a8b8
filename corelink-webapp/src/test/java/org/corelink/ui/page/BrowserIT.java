package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import org.corelink.gossip.GossipNode;
import org.corelink.server.LoopbackNeighbour;
import org.corelink.server.SharedConsole;
import org.corelink.server.SharedUser;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The console in a real Chromium, signed in as a real Linux account. */
@NeedsBrowser
class BrowserIT extends SharedConsole {
    private static final String WITH_STATE = "?view=gpus&cols=node,state,gpu,model,util";
    private static final Path PICTURES = Path.of("target", "screenshots");
    private final TestAccount account = SharedUser.account();

    private TestBrowser browser;

    @BeforeEach
    void openBrowser() {
        browser = new TestBrowser(console().port());
        browser.size(1680, 760);
    }

    @AfterEach
    void closeBrowser() {
        browser.close();
    }

    /** A cell of the table of GPUs; empty if there is no such row. */
    private String cell(String node, int gpu, String column) {
        return String.valueOf(browser.run("""
            const [node, gpu, column] = arguments;
            const text = (row, name) => row.querySelector(`[data-cell=${name}]`)?.textContent.trim() ?? '';
            const row = [...document.querySelectorAll('#part tbody tr')]
              .find((each) => text(each, 'node') === node && text(each, 'gpu') === gpu);
            return row ? text(row, column) : '';
            """, node, Integer.toString(gpu), column));
    }

    private void awaitLive() {
        browser.await("a live connection", () -> browser.is("#connection[data-state=live]"));
    }

    private void requireNoReload() {
        assertThat(browser.run("return window.notReloaded === true")).isEqualTo(true);
        assertThat(browser.complaints()).isEmpty();
    }

    /** Each update starts where the one before ended, so that nothing has to be loaded. */
    @ParameterizedTest
    @ValueSource(strings = {"websocket", "sse", "long-polling"})
    void changeIsPushedWithoutReloadOrRequest(String transport) throws Exception {
        console().nvidiaSmi().set("count", "2");
        console().nvidiaSmi().set("0.utilization.gpu", "11");
        browser.signIn("?view=gpus&transport=" + transport, account);
        browser.await("the own row", () -> cell("console-under-test", 0, "util").equals("11%"));
        awaitLive();
        assertThat(browser.find("#connection").getDomAttribute("data-transport"))
                .isEqualTo(transport);
        // Nodes that still join make the page ask once more.
        browser.run("""
            window.notReloaded = true;
            window.shown = 0;
            performance.clearResourceTimings();
            document.addEventListener('corelink:shown', () => {
              const isPage = (each) => each.initiatorType === 'fetch' && !each.name.includes('live/push');
              window.shown = performance.getEntriesByType('resource').some(isPage) ? 0 : window.shown + 1;
              performance.clearResourceTimings();
            });
            """);
        browser.await("five updates without a request", () -> Boolean.TRUE.equals(browser.run("return shown >= 5")));
        console().nvidiaSmi().set("0.utilization.gpu", "87");
        browser.await(
                "the pushed change", () -> cell("console-under-test", 0, "util").equals("87%"));
        requireNoReload();
    }

    /** On its own server, because the shared one reports the GPUs of earlier tests as missing. */
    @Test
    void gpusThatComeAndGoChangeTheRows(@TempDir Path folder) throws Exception {
        try (TestingConsole own = TestingConsole.builder(folder).start()) {
            browser.close();
            browser = new TestBrowser(own.port());
            browser.signIn(WITH_STATE, account);
            browser.await(
                    "two GPUs", () -> !cell("console-under-test", 1, "model").isEmpty());
            browser.run("window.notReloaded = true");
            own.nvidiaSmi().set("count", "3");
            browser.await(
                    "a third GPU", () -> !cell("console-under-test", 2, "model").isEmpty());
            own.nvidiaSmi().set("mode", "exit 9 NVIDIA-SMI has failed because it couldn't communicate with the driver");
            browser.await(
                    "the reason", () -> cell("console-under-test", 0, "state").contains("driver"));
            own.nvidiaSmi().set("mode", "ok");
            browser.await(
                    "no reason any more",
                    () -> cell("console-under-test", 0, "state").equals("online"));
            requireNoReload();
        }
    }

    @Test
    void tableSortsOnTheServerAndStaysLive() throws Exception {
        console().nvidiaSmi().set("mode", "ok");
        console().nvidiaSmi().set("count", "2");
        console().nvidiaSmi().set("0.temperature.gpu", "30");
        console().nvidiaSmi().set("1.temperature.gpu", "99");
        browser.signIn("?view=gpus", account);
        browser.await("simulated neighbours", () -> !cell("sim-001", 0, "model").isEmpty());
        // A table that is rendered again because GPUs come or go would take a click with it.
        browser.await(
                "these GPUs and no others",
                () -> cell("console-under-test", 1, "temp").equals("99 °C")
                        && cell("console-under-test", 2, "model").isEmpty());
        browser.find("a[data-column=temp]").click();
        browser.await(
                "ascending", () -> isSorted("ascending") && firstTemperature().equals("30 °C"));
        browser.find("a[data-column=temp]").click();
        browser.await(
                "descending", () -> isSorted("descending") && firstTemperature().equals("99 °C"));
        console().nvidiaSmi().set("1.temperature.gpu", "98");
        browser.await("the pushed change", () -> firstTemperature().equals("98 °C"));
        assertThat(browser.complaints()).isEmpty();
    }

    private boolean isSorted(String direction) {
        return browser.is("th.c-temp[aria-sort=" + direction + "]");
    }

    private String firstTemperature() {
        return browser.texts("#part tbody tr [data-cell=temp]").getFirst();
    }

    @Test
    void stateOfEachNodeIsAWordWithItsReason() throws Exception {
        browser.signIn(WITH_STATE, account);
        awaitLive();
        browser.run("window.notReloaded = true");
        GossipNode leaving = LoopbackNeighbour.start(console().gossipPort(), "blade-leaving", 1);
        try (leaving;
                GossipNode _ = LoopbackNeighbour.start(console().gossipPort(), "blade-twin", 2);
                GossipNode _ = LoopbackNeighbour.start(console().gossipPort(), "blade-twin", 3)) {
            browser.await(
                    "two of one name",
                    () -> Collections.frequency(browser.texts("[data-cell=state]"), "online – duplicate node name")
                            == 2);
            browser.await(
                    "the node that will leave",
                    () -> cell("blade-leaving", 0, "state").equals("online"));
            LoopbackNeighbour.crash(console().gossipPort(), "blade-crashed", 4);
            leaving.close();
            browser.await("left", () -> cell("blade-leaving", 0, "state").startsWith("shut down since "));
            browser.await(
                    "down",
                    () -> cell("blade-crashed", 0, "state")
                            .matches("offline since .* – its port is closed, reported by .*"));
            assertThat(cell("blade-crashed", 0, "util")).isEqualTo("63%");
            assertThat(browser.find("tr.is-left [data-cell=state]").getDomAttribute("title"))
                    .isEqualTo("clean shutdown");
            requireNoReload();
            browser.picture(PICTURES.resolve("states.png"));
        }
    }

    @Test
    void signingOutLeadsToTheSignInPage() {
        browser.signIn("", account);
        browser.await("the table", () -> browser.is("table.gpu-list"));
        browser.find(".account > summary").click();
        browser.find("form[action$='sign-out'] button").click();
        browser.await("the sign-in page", () -> browser.is("#password"));
    }

    @Test
    void picturesForTheSiteAreTaken() throws Exception {
        console().nvidiaSmi().set("count", "2");
        browser.open("");
        browser.picture(PICTURES.resolve("sign-in.png"));
        browser.signIn("", account);
        browser.await(
                "simulated neighbours", () -> browser.texts("[data-cell=node]").contains("sim-002"));
        awaitLive();
        browser.picture(PICTURES.resolve("cluster.png"));
        assertThat(PICTURES.resolve("cluster.png")).isNotEmptyFile();
    }
}
