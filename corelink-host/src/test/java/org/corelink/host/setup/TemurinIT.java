package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code temurin.sh} against a local server. Needs root. */
@NeedsRoot
class TemurinIT {
    private static final String PATH = "/usr/sbin:/usr/bin:/sbin:/bin";
    private static final List<String> PROGRAMS = List.of(
            "bash",
            "curl",
            "cut",
            "df",
            "env",
            "flock",
            "getent",
            "grep",
            "gzip",
            "mkdir",
            "mv",
            "readlink",
            "rm",
            "sha256sum",
            "sleep",
            "stat",
            "tail",
            "tar",
            "uname",
            "wget");
    private static final String INSTALL =
            "set -euo pipefail; ROOT=$PWD; source src/main/sh/prerequisites.sh; install_temurin";

    @TempDir
    private Path folder;

    private Path home;
    private Path cache;
    private TemurinServer server;

    @BeforeEach
    void serve() throws Exception {
        home = Files.createDirectory(folder.resolve("home of anna"));
        cache = home.resolve(".cache/corelink");
        server = TemurinServer.withStub(Files.createDirectory(folder.resolve("server")));
    }

    @AfterEach
    void end() {
        server.close();
    }

    @Test
    void theJdkIsDownloadedOnce() throws Exception {
        assertThat(install(PATH))
                .contains("downloading Eclipse Temurin " + TemurinServer.RELEASE + ", 3 MB, to " + cache)
                .endsWith("\n0");
        assertThat(cache.resolve(TemurinServer.RELEASE).resolve("bin/javac")).isExecutable();
        assertNothingElseIsLeft();
        int requests = server.requests();
        assertThat(install(PATH)).doesNotContain("downloading").endsWith("\n0");
        assertThat(server.requests()).isEqualTo(requests);
    }

    @Test
    void anOutdatedJdkGetsItsUpdateOnce() throws Exception {
        assertThat(install(PATH)).endsWith("\n0");
        Path old = Files.move(cache.resolve(TemurinServer.RELEASE), cache.resolve("jdk-25+36"));
        String outdated = "#!/bin/sh\necho 'openjdk version \"25\" 2025-09-16'\n";
        Files.writeString(old.resolve("bin/java"), outdated);
        assertThat(install(PATH)).contains("downloading").endsWith("\n0");

        Files.writeString(cache.resolve(TemurinServer.RELEASE + "/bin/java"), outdated);
        assertThat(install(PATH)).doesNotContain("downloading").endsWith("\n0");
    }

    @Test
    void theCacheFolderCanBeChosen() throws Exception {
        Path chosen = folder.resolve("chosen");
        assertThat(run(Map.of("XDG_CACHE_HOME", chosen.toString()), "bash", "-c", INSTALL))
                .endsWith("\n0");
        assertThat(chosen.resolve("corelink").resolve(TemurinServer.RELEASE)).isDirectory();
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void simultaneousStartsDownloadOnce() throws Exception {
        try (ExecutorService starts = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<String>> results = Stream.generate(() -> starts.submit(() -> install(PATH)))
                    .limit(3)
                    .toList();
            for (Future<String> result : results) {
                assertThat(result.get()).endsWith("\n0");
            }
        }
        assertThat(server.requests()).isEqualTo(3);
    }

    @Test
    void armGetsItsOwnJdk() throws Exception {
        assertThat(install(program("uname", "echo aarch64") + ":" + PATH)).endsWith("\n0");
        assertThat(server.isRequestedFor("aarch64")).isTrue();
        assertThat(server.isRequestedFor("x64")).isFalse();
    }

    /** A release for another architecture needs them. */
    @Test
    void modulesOfAnotherArchitectureAreDownloadedOnce() throws Exception {
        String need = INSTALL.replace("install_temurin", "need_modules aarch64; echo \"$JMODS\"");
        Path modules = cache.resolve("jmods-aarch64-" + TemurinServer.RELEASE);
        assertThat(run(Map.of(), "bash", "-c", need)).endsWith("\n" + modules + "\n0");
        assertThat(modules.resolve("java.base.jmod")).exists();
        int requests = server.requests();
        assertThat(run(Map.of(), "bash", "-c", need)).isEqualTo(modules + "\n0");
        assertThat(server.requests()).isEqualTo(requests);
    }

    @Test
    void modulesCanBeCopiedWhereNoServerIsReached() throws Exception {
        server.close();
        String need = INSTALL.replace("install_temurin", "need_modules aarch64");
        assertThat(run(Map.of(), "bash", "-c", need))
                .contains(
                        "Check the network",
                        "copy the folder jmods",
                        cache.resolve("jmods-aarch64-jdk-25").toString())
                .endsWith("\n3");
    }

    @Test
    void wgetReplacesCurl() throws Exception {
        assertThat(install(pathWithout("curl"))).endsWith("\n0");
        assertThat(cache.resolve(TemurinServer.RELEASE)).isDirectory();
    }

    @Test
    void aWrongChecksumIsRefused() throws Exception {
        server.damage();
        assertThat(install(PATH)).contains("wrong checksum", "Run it again").endsWith("\n3");
        assertNothingIsInstalled();
    }

    @ParameterizedTest
    @ValueSource(strings = {"wget", "curl"})
    void aTruncatedDownloadIsRefused(String other) throws Exception {
        server.cutShort();
        assertThat(install(pathWithout(other)))
                .contains("cannot be installed from " + server.address(), "Run it again")
                .endsWith("\n3");
        assertNothingIsInstalled();
    }

    @ParameterizedTest
    @ValueSource(strings = {"wget", "curl"})
    void aServerThatCannotBeReachedIsNamed(String other) throws Exception {
        server.close();
        assertThat(install(pathWithout(other)))
                .contains(server.address() + " cannot be reached", "Check the network", "JAVA_HOME=")
                .endsWith("\n3");
        assertNothingIsInstalled();
    }

    @Test
    void aServerWithoutTheJdkIsNamed() throws Exception {
        server.withdraw();
        assertThat(install(PATH))
                .contains(server.address() + " offers no JDK 25", "JAVA_HOME=")
                .endsWith("\n3");
        assertNothingIsInstalled();
    }

    /** Too small for the archive, and too small for the unpacked JDK. */
    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void aFullDiskIsNamed(int megabytes) throws Exception {
        String disk = "mount -t tmpfs -o size=" + megabytes + "m none \"$HOME\" && bash -c \"$0\"; code=$?;"
                + " find \"$HOME\" -size +0 -type f; exit $code";
        assertThat(run(Map.of(), "unshare", "--mount", "sh", "-c", disk, INSTALL))
                .contains("no space is left in " + cache, "XDG_CACHE_HOME")
                .doesNotContain("\n" + home)
                .endsWith("\n3");
    }

    /** Without apt-get, nothing can install the program. */
    @ParameterizedTest
    @ValueSource(strings = {"curl", "tar", "gzip"})
    void aMissingProgramIsNamed(String program) throws Exception {
        assertThat(install(pathWithout("apt-get", "wget", program)))
                .contains(program + " is missing", "no apt-get", "Install it")
                .endsWith("\n3");
        assertNothingIsInstalled();
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "TERM", "HUP"})
    void anInterruptedDownloadLeavesNothing(String signal) throws Exception {
        server.stall();
        // In a process group of its own, like the foreground of a terminal.
        String interrupt = "setsid env --default-signal bash -c \"$0\" & "
                + "until [ -s \"$HOME/.cache/corelink/.new/jdk.tar.gz\" ]; do sleep 0.1; done; kill -" + signal
                + " -- -$!; wait $!";
        assertThat(run(Map.of(), "bash", "-c", interrupt, INSTALL)).doesNotEndWith("\n0");
        // The signal may reach the shell that cleans up last.
        eventually(this::assertNothingIsInstalled);
    }

    @Test
    void theRestOfAKilledDownloadIsRemoved() throws Exception {
        Files.createDirectories(cache.resolve(".new/jdk"));
        assertThat(install(PATH)).endsWith("\n0");
        assertNothingElseIsLeft();
    }

    private String install(String path) throws Exception {
        return run(Map.of("PATH", path), "bash", "-c", INSTALL);
    }

    private String run(Map<String, String> changes, String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of("HOME", home.toString(), "PATH", PATH, "CORELINK_JDK_SERVER", server.address()));
        builder.environment().putAll(changes);
        return Shell.run(builder);
    }

    /** A folder with this program alone. */
    private String program(String name, String script) throws IOException {
        Path programs = Files.createDirectories(folder.resolve("programs"));
        Files.writeString(programs.resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(programs.resolve(name), PosixFilePermissions.fromString("rwxr-xr-x"));
        return programs.toString();
    }

    /** A folder with what the script needs, without these programs. */
    private String pathWithout(String... names) throws IOException {
        String programs = "";
        for (String name : PROGRAMS) {
            if (!List.of(names).contains(name)) {
                programs = program(name, "exec /usr/bin/" + name + " \"$@\"");
            }
        }
        return programs;
    }

    private void assertNothingIsInstalled() throws IOException {
        assertThat(cache.resolve(TemurinServer.RELEASE)).doesNotExist();
        assertNothingElseIsLeft();
    }

    private void assertNothingElseIsLeft() throws IOException {
        if (Files.exists(cache)) {
            try (Stream<Path> files = Files.list(cache)) {
                assertThat(files.map(file -> file.getFileName().toString())).isSubsetOf(".lock", TemurinServer.RELEASE);
            }
        }
    }
}
