package org.corelink.node.kubernetes;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.source.DeviceNodes;
import org.corelink.node.kubernetes.DeviceCheckpoint.Entry;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.linux.RootProcesses;
import org.corelink.node.owner.Pods;
import org.corelink.node.reservation.AllocationSource;
import org.corelink.node.reservation.Allocations;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.ForeignFile;

/**
 * Finds the GPUs that Kubernetes has assigned to pods on this node, whether or not a process uses them. It reads the kubelet's files and
 * doesn't contact the API server. One thread.
 */
@Impure
public final class PodGpus implements AllocationSource {

    /** K3s and MicroK8s have the kubelet built in. */
    private static final String KUBELETS = "kubelet|kubelite|k3s(?:-server|-agent)?";

    private static final Pattern CLAIM = Pattern.compile("gpu\\.(?!intel\\.)[a-z]+\\.com");

    /** The kubelet records a pod's devices before it creates the pod's cgroup and directories. */
    private static final Duration POD_START = Duration.ofSeconds(30);

    private static final int MAX_ID_LENGTH = 80;

    private final Path root;
    private final InstantSource clock;
    private final Path checkpoint;
    private final RootProcesses kubelets;
    private final PodCgroups cgroups;
    private final Pods pods;

    private List<Entry> lastEntries = List.of();
    private final Set<String> seenRunning = new HashSet<>();

    /** The pods of the host with this root directory, which is {@code /} outside tests. */
    public PodGpus(Path root, InstantSource clock) {
        this.root = root;
        this.clock = clock;
        // The kubelet's --root-dir doesn't move this file.
        this.checkpoint = root.resolve("var/lib/kubelet/device-plugins/kubelet_internal_checkpoint");
        this.kubelets = new RootProcesses(ProcessTable.under(root), KUBELETS);
        this.cgroups = new PodCgroups(root);
        this.pods = new Pods(root);
    }

    @Override
    public String scheduler() {
        return "Kubernetes";
    }

    @Override
    public Allocations read(List<Gpu> gpus, boolean skipCache) throws IOException {
        List<LinuxProcess> running = kubelets.scan(skipCache);
        if (running.isEmpty() && Files.notExists(root.resolve("var/lib/kubelet"))) {
            return Allocations.NO_SCHEDULER;
        }
        Findings findings = new Findings(gpus, stateDirectory(running));
        try {
            Optional<String> text = ForeignFile.read(checkpoint);
            if (text.isPresent()) {
                findings.addPods(DeviceCheckpoint.parse(text.get()));
            } else if (isCheckpointExpected(running)) {
                findings.addUnreadable("is missing. If CoreLink runs in a container, install it on the host instead");
            }
            findings.addClaims();
        } catch (AccessDeniedException e) {
            // Files that a former kubelet has left behind hold no GPU.
            if (running.isEmpty() && cgroups.running().orElse(Set.of()).isEmpty()) {
                return Allocations.NO_SCHEDULER;
            }
            findings.addUnreadable("can't be read (permission denied for " + e.getFile() + "). Run CoreLink as root");
        } catch (IllegalArgumentException e) {
            findings.addUnreadable("is corrupt or in a newer format: " + e.getMessage());
        }
        return findings.result();
    }

    /** A kubelet always creates the directory, but writes the file only once a device plugin has registered. */
    private boolean isCheckpointExpected(List<LinuxProcess> running) throws IOException {
        Path directory = checkpoint.resolveSibling(".");
        if (Files.notExists(directory)) {
            return !running.isEmpty();
        }
        return ForeignFile.list(directory, "*.sock").stream().anyMatch(socket -> !socket.endsWith("kubelet.sock"))
                && !cgroups.running().map(Set::isEmpty).orElse(running.isEmpty());
    }

    private Path stateDirectory(List<LinuxProcess> running) throws IOException {
        Optional<String> option =
                running.isEmpty() ? Optional.empty() : RootProcesses.option(running.getFirst(), "--root-dir");
        return root.resolve(option.filter(path -> path.startsWith("/"))
                .orElse("/var/lib/kubelet")
                .substring(1));
    }

    /** The result of one read. */
    private final class Findings {
        private final List<Gpu> gpus;
        private final Path state;
        private final List<Reservation> identified = new ArrayList<>();
        private final List<Reservation> unknown = new ArrayList<>();
        private final List<String> warnings = new ArrayList<>();

        Findings(List<Gpu> gpus, Path state) {
            this.gpus = gpus;
            this.state = state;
        }

        /** The checkpoint keeps pods that have ended until the kubelet needs their devices. */
        void addPods(List<Entry> entries) throws IOException {
            if (!entries.equals(lastEntries)) {
                cgroups.forget();
                lastEntries = entries;
            }
            Map<String, List<Entry>> byPod =
                    entries.stream().collect(Collectors.groupingBy(Entry::pod, TreeMap::new, Collectors.toList()));
            seenRunning.retainAll(byPod.keySet());
            if (entries.isEmpty() || gpus.isEmpty()) {
                return;
            }
            Optional<Set<String>> running = cgroups.running();
            DeviceIds ids = new DeviceIds(gpus, new DeviceNodes(root).byFile(gpus));
            for (Map.Entry<String, List<Entry>> pod : byPod.entrySet()) {
                String uid = pod.getKey();
                if (running.isPresent() ? running.get().contains(uid) : hasDirectory(uid)) {
                    seenRunning.add(uid);
                    addPod(uid, pod.getValue(), ids, false);
                } else if (isStarting(uid)) {
                    addPod(uid, pod.getValue(), ids, true);
                }
            }
        }

        /** A pod keeps its directories until it is deleted, even after it has completed. */
        private boolean hasDirectory(String uid) throws IOException {
            return pods.name(uid).isPresent()
                    || ForeignFile.list(state.resolve("pods"), "*").stream()
                            .anyMatch(directory -> uid.equals(String.valueOf(directory.getFileName())));
        }

        private boolean isStarting(String uid) throws IOException {
            Duration age =
                    Duration.between(Files.getLastModifiedTime(checkpoint).toInstant(), clock.instant());
            return !seenRunning.contains(uid) && age.abs().compareTo(POD_START) < 0 && !hasDirectory(uid);
        }

        private void addPod(String uid, List<Entry> entries, DeviceIds ids, boolean isStarting) {
            Optional<String> name = pods.name(uid);
            Set<Integer> own = new TreeSet<>();
            for (Entry entry : entries) {
                List<String> devices = entry.devices().isEmpty() ? List.of("") : entry.devices();
                devices.forEach(id -> ids.gpu(id).ifPresent(gpu -> own.add(gpu.index())));
                devices.stream()
                        .filter(id -> ids.gpu(id).isEmpty())
                        .filter(id -> !ids.candidates(entry.resource(), id).isEmpty())
                        .findFirst()
                        .ifPresent(id -> addUnmatched(name.orElse(uid), entry.resource(), id, ids));
            }
            if (name.isEmpty()) {
                unknown.addAll(Reservation.unknown(
                        own, isStarting ? "Kubernetes pod is starting" : "Kubernetes pod with an unknown name"));
            } else if (!own.isEmpty()) {
                identified.add(Reservation.ofPod(own, name.get()));
            }
        }

        private void addUnmatched(String pod, String resource, String id, DeviceIds ids) {
            addUnknown(
                    ids.candidates(resource, id),
                    "Kubernetes pod: GPUs not identified",
                    "Can't identify the GPUs of pod " + printable(pod) + ": the device ID \"" + printable(id) + "\" of "
                            + printable(resource) + " matches no GPU's UUID, PCI address or device file. The GPUs it"
                            + " could hold don't count as free while it runs.");
        }

        /** With dynamic resource allocation (DRA), only the kubelet's socket names the GPUs of a pod. */
        void addClaims() throws IOException {
            String claims = ForeignFile.read(state.resolve("dra_manager_state")).orElse("");
            if (CLAIM.matcher(claims).find()) {
                addUnknown(
                        gpus,
                        "Kubernetes claim: GPUs not identified",
                        "Pods on this node hold GPUs through resource claims (DRA), which CoreLink doesn't read. No GPU"
                                + " on this node counts as free while they run.");
            }
        }

        void addUnreadable(String problem) {
            addUnknown(
                    gpus,
                    "Kubernetes: can't read allocations",
                    "The GPUs of Kubernetes pods are unknown, so no GPU on this node counts as free. " + checkpoint
                            + " " + problem + ".");
        }

        private void addUnknown(List<Gpu> candidates, String purpose, String warning) {
            if (!candidates.isEmpty()) {
                unknown.addAll(
                        Reservation.unknown(candidates.stream().map(Gpu::index).toList(), purpose));
                warnings.add(warning);
            }
        }

        Allocations result() {
            identified.sort(Comparator.comparing(Reservation::user));
            return new Allocations(
                    true, identified, unknown, warnings.stream().distinct().toList());
        }
    }

    private static String printable(String text) {
        return PrintableText.clean(text, MAX_ID_LENGTH);
    }
}
