package org.corelink.job.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.corelink.server.Keyboard;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestKeys;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** What people ask about their programs, from the start page and with a few keys. */
@NeedsBrowser
class StalledJobIT {
    @TempDir
    static Path folder;

    private static TestAccount account;
    private static TestingConsole console;
    private static TestBrowser browser;
    private static Keyboard keyboard;

    @BeforeAll
    static void start() throws Exception {
        account = MadeUpAccounts.add("corelink-runs");
        console = TestingConsole.builder(folder)
                .set(Map.of(
                        "CORELINK_SIMULATE", "8",
                        "CORELINK_GOSSIP_MODE", "sealed",
                        "CORELINK_GOSSIP_KEYS", TestKeys.in(folder, 1).toString()))
                .start();
        int port = console.port();
        browser = new TestBrowser(port);
        browser.signIn("", account);
        keyboard = new Keyboard(browser);
    }

    @AfterAll
    static void end() throws Exception {
        try (var _ = account;
                var _ = console;
                var _ = browser) {
            // Each is closed whether or not the others could be.
        }
    }

    @AfterEach
    void nothingWentWrong() {
        assertThat(browser.complaints()).isEmpty();
    }

    private static String text(String css) {
        List<String> found = browser.texts(css);
        return found.isEmpty() ? "" : found.getFirst().strip().replaceAll("\\s+", " ");
    }

    private static void search(String program) {
        browser.open("");
        keyboard.press("/", program);
        browser.await(
                "its nodes", () -> browser.texts(".nodes [data-cell=node]").size() == 3);
        browser.find("[data-view=gpus]").click();
        browser.await("its GPUs", () -> browser.is("#rows .c-trouble"));
    }

    @Test
    void reasonWhyARunStandsStillIsFound() {
        search("pretrain.py");
        browser.await(
                "why it stands still",
                () -> text(".stalled")
                        .matches("pretrain.py has been stalled since .*\\. Likely cause: sim-004 GPU 5 \\(the process"
                                + " on GPU 5 exited with code 1\\)"));
        assertThat(browser.texts("#rows tbody tr:first-child :is([data-cell=node], [data-cell=gpu])"))
                .containsExactly("sim-004", "5");
        browser.await("those that wait", () -> browser.texts("#rows .awaited").size() == 11);
        assertThat(browser.texts("#rows .awaited")).containsOnly("waiting for sim-004 GPU 5");
        keyboard.press("/");
        keyboard.tabTo("pretrain.py has been stalled");
        keyboard.leave(Keys.ENTER);
        assertThat(text(".problems strong")).matches("Stalled since .*\\. 11 of 12 GPUs are waiting\\.");
        assertThat(text(".problems .next")).startsWith("Check the job's log to see why the process exited");
        assertThat(browser.is(".job-chart .stop")).isTrue();
    }

    @Test
    void gpusOfANodeThatWaitLeadToTheCause() {
        browser.open("nodes/sim-001");
        browser.await("why they wait", () -> text(".stalled").contains("Likely cause: sim-004 GPU 5"));
        assertThat(browser.texts(".use .awaited")).hasSize(4);
    }

    @Test
    void failedRunOfASweepIsToldFromTheOthers() {
        browser.open("usage?open=chen");
        browser.await("its runs", () -> text(".runs li").startsWith("sweep.py"));
        assertThat(text(".runs li")).contains("sim-007 GPU 7").contains("failed");
        browser.await(
                "all four",
                () -> browser.texts(".runs li").stream()
                                .filter(run -> run.contains("sweep.py"))
                                .count()
                        == 4);
    }
}
