package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.Test;

/** On a fast connection. */
@NeedsBrowser
class TypingMatrixIT extends TypingMatrix {
    private static final Path SOURCES = Path.of("src/main/webapp");

    @Override
    int delay() {
        return Typist.FAST;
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
