package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.corelink.gossip.GossipNode;
import org.corelink.server.LoopbackNeighbour;
import org.corelink.server.SharedConsole;
import org.corelink.server.SharedUser;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.openqa.selenium.Keys;

/** What the frame of all pages does, such as the navigation, the theme and the end of a session, and the page of events. */
@NeedsBrowser
class PageFrameIT extends SharedConsole {
    private final TestAccount account = SharedUser.account();
    private final TestBrowser browser = SharedUser.browser();

    @Test
    void themeIsKeptAndFollowsTheSystemIfAsked() {
        browser.open("cluster.xhtml");
        browser.theme("light");
        browser.open("about.xhtml");
        assertThat(browser.run("return document.documentElement.dataset.theme")).isEqualTo("light");
        assertThat(browser.find("[name=theme]:checked").getDomAttribute("value"))
                .isEqualTo("light");
        browser.theme("system");
        browser.open("events.xhtml");
        assertThat(browser.find("[name=theme]:checked").getDomAttribute("value"))
                .isEqualTo("system");
        assertThat(browser.run("return document.documentElement.dataset.theme"))
                .isEqualTo(
                        browser.run("return matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark'"));
        browser.theme("dark");
    }

    @Test
    void navigationLeadsToEachPageAndTellsWhichOneIsOpen() {
        browser.open("cluster.xhtml");
        for (String name : List.of("Usage", "Alerts", "Cluster")) {
            browser.run(
                    "[...document.querySelectorAll('.pages a')].find((a) =>"
                            + " a.textContent.trim().startsWith(arguments[0])).click()",
                    name);
            browser.await(
                    name,
                    () -> browser.texts(".pages a[aria-current=page]").stream()
                            .anyMatch(current -> current.strip().startsWith(name)));
        }
        assertThat(browser.texts(".pages a"))
                .as("a viewer has no Admin tab")
                .map(tab -> tab.split("\\s", 2)[0])
                .containsExactly("Cluster", "Jobs", "Models", "Usage", "Alerts");
        assertThat(browser.texts(".account a")).containsExactly("About");
    }

    @Test
    void searchOnEachPageLeadsToANode() {
        browser.open("usage");
        browser.find("body").sendKeys("/");
        browser.find("#finder input").sendKeys("sim-002");
        browser.await("the node", () -> browser.texts("#found strong").contains("sim-002"));
        browser.leave(() -> browser.find("#finder input").sendKeys(Keys.ENTER));
        assertThat(browser.find("h1").getText()).isEqualTo("sim-002");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void enterBeforeTheAnswerLeadsToThePlaceOfTheWholeText() {
        browser.open("usage");
        browser.find("body").sendKeys("/");
        browser.await("all pages", () -> browser.texts("#found strong").contains("Cluster"));
        browser.leave(() -> browser.find("#finder input").sendKeys("sim-002", Keys.ENTER));
        assertThat(browser.find("h1").getText()).isEqualTo("sim-002");
    }

    @Test
    void searchFindsSectionsOfTheManual() {
        browser.open("about.xhtml");
        browser.find("#find").click();
        browser.find("#finder input").sendKeys("power cut");
        browser.await("sections", () -> browser.texts("#found .group").contains("Manual"));
    }

    @Test
    void eventsArePushedWithoutReload() throws Exception {
        browser.open("events.xhtml?machine=blade-visiting");
        browser.await("a live connection", () -> browser.is("#connection[data-state=live]"));
        assertThat(browser.is(".empty")).isTrue();
        browser.run("window.notReloaded = true");
        GossipNode visiting = LoopbackNeighbour.start(console().gossipPort(), "blade-visiting", 11);
        try (visiting) {
            browser.await("it joined", () -> browser.texts(".events .kind").contains("Joined"));
            browser.run(
                    "document.querySelector('.events a').focus(); window.row = document.querySelector('.events tbody"
                            + " tr')");
        }
        browser.await("it left", () -> browser.texts(".events .kind").getFirst().equals("Shut down"));
        assertThat(browser.texts(".events .name")).containsOnly("blade-visiting");
        assertThat(browser.run("return window.notReloaded && document.contains(window.row)"))
                .as("the page, and the row that was there")
                .isEqualTo(true);
        assertThat(browser.run("return document.activeElement.closest('tr') === window.row"))
                .as("the focus stays")
                .isEqualTo(true);
        assertThat(browser.find(".events time").getDomAttribute("datetime")).endsWith("Z");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void eventsAreFilteredByTheAddressAndTheFormWritesIt() {
        browser.open("events.xhtml");
        browser.find("[name=kind] option[value=joined]").click();
        browser.find("[name=machine]").sendKeys("sim-002");
        browser.leave(() -> browser.find(".filter button").click());
        browser.await("the filter in the address", () -> browser.place().contains("kind=joined&machine=sim-002"));
        assertThat(browser.texts(".events .name")).containsOnly("sim-002");
        assertThat(browser.find("[name=machine]").getDomProperty("value")).isEqualTo("sim-002");
        assertThat(browser.find("[name=kind]").getDomProperty("value")).isEqualTo("joined");
    }

    static final List<PagesIT.Page> LIVE_PAGES = List.of(
            new PagesIT.Page("cluster", "cluster.xhtml?x=1&y=%C3%A4", "table.gpu-list"),
            new PagesIT.Page("events", "events.xhtml?kind=joined&text=sim%2D", "table.events"));

    @ParameterizedTest
    @FieldSource("LIVE_PAGES")
    void endOfTheSessionLeadsToTheSignInPageAndBackToTheSameView(PagesIT.Page page) {
        try (TestBrowser other = new TestBrowser(console().port())) {
            other.signIn(page.path(), account);
            other.await("a live connection", () -> other.is("#connection[data-state=live]"));
            String place = other.place();
            other.run("fetch('/sign-out', { method: 'POST' })");
            other.await("the sign-in page, without a click", () -> other.is("#password"));
            other.submitSignIn(account);
            other.await("the same page", () -> other.is(page.ready()));
            assertThat(other.place()).isEqualTo(place).isEqualTo("/" + page.path());
        }
    }

    /** A page that reloads does not end before the answer is there; by then it must not have begun anew. */
    @Test
    void pageThatHasToGoReloadsOnce() {
        try (TestBrowser other = new TestBrowser(console().port())) {
            other.signIn("cluster.xhtml", account);
            other.await("a live connection", () -> other.is("#connection[data-state=live]"));
            other.run("""
                window.reloads = 0;
                navigation.addEventListener('navigate', (event) => {
                  window.reloads += 1;
                  event.preventDefault(); // as if the server took very long
                });
                const wait = window.setTimeout;
                window.setTimeout = (action) => wait(action, 10);
                window.asked = 0;
                const ask = window.fetch;
                window.fetch = (...what) => { window.asked += 1; return ask(...what); };
                """);
            other.run("fetch('/sign-out', { method: 'POST' })");
            other.await(
                    "the page to ask again and again",
                    () -> (Long) Objects.requireNonNull(other.run("return asked")) > 10);
            assertThat(other.run("return window.reloads")).isEqualTo(1L);
        }
    }

    @Test
    void kioskShowsTheClusterAloneAsLargeAsItFits() {
        browser.size(1920, 1080);
        try {
            browser.open("cluster.xhtml?kiosk");
            browser.await("a live connection", () -> browser.is("#connection[data-state=live]"));
            browser.await(
                    "a size that fits",
                    () -> Objects.equals(
                            browser.run("return document.documentElement.scrollHeight <= innerHeight"), true));
            assertThat(Stream.of(".pages", ".account", ".theme", ".bottom", ".search", ".pager", ".views")
                            .filter(part -> browser.all(part).stream().anyMatch(found -> found.isDisplayed())))
                    .isEmpty();
        } finally {
            browser.size(1440, 900);
        }
    }

    @Test
    void skipLinkLeadsPastTheFrame() {
        browser.open("about.xhtml");
        browser.run("document.querySelector('.skip').focus()");
        assertThat(browser.find(".skip").isDisplayed()).isTrue();
        browser.find(".skip").click();
        assertThat(browser.run("return document.activeElement.id")).isEqualTo("main");
    }
}
