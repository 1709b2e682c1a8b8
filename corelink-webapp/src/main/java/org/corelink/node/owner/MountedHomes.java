package org.corelink.node.owner;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.corelink.node.linux.Mount;

/**
 * Finds whose home directory a container can write, from the kernel's mount tables alone. Every process may read them, so this also works where
 * CoreLink has neither Docker nor the host's files, as in its own container.
 */
final class MountedHomes {

    private MountedHomes() {}

    /**
     * The only person in whose home directory the container has writable mounts; empty for none or several.
     *
     * @param container the mounts of a process in the container
     * @param host the mounts of a process of the host
     * @param passwd the text of the host's {@code /etc/passwd}
     */
    static Optional<String> owner(List<Mount> container, List<Mount> host, String passwd) {
        List<String> owners = container.stream()
                .filter(Mount::isWritable)
                .flatMap(mount -> source(mount, host).stream())
                .flatMap(source -> PasswdFile.peopleWithHomeAt(source, passwd).stream())
                .distinct()
                .toList();
        return owners.size() == 1 ? Optional.of(owners.getFirst()) : Optional.empty();
    }

    /** The path on the host. Of several mounts that lead to it, the one that shows the most of the file system is the original. */
    private static Optional<String> source(Mount mount, List<Mount> hostMounts) {
        String root = directory(mount.root());
        return hostMounts.stream()
                .filter(host -> host.device().equals(mount.device()) && root.startsWith(directory(host.root())))
                .min(Comparator.comparingInt(host -> host.root().length()))
                .map(host -> directory(host.point())
                        + root.substring(directory(host.root()).length()));
    }

    /** With a slash at the end, so that {@code /home/an} is no prefix of {@code /home/anna}. */
    private static String directory(String path) {
        return path.endsWith("/") ? path : path + "/";
    }
}
