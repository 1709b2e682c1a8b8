package org.corelink.host.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code get-corelink.sh} against a web server of this node, with releases that are small. Needs root. */
@NeedsRoot
public class GetCorelinkIT {
    private static final Path SOURCES = Path.of(System.getProperty("corelink.sources"));
    private static final String PATH = "/usr/bin:/bin";
    /** What of a system the script asks for, the clients apart. */
    private static final List<String> PROGRAMS = List.of(
            "cat",
            "cut",
            "df",
            "dirname",
            "find",
            "gzip",
            "id",
            "ln",
            "mkdir",
            "mktemp",
            "mv",
            "readlink",
            "rm",
            "sha256sum",
            "tar",
            "timeout",
            "uname");

    private static final int LARGE = 3 << 20;
    private static final int SMALL = 1 << 10;

    @TempDir
    private Path folder;

    private Path release;
    private Path home;
    private WebFolder web;

    @BeforeEach
    void serve() throws IOException {
        release = Files.createDirectory(folder.resolve("release"));
        home = Files.createDirectory(folder.resolve("home of anna"));
        web = new WebFolder(release);
    }

    @AfterEach
    void end() {
        web.close();
    }

    @Test
    void theVersionIsInstalledAndTheCommandLeadsToIt() throws Exception {
        publish("1.00.0");
        assertThat(get("1.00.0")).contains("CoreLink 1.00.0 is ready").endsWith("\n0");
        assertThat(corelink()).isEqualTo("1.00.0 rehearsed\n0");
        assertThat(Files.getPosixFilePermissions(home.resolve(".corelink")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertNothingIsLeftOver();
    }

    @Test
    void theLinesOfTheDocumentationInstallAndRemoveIt() throws Exception {
        publish("1.00.0");
        Files.copy(script("1.00.0"), release.resolve("get-corelink.sh"));
        String lines = String.join("\n", DocumentedCommands.under("install.md", "## Install without root"))
                .replace("https://releases.example.org/corelink", web.address());
        assertThat(lines).contains(web.address());
        assertThat(run(Map.of("HOME", home.toString(), "PATH", PATH), "sh", "-ec", lines))
                .endsWith("1.00.0 rehearsed --version\n0");
        assertThat(home.resolve(".corelink")).isEmptyDirectory();
        assertThat(home.resolve(".local/bin")).isEmptyDirectory();
    }

    @Test
    void eachArchitectureHasItsArchive() throws Exception {
        publish("1.00.0");
        for (String end : List.of("", ".sha256")) {
            Files.move(release.resolve(archive("1.00.0") + end), release.resolve(archive("1.00.0", "aarch64") + end));
        }
        assertThat(get("1.00.0", PATH)).contains("Couldn't download").endsWith("\n1");
        assertThat(get("1.00.0", on("aarch64"))).endsWith("\n0");
        assertThat(corelink()).startsWith("1.00.0");
        assertThat(get("1.00.0", on("riscv64")))
                .contains("x86-64 or 64-bit ARM (aarch64), but this is Linux on riscv64")
                .endsWith("\n3");
    }

    /** The programs of a host with another processor. */
    private String on(String architecture) throws IOException {
        Path programs = folder.resolve(architecture);
        program(programs.resolve("uname"), "[ \"$1\" = -m ] && echo " + architecture + " || echo Linux");
        return programs + ":" + PATH;
    }

    @Test
    void buildThatCannotRunLeavesTheInstalledOne() throws Exception {
        publish("1.00.0");
        assertThat(get("1.00.0")).endsWith("\n0");
        publish("1.00.1");
        program(folder.resolve("corelink-1.00.1/bin/corelink"), "echo 'GLIBC_2.99 not found' >&2; exit 1");
        pack("1.00.1");
        assertThat(get("1.00.1"))
                .contains("doesn't run on this node: GLIBC_2.99 not found")
                .endsWith("\n1");
        assertThat(corelink()).isEqualTo("1.00.0 rehearsed\n0");
        assertNothingIsLeftOver();
    }

    @Test
    void wgetWillDo() throws Exception {
        publish("1.00.0");
        assertThat(get("1.00.0", only("wget"))).endsWith("\n0");
        assertThat(corelink()).startsWith("1.00.0");
    }

    @Test
    void argumentsAreForCorelink() throws Exception {
        publish("1.00.0");
        assertThat(get("1.00.0", PATH, "--start", "--port", "8443"))
                .endsWith("1.00.0 rehearsed --start --port 8443\n0");
    }

    @Test
    void anArchiveWithAnotherHashIsNotInstalled() throws Exception {
        publish("1.00.0");
        Path script = script("1.00.0");
        Files.write(release.resolve(archive("1.00.0")), new byte[] {0}, StandardOpenOption.APPEND);
        assertThat(run(environment(PATH), "sh", script.toString()))
                .contains("Its SHA-256 is", "Nothing was installed.")
                .endsWith("\n1");
        assertNothingIsInstalled();
    }

    @ParameterizedTest
    @ValueSource(strings = {"curl", "wget"})
    void aDownloadThatIsCutInstallsNothing(String client) throws Exception {
        publish("1.00.0");
        web.cutShort(archive("1.00.0"));
        assertThat(get("1.00.0", only(client)))
                .contains("Couldn't download", "Nothing was installed.")
                .endsWith("\n1");
        assertNothingIsInstalled();
    }

    @Test
    void aServerWithoutTheReleaseIsNamed() throws Exception {
        assertThat(get("1.00.0")).contains(web.address(), "Couldn't download").endsWith("\n1");
        assertNothingIsInstalled();
    }

    /** As on a network where people must sign in first. */
    @Test
    void aPageInPlaceOfTheArchiveIsRefused() throws Exception {
        publish("1.00.0");
        Path script = script("1.00.0");
        Files.writeString(release.resolve(archive("1.00.0")), "<html>Sign in first</html>\n");
        assertThat(run(environment(PATH), "sh", script.toString()))
                .contains("is corrupt or from a different build", "Nothing was installed.")
                .endsWith("\n1");
        assertNothingIsInstalled();
    }

    /** Too small for the archive, and too small for what is in it. */
    @ParameterizedTest
    @ValueSource(ints = {LARGE - (1 << 20), LARGE + (1 << 20)})
    void aFullDiskIsNamed(int size) throws Exception {
        publish("1.00.0", LARGE);
        String words = run(
                environment(PATH),
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount -t tmpfs -o size=" + size
                        + " none \"$HOME\" && sh \"$0\"; code=$?; find \"$HOME\" -type f; exit $code",
                script("1.00.0").toString());
        assertThat(words)
                .contains("No space left in " + home, "Nothing was installed.")
                .doesNotContain(home + "/.corelink/app/1.00.0")
                .endsWith("\n1");
    }

    @Test
    void withoutCurlAndWgetItSaysWhatToInstall() throws Exception {
        publish("1.00.0");
        assertThat(get("1.00.0", only()))
                .contains("Neither curl nor wget", "apt-get install curl")
                .endsWith("\n3");
        assertNothingIsInstalled();
    }

    @Test
    void anUpgradeKeepsTheOldVersionUntilTheNewOneIsComplete() throws Exception {
        publish("1.00.0");
        publish("1.00.1");
        get("1.00.0");
        web.cutShort(archive("1.00.1"));
        assertThat(get("1.00.1")).endsWith("\n1");
        assertThat(corelink()).startsWith("1.00.0");
        web.close();
        web = new WebFolder(release);
        assertThat(get("1.00.1"))
                .contains("CoreLink 1.00.0 is still in " + home)
                .endsWith("\n0");
        assertThat(corelink()).startsWith("1.00.1");
        assertThat(home.resolve(".corelink/app/1.00.0")).isDirectory();
        assertNothingIsLeftOver();
    }

    @Test
    void aVersionThatIsThereIsNotFetchedAgain() throws Exception {
        publish("1.00.0");
        get("1.00.0");
        int before = web.requests();
        assertThat(get("1.00.0"))
                .contains("CoreLink 1.00.0 is already installed")
                .endsWith("\n0");
        assertThat(web.requests()).isEqualTo(before);
        assertThat(corelink()).startsWith("1.00.0");
    }

    @Test
    void anotherBuildWithTheSameVersionIsInstalledBesideIt() throws Exception {
        publish("1.00.0");
        get("1.00.0");
        Path first = home.resolve(".corelink/app/current").toRealPath();
        publish("1.00.0", 2 * SMALL);
        assertThat(get("1.00.0"))
                .doesNotContain("already installed")
                .contains("CoreLink 1.00.0 is still in " + home)
                .endsWith("\n0");
        Path second = home.resolve(".corelink/app/current").toRealPath();
        assertThat(second.resolve("noise")).hasSize(2 * SMALL);
        assertThat(first.resolve("noise")).hasSize(SMALL);
        assertThat(get("1.00.0")).contains("already installed");
        assertThat(home.resolve(".corelink/app/current").toRealPath()).isEqualTo(second);
    }

    /** Versions before this check have no hash. */
    @Test
    void buildWithoutHashIsAnotherOne() throws Exception {
        publish("1.00.0");
        Files.createDirectories(home.resolve(".corelink/app/1.00.0"));
        assertThat(get("1.00.0")).contains("is ready").endsWith("\n0");
        assertThat(corelink()).startsWith("1.00.0 rehearsed");
    }

    @Test
    void aHomeThatCannotBeWrittenIsNamed() throws Exception {
        publish("1.00.0");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        String words = run(
                environment(PATH),
                "setpriv",
                "--reuid",
                "65534",
                "--regid",
                "65534",
                "--clear-groups",
                "sh",
                script("1.00.0").toString());
        assertThat(words).contains("an't write to", "Nothing was installed.").endsWith("\n1");
        assertNothingIsInstalled();
    }

    @Test
    void aCommandOfSomebodyElseIsLeftAlone() throws Exception {
        publish("1.00.0");
        Path other = Files.createDirectories(home.resolve(".local/bin")).resolve("corelink");
        Files.writeString(other, "mine");
        assertThat(get("1.00.0")).contains("Move it aside first").endsWith("\n1");
        assertThat(other).hasContent("mine");
    }

    @Test
    void halfOfTheScriptDoesNothing() throws Exception {
        publish("1.00.0");
        String whole = Files.readString(script("1.00.0"));
        for (int lines = (int) whole.lines().count() - 1; lines > 0; lines -= 10) {
            String part = whole.lines().limit(lines).collect(Collectors.joining("\n", "", "\n"));
            run(environment(PATH), "sh", "-c", part);
            assertThat(home).as(part).isEmptyDirectory();
        }
    }

    @Test
    void withoutAnAddressItAsksForOne() throws Exception {
        assertThat(run(
                        Map.of("HOME", home.toString(), "PATH", PATH),
                        "sh",
                        script("1.00.0").toString()))
                .contains("CORELINK_RELEASE=https://")
                .endsWith("\n2");
    }

    private void publish(String version) throws Exception {
        publish(version, SMALL);
    }

    /** An archive with a command that tells its version, and its hash. */
    private void publish(String version, int size) throws Exception {
        Path content = Files.createDirectories(folder.resolve("corelink-" + version));
        byte[] noise = new byte[size];
        new Random(1).nextBytes(noise);
        Files.write(content.resolve("noise"), noise);
        program(
                content.resolve("bin/corelink"),
                "echo " + version + " $(cat \"$(dirname \"$(readlink -f \"$0\")\")/made\") \"$@\"");
        program(content.resolve("lib/rehearse"), "echo rehearsed >\"${0%/lib/rehearse}/bin/made\"");
        pack(version);
    }

    private void pack(String version) throws Exception {
        assertThat(Shell.run(
                        "bash",
                        "-c",
                        "cd \"$1\" && tar -czf \"$2/$3\" \"corelink-$0\" && cd \"$2\" && sha256sum \"$3\""
                                + " >\"$3.sha256\"",
                        version,
                        folder.toString(),
                        release.toString(),
                        archive(version)))
                .isEqualTo("\n0");
    }

    private static void program(Path file, String script) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static String archive(String version) {
        return archive(version, "x64");
    }

    private static String archive(String version, String architecture) {
        return "corelink-" + version + "-linux-" + architecture + ".tar.gz";
    }

    /** As it is released with the archives; with any hash for those that do not exist. */
    private Path script(String version) throws Exception {
        for (String architecture : List.of("x64", "aarch64")) {
            Path hash = release.resolve(archive(version, architecture) + ".sha256");
            if (!Files.exists(hash)) {
                Files.writeString(hash, "0".repeat(64) + "  " + archive(version, architecture) + "\n");
            }
        }
        assertThat(Shell.run(
                        "bash",
                        "-c",
                        "cd \"$0\"; source corelink-host/src/main/sh/prerequisites.sh; source"
                                + " corelink-host/src/main/sh/release.sh; installer . \"$1\" \"$2\"",
                        SOURCES.toString(),
                        release.toString(),
                        version))
                .isEqualTo("\n0");
        return Files.move(
                release.resolve("get-corelink.sh"),
                folder.resolve("get-corelink-" + version + ".sh"),
                StandardCopyOption.REPLACE_EXISTING);
    }

    private String get(String version) throws Exception {
        return get(version, PATH);
    }

    private String get(String version, String path, String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of("/bin/sh", script(version).toString()));
        command.addAll(List.of(arguments));
        return Shell.run(environment(path), command);
    }

    private static String run(Map<String, String> environment, String... command) throws Exception {
        return Shell.run(environment, List.of(command));
    }

    private Map<String, String> environment(String path) {
        return Map.of("HOME", home.toString(), "PATH", path, "CORELINK_RELEASE", web.address() + "/");
    }

    private String corelink() throws Exception {
        return run(Map.of("PATH", PATH), home.resolve(".local/bin/corelink").toString());
    }

    /** A folder with the programs that the script needs, and with these clients alone. */
    private String only(String... clients) throws IOException {
        Path programs = Files.createDirectory(folder.resolve("programs"));
        for (String name : Stream.concat(PROGRAMS.stream(), Stream.of(clients)).toList()) {
            Files.writeString(programs.resolve(name), "#!/bin/sh\nexec /usr/bin/" + name + " \"$@\"\n");
            Files.setPosixFilePermissions(programs.resolve(name), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        return programs.toString();
    }

    private void assertNothingIsInstalled() throws IOException {
        assertThat(home.resolve(".local/bin/corelink")).doesNotExist();
        assertThat(home.resolve(".corelink/app/current")).doesNotExist();
        assertNothingIsLeftOver();
    }

    private void assertNothingIsLeftOver() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .noneMatch(name -> name.startsWith(".new-") || name.startsWith(".current-"));
        }
    }
}
