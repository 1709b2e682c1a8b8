package org.corelink.feature.usage;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import org.corelink.node.gpu.FakeNode;
import org.corelink.server.Keyboard;
import org.corelink.server.SharedConsole;
import org.corelink.server.SharedUser;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** What people ask about usage, from the start page and with a few keys. */
@NeedsBrowser
class UsageJobsIT extends SharedConsole {
    private final TestBrowser browser = SharedUser.browser();
    private final Keyboard keyboard = new Keyboard(browser);

    /** From the start page. */
    private void openUsage() {
        browser.open("cluster.xhtml");
        follow("Usage");
    }

    private void follow(String name) {
        keyboard.tabTo(name);
        keyboard.leave(Keys.ENTER);
    }

    @Test
    void costOfATeamInAMonthIsFound() throws IOException {
        Files.writeString(console().data().resolve("labels"), "energy-price=0.30EUR\n", CREATE, APPEND);
        eventually(() -> {
            openUsage();
            assertThat(browser.find(".figures").getText()).contains("EUR");
        });
        follow("This month");
        follow("team");
        browser.await(
                "a team with its cost",
                () -> browser.texts(".usage tbody tr").stream()
                        .anyMatch(line -> line.strip().matches("(?s)(vision|speech|robotics).*[\\d,]+\\.\\d\\d EUR")));
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @NeedsRoot
    void holderOfAnIdleGpuIsFound() throws IOException, InterruptedException {
        TestAccount account = TestAccount.create("corelink-holder");
        Process process = account.start("sleep", "600");
        try {
            console()
                    .nvidiaSmi()
                    .set(
                            "machine",
                            FakeNode.dataCentre(1)
                                    .set(0, "util.gpu", 0)
                                    .set(0, "process.0", process.pid() + " C 2147483648")
                                    .toTables());
            openUsage();
            browser.await("the holder", () -> {
                browser.open("usage?sort=idle");
                return browser.texts(".usage tbody tr:has(.some) th").stream()
                        .anyMatch(user -> user.strip().equals(account.name()));
            });
        } finally {
            process.destroyForcibly().waitFor();
            account.close();
        }
    }
}
