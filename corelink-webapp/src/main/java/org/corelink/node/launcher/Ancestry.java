package org.corelink.node.launcher;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.node.owner.ProcessContainer;

/**
 * A GPU process and the ancestors that can belong to its job: those of the same account and container, below any terminal session or
 * service.
 *
 * @param chain the process itself first
 */
record Ancestry(List<ProcessRole> chain, Origin origin) {
    private static final int MAX_GENERATIONS = 16;

    /** What started the topmost process of the chain. */
    enum Origin {
        /** Init, or a parent that has exited. */
        INIT,
        SLURM,
        CONTAINER_RUNTIME,
        /** A parent whose command line couldn't be read in time. */
        UNREADABLE,
        OTHER
    }

    static Ancestry of(ProcessRole worker) {
        List<ProcessRole> chain = new ArrayList<>(List.of(worker));
        Optional<ProcessContainer> container = ProcessContainer.of(worker.source());
        while (chain.size() < MAX_GENERATIONS) {
            ProcessRole parent =
                    chain.getLast().source().parent().flatMap(ProcessRole::read).orElse(null);
            if (parent == null) {
                break;
            }
            if (parent.program().startsWith("slurmstepd")) {
                return new Ancestry(chain, Origin.SLURM);
            }
            if (!ProcessContainer.of(parent.source()).equals(container)) {
                return new Ancestry(chain, Origin.CONTAINER_RUNTIME);
            }
            if (parent.isInit()) {
                return new Ancestry(chain, Origin.INIT);
            }
            if (parent.process().uid() != worker.process().uid() || parent.hostsJobs()) {
                break;
            }
            if (parent.program().isEmpty()) {
                return new Ancestry(chain, Origin.UNREADABLE);
            }
            chain.add(parent);
        }
        return new Ancestry(chain, Origin.OTHER);
    }

    ProcessRole worker() {
        return chain.getFirst();
    }
}
