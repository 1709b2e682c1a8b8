package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.host.cli.SimulatedDocker.Container;
import org.corelink.host.cli.SimulatedDocker.Fault;
import org.corelink.host.machine.InspectOutput;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After a failure, the node has its previous container or none, and the same command works again. */
class ContainerFailuresTest {
    private static final String FIRST = "corelink 000000000001 running";
    private static final String PARKED = "corelink-previous-aaaaaaaaaaaa";

    private final RecordingTerminal terminal = new RecordingTerminal();
    private final SimulatedDocker docker = new SimulatedDocker();

    @TempDir
    private Path home;

    @TempDir
    private Path application;

    @BeforeEach
    void install() throws Exception {
        FixedHost.createApplication(application);
    }

    private ExitCode run(String... arguments) {
        Host host = new FixedHost(home, true, Optional.of(application));
        return new CommandLineInterface(terminal, host, new RecordingStarter(), docker).run(arguments);
    }

    private void assertWorksAgain(String command) {
        docker.repair();
        assertThat(run(command)).as(terminal.allProblems()).isEqualTo(ExitCode.DONE);
        assertThat(docker.list()).singleElement().asString().matches("corelink \\d+ running");
    }

    @ParameterizedTest
    @ValueSource(strings = {"created", "exited"})
    void failedFirstContainerIsRemoved(String status) {
        docker.nextStatus = status;
        assertThat(run("start")).isEqualTo(ExitCode.FAILED);
        assertThat(docker.list()).isEmpty();
        assertWorksAgain("start");
    }

    @Test
    void reasonIsNotBuriedByTheCommandLine() {
        docker.nextStatus = "created";
        run("start");
        assertThat(terminal.problems)
                .contains("`docker run` exited with code 1: driver error. To find the cause, run: ./corelink container"
                        + " check");
    }

    @Test
    void firstContainerThatRunsSurvivesCtrlC() {
        docker.failAt(0, Fault.INTERRUPTED);
        assertThat(run("start")).isEqualTo(ExitCode.FAILED);
        assertThat(docker.list()).containsExactly(FIRST);
    }

    @Test
    void containerOfASimultaneousStartIsNotRemoved() {
        docker.beforeRun =
                () -> docker.containers.put("corelink", new Container("b", "created", InspectOutput.RUNNING));
        assertThat(run("start")).isEqualTo(ExitCode.FAILED);
        assertThat(docker.list()).containsExactly("corelink b created");
    }

    @ParameterizedTest
    @ValueSource(strings = {"created", "exited"})
    void previousContainerComesBackIfTheNewOneFails(String status) {
        run("start");
        docker.nextStatus = status;
        assertThat(run("restart")).isEqualTo(ExitCode.FAILED);
        assertThat(docker.list()).containsExactly(FIRST);
        assertWorksAgain("restart");
    }

    @Test
    void serverThatHangsGetsTwoMinutesHoweverLongAnAttemptTakes() {
        assertThat(runWithHangingServer("start")).isEqualTo(2);
        assertThat(docker.list()).as("a first container may only be slow").containsExactly(FIRST);
        assertThat(runWithHangingServer("restart")).isEqualTo(2);
        assertThat(docker.list()).containsExactly(FIRST);
        assertThat(terminal.allProblems()).contains("previous container is back");
    }

    /** Returns the number of attempts to reach the server, each of which takes a minute. */
    private int runWithHangingServer(String command) {
        Host fixed = new FixedHost(home, true, Optional.of(application));
        AtomicInteger attempts = new AtomicInteger();
        InstantSource clock = () -> fixed.clock().instant().plusSeconds(60L * attempts.get());
        InvocationHandler hanging = (_, method, arguments) -> switch (method.getName()) {
            case "clock" -> clock;
            case "isServed" -> attempts.incrementAndGet() < 0;
            default -> method.invoke(fixed, arguments);
        };
        Host host = (Host) Proxy.newProxyInstance(Host.class.getClassLoader(), new Class<?>[] {Host.class}, hanging);
        assertThat(new CommandLineInterface(terminal, host, new RecordingStarter(), docker).run(command))
                .isEqualTo(ExitCode.FAILED);
        return attempts.get();
    }

    @Test
    void stoppedContainerComesBackStopped() {
        run("start");
        run("stop");
        docker.nextStatus = "created";
        assertThat(run("restart")).isEqualTo(ExitCode.FAILED);
        assertThat(docker.list()).containsExactly("corelink 000000000001 exited");
    }

    @Test
    void brokenToolkitLeavesTheRunningContainerAlone() {
        run("start");
        docker.isToolkitBroken = true;
        assertThat(run("restart")).isEqualTo(ExitCode.FAILED);
        assertThat(docker.list()).containsExactly(FIRST);
        assertThat(terminal.allProblems()).contains("driver error", "running one was kept");
        assertThat(run("restart", "--no-gpu", "--yes")).isEqualTo(ExitCode.DONE);
    }

    @Test
    void previousContainerThatCannotStartIsKept() {
        run("start");
        docker.beforeRun = () -> docker.isToolkitBroken = true;
        assertThat(run("restart")).isEqualTo(ExitCode.FAILED);
        assertThat(docker.list()).containsExactly("corelink 000000000001 exited");
        assertThat(terminal.allProblems()).contains("was kept", "corelink restart");
        docker.beforeRun = () -> {};
        assertWorksAgain("restart");
    }

    /** A restart whose new container doesn't start has seven changes: rename, stop, run, rm, rename, stop and start. */
    static Stream<Arguments> faults() {
        return Stream.of(Fault.values())
                .flatMap(fault -> IntStream.range(0, 7).mapToObj(change -> Arguments.of(fault, change)));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void previousContainerAndItsSettingsOutlastAFaultAtEachStep(Fault fault, int change) {
        run("start", "--port", "8443");
        docker.nextStatus = "created";
        docker.failAt(change, fault);
        assertThat(run("restart", "--port", "9443")).isEqualTo(ExitCode.FAILED);
        if (fault != Fault.KILLED) {
            assertThat(docker.list()).containsExactly(FIRST);
        }
        assertWorksAgain("restart");
        assertThat(docker.containers.get("corelink").details().text()).contains("CORELINK_PORT=8443");
    }

    @ParameterizedTest
    @CsvSource({"created, true", "restarting, true", "running, false", "exited, false"})
    void containerThatAnEarlierRestartHasLeftOnlyReplacesOneThatCannotStart(String status, boolean comesBack) {
        run("start", "--port", "8443");
        Container parked = new Container(
                "a".repeat(12), "exited", docker.containers.remove("corelink").details());
        run("start", "--port", "9443");
        docker.containers.compute("corelink", (_, container) -> container.withStatus(status));
        docker.containers.put(PARKED, parked);
        assertWorksAgain("restart");
        assertThat(docker.containers.get("corelink").details().text())
                .contains("CORELINK_PORT=" + (comesBack ? 8_443 : 9_443));
    }

    @Test
    void containerThatOnlyHasASimilarNameIsLeftAlone() {
        docker.containers.put(PARKED, new Container("b".repeat(12), "exited", InspectOutput.RUNNING));
        assertThat(run("restart")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(run("start")).isEqualTo(ExitCode.DONE);
        assertThat(docker.list()).containsExactly(PARKED + " bbbbbbbbbbbb exited", FIRST);
    }

    @Test
    void containerOf0019IsReplacedWithoutAQuestionAndComesBackAfterAFailure() {
        docker.containers.put("corelink", new Container("a".repeat(12), "running", InspectOutput.recorded("legacy")));
        docker.nextStatus = "exited";
        assertThat(run("start")).isEqualTo(ExitCode.FAILED);
        assertThat(docker.list()).containsExactly("corelink aaaaaaaaaaaa running");
        assertWorksAgain("start");
        assertThat(terminal.questions).isEmpty();
    }
}
