package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsRoot;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code prerequisites.sh} asks apt for, with stand-ins for apt. Needs root. */
@NeedsRoot
class PackagesIT {
    private static final String SCRIPT = "set -euo pipefail; ROOT=$PWD; source src/main/sh/prerequisites.sh; ";

    @TempDir
    private Path folder;

    /** The answer is longer than the buffer of a pipe. */
    @Test
    void aLongAnswerNeverHidesAPackage() throws Exception {
        program("apt-cache", "echo Package: chromium-driver; seq 20000");
        assertThat(bash("for _ in {1..100}; do is_offered chromium-driver || echo missed; done"))
                .isEqualTo("\n0");
    }

    @Test
    void anUnknownPackageIsNotOffered() throws Exception {
        program("apt-cache", "echo 'N: Unable to locate package' >&2; exit 100");
        assertThat(bash("is_offered chromium-driver")).isEqualTo("\n1");
    }

    @Test
    void aPackagedJdkIsPreferred() throws Exception {
        program("apt-cache", "echo Package: $2");
        program("apt-get", "echo \"$@\" >>\"$HOME/installed\"");
        assertThat(bash("find_jdk() { [[ -e $HOME/installed ]]; }; need_jdk"))
                .contains("A JDK 25 is missing: installing openjdk-25-jdk-headless")
                .endsWith("\n0");
        assertThat(folder.resolve("installed")).content().contains("install", "openjdk-25-jdk-headless");
    }

    @Test
    void temurinIsInstalledWhereNoJdkIsPackaged() throws Exception {
        program("apt-cache", "[ $2 = default-jdk-headless ] && echo Package: $2");
        assertThat(bash("find_jdk() { [[ -n ${JDK:-} ]]; }; install_temurin() { JDK=temurin; }; need_jdk; echo $JDK"))
                .isEqualTo("bash: A JDK 25 is missing, and no package provides it\ntemurin\n0");
    }

    /** Sudo asks for a password, and then refuses, or there is no terminal for the question. */
    @Test
    void refusalOfSudoIsLikeAHostWithoutIt() throws Exception {
        program("apt-cache", "echo Package: $2");
        program("sudo", "echo 'anna is not in the sudoers file.' >&2; exit 1");
        assertThat(asUser("find_jdk() { [[ -n ${JDK:-} ]]; }; install_temurin() { JDK=temurin; }; need_jdk; echo $JDK"))
                .contains(
                        "anna is not in the sudoers file.",
                        "A JDK 25 is missing, and sudo does not let",
                        "\ntemurin\n0");
        assertThat(asUser("need_command maven no-such-program; echo installed"))
                .containsOnlyOnce("sudoers")
                .contains(
                        "no-such-program is missing, and sudo does not let",
                        "As root: NEEDRESTART_SUSPEND=1 apt-get install maven")
                .endsWith("\n3");
    }

    @Test
    void installedPackagesNeedNoSudo() throws Exception {
        program("sudo", "echo sudo was asked");
        assertThat(asUser("need_command bash bash; need_pam; find_jdk() { true; }; need_jdk"))
                .isEqualTo("\n0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        echo Apache Maven 3.10.0     | using mvn
        echo Apache Maven 3.11.2     | using mvn
        echo Apache Maven 4.0.0-rc-4 | using mvn
        echo Apache Maven 3.9.16     | is Maven 3.9.16, but the build needs 3.10 download_maven using downloaded
        exit 1                       | doesn't start on JDK 25 download_maven using downloaded
                                     | Maven is missing download_maven using downloaded
        """)
    void mavenIsOnlyDownloadedIfThatOfTheSystemWillNotDo(@Nullable String installed, String expected) throws Exception {
        if (installed != null) {
            program("mvn", installed);
        }
        String hideOtherMaven =
                "command() { if [[ $2 == mvn ]]; then ls \"$HOME/mvn\" 2>/dev/null; else builtin command \"$@\"; fi;"
                        + " }; ";
        // The owner of the checkout may have no access to the stand-ins.
        String stayRoot = "as_owner() { \"${@:2}\"; }; ";
        String output = bash(hideOtherMaven + stayRoot
                + "JDK=jdk; download() { echo \"$1\"; }; need_maven; echo \"using ${MVN/*maven-3*/downloaded}\"");
        assertThat(output.replace('\n', ' ')).endsWith(expected + " 0");
    }

    private String asUser(String script) throws Exception {
        return Shell.run(
                Map.of("HOME", folder.toString(), "PATH", folder + ":/usr/sbin:/usr/bin:/sbin:/bin"),
                List.of(
                        "bash",
                        "-euo",
                        "pipefail",
                        "-c",
                        "cp -r src/main/sh/*.sh \"$HOME\"; chmod -R a+rX \"$HOME\"; cd \"$HOME\";"
                                + " exec setpriv --reuid 65534 --regid 65534 --clear-groups bash -c \"$0\"",
                        "set -euo pipefail; ROOT=$PWD; source ./prerequisites.sh; " + script));
    }

    private void program(String name, String script) throws IOException {
        Path program = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private String bash(String script) throws Exception {
        return Shell.run(
                Map.of("HOME", folder.toString(), "PATH", folder + ":/usr/sbin:/usr/bin:/sbin:/bin"),
                List.of("bash", "-c", SCRIPT + script));
    }
}
