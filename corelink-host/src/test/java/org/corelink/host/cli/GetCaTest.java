package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.corelink.host.machine.FixedFacts;
import org.corelink.host.machine.HostFacts;
import org.corelink.host.machine.HostFacts.NetworkFacts;
import org.corelink.host.machine.PortAnswer;
import org.corelink.host.machine.RecordingRunner;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A console runs as a service, and its data folder is not that of the user. */
class GetCaTest {
    private final RecordingTerminal terminal = new RecordingTerminal();

    @TempDir
    private Path service;

    @TempDir
    private Path home;

    private String certificate;
    private FixedConsole console;

    @BeforeEach
    void startTheService() throws Exception {
        run(new FixedHost(service, true, Optional.empty()), "--regen-cert");
        certificate = Files.readString(service.resolve(".corelink/ca/ca.crt"));
        console = new FixedConsole().accept("").answer("/ca.pem", 200, certificate);
        terminal.results.clear();
    }

    @Test
    void caOfTheRunningConsoleIsForEverybody() throws Exception {
        assertThat(run(user(), "--get-ca")).isEqualTo(ExitCode.DONE);
        Path stored = home.resolve(".corelink/console-ca.crt");
        assertThat(stored).hasContent(certificate.strip());
        assertThat(terminal.allResults()).contains("CA certificate " + stored, "SHA-256");
        assertThat(terminal.allProblems()).contains("port 443 (run by root)");
    }

    @Test
    void otherCaOfTheServiceIsNamed() {
        run(user(), "--regen-cert");
        terminal.results.clear();
        assertThat(run(user(), "--get-ca")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allResults())
                .contains(home.resolve(".corelink/ca/ca.crt").toString());
        assertThat(terminal.allProblems()).contains("uses a different CA", "corelink get-ca --port 443");
        run(user(), "--get-ca", "--port", "443");
        assertThat(terminal.allResults())
                .contains(home.resolve(".corelink/console-ca.crt").toString());
    }

    @Test
    void otherProgramOnThePortHasNoCa() {
        console.answer("/ca.pem", 404, "<html>Not found</html>");
        assertThat(run(user(), "--get-ca")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("There is no CA in", "--port N");
        assertThat(home).isEmptyDirectory();
    }

    private FixedHost user() {
        ProgramResult missing = new ProgramResult.NotInstalled(Command.of("ufw"));
        NetworkFacts network =
                new NetworkFacts("root", null, PortAnswer.CONSOLE, true, missing, missing, Map.of(), false);
        HostFacts facts = FixedFacts.with(network);
        return new FixedHost(home, false, Optional.empty(), facts, console);
    }

    private ExitCode run(FixedHost host, String... arguments) {
        return new CommandLineInterface(terminal, host, new RecordingStarter(), new RecordingRunner()).run(arguments);
    }
}
