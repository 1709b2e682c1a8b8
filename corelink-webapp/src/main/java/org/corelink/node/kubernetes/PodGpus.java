package org.corelink.node.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.corelink.exec.Pods;
import org.corelink.exec.ProcFiles;
import org.corelink.files.ForeignFile;
import org.corelink.gpu.Gpu;
import org.corelink.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.reservation.Reservation;

/**
 * Finds the GPUs that Kubernetes has assigned to pods of this node, also while no program uses them. It reads files of the kubelet, which
 * are at the same place in all distributions, and asks no API server. One thread.
 */
public final class PodGpus implements Supplier<List<Reservation>> {
    private static final String PURPOSE = "pod of Kubernetes";

    /** Begin of the id of a part of a GPU (MIG), which does not name the GPU. */
    private static final String PART = "MIG-";

    private static final Pattern CLAIM = Pattern.compile("gpu\\.[a-z]+\\.com");

    private static final System.Logger LOG = System.getLogger(PodGpus.class.getName());

    private final Path root;
    private final Path kubelet;
    private final Pods pods;
    private final Supplier<List<Gpu>> gpus;
    private final Set<String> warnings = new HashSet<>();

    /**
     * The pods of the host with this root folder, which is {@code /} outside tests.
     *
     * @param gpus the newest reading of the GPUs of this node
     */
    public PodGpus(Path root, Supplier<List<Gpu>> gpus) {
        this.root = root;
        this.kubelet = root.resolve("var/lib/kubelet");
        this.pods = new Pods(root);
        this.gpus = gpus;
    }

    /** The pods that have at least one GPU, by name. GPUs that a pod may have follow them. */
    @Override
    public List<Reservation> get() {
        Path file = kubelet.resolve("device-plugins/kubelet_internal_checkpoint");
        try {
            Map<String, Set<String>> assigned =
                    ForeignFile.read(file).map(DeviceCheckpoint::parse).orElse(Map.of());
            return reservations(assigned);
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(System.Logger.Level.DEBUG, "no checkpoint of the kubelet", e);
            warn("The GPUs that Kubernetes has assigned are unknown, because " + file
                    + " cannot be read, is damaged, or of a newer kubelet. No GPU of this node is free.");
            return Reservation.unknown(indexes(gpus.get(), _ -> true), PURPOSE);
        }
    }

    private List<Reservation> reservations(Map<String, Set<String>> assigned) throws IOException {
        List<Gpu> all = gpus.get();
        Set<String> running = assigned.isEmpty() ? Set.of() : running();
        List<Reservation> found = new ArrayList<>();
        Set<Integer> unclear = new TreeSet<>(hasClaims() ? indexes(all, _ -> true) : List.of());
        assigned.forEach((pod, devices) -> {
            if (running.isEmpty() ? !hasFolder(pod) : !running.contains(pod)) {
                return;
            }
            List<Integer> own = indexes(all, gpu -> devices.stream().anyMatch(device -> isOf(device, gpu)));
            pods.name(pod)
                    .filter(_ -> !own.isEmpty())
                    .ifPresentOrElse(
                            name -> found.add(new Reservation(own, name, null, PURPOSE, null, true)),
                            () -> unclear.addAll(own));
            if (devices.stream().anyMatch(device -> device.startsWith(PART))) {
                unclear.addAll(indexes(all, gpu -> gpu.inventory().mig().isEnabled()));
            }
        });
        found.sort(Comparator.comparing(Reservation::user));
        found.forEach(pod -> pod.gpus().forEach(unclear::remove));
        found.addAll(Reservation.unknown(unclear, PURPOSE));
        return found;
    }

    private static List<Integer> indexes(List<Gpu> gpus, Predicate<Gpu> wanted) {
        return gpus.stream().filter(wanted).map(Gpu::index).toList();
    }

    /** Whether a pod has a folder for its logs, or one of the kubelet, which it has until its end. */
    private boolean hasFolder(String pod) {
        return pods.name(pod).isPresent()
                || ProcFiles.list(kubelet.resolve("pods"), "*").stream().anyMatch(folder -> folder.endsWith(pod));
    }

    /** Plugins name a GPU by its UUID or PCI address. If pods share a GPU, a number follows the UUID. */
    private static boolean isOf(String device, Gpu gpu) {
        GpuIdentity identity = gpu.inventory().identity();
        String uuid = identity.uuid();
        String address = identity.busId();
        return (uuid != null && device.contains(uuid))
                || (address != null
                        && device.matches("[0-9a-fA-F]{4}:[0-9a-fA-F]{2}:[0-9a-fA-F]{2}\\.[0-7]")
                        && address.toLowerCase(Locale.ROOT).endsWith(device.toLowerCase(Locale.ROOT)));
    }

    /**
     * The ids of the pods that have a control group. The kubelet's file also has pods that have ended, until it needs their GPUs. Empty if
     * the control groups are elsewhere.
     */
    private Set<String> running() {
        Set<String> ids = new HashSet<>();
        // The second folder is that of version 1.
        List.of("sys/fs/cgroup", "sys/fs/cgroup/memory").forEach(folder -> addPods(root.resolve(folder), ids));
        return ids;
    }

    private static void addPods(Path folder, Set<String> ids) {
        for (Path group : ProcFiles.list(folder, "*{pod,burstable,besteffort}*")) {
            Pods.idIn(group.toString()).ifPresentOrElse(ids::add, () -> addPods(group, ids));
        }
    }

    /** With dynamic resource allocation (DRA), only the kubelet's socket names the GPUs of a pod. */
    private boolean hasClaims() throws IOException {
        boolean isFound = CLAIM.matcher(
                        ForeignFile.read(kubelet.resolve("dra_manager_state")).orElse(""))
                .find();
        if (isFound) {
            warn("Pods of this node have GPUs by resource claims (DRA), which CoreLink does not read. While they"
                    + " run, no GPU of this node is free.");
        }
        return isFound;
    }

    private void warn(String message) {
        if (warnings.add(message)) {
            LOG.log(System.Logger.Level.WARNING, message);
        }
    }
}
