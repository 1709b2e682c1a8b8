package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.host.machine.ImageBuild;
import org.corelink.host.real.RealHost.Result;
import org.corelink.server.Version;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** CoreLink in a container, first from {@code docker run} and then from {@code --start}, on a host in Tokyo. */
@RealPrograms("docker")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContainerInstallIT {
    private static final String IMAGE = ImageBuild.imageOf(Version.CURRENT);
    private static final String INSIDE = "docker exec corelink corelink ";
    private static final String HEALTH_CHECK = "docker exec corelink /opt/corelink/healthcheck";
    private static final String START = "corelink --start --any-os --no-gpu --port 8443 --base-image localhost/base";
    private static final String CONTAINER_ID = "docker inspect --format '{{.Id}} {{.State.StartedAt}}' corelink";

    private static RealLan lan;
    private static RealHost host;

    @BeforeAll
    static void boot(@TempDir Path directory) throws IOException {
        lan = new RealLan(directory);
        host = lan.boot("gpu1");
        DockerEngine.start(host);
        host.installCoreLink();
        host.write(
                "/root/docker.sh", Files.readString(BootedHost.SOURCES.resolve("corelink-host/src/test/sh/docker.sh")));
        host.run("""
            systemctl disable corelink
            ln -sf ../usr/share/zoneinfo/Asia/Tokyo /etc/localtime
            say() { :; }; source docker.sh; prepare_own_base /root/base.tar
            docker import base.tar localhost/base
            corelink --build --base-image localhost/base
            docker run --detach --name corelink --restart unless-stopped --network host --pid host \\
                --volume /etc:/host/etc:ro --volume corelink:/var/lib/corelink --read-only --tmpfs /run --tmpfs /tmp \\
                --volume /usr/lib/stand-in-nvml:/usr/lib/stand-in-nvml:ro --env LD_LIBRARY_PATH=/usr/lib/stand-in-nvml \\
                %s --port 8443
            """.formatted(IMAGE));
        await(() -> host.run(HEALTH_CHECK));
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    /** The indented lines of the output that are commands for the host. */
    private static List<String> advice(String output) {
        return output.lines()
                .filter(line -> line.matches("  \\(?(docker|umask) .*"))
                .toList();
    }

    private static String failure(String script) throws IOException {
        Result result = host.tryAs("root", script);
        assertThat(result.exitCode()).as("%s: %s", script, result.output()).isNotZero();
        assertThat(result.output()).doesNotContain("java.", "Exception", "docker is not installed");
        return result.output();
    }

    private static void assertTimeZoneAndHealthCheck(String mainClass) throws IOException {
        String pid = host.run("pgrep --full '^/opt/corelink/runtime/bin/java .* " + mainClass + "'");
        assertThat(host.run("tr '\\0' '\\n' </proc/" + pid + "/environ")).contains("TZ=Asia/Tokyo");
        await(() -> host.run(HEALTH_CHECK));
        host.run("kill -STOP " + pid);
        try {
            assertThat(failure(HEALTH_CHECK)).isEqualTo("CoreLink is not responding on port 8443.");
        } finally {
            host.run("kill -CONT " + pid);
        }
        await(() -> host.run(HEALTH_CHECK));
    }

    @Test
    @Order(1)
    void commandsFindTheServerFromTheHostAndFromInside() throws IOException {
        await(() -> assertThat(host.runAs("anna", "corelink --nodes")).contains("1 node: 1 online", "H100"));
        assertThat(host.run(INSIDE + "--nodes")).contains("1 node: 1 online");
        assertThat(host.runAs("anna", "corelink --status")).contains("with GPUs", "https://localhost:8443/");
        assertThat(host.run(INSIDE + "--status")).contains("healthy", "with GPUs", "https://localhost:8443/");
    }

    @Test
    @Order(2)
    void detachedJobsOfTheHostHaveResultsAndCanBeKilled() throws IOException {
        String crash = host.runAs("anna", "corelink run -d -- sh -c 'echo no module; exit 3'");
        assertThat(host.tryAs("anna", "corelink wait " + crash).exitCode()).isEqualTo(3);
        assertThat(host.runAs("anna", "corelink logs " + crash)).contains("no module");

        String sleep = host.runAs("anna", "corelink run -d -- sleep 600");
        await(() -> host.run("pgrep -u anna -x sleep"));
        host.runAs("anna", "corelink kill " + sleep);
        assertThat(host.runAs("anna", "corelink jobs --json " + sleep)).contains("\"state\":\"stopped\"");
    }

    @Test
    @Order(2)
    void imageHasTheTimeZoneOfTheHostAndNoticesAFrozenServer() throws IOException {
        assertTimeZoneAndHealthCheck("org.corelink.host.HostMain --serve");
    }

    @Test
    @Order(3)
    void otherContainersAreGuessedByTheirMounts() throws IOException {
        String run = "docker inspect --format '{{.State.Pid}}' $(docker run --detach --network none %s "
                + DockerEngine.IMAGE + ")";
        host.gpus().addProcess(0, Long.parseLong(host.runAs("anna", run.formatted("--volume ~:/work"))));
        host.gpus().addProcess(1, Long.parseLong(host.runAs("ben", run.formatted(""))));
        await(() -> assertThat(host.run("corelink --nodes --columns gpu,user"))
                .containsPattern("0 +anna")
                .containsPattern("1 +container:[0-9a-f]{12}"));
    }

    @Test
    @Order(4)
    void adviceFromInsideWorksOnTheHost() throws IOException {
        host.run(advice(host.run(INSIDE + "--get-ca --port 8443")).getFirst());
        host.run("curl --silent --fail --cacert corelink-ca.crt https://localhost:8443/healthz");

        List<String> steps = advice(host.run(INSIDE + "--backup corelink-backup.tar.gz"));
        host.run(steps.getFirst());
        assertThat(host.run("stat --format %a corelink-backup.tar.gz")).isEqualTo("600");
        assertThat(failure(steps.getLast())).contains("can only be restored to an empty volume");
        assertThat(host.run(steps.getLast().replace("volume corelink:", "volume restored:")))
                .contains("create the container");
        host.run("cmp /var/lib/docker/volumes/{corelink,restored}/_data/ca/ca.crt");

        assertThat(failure(INSIDE + "--backup /opt/x.tar.gz")).contains("Read-only file system");
        assertThat(failure(INSIDE + "--restart")).endsWith("docker restart corelink");
        assertThat(host.run(INSIDE + "--seal --gossip sealed")).doesNotContain("docker restart");
        await(() -> assertThat(host.run(INSIDE + "--status --json")).contains("\"encryption\":\"on\""));
    }

    @Test
    @Order(5)
    void containerOfDockerRunIsNotReplacedWithoutAsking() throws IOException {
        String before = host.run(CONTAINER_ID);
        assertThat(failure(START)).contains("not by 'corelink start'", "Nothing was changed", "docker rm corelink");
        assertThat(failure("echo n | script --quiet --return --command '" + START + "' /dev/null"))
                .contains("[y/N]");
        assertThat(host.run(CONTAINER_ID)).isEqualTo(before);
        assertThat(host.run("corelink --stop >/dev/null; docker ps --quiet --filter name=^corelink$"))
                .isEmpty();
        assertThat(host.run("corelink --restart >/dev/null; docker ps --quiet --filter name=^corelink$"))
                .isNotEmpty();
        host.run("[ ! -e .corelink/ca ]");
    }

    @Test
    @Order(6)
    void startReplacesItAfterAYesAndThenOwnsIt() throws IOException {
        host.run("echo y | script --quiet --return --command '" + START + "' /dev/null");
        host.run("docker volume inspect corelink");
        assertTimeZoneAndHealthCheck("org.corelink.server.Main");
        assertThat(failure(INSIDE + "--backup x.tar.gz")).contains("Run the command there: corelink backup");

        String before = host.run(CONTAINER_ID);
        assertThat(host.tryAs("anna", START).output()).contains("runs the node in /root/.corelink");
        assertThat(host.run(CONTAINER_ID)).isEqualTo(before);
        host.run(START);
        assertThat(host.run(CONTAINER_ID)).isNotEqualTo(before);
        host.run("corelink --stop");
    }
}
