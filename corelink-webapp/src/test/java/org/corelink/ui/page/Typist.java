package org.corelink.ui.page;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestingConsole;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** An administrator who types into the pages of a console while its answers arrive. */
final class Typist implements AutoCloseable {
    static final int FAST = 0;
    static final int SLOW = 400;

    private static final String PASSWORD = MadeUpAccounts.PASSWORD;

    /**
     * Runs before the scripts of a page. They ask five times as often; a test can change the text of answers, ask for new ones, and cut
     * the connection.
     */
    private static final String HARNESS = """
        {
          const [ask, wait] = [window.fetch, window.setTimeout];
          const streams = new Set();
          const end = (stream) => {
            streams.delete(stream);
            stream.close();
            stream.dispatchEvent(new Event('error'));
          };
          window.asked = 0;
          window.answered = 0;
          window.shown = 0;
          window.isCut = false;
          window.changeAnswer = (text) => text;
          window.setTimeout = (action, delay, ...more) => wait(action, delay / 5, ...more);
          window.fetch = async (...what) => {
            if (window.isCut) throw new TypeError('the connection is cut');
            window.asked += 1;
            try {
              const answer = await ask(...what);
              const text = answer.text.bind(answer);
              answer.text = async () => window.changeAnswer(await text());
              return answer;
            } finally {
              wait(() => { window.answered += 1; }, 50); // shown by then
            }
          };
          for (const kind of ['WebSocket', 'EventSource']) {
            window[kind] = class extends window[kind] {
              constructor(...what) {
                super(...what);
                streams.add(this);
                if (window.isCut) wait(end, 0, this);
              }
            };
          }
          window.cut = () => {
            window.isCut = streams.size > 0;
            streams.forEach(end);
            return window.isCut;
          };
          window.renew = () => {
            window.corelinkRefresh?.();
            document.querySelector('#jobs form.search')?.dispatchEvent(new Event('submit', { cancelable: true }));
            for (const stream of streams) stream.dispatchEvent(new MessageEvent('events', { data: '{"revision":-1}' }));
          };
          // The next answers have a remark at the beginning of what they show, or not any more.
          window.remark = (isWanted) => {
            const start = /<[^>]+( id="(part|log)"| data-fresh="true")[^>]*>/;
            const text = '<div id="added">A remark of<br/>two lines</div>';
            window.changeAnswer = (answer) => (isWanted ? answer.replace(start, (before) => before + text) : answer);
            window.renew();
          };
          for (const kind of ['shown', 'fresh', 'rendered']) document.addEventListener(`corelink:${kind}`, () => { window.shown += 1; });
          // A form that leads to another page has no answer on this one.
          window.isLeaving = false;
          addEventListener('submit', (event) => window.isLeaving || event.preventDefault());
        }
        """;

    private final TestingConsole server;
    private final TestBrowser browser;
    private final String harness;

    /** Signs in at a console with three simulated nodes beside it. */
    Typist(Path folder) throws IOException, InterruptedException {
        server = TestingConsole.builder(folder).simulatedNodes(3).inProcess().start();
        browser = new TestBrowser(server.port());
        browser.signIn("about.xhtml", new TestAccount("admin", PASSWORD));
        browser.await("all nodes", () -> "4".equals(String.valueOf(browser.runAsync("""
            fetch('/api/v1/cluster').then((answer) => answer.json()).then(({ nodes }) => arguments[0](nodes.length))\
            """))));
        harness = browser.driver()
                .executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", HARNESS))
                .get("identifier")
                .toString();
    }

    TestBrowser browser() {
        return browser;
    }

    /** All pages with fields, and that of the node that serves them, which has forms of its own. */
    static List<PagesIT.Page> pages() {
        List<PagesIT.Page> pages = new ArrayList<>(PagesIT.PAGES);
        pages.removeIf(page -> page.name().startsWith("kiosk"));
        pages.add(
                new PagesIT.Page("own-node", "machine.xhtml?id={console-under-test}", "#connection[data-state=live]"));
        return pages;
    }

    /** Opens a page, and all parts of it that can be opened. */
    void open(PagesIT.Page page) {
        delay(FAST);
        browser.confirmPassword(PASSWORD);
        browser.open(browser.withIds(page.path()));
        browser.await(page + " to be complete", () -> browser.is(page.ready()));
        browser.run("""
            for (const details of document.querySelectorAll('main details:not(.popover)')) details.open = true;
            document.querySelector('[data-action=filters][aria-pressed=false]')?.click();
            """);
    }

    /** Opens a page that is live. */
    void open(String path) {
        delay(FAST);
        browser.confirmPassword(PASSWORD);
        browser.open(path);
        browser.await("a live page", () -> browser.is("#connection[data-state=live]"));
        browser.all("#rule-settings > summary").forEach(summary -> summary.click());
    }

    /** All answers take so many milliseconds more from now on. */
    void delay(int millis) {
        browser.driver()
                .executeCdpCommand(
                        "Network.emulateNetworkConditions",
                        Map.of("offline", false, "latency", millis, "downloadThroughput", -1, "uploadThroughput", -1));
    }

    /** Clicks on an element as a person does, until it has the focus. */
    void click(String script, Object... arguments) {
        browser.await("a click on " + script, () -> {
            // What lies on top of a page may cover an element at its end.
            browser.run(script + ".scrollIntoView({ block: 'center' })", arguments);
            ((WebElement) Objects.requireNonNull(browser.run("return " + script, arguments))).click();
            return Boolean.TRUE.equals(browser.run("return document.activeElement === " + script, arguments));
        });
    }

    /** Types wherever the focus is. */
    void type(int pause, CharSequence... keys) {
        Actions actions = new Actions(browser.driver(), Duration.ofMillis(20));
        for (CharSequence key : keys) {
            actions.sendKeys(key).pause(Duration.ofMillis(pause));
        }
        actions.perform();
    }

    void press(Keys held, CharSequence key) {
        new Actions(browser.driver()).keyDown(held).sendKeys(key).keyUp(held).perform();
    }

    /**
     * Points at the last line in sight while a remark appears above it, and disappears. Returns by how many pixels the line has moved.
     * Tables change only when nobody points at them.
     */
    long movedByARemark() {
        browser.run("""
            const isInSight = (line) => {
              const { height, bottom } = line.getBoundingClientRect();
              return line.checkVisibility() && height > 0 && bottom < innerHeight;
            };
            const live = document.querySelector('#part, #log, [data-fresh]');
            window.pointed = [...live.querySelectorAll('td, li, p, h2, label, canvas')].filter(isInSight).at(-1);
            """);
        String top = "return Math.round(pointed.getBoundingClientRect().top)";
        new Actions(browser.driver())
                .moveToElement((WebElement) Objects.requireNonNull(browser.run("return pointed")))
                .perform();
        long before = (long) Objects.requireNonNull(browser.run(top));
        long moved = 0;
        for (boolean isWanted : List.of(true, false)) {
            Object answered = browser.run("remark(arguments[0]); return answered + shown", isWanted);
            browser.await(
                    "a remark: " + isWanted,
                    () -> browser.is("#added") == isWanted || is("answered + shown > arguments[0] + 4", answered));
            moved = Math.max(moved, Math.abs((long) Objects.requireNonNull(browser.run(top)) - before));
        }
        return moved;
    }

    /** Waits until all questions are answered that the page has asked until now. */
    void awaitAnswers() {
        Object asked = browser.run("return asked");
        browser.await("the answers", () -> is("answered >= arguments[0]", asked));
    }

    boolean is(String condition, Object... arguments) {
        return Boolean.TRUE.equals(browser.run("return " + condition, arguments));
    }

    Object valueOf(String selector) {
        return browser.find(selector).getDomProperty("value");
    }

    @Override
    public void close() {
        try (server;
                browser) {
            browser.driver()
                    .executeCdpCommand("Page.removeScriptToEvaluateOnNewDocument", Map.of("identifier", harness));
        }
    }
}
