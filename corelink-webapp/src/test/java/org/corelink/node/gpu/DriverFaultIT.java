package org.corelink.node.gpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.corelink.node.gpu.nvml.FakeNvml;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a person sees on the page of a node, in a real Chromium, while its GPUs and their driver fail. */
@NeedsBrowser
class DriverFaultIT {
    /** Values of a GPU that does not work are not taken for live ones. */
    private static final String NODE_LINK = ".node-header .node-link";

    private static final String BAD_NODE = ".node-header.bad";
    private static final String OLD = "Showing the last values before the failure";

    private static final Path PICTURES = Path.of("target", "screenshots");
    private static final int GPUS = 4;

    @TempDir
    static Path folder;

    private static TestAccount account;
    private static FakeNvml nvml;
    private static TestingConsole console;

    private TestBrowser browser;

    @BeforeAll
    static void start() throws Exception {
        account = MadeUpAccounts.add("corelink-driver");
        nvml = FakeNvml.in(folder.resolve("nvml")).show(working());
        console = TestingConsole.builder(folder)
                .set("LD_LIBRARY_PATH", nvml.library().getParent().toString())
                .start();
    }

    @AfterAll
    static void end() throws Exception {
        try (var _ = account;
                var _ = console) {
            // Closed whether or not the other could be.
        }
    }

    @BeforeEach
    void open() throws Exception {
        browser = new TestBrowser(console.port());
        browser.signIn("", account);
        browser.await("the link to this node", () -> browser.is(NODE_LINK));
        browser.find(NODE_LINK).click();
        browser.await(
                "its GPUs", () -> card(0).contains("90%") && card(GPUS - 1).contains("93%"));
    }

    @AfterEach
    void mendAndClose() throws IOException {
        nvml.show(working());
        browser.close();
    }

    private static FakeNode working() {
        return FakeNode.dataCentre(GPUS);
    }

    private String card(int gpu) {
        List<String> cards = browser.texts(".gpus-now .card");
        return cards.size() <= gpu ? "" : cards.get(gpu).replaceAll("\\s+", " ");
    }

    private boolean isLive(int gpu, String value) {
        return card(gpu).contains(value) && !card(gpu).contains(OLD);
    }

    private String state() {
        return browser.texts(".node-head .state").getFirst();
    }

    private String page() {
        return browser.find("#node").getText().replaceAll("\\s+", " ");
    }

    private void picture(String name) throws IOException {
        browser.size(1_400, 1_000);
        browser.picture(PICTURES.resolve(name + ".png"));
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void aLostGpuIsNamedAndTheOthersGoOn() throws IOException {
        nvml.show(working().setAll(1, "!15").set(2, "util.gpu", 7));
        browser.await("the lost one", () -> card(1).contains("GPU is lost"));
        browser.await("the others", () -> card(2).contains("7%"));
        eventually(() -> {
            assertThat(card(1)).contains("H100 80GB HBM3", OLD, "91%");
            assertThat(state()).isEqualTo("online – GPU 1: GPU is lost");
        });
        picture("driver-gpu-lost");
        nvml.show(working());
        browser.await("it is back", () -> isLive(1, "91%"));
        browser.await("no problem", () -> state().equals("online"));
    }

    @Test
    void stripTableAndNodeAgreeOnWhatIsInTroubleAndNeedNoReload() throws IOException {
        browser.open("?view=nodes");
        browser.await("a live connection", () -> browser.is("#connection[data-state=live]"));
        browser.await(
                "nothing in trouble", () -> !browser.is(BAD_NODE) && trouble().equals("0"));
        nvml.show(working().setAll(1, "!15"));
        browser.await("the mark", () -> browser.is(BAD_NODE + ".is-online [data-cell=trouble]"));
        browser.await("the figure", () -> trouble().equals("1"));
        browser.find(NODE_LINK).click();
        browser.await("the node", () -> browser.is("#node.in-trouble"));
        browser.open("?view=nodes");
        browser.await("a live connection", () -> browser.is("#connection[data-state=live]"));
        assertThat(browser.is(BAD_NODE)).as("as the server renders it").isTrue();
        nvml.show(working());
        browser.await(
                "nothing in trouble again",
                () -> !browser.is(BAD_NODE) && trouble().equals("0"));
        assertThat(browser.complaints()).isEmpty();
    }

    private String trouble() {
        return browser.texts("[data-figure=attention]").getFirst();
    }

    @Test
    void aDriverThatHangsIsSaidAndNothingOldIsShownForLive() throws IOException {
        nvml.show(working().set("hang", "0.temperature"));
        browser.await("that it does not answer", () -> state().matches(".* for \\d+ (s|min)"));
        eventually(() -> assertThat(card(0)).contains("H100 80GB HBM3", OLD));
        browser.await(
                "that it still does not",
                () -> state().matches("online – no response from the GPU driver for ([2-9]0 s|\\d+ min)"));
        eventually(() ->
                assertThat(page()).containsPattern("Time since the last GPU sample: ([2-9]\\d s|\\d{3} s|\\d+ min)"));
        picture("driver-hangs");
        nvml.show(working());
        browser.await("an answer", () -> isLive(0, "90%"));
        browser.await("no problem", () -> state().equals("online"));
    }

    @Test
    void aDriverThatIsUnloadedIsSaidInItsOwnWordsAndFoundAgain() throws IOException {
        nvml.show(working().set("session", "2").set("init", "!9"));
        browser.await("that it is gone", () -> page().contains("NVML: Driver Not Loaded"));
        browser.await("the age of the values", () -> card(0).contains(OLD));
        picture("driver-unloaded");
        nvml.show(working().set("session", "3"));
        browser.await("it is loaded again", () -> isLive(0, "90%"));
    }
}
