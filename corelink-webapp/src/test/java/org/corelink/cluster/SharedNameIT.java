package org.corelink.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.corelink.server.ConsoleClient;
import org.corelink.server.HeadlessChromium;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogType;

/** The data that browsers store by the name of a host: two consoles and a program without HTTPS on the same host. */
@NeedsBrowser
class SharedNameIT {
    private static final String TITLE = "A notebook";

    @TempDir
    static Path folder;

    private static TestAccount account;
    private static TestingConsole usual;
    private static TestingConsole strict;
    private static HttpServer notebook;

    @BeforeAll
    static void start() throws Exception {
        account = MadeUpAccounts.add("corelink-name");
        usual = console("usual", Map.of());
        strict = console("strict", Map.of("CORELINK_HSTS", "365"));
        notebook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        notebook.createContext("/", exchange -> {
            byte[] page = ("<title>" + TITLE + "</title>").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        notebook.start();
    }

    private static TestingConsole console(String name, Map<String, String> more) throws Exception {
        Path own = Files.createDirectory(folder.resolve(name));
        return TestingConsole.builder(own).name("gpu1").set(more).start();
    }

    @AfterAll
    static void end() throws Exception {
        notebook.stop(0);
        strict.close();
        usual.close();
        account.close();
    }

    private static URI root(TestingConsole console) throws Exception {
        return URI.create("https://localhost:" + console.port() + "/");
    }

    @Test
    void signInToOneConsoleKeepsTheSessionOfTheOther() throws Exception {
        try (TestBrowser first = new TestBrowser(usual.port())) {
            first.signIn("", account);
            String here = first.origin();
            first.driver().get(root(strict).toString());
            first.submitSignIn(account);
            first.driver().get(here + "/about.xhtml");
            assertThat(first.is("#password")).isFalse();
            first.driver().get(root(strict) + "about.xhtml");
            assertThat(first.is("#password")).isFalse();
        }
    }

    /** Programs read the cookie by this name, and send it. */
    @Test
    void programsUseTheGeneralNameOfTheCookie() throws Exception {
        try (ConsoleClient client = new ConsoleClient(root(usual))) {
            HttpResponse<String> welcome = client.signIn(account.name(), account.password());
            String set = welcome.previousResponse()
                    .flatMap(answer -> answer.headers().firstValue("Set-Cookie"))
                    .orElseThrow();
            assertThat(set).startsWith("__Host-corelink=");
            assertThat(status(set.replaceAll(";.*", ""))).isEqualTo(200);
            assertThat(status("__Host-corelink=0123456789ABCDEF0123456789ABCDEF"))
                    .isEqualTo(401);
        }
    }

    private static int status(String cookie) throws Exception {
        try (ConsoleClient plain = new ConsoleClient(root(usual))) {
            return plain.send(HttpRequest.newBuilder(plain.uri("live/snapshot")).header("Cookie", cookie))
                    .statusCode();
        }
    }

    /** Jupyter, Grafana and others of the same host set cookies for all ports. */
    @Test
    void cookiesOfManyOtherProgramsDoNotMatter() throws Exception {
        String others = ("_xsrf" + "x".repeat(200) + "=" + "y".repeat(800) + "; ").repeat(20);
        assertThat(status(others + "__Host-corelink=none")).isEqualTo(401);
    }

    @Test
    void programsWithoutHttpsOpenUnlessTheAdministratorWantsHttpsOnly() throws Exception {
        String keys = String.join(",", List.of(keyOf("usual"), keyOf("strict")));
        ChromeDriver browser = HeadlessChromium.start(
                LogType.BROWSER,
                "--host-resolver-rules=MAP gpu1 127.0.0.1",
                "--ignore-certificate-errors-spki-list=" + keys);
        try {
            assertThat(notebookAfter(browser, usual)).isEqualTo(TITLE);
            assertThat(notebookAfter(browser, strict)).isNotEqualTo(TITLE);
            // The rule of a former visit ends.
            assertThat(notebookAfter(browser, usual)).isEqualTo(TITLE);
        } finally {
            browser.quit();
        }
    }

    private static String notebookAfter(ChromeDriver browser, TestingConsole console) throws Exception {
        browser.get("https://gpu1:" + console.port() + "/");
        assertThat(browser.getTitle()).contains("Sign in");
        try {
            browser.get("http://gpu1:" + notebook.getAddress().getPort() + "/");
        } catch (org.openqa.selenium.WebDriverException e) {
            return String.valueOf(e.getMessage());
        }
        return String.valueOf(browser.getTitle());
    }

    /** The hash of the key of a console's certificate, by which the browser accepts it. */
    private static String keyOf(String console) throws IOException, GeneralSecurityException {
        try (InputStream file =
                new FileInputStream(folder.resolve(console).resolve("node.crt").toFile())) {
            byte[] key = CertificateFactory.getInstance("X.509")
                    .generateCertificate(file)
                    .getPublicKey()
                    .getEncoded();
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(key));
        }
    }
}
