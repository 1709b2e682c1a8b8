package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.machine.InspectOutput.RUNNING;

import java.nio.file.Path;
import java.util.Optional;
import org.corelink.host.machine.InspectOutput;
import org.corelink.host.machine.RecordingRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code status} where no server responds to local commands, so that Docker and systemd are all that it has. */
class StatusCommandTest {
    private static final String INSPECT = "docker container inspect";

    @TempDir
    private Path home;

    private final RecordingTerminal terminal = new RecordingTerminal();
    private final RecordingRunner runner = new RecordingRunner();

    private ExitCode run(String... arguments) {
        FixedHost host = new FixedHost(home, false, Optional.empty());
        return new CommandLineInterface(terminal, host, new RecordingStarter(), runner).run(arguments);
    }

    @Test
    void containerIsReportedAndExitCodeIsFourIfItIsNotRunning() {
        runner.answer(INSPECT, RUNNING.text());
        assertThat(run("--status")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allResults())
                .contains("CoreLink 1.2.3 is running in a container (healthy", "https://localhost:8443/");
        runner.answer(INSPECT, RUNNING.exited(1).with("/RestartCount", 1).text());
        assertThat(run("--status")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(terminal.results.getLast()).contains("isn't running", "exited (exit code 1)", "logs");
        runner.fail(INSPECT, "No such container").answer("docker container ls", "");
        assertThat(run("--status", "--json")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(terminal.results.getLast()).isEqualTo("{\"running\":false}");
    }

    @Test
    void jsonLeavesOutWhatIsUnknown() {
        runner.answer(
                INSPECT,
                RUNNING.with("/State/Health", null).with("/Config/Labels", null).text());
        run("--status", "--json");
        assertThat(terminal.allResults())
                .isEqualTo("{\"running\":true,\"status\":\"running\",\"since\":\"2026-11-26T10:00:00Z\","
                        + "\"gpus\":false,\"port\":8443}");
    }

    @Test
    void containerOfAnotherProgramIsNotCoreLink() {
        runner.answer(INSPECT, RUNNING.withEnv("POSTGRES_DB=corelink").text()).answer("docker container ls", "");
        assertThat(run("--status")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(terminal.allProblems()).contains("isn't from CoreLink's image");
    }

    @Test
    void containerOf0019IsReportedWithoutAskingItsServer() {
        runner.answer(INSPECT, InspectOutput.recorded("legacy").text());
        assertThat(run("--status")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allResults()).contains("is running in a container (with GPUs");
        assertThat(runner.commandsOf(INSPECT)).hasSize(1);
    }

    @Test
    void missingDockerIsNotMentionedButTheFlagKeepsItsExitCode() {
        assertThat(run("status")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(terminal.allResults()).startsWith("CoreLink isn't running on this node.");
        assertThat(terminal.allProblems()).isEmpty();
        assertThat(run("--status", "--json")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.results.getLast()).startsWith("{\"running\":false,\"error\":");
    }

    @Test
    void dockerThatFailsIsMentioned() {
        runner.fail("docker", "permission denied");
        assertThat(run("status")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(terminal.allProblems()).contains("Can't check for a CoreLink container", "permission denied");
    }

    @Test
    void installedServiceGetsItsOwnNextStep() {
        runner.answer("systemctl show", "LoadState=loaded\nActiveState=inactive\n");
        run("status");
        assertThat(terminal.results.getLast()).endsWith("sudo systemctl start corelink");
        runner.answer("systemctl show", "LoadState=loaded\nActiveState=failed\n");
        run("status");
        assertThat(terminal.results.getLast()).contains("has failed", "journalctl");
    }

    @Test
    void dockerDaemonThatIsNotRunningIsNotMentioned() {
        runner.fail(
                "docker",
                "Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?");
        assertThat(run("status")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(terminal.allProblems()).doesNotContain("Docker");
    }
}
