package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.host.machine.ImageBuild;
import org.corelink.server.Version;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An account without Docker rights uses the service and both kinds of container, with no options and no password. */
@RealPrograms("docker")
class LocalCommandsOnHostIT {
    private static final String IMAGE = ImageBuild.imageOf(Version.CURRENT);
    private static final String AS_CARL = "setpriv --reuid carl --regid carl --clear-groups corelink ";

    @Test
    void commandsWorkForEveryWayOfRunning(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory)) {
            RealHost host = lan.boot("gpu1");
            DockerEngine.start(host);
            host.installCoreLink();
            host.run("useradd --user-group --groups corelink-viewer --shell /bin/bash carl; systemctl start corelink");
            await(() -> assertThat(host.run(AS_CARL + "status")).contains("systemd service"));
            assertThat(host.run(AS_CARL + "nodes")).contains("1 node: 1 online");

            buildImage(host);
            String carlInContainer = "docker run --rm --network host --pid host --user $(id -u carl)"
                    + " --entrypoint /opt/corelink/lib/local " + IMAGE + " --raw '' '' 0 no nodes";
            assertThat(host.tryAs("root", carlInContainer).output()).contains("running in a container");

            host.run("systemctl disable --now corelink");
            assertThat(host.tryAs("root", "corelink status").output()).contains("service is stopped");
            host.run("docker run --detach --name corelink --network host --pid host --volume /etc:/host/etc:ro"
                    + " --volume corelink:/var/lib/corelink " + IMAGE + " --port 8443");
            await(() -> assertThat(host.run(AS_CARL + "status")).contains("Runs as     container", ":8443/"));
            assertThat(host.run("corelink --status --json")).contains("\"health\":", "\"runsAs\":\"container\"");
            assertThat(host.tryAs("root", carlInContainer).output()).contains("running in a container");

            host.run("docker rm --force corelink");
            host.run("corelink start --any-os --no-gpu --port 8443 --base-image localhost/base");
            await(() -> assertThat(host.run("corelink status")).contains("without GPUs", "1 online"));
            assertThat(host.tryAs("root", AS_CARL + "status").output()).contains("can't see the host's processes");
        }
    }

    private static void buildImage(RealHost host) throws IOException {
        host.write(
                "/root/docker.sh", Files.readString(BootedHost.SOURCES.resolve("corelink-host/src/test/sh/docker.sh")));
        host.run("""
            say() { :; }; source docker.sh; prepare_own_base /root/base.tar
            docker import base.tar localhost/base
            corelink build --base-image localhost/base
            """);
    }
}
