package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.corelink.auth.SignInDelay;
import org.corelink.shared.tls.SiteCertificate.PemFiles;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A console below a path, behind a real proxy and without it. */
@NeedsBrowser
class ReverseProxyIT {
    @TempDir
    static Path folder;

    private static TestAccount account;
    private static TestingConsole console;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        account = MadeUpAccounts.add("corelink-proxy");
        console = TestingConsole.builder(folder)
                .set(Map.of(
                        "CORELINK_PATH",
                        "/corelink",
                        "CORELINK_TRUSTED_PROXIES",
                        "127.0.0.1,::1",
                        "CORELINK_PUBLIC_NAMES",
                        "gpu.example.org"))
                .start();
        port = console.port();
    }

    @AfterAll
    static void end() throws Exception {
        console.close();
        account.close();
    }

    private static ReverseProxy proxy(ReverseProxy.Kind kind) throws Exception {
        return ReverseProxy.start(
                kind,
                Files.createTempDirectory(folder, "proxy"),
                port,
                new PemFiles(folder.resolve("node.crt"), folder.resolve("node.key")));
    }

    /** From another address than that of a trusted proxy. */
    private static HttpResponse<String> ask(String from, String path, String... headers)
            throws IOException, InterruptedException {
        try (ConsoleClient client = ConsoleClient.from(from, URI.create("https://127.0.0.1:" + port + "/"))) {
            HttpRequest.Builder request = HttpRequest.newBuilder(client.uri(path));
            return client.send(headers.length == 0 ? request : request.headers(headers));
        }
    }

    @ParameterizedTest
    @EnumSource
    void browserWorksBelowThePath(ReverseProxy.Kind kind) throws Exception {
        try (ReverseProxy proxy = proxy(kind);
                TestBrowser browser = new TestBrowser(proxy.port())) {
            console.nvidiaSmi().set("count", "1");
            console.nvidiaSmi().set("0.utilization.gpu", "11");
            browser.signIn("corelink/?view=gpus", account);
            assertThat(browser.place()).isEqualTo("/corelink/?view=gpus");
            browser.await("a live connection", () -> browser.is("#connection[data-state=live]"));
            assertThat(browser.find("#connection").getDomAttribute("data-transport"))
                    .isEqualTo("websocket");
            console.nvidiaSmi().set("0.utilization.gpu", "87");
            browser.await(
                    "the pushed change", () -> browser.texts("[data-cell=util]").contains("87%"));
            for (String page : List.of("people", "history", "events", "alerts", "about")) {
                browser.open("corelink/" + page + ".xhtml");
                assertThat(browser.is("h1")).as(page).isTrue();
                assertThat(browser.complaints()).as(page).isEmpty();
            }
            browser.open("corelink/docs/index.html");
            browser.find("a[href='install.html']").click();
            browser.await("the manual", () -> browser.is(".manual article h1"));
            assertThat(browser.place()).isEqualTo("/corelink/docs/install.html");
            assertThat(browser.complaints()).isEmpty();
            browser.find("header a").click();
            browser.await("the start page", () -> browser.is("#connection"));
            browser.find(".account > summary").click();
            browser.find("form[action$='sign-out'] button").click();
            browser.await("the sign-in page", () -> browser.is("#password"));
            assertThat(browser.place()).isEqualTo("/corelink/");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void browserRemembersChoicesForEachConsoleOfAHost() throws Exception {
        try (TestBrowser browser = new TestBrowser(port)) {
            browser.signIn("corelink/?view=gpus", account);
            browser.run("localStorage.setItem('corelink.choice.gpus', '{\"size\":\"100\"}')");
            browser.run("localStorage.setItem('/other/corelink.table.filters', 'on')");
            browser.open("corelink/?view=gpus");
            browser.await(
                    "a choice stored without a path", () -> browser.place().contains("size=100"));
            assertThat(browser.is("#table.with-filters")).isFalse();
            browser.find("[data-action=filters]").click();
            browser.await("the filters", () -> browser.is("#table.with-filters"));
            assertThat(browser.run("return localStorage.getItem('/corelink/corelink.table.filters')"))
                    .isEqualTo("on");
        }
    }

    @Test
    void wrongPasswordsCountForTheAddressOfTheBrowser() throws Exception {
        try (ReverseProxy proxy = proxy(ReverseProxy.Kind.NGINX)) {
            URI address = URI.create("https://localhost:" + proxy.port() + "/corelink/");
            try (ConsoleClient guessing = ConsoleClient.from("127.0.0.2", address);
                    ConsoleClient other = ConsoleClient.from("127.0.0.3", address)) {
                long begun = 0;
                for (int i = 0; i < 5; i++) {
                    begun = System.nanoTime();
                    assertThat(guessing.signIn("nobody-" + i, "wrong").statusCode())
                            .isEqualTo(200);
                }
                SignInDelay.requireNextGuessWaits(guessing, "nobody", begun);
                HttpResponse<String> welcome = other.signIn(account.name(), account.password());
                assertThat(welcome.uri().getPath()).isEqualTo("/corelink/");
                assertThat(welcome.body()).doesNotContain("id=\"password\"");
            }
            eventually(() -> assertThat(Files.readString(console.data().resolve("audit.log")))
                    .contains(
                            "sign-in-failed address=127.0.0.2 user=\"nobody-0\"",
                            "sign-in address=127.0.0.3 user=\"" + account.name() + "\""));
        }
    }

    @Test
    void addressWithoutThePathLeadsBelowIt() throws Exception {
        try (HttpClient plain =
                HttpClient.newBuilder().sslContext(ConsoleClient.trusting()).build()) {
            for (String path : List.of("/", "/events.xhtml?kind=gpu", "/healthz", "/api/v1/cluster")) {
                URI asked = URI.create("https://localhost:" + port + path);
                HttpResponse<String> response =
                        plain.send(HttpRequest.newBuilder(asked).build(), BodyHandlers.ofString());
                assertThat(response.statusCode()).isEqualTo(307);
                assertThat(response.headers().firstValue("Location")).hasValue("/corelink" + path);
                assertThat(response.headers().firstValue("Content-Security-Policy"))
                        .isPresent();
            }
        }
        assertThat(ask("127.0.0.2", "corelink").uri().getPath()).isEqualTo("/corelink/");
        assertThat(ask("127.0.0.2", "corelink/healthz").body()).isEqualTo("ok\n");
        assertThat(ask("127.0.0.2", "corelink/metrics").statusCode()).isEqualTo(401);
    }

    @Test
    void cookiesAreForThePathOnly() throws Exception {
        assertThat(ask("127.0.0.2", "corelink/").headers().firstValue("Set-Cookie"))
                .hasValueSatisfying(cookie -> assertThat(cookie)
                        .startsWith("__Secure-corelink=")
                        .contains("Path=/corelink;", "Secure", "HttpOnly"));
    }

    @Test
    void headersOfTrustedProxiesAloneCount() throws Exception {
        String[] foreign = {"X-Forwarded-Host", "evil.example", "X-Forwarded-For", "10.9.9.9"};
        assertThat(ask("127.0.0.1", "corelink/healthz", foreign).statusCode()).isEqualTo(421);
        assertThat(ask("127.0.0.2", "corelink/healthz", foreign).statusCode()).isEqualTo(200);
        assertThat(ask("127.0.0.1", "corelink/healthz", "X-Forwarded-Host", "gpu.example.org")
                        .statusCode())
                .isEqualTo(200);
        assertThat(ask("127.0.0.1", "corelink/healthz", "X-Forwarded-For", "198.51.100.8:51234")
                        .statusCode())
                .isEqualTo(200);
        assertThat(ask("127.0.0.1", "corelink/healthz", "X-Forwarded-For", "unknown")
                        .statusCode())
                .isEqualTo(400);
        eventually(() -> assertThat(console.process().log())
                .contains("\"unknown\" is not a valid client IP address", "\"evil.example\""));
    }
}
