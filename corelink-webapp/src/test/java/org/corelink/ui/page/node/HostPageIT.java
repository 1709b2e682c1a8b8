package org.corelink.ui.page.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.corelink.gossip.GossipNode;
import org.corelink.server.LoopbackNeighbour;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.corelink.ui.page.Axe;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The start page of a console that is alone. */
@NeedsBrowser
class HostPageIT {
    private static final Path PICTURES = Path.of("target/screenshots");

    private static TestAccount account;

    @TempDir
    private Path folder;

    @BeforeAll
    static void makeAccount() throws Exception {
        account = MadeUpAccounts.add("corelink-host");
    }

    @AfterAll
    static void removeAccount() throws Exception {
        account.close();
    }

    @Test
    void showsItsGpusUntilAnotherNodeAppears() throws Exception {
        try (TestingConsole console = TestingConsole.builder(folder).start()) {
            int port = console.port();
            console.nvidiaSmi().set("utilization.gpu", "64");
            try (TestBrowser browser = new TestBrowser(port)) {
                browser.signIn("", account);
                browser.await(
                        "the load",
                        () -> browser.texts(".gpu-cards .now strong").contains("64%"));
                browser.await("its plot", () -> browser.is(".gpu-cards figure canvas"));
                assertThat(browser.is("#strip")).as("figures of the cluster").isFalse();
                assertThat(browser.find(".add-host p").isDisplayed())
                        .as("advice that nobody has asked for")
                        .isFalse();
                checkLooks(browser);
                try (GossipNode _ = LoopbackNeighbour.start(console.gossipPort(), "blade-joining", 7)) {
                    browser.await(
                            "the list of nodes",
                            () -> browser.texts(".nodes [data-cell=node]").contains("blade-joining"));
                }
                assertThat(browser.complaints()).isEmpty();
            }
        }
    }

    private static void checkLooks(TestBrowser browser) throws IOException, InterruptedException {
        for (String theme : List.of("light", "dark")) {
            browser.theme(theme);
            browser.picture(PICTURES.resolve("host-" + theme + ".png"));
        }
        assertThat(Axe.fetched().findings(browser)).isEmpty();
        browser.size(375, 812);
        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo(375L);
        browser.picture(PICTURES.resolve("host-narrow.png"));
        browser.size(1440, 900);
    }

    /** A test host with a GPU lacks only the program that reads it. */
    @Test
    void hostWithoutGpuSaysWhatItIsGoodFor() throws Exception {
        try (TestingConsole console =
                TestingConsole.builder(folder).set("PATH", "/usr/sbin:/sbin").start()) {
            int port = console.port();
            try (TestBrowser browser = new TestBrowser(port)) {
                browser.signIn("", account);
                browser.await(
                        "the reason",
                        () -> browser.texts(".no-gpu h2").stream()
                                .anyMatch(text ->
                                        text.matches("No GPUs found on this node|The GPU driver isn't responding")));
                assertThat(browser.texts(".no-gpu p")).noneMatch(String::isEmpty);
            }
        }
    }

    @Test
    void addressWithASearchShowsTheList() throws Exception {
        try (TestingConsole console = TestingConsole.builder(folder).start()) {
            int port = console.port();
            try (TestBrowser browser = new TestBrowser(port)) {
                browser.signIn("?view=nodes", account);
                browser.await("the list of nodes", () -> browser.is("table.nodes"));
            }
        }
    }
}
