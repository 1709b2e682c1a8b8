package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.setup.VerifyScripts.write;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ./verify} with the real Maven, JUnit and jqwik, on a module of planted tests. */
class PlantedFailuresIT {
    private static final String MODULE = """
        <project xmlns="http://maven.apache.org/POM/4.0.0">
          <modelVersion>4.0.0</modelVersion>
          <parent>
            <groupId>org.corelink</groupId>
            <artifactId>corelink</artifactId>
            <version>${revision}</version>
          </parent>
          <artifactId>corelink-gossip</artifactId>
        </project>
        """;

    @TempDir
    private Path root;

    @BeforeEach
    void module() throws Exception {
        write(
                root.resolve("pom.xml"),
                Files.readString(Path.of("../pom.xml")).replaceAll("<module>corelink-(webapp|host)</module>", ""));
        write(root.resolve("corelink-gossip/pom.xml"), MODULE);
        write(root.resolve("corelink-host/src/test/suites.txt"), "[quick]\n[web]\nMixedIT#listed\n[rest]\n");
        write(root.resolve("corelink-host/src/test/retried.txt"), "");
        assertThat(verify("""
            cd ..
            cp -r --parents .mvn corelink-gossip/src/test/{java/org/corelink/testing,resources/{META-INF,findings}} "$ROOT"
            mkdir -p "$ROOT/corelink-gossip/target/classes"
            """)).endsWith("\n0");
    }

    @Test
    void eachKindOfFailureIsFound() throws Exception {
        plant("AssertionTest", "@Test void one() { Assertions.fail(); }");
        plant("BeforeAllIT", "@BeforeAll static void one() { Assertions.fail(); }");
        plant("AfterAllIT", "@AfterAll static void one() { Assertions.fail(); }");
        plant("NestedIT", "@Nested class Inner { @Test void one() { Assertions.fail(); } }");
        plant("FixedIT", "@Test void one() { ExpectedFailure.expectFailure(\"old bug\", () -> {}); }");
        plant("KnownIT", "@Test void one() { ExpectedFailure.expectFailure(\"known bug\", Assertions::fail); }");
        assertThat(verify("run_chosen $(sources | class_names)"))
                .contains("KnownIT.one: expected failure: known bug", "remove expectFailure: old bug")
                .endsWith("failed: [AfterAllIT AssertionTest BeforeAllIT FixedIT NestedIT]\n0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CrashTest", "CrashIT"})
    void crashedJvmFailsTheRun(String name) throws Exception {
        plant(name, "@Test void one() { Runtime.getRuntime().halt(3); }");
        assertThat(verify("run_chosen " + name)).contains("failed: [gossip");
    }

    @Test
    void eachTestRunsInOneSuite() throws Exception {
        plant("MixedIT", """
            @Test @NeedsPrograms("sh") void listed() {}
            @Nested @NeedsPrograms("sh") class Inner { @RepeatedTest(2) void unlisted() {} }
            @net.jqwik.api.Example void property() {}
            @Test void plain() {}
            """);
        assertThat(verify("run_suites web rest; suite=quick; run_chosen MixedIT"))
                .containsSubsequence("web, 1 tests", "rest, 2 tests", " 3 passed")
                .endsWith("failed: []\n0");
    }

    /** The planted tests only pass with the fixed seed 0. */
    @Test
    void findingOfASoakBecomesAFixedSeed() throws Exception {
        plant(
                "SimulationTest",
                "@Test void one() { Seeds.check(getClass(), 0, 1, seed -> Assertions.assertEquals(0, seed)); }");
        plant("RandomTest", """
            @Property(tries = 1) void one(@ForAll java.util.Random random) throws Exception {
                var first = java.nio.file.Path.of("target/first-input");
                String input = Long.toString(random.nextLong());
                if (java.nio.file.Files.notExists(first)) java.nio.file.Files.writeString(first, input);
                Assertions.assertEquals(java.nio.file.Files.readString(first), input);
            }
            """);
        String run = "run_chosen RandomTest SimulationTest\n";
        assertThat(verify(run + run)).endsWith("failed: []\n0");
        assertThat(verify("soak 5")).endsWith("failed: [RandomTest SimulationTest]\n0");
        assertThat(verify(run)).endsWith("failed: [RandomTest SimulationTest]\n0");
    }

    private String verify(String script) throws Exception {
        return VerifyScripts.run(root, """
            settings=(--offline '-Dmaven.repo.local=%s')
            unset MAVEN_BASEDIR MAVEN_PROJECTBASEDIR
            need_maven
            build_application() { build -q -pl corelink-gossip process-test-classes; }
            """.formatted(System.getProperty("corelink.libraries")) + script);
    }

    private void plant(String name, String methods) throws Exception {
        write(root.resolve("corelink-gossip/src/test/java/planted/" + name + ".java"), """
            package planted;

            import net.jqwik.api.ForAll;
            import net.jqwik.api.Property;
            import org.corelink.testing.*;
            import org.junit.jupiter.api.*;

            class %s {
                %s

                @Test
                void succeeds() {}
            }
            """.formatted(name, methods));
    }
}
