package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** What is typed into the pages is understood, or the page names the word. */
@NeedsBrowser
class TypedTextIT {
    private static final String PASSWORD = MadeUpAccounts.PASSWORD;
    private static final Path PICTURES = Path.of("target", "screenshots");

    @TempDir
    Path folder;

    @Test
    void pagesNameTheWordThatIsNotUnderstood() throws Exception {
        try (TestingConsole server = TestingConsole.builder(folder).inProcess().start();
                TestBrowser browser = new TestBrowser(server.port())) {
            browser.signIn("?view=gpus", new TestAccount("admin", PASSWORD));
            search(browser, "mem>20.000 MB");
            browser.await("the error below the search box", () -> has(browser, "#fault", "\"20.000\" is ambiguous"));
            browser.picture(PICTURES.resolve("typed-search.png"));
            search(browser, "util≥0 celsius");
            browser.await("the hint", () -> has(browser, "#reading", "“celsius” (no match)"));
            browser.picture(PICTURES.resolve("typed-hint.png"));

            browser.open("notifications");
            browser.find(".file summary").click();
            browser.find("textarea").sendKeys("rule hot temp>50 warm for 1 min");
            browser.await(
                    "the message below the text", () -> has(browser, "main", "\"warm\" is treated as plain text"));
            browser.picture(PICTURES.resolve("typed-alerts.png"));
            assertThat(browser.complaints()).isEmpty();
        }
    }

    private static void search(TestBrowser browser, String text) {
        browser.find("input[name=q]").clear();
        browser.find("input[name=q]").sendKeys(text, Keys.ENTER);
    }

    private static boolean has(TestBrowser browser, String selector, String text) {
        return browser.texts(selector).stream().anyMatch(each -> each.contains(text));
    }
}
