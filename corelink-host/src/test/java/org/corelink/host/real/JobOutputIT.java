package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job's output and arguments in the browser, which only its owner gets, and only on its own node. */
@RealPrograms("systemd")
class JobOutputIT {
    @Test
    void onlyTheOwnerSeesNewOutputAsText(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory)) {
            RealHost ws1 = lan.boot("ws1");
            RealHost ws2 = lan.boot("ws2");
            ws1.startCoreLink();
            ws2.startCoreLink();
            Lab.encrypt(List.of(ws1, ws2));
            await(() -> assertThat(ws1.rows("free", "node")).hasSize(2 * StandInGpus.COUNT));
            String id = ws1.runAs("anna", "echo epoch-one >losses; corelink run -d tail --lines=71 -f losses");
            ws1.runAs("anna", "corelink run -d tail --lines=72 -f losses");

            try (Browser browser = new Browser()) {
                watchAsOwner(browser, ws1, id);
                followFromAnotherNode(browser, ws2, id);
            }
            for (String user : List.of("ben", "admin")) {
                try (Browser browser = new Browser()) {
                    browser.signIn(ws1, user);
                    for (String page : List.of("/jobs", "/jobs/" + id)) {
                        browser.open(ws1, page);
                        assertThat(browser.source()).contains(id).doesNotContain("epoch-", "--lines");
                    }
                }
            }
        }
    }

    private static void watchAsOwner(Browser browser, RealHost host, String id) throws IOException {
        browser.signIn(host, "anna");
        browser.open(host, "/jobs?q=" + id);
        browser.awaitText(".arguments", "--lines=71");
        browser.open(host, "/jobs/" + id);
        browser.awaitText("#log-end pre", "epoch-one");
        host.runAs("anna", "echo '<b>epoch-two</b>' >>losses");
        browser.awaitText("#log-end pre", "<b>epoch-two</b>");
        assertThat(browser.texts("#log-end b, table.usage, #own-page")).isEmpty();
    }

    private static void followFromAnotherNode(Browser browser, RealHost host, String id) throws IOException {
        browser.signIn(host, "anna");
        browser.open(host, "/jobs?q=" + id);
        browser.click(".j-actions .kill");
        browser.awaitText("#kill pre", "corelink kill " + id);
        browser.awaitText(".kill", "Kill on ws1");
        assertThat(browser.source()).doesNotContain("epoch-", "--lines");
        browser.screenshot("job-on-another-node");
        browser.click("#own-page");
        browser.awaitText("#log-end pre", "epoch-two");
    }
}
