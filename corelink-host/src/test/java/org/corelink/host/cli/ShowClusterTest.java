package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.machine.FixedFacts;
import org.corelink.host.machine.HostFacts.NetworkFacts;
import org.corelink.host.machine.InspectOutput;
import org.corelink.host.machine.PortAnswer;
import org.corelink.host.machine.RecordingRunner;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --nodes} and {@code --top} up to the terminal itself. */
class ShowClusterTest {
    private static final String ROWS = """
        {"cluster":{"nodeCount":2,"gpuCount":1,"nodesByState":{"online":1,"down":1},"limits":["alone"]},"total":2,
         "rows":[{"id":"a","node":"ws1","state":"online","gpu":0,"model":"H200","util":97.0,"seen":0.4},
                 {"id":"b","node":"ws2","state":"down","gpu":0,"model":"L40S","util":12,"seen":30,"trouble":"down"}]}\
        """;

    private static final String RUNNING = InspectOutput.RUNNING.text();

    @TempDir
    private Path home;

    private final RecordingTerminal terminal = new RecordingTerminal();
    private final RecordingRunner runner = new RecordingRunner();
    private final FixedConsole console = new FixedConsole().answer("/api/v1/rows.json", 200, ROWS);

    @BeforeEach
    void useAPrivateHome() throws Exception {
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));
    }

    private FixedHost host() {
        return new FixedHost(home, false, Optional.empty(), FixedFacts.GOOD, console);
    }

    private ExitCode run(String... arguments) {
        return new CommandLineInterface(terminal, host(), new RecordingStarter(), runner).run(arguments);
    }

    /** As a first {@code --serve} leaves it. */
    private void serveOnce() throws StoreException {
        var store = host().store(home.resolve(".corelink"));
        var names = host().names(new GlobalOptions());
        store.ensure(names);
        store.dataFolder(names);
    }

    private Path tokens() {
        return home.resolve(".corelink/data/alpha/api-tokens");
    }

    @Test
    void withoutAConsoleThatWasEverStartedNothingRuns() {
        assertThat(run("--nodes")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(terminal.allProblems()).contains("Can't reach CoreLink on localhost:443", "serve", "--port N");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void consoleThatDoesNotAnswerIsNotRunning() throws Exception {
        serveOnce();
        ExitCode exit = new CommandLineInterface(
                        terminal, new FixedHost(home, false, Optional.empty()), new RecordingStarter(), runner)
                .run("--nodes", "--port", "8443");
        assertThat(exit).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(terminal.allProblems()).contains("Can't reach CoreLink on localhost:8443", "--port N");
    }

    @Test
    void tokenIsMadeForThisUserAloneAndUsedFromThenOn() throws Exception {
        serveOnce();
        console.accept("Bearer ");
        assertThat(run("--nodes")).isEqualTo(ExitCode.DONE);
        String token = Files.readString(tokens()).strip();
        assertThat(token).matches("[0-9a-f]{64}");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(tokens())))
                .isEqualTo("rw-------");
        assertThat(run("--nodes")).isEqualTo(ExitCode.DONE);
        assertThat(console.asked).allMatch(line -> line.endsWith("by Bearer " + token));
        assertThat(terminal.questions).isEmpty();
    }

    @Test
    void tableTellsStatesAgesAndWhatLimitsTheConsole() throws Exception {
        serveOnce();
        console.accept("Bearer ");
        assertThat(run("--nodes")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allResults())
                .contains("ws1    online ", "ws2    down 30s ", "97%", "n/a")
                .contains("2 nodes: 1 online, 1 down · 1 GPU", "Note: no other nodes found")
                .doesNotContain("\033");
    }

    @Test
    void jsonIsTheConsolesOwn() throws Exception {
        serveOnce();
        console.accept("Bearer ");
        assertThat(run("--nodes", "--json", "--columns", "util", "--search", "util>50 ", "--sort", "-util"))
                .isEqualTo(ExitCode.DONE);
        assertThat(terminal.allResults()).isEqualTo(ROWS);
        assertThat(console.asked.getLast()).startsWith("/api/v1/rows.json {q=util>50, sort=-util, cols=node,util} by");
    }

    @Test
    void searchThatMakesNoSenseIsExplainedBeforeAnybodyIsAsked() {
        assertThat(run("--nodes", "--search", "utl>5")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains("Unknown column \"utl\"", "\"util\"");
        assertThat(run("--nodes", "--sort", "utl")).isEqualTo(ExitCode.USAGE);
        assertThat(run("--serve", "--search", "util>5")).isEqualTo(ExitCode.USAGE);
        assertThat(console.asked).isEmpty();
    }

    @Test
    void consoleInAContainerIsFoundAndLetsInByItsOwnToken() throws Exception {
        serveOnce();
        runner.answer("docker container inspect", RUNNING);
        runner.answer("docker container exec corelink /opt/corelink/api-token", "fromwithin\n");
        console.accept("Bearer fromwithin");
        assertThat(run("--nodes")).isEqualTo(ExitCode.DONE);
        assertThat(tokens()).doesNotExist();
    }

    @Test
    void userWithoutATokenIsAskedForThePassword() throws Exception {
        serveOnce();
        terminal.typed = "secret";
        console.accept("Basic " + Base64.getEncoder().encodeToString("anna:secret".getBytes(StandardCharsets.UTF_8)));
        assertThat(run("--nodes")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.questions).containsExactly("Password for anna:");
    }

    @Test
    void otherUserIsAskedForThePassword() {
        NetworkFacts network = new NetworkFacts(
                "root",
                null,
                PortAnswer.OTHER_PROGRAM,
                false,
                new ProgramResult.NotInstalled(Command.of("ufw")),
                new ProgramResult.NotInstalled(Command.of("nft")),
                Map.of(),
                false);
        terminal.typed = "secret";
        console.accept("Basic ");
        FixedHost host = new FixedHost(home, false, Optional.empty(), FixedFacts.with(network), console);
        assertThat(new CommandLineInterface(terminal, host, new RecordingStarter(), runner).run("--nodes"))
                .isEqualTo(ExitCode.DONE);
        assertThat(terminal.allProblems()).contains("port 443, which is run by root");
        assertThat(terminal.questions).containsExactly("Password for anna:");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void wrongPasswordOrNoneFailsWithWords() throws Exception {
        serveOnce();
        terminal.typed = "wrong";
        assertThat(run("--nodes")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("rejected the password for anna");
        terminal.typed = "";
        assertThat(run("--nodes")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("No password was entered");
    }

    @Test
    void busyConsoleIsNotMissing() throws Exception {
        serveOnce();
        CommandLineInterface cli = new CommandLineInterface(
                terminal,
                new FixedHost(home, false, Optional.empty(), FixedFacts.GOOD, new FixedConsole().busy()),
                new RecordingStarter(),
                runner);
        assertThat(cli.run("--nodes")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(terminal.allProblems()).contains("busy", "Try again").doesNotContain("Can't reach");
    }

    @Test
    void answerThatIsNoneIsSaid() throws Exception {
        serveOnce();
        FixedConsole broken = new FixedConsole().accept("Bearer ").answer("/api/v1/rows.json", 500, "<html>");
        CommandLineInterface cli = new CommandLineInterface(
                terminal,
                new FixedHost(home, false, Optional.empty(), FixedFacts.GOOD, broken),
                new RecordingStarter(),
                runner);
        assertThat(cli.run("--nodes")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("CoreLink responded with HTTP status 500.");
    }

    @Test
    void fileOfTokensThatOthersCanReadIsRefused() throws Exception {
        serveOnce();
        Files.writeString(tokens(), "0123456789abcdef0123456789abcdef\n");
        Files.setPosixFilePermissions(tokens(), PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(run("--nodes")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("api-tokens", "too open");
    }

    @Test
    void liveViewNeedsATerminal() {
        assertThat(run("--top")).isEqualTo(ExitCode.PREREQUISITE_MISSING);
        assertThat(terminal.allProblems()).contains("corelink nodes");
    }

    @Test
    void tableIsAsWideAsTheTerminalAndSaysWhatDidNotFit() throws Exception {
        serveOnce();
        console.accept("Bearer ");
        terminal.width = OptionalInt.of(40);
        assertThat(run("--nodes", "--columns", "util,mem,model,pcie")).isEqualTo(ExitCode.DONE);
        assertThat(String.join(" ", terminal.results))
                .endsWith("Not shown, because the terminal is too narrow: model, pcie");
    }
}
