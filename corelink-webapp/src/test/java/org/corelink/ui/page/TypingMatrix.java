package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.corelink.server.TestBrowser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.openqa.selenium.Keys;

/** Somebody types into each field of each page while each kind of answer arrives. */
abstract class TypingMatrix {
    /** Kinds of answers. */
    private enum Answer {
        /** The one to the form of the field, or to its search. A browser does not send an incomplete form. */
        OWN("return arguments[0].form?.checkValidity() === false ? null : true", "return true"),

        /** The one to another form of the page. It asks for the password. */
        DIALOG("""
            const [field] = arguments;
            const isOther = (form) => !form.contains(field) && form.querySelector('input:not([type=hidden], [type=password])');
            const form = [...document.querySelectorAll('#search, main:has(.response) form[method=post]')].find(isOther);
            if (!form || field.closest('dialog')) return null;
            const card = '<section class="card pending"><form method="post" action="none"><input type="password"/></form></section>';
            const typed = new Promise((done) => addEventListener('input', done, { once: true }));
            changeAnswer = async (text) => {
              await typed;
              return text.replace('<div class="response">', (before) => before + card);
            };
            const before = asked;
            form.dispatchEvent(new SubmitEvent('submit', { bubbles: true, cancelable: true }));
            return before;
            """, """
                if (answered <= arguments[0]) return false;
                changeAnswer = (text) => text;
                return true;
                """),

        /** New values, which come without a question or every few seconds. */
        LIVE("return document.querySelector('#table, [data-fresh]') && shown", "return shown > arguments[0]"),

        /** A part of the page with a remark that was not there, or without it again. */
        REMARK("""
            if (!document.querySelector('#part, #log, [data-fresh]') || document.querySelector('#table dialog[open]')) return null;
            const isWanted = document.getElementById('added') === null;
            remark(isWanted);
            return isWanted;
            """, "return (document.getElementById('added') !== null) === arguments[0]"),

        /** The first ones after the connection was lost. */
        RECONNECTED("""
            return document.getElementById('connection') && cut() ? 'lost' : null;
            """, """
                const { state } = document.getElementById('connection').dataset;
                if (state === 'lost') window.isCut = false;
                return !window.isCut && state === 'live';
                """);

        private final String begin;
        private final String isShown;

        Answer(String begin, String isShown) {
            this.begin = begin;
            this.isShown = isShown;
        }
    }

    /** Keeps the fields in sight, and returns their forms and names. */
    private static final String FIND = """
        const kinds = ':is(textarea, select, input:is([type=text], [type=search], [type=number]))';
        const isList = (field) => field.matches('select');
        window.fields = [...document.querySelectorAll(`${arguments[0]} ${kinds}`)].filter((field) => field.checkVisibility())
          .sort((a, b) => isList(a) - isList(b)); // a choice can hide other fields
        return fields.map((field) => [field.form?.getAttribute('action') ?? '', field.name || 'filter'].join(' ').replace(/^\\//, ''));
        """;

    private static final String STATE = """
        const field = fields[arguments[0]];
        const selected = field.selectionStart >= 0 ? field.value.slice(field.selectionStart, field.selectionEnd) : '';
        return [field.isConnected, field === document.activeElement, field.value, selected].join(' ');
        """;

    @TempDir
    static Path folder;

    static Typist typist;
    static TestBrowser browser;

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

    static final List<PagesIT.Page> PAGES = Typist.pages();

    @ParameterizedTest
    @FieldSource("PAGES")
    void nothingTypedIsLost(PagesIT.Page page) {
        int delay = delay();
        typist.open(page);
        for (String root : List.of("main", "dialog[open]")) {
            int count = find(root).size();
            typist.delay(delay);
            for (int field = 0; field < count; field++) {
                typeInto(
                        field,
                        page + ", " + delay + " ms, " + browser.run("return fields[arguments[0]].outerHTML", field),
                        delay);
            }
            openDialog();
        }
    }

    /** Of each response, in milliseconds. */
    abstract int delay();

    @SuppressWarnings("unchecked") // The script returns texts.
    static List<String> find(String root) {
        return (List<String>) Objects.requireNonNull(browser.run(FIND, root));
    }

    static void openDialog() {
        browser.run("document.querySelector('[data-reserve]:not(:disabled)')?.click()");
    }

    private static void typeInto(int field, String name, int delay) {
        boolean isLine = typist.is("fields[arguments[0]].matches('input')", field);
        boolean isList = typist.is("fields[arguments[0]].matches('select')", field);
        typist.click("fields[arguments[0]]", field);
        if (isList) {
            typist.type(0, Keys.ESCAPE);
        } else {
            typist.press(Keys.CONTROL, "a");
        }
        String typed = "";
        for (Answer answer : Answer.values()) {
            Object question = browser.run(
                    "const begin = (...arguments) => {" + answer.begin + "}; return begin(fields[arguments[0]])",
                    field);
            if (question == null) {
                continue;
            }
            if (isLine && answer == Answer.OWN) {
                typist.type(delay / 8, "1", Keys.ENTER, "7");
            } else {
                typist.type(delay / 8, isList ? Keys.ARROW_DOWN : "7");
            }
            if (!isList) {
                typist.press(Keys.SHIFT, Keys.ARROW_LEFT);
            }
            typed += "7";
            Object before = browser.run(STATE, field);
            if (!isList) {
                assertThat(before).as("%s, %s", answer, name).asString().startsWith("true true " + typed + " ");
            }
            typist.awaitAnswers();
            browser.await(answer + ", " + name, () -> Boolean.TRUE.equals(browser.run(answer.isShown, question)));
            assertThat(browser.run(STATE, field)).as("%s, %s", answer, name).isEqualTo(before);
            if (!isList) {
                typist.type(0, Keys.ARROW_RIGHT);
            }
        }
    }
}
