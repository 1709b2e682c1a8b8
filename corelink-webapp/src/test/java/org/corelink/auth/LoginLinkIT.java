package org.corelink.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.corelink.auth.LoginLinks.Requester;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sign-in links in a browser, below a path prefix as behind a reverse proxy. */
@NeedsBrowser
class LoginLinkIT {
    private static final Path SCREENSHOTS = Path.of("target", "screenshots");

    private TestingConsole server;
    private TestBrowser browser;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        server = TestingConsole.builder(directory)
                .set("CORELINK_PATH", "/gpus")
                .inProcess()
                .start();
        browser = new TestBrowser(server.port());
    }

    @AfterEach
    void stop() {
        browser.close();
        server.close();
    }

    private String openLink(Requester requester) throws InterruptedException {
        String link = "gpus/login#" + TestLinks.create(server, requester).token();
        browser.open(link);
        browser.find("#use-link");
        return link;
    }

    private void submit(String button) {
        browser.leave(() -> browser.find(button).click());
    }

    @Test
    void linkNamesItsUserAndWaitsForAClickBeforeItSignsInOrReplacesASession() throws Exception {
        browser.open("gpus/");
        assertThat(browser.find("#no-password").getText()).isEqualTo("No password? Run corelink login on this node.");
        browser.picture(SCREENSHOTS.resolve("link-hint.png"));

        String used = openLink(TestLinks.ROOT);
        assertThat(browser.driver().getCurrentUrl()).endsWith("/gpus/login");
        assertThat(browser.find("#use-link").getText()).contains("as root with the admin role");
        assertThat(browser.is(".account")).isFalse();
        submit("#use-link button");
        assertThat(browser.texts(".account summary")).containsExactly("root");

        openLink(TestLinks.user("operator"));
        assertThat(browser.find("#use-link").getText())
                .contains("as operator with the viewer role", "You're already signed in as root");
        browser.picture(SCREENSHOTS.resolve("link-replaces.png"));
        submit("#use-link a");
        assertThat(browser.texts(".account summary")).containsExactly("root");

        openLink(TestLinks.user("operator"));
        submit("#use-link button");
        assertThat(browser.texts(".account summary")).containsExactly("operator");

        browser.open(used);
        assertThat(browser.find(".sign-in .message").getText()).contains("no longer valid");
        browser.picture(SCREENSHOTS.resolve("link-invalid.png"));
    }

    @Test
    void linkSessionSurvivesARestartAndConfirmsWithAFreshLinkOfTheSameUserAndRole() throws Exception {
        openLink(TestLinks.sudo("operator"));
        submit("#use-link button");
        server.close();
        server.agePasswords(Duration.ofMinutes(6));
        server.start();

        browser.open("gpus/manager/people");
        browser.find(".new-display input[name=user]").sendKeys("viewer");
        browser.find(".new-display button").click();
        assertThat(browser.find("#pending-why").getText()).contains("sudo corelink login");
        browser.picture(SCREENSHOTS.resolve("link-confirm.png"));
        confirmInVain("", "Paste a new sign-in link");
        confirmInVain(MadeUpAccounts.PASSWORD, "has expired");
        confirmInVain("", "Paste a new sign-in link");
        confirmInVain(TestLinks.create(server, TestLinks.user("operator")).token(), "a lower role");
        confirmInVain("", "Paste a new sign-in link");
        confirmInVain(TestLinks.create(server, TestLinks.ROOT).token(), "a different user");

        confirm("https://ws1/gpus/login#"
                + TestLinks.create(server, TestLinks.sudo("operator")).token());
        browser.await(
                "the result", () -> browser.texts(".result").contains("viewer now has the viewer role on this node"));
    }

    private void confirm(String text) {
        browser.find(".pending input[name=password]").clear();
        browser.find(".pending input[name=password]").sendKeys(text);
        browser.find(".pending button").click();
    }

    private void confirmInVain(String text, String message) {
        confirm(text);
        browser.await(
                message, () -> browser.texts(".pending .message").stream().anyMatch(shown -> shown.contains(message)));
    }
}
