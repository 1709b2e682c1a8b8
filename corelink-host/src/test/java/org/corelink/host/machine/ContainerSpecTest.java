package org.corelink.host.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.corelink.host.machine.ContainerSpec.GpuAccess;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.Variables;
import org.junit.jupiter.api.Test;

class ContainerSpecTest {
    @Test
    void everyArgumentOfAContainerWithGpusIsKnown() {
        Map<String, String> variables = new TreeMap<>(
                ConsoleSettings.fromEnvironment(new Variables(Map.of())).toEnvironment());
        variables.putAll(Map.of(
                "CORELINK_GID",
                "61100",
                "CORELINK_HOSTNAME",
                "ws1",
                "CORELINK_HOST_DATA",
                "/home/anna/.corelink/data/ws1",
                "CORELINK_PORT",
                "443",
                "CORELINK_UID",
                "1000",
                "TINI_SUBREAPER",
                "1"));
        String environment = variables.entrySet().stream()
                .map(variable -> " --env " + variable)
                .collect(Collectors.joining());
        assertThat(spec(1_000, GpuAccess.NVIDIA, Map.of()).runArguments())
                .isEqualTo(List.of(("run --detach --name corelink --network host --gpus all --pid host --mount"
                                + " type=bind,source=/home/anna/.corelink/data/ws1,target=/data/node --mount"
                                + " type=bind,source=/home/anna/.corelink/nodes/ws1,target=/certificates,readonly"
                                + " --mount type=bind,source=/etc,target=/host/etc,readonly --read-only --tmpfs"
                                + " /tmp:rw,nosuid,nodev,exec,size=64m,mode=1777 --tmpfs"
                                + " /run:rw,nosuid,nodev,noexec,size=8m,mode=755 --cap-drop ALL --cap-add"
                                + " NET_BIND_SERVICE --cap-add SETUID --cap-add SETGID --cap-add SETPCAP --cap-add KILL"
                                + " --security-opt no-new-privileges --init --pids-limit 512 --memory 1g --memory-swap"
                                + " 1g --ulimit nofile=16384:16384 --restart unless-stopped --stop-timeout 10"
                                + " --log-driver json-file --log-opt max-size=10m --log-opt max-file=3"
                                + environment
                                + " --env https_proxy --env HTTPS_PROXY --env http_proxy --env HTTP_PROXY"
                                + " --env all_proxy --env ALL_PROXY --env no_proxy --env NO_PROXY"
                                + " corelink:1.2.3")
                        .split(" ")));
    }

    @Test
    void nodeWithoutGpusGetsNeitherGpusNorTheProcessesOfTheHost() {
        assertThat(spec(1_000, GpuAccess.NONE, Map.of()).runArguments())
                .doesNotContain("--gpus", "all", "--pid", "TINI_SUBREAPER=1");
    }

    @Test
    void gpusOfOtherVendorsNeedNoRuntimeOfDocker() {
        assertThat(spec(1_000, GpuAccess.OTHER, Map.of()).runArguments())
                .contains("--pid", "TINI_SUBREAPER=1")
                .doesNotContain("--gpus");
    }

    @Test
    void containerGetsTheOptionsAndItsOwnCopyOfTheCertificate() {
        Map<String, String> options = Map.of(
                "CORELINK_LABELS", "rack=r3,\"site=Halle 3, links\"",
                "CORELINK_PEOPLE", "no",
                "CORELINK_SITE_CERTIFICATE", "/etc/ssl/a.pem",
                "CORELINK_SITE_KEY", "/etc/ssl/a.key");
        assertThat(spec(1_000, GpuAccess.NONE, options).runArguments())
                .contains(
                        "CORELINK_LABELS=rack=r3,\"site=Halle 3, links\"",
                        "CORELINK_PEOPLE=no",
                        "CORELINK_SITE_CERTIFICATE=/certificates/site.crt",
                        "CORELINK_SITE_KEY=/certificates/site.key");
    }

    @Test
    void neitherSecretsNorTheCaNorDockersSocketGoIn() {
        String line = String.join(" ", spec(1_000, GpuAccess.NVIDIA, Map.of()).runArguments());
        assertThat(line).doesNotContain("docker.sock", ".corelink/ca", "ca.key", "PRIVATE", "--privileged");
        assertThat(Collections.frequency(spec(1_000, GpuAccess.NVIDIA, Map.of()).runArguments(), "--cap-add"))
                .isEqualTo(5);
    }

    /** Docker reads a mount as a line of CSV. */
    @Test
    void dataFolderCanHaveAnyName() {
        ContainerSpec spec = new ContainerSpec(
                "corelink:1.2.3",
                1_000,
                Path.of("/home/Jörg, \"lab\"/nodes"),
                Path.of("/home/anna's $1/data"),
                "ws1",
                443,
                GpuAccess.NONE,
                OptionalInt.empty(),
                ConsoleSettings.fromEnvironment(new Variables(Map.of())),
                Optional.empty());
        assertThat(spec.runArguments())
                .contains(
                        "type=bind,\"source=/home/Jörg, \"\"lab\"\"/nodes\",target=/certificates,readonly",
                        "type=bind,source=/home/anna's $1/data,target=/data/node");
    }

    @Test
    void webSideIsNeverRoot() {
        assertThatThrownBy(() -> spec(0, GpuAccess.NVIDIA, Map.of())).isInstanceOf(IllegalArgumentException.class);
    }

    private static ContainerSpec spec(int uid, GpuAccess gpus, Map<String, String> options) {
        return new ContainerSpec(
                "corelink:1.2.3",
                uid,
                Path.of("/home/anna/.corelink/nodes/ws1"),
                Path.of("/home/anna/.corelink/data/ws1"),
                "ws1",
                443,
                gpus,
                OptionalInt.empty(),
                ConsoleSettings.fromEnvironment(new Variables(options)),
                Optional.empty());
    }
}
