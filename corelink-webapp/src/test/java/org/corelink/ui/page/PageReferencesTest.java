package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.feature.manual.ManualText;
import org.jboss.jandex.Index;
import org.jboss.jandex.IndexReader;
import org.junit.jupiter.api.Test;

/** Pages refer to beans and to the manual by name. A wrong name is an error that only the reader of the page would see. */
class PageReferencesTest {
    private static final Path PAGES = Path.of("src/main/webapp");
    private static final Path CLASSES = Path.of("target/classes");
    private static final Path MANUAL = Path.of("../src/site/markdown");
    private static final Pattern EXPRESSION = Pattern.compile("#\\{[^}]*}");
    private static final Pattern PROPERTY = Pattern.compile("(?<![\\w.'])([a-z]\\w+)\\.(\\w+)");
    private static final Pattern LINK = Pattern.compile("docs/([a-z-]+)\\.html(?:#(\\w+))?");

    @Test
    void everyPropertyOfABeanExists() throws IOException {
        Map<String, Class<?>> beans = beans();
        Set<String> missing = new TreeSet<>();
        int found = 0;
        for (MatchResult expression : inPages(EXPRESSION)) {
            for (MatchResult use : matches(PROPERTY, expression.group())) {
                Class<?> bean = beans.get(use.group(1));
                if (bean != null) {
                    found++;
                    if (!has(bean, use.group(2))) {
                        missing.add(use.group());
                    }
                }
            }
        }
        assertThat(found).isGreaterThan(100);
        assertThat(missing).isEmpty();
    }

    /** Weld only finds the classes in the index, which the POM selects by name. */
    @Test
    void everyBeanIsInTheIndex() throws IOException {
        Index index;
        try (InputStream file = Files.newInputStream(CLASSES.resolve("META-INF/jandex.idx"))) {
            index = new IndexReader(file).read();
        }
        assertThat(classes())
                .filteredOn(type -> Arrays.stream(type.getAnnotations())
                        .anyMatch(annotation ->
                                annotation.annotationType().getName().matches("jakarta\\.(inject|enterprise)\\..*")))
                .contains(PageFrame.class)
                .filteredOn(type -> index.getClassByName(type) == null)
                .as("beans that the patterns of jandex-maven-plugin in pom.xml don't match")
                .isEmpty();
    }

    @Test
    void everyLinkToTheManualLeadsToASection() throws IOException {
        List<MatchResult> links = inPages(LINK);
        assertThat(links).isNotEmpty();
        for (MatchResult link : links) {
            ManualText page = ManualText.of(Files.readString(MANUAL.resolve(link.group(1) + ".md")));
            if (link.group(2) != null) {
                assertThat(page.sections())
                        .as(link.group())
                        .extracting(ManualText.Section::id)
                        .contains(link.group(2));
            }
        }
    }

    private static boolean has(Class<?> bean, String property) {
        String name = property.substring(0, 1).toUpperCase(Locale.ROOT) + property.substring(1);
        return Arrays.stream(bean.getMethods())
                .anyMatch(method -> Set.of("get" + name, "is" + name, property).contains(method.getName()));
    }

    private static Map<String, Class<?>> beans() throws IOException {
        return classes().stream()
                .filter(type -> type.isAnnotationPresent(Named.class))
                .collect(Collectors.toMap(PageReferencesTest::nameOf, type -> type));
    }

    private static List<Class<?>> classes() throws IOException {
        try (Stream<Path> files = Files.walk(CLASSES)) {
            return files.map(file -> CLASSES.relativize(file).toString())
                    .filter(name -> name.matches("[\\w/$]+\\.class"))
                    .<Class<?>>map(name -> load(name.replace(".class", "").replace('/', '.')))
                    .toList();
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, PageReferencesTest.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String nameOf(Class<?> bean) {
        String name = bean.getSimpleName();
        return name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
    }

    private static List<MatchResult> inPages(Pattern pattern) throws IOException {
        try (Stream<Path> files = Files.walk(PAGES)) {
            List<Path> pages =
                    files.filter(file -> file.toString().endsWith(".xhtml")).toList();
            StringBuilder text = new StringBuilder();
            for (Path page : pages) {
                text.append(Files.readString(page));
            }
            return matches(pattern, text.toString());
        }
    }

    private static List<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }
}
