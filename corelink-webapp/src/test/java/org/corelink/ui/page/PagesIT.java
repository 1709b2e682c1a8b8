package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.SharedConsole;
import org.corelink.server.SharedUser;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.testing.NeedsBrowser;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** What holds for every page, in a real Chromium. */
@NeedsBrowser
class PagesIT extends SharedConsole {
    /**
     * A page.
     *
     * @param name of its pictures
     * @param path where it is; {@code {NAME}} stands for the id of the node of that name
     * @param ready a CSS selector of what stands there when it is complete
     */
    record Page(String name, String path, String ready) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** All pages for people who have signed in. A new page is a new line, and is held to all of this. */
    static final List<Page> PAGES = List.of(
            new Page("cluster", "cluster.xhtml", "#connection[data-state=live]"),
            new Page("open-node", "cluster.xhtml?group=rack&open={sim-001}", ".opened .gpu-list"),
            new Page("gpus", "cluster.xhtml?view=gpus", "#connection[data-state=live]"),
            new Page("nothing-found", "cluster.xhtml?view=nodes&q=no-such-text", ".nothing"),
            new Page("map", "cluster.xhtml?view=map", "#connection[data-state=live]"),
            new Page("usage", "usage", ".usage"),
            new Page("jobs", "jobs", "#connection[data-state=live]"),
            new Page("jobs-none", "jobs?q=no-such-text", ".nothing"),
            new Page("run-gone", "run?user=anna&program=never-ran.py", ".empty"),
            new Page("models", "models", "main h1"),
            new Page("sites-none", "sites.xhtml", ".how"),
            new Page("alerts", "alerts.xhtml", "#active"),
            new Page("alerts-admin", "alerts?edit", "#no-channel"),
            new Page("notifications", "notifications", ".rules li"),
            new Page("notifications-admin", "notifications?edit", "#edit"),
            new Page("events", "events.xhtml", "#connection[data-state=live]"),
            new Page("incidents", "incidents", "#connection[data-state=live]"),
            new Page("node-changes", "alerts?view=nodes", "table.incidents"),
            new Page("drift", "alerts?view=drift", ".views [aria-current=page]"),
            new Page("events-none", "events.xhtml?text=no-such-text", ".empty"),
            new Page("node", "machine.xhtml?id={sim-001}", "#connection[data-state=live]"),
            new Page("node-unknown", "machine.xhtml?id=no-such-machine", ".unknown-node"),
            new Page("about", "about.xhtml", ".notice"),
            new Page("manual", "docs/jobs.html", "#Run_a_job"),
            new Page("manager", "manager/html", "#scripts"),
            new Page("admin-nodes", "manager/nodes", "#node-list tbody tr"),
            new Page("people", "manager/people", ".people .roles"),
            new Page("tokens", "manager/tokens", "#new-token"),
            new Page("displays", "manager/displays", "#new-display"),
            new Page("certificate", "manager/certificate", ".certificate-steps"),
            new Page("manager-answer", "manager/html/list", ".shown.done"),
            new Page("manager-status", "manager/status", ".status dl"),
            new Page("error", "no-such-page", ".error"),
            new Page("kiosk", "cluster.xhtml?kiosk", "#connection[data-state=live]"),
            new Page("kiosk-map", "cluster.xhtml?kiosk&view=map", "#connection[data-state=live]"));

    private static final List<String> THEMES = List.of("dark", "light");
    private static final Path PICTURES = Path.of("target/screenshots");

    private static Axe axe;
    private static TestAccount administrator;
    private static @Nullable TestBrowser administration;

    private final TestBrowser browser = SharedUser.browser();

    @BeforeAll
    static void prepare() throws Exception {
        administrator = MadeUpAccounts.add("corelink-pagesadm");
        axe = Axe.fetched();
    }

    @AfterAll
    static void removeAdministrator() throws Exception {
        if (administration != null) {
            administration.close();
        }
        administrator.close();
    }

    /** That of a person who may see the page. */
    private TestBrowser browserFor(Page page) throws IOException {
        if (!page.path().startsWith("manager/") && !page.path().endsWith("?edit")) {
            return browser;
        }
        TestBrowser open = administration;
        if (open == null) {
            Files.write(
                    console().data().resolve("roles"),
                    List.of("viewer: user:" + SharedUser.account().name(), "admin: user:" + administrator.name()));
            open = new TestBrowser(console().port());
            administration = open;
            open.signIn("manager/html", administrator);
        }
        return open;
    }

    private static void show(TestBrowser browser, Page page) {
        browser.open(browser.withIds(page.path()));
        browser.await(page + " to be complete", () -> browser.is(page.ready()));
        browser.run("document.querySelectorAll('#rule-settings, .status details').forEach(each => each.open = true)");
    }

    private static List<String> complaints(TestBrowser browser) {
        // That there is no such page is what the browser was asked to find.
        return browser.complaints().stream()
                .filter(complaint -> !complaint.matches(".*[/=]no-such-\\w+ - Failed to load resource: .* 404 .*"))
                .toList();
    }

    @ParameterizedTest
    @FieldSource("PAGES")
    void keepsNobodyOutAsksNobodyElseAndFitsAPhone(Page page) throws Exception {
        TestBrowser browser = browserFor(page);
        show(browser, page);
        browser.theme("dark");
        check(browser, page, "dark");
        browser.size(375, 812);
        try {
            eventually(() -> assertThat(browser.run("return document.documentElement.scrollWidth"))
                    .as("width of " + page)
                    .isEqualTo(375L));
            browser.picture(PICTURES.resolve(page + "-narrow.png"));
        } finally {
            browser.size(1440, 900);
        }
    }

    /** Themes differ in colours alone, and narrow pages have the same elements, so both can wait for a release. */
    @ParameterizedTest
    @FieldSource("PAGES")
    void theSameHoldsInTheLightThemeAndOnAPhone(Page page) throws Exception {
        TestBrowser browser = browserFor(page);
        show(browser, page);
        browser.theme("light");
        try {
            check(browser, page, "light");
            browser.size(375, 812);
            assertThat(axe.findings(browser)).as(page + ", narrow").isEmpty();
        } finally {
            browser.size(1440, 900);
            browser.theme("dark");
        }
    }

    private static void check(TestBrowser browser, Page page, String theme) throws IOException {
        assertThat(browser.run("return document.documentElement.dataset.theme")).isEqualTo(theme);
        assertThat(axe.findings(browser)).as(page + ", " + theme).isEmpty();
        assertThat(complaints(browser)).as(page + ", " + theme).isEmpty();
        browser.picture(PICTURES.resolve(page + "-" + theme + ".png"));
    }

    private static final String CUT = """
        return [...document.querySelectorAll('.figure strong')]
          .filter((figure) => figure.getBoundingClientRect().right > figure.closest('a').getBoundingClientRect().right)
          .map((figure) => figure.textContent);
        """;

    @Test
    void figuresAreNotCutAndTakeAtMost120PixelsOnAPhone() {
        browser.open("cluster.xhtml");
        // Without its name, no update replaces it.
        browser.run("""
            const figure = document.querySelector('[data-figure=memory]');
            figure.removeAttribute('data-figure');
            figure.textContent = '≥ 105.7 / 111.5 TB';
            """);
        assertThat(browser.texts(".figure strong")).hasSize(6);
        try {
            for (int width : List.of(375, 480, 768, 1024, 1280, 1440, 1920)) {
                browser.size(width, 900);
                assertThat(browser.run(CUT)).as("%d pixels", width).isEqualTo(List.of());
                long height = (Long) Objects.requireNonNull(browser.run(
                        "return Math.ceil(document.querySelector('.figures').getBoundingClientRect().height)"));
                assertThat(height).as("%d pixels", width).isLessThanOrEqualTo(120);
            }
        } finally {
            browser.size(1440, 900);
        }
    }

    @Test
    void signInPageIsHeldToTheSame() throws Exception {
        try (TestBrowser stranger = new TestBrowser(console().port())) {
            Page page = new Page("sign-in", "cluster.xhtml", ".fingerprint");
            for (String theme : THEMES) {
                show(stranger, page);
                stranger.theme(theme);
                stranger.find("summary").click();
                check(stranger, page, theme);
            }
            assertThat(stranger.find(".where").getText()).isEqualTo("console-under-test");
            assertThat(stranger.find(".certificate-steps").getText()).contains("CoreLink test", "Chrome on Linux");
            assertThat(stranger.find(".fingerprint").getText()).matches("([0-9A-F]{2}:){31}[0-9A-F]{2}");
            stranger.size(375, 812);
            show(stranger, page);
            assertThat(stranger.run("return document.documentElement.scrollWidth"))
                    .isEqualTo(375L);
            stranger.picture(PICTURES.resolve("sign-in-narrow.png"));
        }
    }

    @Test
    void everyConditionThatLimitsWhatIsKnownIsReadableInBothThemes() throws Exception {
        browser.open("cluster.xhtml");
        for (String theme : THEMES) {
            browser.theme(theme);
            // Without their names, no update hides them again.
            browser.run("""
                for (const each of document.querySelectorAll('.limits li')) {
                  each.removeAttribute('data-limit');
                  each.className = 'holds';
                }
                """);
            assertThat(browser.texts(".limits .holds"))
                    .anyMatch(text -> text.contains("An error is disrupting cluster traffic"))
                    .anyMatch(text -> text.contains("Multicast traffic isn't reaching this node"));
            assertThat(axe.findings(browser)).as(theme).isEmpty();
            browser.picture(PICTURES.resolve("limits-" + theme + ".png"));
        }
        browser.theme("dark");
        assertThat(browser.find(".unauthenticated").getText()).contains("Cluster traffic is unencrypted");
    }
}
