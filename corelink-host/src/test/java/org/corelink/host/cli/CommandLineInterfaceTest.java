package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.cluster.history.metric.HistorySize;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.machine.RecordingRunner;
import org.corelink.node.clock.NtpServer;
import org.corelink.node.label.Label;
import org.corelink.server.config.MinimumTls;
import org.corelink.shared.StartException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandLineInterfaceTest {
    @TempDir
    private Path home;

    private final RecordingTerminal terminal = new RecordingTerminal();
    private final RecordingStarter starter = new RecordingStarter();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        --serv                        | Unknown option '--serv'. Did you mean './corelink serve'?
        --port 8443 --serv            | Unknown option '--serv'
        stauts                        | Unknown command 'stauts'. Did you mean './corelink status'?
        --port 8443 serv              | Unknown command 'serv'. Did you mean './corelink serve'?
        help nods                     | Unknown command 'nods'. Did you mean './corelink nodes'?
        rotate                        | Did you mean './corelink rotate-keys'?
        ls                            | To list nodes and GPUs, run './corelink nodes'.
        --gpus-free                   | Unknown option '--gpus-free'.
        ps                            | run './corelink jobs'.
        --queue                       | To queue for GPUs, use './corelink run'.
        stop now                      | Unexpected argument 'now'.
        serve --port 1 --port 2       | --port can only be given once.
        serve --port 99999999999999999999 | '99999999999999999999' must be 1 to 65535
        serve @/                      | Is a directory
        serve --config                | Use one command at a time, not serve and config.
        --Serve                       | Unknown option '--Serve'. Did you mean './corelink serve'?
        --serve --PORT 8443           | Did you mean --port
        --serve port 8443             | 'port' needs two dashes: --port
        --serve -port 8443            | '-port' needs two dashes: --port
        —serve —port 0x20FB           | '0x20FB' must be 1 to 65535, or 0 for any free port
        --serve --port 8.443          | such as 8443
        --serve --idle-limit 9h       | '540' must be 0 to 480 minutes
        --serve --idle-limit 30s      | '30s' must be 0 to 480 minutes
        --serve --get-ca              | Use one command at a time, not serve and get-ca.
        --start --stop                | Use one command at a time, not start and stop.
        --port 8443                   | Missing command, such as status
        --serve --prot 8443           | Unknown option '--prot'. Did you mean --port?
        --serve --ntp-serve           | Unknown option '--ntp-serve'. Did you mean --ntp-server
        --serve --port                | Missing value for --port N.
        --serve --port x              | 'x' must be 1 to 65535, or 0
        --serve --port 65536          | '65536' must be 1 to 65535, or 0
        --serve --port -1             | '-1' must be 1 to 65535, or 0
        --serve --gossip-port 65535   | '65535' must be 1 to 65534
        --serve --gossip secret       | 'secret' must be unencrypted, mixed or encrypted
        --serve --gossip-keys k       | --gossip-keys requires --gossip encrypted or --gossip mixed
        --serve --gossip-keys k --gossip open | --gossip-keys requires --gossip encrypted or --gossip mixed
        --stop --gossip sealed        | The stop command has no --gossip option. It belongs to serve, start, restart, encrypt and check.
        --invite --ttl 0s             | '0s' must be 1s to 24h, such as 10m
        --invite --ttl 25h            | '25h' must be 1s to 24h, such as 10m
        --invite --ttl ten            | 'ten' must be 1s to 24h, such as 10m
        --invite --uses 0             | '0' must be 1 to 254
        --invite --invite-port 0      | '0' must be 1 to 65535
        --serve --ttl 10m             | The serve command has no --ttl option. It belongs to invite.
        --join alpha                  | Missing --ca-hash HASH.
        --join --ca-hash x            | 'x' must be sha256: and 64 hex digits
        --join alpha --ca-hash sha256:ab | 'sha256:ab' must be sha256: and 64 hex digits
        --join a:b:c --ca-hash x      | 'a:b:c' must be a hostname or IP address
        --evict alpha --token 00      | Unknown option '--token'
        --evict                       | Missing NODE. The node to remove.
        --serve --simulate 255        | '255' must be 0 to 254
        --serve --idle-limit 481      | '481' must be 0 to 480 minutes
        --serve --idle-limit -1       | '-1' must be 0 to 480 minutes
        --serve --tls-min 1.1         | '1.1' must be 1.2 or 1.3
        --stop --tls-min 1.2          | The stop command has no --tls-min option. It belongs to serve, start and restart.
        --serve --pam-service ../x    | '../x' must be the name of a file in /etc/pam.d
        --serve --hostname ../../x    | '../../x' must be 1 to 64 printable characters, such as gpu-1, and no path
        --serve --hostname ..          | '..' must be 1 to 64
        --serve --path /../x          | '/../x' must be a path
        --start --trusted-proxy ws1   | must be an IP address or range
        --start --public-name a_b     | 'a_b' must be a DNS name
        --serve --certificate a.pem   | --certificate and --private-key must be used together
        --serve --people maybe        | 'maybe' must be yes or no
        --serve --history-size 1      | '1' must be 0, or 10MB to 1000GB
        --serve --energy-price 0.3     | '0.3' must be a number and a currency, such as 0.30EUR
        --start --history-size 9MB    | '9MB' must be 0, or 10MB to 1000GB
        --serve --ntp-server x:y      | 'x:y' must be a host name or IP address
        --serve --ntp-server a:70000     | port must be between 1 and 65535
        --serve --domain a_b          | 'a_b' must be a DNS name
        --get-ca --simulate 3         | The get-ca command has no --simulate option. It belongs to serve.
        --stop --port 8443            | The stop command has no --port option.
        --run --data x                | The run command has no --data option.
        --start --fix                 | The start command has no --fix option. It belongs to check.
        --start --port 0              | '0' must be 1 to 65535
        --start --base-image a,b      | 'a,b' must be a container image name
        --serve --interface eht0      | no network interface 'eht0'. Available interfaces: eth0, eth1, lo
        --start --interface eth0,x    | no network interface 'x'
        --serve --peer ws_2           | 'ws_2' must be a hostname such as ws2, or an IPv4 address
        --serve --peer 10.1.2         | '10.1.2' must be a hostname such as ws2, or an IPv4 address
        --start --peer 10.1.2.300     | '10.1.2.300' must be a hostname such as ws2, or an IPv4 address
        --serve --label rack          | must be a name and a value, such as rack=r3
        --start --label Rack=r3       | isn't a valid label name
        --serve --label a=1 --label a=2 | Each --label needs a different name
        --serve --peer fe80::1        | 'fe80::1' must be a hostname such as ws2, or an IPv4 address
        --check ws_2                  | 'ws_2' must be a hostname such as ws2, or an IPv4 address
        """)
    void wrongOptionsAreAUsageErrorWithNothingDone(String arguments, String fault) {
        assertThat(run(arguments.split(" "))).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems())
                .contains(fault)
                .containsPattern("See './corelink help( [a-z-]+)?' for ")
                .doesNotContain("Exception");
        assertThat(home).isEmptyDirectory();
        assertThat(starter.started).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"encrypted, sealed", "Unencrypted, open", "sealed, sealed", "mixed, mixed"})
    void modesAreStoredUnderTheirReleasedNames(String typed, String stored) {
        assertThat(run("encrypt", "--gossip", typed)).isEqualTo(ExitCode.DONE);
        assertThat(home.resolve(".corelink/nodes/alpha/gossip-mode")).hasContent(stored);
        assertThat(run("serve", "--port", "8443", "--gossip", typed, "--save")).isEqualTo(ExitCode.DONE);
        assertThat(home.resolve(".corelink/corelink.conf")).content().contains("gossip = " + stored + "\n");
    }

    @Test
    void configReportsAModeUnderItsReleasedName() throws IOException {
        Files.writeString(
                Files.createDirectory(home.resolve(".corelink")).resolve("corelink.conf"), "gossip = encrypted");
        assertThat(run("config", "--json")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allResults()).contains("\"gossip\":{\"value\":\"sealed\"");
    }

    @Test
    void commandMayStandAnywhere() {
        assertThat(run("--port", "8443", "--serve", "--simulate=2")).isEqualTo(ExitCode.DONE);
        assertThat(starter.started.getFirst().port()).isEqualTo(8_443);
        assertThat(run("--evict=ws3")).isEqualTo(ExitCode.FAILED);
        assertThat(run("--verbose", "--evict", "ws3")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("corelink encrypt");
    }

    @Test
    void serveMakesCertificatesStartsTheConsoleAndTellsWhereItIs() {
        assertThat(run(
                        "--serve",
                        "--port",
                        "8443",
                        "--simulate",
                        "3",
                        "--interface",
                        "eth0",
                        "--interface",
                        "eth1",
                        "--peer",
                        "ws2,10.1.2.9",
                        "--peer",
                        "ws3.lan",
                        "--label",
                        "rack=r3",
                        "--label",
                        "team=vision lab"))
                .isEqualTo(ExitCode.DONE);
        assertThat(starter.started).singleElement().satisfies(config -> {
            assertThat(config.name()).isEqualTo("alpha");
            assertThat(config.port()).isEqualTo(8_443);
            assertThat(config.simulation().size()).isEqualTo(3);
            assertThat(config.settings().gossip().interfaces()).containsExactly("eth0", "eth1");
            assertThat(config.settings().gossip().peers()).containsExactly("ws2", "10.1.2.9", "ws3.lan");
            assertThat(config.settings().labels())
                    .containsExactly(new Label("rack", "r3"), new Label("team", "vision lab"));
            assertThat(config.settings().pamService()).isEqualTo("corelink");
            assertThat(config.data())
                    .isEqualTo(home.resolve(".corelink/data/alpha"))
                    .isDirectory();
            assertThat(config.certificate()).isRegularFile();
            assertThat(config.privateKey()).isRegularFile();
            assertThat(config.caCertificate()).hasSameTextualContentAs(home.resolve(".corelink/ca/ca.crt"));
        });
        assertThat(starter.closed).isEqualTo(1);
        assertThat(terminal.allResults())
                .contains("https://alpha:8443/", "https://10.1.2.3:8443/", "https://localhost:8443/")
                .containsPattern("CA SHA-256 +([0-9A-F]{2}:){31}[0-9A-F]{2}");
    }

    @Test
    void interfaceThatIsNotUsedIsReported() {
        run("--serve", "--port", "8443", "--interface", "lo");
        assertThat(terminal.allProblems())
                .contains("eth1 (198.51.100.7) isn't used for cluster traffic", "--interface eth1");
    }

    @Test
    void moreThan254PeersAreRefused() {
        assertThat(run("--serve", "--peer", String.join(",", Collections.nCopies(255, "ws2"))))
                .isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains("--peer can be given at most 254 times");
    }

    @Test
    void firstStartOffersTheDataOfAnEarlierNode() {
        run("--serve", "--port", "8443");
        assertThat(terminal.allProblems())
                .contains(
                        "corelink restore " + home.resolve("anna/.corelink") + " --data " + home.resolve(".corelink"));
        terminal.problems.clear();
        run("--serve", "--port", "8443");
        assertThat(terminal.problems).isEmpty();
    }

    @Test
    void addressToldIsThatOfThePortThatWasFound() {
        run("--serve", "--port", "0", "--hostname", "beta", "--pam-service", "sshd");
        assertThat(terminal.allResults()).contains("https://beta:12345/");
        assertThat(starter.started.getFirst().settings().pamService()).isEqualTo("sshd");
    }

    @Test
    void sessionsMayGoUnusedUnlessALimitIsGiven() {
        run("--serve", "--port", "8443");
        run("--serve", "--port", "8443", "--idle-limit", "30");
        assertThat(starter.started)
                .extracting(config -> config.settings().idleLimit())
                .containsExactly(Optional.empty(), Optional.of(Duration.ofMinutes(30)));
    }

    @Test
    void usersAreCountedUnlessThatIsTurnedOff() {
        run("--serve", "--port", "8443");
        run("--serve", "--port", "8443", "--people", "no");
        assertThat(starter.started)
                .extracting(config -> config.settings().people())
                .containsExactly(true, false);
    }

    @Test
    void storedReadingsHaveALimit() {
        run("--serve", "--port", "8443");
        run("--serve", "--port", "8443", "--history-size", "0");
        assertThat(starter.started)
                .extracting(config -> config.settings().historySize())
                .containsExactly(HistorySize.parse("1GB"), HistorySize.NONE);
    }

    @Test
    void energyHasNoPriceUnlessOneIsGiven() {
        run("--serve", "--port", "8443");
        run("--serve", "--port", "8443", "--energy-price", "0.30EUR");
        assertThat(starter.started)
                .extracting(config -> config.settings().energyPrice())
                .containsExactly(Optional.empty(), Optional.of(new EnergyPrice(0.3, "EUR")));
    }

    @Test
    void onlyTls13IsSpokenUnlessAnOlderOneIsWanted() {
        run("--serve", "--port", "8443");
        run("--serve", "--port", "8443", "--tls-min", "1.2");
        assertThat(starter.started)
                .extracting(config -> config.settings().minimumTls())
                .containsExactly(MinimumTls.TLS_1_3, MinimumTls.TLS_1_2);
    }

    @Test
    void noNtpServerIsAskedUnlessItIsNamed() {
        run("--serve", "--port", "8443");
        run("--serve", "--port", "8443", "--ntp-server", "[fd00::1]:1123");
        assertThat(starter.started)
                .extracting(config -> config.settings().ntpServer())
                .containsExactly(Optional.empty(), Optional.of(new NtpServer("fd00::1", 1_123)));
    }

    @Test
    void dataFolderCanBeNamed() {
        Path data = home.resolve("elsewhere");
        run("--serve", "--port", "8443", "--data", data.toString());
        assertThat(starter.started.getFirst().caCertificate()).hasSameTextualContentAs(data.resolve("ca/ca.crt"));
        assertThat(home.resolve(".corelink")).doesNotExist();
    }

    @Test
    void userOnPort443IsToldWhatToDoAndNothingIsMade() {
        assertThat(run(new FixedHost(home, false, Optional.of(home)), starter, "--serve"))
                .isEqualTo(ExitCode.PREREQUISITE_MISSING);
        assertThat(terminal.allProblems())
                .contains("Port 443 needs root")
                .contains("sudo")
                .contains("--port 8443");
        assertThat(home).isEmptyDirectory();
        assertThat(starter.started).isEmpty();
    }

    @Test
    void consoleThatCannotStartIsAFailureInItsOwnWords() {
        ConsoleServer.Starter failing = (_, _) -> {
            throw new StartException("Port 443 is taken by process 7 (nginx).", new IOException("in use"));
        };
        assertThat(run(new FixedHost(home, true, Optional.of(home)), failing, "--serve"))
                .isEqualTo(ExitCode.FAILED);
        assertThat(terminal.problems).containsExactly("Port 443 is taken by process 7 (nginx).");
    }

    @Test
    void faultOfCoreLinkIsToldAsOne() {
        Path report = home.resolve(".corelink").resolve(CrashReport.FILE);
        ConsoleServer.Starter broken = (_, _) -> {
            throw new IllegalStateException("impossible");
        };
        assertThat(run(new FixedHost(home, true, Optional.of(home)), broken, "--serve"))
                .isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems())
                .contains("bug in CoreLink", "impossible", "attach " + report)
                .doesNotContain("Exception", "\tat ");
        assertThat(report).content().contains("IllegalStateException: impossible", "\tat ");
    }

    @Test
    void serveOutsideAnImageSaysHowToStart() {
        assertThat(run(new FixedHost(home, true, Optional.empty()), starter, "--serve"))
                .isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("./corelink");
    }

    @Test
    void damagedCaIsRefusedInWords() throws Exception {
        run("--serve", "--port", "8443");
        Path ca = home.resolve(".corelink/ca/ca.crt");
        Files.writeString(ca, "half");
        assertThat(run("--serve", "--port", "8443")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains(ca.toString()).contains("truncated or corrupt");
        assertThat(starter.started).hasSize(1);
    }

    @Test
    void getCaBeforeTheFirstStartSaysHowToMakeIt() {
        assertThat(run("--get-ca")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("'./corelink serve' or './corelink start'");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void getCaTellsFileFingerprintAndHowToInstallIt() {
        run("--regen-cert");
        assertThat(run("--get-ca")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allResults())
                .contains(home.resolve(".corelink/ca/ca.crt").toString())
                .contains("update-ca-certificates", "Firefox", "macOS", "Windows");
    }

    @Test
    void getCaForProgramsIsOneLineOfJson() {
        run("--regen-cert");
        terminal.results.clear();
        run("--get-ca", "--json");
        assertThat(terminal.results)
                .singleElement()
                .asString()
                .matches("\\{\"file\":\".*/ca/ca.crt\",\"sha256\":\"[0-9A-F:]{95}\",\"validUntil\":\"2036-.*Z\"}");
    }

    @Test
    void regenCertReplacesTheCertificate() throws Exception {
        run("--regen-cert");
        Path current = home.resolve(".corelink/nodes")
                .resolve(CertificateStore.fileName("alpha"))
                .resolve("current");
        String before = Files.readString(current.resolve("node.crt"));
        assertThat(run("--regen-cert")).isEqualTo(ExitCode.DONE);
        assertThat(Files.readString(current.resolve("node.crt"))).isNotEqualTo(before);
    }

    private ExitCode run(String... arguments) {
        return run(new FixedHost(home, true, Optional.of(home)), starter, arguments);
    }

    private ExitCode run(Host host, ConsoleServer.Starter with, String... arguments) {
        return new CommandLineInterface(terminal, host, with, new RecordingRunner()).run(arguments);
    }
}
