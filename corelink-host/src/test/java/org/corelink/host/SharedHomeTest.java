package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launchers in a home directory that nodes with different CPUs share. {@code CPU} is what {@code uname -m} prints. */
class SharedHomeTest {
    private static final Path SOURCES =
            Path.of(System.getProperty("corelink.root", "..")).toAbsolutePath().normalize();

    /** Replaces Maven. */
    private static final String CLONE = """
        set -euo pipefail
        ROOT=$PWD
        . "$SOURCES/corelink-host/src/main/sh/prerequisites.sh"
        . "$SOURCES/corelink-host/src/main/sh/build.sh"
        need_jdk() { :; }
        need_maven() { :; }
        maven() {
            echo "$CPU" >>builds
            mkdir -p corelink-host/target/corelink/runtime/lib
            touch corelink-host/target/corelink/runtime/lib/corelink.aot
            echo "$CPU" >corelink-host/target/corelink/runtime/release
        }
        start() { export CPU=$1; build "$ROOT"; }
        mkdir -p docker; touch pom.xml NOTICE LICENSE
        """;

    @TempDir
    private Path home;

    @BeforeEach
    void chooseCpuByVariable() throws IOException {
        program("path/uname", "#!/bin/sh\necho \"$CPU\"\n");
    }

    private void program(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text, StandardCharsets.ISO_8859_1);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private String bash(String script) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", "PATH=$PWD/path:$PATH\n" + script)
                .directory(home.toFile())
                .redirectErrorStream(true);
        builder.environment().put("SOURCES", SOURCES.toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return output + "exit " + process.waitFor();
    }

    @Test
    void eachArchitectureBuildsOnceAlsoAtTheSameTime() throws Exception {
        assertThat(bash(CLONE + """
            for cpu in x86_64 aarch64 x86_64 aarch64; do (start $cpu) & done; wait
            for cpu in x86_64 aarch64; do start $cpu; echo "$cpu runs $(<"$IMAGE/runtime/release")"; done
            """)).endsWith("x86_64 runs x86_64\naarch64 runs aarch64\nexit 0");
        assertThat(Files.readAllLines(home.resolve("builds"))).containsExactlyInAnyOrder("x86_64", "aarch64");
    }

    @Test
    void newBuildKeepsOnlyImagesThatAreInUse() throws Exception {
        assertThat(bash(CLONE + """
            start x86_64; used=$IMAGE; hold_image
            echo 2 >NOTICE; start x86_64; unused=$IMAGE
            echo 3 >NOTICE; start x86_64
            [[ -d $used && ! -e $unused ]]
            """)).endsWith("exit 0");
    }

    @Test
    void jdkOfAnotherArchitectureIsNotUsed() throws Exception {
        program("jdk/bin/java", "");
        program("jdk/bin/javac", "");
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"25.0.3\"\nOS_ARCH=\"aarch64\"\n");
        assertThat(bash(CLONE + "CPU=aarch64 is_jdk jdk")).isEqualTo("exit 0");
        assertThat(bash(CLONE + "CPU=x86_64 is_jdk jdk")).isEqualTo("exit 1");
    }

    /** Its Java has only the start of an ELF header, with the machine type. */
    private void install(String name, char machine) throws IOException {
        program(name + "/bin/corelink", Files.readString(SOURCES.resolve("corelink-host/src/main/image/bin/corelink")));
        program(name + "/lib/launch", "#!/bin/sh\necho " + name + "\n");
        program(name + "/runtime/bin/java", "\177ELF" + "\0".repeat(14) + machine + "\0");
    }

    @Test
    void archiveForAnotherArchitectureSaysSoOrHandsOver() throws Exception {
        install("intel", (char) 0x3e);
        assertThat(bash("CPU=x86_64 intel/bin/corelink --version")).isEqualTo("intel\nexit 0");
        assertThat(bash("CPU=aarch64 intel/bin/corelink --version"))
                .contains("is for x86_64, but this node is aarch64", "get-corelink.sh")
                .endsWith("exit 3");
        install("arm", (char) 0xb7);
        Files.createSymbolicLink(home.resolve("current-aarch64"), Path.of("arm"));
        assertThat(bash("CPU=aarch64 intel/bin/corelink --version")).isEqualTo("arm\nexit 0");
    }

    @ParameterizedTest
    @CsvSource({
        "GLIBC_2.2.5 GLIBC_2.9 GLIBCXX_3.4.40, glibc 2.17 or later (from Ubuntu 20.04 and Debian 11 on)",
        "GLIBC_2.35 GLIBC_2.4, glibc 2.35 or later (from Ubuntu 22.04 and Debian 12 on)",
        "GLIBC_2.34 GLIBC_ABI_DT_RELR, glibc 2.36 or later (from Ubuntu 24.04 and Debian 12 on)",
        "GLIBC_2.50, glibc 2.50 or later"
    })
    void newestSymbolVersionSaysWhereARuntimeWorks(String symbols, String text) throws Exception {
        program("jdk/lib/server/libjvm.so", symbols.replace(' ', '\0'));
        assertThat(bash(CLONE + "ln -s jdk link; describe_glibc $(needed_glibc link)"))
                .isEqualTo(text + "\nexit 0");
    }

    @ParameterizedTest
    @CsvSource({"target/site/index.html, 1", "src/site/markdown/jobs.md, 2", "CHANGELOG.md, 2"})
    void manualIsASourceAndItsSiteIsNot(String file, int builds) throws Exception {
        assertThat(bash(CLONE + "start x86_64; install -D NOTICE " + file + "; start x86_64"))
                .endsWith("exit 0");
        assertThat(Files.readAllLines(home.resolve("builds"))).hasSize(builds);
    }
}
