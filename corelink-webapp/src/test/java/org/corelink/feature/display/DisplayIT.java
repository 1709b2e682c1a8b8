package org.corelink.feature.display;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wall displays in a real Chromium, which open a link and never sign in. */
@NeedsBrowser
class DisplayIT {
    private static final String INVALID = "Invalid display link";

    @TempDir
    static Path folder;

    private static TestingConsole server;
    private static TestAccount admin;

    @BeforeAll
    static void start() throws Exception {
        admin = MadeUpAccounts.add("corelink-display");
        server = TestingConsole.builder(folder).start();
        Files.writeString(folder.resolve("data/roles"), "admin: " + admin.name());
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
        admin.close();
    }

    /** The answer of the manager to a command. */
    private static List<String> command(String command) throws Exception {
        try (ConsoleClient client = new ConsoleClient(URI.create("https://localhost:" + server.port() + "/"))) {
            String pair = admin.name() + ":" + admin.password();
            String basic = Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
            HttpResponse<String> answer = client.send(HttpRequest.newBuilder(client.uri("manager/text/" + command))
                    .header("Authorization", "Basic " + basic));
            assertThat(answer.body()).startsWith("OK - ");
            return answer.body().lines().toList();
        }
    }

    /** Creates a link and returns its path with the key. */
    private static String link(String name, String page) throws Exception {
        String parameter = URLEncoder.encode(page, StandardCharsets.UTF_8);
        String address = command("display?name=" + name + "&page=" + parameter).get(1);
        assertThat(address).matches("https://console-under-test:" + server.port() + "/display\\?key=.*");
        return address.replaceFirst("https://[^/]+/", "");
    }

    private static void awaitText(TestBrowser browser, String text) {
        browser.await(
                text,
                () -> String.valueOf(browser.run("return document.body.innerText"))
                        .contains(text));
    }

    @Test
    void displayShowsLiveValuesAlsoAfterARestartOfTheServer() throws Exception {
        String link = link("hall", "/?view=table");
        try (TestBrowser browser = new TestBrowser(server.port())) {
            browser.open(link + "&view=map&q=no-such-node");
            browser.await("live", () -> browser.is("#connection[data-state=live]"));
            server.nvidiaSmi().set("utilization.gpu", "71");
            awaitText(browser, "71");
            assertThat(browser.is("html.kiosk")).isTrue();
            server.kill();
            server.start();
            server.nvidiaSmi().set("utilization.gpu", "83");
            awaitText(browser, "83");
            browser.await("live again", () -> browser.is("#connection[data-state=live]"));
            assertThat(command("displays").get(1)).startsWith("hall\t/?kiosk&view=table\t");
        }
        eventually(() -> assertThat(Files.readString(folder.resolve("data/audit.log")))
                .containsPattern("corelink-audit display-opened address=\\S+ user=\"\" name=\"hall\"")
                .doesNotContain(link.replaceFirst(".*key=", "")));
    }

    @Test
    void displayIsRefusedEverywhereElse() throws Exception {
        String link = link("stairs", "/");
        try (TestBrowser browser = new TestBrowser(server.port())) {
            browser.open(link);
            browser.await("live", () -> browser.is("#connection[data-state=live]"));
            for (String path : List.of("display", "?kiosk&q=x", "cluster.xhtml?kiosk", "live/snapshot")) {
                assertThat(answer(browser, "GET", path)).as(path).isEqualTo("200");
            }
            for (String path : List.of(
                    "",
                    "cluster.xhtml?q=kiosk",
                    "events.xhtml?kiosk",
                    "machine.xhtml?kiosk&id=x",
                    "about.xhtml",
                    "docs/index.html",
                    "manager/html",
                    "manager/status",
                    "api/v1/cluster",
                    "metrics",
                    "live/other")) {
                assertThat(answer(browser, "GET", path)).as(path).isIn("sign-in", "401", "403");
            }
            for (String path : List.of("display", "?kiosk", "live/snapshot", "live/push", "sign-out", "step-up")) {
                assertThat(answer(browser, "POST", path)).as("POST " + path).isIn("sign-in", "401", "403");
            }
            browser.signIn("events.xhtml?kind=gpu", admin);
            assertThat(browser.place()).isEqualTo("/events.xhtml?kind=gpu");
            assertThat(answer(browser, "GET", "manager/html")).isEqualTo("200");
        }
    }

    /** The status, or {@code sign-in} for the sign-in page. */
    private static String answer(TestBrowser browser, String method, String path) {
        return String.valueOf(browser.runAsync("""
            const [method, path, done] = arguments;
            fetch('/' + path, { method }).then(async (answer) =>
                done((await answer.text()).includes('j_password') ? 'sign-in' : String(answer.status)));
            """, method, path));
    }

    @Test
    void revokedDisplayShowsIt() throws Exception {
        revokedDisplayShowsItBy("websocket");
    }

    /** Browsers use these transports only behind some proxies. */
    @ParameterizedTest
    @ValueSource(strings = {"sse", "long-polling"})
    void revokedDisplayShowsItBy(String transport) throws Exception {
        String link = link(transport, "/");
        try (TestBrowser browser = new TestBrowser(server.port())) {
            browser.open(link + "&transport=" + transport);
            browser.await("live", () -> browser.is("#connection[data-state=live][data-transport=" + transport + "]"));
            command("undisplay?name=" + transport);
            browser.await(INVALID, () -> browser.texts("h1").contains(INVALID));
            browser.open("display");
            assertThat(browser.find(".error p").getText()).contains("Admin > Displays");
        }
    }
}
