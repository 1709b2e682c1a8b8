package org.corelink.node.machine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.exec.ProcFiles;

/** The mounted file systems of a host, as in {@code /proc/self/mountinfo}. */
final class MountTable {
    private static final Pattern NETWORK = Pattern.compile("nfs4?|cifs|smb3|ceph|lustre|gpfs|beegfs|afs|wekafs|panfs"
            + "|fuse\\.(sshfs|glusterfs|ceph-fuse|juicefs|rclone|s3fs|gcsfuse|daos)");

    /** Read-only images, such as those of snap. */
    private static final Set<String> IMAGES = Set.of("squashfs", "iso9660", "erofs", "udf");

    /** Desktops mount them for the user who is signed in. */
    private static final Pattern REMOVABLE = Pattern.compile("/media/|/run/media/");

    private static final Set<String> LOCAL_WITHOUT_DEVICE = Set.of("zfs", "bcachefs");

    /** Fields before the separator: the mounted directory of the file system, the mount point, and the options of this mount. */
    private static final int SUBTREE = 3;

    private static final int POINT = 4;
    private static final int OPTIONS = 5;

    private MountTable() {}

    /**
     * A mounted file system.
     *
     * @param source device, or server and path
     * @param point where it is mounted
     */
    record Mount(String source, String point, String type, boolean writable) {
        boolean isNetwork() {
            return NETWORK.matcher(type).matches();
        }

        private boolean isDisk() {
            return writable
                    && !REMOVABLE.matcher(point).lookingAt()
                    && !IMAGES.contains(type)
                    && (source.startsWith("/dev/") || LOCAL_WITHOUT_DEVICE.contains(type));
        }
    }

    /** Reads the table; lines of another form are left out. */
    static List<Mount> parse(String text) {
        return text.lines().flatMap(line -> mount(line).stream()).toList();
    }

    private static Optional<Mount> mount(String line) {
        String[] halves = line.split(" - ", 2);
        String[] mount = halves[0].split(" ", -1);
        // Type, source and options of the file system.
        String[] system = halves[halves.length - 1].split(" ", 3);
        if (halves.length < 2 || mount.length <= OPTIONS || system.length < 3) {
            return Optional.empty();
        }
        List<String> options = List.of(system[2].split(",", -1));
        // The service's sandbox makes every mount read-only, but not the file system behind it. A read-only bind mount
        // of a single
        // directory, as in a container, is still no disk.
        boolean isWhole = mount[SUBTREE].equals("/") || options.contains("subvol=" + mount[SUBTREE]);
        boolean writable = options.contains("rw") && (isWhole || mount[OPTIONS].startsWith("rw"));
        return Optional.of(
                new Mount(ProcFiles.decoded(system[1]), ProcFiles.decoded(mount[POINT]), system[0], writable));
    }

    /** Local file systems that can be written, each once: a folder of one can be mounted at further places. */
    static List<Mount> disks(List<Mount> mounts) {
        Set<String> seen = new HashSet<>();
        List<Mount> disks = new ArrayList<>(mounts.stream()
                .filter(Mount::isDisk)
                .sorted(Comparator.comparingInt(mount -> mount.point().length()))
                .toList());
        disks.removeIf(disk -> !seen.add(disk.source()));
        disks.sort(Comparator.comparing(Mount::point));
        return disks;
    }
}
