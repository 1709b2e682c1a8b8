package org.corelink.node.machine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.linux.Mount;

/** Which mounts are local disks, and which are network file systems. */
final class FileSystems {
    private static final Pattern NETWORK = Pattern.compile("nfs4?|cifs|smb3|ceph|lustre|gpfs|beegfs|afs|wekafs|panfs"
            + "|fuse\\.(sshfs|glusterfs|ceph-fuse|juicefs|rclone|s3fs|gcsfuse|daos)");

    /** Read-only images, such as those of snap. */
    private static final Set<String> IMAGES = Set.of("squashfs", "iso9660", "erofs", "udf");

    /** Desktops mount them for the user who is signed in. */
    private static final Pattern REMOVABLE = Pattern.compile("/media/|/run/media/");

    private static final Set<String> LOCAL_WITHOUT_DEVICE = Set.of("zfs", "bcachefs");

    private FileSystems() {}

    /** Whether it is on a file server. */
    static boolean isNetwork(Mount mount) {
        return NETWORK.matcher(mount.type()).matches();
    }

    private static boolean isDisk(Mount mount) {
        // The service's sandbox makes every mount read-only, but not the file system behind it.
        // A read-only bind mount of a single directory, as in a container, is still no disk.
        boolean isWhole = mount.root().equals("/") || mount.options().contains("subvol=" + mount.root());
        return mount.options().contains("rw")
                && (isWhole || mount.isWritable())
                && !REMOVABLE.matcher(mount.point()).lookingAt()
                && !IMAGES.contains(mount.type())
                && (mount.source().startsWith("/dev/") || LOCAL_WITHOUT_DEVICE.contains(mount.type()));
    }

    /** Local file systems that can be written, each once: a folder of one can be mounted at further places. */
    static List<Mount> disks(List<Mount> mounts) {
        Set<String> seen = new HashSet<>();
        List<Mount> disks = new ArrayList<>(mounts.stream()
                .filter(FileSystems::isDisk)
                .sorted(Comparator.comparingInt(mount -> mount.point().length()))
                .toList());
        disks.removeIf(disk -> !seen.add(disk.source()));
        disks.sort(Comparator.comparing(Mount::point));
        return disks;
    }
}
