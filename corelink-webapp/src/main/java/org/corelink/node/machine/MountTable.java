package org.corelink.node.machine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.exec.ProcFiles;

/** The mounted file systems of a host, as in {@code /proc/self/mounts}. */
final class MountTable {
    private static final Pattern NETWORK = Pattern.compile("nfs4?|cifs|smb3|ceph|lustre|gpfs|beegfs|afs|wekafs|panfs"
            + "|fuse\\.(sshfs|glusterfs|ceph-fuse|juicefs|rclone|s3fs|gcsfuse|daos)");

    /** Read-only images, such as those of snap. */
    private static final Set<String> IMAGES = Set.of("squashfs", "iso9660", "erofs", "udf");

    /** Desktops mount them for the user who is signed in. */
    private static final Pattern REMOVABLE = Pattern.compile("/media/|/run/media/");

    private static final Set<String> LOCAL_WITHOUT_DEVICE = Set.of("zfs", "bcachefs");
    private static final int FIELDS = 4;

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
        return text.lines()
                .map(line -> line.split(" ", -1))
                .filter(fields -> fields.length >= FIELDS)
                .map(fields -> new Mount(
                        ProcFiles.decoded(fields[0]),
                        ProcFiles.decoded(fields[1]),
                        fields[2],
                        Arrays.asList(fields[3].split(",", -1)).contains("rw")))
                .toList();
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
