package org.corelink.host.machine;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.node.linux.FstabEntry;
import org.corelink.node.linux.Mount;

/**
 * The file systems that this host should have and those that it has, from {@code /etc/fstab} (fstab(5)) and
 * {@code /proc/self/mountinfo} (proc_pid_mountinfo(5)).
 *
 * @param fstab the text of the first file
 * @param mounted the text of the second file
 */
record MountTable(String fstab, String mounted) {

    /** The folder at or above {@code path} on which a file system is missing; the lowest one if there are several. */
    Optional<Path> missingAbove(Path path) {
        Set<Path> present = Mount.parse(mounted).stream()
                .map(mount -> Path.of(mount.point()))
                .collect(Collectors.toSet());
        return FstabEntry.parse(fstab).stream()
                .map(entry -> Path.of(entry.point()))
                .filter(point -> path.startsWith(point) && !present.contains(point))
                .max(Comparator.comparingInt(Path::getNameCount));
    }
}
