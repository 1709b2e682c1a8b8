package org.corelink.node.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.node.linux.LinuxProcess;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessContainerTest {
    private static final String ID = "0123456789abcdef".repeat(4);

    @TempDir
    private Path process;

    @ParameterizedTest
    @CsvSource({
        "/system.slice/docker-%s.scope, docker",
        "/user.slice/user-1000.slice/user@1000.service/user.slice/docker-%s.scope, docker",
        "/docker/%s/kubelet.slice/kubelet-kubepods.slice/kubepods-pod1.slice, docker",
        "/machine.slice/libpod-%s.scope/container, podman",
        "/user.slice/user-1000.slice/user@1000.service/app.slice/train.service/libpod-payload-%s, podman",
        "/../libpod-%s.scope, podman",
        "/machine.slice/libpod-conmon-%s.scope,",
        "/lxc.payload.ws7/system.slice/ssh.service,",
        "/machine.slice/systemd-nspawn@ws7.service/payload,",
        "/user.slice/user-1000.slice/session-3.scope,"
    })
    void containerIsKnownByItsControlGroup(String group, String program) throws IOException {
        Files.writeString(process.resolve("cgroup"), "0::" + group.formatted(ID) + "\n");
        assertThat(ProcessContainer.of(new LinuxProcess(process))
                        .map(ProcessContainer::program)
                        .orElse(null))
                .isEqualTo(program);
    }

    @ParameterizedTest
    @CsvSource({
        "/lxc.payload.ws7/system.slice/ssh.service, ws7",
        "/lxc.payload/user-1000_ws7, user-1000_ws7",
        "/lxc/ws7, ws7",
        "/lxc.payload.ws7/docker/%s, ws7",
        "/docker/%s/lxc.payload.ws7, 0123456789ab",
        "/lxc.monitor.ws7,",
        "/machine.slice/systemd-nspawn@ws7.service/payload, ws7",
        "'/machine.slice/machine-ws\\x2d7.scope/payload', ws-7",
        "'/machine.slice/machine-qemu\\x2d1\\x2dws7.scope',",
        "/user.slice/user-1000.slice/session-3.scope,"
    })
    void outermostContainerCounts(String group, String id) throws IOException {
        Files.writeString(process.resolve("cgroup"), "1:name=systemd:" + group.formatted(ID) + "\n0::/\n");
        assertThat(ProcessContainer.outermost(new LinuxProcess(process))
                        .map(ProcessContainer::id)
                        .orElse(null))
                .isEqualTo(id);
    }
}
