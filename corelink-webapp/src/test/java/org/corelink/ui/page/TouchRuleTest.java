package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * An answer of the server may change only what a person has not touched since the question. Scripts keep this rule because only a
 * few of them can break it; all others use their functions.
 */
class TouchRuleTest {
    private static final Path SCRIPTS = Path.of("src/main/webapp/assets");
    private static final Set<String> FOREIGN = Set.of("atmosphere.global.js", "uPlot.iife.min.js");

    /** What could take something from a person, and the scripts that may do it. */
    private static final Map<String, Set<String>> HOMES = Map.of(
            // theme.js shows what was chosen in another tab.
            "\\.(value|checked|selected|selectedIndex)\\s*=[^=]", Set.of("touch.js", "theme.js"),
            "\\.(focus|blur|select|reset|setSelectionRange|setRangeText|setBaseAndExtent)\\(", Set.of("touch.js"),
            "\\b(scrollTo|scrollBy|scrollIntoView)\\(|\\.scroll(Top|Left)\\s*=[^=]", Set.of("touch.js", "steady.js"),
            "\\b(replaceWith|insertAdjacentHTML|setHTML\\w*)\\(|\\.(inner|outer)HTML\\b", Set.of("change.js"),
            // A wall display has no fields.
            "location\\.reload\\(", Set.of("badge.js", "wall.js"));

    @Test
    void onlyTheirHomesWriteIntoFieldsMoveTheFocusScrollOrReplaceElements() throws IOException {
        try (Stream<Path> files = Files.list(SCRIPTS)) {
            assertThat(files.filter(file -> file.toString().endsWith(".js")).flatMap(TouchRuleTest::breaches))
                    .isEmpty();
        }
    }

    private static Stream<String> breaches(Path script) {
        String name = script.getFileName().toString();
        if (FOREIGN.contains(name)) {
            return Stream.of();
        }
        List<Pattern> forbidden = HOMES.entrySet().stream()
                .filter(rule -> !rule.getValue().contains(name))
                .map(rule -> Pattern.compile(rule.getKey()))
                .toList();
        return lines(script)
                .filter(line -> forbidden.stream()
                        .anyMatch(pattern -> pattern.matcher(line).find()))
                .map(line -> name + ": " + line.strip());
    }

    private static Stream<String> lines(Path script) {
        try {
            return Files.readAllLines(script).stream();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
