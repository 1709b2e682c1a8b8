package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.ui.page.Typist.FAST;
import static org.corelink.ui.page.Typist.SLOW;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.corelink.server.TestBrowser;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** Answers of the server take no letter, focus or selection from a person who types. {@link TypingMatrixIT} tries all fields. */
@NeedsBrowser
class TypingIT {
    private static final String NEW_RULE = "#new-rule [name=search]";

    @TempDir
    static Path folder;

    private static Typist typist;
    private static TestBrowser browser;

    @BeforeAll
    static void start() throws Exception {
        typist = new Typist(folder);
        browser = typist.browser();
    }

    @AfterAll
    static void end() {
        typist.close();
    }

    @BeforeEach
    void forget() {
        browser.forget();
    }

    private static void click(String selector) {
        typist.click("document.querySelector(arguments[0])", selector);
    }

    /** The answer to the first rule arrives while somebody types the second one. */
    @Test
    void textAfterARuleIsSentBeginsANewOne() {
        typist.open("notifications");
        typist.delay(SLOW);
        write(NEW_RULE, "mem>1000", Keys.ENTER, "mem>3000", Keys.ENTER);
        requireNewText();
        browser.await("both rules", () -> browser.texts(".rules .own").size() == 2);
        write(NEW_RULE, "mem>2000");
        browser.click("#new-rule button");
        browser.click(NEW_RULE);
        requireNewText();
        write(NEW_RULE, "no-such-word", Keys.ARROW_LEFT, Keys.ENTER);
        browser.await("the refusal", () -> browser.is(NEW_RULE + "[aria-invalid=true]"));
        browser.await(
                "the cursor where it was",
                () -> Objects.equals(11L, browser.run("return document.activeElement.selectionEnd")));
        write(".wait [name=duration]", "3 min");
        click(NEW_RULE);
        typist.press(Keys.CONTROL, "a");
        requireNewText();
        assertThat(typist.valueOf(".wait [name=duration]")).isEqualTo("3 min");
    }

    private static void write(String field, CharSequence... keys) {
        click(field);
        typist.press(Keys.CONTROL, "a");
        typist.type(0, keys);
    }

    private static void requireNewText() {
        typist.type(SLOW / 4, "t", "e", "m", "p");
        typist.awaitAnswers();
        assertThat(browser.run("return [document.activeElement.name, document.activeElement.value].join(' ')"))
                .isEqualTo("search temp");
    }

    /** A session that began anew does not accept the forms of a page from before. */
    @Test
    void textThatIsRefusedStaysBesideTheReason() {
        typist.open("notifications");
        write(NEW_RULE, "mem>4000");
        browser.run("""
            const { form } = document.activeElement;
            form.elements.token.value = 'old';
            form.requestSubmit();
            """);
        browser.await("the reason", () -> browser.is(".response [role=alert]"));
        assertThat(browser.texts(".response [role=alert]").getFirst()).contains("reload its page");
        assertThat(typist.valueOf(NEW_RULE)).isEqualTo("mem>4000");
    }

    @Test
    void filtersOfTwoColumnsAreTypedInARow() {
        typist.open("?view=gpus");
        browser.find("[data-action=filters]").click();
        for (int delay : List.of(FAST, SLOW)) {
            typist.delay(delay);
            write("[data-filter=node]", "sim", Keys.ENTER, Keys.TAB);
            click("[data-filter=util]");
            typist.type(delay / 4, ">", "=", "0", Keys.ENTER);
            browser.await("both", () -> "node:sim util>=0".equals(typist.valueOf("#q")));
            assertThat(typist.valueOf("[data-filter=util]")).isEqualTo(">=0");
            write("#q", Keys.DELETE, Keys.ENTER);
            browser.await("no filter", () -> "".equals(typist.valueOf("[data-filter=util]")));
        }
    }

    @Test
    void clearedSearchStaysEmpty() {
        typist.open("?view=nodes");
        for (int delay : List.of(FAST, SLOW)) {
            typist.delay(delay);
            Object before = browser.run("return asked");
            write("#q", "sim-001");
            browser.await("the question", () -> typist.is("asked > arguments[0]", before));
            write("#q", Keys.DELETE, Keys.TAB);
            typist.awaitAnswers();
            browser.await("all nodes", () -> browser.all(".node-header").size() == 4);
            assertThat(typist.valueOf("#q")).isEqualTo("");
            assertThat(browser.place()).doesNotContain("sim-001");
        }
    }

    /** Whoever searches, and sorts before the answer, wants both. */
    @Test
    void clickOnALinkFollowsTheSearchBeforeIt() {
        typist.open("?view=gpus");
        typist.delay(SLOW);
        click("#q");
        typist.type(0, "sim-001");
        browser.click("a[data-column=temp]");
        browser.await("both", () -> browser.place().equals("/?view=gpus&q=sim-001&sort=temp"));
        assertThat(typist.valueOf("#q")).isEqualTo("sim-001");
        typist.type(0, "/", "x");
        browser.click(".views [data-view=nodes]");
        browser.await("the search in another view", () -> browser.is(".of-nodes") && "x".equals(typist.valueOf("#q")));
    }

    /** Input methods compose several keys to a character, and use the arrows, Enter and Escape for their own choices. */
    @Test
    void answersAndKeysLeaveACompositionAlone() {
        typist.open("?view=nodes");
        click("#q");
        browser.run("""
            window.ends = 0;
            addEventListener('compositionend', () => { window.ends += 1; });
            """);
        compose("に");
        compose("にほ");
        for (String key : List.of("ArrowDown", "Enter")) {
            browser.driver()
                    .executeCdpCommand(
                            "Input.dispatchKeyEvent",
                            Map.of("type", "rawKeyDown", "key", key, "windowsVirtualKeyCode", 229));
        }
        Object before = browser.run("renew(); return shown");
        browser.await("an answer", () -> typist.is("shown > arguments[0] + 1", before));
        typist.awaitAnswers();
        assertThat(browser.run("return [document.activeElement.id, document.activeElement.value, ends].join(' ')"))
                .isEqualTo("q にほ 0");
        browser.driver().executeCdpCommand("Input.insertText", Map.of("text", "日本"));
        assertThat(browser.run("return [document.activeElement.value, ends].join(' ')"))
                .isEqualTo("日本 1");
    }

    private static void compose(String text) {
        browser.driver()
                .executeCdpCommand(
                        "Input.imeSetComposition",
                        Map.of("text", text, "selectionStart", text.length(), "selectionEnd", text.length()));
    }

    @Test
    void openListKeepsItsHighlightedEntry() {
        typist.open("notifications");
        browser.find("#new-channel select").click();
        typist.type(0, Keys.ARROW_DOWN);
        Object before = browser.run("return shown");
        browser.await("answers", () -> typist.is("shown > arguments[0] + 1", before));
        assertThat(typist.is("document.querySelector('#new-channel select').matches(':open')"))
                .isTrue();
        typist.type(0, Keys.ARROW_DOWN, Keys.ENTER);
        assertThat(browser.run("return document.querySelector('#new-channel select').selectedIndex"))
                .isEqualTo(2L);
    }

    @Test
    void selectedTextStaysWhileValuesChange() {
        typist.open("?view=gpus&q=sim-001");
        browser.run("getSelection().selectAllChildren(document.querySelector('#part tbody tr [data-cell=util]'))");
        Object before = browser.run("return getSelection().toString()");
        browser.await("another value", () -> !Objects.equals(before, browser.run("return getSelection().toString()")));
        assertThat(browser.run("return getSelection().toString()").toString()).endsWith("%");
    }

    /** A session ends, or the server restarts, while somebody types: the text is there again. */
    @Test
    void textOutlivesAPageThatLoadsAgain() {
        typist.open("notifications");
        click(NEW_RULE);
        browser.run("window.isOld = true; changeAnswer = () => 'another page'");
        typist.type(50, "t", "e", "m", "p");
        browser.await("the new page", () -> browser.run("return window.isOld") == null);
        browser.await("the text", () -> "temp".equals(typist.valueOf(NEW_RULE)));
        assertThat(browser.run("return document.activeElement.name")).isEqualTo("search");
    }

    @ParameterizedTest
    @CsvSource({"alerts?view=history, '.alerts-head [name=text]'", "docs/cluster.html, [name=q]"})
    void textAfterASearchIsOnThePageThatItLeadsTo(String path, String field) {
        typist.delay(FAST);
        browser.open(path);
        browser.run("isLeaving = true; window.isOld = true");
        typist.delay(2_000); // until the page is left
        write(field, "x", Keys.ENTER, "t", "e", "m", "p");
        typist.delay(FAST);
        browser.await("the new page", () -> browser.run("return window.isOld") == null);
        browser.await("the text", () -> !"x".equals(typist.valueOf(field)));
        assertThat(typist.valueOf(field)).isEqualTo("temp");
    }

    @Test
    void remarkMovesNothingUnderThePointer() {
        typist.open(browser.withIds("machine.xhtml?id={sim-001}"));
        // Browsers round.
        assertThat(typist.movedByARemark()).isLessThanOrEqualTo(1);
    }
}
