package org.corelink.host.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.corelink.host.machine.ContainerState.Identity;
import org.corelink.host.machine.ContainerState.Origin;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.host.machine.ImageBuild.ImageContent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DockerTest {
    private final RecordingRunner runner = new RecordingRunner();
    private final Docker docker = new Docker(runner);

    @TempDir
    private Path folder;

    @BeforeEach
    void install() throws Exception {
        for (String part : List.of("docker", "bin", "lib", "war", "runtime")) {
            Files.createDirectories(folder.resolve(part));
            Files.writeString(folder.resolve(part).resolve("file"), part);
        }
    }

    @Test
    void stateIsRead() throws Exception {
        runner.answer(
                "docker container inspect",
                InspectOutput.recorded("running")
                        .with("/Id", "1d")
                        .with("/Image", "sha256:ab")
                        .with("/State/StartedAt", "2026-11-26T10:00:00Z")
                        .withEnv("CORELINK_UID=1000", "CORELINK_PORT=8443", "CORELINK_PATH=/corelink", "no_proxy")
                        .text());
        assertThat(docker.state())
                .contains(new ContainerState(
                        true,
                        "running",
                        "healthy",
                        "2026-11-26T10:00:00Z",
                        "sha256:ab",
                        "0.03.2",
                        8_443,
                        "/corelink",
                        true,
                        0,
                        0,
                        new Identity("1d", Origin.START, Path.of("/home/anna/.corelink/nodes/ws2"))));
    }

    @Test
    void containerThatNeverStartedHasNoHealth() throws Exception {
        runner.answer(
                "docker container inspect", InspectOutput.recorded("created").text());
        assertThat(docker.state().orElseThrow())
                .extracting(
                        ContainerState::status, ContainerState::health, ContainerState::origin, ContainerState::port)
                .containsExactly("created", null, Origin.START, 8_443);
    }

    @Test
    void onlyImageAndVolumeTogetherMakeAContainerThatOf0019() throws Exception {
        InspectOutput legacy = InspectOutput.recorded("legacy");
        assertThat(originOf(legacy)).isEqualTo(Origin.LEGACY);
        assertThat(originOf(legacy.with("/Config/Image", "redis:7"))).isEqualTo(Origin.OTHER);
        assertThat(originOf(legacy.with("/Mounts", List.of()))).isEqualTo(Origin.OTHER);
        assertThat(originOf(legacy.with("/Config/Labels/com.docker.compose.project", "shop")))
                .isEqualTo(Origin.OTHER);
    }

    @Test
    void valueWithSeveralLinesIsOneValue() throws Exception {
        InspectOutput other = InspectOutput.RUNNING.withEnv("NOTE=a\nCORELINK_UID=1");
        assertThat(originOf(other)).isEqualTo(Origin.OTHER);
        assertThat(docker.settings().values()).containsEntry("NOTE", "a\nCORELINK_UID=1");
    }

    private Origin originOf(InspectOutput container) throws Exception {
        runner.answer("docker container inspect", container.text());
        return docker.state().orElseThrow().origin();
    }

    @Test
    void unreadableOutputIsNotAMissingContainer() {
        runner.answer("docker container inspect", "[{\"Id\":");
        assertThatThrownBy(docker::state).hasMessageStartingWith("Can't read the output of `docker container inspect");
    }

    @Test
    void serverOfDockerRunTellsItsAddressOrElseItsArgumentsDo() throws Exception {
        runner.answer(
                "docker container inspect",
                InspectOutput.RUNNING
                        .withEnv("CORELINK_WEBAPP=/opt/corelink/war", "CORELINK_PORT=8443")
                        .with("/Config/Cmd", List.of("--ca-port", "1", "--port=9443", "--path", "/gpu"))
                        .text());
        assertThat(docker.state().orElseThrow())
                .extracting(ContainerState::origin, ContainerState::port, ContainerState::path, ContainerState::gpus)
                .containsExactly(Origin.IMAGE, 9_443, "/gpu", false);
        runner.answer(
                "docker container exec corelink cat /run/corelink.server",
                new ImageServer(41_234, "", Path.of("/data"), Path.of("/ca.crt")).text());
        assertThat(docker.state().orElseThrow())
                .extracting(ContainerState::port, ContainerState::path)
                .containsExactly(41_234, "");
    }

    @Test
    void oldVolumeIsReadWithoutRemovingAContainerOfSomebodyElse() throws Exception {
        runner.answer("docker container", "").answer("docker container create", "0123abcd\n");
        docker.copyFromVolume("corelink-data", "node", "corelink:1.2.3", folder);
        assertThat(runner.commandsOf("docker container rm")).containsExactly("docker container rm --force 0123abcd");
    }

    @Test
    void valuesThatDockerDoesNotReportAreAbsent() throws Exception {
        runner.answer(
                "docker container inspect",
                "[{\"Id\":\"1d\",\"State\":{\"Status\":\"exited\",\"ExitCode\":137},\"RestartCount\":3,\"Config\":{\"Labels\":null}}]");
        ContainerState state = docker.state().orElseThrow();
        assertThat(state.health()).isNull();
        assertThat(state.version()).isNull();
        assertThat(state.port()).isNull();
        assertThat(state.gpus()).isFalse();
        assertThat(state.exitCode()).isEqualTo(137);
        assertThat(state.restarts()).isEqualTo(3);
    }

    @Test
    void noContainerIsNoFailureAndNoDockerIs() throws Exception {
        runner.fail("docker container inspect", "any words").answer("docker container ls", "");
        assertThat(docker.state()).isEmpty();
        runner.fail("docker container ls", "Cannot connect to the Docker daemon");
        assertThatThrownBy(docker::state)
                .isInstanceOf(DockerException.class)
                .hasMessageContaining("Cannot connect")
                .hasMessageContaining("corelink container check");
    }

    @Test
    void imageIsTheRightOneOnlyIfItWasBuiltFromTheSameOnTheSame() throws Exception {
        ImageContent content = new ImageContent(folder);
        runner.answer("docker image inspect", content.digest() + " base:1\n");
        assertThat(docker.hasImage(build(content, "base:1"))).isTrue();
        assertThat(docker.hasImage(build(content, "base:2"))).isFalse();
        Files.writeString(folder.resolve("war").resolve("file"), "changed");
        assertThat(docker.hasImage(build(content, "base:1"))).isFalse();
        runner.fail("docker image inspect", "any words").answer("docker image ls", "");
        assertThat(docker.hasImage(build(content, "base:1"))).isFalse();
    }

    private static ImageBuild build(ImageContent content, String base) {
        return new ImageBuild("corelink:1.2.3", content, base, "1.2.3");
    }

    @Test
    void contentIsCompleteOnlyWithAllItsParts() throws Exception {
        assertThat(new ImageContent(folder).isComplete()).isTrue();
        Files.delete(folder.resolve("runtime").resolve("file"));
        Files.delete(folder.resolve("runtime"));
        assertThat(new ImageContent(folder).isComplete()).isFalse();
    }

    @Test
    void buildTakesNothingFromTheCurrentFolderAndTellsWhatGoesOn() throws Exception {
        runner.answer("docker build", "Step 1/9 : FROM base:1\n");
        List<String> lines = new ArrayList<>();
        docker.build(new ImageBuild("corelink:1.2.3", new ImageContent(folder), "base:1", "1.2.3"), lines::add);
        assertThat(lines).containsExactly("Step 1/9 : FROM base:1");
        assertThat(runner.commands.getLast())
                .startsWith("docker build --network none --file " + folder + "/docker/Dockerfile --tag corelink:1.2.3")
                .contains("--build-arg BASE_IMAGE=base:1")
                .contains("--label org.opencontainers.image.version=1.2.3")
                .endsWith(" " + folder);
    }

    @Test
    void failedBuildNamesTheWayWithoutARegistry() {
        runner.fail("docker build", "pull access denied");
        assertThatThrownBy(() -> docker.build(
                        new ImageBuild("corelink:1.2.3", new ImageContent(folder), "base:1", "1.2.3"), _ -> {}))
                .hasMessageStartingWith("`docker build` exited with code 1: pull access denied")
                .hasMessageContaining("--base-image");
    }

    @Test
    void followingStartsAtTheEndAndWholeLogAtTheBeginning() throws Exception {
        runner.answer("docker container logs", "one\ntwo\n");
        List<String> lines = new ArrayList<>();
        docker.logs(false, lines::add);
        docker.logs(true, lines::add);
        assertThat(lines).containsExactly("one", "two", "one", "two");
        assertThat(runner.commands)
                .containsExactly(
                        "docker container logs corelink", "docker container logs --follow --tail 100 corelink");
    }
}
