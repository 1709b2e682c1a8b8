package org.corelink.host.machine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.server.config.ConsoleSettings;

/**
 * The settings of the container.
 *
 * @param image name and tag of the image
 * @param uid user id of the console: the owner of the certificates, since users of Docker without root cannot give
 *     files to a different user; never root
 * @param certificates folder of the host with this node's certificates and the keys of the cluster
 * @param data folder of the host with this node's identity, settings and state
 * @param hostName name of the node
 * @param port HTTPS port
 * @param gpus whether the container gets the host's GPUs
 * @param nvidiaMajor major number of the device files of NVIDIA's driver; empty if the host has none
 * @param settings options of the console; its certificate is a copy in {@code certificates}
 */
public record ContainerSpec(
        String image,
        int uid,
        Path certificates,
        Path data,
        String hostName,
        int port,
        GpuAccess gpus,
        OptionalInt nvidiaMajor,
        ConsoleSettings settings,
        Optional<Path> cloneCommand) {
    public static final String NAME = "corelink";

    /** Whose GPUs the console reads. */
    public enum GpuAccess {
        NONE,
        NVIDIA,
        /** On a Jetson, NVIDIA's toolkit refuses {@code --gpus} unless its runtime starts the container. */
        NVIDIA_RUNTIME,
        /** GPUs without a runtime in Docker. The console reads them from {@code /sys}. */
        OTHER
    }

    /** More than the heap, the JVM and the GPU library need. */
    private static final String MEMORY = "1g";

    private static final String PIDS = "512";

    /**
     * Variables for the messages of alerts. Docker takes their values from the environment of the command, so that a password is
     * not among its arguments, and leaves out those that are not set.
     */
    static final List<String> PROXIES = Stream.of("https_proxy", "http_proxy", "all_proxy", "no_proxy")
            .flatMap(name -> Stream.of(name, name.toUpperCase(Locale.ROOT)))
            .toList();

    /**
     * The group of the console, and its user if only root uses CoreLink. No account has this number: systemd's table of user
     * ids has a gap from 60706 to 61183.
     */
    public static final int UNUSED_ID = 61_100;

    /**
     * Checks the user.
     *
     * @throws IllegalArgumentException if the console would run as root
     */
    public ContainerSpec {
        if (uid == 0) {
            throw new IllegalArgumentException("the console never runs as root");
        }
    }

    /** The arguments of {@code docker} that create and start the container. */
    public List<String> runArguments() {
        return runArguments(
                PROXIES.stream().flatMap(name -> Stream.of("--env", name)).toList());
    }

    List<String> runArguments(List<String> proxyOptions) {
        List<String> argv = new ArrayList<>(List.of("run", "--detach", "--name", NAME));
        // Multicast, the network links and the time service are only available in the network of the host.
        argv.addAll(List.of("--network", "host"));
        argv.addAll(nvidiaOptions());
        if (gpus != GpuAccess.NONE) {
            // Only processes in the PID namespace of the caller are visible.
            argv.addAll(List.of("--pid", "host"));
        }
        argv.addAll(storage());
        argv.addAll(confinement());
        argv.addAll(List.of("--restart", "unless-stopped", "--stop-timeout", "10"));
        argv.addAll(List.of("--log-driver", "json-file", "--log-opt", "max-size=10m", "--log-opt", "max-file=3"));
        environment().forEach((name, value) -> argv.addAll(List.of("--env", name + "=" + value)));
        argv.addAll(proxyOptions);
        settings.access()
                .certificate()
                .ifPresent(files -> argv.addAll(List.of(
                        "--label",
                        ContainerSettings.SITE_CERTIFICATE + "=" + files.certificate(),
                        "--label",
                        ContainerSettings.SITE_KEY + "=" + files.privateKey())));
        argv.add(image);
        return List.copyOf(argv);
    }

    /** Empty unless NVIDIA's toolkit provides the GPUs. */
    List<String> nvidiaOptions() {
        List<String> options = new ArrayList<>();
        if (gpus == GpuAccess.NVIDIA_RUNTIME) {
            options.addAll(List.of("--runtime", "nvidia"));
        }
        if (gpus == GpuAccess.NVIDIA || gpus == GpuAccess.NVIDIA_RUNTIME) {
            // NVIDIA's hook grants the devices without telling systemd, which revokes them at a daemon-reload.
            // With --device instead, the container wouldn't start if a file is missing, as after removing a GPU.
            nvidiaMajor.ifPresent(major -> options.addAll(List.of("--device-cgroup-rule", "c " + major + ":* rw")));
            options.addAll(List.of("--gpus", "all"));
        }
        return options;
    }

    private List<String> storage() {
        return List.of(
                "--mount",
                mount(data, "/data/node"),
                "--mount",
                mount(certificates, "/certificates") + ",readonly",
                // The folder, not single files: passwd and usermod replace files, and a mount would keep the old ones.
                "--mount",
                "type=bind,source=/etc,target=/host/etc,readonly",
                "--read-only",
                "--tmpfs",
                // JNA extracts its library there and loads it.
                "/tmp:rw,nosuid,nodev,exec,size=64m,mode=1777",
                "--tmpfs",
                "/run:rw,nosuid,nodev,noexec,size=8m,mode=755");
    }

    /** Docker reads a line of CSV, in which a path can have commas and quotes. */
    private static String mount(Path source, String target) {
        String field = "source=" + source;
        boolean isPlain = field.indexOf(',') < 0 && field.indexOf('"') < 0;
        return "type=bind," + (isPlain ? field : '"' + field.replace("\"", "\"\"") + '"') + ",target=" + target;
    }

    private static List<String> confinement() {
        return List.of(
                "--cap-drop",
                "ALL",
                "--cap-add",
                "NET_BIND_SERVICE",
                "--cap-add",
                "SETUID",
                "--cap-add",
                "SETGID",
                "--cap-add",
                "SETPCAP",
                // Docker's init runs as root. It needs this to send SIGTERM to the console.
                "--cap-add",
                "KILL",
                "--security-opt",
                "no-new-privileges",
                "--init",
                "--pids-limit",
                PIDS,
                "--memory",
                MEMORY,
                "--memory-swap",
                MEMORY,
                "--ulimit",
                "nofile=16384:16384");
    }

    private Map<String, String> environment() {
        Map<String, String> variables = new TreeMap<>(settings.toEnvironment());
        variables.put("CORELINK_HOSTNAME", hostName);
        variables.put("CORELINK_HOST_DATA", data.toString());
        cloneCommand.ifPresent(command -> variables.put("CORELINK_COMMAND", command.toString()));
        variables.put("CORELINK_PORT", Integer.toString(port));
        variables.put("CORELINK_UID", Integer.toString(uid));
        variables.put("CORELINK_GID", Integer.toString(UNUSED_ID));
        if (gpus != GpuAccess.NONE) {
            // Docker's init is not process 1 in the PID namespace of the host, and adopts orphans only with this
            // setting.
            variables.put("TINI_SUBREAPER", "1");
        }
        variables.replace("CORELINK_SITE_CERTIFICATE", "/certificates/" + CertificateStore.SITE_CERTIFICATE);
        variables.replace("CORELINK_SITE_KEY", "/certificates/" + CertificateStore.SITE_KEY);
        return variables;
    }
}
