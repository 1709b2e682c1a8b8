package org.corelink.node.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.shared.files.LongWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodsTest {
    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(strings = {"kubeadm", "k3s", "microk8s", "openshift"})
    void aProcessIsKnownByItsPod(String distribution) throws IOException {
        KubernetesHost.make(root, distribution);
        Path process = root.resolve("proc/4711");
        assertThat(new Pods(root).of(new LinuxProcess(process))).contains("training/bert-0");
        assertThat(ProcessContainer.of(new LinuxProcess(process)))
                .map(ProcessContainer::id)
                .as("its container")
                .contains("14011c7d92a9");
    }

    @ParameterizedTest
    @CsvSource({
        // containerd whose cgroup driver differs from that of the kubelet
        "0::/system.slice/containerd.service/kubepods-besteffort-podID.slice:cri-containerd:CONTAINER, true",
        "0::/kubepods/burstable/podID/CONTAINER, true",
        "0::/kubelet.slice/kubelet-kubepods.slice/kubelet-kubepods-podID.slice/cri-containerd-CONTAINER.scope, true",
        "0::/system.slice/docker-CONTAINER.scope, false",
        "0::/machine.slice/machine-libpod_pod_CONTAINER.slice/libpod-CONTAINER.scope, false",
        "0::/user.slice/user-1000.slice/podID-tool.scope, false"
    })
    void onlyControlGroupsOfPodsCount(String group, boolean isPod) throws IOException {
        String id = "1544eb37-f4e7-49eb-8cc4-3d01c41be77b";
        Files.createDirectories(root.resolve("var/log/pods/training_bert-0_" + id));
        Files.writeString(
                root.resolve("cgroup"),
                group.replace("ID", id.replace('-', group.contains(".slice") ? '_' : '-'))
                                .replace("CONTAINER", "8618d3540ce713dd".repeat(4))
                        + "\n");
        assertThat(new Pods(root).of(new LinuxProcess(root)).isPresent()).isEqualTo(isPod);
    }

    /** Its id is a hash of the file. */
    @Test
    void aPodFromAFileOfTheHostHasAName() throws IOException {
        String id = "6f9b1c2d3e4f5a6b7c8d9e0f1a2b3c4d";
        Files.createDirectories(root.resolve("var/log/pods/kube-system_dcgm-ws7_" + id));
        Files.writeString(root.resolve("cgroup"), "0::/kubepods/burstable/pod" + id + "/" + "ab".repeat(32) + "\n");
        assertThat(new Pods(root).of(new LinuxProcess(root))).contains("kube-system/dcgm-ws7");
    }

    @ParameterizedTest
    @CsvSource({
        "training/bert-0, training/",
        "training/, training/",
        "hub/jupyter-anna, hub/jupyter-anna",
        "hub/jupyter-a-40lab---1a2b3c4d, hub/jupyter-a-40lab---1a2b3c4d",
        "hub/jupyter-alexander-the-great-of-lab, hub/jupyter-alexander-the-great-",
        "lab/jupyter-lab-5d8f7c9b84-x2x9z, lab/",
        "anna, anna",
        "1003, 1003",
        "CORP/anna, CORP/anna",
        "CORP\\anna, CORP\\anna"
    })
    void podsBelongToTheirNamespace(String user, String account) {
        assertThat(Pods.account(user)).isEqualTo(account);
    }

    @Test
    void longWordsTakeLinearTime() {
        LongWords.requireLinearTime(
                text -> {
                    var _ = Pods.idIn(text);
                    var _ = Pods.account(text);
                },
                "%s",
                "0::/kubepods/%s",
                "training/%s");
    }
}
