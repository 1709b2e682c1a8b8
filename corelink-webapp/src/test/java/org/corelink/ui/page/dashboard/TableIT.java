package org.corelink.ui.page.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.offset;
import static org.corelink.testing.Eventually.eventually;

import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.corelink.server.ConsoleClient;
import org.corelink.server.SharedConsole;
import org.corelink.server.SharedUser;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** Search, order, columns and pages of the table of GPUs in a real Chromium, with 3 simulated nodes and this one. */
@NeedsBrowser
class TableIT extends SharedConsole {
    private static final Path PICTURES = Path.of("target", "screenshots");
    private static final String OWN = "console-under-test";

    private static final String GPUS = "?view=gpus";
    private static final String ROWS = "#part tbody tr:has(.node-link)";
    private final TestAccount account = SharedUser.account();
    private final TestBrowser browser = SharedUser.browser();

    @BeforeEach
    void openBrowser() throws Exception {
        console().nvidiaSmi().set("mode", "ok");
        console().nvidiaSmi().set("count", "2");
        console().nvidiaSmi().set("0.utilization.gpu", "11");
        console().nvidiaSmi().set("1.utilization.gpu", "88");
        browser.open(GPUS);
        browser.await("the own GPUs", () -> List.of("11%", "88%").equals(browser.run("""
            return [...document.querySelectorAll(arguments[0])]
              .filter((row) => row.querySelector('[data-cell=node]').textContent.trim() === arguments[1])
              .map((row) => row.querySelector('[data-cell=util]').textContent.trim());
            """, ROWS, OWN)));
        // A node that crashed in another test of the same console stays in the table for a minute.
        browser.await(
                "the own and the simulated nodes alone",
                () -> List.copyOf(new TreeSet<>(texts("node"))).equals(List.of(OWN, "sim-001", "sim-002", "sim-003")));
    }

    @AfterEach
    void nothingWentWrong() {
        assertThat(browser.complaints()).isEmpty();
    }

    private boolean shown(String node) {
        return texts("node").contains(node);
    }

    private List<String> texts(String column) {
        return browser.texts(ROWS + " [data-cell=" + column + "]");
    }

    /** All at once: of what is typed, a busy page also searches for the beginning. */
    private void paste(String query) {
        browser.run("""
            const box = document.getElementById('q');
            box.value = arguments[0];
            box.dispatchEvent(new Event('input', { bubbles: true }));
            """, query);
    }

    private void type(String query) {
        browser.find("#q").sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.DELETE);
        browser.find("#q").sendKeys(query);
    }

    private String count() {
        return browser.find("#count").getText();
    }

    @Test
    void typingASearchShowsItsRowsAndPutsItIntoTheAddress() {
        String all = count();
        type("node:" + OWN + " util>80");
        browser.await("one row", () -> texts("util").equals(List.of("88%")));
        assertThat(count()).startsWith("1 of ").isNotEqualTo(all);
        assertThat(browser.place()).isEqualTo("/?view=gpus&q=node%3A" + OWN + "+util%3E80");
        browser.open(browser.place().substring(1));
        eventually(() -> assertThat(texts("util")).containsExactly("88%"));
        assertThat(browser.find("#q").getDomProperty("value")).isEqualTo("node:" + OWN + " util>80");
    }

    @Test
    void wrongSearchIsExplainedBesideTheBoxAndTheLastRowsStay() {
        type(OWN);
        browser.await("own rows", () -> texts("node").equals(List.of(OWN, OWN)));
        paste("utl>80");
        browser.await("the message", () -> browser.find("#fault").getText().contains("Did you mean \"util\"?"));
        assertThat(texts("node")).containsExactly(OWN, OWN);
        assertThat(browser.find("#q").getDomAttribute("aria-invalid")).isEqualTo("true");
        type("util>80 " + OWN);
        browser.await("rows again", () -> texts("util").equals(List.of("88%")));
        assertThat(browser.find("#fault").isDisplayed()).isFalse();
    }

    @Test
    void emptyResultSaysWhyAndOffersToClear() {
        type("no-such-machine");
        browser.await("no row", () -> browser.is(".nothing"));
        assertThat(browser.find("#reading").getText()).contains("no-such-machine");
        browser.find(".nothing a").click();
        browser.await("all rows", () -> shown(OWN) && shown("sim-001"));
        assertThat(browser.find("#q").getDomProperty("value")).isEmpty();
    }

    @Test
    void severalColumnsSortWithShiftAndTheAddressCanBeShared() {
        browser.find("a[data-column=node]").click();
        browser.await("by name", () -> browser.is("th.c-node[aria-sort=ascending]"));
        browser.run("document.querySelector('a[data-column=util]')"
                + ".dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true, shiftKey: true }))");
        browser.await("then by utilisation", () -> browser.is("th.c-util[aria-sort=ascending]"));
        assertThat(browser.is("th.c-node[aria-sort=ascending]")).isTrue();
        assertThat(browser.place()).endsWith("?view=gpus&sort=node%2Cutil");
        eventually(() -> assertThat(texts("util")).startsWith("11%", "88%"));
        browser.run("history.back()");
        browser.await("by name alone", () -> !browser.is("th.c-util[aria-sort]") && browser.is("th.c-node[aria-sort]"));
    }

    @Test
    void filtersOfColumnsWriteTheSameLanguage() {
        browser.find("[data-action=filters]").click();
        browser.find("[data-filter=util]").sendKeys(">80", Keys.ENTER);
        browser.await("the search", () -> "util>80".equals(browser.find("#q").getDomProperty("value")));
        browser.find("[data-filter=node]").sendKeys(OWN, Keys.ENTER);
        browser.await("one row", () -> texts("util").equals(List.of("88%")));
        assertThat(browser.find("#q").getDomProperty("value")).isEqualTo("util>80 node:" + OWN);
        assertThat(browser.find("[data-filter=util]").getDomProperty("value")).isEqualTo(">80");
    }

    @Test
    void chosenColumnsAreInTheAddressAndRemembered() {
        assertThat(browser.is("th.c-cpu")).isFalse();
        browser.find(".columns > summary").click();
        browser.find("[name=cols][value=cpu]").click();
        browser.await("the column", () -> browser.is("th.c-cpu"));
        assertThat(browser.place()).contains("cols=node%2Cgpu").contains("cpu");
        browser.open(GPUS);
        browser.await("the column again", () -> browser.is("th.c-cpu"));
        browser.find(".columns > summary").click();
        browser.find("[data-action=usual-columns]").click();
        browser.await("no such column", () -> !browser.is("th.c-cpu"));
        browser.open(GPUS);
        assertThat(browser.is("th.c-cpu")).isFalse();
    }

    @Test
    void troubleComesFirstAndIsOneOfTheWordsOfTheSearch() {
        browser.await("the usual order", () -> !brokenComesFirst());
        browser.find(".switch").click();
        browser.await("trouble first", this::brokenComesFirst);
        assertThat(browser.place()).contains("trouble=first");
        type("trouble:broken");
        browser.await(
                "only those",
                () -> browser.is(ROWS)
                        && texts("model").stream().anyMatch(model -> model.startsWith("no GPU"))
                        && browser.all(ROWS + ":not(.bad, .warn, .old)").isEmpty());
    }

    /** Before every row that is well. On a slow node others may be suspect for a moment, or its own driver silent. */
    private boolean brokenComesFirst() {
        return Boolean.TRUE.equals(browser.run("""
            const rows = [...document.querySelectorAll(arguments[0])];
            const broken = rows.findIndex((row) => row.querySelector('[data-cell=model]').textContent.startsWith('no GPU'));
            const well = rows.findIndex((row) => !row.matches('.bad, .warn, .old'));
            return broken >= 0 && (well < 0 || broken < well);
            """, ROWS));
    }

    @Test
    void downloadsHoldExactlyWhatIsShown() throws Exception {
        browser.open("cluster.xhtml?q=" + OWN + "&sort=-util&cols=node,gpu,util,state");
        String csv = browser.find("#part a[href*='rows.csv']").getDomProperty("href");
        String json = browser.find("#part a[href*='rows.json']").getDomProperty("href");
        try (ConsoleClient client = new ConsoleClient(URI.create(browser.origin() + "/"))) {
            client.signIn(account.name(), account.password());
            eventually(() -> {
                HttpResponse<String> table = download(client, csv);
                assertThat(table.headers()
                                .firstValue("content-type")
                                .orElseThrow()
                                .split(";"))
                        .containsExactlyInAnyOrder("text/csv", "charset=UTF-8", "header=present");
                assertThat(table.body().lines()).hasSize(3).startsWith("id,node,state,gpu,util (%),time");
                assertThat(table.body().lines().toList().get(1))
                        .containsPattern("," + OWN + ",online,1,88,[-0-9]+T[0-9:]+Z$");
                assertThat(table.body().lines().toList().get(2))
                        .containsPattern("," + OWN + ",online,0,11,[-0-9]+T[0-9:]+Z$");
                assertThat(download(client, json).body()).contains("\"util\":88", "\"query\":\"" + OWN + "\"");
            });
            HttpResponse<String> wrong = client.get("api/v1/rows.csv?q=utl%3E80");
            assertThat(wrong.statusCode()).isEqualTo(400);
            assertThat(wrong.body()).contains("Did you mean");
        }
    }

    private static HttpResponse<String> download(ConsoleClient client, String address) throws Exception {
        URI file = URI.create(address);
        return client.get(file.getRawPath().substring(1) + "?" + file.getRawQuery());
    }

    @Test
    void clickOnAHeadIsNotLostWhenOtherRowsArrive() {
        // The table is asked for, the button is pressed, the table arrives, and only then the button is let go.
        browser.run("""
            window.renders = 0;
            document.addEventListener('corelink:rendered', () => window.renders++);
            const ask = window.fetch;
            window.fetch = async (...what) => {
              window.asked = true;
              const answer = await ask(...what);
              window.updatesSince = 0;
              return answer;
            };
            document.addEventListener('corelink:shown', () => window.updatesSince++);
            """);
        // While an earlier request is under way, the table is not asked for again.
        browser.await("a request", () -> Boolean.TRUE.equals(browser.run("""
            window.asked = false;
            corelinkRefresh();
            if (!window.asked) return false;
            window.renders = 0;
            window.updatesSince = NaN;
            window.pressed = document.querySelector('a[data-column=temp]');
            window.pressed.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }));
            return true;
            """)));
        browser.await(
                "the answer, and some updates",
                () -> Boolean.TRUE.equals(browser.run("return window.updatesSince > 3")));
        assertThat(browser.run("return window.renders")).isEqualTo(0L);
        assertThat(browser.run("return window.pressed.isConnected")).isEqualTo(true);
        browser.run("""
            window.pressed.dispatchEvent(new PointerEvent('pointerup', { bubbles: true }));
            window.pressed.click();
            """);
        browser.await("sorted", () -> browser.is("th.c-temp[aria-sort=ascending]"));
        assertThat(browser.place()).endsWith("?view=gpus&sort=temp");
    }

    @Test
    void clicksAmidstEndlessRefreshesAllCount() {
        browser.run("""
            addEventListener('click', (event) => { window.clicked = event.target.closest('a')?.dataset.column; }, true);
            window.endless = setInterval(() => corelinkRefresh(), 30);
            """);
        for (String column : List.of("temp", "mem", "util", "power")) {
            // New rows can move the heads between the measurement and the click.
            browser.await("a click on " + column, () -> {
                browser.click("a[data-column=" + column + "]");
                return column.equals(browser.run("return window.clicked"));
            });
            browser.await("sorted by " + column, () -> browser.is("th.c-" + column + "[aria-sort=ascending]"));
        }
        browser.run("clearInterval(window.endless)");
    }

    @Test
    void rowsThatCameBetweenTheRenderedTableAndTheFirstSnapshotAreAskedFor() throws Exception {
        browser.run("window.early = document.getElementById('part').cloneNode(true)");
        int rows = texts("node").size();
        console().nvidiaSmi().set("count", "3");
        browser.await("another row", () -> texts("node").size() == rows + 1);
        assertThat(browser.run("""
            document.getElementById('part').replaceWith(window.early);
            document.dispatchEvent(new CustomEvent('corelink:rendered'));
            return document.querySelectorAll(arguments[0]).length;
            """, ROWS)).isEqualTo((long) rows);
        browser.await("the row that the early table lacks", () -> texts("node").size() == rows + 1);
    }

    @Test
    void focusMarkAndScrollSurviveAGpuThatComes() throws Exception {
        browser.size(1300, 400);
        browser.open(GPUS + "&cols=node,gpu,model,util,mem,power,user,trouble,state,cpu,ram,pcie,clock");
        browser.run("""
            const row = [...document.querySelectorAll('%s')].find((each) => each.textContent.includes('sim-003'));
            row.querySelector('.node-link').focus();
            row.cells[2].click();
            document.querySelector('.ui-datatable-tablewrapper').scrollLeft = 150;
            row.scrollIntoView({ block: 'center' });
            """.formatted(ROWS));
        String facts = """
            const row = document.activeElement.closest('tr');
            return [row?.querySelector('time').dataset.row.split('/')[1], row?.className.includes('marked'),
                document.querySelector('.ui-datatable-tablewrapper').scrollLeft].join(' ');
            """;
        String top = "return document.activeElement.closest('tr').getBoundingClientRect().top";
        Object before = browser.run(facts);
        double topBefore = ((Number) browser.run(top)).doubleValue();
        assertThat(before.toString()).endsWith(" true 150");
        int rows = texts("node").size();
        console().nvidiaSmi().set("count", "3");
        browser.await("another row", () -> texts("node").size() == rows + 1);
        assertThat(browser.run(facts)).isEqualTo(before);
        // Rows end between pixels, and scrolling does not.
        assertThat(((Number) browser.run(top)).doubleValue()).isCloseTo(topBefore, offset(1.0));
    }

    /** Random orders of random rows, which also come and go. */
    @Test
    void newerRowsGetTheirOrderWithoutReplacingThoseThatStay() {
        assertThat(browser.runAsync("""
            const done = arguments[0];
            let seed = 7;
            const random = (below) => (seed = (seed * 48271) % 2147483647) % below;
            const keys = () => Array.from({ length: 20 }, (_, key) => [random(1000), key]).sort(([a], [b]) => a - b)
              .slice(random(20)).map(([, key]) => key);
            const table = (rows) => new DOMParser().parseFromString(`<div><table><tbody>${rows.map((key) =>
              `<tr><td><time data-row="${key}/"></time>${key}</td></tr>`).join('\\n')}</tbody></table></div>`, 'text/html').body.firstChild;
            const rowsOf = (part) => [...part.querySelectorAll('tr')];
            import(document.querySelector('script[src$="/table.js"]').src.replace('table.js', 'change.js')).then(({ change }) => {
              for (let i = 0; i < 200; i += 1) {
                const [before, after] = [keys(), keys()];
                const part = table(before);
                const own = new Map(rowsOf(part).map((row) => [row.textContent, row]));
                change(part, table(after));
                const isRight = rowsOf(part).every((row, place) => row.textContent === String(after[place])
                  && (own.get(row.textContent) ?? row) === row) && rowsOf(part).length === after.length;
                if (!isRight) throw new Error(`${before} to ${after}: ${rowsOf(part).map((row) => row.textContent)}`);
              }
            }).then(() => done('right'), (error) => done(error.message));
            """)).isEqualTo("right");
    }

    @Test
    void searchFollowsTheValues() throws Exception {
        browser.open("cluster.xhtml?q=" + OWN + "+util%3E80");
        browser.await("the row that matches", () -> texts("util").equals(List.of("88%")));
        console().nvidiaSmi().set("0.utilization.gpu", "95");
        browser.await(
                "a row that matches now",
                () -> texts("util").contains("95%") && texts("util").size() == 2);
    }

    @Test
    void everythingIsWithinReachOfTheKeyboard() {
        browser.find("body").sendKeys("/");
        assertThat(browser.run("return document.activeElement.id")).isEqualTo("q");
        browser.find("#q").sendKeys(OWN);
        browser.await("own rows", () -> texts("node").equals(List.of(OWN, OWN)));
        press(Keys.ARROW_DOWN);
        press(Keys.ARROW_DOWN);
        String key = "return document.activeElement.closest('tr').querySelector('time').dataset.row";
        assertThat(browser.run(key).toString()).endsWith("/1");
        press(Keys.ESCAPE);
        browser.await("all rows", () -> shown("sim-001"));
        assertThat(browser.find("#q").getDomProperty("value")).isEmpty();
        assertThat(browser.run(key).toString()).endsWith("/1");
        assertThat(browser.run("return document.activeElement.getAttribute('href')")
                        .toString())
                .startsWith("nodes/");
    }

    /** Whatever has the focus at this moment. */
    private void press(Keys key) {
        new Actions(browser.driver()).sendKeys(key).perform();
    }

    @Test
    void pagesAreLinksAndTheLastIsTheLast() {
        browser.open("cluster.xhtml?size=25&page=99");
        eventually(() -> {
            int rows = browser.all("#part .gpus tbody tr").size();
            int gpus = Integer.parseInt(count().replaceAll("(.* of )?(\\d+) GPUs", "$2"));
            assertThat(gpus).as("without nodes that have no GPU").isBetween(1, rows);
            assertThat(browser.find(".pager .current").getText()).isEqualTo("1");
            assertThat(browser.find(".range").getText()).isEqualTo("1–" + rows);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"dark", "light"})
    void picturesAreTaken(String theme) throws Exception {
        browser.run("localStorage.setItem('corelink.theme', arguments[0])", theme);
        browser.open(GPUS);
        browser.picture(PICTURES.resolve("table-" + theme + ".png"));
        browser.find("[data-action=filters]").click();
        type("utl>80");
        browser.await("the message", () -> browser.find("#fault").isDisplayed());
        browser.find(".help > summary").click();
        browser.picture(PICTURES.resolve("table-search-" + theme + ".png"));
        browser.find(".help > summary").click();
        browser.find("[data-action=filters]").click();
        browser.open("cluster.xhtml?q=no-such");
        browser.find(".columns > summary").click();
        browser.picture(PICTURES.resolve("table-empty-" + theme + ".png"));
        browser.size(375, 800);
        browser.open(GPUS);
        browser.run("scrollTo(0, document.querySelector('#table').offsetTop - 10)");
        browser.picture(PICTURES.resolve("table-narrow-" + theme + ".png"));
        assertThat(IntStream.of(((Long) browser.run("return document.documentElement.scrollWidth")).intValue()))
                .as("width")
                .allMatch(width -> width <= 375);
    }
}
