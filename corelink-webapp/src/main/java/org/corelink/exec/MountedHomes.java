package org.corelink.exec;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds whose home directory a container can write, from the kernel's mount tables alone. Every process may read them, so this also works where
 * CoreLink has neither Docker nor the host's files, as in its own container.
 */
final class MountedHomes {
    private static final int DEVICE = 2;
    private static final int ROOT = 3;
    private static final int POINT = 4;
    private static final int OPTIONS = 5;

    /**
     * A line of {@code mountinfo} (proc_pid_mountinfo(5)).
     *
     * @param root the mounted directory, within its file system
     */
    private record Mount(String device, String root, String point, boolean isWritable) {}

    private MountedHomes() {}

    /**
     * The only person in whose home directory the container has writable mounts; empty for none or several.
     *
     * @param container {@code mountinfo} of a process in the container
     * @param host {@code mountinfo} of a process of the host
     * @param passwd the text of the host's {@code /etc/passwd}
     */
    static Optional<String> owner(String container, String host, String passwd) {
        List<Mount> hostMounts = parse(host).toList();
        List<String> owners = parse(container)
                .filter(Mount::isWritable)
                .flatMap(mount -> source(mount, hostMounts).stream())
                .flatMap(source -> PasswdFile.peopleWithHomeAt(source, passwd).stream())
                .distinct()
                .toList();
        return owners.size() == 1 ? Optional.of(owners.getFirst()) : Optional.empty();
    }

    /** The path on the host. Of several mounts that lead to it, the one that shows the most of the file system is the original. */
    private static Optional<String> source(Mount mount, List<Mount> hostMounts) {
        return hostMounts.stream()
                .filter(host -> host.device.equals(mount.device) && mount.root.startsWith(host.root))
                .min(Comparator.comparingInt(host -> host.root.length()))
                .map(host -> host.point + mount.root.substring(host.root.length()));
    }

    private static Stream<Mount> parse(String mountinfo) {
        return mountinfo
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(fields -> fields.length > OPTIONS)
                .map(fields -> new Mount(
                        fields[DEVICE],
                        directory(fields[ROOT]),
                        directory(fields[POINT]),
                        fields[OPTIONS].startsWith("rw")));
    }

    /** With a slash at the end, so that {@code /home/an} is no prefix of {@code /home/anna}. */
    private static String directory(String field) {
        String path = ProcFiles.decoded(field);
        return path.endsWith("/") ? path : path + "/";
    }
}
