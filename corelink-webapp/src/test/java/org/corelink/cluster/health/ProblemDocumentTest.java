package org.corelink.cluster.health;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.corelink.compatibility.GeneratedDocument;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The manual's table of problems is generated. */
class ProblemDocumentTest {
    private static final Path PAGE = Path.of("../src/site/markdown/problems.md");

    @Test
    void manualListsAllProblems() throws IOException {
        String rows = Arrays.stream(ProblemKind.values())
                .map(ProblemDocumentTest::row)
                .collect(Collectors.joining());
        GeneratedDocument.check(
                PAGE,
                page -> GeneratedDocument.withTable(
                        page,
                        "The problems are generated",
                        "| name | problem | level | alert after |\n|---|---|---|---|\n" + rows));
    }

    private static String row(ProblemKind kind) {
        return "| `%s` | %s | %s | %s |\n"
                .formatted(
                        kind.key(),
                        kind.meaning(),
                        level(kind.level()),
                        kind.delays().pause() == null ? inWords(kind.delays().alert()) : moment(kind.delays()));
    }

    private static String level(Level level) {
        return switch (level) {
            case BAD -> "red";
            case WARN -> "amber";
            case OLD -> "gray";
            case NOTE -> "info";
        };
    }

    private static String moment(Delays delays) {
        Duration alert = delays.alert();
        return alert == null
                ? ""
                : (alert.toMinutes() == 0 ? "immediately" : inWords(alert)) + ", then at most every "
                        + inWords(delays.pause());
    }

    private static String inWords(@Nullable Duration duration) {
        if (duration == null) {
            return "";
        }
        long minutes = duration.toMinutes();
        return minutes % 60 == 0 && minutes > 0 ? minutes / 60 + " h" : minutes + " min";
    }
}
