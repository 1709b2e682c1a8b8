package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.host.release.ServedConsole;
import org.corelink.host.release.Shell;
import org.corelink.testing.FreePorts;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The application on hosts that are set up in unusual but valid ways: a person signs in and sees a GPU. Needs root. */
@NeedsRoot
class UnusualHostIT {
    /**
     * A folder with an umlaut, a space and {@code #}, a language without umlauts, and a home from which no program may run.
     * ASCII alone, whatever the language of this test is.
     */
    private static final String START = """
        folder=$1 image=$2 user=$3
        shift 3
        odd=$folder/$(printf 'Gr\\303\\274\\303\\237e # 1')
        home=$odd/home/$user
        if [ ! -e "$folder/odd" ]; then
            mkdir "$odd"
            cp -a "$image" "$odd/corelink"
            ln -s "$odd" "$folder/odd"
        fi
        mkdir -p "$home"
        chown "$user" "$home"
        mount --bind "$home" "$home"
        mount -o remount,bind,noexec "$home"
        exec setpriv --reuid "$user" --regid "$user" --init-groups env -i HOME="$home" LANG=C LC_ALL=C \\
            PATH="$folder/programs:/usr/sbin:/usr/bin:/sbin:/bin" "$odd/corelink/bin/corelink" "$@"
        """;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void installGpus() throws IOException {
        ServedConsole.installGpus(folder.resolve("programs"));
    }

    /** The test with a user has the same unusual host, and {@code ServeIT} starts consoles of root. */
    @Test
    void consoleOfRootShowsAGpu() throws Exception {
        try (AdministratorAccount _ = AdministratorAccount.create()) {
            assertGpuIsShown("root");
        }
    }

    @Test
    void consoleOfAUserShowsAGpuAndNamesTheRepairOfAFileThatRootHasLeft() throws Exception {
        String user = AdministratorAccount.NAME;
        try (AdministratorAccount _ = AdministratorAccount.create()) {
            assertGpuIsShown(user);
            assertThat(Shell.run("sh", "-c", "chown root \"$0\"/.corelink/data/*/gossip-identity", homeOf(user)))
                    .isEqualTo("\n0");
            List<String> again = new ArrayList<>(startBy(user));
            again.addAll(List.of("--serve", "--interface", "lo", "--port", Integer.toString(FreePorts.pair())));
            String refused = Shell.run(again);
            assertThat(refused).contains("owned by another user").endsWith("\n1");
            Matcher repair = Pattern.compile("To fix this, run: sudo (.*)").matcher(refused);
            assertThat(repair.find()).isTrue();
            // By a file, since this test's own language may have no umlaut.
            Path pasted = Files.writeString(folder.resolve("pasted"), repair.group(1));
            assertThat(Shell.run("sh", pasted.toString())).isEqualTo("\n0");
            ServedConsole.start(startBy(user)).close();
        }
    }

    private static void assertGpuIsShown(String user) throws Exception {
        try (ServedConsole console = ServedConsole.start(startBy(user))) {
            console.awaitGpu(
                    Path.of(homeOf(user), ".corelink/ca/ca.crt"),
                    AdministratorAccount.NAME,
                    AdministratorAccount.PASSWORD);
            // On a busy host, the first answer may take too long.
            eventually(() -> assertThat(nodesAsNobody(console.port()))
                    .contains("nobody is a system account")
                    .endsWith("\n1"));
        }
    }

    private static String homeOf(String user) {
        return folder.resolve("odd/home").resolve(user).toString();
    }

    /** A command that becomes CoreLink, run by that user. */
    private static List<String> startBy(String user) throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        return List.of(
                "unshare",
                "--mount",
                "sh",
                "-euc",
                START,
                "start",
                folder.toString(),
                AssembledImage.FOLDER.toString(),
                user);
    }

    /** The table in the terminal, for a user who has never started CoreLink. */
    private static String nodesAsNobody(int port) throws Exception {
        List<String> command = List.of(
                "setpriv",
                "--reuid",
                "nobody",
                "--clear-groups",
                folder.resolve("odd/corelink/bin/corelink").toString(),
                "--nodes",
                "--port",
                Integer.toString(port));
        return Shell.run(Map.of("HOME", "/nonexistent", "PATH", "/usr/bin:/bin"), command);
    }
}
