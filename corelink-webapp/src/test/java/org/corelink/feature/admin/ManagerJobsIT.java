package org.corelink.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.server.ConsoleClient;
import org.corelink.server.Keyboard;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** What administrators do on the pages of the manager, from the start page on, each with a few keys. */
@NeedsBrowser
class ManagerJobsIT {
    private static final String REMARK = "# The ops team has the keys of the room.";

    @TempDir
    static Path folder;

    private static TestingConsole server;
    private static TestAccount admin;
    private static TestAccount colleague;

    private TestBrowser browser;
    private Keyboard keyboard;

    @BeforeAll
    static void start() throws Exception {
        admin = MadeUpAccounts.add("corelink-ja");
        colleague = MadeUpAccounts.add("corelink-jc");
        server = TestingConsole.builder(folder).start();
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
        admin.close();
        colleague.close();
    }

    @BeforeEach
    void signIn() throws Exception {
        Files.write(roles(), List.of(REMARK, "admin: user:" + admin.name(), "viewer: user:*  # all of us"));
        browser = new TestBrowser(server.port());
        keyboard = new Keyboard(browser);
        browser.signIn("", admin);
        keyboard.tabTo("Admin");
        keyboard.leave(Keys.ENTER);
    }

    @AfterEach
    void nothingWentWrong() {
        assertThat(browser.complaints()).isEmpty();
        browser.close();
    }

    private static Path roles() {
        return folder.resolve("data/roles");
    }

    private void openPeople() {
        keyboard.tabTo("Users");
        keyboard.leave(Keys.ENTER);
    }

    private void awaitResult(String text) {
        browser.await(text, () -> browser.texts(".response [role=status]").equals(List.of(text)));
    }

    @Test
    void colleagueBecomesOperatorInOpenPagesToo() throws Exception {
        try (ConsoleClient open = new ConsoleClient(URI.create(browser.origin() + "/"))) {
            open.signIn(colleague.name(), colleague.password());
            assertThat(open.get("resample").statusCode()).isEqualTo(403);
            openPeople();
            keyboard.tabTo("operator: " + colleague.name());
            keyboard.press(Keys.ENTER);
            awaitResult(colleague.name() + " now has the operator role on this node");
            assertThat(keyboard.focused()).isEqualTo("operator: " + colleague.name());
            assertThat(open.get("resample").statusCode())
                    .as("only a form may do it")
                    .isEqualTo(405);
            assertThat(Files.readAllLines(roles()))
                    .containsExactly(
                            REMARK,
                            "admin: user:" + admin.name(),
                            "viewer: user:*  # all of us",
                            "operator: user:" + colleague.name());
            browser.find("#person-" + colleague.name() + " [value=viewer]").click();
            awaitResult(colleague.name() + " now has the viewer role on this node");
            assertThat(open.get("live/snapshot").statusCode())
                    .as("after a lower role")
                    .isEqualTo(401);
            assertThat(Files.readAllLines(roles())).endsWith("operator:");
        }
        eventually(() -> assertThat(server.log())
                .contains("user=\"" + admin.name() + "\" command=\"role\" parameters=\"user=" + colleague.name()
                        + "&role=operator\" result=\"OK - "));
    }

    @Test
    void manySessionsOfAPersonAreOneLineAndEndTogether() throws Exception {
        for (int i = 0; i < 3; i++) {
            try (ConsoleClient open = new ConsoleClient(URI.create(browser.origin() + "/"))) {
                open.signIn(colleague.name(), colleague.password());
            }
        }
        openPeople();
        String row = "#person-" + colleague.name();
        assertThat(browser.all(row + " li")).filteredOn(WebElement::isDisplayed).hasSize(1);
        assertThat(browser.texts(row + " summary")).singleElement().asString().matches("[23] more sessions");
        browser.find(row + " summary").click();
        keyboard.tabTo("Sign out all of " + colleague.name() + "'s sessions");
        keyboard.press(Keys.ENTER);
        browser.await("no session", () -> !browser.is(row + " li"));
    }

    @Test
    void lastAdministratorStaysAndIsToldWhy() throws Exception {
        openPeople();
        assertThat(browser.texts("#person-" + admin.name() + " .note"))
                .containsExactly("you can't lower your own role");
        assertThat(browser.find("#person-" + admin.name() + " [value=viewer]").isEnabled())
                .isFalse();
        browser.find("[name=user]:not([type=hidden])").sendKeys(admin.name(), Keys.ENTER);
        awaitResult(
                "The role wasn't changed. " + admin.name() + " is the only admin. Make someone else an admin first");
        assertThat(Files.readAllLines(roles())).contains("admin: user:" + admin.name());
    }

    @Test
    void personWithoutASignInGetsARoleByName() {
        openPeople();
        browser.find("[name=user]:not([type=hidden])").sendKeys("no-such-person", Keys.ENTER);
        browser.await(
                "the reason",
                () -> browser.texts(".response .message").toString().contains("no account \"no-such-person\""));
        assertThat(browser.find("[name=user]:not([type=hidden])").getDomProperty("value"))
                .isEqualTo("no-such-person");
    }

    @Test
    void wallDisplayNeedsNoSignIn() throws Exception {
        keyboard.tabTo("Displays");
        keyboard.leave(Keys.ENTER);
        browser.find("#new-display [name=name]").sendKeys("lobby", Keys.ENTER);
        browser.await("the address", () -> browser.is("#shown-text"));
        String link = browser.texts("#shown-text").getFirst();
        assertThat(link).startsWith("https://console-under-test:" + server.port() + "/display?key=");
        assertThat(browser.texts("[data-copy-text]")).containsExactly("Copy");
        try (TestBrowser wall = new TestBrowser(server.port())) {
            wall.open(link.replaceFirst("https://[^/]+/", ""));
            wall.await("the start page", () -> wall.is("html.kiosk #connection[data-state=live]"));
        }
    }
}
