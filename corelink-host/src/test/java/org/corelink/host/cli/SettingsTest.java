package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.corelink.host.machine.RecordingRunner;
import org.corelink.node.label.Label;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.MinimumTls;
import org.corelink.server.config.ServerConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings files, as the commands use them. */
class SettingsTest {
    private final RecordingTerminal terminal = new RecordingTerminal();
    private final RecordingStarter starter = new RecordingStarter();

    @TempDir
    private Path home;

    private Path system;
    private Path own;

    @BeforeEach
    void makeFolders() throws Exception {
        system = Files.createDirectory(home.resolve("etc")).resolve("corelink.conf");
        own = home.resolve(".corelink/corelink.conf");
        run("--get-ca");
        terminal.problems.clear();
    }

    private void writeOwn(String text) throws Exception {
        Files.createDirectories(
                own.getParent(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Files.writeString(own, text);
    }

    @Test
    void commandLineHasPriorityOverTheDataFolderAndThatOverTheSystem() throws Exception {
        Files.writeString(system, "port = 8441\nidle-limit = 30 # minutes\ninterface = lo\n");
        writeOwn("\uFEFF# ours\r\nport = 8442\r\nInterface = eth0, eth1\r\n");
        run("--serve");
        run("--serve", "--port", "8443", "--interface", "lo");
        assertThat(starter.started).extracting(ServerConfig::port).containsExactly(8_442, 8_443);
        assertThat(starter.started.getFirst().settings().gossip().interfaces()).containsExactly("eth0", "eth1");
        assertThat(starter.started.getLast().settings().gossip().interfaces()).containsExactly("lo");
        assertThat(starter.started.getLast().settings().idleLimit()).isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        prot = 8443       | , line 2: unknown setting "prot". Did you mean "port"?
        idle_limt: 60     | , line 2: unknown setting "idle-limt". Did you mean "idle-limit"?
        port 8443         | , line 2: "port 8443" must be a key and a value, such as port = 8443
        port = 99999      | , line 2: Invalid value for --port
        gossip = closed   | , line 2: Invalid value for --gossip
        port = 8443 (web) | , line 2: Invalid value for --port: '8443 (web)' must be 1 to 65535, or 0 for any free port, such as 8443
        port =            | , line 2: the value is missing
        interface = eth9  | , line 2: This node has no network interface 'eth9'
        label = "rack=r3  | , line 2: a quotation mark is missing
        people = maybe    | , line 2: Invalid value for --people: 'maybe' must be yes or no
        help = true       | , line 2: unknown setting "help"
        hostname = $(hostname) | , line 2: Invalid value for --hostname: '$(hostname)' must be a literal name
        peer = 10.1.2.3-9 | , line 2: Invalid value for --peer
        hsts = 1 year     | , line 2: Invalid value for --hsts: '1 year' must be a number of days, such as 365
        """)
    void invalidLineIsReportedWithFileAndNumber(String line, String fault) throws Exception {
        Files.writeString(system, "# settings\n" + line + "\n");
        assertThat(run("--serve")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains(system + fault);
        assertThat(starter.started).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "port = \"8443\"",
                "port = '8443'",
                "port: 8443",
                "Port=8443 # https",
                "--port = 8443",
                "\u00A0port\u00A0=\u00A08443",
                "port = \u201E8443\u201C"
            })
    void portIsReadAsPeopleTypeIt(String line) throws Exception {
        Files.writeString(system, line + "\n");
        assertThat(run("--serve")).as(terminal.allProblems()).isEqualTo(ExitCode.DONE);
        assertThat(starter.started.getLast().port()).isEqualTo(8_443);
    }

    @Test
    void otherValuesAreReadAsPeopleTypeThem() throws Exception {
        Files.writeString(system, """
            people = Off
            gossip = Open
            tls-min = TLSv1.2
            label = "site=Halle 3, links", rack=r3
            label = room=B#3
            """.replace("room=B#3", "\"room=B#3\""));
        assertThat(run("--serve")).as(terminal.allProblems()).isEqualTo(ExitCode.DONE);
        ConsoleSettings started = starter.started.getLast().settings();
        assertThat(started.people()).isFalse();
        assertThat(started.minimumTls()).isEqualTo(MinimumTls.TLS_1_2);
        assertThat(started.labels())
                .extracting(Label::toString)
                .containsExactly("site=Halle 3, links", "rack=r3", "room=B#3");
    }

    @Test
    void variablesInAValueAreText() throws Exception {
        Files.writeString(system, "site-name = $$ ${HOME}\nlabel = note=${HOME}\n");
        assertThat(run("--serve")).as(terminal.allProblems()).isEqualTo(ExitCode.DONE);
        ConsoleSettings started = starter.started.getLast().settings();
        assertThat(started.siteName()).isEqualTo("$$ ${HOME}");
        assertThat(started.labels()).extracting(Label::value).containsExactly("${HOME}");
    }

    /** Without the file, a sealed node would start as a new open one. */
    @Test
    void settingsBehindALinkToAMissingDiskAreAnError() throws Exception {
        Files.createSymbolicLink(system, home.resolve("disk/corelink.conf"));
        assertThat(run("--serve")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains(system + ", it is a symlink to ");
        assertThat(starter.started).isEmpty();
    }

    @Test
    void configReportsTheValueThatAStartWouldReject() throws Exception {
        Files.writeString(system, "port = 8443;\n");
        assertThat(run("--config")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains(system + ", line 1: ").contains("such as 8443");
    }

    @Test
    void faultInASecondLineOfAKeyNamesThatLine() throws Exception {
        Files.writeString(system, "interface = lo\ninterface = eth9\n");
        assertThat(run("--serve")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains(system + ", line 2: This node has no network interface 'eth9'");
    }

    @Test
    void consoleGoesOnIfItsOptionsCannotBeSaved() throws Exception {
        assertThat(run("--serve", "--label", "x=a\"b'c", "--save")).isEqualTo(ExitCode.DONE);
        assertThat(starter.started).hasSize(1);
        assertThat(terminal.allProblems()).contains("Couldn't save the options").contains("a\"b'c");
        assertThat(own).doesNotExist();
    }

    @Test
    void keyThatIsSetTwiceAndAFileThatEveryoneCanChangeAreRefused() throws Exception {
        Files.writeString(system, "port = 1\nport = 2\n");
        assertThat(run("--serve")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains("line 2: port is already set on line 1");
        Files.writeString(system, "port = 1\nport: 1\n");
        assertThat(run("--serve")).isEqualTo(ExitCode.DONE);
        Files.setPosixFilePermissions(system, PosixFilePermissions.fromString("rw-rw-rw-"));
        assertThat(run("--serve")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains("chmod o-w " + system);
    }

    @Test
    void systemSettingsNameTheDataFolder() throws Exception {
        Path data = home.resolve("elsewhere");
        run("--seal", "--data", data.toString());
        Files.writeString(system, "data = " + data + "\nport = 8443\n");
        run("--serve");
        assertThat(starter.started.getFirst().data()).startsWith(data);
        writeOwn("data = x\n");
        Files.delete(system);
        assertThat(run("--serve")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains("can only be set in " + system);
    }

    @Test
    void savedOptionsApplyToTheNextStartAndOtherLinesStay() throws Exception {
        writeOwn("# our port\nport = 1\nidle-limit = 20\n");
        assertThat(run("--serve", "--port", "8443", "--interface", "lo", "--interface", "eth0", "--save"))
                .isEqualTo(ExitCode.DONE);
        assertThat(own).hasContent("# our port\nport = 8443\nidle-limit = 20\ninterface = lo, eth0\n");
        run("--serve");
        assertThat(starter.started.getLast().port()).isEqualTo(8_443);
        assertThat(starter.started.getLast().settings().gossip().interfaces()).containsExactly("lo", "eth0");
    }

    @Test
    void settingsInEffectArePrintedWithTheirSources() throws Exception {
        Files.writeString(system, "port = 8441\n");
        assertThat(run("--config")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.results)
                .contains("# " + own + " (not found)")
                .anyMatch(line -> line.matches("port = 8441 +# " + system + ", line 1"))
                .anyMatch(line -> line.matches("gossip-port = 47100 +# default"))
                .anyMatch(line -> line.matches("# interface = +# not set"));
        // The output is a settings file itself.
        Files.write(system, terminal.results);
        assertThat(run("--config")).isEqualTo(ExitCode.DONE);
    }

    private ExitCode run(String... arguments) {
        return new CommandLineInterface(
                        terminal, new FixedHost(home, true, Optional.of(home)), starter, new RecordingRunner())
                .run(arguments);
    }
}
