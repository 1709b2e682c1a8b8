package org.corelink.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.server.ConsoleClient;
import org.corelink.server.Shell;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Sandbox;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A console whose PAM service asks for a code after the password. */
@NeedsRoot
@NeedsBrowser
class SecondFactorIT {
    private static final String SERVICE = "corelink-code-" + Sandbox.id();
    private static final Path RULES = Path.of("/etc/pam.d", SERVICE);
    private static final Path PICTURES = Path.of("target/screenshots");
    private static final String CODE = "123456";

    @TempDir
    static Path folder;

    private static TestAccount account;
    private static TestingConsole console;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        account = TestAccount.create("corelink-code");
        Path source = folder.resolve("pam_code.c");
        try (var in = Objects.requireNonNull(SecondFactorIT.class.getResourceAsStream("/fake/pam_code.c"))) {
            Files.copy(in, source);
        }
        Path module = folder.resolve("pam_code.so");
        Shell.run("gcc", "-shared", "-fPIC", "-o", module.toString(), source.toString());
        Files.writeString(
                RULES,
                "auth required pam_unix.so nodelay\nauth required " + module + "\naccount required pam_unix.so\n");
        console = TestingConsole.builder(folder)
                .realPam()
                .set("CORELINK_PAM_SERVICE", SERVICE)
                .start();
        port = console.port();
        Files.writeString(console.data().resolve("roles"), "admin: " + account.name() + "\n");
    }

    @AfterAll
    static void end() throws Exception {
        console.close();
        Files.deleteIfExists(RULES);
        account.close();
    }

    private static void enter(TestBrowser browser, String user, String password) {
        browser.find("#user").clear();
        browser.find("#user").sendKeys(user);
        browser.find("#password").sendKeys(password);
        browser.find("button.primary").click();
        browser.await("the question of PAM", () -> browser.is("#answer"));
    }

    @Test
    void formAsksWhatPamAsksAndUnknownNamesAreAskedToo() throws Exception {
        try (TestBrowser browser = new TestBrowser(port)) {
            browser.open("about.xhtml?tab=2");
            enter(browser, account.name(), account.password());
            assertThat(browser.texts("label[for=answer]")).containsExactly("Verification code");
            assertThat(browser.texts(".notes")).containsExactly("Code sent to the phone that ends with 11");
            browser.picture(PICTURES.resolve("sign-in-code.png"));
            browser.size(360, 640);
            browser.picture(PICTURES.resolve("sign-in-code-narrow.png"));
            browser.size(1440, 900);
            browser.find("#answer").sendKeys("000000");
            browser.find("button.primary").click();
            browser.await("the refusal", () -> browser.is(".message"));
            assertThat(browser.find(".message").getText()).contains("Incorrect username, password or code");
            assertThat(browser.find("#user").getDomProperty("value")).isEqualTo(account.name());
            enter(browser, "no-such-user", "x");
            assertThat(browser.texts("label[for=answer]")).containsExactly("Verification code");
            browser.find("#answer").sendKeys(CODE);
            browser.find("button.primary").click();
            browser.await("the refusal", () -> browser.is(".message"));
            browser.picture(PICTURES.resolve("sign-in-refused.png"));
            enter(browser, account.name(), account.password());
            browser.find("#answer").sendKeys(CODE);
            browser.find("button.primary").click();
            browser.await("the page", () -> browser.place().equals("/about.xhtml?tab=2") && !browser.is("#answer"));
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void programsSendTheCodeAfterThePassword() throws Exception {
        assertThat(status(account.password())).isEqualTo(401);
        assertThat(status("wrong" + CODE)).isEqualTo(401);
        assertThat(status(account.password() + CODE)).isEqualTo(200);
    }

    private static int status(String password) throws Exception {
        String pair =
                Base64.getEncoder().encodeToString((account.name() + ":" + password).getBytes(StandardCharsets.UTF_8));
        try (ConsoleClient client = new ConsoleClient(URI.create("https://localhost:" + port + "/"))) {
            return client.send(HttpRequest.newBuilder(client.uri("api/v1/cluster"))
                            .header("Authorization", "Basic " + pair))
                    .statusCode();
        }
    }

    @Test
    void administrationAsksForTheCodeToo() throws Exception {
        try (ConsoleClient client = new ConsoleClient(URI.create("https://localhost:" + port + "/"))) {
            client.signIn(account.name(), account.password() + CODE);
            String page = client.get("manager/html").body();
            String asked = client.post(
                            "manager/html/list", Map.of("token", token(page), "password", account.password()))
                    .body();
            assertThat(asked)
                    .contains("One more step is required for this account", "name=\"answer\"", "Verification code");
            String done = client.post("manager/html/list", Map.of("token", token(asked), "answer", CODE))
                    .body();
            assertThat(done).doesNotContain("name=\"answer\"").contains("Listed 1 node");
        }
    }

    private static String token(String page) {
        Matcher token = Pattern.compile("name=\"token\" value=\"([0-9a-f]+)\"").matcher(page);
        assertThat(token.find()).as(page).isTrue();
        return token.group(1);
    }
}
