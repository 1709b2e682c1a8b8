package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.util.List;

/** A kubelet with containerd, an API server and a device plugin, as services of a host. {@code kubectl} works for root. */
final class Kubelet {
    static final String GPU = "nvidia.com/gpu";

    private static final String SETTINGS = """
        apiVersion: kubelet.config.k8s.io/v1beta1
        kind: KubeletConfiguration
        address: 127.0.0.1
        authentication: {webhook: {enabled: false}}
        authorization: {mode: AlwaysAllow}
        protectKernelDefaults: true
        makeIPTablesUtilChains: false
        failSwapOn: false
        oomScoreAdj: 0
        maxOpenFiles: 4096
        imageGCHighThresholdPercent: 100
        evictionHard: {memory.available: 1Mi}
        nodeStatusUpdateFrequency: 2s
        """;

    private final RealHost host;

    private Kubelet(RealHost host) {
        this.host = host;
    }

    /** Installs and starts everything. The plugin offers the host's GPUs by their UUIDs. */
    static Kubelet start(RealHost host, String... settings) throws IOException {
        host.install("kubelet");
        host.run(RealHost.resource("prepare-containers.sh"));
        host.write("/opt/device-plugin.py", RealHost.resource("device-plugin.py"));
        host.run("ADDRESS=" + host.address() + "\n" + RealHost.resource("start-kubernetes.sh"));
        await(() -> host.run("kubectl get --raw /readyz"));
        Kubelet kubelet = new Kubelet(host);
        kubelet.restart(settings);
        return kubelet;
    }

    /**
     * Restarts the kubelet, and offers the GPUs by their UUIDs again.
     *
     * @param settings more lines for its configuration file, such as {@code cgroupRoot: /kubelet}
     */
    void restart(String... settings) throws IOException {
        host.write("/var/lib/kubelet/config.yaml", SETTINGS + String.join("\n", settings) + "\n");
        // A starting kubelet deletes the sockets of plugins, so a plugin must wait for the new one.
        host.run("systemctl stop kubelet 2>/dev/null || true; rm -f /var/lib/kubelet/device-plugins/kubelet.sock");
        host.startService(
                "kubelet",
                "kubelet --config /var/lib/kubelet/config.yaml --kubeconfig /root/.kube/config --node-ip "
                        + host.address());
        await(() -> assertThat(host.tryAs("root", "test -S /var/lib/kubelet/device-plugins/kubelet.sock")
                        .exitCode())
                .as("%s", host.journal("kubelet"))
                .isZero());
        offer(GPU, host.gpus().uuids());
    }

    /** Starts or replaces the device plugin of a resource, and returns when the node has its devices. */
    void offer(String resource, List<String> ids) throws IOException {
        String unit = "device-plugin-" + resource.replace('/', '-');
        host.startService(unit, "/usr/bin/python3 /opt/device-plugin.py " + resource + " " + String.join(" ", ids));
        await(() -> {
            assertThat(host.run("cat /var/lib/kubelet/device-plugins/kubelet_internal_checkpoint"))
                    .as("%s", host.journal(unit))
                    .contains(ids);
            assertThat(RealHost.JSON
                            .readTree(host.run("kubectl get --raw /api/v1/nodes/" + host.name()))
                            .at("/status/allocatable")
                            .path(resource)
                            .asInt())
                    .isEqualTo(ids.size());
        });
    }

    /** Creates a pod with GPUs, and returns once its command, such as {@code idle} or {@code idle 5}, has started. */
    void runPod(String namespace, String name, int gpus, String command) throws IOException {
        apply("{apiVersion: v1, kind: Namespace, metadata: {name: " + namespace + "}}");
        apply("""
            apiVersion: v1
            kind: Pod
            metadata: {namespace: %s, name: %s}
            spec:
              nodeName: %s
              hostNetwork: true
              restartPolicy: Never
              automountServiceAccountToken: false
              terminationGracePeriodSeconds: 2
              containers:
                - {name: main, image: "localhost/work:1", imagePullPolicy: Never, command: [sh, -c, "exec %s"], resources: {limits: {%s: %d}}}
            """.formatted(namespace, name, host.name(), command, GPU, gpus));
        await(() -> assertThat(phase(namespace, name))
                .as("%s", host.journal("kubelet"))
                .isIn("Running", "Succeeded"));
    }

    /** Creates or changes objects. There is no scheduler, so a pod needs {@code nodeName}. */
    void apply(String yaml) throws IOException {
        host.write("/root/objects.yaml", "---\n" + yaml);
        host.run("kubectl apply --validate=false --filename objects.yaml");
    }

    /** Pending, Running, Succeeded or Failed. */
    String phase(String namespace, String pod) throws IOException {
        return host.run("kubectl get pod --output jsonpath={.status.phase} --namespace " + namespace + " " + pod);
    }

    /** The process id on the host of a running pod's command. */
    long pid(String namespace, String pod) throws IOException {
        String container = host.run(
                        "kubectl get pod --output 'jsonpath={.status.containerStatuses[0].containerID}' --namespace "
                                + namespace + " " + pod)
                .replace("containerd://", "");
        return Long.parseLong(
                host.run("cat /run/containerd/io.containerd.runtime.v2.task/k8s.io/" + container + "/init.pid"));
    }

    /** The indexes of the GPUs that the kubelet gave a running pod, if the plugin offers UUIDs. */
    List<Integer> gpus(String namespace, String pod) throws IOException {
        String ids = host.run(
                "tr '\\0' '\\n' </proc/" + pid(namespace, pod) + "/environ | sed -n s/^NVIDIA_VISIBLE_DEVICES=//p");
        return List.of(ids.split(",", -1)).stream()
                .map(host.gpus().uuids()::indexOf)
                .sorted()
                .toList();
    }

    /** Deletes all pods, and returns when they are gone. */
    void deletePods() throws IOException {
        host.run("kubectl delete pods --all --all-namespaces");
    }
}
