package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.host.machine.ImageBuild;
import org.corelink.server.Version;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The service on gpu1 and both kinds of container on gpu2 join and go encrypted-only without a restart. */
@RealPrograms("docker")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContainerEncryptionIT {
    private static final String CONTAINER_START = "docker inspect --format '{{.Id}} {{.State.StartedAt}}' corelink";
    private static final String SERVICE_PID = "systemctl show --property MainPID corelink";
    private static final String ENCRYPTED = "\"encryption\":\"on\"";

    private static RealLan lan;
    private static RealHost gpu1;
    private static RealHost gpu2;
    private static String servicePid;

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        gpu1 = lan.boot("gpu1");
        gpu1.gpus().addProcess(0, gpu1.spawn("anna", "sleep 3600"));
        gpu1.startCoreLink();
        servicePid = gpu1.run(SERVICE_PID);
        gpu2 = lan.boot("gpu2");
        DockerEngine.start(gpu2);
        gpu2.installCoreLink();
        gpu2.write(
                "/root/docker.sh", Files.readString(BootedHost.SOURCES.resolve("corelink-host/src/test/sh/docker.sh")));
        gpu2.run("""
            systemctl disable corelink
            say() { :; }; source docker.sh; prepare_own_base /root/base.tar
            docker import base.tar localhost/base
            corelink build --base-image localhost/base
            """);
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    @Test
    @Order(1)
    void containerOfDockerRun() throws IOException {
        gpu2.run("""
            docker run --detach --name corelink --network host --pid host --volume /etc:/host/etc:ro \\
                --volume corelink:/var/lib/corelink --read-only --tmpfs /run --tmpfs /tmp %s --port 8443
            """.formatted(ImageBuild.imageOf(Version.CURRENT)));
        joinAndSwitch("first", "| docker exec -i corelink corelink ");
        gpu2.run("docker stop corelink; docker rm corelink");
    }

    @Test
    @Order(2)
    void containerOfStartFollowsASecondOrderAndKeepsItAfterARestart() throws IOException {
        gpu1.run("corelink encrypt --gossip mixed");
        gpu2.run("corelink start --any-os --no-gpu --port 8443 --base-image localhost/base");
        joinAndSwitch("second", "| corelink ");
        assertThat(gpu2.run("docker exec corelink find /certificates /data -name ca.key || true"))
                .doesNotContain("ca.key");

        assertThat(gpu1.run(SERVICE_PID)).isEqualTo(servicePid);
        gpu1.run("systemctl stop corelink");
        String advice = gpu2.run("corelink restart 2>&1");
        assertThat(advice).containsPattern("certificate is valid until 2[0-9-]{9}\\.");
        assertThat(gpu2.tryAs("root", "timeout 20 " + SetupLab.after("on the host:", advice))
                        .output())
                .contains("Renewing this node's keys");
        gpu2.run("docker restart corelink");
        await(() -> assertThat(gpu2.run("corelink status --json")).contains(ENCRYPTED));
    }

    private static void joinAndSwitch(String name, String pipe) throws IOException {
        await(() -> assertThat(gpu2.run("corelink nodes --columns node,user"))
                .contains("gpu1")
                .doesNotContain("anna"));
        String started = gpu2.run(CONTAINER_START);
        gpu1.startService(name, "sh -c 'corelink invite --json >/root/" + name + "'");
        await(() -> assertThat(gpu1.run("cat " + name)).contains("--join"));
        String command = RealHost.JSON
                .readTree(gpu1.run("grep -e --join " + name))
                .path("command")
                .asText();
        gpu2.run(command.replace("| corelink ", pipe));
        await(() -> assertThat(gpu2.run("corelink nodes --columns node,user")).contains("anna"));
        gpu2.write("/root/ca.crt", gpu1.run("cat /var/lib/corelink/ca/ca.crt"));
        await(() -> gpu2.run("curl --silent --fail --cacert ca.crt https://" + gpu2.address() + ":8443/healthz"));

        gpu1.run("corelink encrypt --all");
        await(() -> assertThat(gpu2.run("corelink status --json")).contains(ENCRYPTED));
        await(() -> assertThat(gpu1.run("corelink status --json")).contains(ENCRYPTED, "\"onlineNodeCount\":2"));
        assertThat(gpu2.run(CONTAINER_START)).isEqualTo(started);
    }
}
