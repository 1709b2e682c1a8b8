package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.server.TestBrowser;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.openqa.selenium.Keys;

/** Somebody types into each field of each page while each kind of answer arrives. */
@NeedsBrowser
class TypingMatrixIT {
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

    private static final Path SOURCES = Path.of("src/main/webapp");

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
    int delay() {
        return Typist.FAST;
    }

    @SuppressWarnings("unchecked") // The script returns texts.
    private static List<String> find(String root) {
        return (List<String>) Objects.requireNonNull(browser.run(FIND, root));
    }

    private static void openDialog() {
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

    /** A new field needs a page in {@link PagesIT#PAGES} that shows it. */
    @Test
    void pagesHaveAllFields() throws IOException {
        Set<String> found = new TreeSet<>();
        givePrice();
        for (PagesIT.Page page : PAGES) {
            typist.open(page);
            found.addAll(find("main"));
            openDialog();
            found.addAll(find("dialog[open]"));
        }
        assertThat(found).containsAll(fieldsInSources());
    }

    /** A further price has a field for its first day. */
    private static void givePrice() {
        browser.open("usage");
        browser.runAsync("""
            const fields = new FormData(document.querySelector('[action="/price"]'));
            fields.set('price', '0.30 EUR');
            fetch('/price', { method: 'POST', body: new URLSearchParams(fields) }).finally(arguments[0]);
            """);
    }

    private static Set<String> fieldsInSources() throws IOException {
        Set<String> fields = new TreeSet<>();
        // These have a page of their own, or appear alone in a card.
        Set<String> signIn = Set.of("sign-in.xhtml", "password.xhtml", "prompt.xhtml");
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".xhtml")).toList()) {
                if (!signIn.contains(file.getFileName().toString())) {
                    fields.addAll(fieldsIn(Files.readString(file)));
                }
            }
        }
        return fields;
    }

    private static Set<String> fieldsIn(String source) {
        Set<String> fields = new TreeSet<>();
        String form = "";
        Matcher tags =
                Pattern.compile("<(/?form|textarea|select|input)\\b([^>]*)>").matcher(source);
        while (tags.find()) {
            String attributes = tags.group(2);
            String name = attribute(attributes, "name");
            if (tags.group(1).endsWith("form")) {
                form = attribute(attributes, "action").replace("#{request.contextPath}/", "");
            } else if (!name.contains("#{")
                    && !attributes.matches("(?s).* type=\"(hidden|checkbox|radio|range|password)\".*")) {
                fields.add(form + " " + (name.isEmpty() ? "filter" : name));
            }
        }
        return fields;
    }

    private static String attribute(String attributes, String name) {
        Matcher found = Pattern.compile("\\b" + name + "=\"([^\"]*)\"").matcher(attributes);
        return found.find() ? found.group(1) : "";
    }
}
