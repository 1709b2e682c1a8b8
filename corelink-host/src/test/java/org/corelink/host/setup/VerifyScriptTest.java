package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.setup.VerifyScripts.write;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code ./verify} selects, retries and resumes. Maven is a stand-in, whose first run is {@code run_1}. {@link PlantedFailuresIT} has the real one. */
class VerifyScriptTest {
    private static final String STAND_INS = """
        # result CLASS FAILURES: writes a report of three tests.
        result() {
            local folder=$ROOT/corelink-gossip/target/failsafe-reports failure=
            (($2 == 0)) || failure=$'<failure><![CDATA[Error: expected 1\\nbut was 2\\n\\tat java.Lang\\n]]></failure>'
            mkdir -p "$folder"
            printf '%s\\n' "<testsuite name=\\"a.$1\\" time=\\"1\\" tests=\\"3\\" errors=\\"0\\" skipped=\\"0\\" failures=\\"$2\\">" \\
                '<testcase name="one">' "$failure" '</testcase></testsuite>' >"$folder/TEST-a.$1.xml"
        }
        pass() { result OneIT 0; result TwoIT 0; }
        mvn() {
            [[ $* =~ suite=([a-z]*)\\ -Dtest=([^ ]+)\\ -Dit.test=([^ ]+) ]] || BASH_REMATCH=(- quick)
            echo "${BASH_REMATCH[*]:1}" >>"$ROOT/target/runs"
            local run=run_$(wc -l <"$ROOT/target/runs")
            if declare -F "$run" >/dev/null; then "$run"; else pass; fi
        }
        """;

    @TempDir
    private Path root;

    @BeforeEach
    void threeClasses() throws IOException {
        for (String name : List.of("OneIT", "TwoIT", "ThreeTest")) {
            writeClass(name, "");
        }
        write(
                root.resolve("corelink-host/src/test/suites.txt"),
                "[quick]\n[web] forks=2 minutes=9\nOneIT\nTwoIT#slow\n[rest]\n");
        write(root.resolve("corelink-host/src/test/retried.txt"), "# TwoIT\nOneIT a reason\n");
    }

    @Test
    void lastSuiteGetsEveryClassThatIsNotListedAsAWhole() throws Exception {
        assertThat(bash("run_suites web rest")).contains("6 passed, 0 failed").endsWith("failed: []\n0");
        assertThat(runs()).containsExactly("web NONE NONE,OneIT,TwoIT", "rest NONE,ThreeTest NONE,TwoIT");
    }

    @Test
    void allResumesWithWhatHasNotPassedOnThisCode() throws Exception {
        assertThat(bash("run_2() { pass; result TwoIT 1; }; run_missing_suites"))
                .endsWith("failed: [TwoIT]\n0");
        assertThat(bash("run_missing_suites")).contains("already passed on this code: rest, 6 tests");
        bash("run_missing_suites");
        assertThat(runs()).map(run -> run.replaceFirst(" .*", "")).containsExactly("quick", "web", "rest", "web");
        writeClass("OneIT", "changed");
        bash("run_missing_suites");
        assertThat(runs()).hasSize(7);
    }

    @Test
    void onlyAListedClassIsRetried() throws Exception {
        assertThat(bash("run_1() { result OneIT 1; result TwoIT 1; }; run_2() { result OneIT 0; }; run_suites web"))
                .endsWith("failed: [TwoIT]\n0");
        assertThat(runs()).hasSize(2).endsWith("web NONE NONE,OneIT");
        assertThat(root.resolve("target/unstable.txt"))
                .hasContent("OneIT:\n    one: Error: expected 1\n    but was 2\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"result OneIT 1", "return 0", "return 1"})
    void retryMustPass(String retry) throws Exception {
        assertThat(bash("run_1() { pass; result OneIT 1; }; run_2() { " + retry + "; }; run_suites web"))
                .endsWith("OneIT]\n0");
    }

    @Test
    void quickSuiteRetriesNothing() throws Exception {
        assertThat(bash("run_1() { result OneIT 1; }; run_suites quick")).endsWith("failed: [OneIT]\n0");
        assertThat(runs()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "return 0, NO TEST RAN",
        "result OneIT 0, TwoIT did not run",
        "pass; echo [ERROR] no disk; return 1, no disk"
    })
    void incompleteRunFailsAndRevokesAnEarlierPass(String maven, String message) throws Exception {
        assertThat(bash("run_2() { " + maven + "; }; run_suites web web"))
                .contains(message)
                .doesNotContain("failed: []");
        assertThat(root.resolve("target/passed-suites/web")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "'@Prerequisites(\"0123abcd\")', git fetch --unshallow",
        "'@RealPrograms(\"slurm\")', download systemd: it is not in"
    })
    void missingPrerequisiteFailsTheSuite(String annotation, String message) throws Exception {
        writeClass("OneIT", annotation + "\n");
        write(root.resolve("corelink-host/src/test/resources/real/programs.txt"), "");
        assertThat(bash("cp -r \"$scripts/test/sh\" \"$ROOT/corelink-host/src/test\"; run_suites web"))
                .contains(message)
                .endsWith("\n3");
        assertThat(root.resolve("target/runs")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "we", "web .*"})
    void unknownSuiteIsRefusedWithAllNames(String names) throws Exception {
        assertThat(bash("set -f; require_suites " + names)).endsWith("Choose from: quick web rest\n2");
    }

    @ParameterizedTest
    @CsvSource({
        "'', [HostIT JobIT MixedIT]",
        "--ci systemd slurm, [HostIT JobIT]",
        "kubelet slurm, [JobIT MixedIT]",
        "MixedIT#one systemd, [MixedIT#one HostIT]",
        "JobIT, [JobIT]",
        "kubelet, No test class needs only",
        "slrum, one of these programs: kubelet slurm systemd"
    })
    void realSelectsClassesByTheirPrograms(String words, String output) throws Exception {
        writeClass("HostIT", "@RealPrograms(\"systemd\")\n");
        writeClass("JobIT", "@RealPrograms(\"slurm\")\n");
        writeClass("MixedIT", "@RealPrograms({\"slurm\", \"kubelet\"})\n");
        assertThat(bash("choose_real " + words + "; echo \"[${real_classes[*]}]\""))
                .contains(output);
    }

    @Test
    void repeatCountsFailures() throws Exception {
        assertThat(bash("run_1() { result TwoIT 1; }; run_3() { run_1; }; run_4() { run_1; }; repeat_classes 5 TwoIT"))
                .contains("1 TwoIT on a busy machine", "2 TwoIT on a quiet machine")
                .endsWith("failed: [TwoIT]\n0");
    }

    @Test
    void chosenTestsRunWithoutASuite() throws Exception {
        bash("run_chosen 'OneIT#one' ThreeTest");
        assertThat(runs()).containsExactly(" NONE,ThreeTest NONE,OneIT#one");
    }

    private void writeClass(String name, String source) throws IOException {
        write(root.resolve("corelink-gossip/src/test/java/a/" + name + ".java"), source);
    }

    /** The suite, and the classes for Surefire and for Failsafe, of each run of Maven. */
    private List<String> runs() throws IOException {
        return Files.readAllLines(root.resolve("target/runs"));
    }

    private String bash(String script) throws Exception {
        return VerifyScripts.run(root, STAND_INS + script);
    }
}
