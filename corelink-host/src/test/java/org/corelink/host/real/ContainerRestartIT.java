package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.corelink.host.real.RealHost.Result;
import org.corelink.server.Version;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** This build's {@code --restart} takes over a container of 0.03.1 that has jobs, on real Docker. */
@RealPrograms("docker")
@Prerequisites("6a7261e4")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ContainerRestartIT {
    private static final String ID = "docker ps --all --format '{{.ID}} {{.Names}} {{.State}}'";
    private static final String CURL = "curl -sS --cacert .corelink/ca/ca.crt ";
    private static final String PROXY = "https_proxy=http://anna:secret@localhost:3128";
    private static final int JOBS = StandInGpus.COUNT + 3;

    private static RealLan lan;
    private static RealHost host;

    @BeforeAll
    static void boot(@TempDir Path directory) throws Exception {
        lan = new RealLan(directory);
        host = lan.boot("gpu1");
        host.run(RealHost.resource("stand-in-toolkit.sh"));
        DockerEngine.start(host);
        // As on Ubuntu. The device has the number of /dev/fuse, which containers don't get by default.
        host.run("""
            sed -i 's/{/{"exec-opts": ["native.cgroupdriver=systemd"], /' /etc/docker/daemon.json
            systemctl restart docker
            mknod -m 666 /dev/nvidiactl c 10 229
            printf '#!/bin/sh\\n[ ! -e /etc/hook ] || . /etc/hook\\n' >/usr/bin/nvidia-container-runtime-hook
            """);
        Lab.providePackages(List.of(host), "6a7261e4", "0.03.1");
        host.write(
                "/root/docker.sh", Files.readString(BootedHost.SOURCES.resolve("corelink-host/src/test/sh/docker.sh")));
        host.run("""
            for build in former current; do dpkg-deb -x $build.deb $build; mv $build/opt/corelink /opt/$build; rm /opt/$build/lib/rehearse; done
            ln -s /opt/former/bin/corelink /usr/local/bin
            say() { :; }; source docker.sh; prepare_own_base /root/base.tar
            tar -rf base.tar -C / ./usr/lib/stand-in-nvml
            docker import --change 'ENV LD_LIBRARY_PATH=/usr/lib/stand-in-nvml' base.tar localhost/base
            """);
        anna(PROXY
                + " corelink --start --any-os --port 8443 --base-image localhost/base --site-name 'Vision lab'"
                + " --label rack=r3");
    }

    @AfterAll
    static void stop() throws IOException {
        lan.close();
    }

    private static String anna(String script) throws IOException {
        return host.runAs("anna", script);
    }

    @Test
    @Order(1)
    void restartRunsThisBuildWithTheSameSettings() throws IOException {
        await(() -> assertThat(anna("corelink nodes")).contains("H100"));
        anna("for i in $(seq " + JOBS
                + "); do corelink run -d sh -c 'echo $CORELINK_JOB_ID >>starts; until [ -e go ]; do sleep 1;"
                + " done' >>ids; done");
        await(() -> assertThat(anna("cat starts").lines()).hasSize(StandInGpus.COUNT));
        host.run("ln -sf /opt/current/bin/corelink /usr/local/bin");
        assertThat(anna("corelink --restart 2>errors || cat errors")).isEqualTo("Restarted CoreLink.");
        assertThat(anna("docker exec corelink corelink --version")).contains(Version.CURRENT);
        assertThat(anna("docker exec corelink env")).contains(PROXY, "=Vision lab", "rack=r3");
        assertThat(anna(ID).lines()).hasSize(1);
        anna("openssl s_client -connect localhost:8443 </dev/null | openssl x509 -checkend $((731 * 86400))");
        assertThat(anna("docker exec --user $UID corelink ls -R /certificates /data/node"))
                .contains("node.key")
                .doesNotContain("ca.key");
        assertThat(anna(CURL + "-c jar https://localhost:8443/ >/dev/null; " + CURL
                        + "-b jar -c jar -L --data 'j_username=ben&j_password=" + RealHost.PASSWORD
                        + "' https://localhost:8443/j_security_check"))
                .contains("H100", "Vision lab");
    }

    @Test
    @Order(2)
    void previousContainerOutlastsEachFailure() throws IOException {
        String before = anna(ID);
        anna("cp -a /opt/current broken; sed -i '2i echo no start; exit 7' broken/docker/entrypoint");
        Map<String, String> failures = new TreeMap<>(Map.of(
                "broken/bin/corelink --restart --port 9443",
                "no start",
                "corelink --restart --no-gpu",
                "loses queued jobs",
                "corelink --restart --interface eht0",
                "no network interface",
                "corelink --restart --base-image localhost/missing",
                "--base-image NAME",
                "corelink --restart --port 9443 & until docker ps -a | grep previous; do sleep .2; done; kill $!; wait"
                        + " $!",
                "previous container is back"));
        for (Map.Entry<String, String> failure : failures.entrySet()) {
            assertFails(failure.getKey(), failure.getValue(), before);
        }
        // NVIDIA's hook fails always, and then only for the new container.
        host.write("/etc/hook", "echo driver error >&2; exit 1");
        assertFails("corelink --restart", "driver error", before);
        host.write("/etc/hook", "echo '/bin/rm /etc/hook; echo driver error >&2; exit 1' >/etc/hook");
        assertFails("corelink --restart", "previous container is back", before);
        // The command is killed while the new container starts.
        host.write("/etc/hook", "echo '/bin/rm /etc/hook; kill -9 $(/bin/cat /home/anna/pid); exit 1' >/etc/hook");
        assertFails(
                "sh -c 'echo $$ >pid; exec corelink --restart' || corelink --restart --interface eht0",
                "didn't finish",
                before);
        assertThat(host.runAs("ben", "corelink --restart 2>&1")).contains("keeps its build");
    }

    private static void assertFails(String script, String message, String containers) throws IOException {
        Result result = host.tryAs("anna", script);
        assertThat(result.output()).contains(message);
        assertThat(result.exitCode()).isNotZero();
        assertThat(anna(ID)).isEqualTo(containers);
        await(() -> anna(CURL + "--fail https://localhost:8443/healthz"));
    }

    @Test
    @Order(3)
    void everyJobFinishesOnceAfterAChangeOfThePort() throws IOException {
        assertThat(anna("corelink --restart & corelink --restart --port 9443 && wait $!"))
                .contains("https://localhost:9443/");
        assertThat(anna("touch go; corelink wait $(cat ids)").lines()).hasSize(JOBS);
        assertThat(anna("cat starts").lines()).hasSize(JOBS).doesNotHaveDuplicates();
    }

    @Test
    @Order(4)
    void gpusOutlastADaemonReloadAndAMissingDeviceFile() throws IOException {
        // NVIDIA's hook would create the file in the container.
        String open = """
            cp -a /dev/nvidiactl "/proc/$(docker inspect --format '{{.State.Pid}}' corelink)/root/dev"
            systemctl daemon-reload
            docker exec corelink sh -c ': </dev/nvidiactl'
            """;
        host.run(open);
        host.run("rm /dev/nvidiactl; docker restart corelink");
    }

    @Test
    @Order(5)
    void firstStartWorksAfterAFailureAndAfterRelease0019() throws IOException {
        String start = "corelink --start --any-os --port 8443 --base-image localhost/base";
        anna("docker rm --force corelink");
        host.write("/etc/hook", "echo driver error >&2; exit 1");
        assertThat(host.tryAs("anna", start).output()).containsPattern("`docker run` exited .* driver error");
        assertThat(anna(ID)).isEmpty();

        host.run("rm /etc/hook");
        anna("docker tag " + DockerEngine.IMAGE
                + " corelink:latest; docker run --detach --name corelink --network none --volume"
                + " corelink-data:/data corelink:latest; docker exec corelink sh -c 'mkdir /data/ssl; echo 00"
                + " >/data/secret_key'");
        String volume = "ls -lR --full-time /var/lib/docker/volumes/corelink-data/_data";
        String files = host.run(volume);
        assertThat(anna(start)).contains("https://localhost:8443/").doesNotContain("volume");
        assertThat(anna(ID).lines()).hasSize(1);
        assertThat(host.run(volume)).contains("secret_key").isEqualTo(files);
    }
}
