package org.corelink.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Holds the documentation to what is there: files, headings, options, variables, tests. */
class DocumentationTest {
    /** The top of the source tree; tests run in their module's folder. */
    private static final Path ROOT = Path.of(System.getProperty("corelink.root", ".."));

    private static final Path PAGES = ROOT.resolve("src/site/markdown");

    private static final Pattern VARIABLE = Pattern.compile("CORELINK_[A-Z_]+");
    /** In the text or in a command. Names of classes, unlike those of variables, have small letters. */
    private static final Pattern NAMED_TEST =
            Pattern.compile("(?:`|test=)(\\w*[a-z]\\w*(?:Test|IT))(?:\\.(\\w+))?(?=[`\\s])");

    @Test
    void everyLinkAndPictureWorksOnAGitHost() throws IOException {
        for (String file : List.of(
                "README.md",
                "corelink-gossip/PROTOCOL.md",
                "corelink-webapp/PAYLOAD.md",
                "corelink-host/JOB-FORMATS.md")) {
            assertThat(brokenLinks(ROOT.resolve(file))).as(file).isEmpty();
        }
        for (Path page : pages()) {
            assertThat(brokenLinks(page.toRealPath())).as(page.toString()).isEmpty();
        }
    }

    @Test
    void linksAreFoundWhereverTheyStand() {
        MarkdownPage page = new MarkdownPage(
                "[a](one.md), ![b](images/two.png) `[c](three.md)`\n| [d](four.md#Five_six) | [e](https://x.org/) |\n");
        assertThat(page.relativeLinks()).containsExactly("one.md", "images/two.png", "four.md#Five_six");
    }

    @Test
    void aLinkToNowhereIsFound() throws IOException {
        Path page = PAGES.resolve("index.md");
        assertThat(leads(page, "nowhere.md")).isFalse();
        assertThat(leads(page, "images/nothing.png")).isFalse();
        assertThat(leads(page, "reference.md#No_such_heading")).isFalse();
        assertThat(leads(page, "images/icon.svg")).isFalse();
        assertThat(leads(page, "changelog.md")).isFalse();
        assertThat(leads(page, "reference.md#Exit_codes")).isFalse();
        assertThat(leads(page, "reference.md#exit-codes")).isTrue();
    }

    @Test
    void everyPageIsInTheMenuAndTheOverview() throws IOException {
        String menu = Files.readString(ROOT.resolve("src/site/site.xml"));
        List<String> overview = page("index.md").relativeLinks();
        for (Path page : pages()) {
            String name = page.getFileName().toString();
            assertThat(menu).contains("href=\"" + name.replace(".md", ".html") + "\"");
            if (!name.equals("index.md")) {
                assertThat(overview)
                        .contains(
                                PAGES.toRealPath().relativize(page.toRealPath()).toString());
            }
        }
    }

    @Test
    void referenceListsTheVariablesThatTheServerReads() throws IOException {
        assertThat(MarkdownPage.inFirstCells(page("reference.md").section("Environment"), VARIABLE))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(variablesOfMain());
    }

    private static List<String> variablesOfMain() throws IOException {
        String source = Files.readString(ROOT.resolve("corelink-webapp/src/main/java/org/corelink/server/Main.java"));
        return Pattern.compile("\"(CORELINK_[A-Z_]+)\"")
                .matcher(source)
                .results()
                .map(variable -> variable.group(1))
                .distinct()
                .toList();
    }

    @Test
    void referenceListsTheColumnsOfTheTableInTheirOrder() throws IOException {
        Pattern name = Pattern.compile("(?<=`)[a-z]+(?=`)");
        List<String> listed = MarkdownPage.inFirstCells(page("query.md").section("Columns"), name);
        List<String> metrics = MarkdownPage.inFirstCells(page("readings.md").section("GPUs"), name);
        assertThat(listed)
                .isNotEmpty()
                .isEqualTo(Column.all().stream()
                        .map(Column::key)
                        .filter(key -> listed.contains(key) || !metrics.contains(key))
                        .toList());
    }

    @Test
    void architectureListsEveryPackageInTheEnforcedOrder() throws IOException {
        Set<String> packages = new TreeSet<>();
        for (Path source : sources("src/main/java/org/corelink")) {
            if (!source.endsWith("package-info.java")) {
                String folder = source.getParent().toString().replaceFirst(".*/org/corelink/", "");
                packages.add(folder.replace('/', '.'));
            }
        }
        assertThat(MarkdownPage.inFirstCells(
                        page("architecture.md").section("Structure"), Pattern.compile("(?<=`)[a-z.]+(?=`)")))
                .contains("gossip.format")
                .containsExactlyInAnyOrderElementsOf(packages)
                .isSortedAccordingTo(Comparator.comparingInt(name -> Line.stationOf("org.corelink." + name)));
    }

    @Test
    void everyPackageSaysWhatItHolds() throws IOException {
        for (Path source : sources("src/main/java/org/corelink")) {
            assertThat(source.resolveSibling("package-info.java")).content().startsWith("/**");
        }
    }

    @Test
    void everyTestThatIsNamedExists() throws IOException {
        List<Path> sources = sources("src/test/java");
        List<String> missing = new ArrayList<>();
        for (Path page : pages()) {
            for (MatchResult named :
                    NAMED_TEST.matcher(Files.readString(page)).results().toList()) {
                if (!exists(named.group(1), named.group(2), sources)) {
                    missing.add(page.getFileName() + ": " + named.group());
                }
            }
        }
        assertThat(missing).isEmpty();
        assertThat(exists("DocumentationTest", "noSuchTest", sources)).isFalse();
    }

    private static boolean exists(String test, @Nullable String method, List<Path> sources) throws IOException {
        for (Path source : sources) {
            if (source.endsWith(test + ".java")) {
                return method == null || Files.readString(source).contains("void " + method + "(");
            }
        }
        return false;
    }

    private static List<String> brokenLinks(Path page) throws IOException {
        List<String> broken = new ArrayList<>();
        for (String target : new MarkdownPage(Files.readString(page)).relativeLinks()) {
            if (!leads(page, target)) {
                broken.add(target);
            }
        }
        return broken;
    }

    /** A Git host shows a symbolic link as its path, not as the file that it points to. */
    private static boolean leads(Path page, String target) throws IOException {
        String[] parts = target.split("#", 2);
        Path file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                && (parts.length == 1
                        || new MarkdownPage(Files.readString(file)).anchors().contains(parts[1]));
    }

    private static MarkdownPage page(String name) throws IOException {
        return new MarkdownPage(Files.readString(PAGES.resolve(name)));
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.list(PAGES)) {
            List<Path> pages =
                    files.filter(file -> file.toString().endsWith(".md")).toList();
            assertThat(pages).as("pages of the site").hasSizeGreaterThan(5);
            return pages;
        }
    }

    /** The Java sources in this folder of each module. */
    private static List<Path> sources(String folder) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("corelink-gossip", "corelink-webapp", "corelink-host")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve(folder))) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        return sources;
    }
}
