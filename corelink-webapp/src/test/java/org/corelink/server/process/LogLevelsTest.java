package org.corelink.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogLevelsTest {
    private static final String RUN_QUEUE = "org.corelink.job.run.QueueThread";
    private static final String FORMER_PACKAGE = "org.corelink.feature.reservation";

    private final LogLevels levels = new LogLevels();
    private final List<String> changed = new ArrayList<>();

    private void set(String name, Level level) {
        changed.add(name);
        assertThat(levels.set(name, Optional.of(level))).isTrue();
    }

    private void reset(String name) {
        assertThat(levels.set(name, Optional.empty())).isTrue();
    }

    private static boolean writes(String logger, Level level) {
        return System.getLogger(logger).isLoggable(level);
    }

    @AfterEach
    void resetAll() {
        changed.forEach(this::reset);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FORMER_PACKAGE + ".RunQueue",
                FORMER_PACKAGE,
                "org.corelink.feature",
                "org.corelink.job",
                "org.corelink.job.run.RunQueue",
                RUN_QUEUE
            })
    void formerAndPresentNamesSetAMovedLogger(String name) {
        set(name, Level.DEBUG);
        assertThat(writes(RUN_QUEUE, Level.DEBUG)).isTrue();
        assertThat(levels.of(name)).isEqualTo("DEBUG");
        assertThat(levels.of(FORMER_PACKAGE + ".RunQueue")).isEqualTo("DEBUG");

        reset(name);
        assertThat(writes(RUN_QUEUE, Level.DEBUG)).isFalse();
        assertThat(levels.of(name)).isEqualTo("INFO");
    }

    @Test
    void formerPackageOnlyCoversTheClassesThatItHad() {
        set("org.corelink.exec", Level.DEBUG);
        set("org.corelink.feature.reserv", Level.DEBUG);

        assertThat(writes("org.corelink.node.syscall.ExitEvents", Level.DEBUG)).isTrue();
        assertThat(writes("org.corelink.node.NodeSampler", Level.DEBUG)).isFalse();
        assertThat(writes(RUN_QUEUE, Level.DEBUG)).isFalse();
    }

    @Test
    void mostSpecificNameApplies() {
        set(FORMER_PACKAGE, Level.DEBUG);
        set("org.corelink.feature", Level.OFF);
        set("org.corelink.job", Level.OFF);
        assertThat(levels.of(RUN_QUEUE)).isEqualTo("DEBUG");

        set(RUN_QUEUE, Level.ERROR);
        assertThat(levels.of(RUN_QUEUE)).isEqualTo("ERROR");

        reset(RUN_QUEUE);
        assertThat(levels.of(RUN_QUEUE)).isEqualTo("DEBUG");
        reset(FORMER_PACKAGE);
        assertThat(levels.of(RUN_QUEUE)).isEqualTo("OFF");
    }

    @Test
    void everyMovedLoggerExists() {
        assertThat(LogLevels.readFormerNames().keySet()).isNotEmpty().allSatisfy(name -> {
            String source = "/src/main/java/" + name.replace('.', '/') + ".java";
            assertThat(List.of("gossip", "webapp", "host"))
                    .as(name)
                    .anyMatch(module -> Files.exists(Path.of("../corelink-" + module + source)));
        });
    }
}
