package org.corelink.node.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.owner.KubernetesHost;
import org.corelink.node.reservation.Allocations;
import org.corelink.node.reservation.Reservation;
import org.corelink.testing.SpecialFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodGpusTest {
    private static final String CHECKPOINT = "var/lib/kubelet/device-plugins/kubelet_internal_checkpoint";

    private static final String K3S_POD = "85adbef3-622f-4ef2-8f60-a8bdf3eb6c72";
    private static final String ALL_UNKNOWN = "unknown [0, 1, 2]";

    private static final List<Gpu> GPUS = List.of(
            card(0, "GPU-ad63c684-5593-411a-8bb1-c1451ebcd0aa"),
            card(1, "GPU-72cbf723-9f70-4d49-a6bb-626fcb3f8c30"),
            card(2, "GPU-7859acb2-74a6-4ee1-9921-71bc7dac4747"));

    @TempDir
    private Path root;

    private PodGpus pods;
    private List<Gpu> gpus = GPUS;

    /** Long after the files were written. */
    private Instant now = Instant.EPOCH;

    @BeforeEach
    void prepare() {
        pods = new PodGpus(root, () -> now);
    }

    private static Gpu card(int index, String uuid) {
        return card(index, uuid, MigPartition.UNKNOWN);
    }

    private static Gpu card(int index, String uuid, MigPartition mig) {
        PcieLinks pcie = new PcieLinks(PcieLink.UNKNOWN, PcieLink.UNKNOWN, PcieLink.UNKNOWN, PcieLink.UNKNOWN);
        GpuIdentity identity = new GpuIdentity("00000000:C" + index + ":00.0", uuid, null, null, null, null);
        return new Gpu(
                new GpuInventory(index, "A100", identity, null, PowerLimits.UNKNOWN, pcie, mig, null, null),
                GpuReading.UNKNOWN,
                GpuCondition.WORKING);
    }

    private String assigned() throws IOException {
        Allocations found = pods.read(gpus, false);
        return Stream.concat(found.identified().stream(), found.unknown().stream())
                .map(pod -> pod.user() + " " + pod.gpus())
                .collect(Collectors.joining("; "));
    }

    /** Gives the running pod of the k3s host these devices. */
    private void checkpoint(String resource, String ids) throws IOException {
        write(CHECKPOINT, """
            {"Data":{"PodDeviceEntries":[{"PodUID":"%s","ResourceName":"%s","DeviceIDs":{"0":["%s"]}}]}}
            """.formatted(K3S_POD, resource, ids.replace(" ", "\",\"")));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    private void remove(String directory) throws IOException {
        Files.move(
                root.resolve(directory),
                Files.createTempDirectory(root, "removed").resolve("gone"));
    }

    private void startKubelet(String arguments) throws IOException {
        write("proc/9/comm", "kubelet\n");
        write("proc/9/status", "Uid:\t0\t0\t0\t0\n");
        write("proc/9/cmdline", "kubelet\0" + arguments);
    }

    /** The file of kubeadm still has a pod that has ended. */
    @ParameterizedTest
    @CsvSource({
        "kubeadm, 'default/notebook-7d9f8b6c5d-x2x8z [2]; training/bert-0 [0]'",
        "k3s, 'training/bert-0 [0, 1]'",
        "microk8s, 'default/gpu-test [0]; training/bert-0 [0]'",
        "openshift, 'training/bert-0 [1, 2]'"
    })
    void podsHaveTheirGpusWhileTheyRun(String distribution, String expected) throws IOException {
        KubernetesHost.make(root, distribution);
        assertThat(assigned()).isEqualTo(expected);
        assertThat(pods.read(gpus, false).identified()).allMatch(Reservation::job);
    }

    @Test
    void aHostWithoutKubernetesHasNone() throws IOException {
        assertThat(pods.read(gpus, false)).isEqualTo(Allocations.NO_SCHEDULER);
    }

    /** The plugin for AMD GPUs names them so. */
    @Test
    void aGpuIsKnownByItsPciAddress() throws IOException {
        KubernetesHost.make(root, "openshift");
        String text = Files.readString(root.resolve(CHECKPOINT));
        Files.writeString(root.resolve(CHECKPOINT), text.replace("0000:5e:00.2", "0000:c1:00.0"));
        assertThat(assigned()).isEqualTo("openshift-sriov/device-plugin-gg2jc [1]; training/bert-0 [1, 2]");
    }

    @Test
    void aGpuResourceWithoutDevicesCouldBeAnyGpu() throws IOException {
        KubernetesHost.make(root, "kubeadm");
        String text = Files.readString(root.resolve(CHECKPOINT));
        Files.writeString(root.resolve(CHECKPOINT), text.replaceFirst("\"DeviceIDs\":\\{\"1\":[^}]*},", ""));
        assertThat(assigned()).isEqualTo("training/bert-0 [0]; " + ALL_UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"Data\":{\"PodDeviceEntries\":null,\"RegisteredDevices\":{}},\"Checksum\":1}",
                "{\"Data\":{\"PodDeviceEntries\":[]}}",
                "{\"Data\":{\"PodDeviceEntries\":[{\"PodUID\":\"../..\",\"ResourceName\":\"a/gpu\",\"DeviceIDs\":[\"GPU-1\"]}]}}",
                "{\"Data\":{\"PodDeviceEntries\":[{\"PodUID\":\"*\",\"ResourceName\":\"a/gpu\",\"DeviceIDs\":null}]}}"
            })
    void aCheckpointWithoutRunningPodsHoldsNothing(String text) throws IOException {
        KubernetesHost.make(root, "kubeadm");
        write(CHECKPOINT, text);
        assertThat(assigned()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "null",
                "{",
                "{\"Data\":null}",
                "{\"Data\":{\"PodDeviceEntries\":{}}}",
                "{\"Data\":{\"PodDeviceEntries\":[null]}}",
                "{\"Data\":{\"PodDeviceEntries\":[{\"Pod\":\"a\",\"Devices\":[\"GPU-1\"]}]}}",
                "{\"Data\":{\"PodDeviceEntries\":[]",
                "{\"Data\":{\"PodDeviceEntries\":[{\"PodUID\":7,\"DeviceIDs\":{\"0\":[["
            })
    void noGpuIsFreeWhileTheCheckpointIsEmptyDamagedOrInAnotherFormat(String text) throws IOException {
        KubernetesHost.make(root, "kubeadm");
        write(CHECKPOINT, text);
        assertThat(assigned()).isEqualTo(ALL_UNKNOWN);
        assertThat(pods.read(gpus, false).warnings()).singleElement().asString().contains(CHECKPOINT);
    }

    @ParameterizedTest
    @EnumSource(names = {"PIPE", "DIRECTORY"})
    void aCheckpointThatIsNoFileIsAnError(SpecialFiles file) throws Exception {
        KubernetesHost.make(root, "kubeadm");
        remove(CHECKPOINT);
        file.create(root.resolve(CHECKPOINT));
        assertThatIOException().isThrownBy(this::assigned);
    }

    @Test
    void aMissingCheckpointMattersOnlyWithADevicePlugin() throws IOException {
        KubernetesHost.make(root, "kubeadm");
        remove(CHECKPOINT);
        write("var/lib/kubelet/device-plugins/kubelet.sock", "");
        assertThat(assigned()).isEmpty();
        write("var/lib/kubelet/device-plugins/nvidia-gpu.sock", "");
        assertThat(assigned()).isEqualTo(ALL_UNKNOWN);
    }

    /** As CoreLink sees it from a container that shares the host's process list. */
    @Test
    void aKubeletWhoseFilesAreNotVisibleCouldHaveAnyGpu() throws IOException {
        startKubelet("");
        assertThat(assigned()).isEqualTo(ALL_UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nvidia.com/gpu                | nvidia0 nvidia2       | training/bert-0 [0, 2]",
                "nvidia.com/gpu                | nvidia1/vgpu3         | training/bert-0 [1]",
                "nvidia.com/gpu                | nvidia1/gi2           | training/bert-0 [1]",
                "nvidia.com/gpu                | nvidia1 nvidia7       | training/bert-0 [1]; " + ALL_UNKNOWN,
                "nvidia.com/gpu                | 0 1                   | " + ALL_UNKNOWN,
                "nvidia.com/gpu.shared         | slot-4                | " + ALL_UNKNOWN,
                "nvidia.com/a100               | 3                     | " + ALL_UNKNOWN,
                "nvidia.com/mig-1g.5gb         | MIG-5c89              | " + ALL_UNKNOWN,
                "amd.com/gpu                   | amdgpu_xcp_3          | " + ALL_UNKNOWN,
                "amd.com/gpu                   | 0000:99:00.0          | " + ALL_UNKNOWN,
                "aliyun.com/gpu-mem            | 17                    | " + ALL_UNKNOWN,
                "example.com/accelerator       | GPU-0000              | " + ALL_UNKNOWN,
                "nvidia.com/hostdev            | 0000:99:00.1          | ''",
                "nvidia.com/rdma_shared_device | 12                    | ''",
                "nvidia.com/fabric0            | 0000:99:00.1          | ''",
                "rdma/hca                      | 0 1                   | ''",
                "gpu.intel.com/i915            | card0-0               | ''",
                "devices.kubevirt.io/kvm       | kvm7                  | ''"
            })
    void deviceIdsAreMatchedOrUnknownUnlessTheyAreNoGpus(String resource, String ids, String expected)
            throws IOException {
        KubernetesHost.make(root, "k3s");
        checkpoint(resource, ids);
        assertThat(assigned()).isEqualTo(expected);
        assertThat(pods.read(gpus, false).warnings()).hasSize(expected.contains("unknown") ? 1 : 0);
    }

    @Test
    void aDeviceFileCanHaveAnotherNumberThanItsGpu() throws IOException {
        KubernetesHost.make(root, "k3s");
        write("proc/driver/nvidia/gpus/0000:c2:00.0/information", "Device Minor: \t 0\n");
        checkpoint("nvidia.com/gpu", "nvidia0");
        assertThat(assigned()).isEqualTo("training/bert-0 [2]");
    }

    @Test
    void aMigInstanceBelongsToAPartitionedGpu() throws IOException {
        MigPartition.Instance instance = new MigPartition.Instance(0, 1, 0, null, null, null, "MIG-5c89", null);
        gpus = List.of(
                GPUS.getFirst(),
                card(1, "GPU-1111", new MigPartition(true, List.of(instance))),
                card(2, "GPU-2222", new MigPartition(true, List.of())));
        KubernetesHost.make(root, "k3s");
        checkpoint("nvidia.com/mig-1g.5gb", "MIG-5c89");
        assertThat(assigned()).isEqualTo("training/bert-0 [1]");
        checkpoint("nvidia.com/mig-1g.5gb", "MIG-77aa");
        assertThat(assigned()).isEqualTo("unknown [1, 2]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kubepods/pod%s",
                "kubelet/kubepods/besteffort/pod%s",
                "memory/kubelet/kubepods/burstable/pod%s",
                "memory/site/a/b/kubepods/pod%s",
                "pids/kubepods/pod%s",
                "kubepods.slice/kubepods-pod%s.slice",
                "kubelet.slice/kubelet-kubepods.slice/kubelet-kubepods-besteffort.slice/kubelet-kubepods-besteffort-pod%s.slice",
                "memory/kubelet.slice/kubelet-kubepods.slice/kubelet-kubepods-pod%s.slice"
            })
    void theLastPodReleasesItsGpusWithAnyCgroupRoot(String layout) throws IOException {
        KubernetesHost.make(root, "k3s");
        remove("sys");
        String cgroup = "sys/fs/cgroup/"
                + layout.replace("%s", layout.endsWith(".slice") ? K3S_POD.replace('-', '_') : K3S_POD);
        Files.createDirectories(root.resolve(cgroup));
        assertThat(assigned()).isEqualTo("training/bert-0 [0, 1]");
        remove(cgroup);
        assertThat(assigned()).isEmpty();
    }

    @Test
    void withoutTheKubeletsCgroupsAPodHoldsItsGpusUntilItIsDeleted() throws IOException {
        KubernetesHost.make(root, "k3s");
        remove("sys");
        Files.createDirectories(root.resolve("sys/fs/cgroup/docker-" + "0f".repeat(32) + ".scope/kubepods"));
        assertThat(assigned()).isEqualTo("training/bert-0 [0, 1]");
        remove("var/log/pods");
        assertThat(assigned()).isEmpty();
    }

    @Test
    void gpusOfAPodThatHasJustBeenAdmittedAreNotFree() throws IOException {
        KubernetesHost.make(root, "k3s");
        remove("sys/fs/cgroup/memory/kubepods/besteffort");
        remove("var/log/pods");
        now = Files.getLastModifiedTime(root.resolve(CHECKPOINT)).toInstant().plusSeconds(1);
        assertThat(assigned()).isEqualTo("unknown [0, 1]");
        now = now.plusSeconds(30);
        assertThat(assigned()).isEmpty();
    }

    /** The name of a pod is in that of its folder of logs. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "var/lib/kubelet/config.yaml | 'podLogsDir: /data/pod-logs # large disk'",
                "var/lib/kubelet/config.yaml | 'kind: KubeletConfiguration\r\npodLogsDir: \"/data/pod-logs/\"\r\n'",
                "etc/kubernetes/kubelet/config.json |"
                        + " '{\"kind\":\"KubeletConfiguration\",\"podLogsDir\":\"/data/pod-logs\"}'",
                "var/lib/rancher/k3s/agent/etc/kubelet.conf.d/10-logs.conf | 'podLogsDir: /data/pod-logs'"
            })
    void logsCanBeElsewhere(String file, String settings) throws IOException {
        KubernetesHost.make(root, "kubeadm");
        Files.createDirectories(root.resolve("data"));
        Files.move(root.resolve("var/log/pods"), root.resolve("data/pod-logs"));
        assertThat(assigned()).as("unknown names").isEqualTo("unknown [2]; unknown [0]");
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), settings.translateEscapes());
        assertThat(assigned()).isEqualTo("default/notebook-7d9f8b6c5d-x2x8z [2]; training/bert-0 [0]");
    }

    @Test
    void gpusByClaimsAreNotFree() throws IOException {
        KubernetesHost.make(root, "kubeadm");
        Files.writeString(
                root.resolve("var/lib/kubelet/dra_manager_state"),
                "{\"entries\":[{\"DriverState\":{\"gpu.nvidia.com\":{}}}]}");
        assertThat(assigned()).isEqualTo("default/notebook-7d9f8b6c5d-x2x8z [2]; training/bert-0 [0]; " + ALL_UNKNOWN);
    }

    @Test
    void claimsAreFoundInTheKubeletsRootDirectory() throws IOException {
        Files.createDirectories(root.resolve(CHECKPOINT).getParent());
        startKubelet("--root-dir=/data/kubelet");
        assertThat(assigned()).isEmpty();
        write("data/kubelet/dra_manager_state", "{\"DriverState\":{\"gpu.amd.com\":{}}}");
        assertThat(assigned()).isEqualTo(ALL_UNKNOWN);
    }
}
