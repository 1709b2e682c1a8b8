package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.machine.InspectOutput.RUNNING;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.host.machine.FixedFacts;
import org.corelink.host.machine.ImageBuild;
import org.corelink.host.machine.InspectOutput;
import org.corelink.host.machine.RecordingRunner;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.server.Version;
import org.corelink.shared.tls.CaTrust.PemCertificate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that need Docker, against a Docker that only answers. */
class ContainerCommandsTest {
    private static final String ENDED = RUNNING.exited(1).text();

    private final RecordingTerminal terminal = new RecordingTerminal();
    private final RecordingRunner runner = new RecordingRunner();

    @TempDir
    private Path home;

    @TempDir
    private Path application;

    @BeforeEach
    void install() throws Exception {
        FixedHost.createApplication(application);
        runner.answer("docker", "")
                .answer("docker container inspect", RUNNING.text())
                .fail("docker image inspect", "No such image")
                .answer("docker volume ls", "");
    }

    @Test
    void startMakesCertificatesBuildsRunsAndTellsWhereTheConsoleIs() {
        assertThat(run("--start", "--no-gpu", "--port", "8443")).isEqualTo(ExitCode.DONE);
        assertThat(home.resolve(".corelink/nodes/alpha/current/ca.crt")).isRegularFile();
        assertThat(runner.commandsOf("docker build")).hasSize(1);
        assertThat(runner.commandsOf("docker run"))
                .singleElement()
                .satisfies(line -> assertThat(line)
                        .contains("--env CORELINK_PORT=8443", "source=" + home.resolve(".corelink/nodes/alpha") + ",")
                        .doesNotContain("--gpus"));
        assertThat(terminal.allResults()).contains("https://alpha:8443/", "CA SHA-256", "corelink stop");
    }

    @Test
    void startUsesTheLoadedImageOfTheRelease() {
        runner.answer("docker image inspect", "release " + ImageBuild.architecture());
        assertThat(run("--start")).isEqualTo(ExitCode.DONE);
        assertThat(runner.commandsOf("docker build")).isEmpty();
        String image = ImageBuild.imageOf(Version.CURRENT);
        assertThat(runner.commandsOf("docker run")).singleElement().asString().endsWith(" " + image);
        assertThat(terminal.allProblems()).contains("Using the loaded image " + image);
    }

    @Test
    void chosenBaseHasPriorityOverTheLoadedImage() {
        runner.answer("docker image inspect", "release " + ImageBuild.architecture());
        assertThat(run("--start", "--base-image", "debian:13")).isEqualTo(ExitCode.DONE);
        assertThat(runner.commandsOf("docker build")).singleElement().asString().contains("BASE_IMAGE=debian:13");
    }

    @Test
    void loadedImageOfAnotherProcessorDoesNotReplaceTheRunningContainer() {
        runner.answer("docker image inspect", "release s390x");
        assertThat(run("--start")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("is for s390x", "corelink build");
        assertThat(runner.commands).noneMatch(line -> line.matches("docker (build|run|container stop) .*"));
    }

    @Test
    void gpusAreHandedOverUnlessTheyAreNotWanted() {
        run("--start");
        assertThat(runner.commandsOf("docker run").getFirst())
                .contains("--gpus all", "--device-cgroup-rule c 195:* rw");
        run("--start", "--no-gpu");
        assertThat(runner.commandsOf("docker run").getLast()).doesNotContain("--gpus", "--device");
    }

    @Test
    void runningContainerIsEndedWithAGoodbyeBeforeItIsReplaced() {
        runner.answer("docker container ls", "0123456789ab corelink-previous-0123456789ab");
        run("--start");
        assertThat(runner.commands.stream().filter(line -> line.matches("docker (container (stop|rm)|run) .*")))
                .extracting(line -> line.replaceFirst("( corelink| --detach).*", ""))
                .containsExactly("docker container stop", "docker run", "docker container rm --force");
    }

    private List<String> changes() {
        return runner.commands.stream()
                .filter(line -> line.matches("docker (container (stop|rm|restart)|run) .*"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CORELINK_WEBAPP=/war                                                    | --start   | docker stop corelink && docker rm corelink
        POSTGRES_DB=corelink                                                    | --restart | docker restart corelink
        CORELINK_WEBAPP=/war;CORELINK_UID=1000;label com.docker.compose.project | --start   | docker rm corelink
        POSTGRES_DB=corelink                                                    | --start   | docker rename corelink NEW-NAME
        POSTGRES_DB=corelink                                                    | --stop    | docker stop corelink
        CORELINK_UID=1000;mount /certificates /home/ben/.corelink/nodes/alpha   | --start   | --data /home/ben/.corelink
        """)
    void foreignContainerIsOnlyChangedAfterAYes(String facts, String command, String nextStep) {
        InspectOutput foreign = RUNNING.withEnv(facts.split(";", -1));
        if (facts.contains("label ")) {
            foreign = foreign.with("/Config/Labels/" + facts.replaceFirst(".*label ", ""), "lab");
        } else if (facts.contains("mount ")) {
            foreign = foreign.withCertificates(facts.replaceFirst(".* ", ""));
        }
        runner.answer("docker container inspect", foreign.text());
        assertThat(run(command)).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.questions).hasSize(1);
        assertThat(terminal.allProblems()).contains("Nothing was changed", nextStep);
        assertThat(changes()).isEmpty();
        assertThat(home).isEmptyDirectory();

        terminal.yes = true;
        assertThat(run(command)).isEqualTo(ExitCode.DONE);
        assertThat(changes()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"--stop", "--restart", "start --yes"})
    void containerOfDockerRunCanBeChangedWithoutATerminal(String command) {
        runner.answer(
                "docker container inspect",
                RUNNING.withEnv("CORELINK_WEBAPP=/war").text());
        assertThat(run(command.split(" ", -1))).isEqualTo(ExitCode.DONE);
        assertThat(terminal.questions).isEmpty();
        assertThat(changes()).isNotEmpty();
    }

    @Test
    void containerOfThisDataDirectoryIsReplacedWithoutAQuestion() throws Exception {
        Path link = Files.createSymbolicLink(application.resolve("link"), Files.createDirectory(home.resolve("data")));
        runner.answer(
                "docker container inspect",
                RUNNING.withCertificates(link + "/nodes/alpha").text());
        run("--start", "--data", home.resolve("data").toString());
        assertThat(terminal.questions).isEmpty();
    }

    @Test
    void containerThatAppearsDuringTheBuildIsNotRemoved() {
        runner.fail("docker container inspect", "No such container").fail("docker run", "The name is already in use");
        ProgramRunner appearing = (command, lines) -> {
            if (command.argv().contains("build")) {
                runner.answer("docker container inspect", RUNNING.text());
            }
            return runner.run(command, lines);
        };
        Host host = new FixedHost(home, true, Optional.of(application));
        assertThat(new CommandLineInterface(terminal, host, new RecordingStarter(), appearing).run("--start"))
                .isEqualTo(ExitCode.FAILED);
        assertThat(changes()).singleElement().asString().startsWith("docker run");
    }

    @Test
    void jetsonGetsTheRuntimeOfNvidiaIfDockerHasIt() throws Exception {
        runner.answer("docker info", "io.containerd.runc.v2 nvidia runc ");
        run("--start");
        Files.createFile(Files.createDirectory(home.resolve("etc")).resolve("nv_tegra_release"));
        run("--start");
        runner.answer("docker info", "runc ");
        run("--start");
        assertThat(runner.commandsOf("docker run"))
                .allMatch(line -> line.contains("--gpus all --pid host"))
                .extracting(line -> line.contains("--runtime nvidia"))
                .containsExactly(false, true, false);
    }

    @ParameterizedTest
    @CsvSource({
        "--stop, .dockerenv, docker stop corelink",
        "--restart, .dockerenv, docker restart corelink",
        "--start, .dockerenv, docker restart corelink",
        "--logs-follow, .dockerenv, docker logs --follow corelink",
        "--logs, run/.containerenv, sudo podman logs corelink"
    })
    void insideTheImageCommandsOfDockerAreNamedForTheHost(String command, String marker, String advice)
            throws Exception {
        Path inside = Files.createDirectories(application.resolve("opt/corelink"));
        Files.createFile(inside.resolve("entrypoint"));
        Files.createDirectory(application.resolve("run"));
        Files.createFile(application.resolve(marker));
        assertThat(run(new FixedHost(home, true, Optional.of(inside)), command)).isNotEqualTo(ExitCode.DONE);
        assertThat(terminal.allProblems()).endsWith("On the host, run: " + advice);
        assertThat(runner.commands).isEmpty();
    }

    @Test
    void nodeThatLacksSomethingIsToldAndNothingIsMade() {
        assertThat(run(new FixedHost(home, true, Optional.of(application), FixedFacts.WITHOUT_DOCKER), "--start"))
                .isEqualTo(ExitCode.PREREQUISITE_MISSING);
        assertThat(terminal.allProblems()).contains("Docker isn't installed", "apt-get install docker.io");
        assertThat(runner.commands).isEmpty();
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void containerThatEndsAtOnceShowsItsLog() {
        runner.answer("docker container inspect", ENDED).answer("docker container logs", "Port 443 is taken\n");
        assertThat(run("--start")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("exited with code 1", "Port 443 is taken");
    }

    @Test
    void containerThatFailsAgainAndAgainIsEnded() {
        ProgramRunner failing = (command, lines) -> {
            if (command.argv().contains("rename")) {
                runner.fail("docker container inspect", "No such container");
            } else if (command.argv().contains("--detach")) {
                runner.answer(
                        "docker container inspect",
                        RUNNING.with("/Id", "new").with("/RestartCount", 2).text());
            }
            return runner.run(command, lines);
        };
        runner.answer("docker container inspect", RUNNING.with("/Id", "old").text());
        Host host = new FixedHost(home, true, Optional.of(application));
        assertThat(new CommandLineInterface(terminal, host, new RecordingStarter(), failing).run("--start"))
                .isEqualTo(ExitCode.FAILED);
        assertThat(runner.commands)
                .containsSubsequence(
                        "docker container stop corelink",
                        "docker container rm --force corelink",
                        "docker container rename corelink-previous-old corelink",
                        "docker container start corelink");
    }

    @Test
    void refusalOfDockerIsToldInItsOwnWords() {
        runner.fail("docker run", "docker: Error response from daemon: could not select device driver");
        assertThat(run("--start")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("could not select device driver", "corelink container check");
    }

    @Test
    void buildOutsideAnInstalledApplicationSaysSo() {
        assertThat(run(new FixedHost(home, true, Optional.of(home)), "--build")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("docker/ or runtime/ is missing");
    }

    @Test
    void buildGoesOnWithTheDefaultBaseIfAnImageOfCudaIsDeleted() {
        String build = "docker build --network none --file " + application + "/docker/Dockerfile --tag "
                + ImageBuild.imageOf(Version.CURRENT) + " --build-arg BASE_IMAGE=";
        runner.fail(build + "nvidia/cuda", "manifest unknown");
        String cuda = "nvidia/cuda:12.2.0-base-ubuntu22.04";
        assertThat(run("--build", "--base-image", cuda)).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allProblems()).contains("nvidia/cuda", "Using ubuntu:24.04 instead");
        assertThat(runner.commandsOf("docker build")).last().asString().startsWith(build + "ubuntu:24.04");
        runner.answer("docker image ls", "0123456789ab");
        assertThat(run("--build", "--base-image", cuda))
                .as("the chosen one is here, so that it is not at fault")
                .isEqualTo(ExitCode.FAILED);
    }

    @Test
    void buildTellsDockersProgress() {
        runner.answer("docker build", "Step 1/9 : FROM x\n");
        assertThat(run("--build", "--base-image", "debian:12")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.problems).contains("  Step 1/9 : FROM x");
        assertThat(terminal.allResults()).contains("Built " + ImageBuild.imageOf(Version.CURRENT));
    }

    @Test
    void stopAndRestartDoTheirWorkOrEndWithFour() {
        assertThat(run("--stop")).isEqualTo(ExitCode.DONE);
        assertThat(run("--restart")).isEqualTo(ExitCode.DONE);
        assertThat(runner.commands).contains("docker container stop corelink", "docker container restart corelink");
        runner.fail("docker container inspect", "No such container");
        for (String option : List.of("--stop", "--restart", "--logs", "--logs-follow")) {
            assertThat(run(option)).isEqualTo(ExitCode.NOT_RUNNING);
        }
        assertThat(terminal.allProblems()).contains("corelink start");
    }

    @Test
    void stoppedContainerIsNotAMissingOne() {
        runner.answer("docker container inspect", ENDED);
        assertThat(run("--stop")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(terminal.allProblems())
                .contains("isn't running", "exited (exit code 1)", "corelink restart")
                .doesNotContain("no container");
    }

    @Test
    void restartIsDoneWhenTheConsoleAnswersOrTellsThatItCannotKnow() {
        assertThat(run("--restart")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allProblems()).contains("can't check that it's responding");
        run("--start");
        assertThat(run("--restart")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allResults()).endsWith("Restarted CoreLink.");
        runner.answer("docker container inspect", ENDED).answer("docker container logs", "no port\n");
        assertThat(run("--restart")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("The container exited with code 1", "no port");
    }

    @Test
    void logsArePrinted() {
        runner.answer("docker container logs", "one\ntwo\n");
        assertThat(run("--logs")).isEqualTo(ExitCode.DONE);
        assertThat(run("--logs-follow")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.results).containsExactly("one", "two", "one", "two");
    }

    @Test
    void silentDockerIsAFailureAndNotAnAbsentContainer() {
        runner.fail("docker container inspect", "").fail("docker container ls", "Cannot connect to the Docker daemon");
        assertThat(run("--stop")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("Cannot connect", "only manages the Docker container");
    }

    @Test
    void verboseTellsEveryExternalCommand() {
        run("--stop", "--verbose");
        assertThat(terminal.problems).contains("runs docker container stop corelink");
    }

    @Test
    void checkTellsALineForEachThing() {
        assertThat(run("--check")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.results)
                .contains("OK System          Ubuntu 22.04.4 LTS")
                .allMatch(line -> line.startsWith("OK "));
        assertThat(run(without(), "--check")).isEqualTo(ExitCode.PREREQUISITE_MISSING);
        assertThat(terminal.allResults()).contains("FAIL Docker          Docker isn't installed. Install it: sudo");
    }

    @Test
    void checkWithAnOptionForTheContainerNeedsDocker() {
        runner.uninstall("docker");
        assertThat(run(without(), "check")).isEqualTo(ExitCode.DONE);
        assertThat(run(without(), "check", "--no-gpu")).isEqualTo(ExitCode.PREREQUISITE_MISSING);
        assertThat(run(without(), "check", "--any-os")).isEqualTo(ExitCode.PREREQUISITE_MISSING);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        inactive   | false | none    | check           | service is stopped. To start it
        inactive   | true  | none    | check           | service is stopped. To start it
        activating | true  | none    | check           | service is starting
        active     | true  | none    | check           | service is starting
        failed     | true  | none    | check           | service has failed
        inactive   | true  | exited  | check           | service is stopped
        inactive   | false | foreign | check           | service is stopped
        inactive   | false | denied  | check           | service is stopped
        inactive   | false | exited  | check           | OK Docker
        inactive   | true  | running | check           | OK Docker
        inactive   | false | none    | container check | OK Docker
        inactive   | false | none    | check --no-gpu  | OK Docker
        not-found  | false | none    | check           | OK Docker
        """)
    void checkTellsAServiceThatIsDownFromAContainer(
            String state, boolean isEnabled, String container, String command, String finding) throws Exception {
        runner.answer(
                "systemctl show",
                "LoadState=%s\nActiveState=%s".formatted(state.equals("not-found") ? state : "loaded", state));
        if (isEnabled) {
            Path wants = Files.createDirectories(home.resolve("etc/systemd/system/multi-user.target.wants"));
            Files.createSymbolicLink(wants.resolve("corelink.service"), Path.of("unit"));
        }
        switch (container) {
            case "none" -> runner.fail("docker container inspect", "No such container");
            case "denied" -> runner.fail("docker container inspect", "denied").fail("docker container ls", "denied");
            case "foreign" ->
                runner.answer("docker container inspect", RUNNING.withEnv().text());
            default ->
                runner.answer(
                        "docker container inspect",
                        RUNNING.withStatus(container).text());
        }
        assertThat(run(command.split(" ", -1))).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allResults())
                .contains(finding)
                .doesNotContain(finding.contains("Docker") ? "Service" : "Docker");
    }

    @Test
    void checkForProgramsIsOneLineOfJson() {
        run(without(), "--check", "--json");
        assertThat(terminal.results)
                .singleElement()
                .asString()
                .contains("{\"subject\":\"Docker\",\"result\":\"FAIL\",\"text\":\"Docker isn't"
                        + " installed.\",\"advice\":");
    }

    @Test
    void fixRunsNothingUnlessAPersonSaysYes() {
        run(without(), "--check", "--fix");
        assertThat(terminal.questions).containsExactly("Run them?");
        assertThat(runner.commands).isEmpty();
        assertThat(terminal.allProblems())
                .contains("env NEEDRESTART_SUSPEND=1 apt-get install -y --no-remove docker.io", "Nothing was changed");
    }

    @Test
    void fixRunsAsRootWhatItHasShown() {
        terminal.yes = true;
        runner.answer("env", "Setting up docker.io\n").answer("sudo env", "");
        run(without(), "--check", "--fix");
        run(new FixedHost(home, false, Optional.empty(), FixedFacts.WITHOUT_DOCKER), "--check", "--fix");
        assertThat(runner.commands)
                .containsExactly(
                        "env NEEDRESTART_SUSPEND=1 apt-get install -y --no-remove docker.io",
                        "sudo env NEEDRESTART_SUSPEND=1 apt-get install -y --no-remove docker.io");
        assertThat(terminal.allProblems()).contains("Setting up docker.io", "Checking again");
    }

    @Test
    void fixThatFailsSaysSo() {
        terminal.yes = true;
        runner.fail("env", "E: Unable to locate package docker.io");
        assertThat(run(without(), "--check", "--fix")).isEqualTo(ExitCode.PREREQUISITE_MISSING);
        assertThat(terminal.allProblems()).contains("Unable to locate package");
    }

    private Host without() {
        return new FixedHost(home, true, Optional.of(application), FixedFacts.WITHOUT_DOCKER);
    }

    private ExitCode run(String... arguments) {
        return run(new FixedHost(home, true, Optional.of(application)), arguments);
    }

    private ExitCode run(Host host, String... arguments) {
        return new CommandLineInterface(terminal, host, new RecordingStarter(), runner).run(arguments);
    }

    /** Lets Docker report the container that the last {@code docker run} has created. */
    private String adoptLastRun() {
        String line = runner.commandsOf("docker run").getLast();
        String[] variables = Stream.of(line.split(" --env ", -1))
                .filter(part -> part.startsWith("CORELINK_"))
                .toArray(String[]::new);
        runner.answer(
                "docker container inspect",
                RUNNING.withEnv(variables)
                        .withCertificates(line.replaceFirst(".*source=(.*),target=/certificates.*", "$1"))
                        .text());
        return line;
    }

    @Test
    void restartKeepsEverySettingThatIsNotGiven() throws Exception {
        Path data = home.resolve("other");
        assertThat(run(
                        "start",
                        "--no-gpu",
                        "--port=9000",
                        "--data=" + data,
                        "--hostname=beta",
                        "--domain=lab.example.org",
                        "--site-name=Lab $1, east",
                        "--label=a=b",
                        "--label=rack=r3",
                        "--idle-limit=5",
                        "--people=no",
                        "--path=/gpu",
                        "--energy-price=0.30EUR"))
                .isEqualTo(ExitCode.DONE);
        String first = adoptLastRun();
        assertThat(run("--restart")).isEqualTo(ExitCode.DONE);
        assertThat(run("restart", "--port", "443", "--regen-cert")).isEqualTo(ExitCode.DONE);
        assertThat(runner.commandsOf("docker run"))
                .containsExactly(first, first, first.replace("PORT=9000", "PORT=443"));
        assertThat(PemCertificate.read(data.resolve("nodes/beta/current/node.crt"))
                        .getSubjectAlternativeNames())
                .contains(List.of(2, "beta.lab.example.org"));
        assertThat(home.resolve(".corelink")).doesNotExist();
        run("restart", "--no-gpu=false");
        assertThat(runner.commandsOf("docker run").getLast()).contains("--gpus all");
    }

    @Test
    void restartNamesOnlyTheSettingsOfAFileThatItDoesNotApply() throws Exception {
        run("start", "--port=9000", "--label=a=b", "--save");
        adoptLastRun();
        Files.writeString(home.resolve(".corelink/corelink.conf"), "site-name = New lab\n", StandardOpenOption.APPEND);
        terminal.results.clear();
        assertThat(run("restart")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allProblems()).containsOnlyOnce("Keeping").contains("restart --site-name='New lab'");
        assertThat(terminal.results).containsExactly("Restarted CoreLink.");
        assertThat(terminal.allProblems()).doesNotContain("--label");
        Files.delete(home.resolve(".corelink/corelink.conf"));
        run("start");
        assertThat(terminal.allProblems()).contains("back to their defaults: --port, --label.");
    }

    @ParameterizedTest
    @CsvSource({"--start --regen-cert", "--regen-cert --start", "start --regen-cert", "container start --regen-cert"})
    void startCanCreateANewCertificate(String line) throws Exception {
        Path key = home.resolve(".corelink/nodes/alpha/current/node.key");
        run("start");
        String before = Files.readString(key);
        run("start");
        assertThat(key).hasContent(before);
        assertThat(run(line.split(" ", -1))).isEqualTo(ExitCode.DONE);
        assertThat(key).content().isNotEqualTo(before);
        assertThat(runner.commandsOf("docker run")).hasSize(3);
        assertThat(terminal.allProblems()).contains("corelink setup").doesNotContain("agent");
    }
}
