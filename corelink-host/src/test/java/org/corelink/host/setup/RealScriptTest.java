package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code ./verify --real} chooses classes and reports missing programs. apt-get is a stand-in, and micromamba is missing. */
class RealScriptTest {
    private static final String SET_UP = """
        USAGE=2
        source "$scripts/test/sh/real.sh"
        mkdir -p "$ROOT/bin" "$ROOT/corelink-host/src/test/sh" "$ROOT/corelink-host/target/corelink"
        cp "$scripts/test/sh/fetch-programs" "$ROOT/corelink-host/src/test/sh"
        for tool in awk cat dirname echo grep mkdir readlink rm sed sha256sum sort tail wc xargs; do
            cp "$(type -P $tool)" "$ROOT/bin"
        done
        cat >"$ROOT/bin/apt-get" <<'END'
        #!/bin/bash
        echo "$*" >>"${0%/*}/calls"
        [[ $* != *withdrawn* ]] || { echo 'E: Unable to locate package withdrawn' && exit 100; }
        END
        chmod +x "$ROOT/bin/apt-get"
        PATH=$ROOT/bin
        build_application() { echo built; }
        run_classes() { echo "ran $* with ${settings[*]}"; }
        run_failed_again() { :; }
        """;

    @TempDir
    private Path root;

    @BeforeEach
    void fourClasses() throws IOException {
        Path tests = root.resolve("corelink-host/src/test");
        Files.writeString(
                Files.createDirectories(tests.resolve("resources/real")).resolve("programs.txt"), """
                # A comment.
                systemd debian      sshd
                slurm   debian      slurmd
                kubelet debian      containerd
                kubelet conda-forge kubernetes-node
                docker  debian      withdrawn
                """);
        Path classes = Files.createDirectories(tests.resolve("java/org/corelink/host/real"));
        Files.writeString(classes.resolve("HostIT.java"), "@RealPrograms(\"systemd\")\n");
        Files.writeString(classes.resolve("JobIT.java"), "@RealPrograms(\"slurm\")\n");
        Files.writeString(classes.resolve("MixedIT.java"), "@RealPrograms({\"slurm\", \"kubelet\"})\n");
        Files.writeString(classes.resolve("OwnerIT.java"), "@RealPrograms(\"docker\")\n");
    }

    @ParameterizedTest
    @CsvSource({
        "'', HostIT JobIT MixedIT OwnerIT",
        "systemd slurm, HostIT JobIT",
        "kubelet slurm, JobIT MixedIT",
        "MixedIT#one docker, MixedIT#one OwnerIT"
    })
    void choosesClasses(String words, String classes) throws Exception {
        assertThat(bash("choose_real " + words + "; echo ${real_classes[*]}")).isEqualTo(classes + "\n0");
    }

    @Test
    void unknownWordIsRefusedWithTheNamesOfAllPrograms() throws Exception {
        assertThat(bash("choose_real slurm slrum"))
                .contains("slrum is neither")
                .endsWith("systemd slurm kubelet docker\n2");
    }

    @Test
    void missingProgramsAreNamedWithTheirReasons() throws Exception {
        assertThat(bash("choose_real; run_real \"$started\"; report_skipped_programs"))
                .contains(
                        "built\n",
                        "ran HostIT JobIT MixedIT OwnerIT",
                        "SKIPPED docker: E: Unable to locate package withdrawn\n")
                .endsWith("SKIPPED kubelet: micromamba is missing\n0");
        assertThat(root.resolve("target/programs/slurm/complete")).exists();
        assertThat(root.resolve("target/programs/kubelet/complete")).doesNotExist();
    }

    @Test
    void ciFailsIfAProgramIsMissing() throws Exception {
        assertThat(bash("choose_real docker; run_real \"$started\" --ci"))
                .doesNotContain("ran ")
                .endsWith("can't be downloaded.\n3");
    }

    @Test
    void ciNeitherBuildsNorDownloadsAgain() throws Exception {
        assertThat(bash("choose_real slurm; fetch_programs JobIT; run_real \"$started\" --ci"))
                .doesNotContain("built")
                .endsWith("ran JobIT with -Dexcluded.groups=release,slow\n0");
        assertThat(Files.readAllLines(root.resolve("bin/calls"))).hasSize(2);
    }

    private String bash(String script) throws Exception {
        return VerifyScripts.run(root, SET_UP + script);
    }
}
