package org.corelink.job.local;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.corelink.node.linux.Cgroups;
import org.corelink.node.linux.Cgroups.Cgroup;
import org.corelink.node.linux.LinuxProcess;

/**
 * Notices when the kernel kills processes in the control group of a program for lack of memory: in its container, pod or job. The group
 * disappears with its last process, but the group above has counted the same. For one thread.
 */
final class MemoryKills {

    /** A process can need so many seconds to end after it was killed. */
    static final long LAG = 60;

    /** Counters of the group, and of that above. */
    private final List<Cgroup> counters;

    private final long[] known;
    private OptionalLong last = OptionalLong.empty();

    private MemoryKills(List<Cgroup> counters) {
        this.counters = counters;
        known = counters.stream().mapToLong(group -> group.oomKills().orElse(0)).toArray();
    }

    static MemoryKills of(long pid) {
        return of(LinuxProcess.of(pid).cgroups(), Cgroups.ROOT);
    }

    /** @param root where the cgroups are mounted */
    static MemoryKills of(Cgroups groups, Path root) {
        return new MemoryKills(groups.of("memory", root)
                .flatMap(own -> own.parent().map(parent -> List.of(own, parent)))
                .orElse(List.of()));
    }

    /** Compares the counters with those of the last look. */
    void look(long uptimeSeconds) {
        boolean isFound = false;
        for (int i = 0; i < known.length; i++) {
            OptionalLong count = counters.get(i).oomKills();
            // The group above also counts the kills in other containers.
            if (!isFound && count.orElse(0) > known[i]) {
                last = OptionalLong.of(uptimeSeconds);
            }
            isFound |= count.isPresent();
            known[i] = count.orElse(known[i]);
        }
    }

    /** Whether processes were killed in the last minute. */
    boolean haveHappened(long uptimeSeconds) {
        return last.isPresent() && uptimeSeconds - last.getAsLong() <= LAG;
    }
}
