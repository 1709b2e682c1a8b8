package org.corelink.feature.maintenance;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.corelink.feature.maintenance.HostUse.Kind;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.slurm.SlurmJobs;
import org.corelink.shared.Impure;

/**
 * Asks Slurm for the jobs of this node. An allocation has no process here between its steps, as after {@code salloc}, so only the
 * controller knows about it.
 *
 * @param root {@code /} outside tests
 */
@Impure
record SlurmQueue(Path root, ProgramRunner programs) {

    List<HostUse> jobs() throws InterruptedException {
        try {
            return new SlurmJobs(root, System.getenv(), programs, InstantSource.system())
                    .jobNames().stream()
                            .map(job -> new HostUse(Kind.JOB, "Slurm job " + job))
                            .toList();
        } catch (IOException e) {
            return List.of(HostUse.unknown("Slurm jobs can't be listed (" + e.getMessage() + ")"));
        }
    }
}
