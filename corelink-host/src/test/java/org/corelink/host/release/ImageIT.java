package org.corelink.host.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.corelink.host.machine.ImageBuild;
import org.corelink.server.Version;
import org.corelink.testing.NeedsMachinePids;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The images of {@code ./verify --release}, used by the lines of the manual on a host without GPUs. Needs root and Docker. */
@Timeout(900)
@NeedsRoot
@NeedsMachinePids
@Prerequisites({"docker", "image-tools", "release"})
@ExtendWith(SandboxDocker.class)
class ImageIT {
    private static final String RELEASE = Artifacts.RELEASE.toString();
    private static final String IMAGE = ImageBuild.imageOf(Version.CURRENT);
    private static final String FILES = "corelink-" + Version.CURRENT;
    private static final String LOAD = "docker load --input " + FILES + "-image-x64.tar";
    private static final String ACCOUNT = "corelink-image-it";
    private static final String SIGN_IN =
            "curl -sk -o /dev/null -w '%{http_code}' -u " + ACCOUNT + ":secret https://localhost:8443/api/v1/cluster";

    @TempDir
    private Path home;

    @BeforeEach
    void prepareHost() throws Exception {
        succeed("ln -s '" + RELEASE + "'/* .; useradd --shell /bin/sh " + ACCOUNT + "; echo " + ACCOUNT
                + ":secret | chpasswd");
    }

    @AfterEach
    void removeAll() throws Exception {
        run("set +e; docker rm --force corelink; docker volume rm --force corelink; docker rmi " + IMAGE + "; userdel "
                + ACCOUNT + "; rm -rf ./*");
    }

    @Test
    void nodeOfDockerRunIsSealedAndContinuesInCompose() throws Exception {
        succeed(documented("docker load").replace("--gpus all", ""));
        awaitSignIn();
        assertThat(succeed("docker logs corelink")).contains("https://localhost:8443/", "CA SHA-256", "(new)");
        succeed("docker exec corelink /opt/corelink/healthcheck");
        String status = succeed("docker exec corelink sh -c 'cat /proc/$(cat /run/corelink.pid)/status'");
        assertThat(status).contains("CapBnd:\t00000000200004eb", "NoNewPrivs:\t1");
        assertThat(succeed("docker exec corelink corelink --get-ca --port 8443"))
                .contains("SHA-256");
        assertThat(succeed(documented("docker exec"))).contains("1 node: 1 online", "New keys");
        awaitSignIn();
        String identity =
                "docker exec corelink sh -c 'cat /var/lib/corelink/ca/ca.crt /var/lib/corelink/nodes/*/gossip-keys'";
        String before = succeed(identity);

        succeed("docker stop corelink; [ $(docker inspect --format '{{.State.ExitCode}}' corelink) = 0 ]; docker rm"
                + " corelink");
        Path compose = Files.writeString(home.resolve("compose.yaml"), documented("services:"));
        assertThat(succeed("docker-compose config")).contains("driver: nvidia");
        Files.writeString(compose, documented("services:").replaceFirst(" *deploy: .*\n", ""));
        succeed("docker-compose up --detach");
        awaitSignIn();
        assertThat(succeed(identity)).isEqualTo(before);
    }

    @Test
    void startUsesTheLoadedImageAndDockerRunContinuesItsNode() throws Exception {
        succeed(LOAD + "; tar -xzf " + FILES + "-linux-x64.tar.gz");
        assertThat(succeed(FILES + "/bin/corelink --start --any-os --no-gpu --port 8443 --interface lo"))
                .contains("Using the loaded image " + IMAGE)
                .doesNotContain("Building");
        awaitSignIn();
        succeed("docker exec corelink /opt/corelink/healthcheck");
        assertThat(succeed(FILES + "/bin/corelink --nodes")).contains("1 node: 1 online");
        String identity = succeed("grep public= .corelink/data/*/gossip-identity");

        succeed(FILES + "/bin/corelink --stop; docker rm corelink");
        succeed(documented("docker run").replace("--gpus all", "").replace("volume corelink:", "volume ~/.corelink:"));
        awaitSignIn();
        assertThat(succeed("docker logs corelink")).doesNotContain("(new)");
        assertThat(succeed("grep public= .corelink/data/*/gossip-identity")).isEqualTo(identity);
    }

    @Test
    void loadedImageHasTheSettingsOfABuiltOne() throws Exception {
        String settings = "docker image inspect --format '{{json .Config}}' " + IMAGE
                + " | jq '{Env: (.Env | sort), Entrypoint, Healthcheck}'";
        succeed(LOAD + "; tar -xzf " + FILES + "-linux-x64.tar.gz");
        String loaded = succeed(settings);
        succeed(FILES + "/bin/corelink --build --base-image " + SandboxDocker.BASE_IMAGE);
        assertThat(succeed(settings)).contains("CORELINK_PAM_SOCKET").isEqualTo(loaded);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --volume /etc:/host/etc:ro          | ''                                | 3 | Add: --volume /etc:/host/etc:ro
        --volume corelink:/var/lib/corelink | ''                                | 3 | Add: --volume corelink:/var/lib/corelink
        --tmpfs /run                        | ''                                | 3 | Add: --tmpfs /run
        --pid host                          | --user 1000                       | 3 | Remove the --user option
        --pid host                          | --env CORELINK_GOSSIP_MODE=sealed | 2 | CORELINK_GOSSIP_MODE has no effect
        --port 8443                         | --prot 8443                       | 2 | Did you mean --port
        """)
    void wrongLineEndsWithTheNextStep(String right, String wrong, int exitCode, String message) throws Exception {
        String line = documented("docker load").replaceAll("--gpus all|--detach|--restart \\S+", "");
        assertThat(run(line.replace(right, wrong))).contains(message).endsWith("\n" + exitCode);
    }

    @Test
    void podmanRunsTheSameLines() throws Exception {
        // The sandbox has no systemd, and crun needs cgroups of a single version. In a container, overlays can't be
        // stacked.
        String podman =
                "podman --root ~/storage --runroot ~/run --runtime runc --cgroup-manager cgroupfs --events-backend"
                        + " none --storage-driver vfs ";
        try {
            succeed(documented("docker load")
                    .replace("docker ", podman)
                    // Podman's own limits can be higher than those of a test machine.
                    .replace("--gpus all", "--ulimit nofile=4096 --ulimit nproc=4096")
                    .replace("unless-stopped", "always"));
            awaitSignIn();
            assertThat(succeed(podman + "exec corelink corelink --nodes --port 8443"))
                    .contains("1 node: 1 online");
        } finally {
            run(podman + "rm --force corelink; " + podman + "rmi --all --force");
        }
    }

    /** skopeo checks each hash. The programs for ARM run in an emulator, with the libraries of their image. */
    @Test
    void layoutHasTheImagesOfBothFilesAndThatForArmRuns() throws Exception {
        succeed("skopeo copy --all oci-archive:" + FILES + "-image-oci.tar oci:layout:tag");
        for (List<String> names : List.of(List.of("amd64", "x64"), List.of("arm64", "aarch64"))) {
            assertThat(succeed("skopeo --override-arch " + names.getFirst() + " inspect --config oci:layout:tag"))
                    .contains("\"architecture\": \"" + names.getFirst() + "\"")
                    .isEqualTo(succeed(
                            "skopeo inspect --config docker-archive:" + FILES + "-image-" + names.getLast() + ".tar"));
        }
        assertThat(succeed("""
            mkdir arm; tar -C arm -xf *-image-aarch64.tar; cd arm
            for layer in $(jq -r '.[].Layers[]' manifest.json); do tar -xzf "$layer"; done
            cp "$(command -v qemu-aarch64-static)" qemu; mkdir -p proc
            unshare --mount sh -c 'mount -t proc proc proc && LD_LIBRARY_PATH=/opt/corelink/runtime/lib exec chroot . /qemu \\
                /opt/corelink/runtime/bin/java -cp "/opt/corelink/lib/*:/opt/corelink/war/WEB-INF/lib/*" org.corelink.host.HostMain --version'
            """)).contains("CoreLink " + Version.CURRENT);
    }

    private void awaitSignIn() throws Exception {
        eventually(() -> assertThat(run(SIGN_IN)).isEqualTo("200\n0"));
    }

    /** The manual has the version of a release. */
    private static String documented(String start) throws Exception {
        return DocumentedCommands.from("containers.md", start)
                .replaceAll("corelink-\\d\\.\\d\\d\\.\\d", FILES)
                .replaceAll("corelink:\\d\\.\\d\\d\\.\\d", IMAGE);
    }

    private String succeed(String script) throws Exception {
        String output = run(script);
        assertThat(output).as(script).endsWith("\n0");
        return output;
    }

    private String run(String script) throws Exception {
        return Shell.run(
                Map.of("HOME", home.toString(), "PATH", "/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin"),
                List.of("bash", "-eo", "pipefail", "-c", "cd; " + script));
    }
}
