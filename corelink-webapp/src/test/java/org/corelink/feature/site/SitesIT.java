package org.corelink.feature.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.corelink.ui.page.Axe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two consoles as two sites, and a third site that accepts connections and never answers. */
@NeedsBrowser
class SitesIT {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";
    private static final String HOSTILE = "<b onclick=x>munich</b>";

    @TempDir
    private Path folder;

    @Test
    void eachSiteHasALineAndNoneDelaysAnother() throws Exception {
        try (TestAccount account = MadeUpAccounts.add("corelink-sites");
                TestingConsole here = start("here", 1);
                TestingConsole berlin = start("berlin", 3);
                ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            int port = berlin.port();
            write(berlin.data().resolve("api-tokens"), TOKEN);
            int own = here.port();
            Path data = here.data();
            try (TestBrowser browser = new TestBrowser(own)) {
                browser.signIn("sites.xhtml", account);
                assertThat(browser.texts(".pages a")).doesNotContain("Sites");
                assertThat(browser.find(".how pre").getText()).contains("cat >> " + data.resolve("sites"));
                String hanging = "https://localhost:" + silent.getLocalPort();
                write(data.resolve("token"), TOKEN);
                write(
                        data.resolve("sites"),
                        "\"" + HOSTILE + "\" " + hanging + " ca=node.crt token=" + TOKEN,
                        "berlin " + hanging + " https://localhost:" + port + " token-file=token ca="
                                + folder.resolve("berlin/node.crt"),
                        "hamburg " + hanging + " ca=node.crt tokn=" + TOKEN);
                Files.copy(folder.resolve("here/node.crt"), data.resolve("node.crt"));
                browser.await(
                        "the other site",
                        () -> browser.texts("tbody td:nth-child(2)").contains("4 / 4"));
                eventually(() -> {
                    assertThat(browser.is(".how")).as("the page is up to date").isFalse();
                    assertThat(browser.texts("tbody th a")).containsExactly("this site", HOSTILE, "berlin");
                });
                assertThat(browser.find("tbody tr:last-child a").getDomProperty("href"))
                        .isEqualTo("https://localhost:" + port + "/");
                browser.await(
                        "the site that hangs",
                        () -> browser.texts(".late .age").stream()
                                .anyMatch(text -> text.matches(
                                        "no response for \\d+ \\w+\\s*localhost:\\d+ didn't respond within 5 s")));
                assertThat(browser.texts(".late")).hasSize(1);
                assertThat(browser.texts(".message")).singleElement().asString().contains("line 3: field 4 is unknown");
                checkLooks(browser);
                String pages = browser.driver().getPageSource()
                        + browser.runAsync("fetch('/api/v1/sites').then((a) => a.text()).then(arguments[0])");
                assertThat(pages).contains("\"name\":\"berlin\"").doesNotContain(TOKEN);
                eventually(() -> assertThat(here.process().log())
                        .contains("sites, line 3: field 4")
                        .doesNotContain(TOKEN));
            }
        }
    }

    private TestingConsole start(String name, int simulated) throws IOException, InterruptedException {
        return TestingConsole.builder(Files.createDirectory(folder.resolve(name)))
                .name(name)
                .simulatedNodes(simulated)
                .start();
    }

    private static void write(Path file, String... lines) throws IOException {
        Files.write(file, List.of(lines));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private static void checkLooks(TestBrowser browser) throws IOException {
        Axe axe = Axe.fetched();
        browser.open("sites.xhtml");
        assertThat(browser.texts(".pages a[aria-current=page]")).containsExactly("Sites");
        for (int width : new int[] {1280, 375}) {
            browser.size(width, 812);
            for (String theme : List.of("light", "dark")) {
                if (width > 375) {
                    browser.theme(theme);
                }
                assertThat(axe.findings(browser)).as(theme + ", " + width).isEmpty();
                browser.picture(Path.of("target/screenshots/sites-" + theme + "-" + width + ".png"));
            }
            assertThat(browser.run("return document.documentElement.scrollWidth"))
                    .isEqualTo((long) width);
        }
        assertThat(browser.complaints()).isEmpty();
    }
}
