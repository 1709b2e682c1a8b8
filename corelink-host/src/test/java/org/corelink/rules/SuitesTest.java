package org.corelink.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.testing.Suites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SuitesTest {
    private static final Path ROOT = Path.of("..");

    @ParameterizedTest
    @CsvSource({
        "OneIT, slow, true, web",
        "OneIT, other, false, core",
        "NewIT, slow, true, rest",
        "NewIT, slow, false, quick"
    })
    void mostSpecificEntryDecides(String className, String method, boolean hasNeeds, String suite) {
        Suites suites =
                Suites.parse(List.of("[core] forks=3 minutes=20", "OneIT", "", "# comment", "[web]", "OneIT#slow"));
        assertThat(suites.suiteOf(className, method, hasNeeds)).isEqualTo(suite);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[a]\nOneIT\n[b]\nOneIT", "OneIT", "[a]\n OneIT", "[a]\nOneIT TwoIT", "[a]\na.OneIT"})
    void duplicateOrMalformedEntryIsRefused(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Suites.parse(text.lines().toList()))
                .withMessageContaining("OneIT");
    }

    @Test
    void everyEntryNamesOneTest() throws IOException {
        List<Path> sources = testSources();
        Suites suites = Suites.read(ROOT);
        assertThat(suites.listed().values()).doesNotContain("quick", "rest");
        for (String entry : suites.listed().keySet()) {
            String[] parts = entry.split("#", 2);
            List<Path> named = sources.stream()
                    .filter(file -> file.endsWith(parts[0] + ".java"))
                    .toList();
            assertThat(named).as(entry).hasSize(1);
            assertThat(parts.length == 1 || Files.readString(named.getFirst()).contains(" " + parts[1] + "("))
                    .as("%s exists", entry)
                    .isTrue();
        }
    }

    @Test
    void testsHaveNoTagsButTheirNeeds() throws IOException {
        for (Path source : testSources()) {
            assertThat(Files.readAllLines(source))
                    .as("%s: list it in suites.txt instead", source)
                    .noneMatch(line -> line.strip().startsWith("@Tag("));
        }
    }

    @Test
    void retriedClassesAreFewAndHaveReasons() throws IOException {
        assertThat(Files.readAllLines(Path.of("src/test/retried.txt")))
                .filteredOn(line -> !line.startsWith("#"))
                .hasSizeLessThanOrEqualTo(5)
                .allMatch(line -> line.matches("[A-Z]\\w+ +\\S.*"));
    }

    @Test
    void everySuiteIsDescribed() throws IOException {
        String list = Files.readString(ROOT.resolve("corelink-host/src/test/suites.txt"));
        assertThat(Suites.read(ROOT).names())
                .allSatisfy(name -> assertThat(list).containsPattern("\n# .*+\n\\[" + name + "]"));
    }

    private static List<Path> testSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("gossip", "webapp", "host")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve("corelink-" + module + "/src"))) {
                files.filter(file -> file.toString().matches(".*(Test|IT)\\.java"))
                        .forEach(sources::add);
            }
        }
        return sources;
    }
}
