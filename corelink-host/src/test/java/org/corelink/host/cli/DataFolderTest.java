package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.corelink.gossip.Mode;
import org.corelink.host.machine.RecordingRunner;
import org.corelink.server.config.ServerConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sealed node stays sealed, whatever people type as its data folder. */
class DataFolderTest {
    private final RecordingTerminal terminal = new RecordingTerminal();
    private final RecordingStarter starter = new RecordingStarter();

    @TempDir
    private Path home;

    private Path system;

    @BeforeEach
    void makeFolders() throws Exception {
        system = Files.createDirectory(home.resolve("etc")).resolve("corelink.conf");
    }

    private void seal(Path folder) {
        assertThat(run("--seal", "--gossip", "sealed", "--data", folder.toString()))
                .isEqualTo(ExitCode.DONE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data = 'HOME/svc'",
                "data = \"HOME/svc\"",
                "data = \u201CHOME/svc\u201D",
                "data = HOME/svc/",
                "data = ~/svc",
                "data = '~/svc'",
                "data = $HOME/svc",
                "data = ${HOME}/svc",
                "data = ~bert/../svc",
                "data = ../svc",
                "data = HOME/svc   # the service"
            })
    void sealedNodeIsFoundByEachSpellingInTheSettings(String line) throws Exception {
        seal(home.resolve("svc"));
        Files.createDirectory(home.resolve("bert"));
        Files.writeString(system, line.replace("HOME/", home + "/").replace("$" + home, "$HOME") + "\n");
        assertThat(run("--serve")).as(terminal.allProblems()).isEqualTo(ExitCode.DONE);
        assertStartedSealed();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--data=~/svc", "--data=$HOME/svc", "--data='~/svc'", "--data=~bert/../svc"})
    void sealedNodeIsFoundByEachSpellingOfTheOption(String option) throws Exception {
        seal(home.resolve("svc"));
        Files.createDirectory(home.resolve("bert"));
        assertThat(run("--serve", option)).as(terminal.allProblems()).isEqualTo(ExitCode.DONE);
        assertStartedSealed();
    }

    private void assertStartedSealed() throws Exception {
        ServerConfig started = starter.started.getLast();
        assertThat(started.mode()).isEqualTo(Mode.SEALED);
        assertThat(started.data().toRealPath()).startsWith(home.resolve("svc").toRealPath());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--serve", "--start", "--seal", "--invite", "--agent", "--regen-cert", "--rotate-keys"})
    void missingFolderOfASettingsFileIsReportedAndNotCreated(String command) throws Exception {
        Files.writeString(system, "port = 8443\ndata = /nowhere/corelink\n");
        assertThat(run(command)).isEqualTo(ExitCode.PREREQUISITE_MISSING);
        assertThat(terminal.allProblems())
                .contains(system + ", line 2: the data directory /nowhere/corelink doesn't exist")
                .contains("--data /nowhere/corelink");
        assertThat(starter.started).isEmpty();
        assertThat(Path.of("/nowhere")).doesNotExist();
    }

    /** A mount point is an empty folder while its disk is missing. */
    @Test
    void emptyFolderOfASettingsFileBecomesANodeOnlyOnRequest() throws Exception {
        Path folder = privateFolder("disk");
        Files.writeString(system, "data = " + folder + "\n");
        assertThat(run("--serve")).isEqualTo(ExitCode.PREREQUISITE_MISSING);
        assertThat(terminal.allProblems())
                .contains("doesn't contain a node yet")
                .contains("--data " + folder);
        assertThat(folder).isEmptyDirectory();
        assertThat(run("--serve", "--data", folder.toString())).isEqualTo(ExitCode.DONE);
        assertThat(run("--serve")).isEqualTo(ExitCode.DONE);
        assertThat(starter.started).hasSize(2);
    }

    @Test
    void folderOnAMissingDiskIsNeverFilled() throws Exception {
        Path folder = Files.createDirectories(home.resolve("unmounted/corelink"));
        assertThat(run("--serve", "--data", folder.toString())).isEqualTo(ExitCode.PREREQUISITE_MISSING);
        assertThat(terminal.allProblems())
                .contains("isn't mounted")
                .contains("sudo mount " + home.resolve("unmounted"));
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void missingHomeIsNotCreated() {
        Path missing = home.resolve("anna");
        assertThat(run(missing, "--serve")).isEqualTo(ExitCode.PREREQUISITE_MISSING);
        assertThat(terminal.allProblems()).contains("home directory " + missing + " doesn't exist");
        assertThat(missing).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--data=", "--data=''", "--data=~nobody-here/x", "--data=/srv/$USER/x"})
    void pathThatIsNotUnderstoodIsAnError(String option) {
        assertThat(run("--serve", option)).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains("--data");
        assertThat(starter.started).isEmpty();
    }

    /** A shell has replaced all variables then. */
    @Test
    void folderNameCanHaveADollarSign() throws Exception {
        Path state = privateFolder("$lab").resolve("new");
        assertThat(run("--serve", "--data", state.toString())).isEqualTo(ExitCode.DONE);
        assertThat(state).isDirectory();
    }

    /** The folder of the packaged service exists and is empty at the first start. */
    @Test
    void serviceCreatesItsNodeAtTheFirstStart() throws Exception {
        Path state = privateFolder("state");
        Files.writeString(system, "data = " + state + "\n");
        assertThat(run("--serve", "--data", state.toString())).isEqualTo(ExitCode.DONE);
        assertThat(starter.started).hasSize(1);
    }

    private Path privateFolder(String name) throws IOException {
        return Files.createDirectory(
                home.resolve(name), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private ExitCode run(String... arguments) {
        return run(home, arguments);
    }

    private ExitCode run(Path user, String... arguments) {
        return new CommandLineInterface(
                        terminal, new FixedHost(user, true, Optional.of(home)), starter, new RecordingRunner())
                .run(arguments);
    }
}
