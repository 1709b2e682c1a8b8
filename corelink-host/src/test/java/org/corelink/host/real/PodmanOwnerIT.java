package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sandboxed service beside root's Podman. */
@RealPrograms("podman")
class PodmanOwnerIT {
    private static final String RUN =
            "podman run --detach --network none --cgroups no-conmon --ulimit host --label corelink.user=ben "
                    + DockerEngine.IMAGE;

    @Test
    void theLabelIsReadThroughTheSocketAndTheLogSaysIfThatIsOff(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory)) {
            RealHost host = lan.boot("gpu1");
            host.install("podman");
            host.run(RealHost.resource("prepare-containers.sh"));
            host.write("/etc/containers/containers.conf", """
                [engine]
                runtime = "runc"
                cgroup_manager = "cgroupfs"
                """);
            host.run("podman load --input image.tar");
            host.startCoreLink();

            host.run("systemctl stop podman.socket podman.service");
            assertUser(host, 0, "container:.*");
            await(() -> assertThat(host.journal("corelink")).contains("systemctl enable --now podman.socket"));

            host.run("systemctl start podman.socket");
            assertUser(host, 1, "ben");
        }
    }

    private static void assertUser(RealHost host, int gpu, String pattern) throws IOException {
        host.gpus()
                .addProcess(gpu, Long.parseLong(host.run("podman inspect --format '{{.State.Pid}}' $(" + RUN + ")")));
        await(() -> assertThat(host.rows("gpu=" + gpu, "user"))
                .singleElement()
                .asString()
                .matches(pattern));
    }
}
