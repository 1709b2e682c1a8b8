package org.corelink.node.owner;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * The files that Kubernetes makes on a host with GPUs, in the form of four distributions. In each, process 4711 belongs to the pod
 * {@code training/bert-0}.
 */
public final class KubernetesHost {
    private KubernetesHost() {}

    /** Makes them below a folder. */
    public static void make(Path root, String distribution) throws IOException {
        for (String folder : read(distribution, "folders").lines().toList()) {
            Files.createDirectories(root.resolve(folder));
        }
        write(root, "proc/4711/cgroup", read(distribution, "process"));
        write(root, "var/lib/kubelet/device-plugins/kubelet_internal_checkpoint", read(distribution, "checkpoint"));
    }

    private static void write(Path root, String file, String content) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), content);
    }

    private static String read(String distribution, String file) throws IOException {
        String name = "/kubernetes/" + distribution + "/" + file;
        try (InputStream in = Objects.requireNonNull(KubernetesHost.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
