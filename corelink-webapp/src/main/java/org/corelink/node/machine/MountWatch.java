package org.corelink.node.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.linux.FstabEntry;
import org.corelink.node.linux.Mount;
import org.corelink.node.linux.ProcessTable;
import org.corelink.shared.files.TimedReads;

/** Finds disks that have turned read-only and mounts that are missing, by comparing with fstab and with earlier reads. Not thread-safe. */
final class MountWatch {
    private static final Pattern DEVICE = Pattern.compile("/dev/|(?:PART)?(?:UUID|LABEL)=");

    /** These mounts are absent on purpose. cloud-init lists ephemeral disks that the instance may not have. */
    private static final Set<String> OPTIONAL = Set.of("noauto", "x-systemd.automount", "comment=cloudconfig");

    private final Path root;

    /** The disks that have been writable, by mount point, while they stay mounted. */
    private final Map<String, Mount> writable = new HashMap<>();

    /** The built-in disks that are mounted, or that were until their device disappeared. */
    private final Map<String, Mount> builtIn = new HashMap<>();

    /** Reads under {@code root}, which is {@code /} outside tests. */
    MountWatch(Path root) {
        this.root = root;
    }

    MountFaults read() {
        FileSystems now = FileSystems.read(root);
        if (now.mounts().isEmpty()) {
            throw new UncheckedIOException(new IOException("the list of mounts can't be read"));
        }
        // The service's sandbox hides some mounts, such as those below /tmp.
        Set<String> mounted = Stream.concat(now.mounts().stream(), ProcessTable.under(root).get(1).mounts().stream())
                .map(Mount::point)
                .collect(Collectors.toSet());
        remember(now, mounted);
        List<FstabEntry> absent = now.fstab().stream()
                .filter(entry -> isRequired(entry)
                        && !mounted.contains(entry.point())
                        && !mounted.contains(target(entry.point())))
                .toList();
        return new MountFaults(
                now.readOnlyDisks().stream()
                        .filter(disk -> shouldBeWritable(disk, now))
                        .map(Mount::point)
                        .toList(),
                Stream.concat(
                                absent.stream()
                                        .filter(entry -> !FileSystems.isNetwork(entry.type()))
                                        .map(FstabEntry::point),
                                builtIn.keySet().stream().filter(point -> !mounted.contains(point)))
                        .distinct()
                        .sorted()
                        .toList(),
                absent.stream()
                        .filter(entry -> FileSystems.isNetwork(entry.type()))
                        .map(FstabEntry::point)
                        .toList());
    }

    private void remember(FileSystems now, Set<String> mounted) {
        writable.keySet().retainAll(mounted);
        // If the device is still there, somebody has unmounted it.
        builtIn.values().removeIf(disk -> !mounted.contains(disk.point()) && Files.exists(now.blockDevice(disk)));
        for (Mount disk : now.disks()) {
            if (!disk.equals(writable.put(disk.point(), disk)) && now.isBuiltIn(disk)) {
                builtIn.put(disk.point(), disk);
            }
        }
    }

    private boolean shouldBeWritable(Mount disk, FileSystems now) {
        Mount before = writable.get(disk.point());
        return now.entryOf(disk)
                .map(entry -> !entry.options().contains("ro"))
                .orElse(disk.options().contains("rw")
                        || (before != null && before.device().equals(disk.device())));
    }

    /** Images for containers and WSL list boot partitions that they don't have. Under /media, {@code nofail} marks a portable disk. */
    private static boolean isRequired(FstabEntry entry) {
        return (FileSystems.isNetwork(entry.type())
                        || DEVICE.matcher(entry.source()).lookingAt())
                && Collections.disjoint(entry.options(), OPTIONAL)
                && !entry.point().equals("/")
                && !(entry.point() + "/").startsWith("/boot/")
                && !(FileSystems.isUnderMedia(entry.point()) && entry.options().contains("nofail"));
    }

    /** fstab can name a symbolic link, but the kernel lists its target. */
    private String target(String point) {
        try {
            Path path = root.resolve(point.substring(1));
            return "/" + TimedReads.call(path, () -> root.toRealPath().relativize(path.toRealPath()));
        } catch (IOException | InvalidPathException e) {
            return point;
        }
    }
}
