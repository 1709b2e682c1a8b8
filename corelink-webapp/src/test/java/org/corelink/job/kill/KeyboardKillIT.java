package org.corelink.job.kill;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.corelink.node.gpu.FakeNode;
import org.corelink.server.Keyboard;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A user finds their own process on the node page and kills it, with the keyboard only. */
@NeedsRoot
@NeedsBrowser
class KeyboardKillIT {
    @TempDir
    Path directory;

    @Test
    void userOfAGpuIsInItsRowAndEndsTheProgram() throws Exception {
        try (TestAccount account = TestAccount.create("corelink-keys");
                TestingConsole console = TestingConsole.builder(directory)
                        .realPam()
                        .simulatedNodes(1)
                        .start();
                TestBrowser browser = new TestBrowser(console.port())) {
            Process process = account.start("sleep", "600");
            try {
                FakeNode node = FakeNode.dataCentre(1).set(0, "process.0", process.pid() + " C 2147483648");
                console.nvidiaSmi().set("machine", node.toTables());
                browser.signIn("about.xhtml", account);
                browser.open(browser.withIds("machine.xhtml?id={" + TestingConsole.NAME + "}"));
                String use = account.name() + ": sleep (" + TestingConsole.NAME + "/1)";
                browser.await(
                        "who uses GPU 0",
                        () -> text(browser, "[data-gpu='0'] .use").equals(use));
                Keyboard keyboard = new Keyboard(browser);
                keyboard.press(Keys.TAB, Keys.ENTER);
                assertThat(keyboard.focused()).isEqualTo("GPU 0");
                keyboard.press(Keys.ENTER);
                keyboard.tabTo("Kill");
                keyboard.press(Keys.ENTER);
                assertThat(process.isAlive()).as("before the confirmation").isTrue();
                keyboard.tabTo("Kill sleep");
                keyboard.leave(Keys.ENTER);
                assertThat(process.waitFor()).isEqualTo(128 + 15);
                browser.await("the result", () -> text(browser, ".ended").contains("sleep"));
                assertThat(browser.complaints()).isEmpty();
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }

    private static String text(TestBrowser browser, String css) {
        return String.join(" ", browser.texts(css)).strip().replaceAll("\\s+", " ");
    }
}
