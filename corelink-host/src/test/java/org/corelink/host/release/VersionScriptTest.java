package org.corelink.host.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.corelink.host.machine.ImageBuild;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code src/main/sh/version} on sources in a clone, in an archive and in a plain copy. */
@NeedsPrograms("git")
class VersionScriptTest {
    private static final String SCRIPT = "corelink-host/src/main/sh/version";

    @TempDir
    private Path folder;

    private Path clone;
    private String commit;

    @BeforeEach
    void commit() throws Exception {
        clone = folder.resolve("clone");
        Path script = clone.resolve(SCRIPT);
        Files.createDirectories(script.getParent());
        Files.copy(Path.of("..", SCRIPT), script);
        Files.copy(Path.of("../.gitattributes"), clone.resolve(".gitattributes"));
        Files.writeString(clone.resolve("pom.xml"), "<revision>1.02.3</revision>\n");
        Files.writeString(clone.resolve("CHANGELOG.md"), "## [1.02.3] - unreleased\n\n## [1.02.2] - 2026-01-01\n");
        run("git init -q . && git add . && git -c user.name=a -c user.email=a@a.example commit -q -m first");
        commit = run("git rev-parse HEAD").substring(0, 7);
    }

    private String run(String line) throws IOException, InterruptedException {
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", line).directory(clone.toFile());
        bash.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        // Some people sign all commits and tags.
        bash.environment().putAll(Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1"));
        String output = Shell.run(bash);
        assertThat(output).endsWith("\n0");
        return output.substring(0, output.length() - 2);
    }

    private void assertVersion(String script, String version, String ofPackages) throws Exception {
        assertThat(run(script).lines())
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("version=" + version),
                        line -> assertThat(line).matches("package=" + ofPackages));
    }

    @Test
    void buildsBetweenReleasesHaveTheirCommit() throws Exception {
        assertVersion(SCRIPT, "1.02.3+" + commit, "1\\.02\\.3~\\d+\\." + commit);
        Files.writeString(clone.resolve("pom.xml"), "<revision>1.02.3</revision> \n");
        assertVersion(SCRIPT, "1.02.3+" + commit + ".changed", "1\\.02\\.3~\\d+\\." + commit + "\\.changed");
    }

    private void release(String changelog) throws Exception {
        Files.writeString(clone.resolve("CHANGELOG.md"), changelog);
        run("git -c user.name=a -c user.email=a@a.example commit -qam release");
    }

    @Test
    void plainCloneOfAReleaseHasItsNumberUntilTheNextOneBegins() throws Exception {
        release("## [1.02.3] - 2026-02-01\n");
        assertVersion(SCRIPT, "1.02.3", "1\\.02\\.3");
        release("## [1.02.4] - unreleased\n\n## [1.02.3] - 2026-02-01\n");
        assertThat(run(SCRIPT)).startsWith("version=1.02.3+");
    }

    @Test
    void archiveOfTheSourcesKnowsItsCommit() throws Exception {
        run("mkdir ../archive && git archive HEAD | tar -x -C ../archive");
        assertVersion("../archive/" + SCRIPT, "1.02.3+" + commit, "1\\.02\\.3~\\d+\\." + commit);
        release("## [1.02.3] - 2026-02-01\n");
        run("mkdir ../release && git archive HEAD | tar -x -C ../release");
        assertVersion("../release/" + SCRIPT, "1.02.3", "1\\.02\\.3");
    }

    @Test
    void copyWithoutGitIsNoRelease() throws Exception {
        run("mkdir ../copy && tar -c --exclude .git . | tar -x -C ../copy");
        assertVersion("../copy/" + SCRIPT, "1.02.3+unknown", "1\\.02\\.3~0\\.unknown");
        assertVersion("GIT_DIR=$PWD/.git ../copy/" + SCRIPT, "1.02.3+" + commit, "1\\.02\\.3~\\d+\\." + commit);
    }

    @Test
    void versionIsPartOfTheNameOfAnImage() {
        assertThat(ImageBuild.imageOf("1.02.3+3fa2b1c.changed")).isEqualTo("corelink:1.02.3-3fa2b1c.changed");
    }

    @Test
    void packagesAreInOrder() throws Exception {
        String between = run(SCRIPT).lines().toList().getLast().substring("package=".length());
        for (List<String> pair : List.of(List.of("1.02.2", between), List.of(between, "1.02.3"))) {
            run("dpkg --compare-versions " + pair.getFirst() + " lt " + pair.getLast());
        }
    }
}
