package org.corelink.node.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.Mount;
import org.corelink.node.machine.MachineReading.Disk;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.shared.files.TimedReads;
import org.corelink.shared.files.UnansweredException;

/**
 * Local disks and network file systems. A call to a network file system can block for ever if its server is gone, so each file system has a
 * thread of its own, and at most one. So can a call to a local one, if its device is gone or it is mounted below a
 * hung mount. {@link #disks} and {@link #hanging} are each called by one thread.
 */
final class Mounts {
    /** A server that needs longer hangs. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final System.Logger LOG = System.getLogger(Mounts.class.getName());
    private static final long BYTES_PER_MIB = 1 << 20;
    private static final int STEPS = 200;
    private static final Pattern DEAD = Pattern.compile(
            "(?:Transport endpoint is not connected|Stale file handle|Input/output error|Host is down|No route to"
                    + " host|Connection (?:timed out|refused|reset by peer)|Software caused connection abort|No such"
                    + " device)$");

    private final Path root;
    private final Consumer<Path> request;
    private final LongSupplier nanoTime;

    /** When the pending requests began, by mount point. */
    private final Map<String, Request> requests = new HashMap<>();

    /** The mount points whose last request has failed. */
    private final Set<String> dead = ConcurrentHashMap.newKeySet();

    /** Local disks that didn't respond to the last {@link #disks}. */
    private volatile List<Mount> unresponsive = List.of();

    /**
     * The file systems of the host with this root directory, which is {@code /} outside tests.
     *
     * @param request asks a network file system; returns when it answers, or throws an {@link UncheckedIOException}
     */
    Mounts(Path root, Consumer<Path> request, LongSupplier nanoTime) {
        this.root = root;
        this.request = request;
        this.nanoTime = nanoTime;
    }

    Mounts(Path root) {
        this(root, Mounts::ask, System::nanoTime);
    }

    private record Request(Thread thread, long startNanos) {}

    /** The errors of a file system whose server or device is gone. Others, such as a lack of permission, are a response. */
    static boolean isDead(IOException error) {
        return DEAD.matcher(String.valueOf(error.getMessage())).find();
    }

    List<Disk> disks() {
        List<Disk> disks = new ArrayList<>();
        List<Mount> timedOut = new ArrayList<>();
        FileSystems all = FileSystems.read(root);
        for (Mount mount : Stream.concat(all.disks().stream(), all.sharedMemory().stream())
                .distinct()
                .toList()) {
            try {
                TimedReads.call(Path.of(mount.point()), () -> disk(mount)).ifPresent(disks::add);
            } catch (UnansweredException e) {
                timedOut.add(mount);
            } catch (IOException e) {
                if (isDead(e)) {
                    timedOut.add(mount);
                }
                LOG.log(System.Logger.Level.DEBUG, "the disk is gone, or belongs to another user", e);
            }
        }
        unresponsive = List.copyOf(timedOut);
        return disks;
    }

    private List<Mount> mounts() {
        return LinuxProcess.self(root.resolve("proc")).mounts();
    }

    private static Optional<Disk> disk(Mount mount) throws IOException {
        Path point = Path.of(mount.point());
        FileStore store = Files.getFileStore(point);
        long total = store.getTotalSpace() / BYTES_PER_MIB;
        // In containers, single files are mounted too.
        return total > 0 && Files.isDirectory(point)
                ? Optional.of(new Disk(
                        mount.point(),
                        total,
                        inSteps(store.getUsableSpace() / BYTES_PER_MIB, total),
                        Inodes.at(mount.point()).lowPercent()))
                : Optional.empty();
    }

    /** Rounded down, because each change is sent to all nodes. */
    static long inSteps(long freeMiB, long totalMiB) {
        return freeMiB - freeMiB % Math.max(1, totalMiB / STEPS);
    }

    /** Those that have failed or not answered since an earlier call. Asks the others again. */
    List<HangingMount> hanging() {
        List<Mount> network = mounts().stream()
                .filter(mount -> FileSystems.isNetwork(mount.type()) || unresponsive.contains(mount))
                .toList();
        requests.keySet().retainAll(network.stream().map(Mount::point).toList());
        dead.retainAll(requests.keySet());
        return network.stream()
                .filter(this::isHanging)
                .map(mount -> new HangingMount(mount.point(), mount.source()))
                .toList();
    }

    private boolean isHanging(Mount mount) {
        boolean hasFailed = dead.contains(mount.point());
        Request pending = requests.get(mount.point());
        if (pending != null && pending.thread.isAlive()) {
            return hasFailed || nanoTime.getAsLong() - pending.startNanos >= PATIENCE.toNanos();
        }
        Path point = Path.of(mount.point());
        Thread thread = Thread.ofPlatform().daemon().name("corelink-mount").start(() -> probe(point));
        requests.put(mount.point(), new Request(thread, nanoTime.getAsLong()));
        return hasFailed;
    }

    private void probe(Path point) {
        try {
            request.accept(point);
            dead.remove(point.toString());
        } catch (UncheckedIOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a file system responded with an error", e);
            if (isDead(e.getCause())) {
                dead.add(point.toString());
            } else {
                dead.remove(point.toString());
            }
        }
    }

    private static void ask(Path mount) {
        try {
            long _ = Files.getFileStore(mount).getTotalSpace();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
