package org.corelink.cluster.health;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import org.corelink.compatibility.GeneratedDocument;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The manual's table of problems is generated. */
class ProblemDocumentTest {
    private static final Path PAGE = Path.of("../src/site/markdown/problems.md");

    @Test
    void manualListsAllProblems() throws IOException {
        // The forms of one alert stay together, at the place of the worst.
        List<String> names =
                Arrays.stream(ProblemKind.values()).map(ProblemKind::key).toList();
        String rows = Arrays.stream(ProblemKind.values())
                .sorted(Comparator.comparingInt(kind -> names.indexOf(kind.key())))
                .map(ProblemDocumentTest::row)
                .collect(Collectors.joining());
        GeneratedDocument.check(
                PAGE,
                page -> GeneratedDocument.withTable(
                        page,
                        "The problems are generated",
                        "| name | problem | level | alert after | what to do |\n|---|---|---|---|---|\n" + rows));
    }

    private static String row(ProblemKind kind) {
        return "| `%s` | %s | %s | %s | %s |\n"
                .formatted(
                        kind.key(),
                        kind.meaning(),
                        level(kind.level()),
                        kind.delays().pause() == null ? inWords(kind.delays().alert()) : moment(kind.delays()),
                        step(kind));
    }

    private static String step(ProblemKind kind) {
        return ResourceBundle.getBundle("org.corelink.cluster.health.problems")
                .getString("step." + kind.step().name())
                .replace("{node}", "the node")
                .replace("{gpu}", "the GPU")
                .replaceAll("\\{([^|}]++)\\|[^}]++}", "$1");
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
