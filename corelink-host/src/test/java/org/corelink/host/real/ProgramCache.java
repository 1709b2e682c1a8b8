package org.corelink.host.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The downloads of {@code fetch-programs}. Skips a class with {@link RealPrograms} if one is missing. */
final class ProgramCache implements ExecutionCondition {
    /** Every test host has it read-only at {@code /mnt}. */
    static final Path DIRECTORY =
            BootedHost.SOURCES.resolve(System.getProperty("corelink.programs", "target/programs"));

    static boolean has(String program) {
        return Files.exists(DIRECTORY.resolve(program).resolve("complete"));
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        String[] named =
                context.getRequiredTestClass().getAnnotation(RealPrograms.class).value();
        List<String> missing = Stream.concat(Stream.of("systemd"), Stream.of(named))
                .distinct()
                .filter(program -> !has(program))
                .toList();
        return missing.isEmpty()
                ? ConditionEvaluationResult.enabled("all programs are downloaded")
                : ConditionEvaluationResult.disabled("not downloaded: " + String.join(", ", missing));
    }
}
