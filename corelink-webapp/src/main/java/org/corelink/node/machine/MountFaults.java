package org.corelink.node.machine;

import java.util.List;
import java.util.stream.Stream;

/**
 * The mount points of file systems that aren't as they should be.
 *
 * @param readOnly disks that should be writable
 * @param missingDisks disks that should be mounted
 * @param missingShares the same for network file systems, whose names can be those of users
 */
public record MountFaults(List<String> readOnly, List<String> missingDisks, List<String> missingShares) {
    public static final MountFaults NONE = new MountFaults(List.of(), List.of(), List.of());

    public MountFaults {
        readOnly = List.copyOf(readOnly);
        missingDisks = List.copyOf(missingDisks);
        missingShares = List.copyOf(missingShares);
    }

    public List<String> missing() {
        return Stream.concat(missingDisks.stream(), missingShares.stream()).toList();
    }
}
