package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./corelink} on nodes that lack something: a namespace hides it. Needs root. */
@NeedsRoot
class LauncherIT {
    private static final Path SOURCES = Path.of(System.getProperty("corelink.sources"));

    /** No network but a dead loopback, and nothing where JDKs lie. */
    private static final String BARE_MACHINE =
            "for folder in /usr/lib/jvm /opt /usr/java; do [ -d $folder ] && mount -t tmpfs none $folder; done; ";

    @TempDir
    private Path clone;

    /** What of the sources the launcher reads before it builds. */
    @BeforeEach
    void cloneSources() throws Exception {
        for (String file : List.of(
                "corelink",
                "pom.xml",
                "NOTICE",
                "LICENSE",
                "docker/Dockerfile",
                "corelink-host/src/main/sh/prerequisites.sh",
                "corelink-host/src/main/sh/temurin.sh",
                "corelink-host/src/main/sh/download.sh",
                "corelink-host/src/main/sh/glibc.sh",
                "corelink-host/src/main/sh/build.sh")) {
            Files.createDirectories(clone.resolve(file).getParent());
            Files.copy(SOURCES.resolve(file), clone.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    @Test
    void missingJdkWithoutNetworkIsSaidWithTheNextStepAndLeavesNothingBehind() throws Exception {
        String answer = onBareNode("unset JAVA_HOME; export CORELINK_JDK_SERVER=http://127.0.0.1:1;"
                + " HOME=$PWD/home PATH=/usr/sbin:/usr/bin:/sbin:/bin ./corelink --serve");
        assertThat(answer).contains("A JDK 25 is missing", "JAVA_HOME=").endsWith("\n3");
        try (var files = Files.walk(clone)) {
            assertThat(files.map(Path::toString).filter(name -> name.contains("target")))
                    .isEmpty();
        }
    }

    @Test
    void classesWithoutSourcesAreRemoved() throws Exception {
        Path classes = clone.resolve("corelink-webapp/target/classes/org/corelink");
        Files.createDirectories(classes);
        for (String name : List.of("Kept.class", "Kept$Part.class", "Moved.class", "Moved$Part.class")) {
            Files.createFile(classes.resolve(name));
        }
        Path sources = Files.createDirectories(clone.resolve("corelink-webapp/src/main/java/org/corelink"));
        Files.createFile(sources.resolve("Kept.java"));
        assertThat(onBareNode("ROOT=$PWD; . corelink-host/src/main/sh/prerequisites.sh; remove_stale_classes ."))
                .isEqualTo("\n0");
        assertThat(classes.toFile().list()).containsExactlyInAnyOrder("Kept.class", "Kept$Part.class");
    }

    /** What the script printed, then its exit code. */
    private String onBareNode(String script) throws Exception {
        Process process = new ProcessBuilder(
                        "unshare",
                        "--net",
                        "--mount",
                        "bash",
                        "-c",
                        BARE_MACHINE + "cd \"$0\"; " + script,
                        clone.toString())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return output + "\n" + process.waitFor();
    }
}
