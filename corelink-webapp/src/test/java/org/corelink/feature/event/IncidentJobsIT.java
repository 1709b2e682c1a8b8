package org.corelink.feature.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.corelink.server.Keyboard;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.Eventually;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.subethamail.smtp.server.SMTPServer;

/** What an administrator does about problems, from the start page and with a few keys. */
@NeedsBrowser
class IncidentJobsIT {
    private static final String SECRET = "geheim-4711";

    @TempDir
    static Path folder;

    private static final BlockingQueue<String> RECEIVED = new LinkedBlockingQueue<>();

    private static SMTPServer mail;
    private static TestAccount admin;
    private static TestingConsole server;
    private static TestBrowser browser;
    private static Keyboard keyboard;

    @BeforeAll
    static void start() throws Exception {
        mail = SMTPServer.port(0)
                .bindAddress(InetAddress.getLoopbackAddress())
                .messageHandler((_, _, to, data) -> RECEIVED.add(to + new String(data, StandardCharsets.UTF_8)))
                .build();
        mail.start();
        admin = MadeUpAccounts.add("corelink-ij");
        Files.createDirectories(folder.resolve("data"));
        Files.writeString(folder.resolve("data/roles"), "admin: user:" + admin.name() + "\n");
        server = TestingConsole.builder(folder).simulatedNodes(102).start();
        browser = new TestBrowser(server.port());
        keyboard = new Keyboard(browser);
        browser.signIn("cluster.xhtml", admin);
    }

    /** On a busy machine, the tests take longer than the five minutes for which a password counts. */
    @BeforeEach
    void confirmPassword() {
        browser.confirmPassword(admin.password());
    }

    @AfterAll
    static void stop() throws Exception {
        browser.close();
        server.close();
        admin.close();
        mail.stop();
    }

    private static void follow(String page) {
        browser.open("cluster.xhtml");
        keyboard.tabTo(page);
        keyboard.leave(Keys.ENTER);
    }

    @Test
    void incidentOfANodeLastNightIsFoundByAskingForIt() {
        follow("Alerts");
        keyboard.tabTo("History");
        keyboard.leave(Keys.ENTER);
        keyboard.tabTo("Node, GPU or text");
        keyboard.press("what happened to sim-001 last night");
        browser.await("the incident", () -> browser.texts(".incidents .name").equals(List.of("sim-001 GPU 3")));
        assertThat(browser.texts(".incidents .kind")).singleElement().asString().startsWith("GPU was lost");
        assertThat(keyboard.focused()).isEqualTo("Node, GPU or text");
        assertThat(browser.complaints()).isEmpty();
    }

    /** The seventh has the driver of the node itself. */
    @Test
    void equalProblemIsOneRowThatStaysOpen() {
        browser.open("cluster.xhtml");
        browser.await("the row", () -> browser.texts(".equals .c-trouble").contains("GPU driver not responding"));
        keyboard.press("/", Keys.ARROW_DOWN);
        assertThat(keyboard.focused()).endsWith("nodes");
        keyboard.press(Keys.SPACE);
        browser.await("its nodes", () -> browser.all(".nodes .equal").size() >= 6);
        browser.run("corelinkRefresh()");
        keyboard.press(Keys.ARROW_DOWN);
        assertThat(keyboard.focused()).isEqualTo("sim-003");
        keyboard.press(Keys.ARROW_UP, Keys.SPACE);
        browser.await("the closed row", () -> browser.all(".nodes .equal").isEmpty());
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void activeAlertsAreFilteredWhileTypingAndSilencedInPlace() {
        follow("Alerts");
        browser.await("a folded row", () -> browser.is("#attention-DRIVER_FAILS"));
        keyboard.tabTo("Node, GPU or text");
        keyboard.press("sim-003 driver");
        browser.await("one row", () -> browser.texts("#active .where a").equals(List.of("sim-003")));

        browser.click("#attention .popover summary");
        browser.click("#attention [value=hour]");
        browser.await(
                "the silenced row", () -> browser.texts("#silenced .where a").equals(List.of("sim-003")));
        assertThat(browser.is("#attention")).isFalse();
        assertThat(browser.texts(".result")).containsExactly("Silenced the alert on sim-003 for 1 hour.");

        browser.click("#silenced [value=now]");
        browser.await(
                "the row again", () -> browser.texts("#attention .where a").equals(List.of("sim-003")));
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void alertsGoToMail() throws Exception {
        follow("Admin");
        keyboard.tabTo("Notifications");
        keyboard.leave(Keys.ENTER);
        keyboard.tabTo("Email address or URL");
        keyboard.press("ops@lab.example", Keys.TAB, "localhost:" + mail.getPortAllocated(), Keys.ENTER);
        browser.await("the result", () -> browser.texts(".result").getFirst().contains("Test notification sent to"));
        assertThat(RECEIVED.poll(Eventually.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .contains("ops@lab.example", "Test notification");
    }

    /** The mail server has no TLS, so the password is not sent. */
    @Test
    void passwordOfAMailServerIsInAFileOfItsOwnAndNotOnThePage() throws Exception {
        browser.open("notifications");
        browser.find("#new-channel [name=target]").sendKeys("boss@lab.example");
        browser.find("#new-channel [name=server]").sendKeys("localhost:" + mail.getPortAllocated());
        browser.find("#new-channel [name=user]").sendKeys("corelink");
        browser.find("#new-channel [name=smtp-password]").sendKeys(SECRET, Keys.ENTER);
        browser.await("the channel", () -> browser.texts(".channels").getFirst().contains("boss@lab.example"));
        assertThat(Files.readString(folder.resolve("data/alerts")))
                .containsPattern(
                        "mail boss@lab.example smtp=localhost:\\d+ user=\"corelink\" password-file=mail-\\w+-password")
                .doesNotContain(SECRET);
        assertThat(passwords()).containsExactly(SECRET);
        assertThat(String.valueOf(browser.run("return document.documentElement.outerHTML")))
                .doesNotContain(SECRET);
        browser.run("""
            [...document.querySelectorAll('.channels li')].find((line) => line.textContent.includes('boss'))
              .querySelector('[value=remove]').click()\
            """);
        eventually(() -> assertThat(passwords()).isEmpty());
    }

    private static List<String> passwords() throws Exception {
        List<String> texts = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve("data"), "mail-*-password")) {
            for (Path file : files) {
                texts.add(Files.readString(file));
            }
        }
        return texts;
    }
}
