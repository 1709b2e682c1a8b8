package org.corelink.node.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.linux.FstabEntry;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.Mount;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.files.ForeignFile;

/**
 * Which mounts are this node's disks, and which are network file systems.
 *
 * @param root {@code /} outside tests
 */
record FileSystems(Path root, List<Mount> mounts, List<FstabEntry> fstab) {
    private static final Pattern NETWORK = Pattern.compile("nfs4?|cifs|smb3|ceph|lustre|gpfs|beegfs|afs|wekafs|panfs"
            + "|fuse\\.(sshfs|glusterfs|ceph-fuse|juicefs|rclone|s3fs|gcsfuse|daos)");

    /** Read-only images, such as those of snap. */
    private static final Set<String> IMAGES = Set.of("squashfs", "iso9660", "erofs", "udf");

    /** Desktops mount removable media here, but also internal disks. */
    private static final Pattern MEDIA = Pattern.compile("/media/|/run/media/");

    private static final Set<String> LOCAL_WITHOUT_DEVICE = Set.of("zfs", "bcachefs");

    static FileSystems read(Path root) {
        return new FileSystems(
                root,
                LinuxProcess.self(root.resolve("proc")).mounts(),
                FstabEntry.parse(ForeignFile.readOrEmpty(root.resolve("etc/fstab"))));
    }

    static boolean isNetwork(String type) {
        return NETWORK.matcher(type).matches();
    }

    static boolean isUnderMedia(String point) {
        return MEDIA.matcher(point).lookingAt();
    }

    /** Newer kernels keep {@code rw} after an error, and add an option instead. */
    static boolean isReadOnly(Mount mount) {
        return !mount.options().contains("rw")
                || mount.options().contains("emergency_ro")
                || mount.options().contains("shutdown");
    }

    /** Local file systems that can be written, each once: a directory of one can be mounted at further places. */
    List<Mount> disks() {
        return distinct(mount -> !isReadOnly(mount));
    }

    /** Data loaders fail once it's full. Of several mounts at that place, the last one is visible. */
    Optional<Mount> sharedMemory() {
        return mounts.reversed().stream()
                .filter(mount -> mount.point().equals(MachineReading.SHARED_MEMORY))
                .findFirst();
    }

    List<Mount> readOnlyDisks() {
        return distinct(FileSystems::isReadOnly);
    }

    private List<Mount> distinct(Predicate<Mount> wanted) {
        Set<String> seen = new HashSet<>();
        List<Mount> disks = new ArrayList<>(mounts.stream()
                .filter(wanted)
                .filter(this::isDisk)
                .sorted(Comparator.comparingInt(mount -> mount.point().length()))
                .toList());
        disks.removeIf(disk -> !seen.add(disk.source()));
        disks.sort(Comparator.comparing(Mount::point));
        return disks;
    }

    private boolean isDisk(Mount mount) {
        // The service's sandbox makes every mount read-only, but not the file system behind it.
        // A read-only bind mount of a single directory, as in a container, is still no disk.
        boolean isWhole = mount.root().equals("/") || mount.options().contains("subvol=" + mount.root());
        return (isWhole || mount.isWritable())
                && !IMAGES.contains(mount.type())
                && (mount.source().startsWith("/dev/") || LOCAL_WITHOUT_DEVICE.contains(mount.type()))
                && (!isUnderMedia(mount.point()) || entryOf(mount).isPresent() || isBuiltIn(mount));
    }

    Optional<FstabEntry> entryOf(Mount mount) {
        return fstab.stream()
                .filter(entry -> entry.point().equals(mount.point()))
                .findFirst();
    }

    /** Whether it's on a physical disk that nobody unplugs. */
    boolean isBuiltIn(Mount mount) {
        try {
            Path device = blockDevice(mount).toRealPath();
            String path = root.toRealPath().relativize(device).toString();
            Path disk = Files.exists(device.resolve("partition")) ? device.resolve("..") : device;
            return Stream.of("/usb", "/mmc", "/virtual/block/").noneMatch(path::contains)
                    && ProcFiles.beginning(disk.resolve("removable")).strip().equals("0");
        } catch (IOException e) {
            // ZFS and Btrfs have no single device.
            return false;
        }
    }

    Path blockDevice(Mount mount) {
        return root.resolve("sys/dev/block").resolve(mount.device());
    }
}
