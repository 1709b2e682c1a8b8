package org.corelink.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.corelink.server.ConsoleClient;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The Admin tabs, API tokens, certificate steps and the electricity price, in a browser. */
@NeedsBrowser
class AdminPagesIT {
    @TempDir
    static Path folder;

    private static TestingConsole server;
    private static TestAccount admin;
    private static TestBrowser browser;

    @BeforeAll
    static void start() throws Exception {
        admin = MadeUpAccounts.add("corelink-ap");
        server = TestingConsole.builder(folder).simulatedNodes(3).start();
        Files.write(server.data().resolve("roles"), List.of("admin: user:" + admin.name()));
        browser = new TestBrowser(server.port());
        browser.signIn("manager/status", admin);
    }

    @AfterAll
    static void stop() throws Exception {
        browser.close();
        server.close();
        admin.close();
    }

    private static int status(String path, String token) throws Exception {
        try (ConsoleClient script = new ConsoleClient(URI.create(browser.origin() + "/"))) {
            return script.send(HttpRequest.newBuilder(script.uri(path)).header("Authorization", "Bearer " + token))
                    .statusCode();
        }
    }

    private static void awaitText(String selector, String text) {
        browser.await(text, () -> browser.texts(selector).toString().contains(text));
    }

    @Test
    void tokenIsShownOnceUsedAndRevoked() throws Exception {
        browser.open("manager/tokens");
        assertThat(browser.texts(".manager-head nav a"))
                .containsExactly("Nodes", "Users", "Notifications", "API tokens", "Displays", "Status");
        browser.find("#new-token [name=name]").sendKeys("grafana", Keys.ENTER);
        String token = browser.find("#shown-text").getText();
        assertThat(browser.texts(".tokens td")).contains("grafana", "viewer", "no use recorded");
        assertThat(status("api/v1/summary", token)).isEqualTo(200);
        assertThat(status("manager/text/tokens", token)).isEqualTo(401);

        browser.open("manager/tokens");
        assertThat(browser.driver().getPageSource()).doesNotContain(token);
        awaitText(".tokens td", " from ");
        browser.find(".tokens summary").click();
        browser.find(".tokens button").click();
        awaitText(".verdict", "Revoked API token [grafana]");
        assertThat(status("api/v1/summary", token)).isEqualTo(401);
        eventually(() -> assertThat(server.log())
                .contains(
                        "user=\"" + admin.name() + "\" command=\"createToken\" parameters=\"name=grafana&role=viewer\"")
                .contains("result=\"OK - Revoked API token [grafana]\"")
                .doesNotContain(token));
    }

    @Test
    void certificateStepsFitTheVisitor() throws Exception {
        browser.open("manager/certificate");
        assertThat(browser.texts(".detected strong")).containsExactly("Chrome on Linux");
        try (ConsoleClient visitor = new ConsoleClient(URI.create(browser.origin() + "/"))) {
            String signIn = visitor.send(HttpRequest.newBuilder(visitor.uri(""))
                            .header("User-Agent", "Mozilla/5.0 (Windows NT 10.0; Win64; x64) Chrome/130.0.0.0"))
                    .body();
            assertThat(signIn).containsSubsequence("certutil -addstore Root corelink-ca.pem", "Other systems", "macOS");
        }
    }

    @Test
    void onlyStatusShowsTheJvm() {
        browser.open("about.xhtml");
        assertThat(browser.find(".cards").getText())
                .contains("Version")
                .doesNotContainIgnoringCase("heap", "jvm", "traffic");
        browser.open("manager/status");
        assertThat(browser.find("main").getText()).doesNotContain("Heap used");
        browser.all(".status details:not([open]) summary").forEach(summary -> summary.click());
        assertThat(browser.find("main").getText()).contains("Heap used", "JVM", "Cluster traffic");
    }

    @Test
    void usageSaysThatATeamIsANodeLabel() {
        browser.open("usage");
        assertThat(browser.is("#by-label")).isFalse();
        browser.leave(() -> browser.find("#groups a[href*=team]").click());
        awaitText("#by-label", "\"team\" is a node label.");
    }

    @Test
    void invalidPriceIsRefusedBeforeThePasswordIsAskedFor() throws Exception {
        // An open page would keep reconnecting during the restart.
        browser.driver().get("about:blank");
        server.kill();
        server.agePasswords(Duration.ofMinutes(6));
        server.start();
        browser.open("usage");
        browser.find(".price summary").click();
        browser.leave(() -> browser.find(".price [name=price]").sendKeys("15 beans", Keys.ENTER));
        awaitText(".message", "'15 beans' must be a number and a currency");
        assertThat(browser.is(".pending")).isFalse();
        assertThat(browser.find(".price [name=price]").getDomProperty("value")).isEqualTo("15 beans");

        browser.find(".price [name=price]").clear();
        browser.leave(() -> browser.find(".price [name=price]").sendKeys("$0.15", Keys.ENTER));
        awaitText("#pending-title", "Confirm your password to change the electricity price");
        browser.leave(() -> browser.find(".pending [name=password]").sendKeys(admin.password(), Keys.ENTER));
        awaitText(".result", "Electricity costs 0.15 USD per kWh.");
    }
}
