package org.corelink.ui.page.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.corelink.server.Keyboard;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestKeys;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.ElementClickInterceptedException;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/**
 * Usual tasks and searches on the start page, in a real Chromium beside 20 simulated nodes. Each takes a search or a few clicks on
 * visible elements.
 */
@NeedsBrowser
class StartPageIT {
    private static final int NODES = 20;

    @TempDir
    static Path folder;

    private static TestAccount account;
    private static TestingConsole console;
    private static TestBrowser browser;

    @BeforeAll
    static void start() throws Exception {
        account = MadeUpAccounts.add("corelink-first");
        console = TestingConsole.builder(folder)
                .set(Map.of(
                        "CORELINK_SIMULATE", Integer.toString(NODES),
                        "CORELINK_GOSSIP_MODE", "sealed",
                        "CORELINK_GOSSIP_KEYS", TestKeys.in(folder, 1).toString()))
                .start();
        int port = console.port();
        browser = new TestBrowser(port);
        browser.signIn("", account);
        browser.await("all nodes", () -> browser.texts("[data-figure=online]").equals(List.of("21 / 21")));
    }

    @AfterAll
    static void end() throws Exception {
        try (var _ = account;
                var _ = console;
                var _ = browser) {
            // Each is closed whether or not the others could be.
        }
    }

    @BeforeEach
    void openStartPage() {
        browser.run("localStorage.clear()");
        browser.open("");
        browser.await("a live page", () -> browser.is("#connection[data-state=live]"));
    }

    @AfterEach
    void nothingWentWrong() {
        assertThat(browser.complaints()).isEmpty();
    }

    /** A click on what a person reads. */
    private static void click(String selector, String text) {
        browser.await(
                text,
                () -> browser.all(selector).stream()
                        .filter(each -> each.getText().contains(text))
                        .findFirst()
                        .filter(StartPageIT::isClicked)
                        .isPresent());
    }

    /** False if the element was replaced or has moved at this moment. */
    private static boolean isClicked(WebElement element) {
        try {
            element.click();
            return true;
        } catch (ElementClickInterceptedException e) {
            return false;
        }
    }

    private static List<String> names() {
        return browser.texts(".nodes > tbody > tr > .c-node [data-cell=node]");
    }

    @Test
    void nodeWithAProblemAndItsCauseAreOnTheFirstLine() {
        // On a busy host, other problems may come first for a moment.
        eventually(() -> {
            browser.open("");
            assertThat(browser.texts(".nodes > tbody > tr:first-child [data-cell=trouble]"))
                    .containsExactly("GPU driver not responding");
        });
        assertThat(browser.find(".nodes > tbody > tr:first-child").isDisplayed())
                .isTrue();
        click(".filters a", "Needs attention");
        browser.await("only those", () -> !names().isEmpty() && names().size() < NODES);
        // As the server lists them: on the open page, a problem may have ended since.
        assertThat(browser.run("""
            return fetch(location).then(answer => answer.text()).then(text =>
              [...new DOMParser().parseFromString(text, 'text/html').querySelectorAll('.nodes [data-cell=trouble]')]
                .map(cell => cell.textContent));
            """))
                .asInstanceOf(InstanceOfAssertFactories.LIST)
                .isNotEmpty()
                .doesNotContain("");
    }

    @Test
    void alertColumnIsOnlyShownWithAnAlert() {
        eventually(() -> assertThat(browser.find(".nodes > thead .c-trouble").isDisplayed())
                .isTrue());
        eventually(() -> {
            browser.open("?view=nodes&q=sim-001");
            assertThat(browser.texts(".nodes > tbody > tr > .c-trouble span")).containsExactly("");
            assertThat(browser.find(".nodes > thead .c-trouble").isDisplayed()).isFalse();
        });
    }

    @Test
    void userOfAGpuIsFoundByOpeningItsNode() {
        click(".nodes > tbody > tr", "sim-007");
        browser.await("its GPUs", () -> browser.all(".opened tbody tr").size() == 8);
        assertThat(browser.texts(".opened tbody tr:nth-child(4) .node-link")).containsExactly("GPU 3");
        assertThat(browser.find(".opened thead").getText()).contains("Utilization", "User", "Job", "Time");
        assertThat(browser.texts(".opened tbody tr:nth-child(4) [data-cell=user]"))
                .allMatch(user -> List.of("anna", "ben", "chen", "deniz", "emma", "farid", "grace", "free")
                        .contains(user));
    }

    /** Half of the GPUs of sim-004 are always free. */
    @Test
    void freeTileLeadsToItsReserveButton() {
        browser.open("?view=nodes&q=sim-004");
        browser.click(".tiles .free[data-gpu='1']");
        browser.await("the button", () -> browser.is(".opened .reserve[data-gpu='1']:focus"));
        new Keyboard(browser).press(Keys.ENTER);
        assertThat(browser.all("#reserve [name=gpu]")).hasSize(8);
        assertThat(browser.texts("#reserve label:has(:checked)")).containsExactly("GPU 1 free");
    }

    @Test
    void rowOutOfSightIsCurrentButNotLaidOut() {
        // A pressed button keeps the rows in place.
        browser.run("""
            document.querySelector('.nodes').style.marginTop = '400vh';
            document.getElementById('table').dispatchEvent(new PointerEvent('pointerdown'));
            window.tiles = document.querySelector('.nodes > tbody > tr:last-child .tiles');
            """);
        browser.await(
                "no layout",
                () -> Boolean.FALSE.equals(
                        browser.run("return tiles.firstChild.checkVisibility({ contentVisibilityAuto: true })")));
        Object before = browser.run("return tiles.textContent");
        browser.await("newer values", () -> !Objects.equals(before, browser.run("return tiles.textContent")));
    }

    private static void awaitUpdates(int count) {
        browser.await(
                count + " updates",
                () -> browser.run("return updates") instanceof Number seen && seen.intValue() >= count);
    }

    /** Sorted by a live value, everything stays where the person looks. */
    @Test
    void nothingMovesByItself() {
        browser.open("?view=gpus&sort=-util&size=250");
        browser.await("a live page", () -> browser.is("#connection[data-state=live]"));
        browser.size(1440, 900);
        browser.run("document.querySelector('.ui-datatable-tablewrapper').scrollTop = 400; scrollTo(0, 60)");
        new Actions(browser.driver())
                .moveToElement(browser.find("#part tbody tr:nth-child(16)"))
                .perform();
        browser.run("""
            const facts = () => {
              const row = document.querySelector('#part tbody tr:hover');
              return JSON.stringify([scrollY, document.querySelector('.ui-datatable-tablewrapper').scrollTop,
                row.querySelector('time').dataset.row, Math.round(row.getBoundingClientRect().top),
                [...document.querySelectorAll('#part th')].map((head) => head.getBoundingClientRect().width)]);
            };
            const before = facts();
            window.updates = 0;
            window.moves = [];
            document.addEventListener('corelink:shown', () => {
              updates += 1;
              if (window.moves && facts() !== before) moves.push(facts());
            });
            """);
        List<String> values = browser.texts("#part [data-cell=util]");
        awaitUpdates(2);
        // As the page does every few seconds.
        browser.run("corelinkRefresh()");
        awaitUpdates(6);
        assertThat(browser.run("const found = moves; delete window.moves; return found"))
                .isEqualTo(List.of());
        assertThat(browser.texts("#part [data-cell=util]")).as("live values").isNotEqualTo(values);
        // The next update may change the values again.
        browser.run("""
            document.addEventListener('corelink:rendered', () => {
              const percents = [...document.querySelectorAll('#part [data-cell=util]')].map(({ textContent }) => parseInt(textContent));
              window.isSorted = percents.slice(0, 5).every((percent, i) => percent >= percents[i + 1]);
            });
            """);
        browser.click("#search");
        browser.await(
                "the newest order, once nobody points at a row",
                () -> Boolean.TRUE.equals(browser.run("return window.isSorted")));
    }

    private static void search(String words, String reading) {
        browser.find("#q").sendKeys(words);
        browser.await("the reading", () -> browser.texts("#reading span").equals(List.of(reading)));
    }

    @Test
    void twoFreeGpusWith40GigabytesOnOneNode() {
        search("two free GPUs with 40 GB on one node", "2 or more free on a node, Memory ≥ 40 GB");
        // A GPU may be taken before the search is repeated.
        eventually(() -> assertThat(browser.texts(".nodes [data-cell=free]"))
                .isNotEmpty()
                .allSatisfy(free ->
                        assertThat(Integer.parseInt(free.replace(" free", ""))).isGreaterThanOrEqualTo(2)));
        assertThat(browser.texts(".nodes [data-cell=model]")).noneMatch(model -> model.contains("4090"));
        browser.await("an offer", () -> browser.texts(".nodes .reserve").contains("Reserve 2 here"));
        Keyboard keyboard = new Keyboard(browser);
        keyboard.press(Keys.ARROW_DOWN);
        keyboard.tabTo("Reserve 2 here");
        keyboard.press(Keys.ENTER);
        assertThat(browser.run("return document.activeElement.name"))
                .as("the only field to fill in")
                .isEqualTo("until");
        keyboard.press(Keys.ESCAPE);
        assertThat(keyboard.focused()).isEqualTo("Reserve 2 here");
    }

    private static void setZone(String zone) {
        browser.run("document.cookie = 'corelink-zone=" + zone + "; Path=/; Secure'");
    }

    /** Others have planned the night on two of the nodes. */
    @Test
    void twoGpusForTonight() throws IOException {
        Keyboard keyboard = new Keyboard(browser);
        keyboard.press("/", "two free -sim-004 -sim-020 -console");
        browser.await(
                "the whole search",
                () -> browser.texts("#reading span").toString().contains("not node console"));
        keyboard.press(Keys.ARROW_DOWN);
        keyboard.tabTo("Reserve 2 here");
        keyboard.press(Keys.ENTER);
        String node = browser.texts("#reserve h2 span").getFirst();
        // In this time zone it's about noon. From 7:50 to 8:00, the reservation would be too short.
        Object ownZone = browser.run("return Intl.DateTimeFormat().resolvedOptions().timeZone");
        setZone("Etc/GMT%+d".formatted(LocalTime.now(ZoneOffset.UTC).getHour() - 12));
        click("#reserve .chips button", "overnight until 8:00");
        eventually(() -> assertThat(browser.texts("#reserve output").getFirst()).matches("Until .*8:00, (19|20) h.*"));
        setZone(String.valueOf(ownZone));
        browser.find("#reserve [name=until]").clear();
        browser.find("#reserve [name=until]").sendKeys("tomorrow 20:00-8:00");
        eventually(() -> assertThat(browser.texts("#reserve output").getFirst()).endsWith("8:00, 12 h"));
        keyboard.press(Keys.ENTER);
        browser.await("the answer", () -> !browser.is("#reserve[open]"));
        assertThat(browser.find("#reserved [role=status]").getText()).contains(" on " + node, " until ", "08:00");
        assertThat(browser.find("#reserved").getText())
                .as("a simulated node's commands")
                .doesNotContain("ssh", "Copy");
        browser.picture(Path.of("target", "screenshots", "reserved.png"));
        browser.open("nodes/" + node);
        eventually(() -> assertThat(browser.texts("#reservations li"))
                .anyMatch(line -> line.matches("(?s)GPUs \\d, \\d .*" + account.name() + ".*20:00.*08:00.*")));
    }

    @Test
    void peopleWhoWaitAreFound() {
        search("waiting", "jobs queued on the node");
        eventually(() -> assertThat(browser.texts(".nodes [data-cell=node]"))
                .containsExactlyInAnyOrder("sim-002", "sim-010", "sim-018"));
        assertThat(browser.texts(".nodes [data-cell=queued]")).containsOnly("2 queued");
        browser.open("nodes/sim-002");
        eventually(() -> assertThat(browser.texts("#queue p")).contains("2 in the queue (corelink run): deniz, grace"));
    }

    @Test
    void questionAboutLastNightLeadsToTheIncidents() {
        browser.find("#q").sendKeys("sim-001 last night");
        browser.await("the link", () -> browser.is(".nothing a[href*='text=sim-001+last+night']"));
        assertThat(browser.is(".nothing [data-action=bell]")).isFalse();
        click(".nothing a", "Search alert history");
        browser.await("the incident", () -> browser.texts(".incidents .name").equals(List.of("sim-001 GPU 3")));
    }

    @Test
    void messageWhenSomeH100AreFree() {
        search("16 h100 free", "H100, 16 or more free on a node (more than any node has)");
        browser.await("no result", () -> browser.is(".nothing [data-action=bell]"));
        browser.find(".nothing [data-action=bell]").click();
        browser.await("it waits", () -> browser.is(".bell[aria-pressed=true]"));
        browser.find(".bell").click();
        browser.await("it does not wait any more", () -> browser.is(".bell[aria-pressed=false]"));
        browser.find("#q").clear();
        search("free", "free");
        browser.await("a result", () -> browser.is(".nodes .free"));
        browser.find(".bell").click();
        browser.await(
                "it says so at once", () -> browser.find("#fault").getText().contains("already has a match"));
    }

    @Test
    void bellFollowsTheSearchAndWatchesAreListed() {
        // The bell is clicked before the result of the search arrives.
        browser.run("""
            const box = document.getElementById('q');
            box.value = '17 h100  free';
            box.dispatchEvent(new Event('input', { bubbles: true }));
            document.querySelector('.bell').click();
            """);
        browser.await("the watch", () -> browser.texts("#watches a").equals(List.of("17 h100 free")));
        assertThat(browser.is(".bell[aria-pressed=true]")).isTrue();
        browser.find("#q").clear();
        search("h200", "H200");
        browser.await("a dark bell", () -> browser.is(".bell[aria-pressed=false]"));
        browser.find("#q").sendKeys(Keys.ESCAPE);
        browser.await("no search", () -> !browser.place().contains("q="));
        browser.find(".bell").click();
        browser.await("the hint", () -> browser.find("#fault").getText().contains("Type a search first"));
        browser.open("jobs");
        assertThat(browser.texts("#watches a")).containsExactly("17 h100 free");
        browser.leave(() -> browser.find("#watches button").click());
        assertThat(browser.is("#watches li")).isFalse();
    }

    @Test
    void jobsTabIsLiveAndSearchable() {
        browser.open("jobs");
        browser.await("jobs", () -> browser.is("#connection[data-state=live]") && browser.is(".job-running"));
        browser.find("#q").sendKeys("node:sim-002 running");
        browser.await(
                "the jobs of that node",
                () -> browser.is("td.j-node a")
                        && browser.run("return [...document.querySelectorAll('td.j-node a')]"
                                        + ".every((link) => link.title.includes('sim-002'))")
                                .equals(true));
        browser.run("document.querySelector('[data-live]').textContent = 'outdated'");
        browser.await("a pushed value", () -> !browser.texts("[data-live]").contains("outdated"));
        // Simulated jobs come and go, so the name is read and clicked in one step.
        List<Object> clicked = new ArrayList<>();
        browser.leave(() -> clicked.add(browser.run(
                "const link = document.querySelector('.job-link'); link.click(); return link.textContent.trim()")));
        assertThat(browser.texts("h1")).isEqualTo(clicked);
    }

    @Test
    void linkToExactlyThisView() {
        search("h200", "H200");
        browser.await("the search in the address", () -> browser.place().contains("q=h200"));
        new Keyboard(browser).press(Keys.ARROW_DOWN, Keys.SPACE);
        browser.await("its GPUs", () -> browser.all(".opened tbody tr").size() == 8);
        browser.run("navigator.clipboard.writeText = (text) => { window.copied = text; return Promise.resolve(); }");
        browser.find("#part .node-link").sendKeys("c");
        browser.await("the answer", () -> browser.texts("#copied").equals(List.of("Link copied")));
        URI link =
                URI.create(Objects.requireNonNull(browser.run("return copied")).toString());
        assertThat(link.getHost()).isNotEqualTo("localhost");
        String open = browser.texts(".nodes tr.open [data-cell=node]").getFirst();
        browser.open("about.xhtml");
        browser.open("?" + link.getRawQuery());
        assertThat(browser.texts(".nodes tr.open [data-cell=node]")).containsExactly(open);
        assertThat(browser.find("#q").getDomProperty("value")).isEqualTo("h200");
    }

    @Test
    void misspeltWordIsCorrected() {
        browser.find("#q").sendKeys("fre h200x");
        browser.await(
                "a correction",
                () -> browser.texts(".nothing li").stream().anyMatch(text -> text.matches("free h200 \\d+ GPUs?")));
        browser.find("#q").sendKeys(Keys.ESCAPE);
        browser.await("all nodes", () -> browser.all(".nodes .tiles").size() == NODES + 1);
        browser.open("cluster.xhtml?view=map&q=h200x");
        assertThat(browser.texts(".nothing li")).as("a correction on the map").isNotEmpty();
        assertThat(browser.find("#map").isDisplayed()).as("an empty map").isFalse();
    }
}
