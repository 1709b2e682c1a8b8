package org.corelink.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Code that handles problems, events, reservations or jobs doesn't search their sentences. {@code LegacyText} is the exception. */
class TextIsNotDataTest {
    private static final Pattern SUBJECT = Pattern.compile(
            "\\b(?:Problem|ProblemText|ProblemCard|EventDetails|Reservation|Suspect|JobStatus|Alert)\\b");
    private static final String TEXT =
            "\\.(?:text|reason|summary|resolved|nextStep|action|followUp|title|meaning|purpose|evidence|storedText)\\(\\)";
    private static final Pattern PARSING = Pattern.compile(TEXT
            + "\\s*+\\.(?:startsWith|endsWith|contains|matches|indexOf|split|replace[A-Za-z]*+|equals\\(\")"
            + "|\\.matcher\\([A-Za-z.()]{1,60}" + TEXT);

    @Test
    void noSourceParsesTheirText() throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file);
                if (SUBJECT.matcher(source).find()) {
                    PARSING.matcher(source)
                            .results()
                            .forEach(use -> found.add(file.getFileName() + ": " + use.group()));
                }
            }
        }
        assertThat(found).as("Add a field to Detail instead").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"news.reason().startsWith(OVER)", "XID.matcher(error.text())", "each.purpose()\n.matches(JOB)"})
    void parsingIsFound(String source) {
        assertThat(source).containsPattern(PARSING);
    }
}
