package org.corelink.feature.sleep;

import java.nio.file.Path;
import java.util.List;
import org.corelink.exec.Command;
import org.corelink.exec.ProgramResult;
import org.corelink.exec.ProgramRunner;
import org.corelink.feature.sleep.HostUse.Kind;
import org.corelink.linux.ProcessTable;
import org.corelink.shared.Impure;

/**
 * Asks Slurm for the jobs of this node. An allocation has no process here between its steps, as after {@code salloc}, so only the
 * controller knows about it.
 *
 * @param root {@code /} outside tests
 */
@Impure
record SlurmQueue(Path root, ProgramRunner programs) {
    private static final Command SQUEUE =
            Command.of("squeue", "--all", "--noheader", "--nodelist=localhost", "--format=%i");

    List<HostUse> jobs() throws InterruptedException {
        boolean isComputeNode = ProcessTable.under(root).scan().stream()
                .anyMatch(process -> process.name().equals("slurmd"));
        if (!isComputeNode) {
            return List.of();
        }
        ProgramResult result = programs.run(SQUEUE);
        if (!result.isSuccess()) {
            return List.of(HostUse.unknown("Slurm jobs can't be listed (" + result.failure() + ")"));
        }
        return result.text()
                .lines()
                .map(job -> new HostUse(Kind.JOB, "Slurm job " + job))
                .toList();
    }
}
