package org.corelink.job.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.corelink.job.JobRecord;
import org.corelink.job.slurm.SlurmNode;
import org.corelink.node.slurm.SlurmRow;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.CommandException;

/**
 * The jobs of a {@code corelink kill} that go to {@code scancel}: those that were named by their ID in Slurm or handed to it, and with
 * {@code queue = slurm} all of Slurm's.
 *
 * @param jobs by their IDs in Slurm
 * @param others the rest of the named jobs
 */
record SlurmKill(Map<JobId, JobRecord> jobs, List<JobId> others) {
    /** If any job is unknown or another user's, nothing happens. */
    static SlurmKill of(JobLookup lookup, List<JobId> ids) throws CommandException {
        SlurmKill kill = new SlurmKill(new LinkedHashMap<>(), new ArrayList<>());
        Map<JobId, JobRecord> records = lookup.records(ids);
        for (JobId id : ids) {
            JobRecord record = records.get(id);
            if (record == null && id.isInSlurm()) {
                throw lookup.unknownToSlurm(id);
            }
            if (record != null && hasOutlivedSlurm(lookup, id, record)) {
                kill.others.addAll(lookup.locate(List.of(id)));
            } else if (record != null
                    && (id.isInSlurm()
                            || record.labels().isHandedToSlurm()
                            || (record.labels().isSlurmJob() && lookup.slurm().isEngine()))
                    && (id.isInSlurm() || !record.isOver())) {
                kill.add(lookup, record);
            } else {
                kill.others.add(id);
            }
        }
        return kill;
    }

    /** Whether its own node has to kill it. */
    static boolean hasOutlivedSlurm(JobLookup lookup, JobId id, JobRecord record) {
        return record.labels().isHandedToSlurm()
                && !record.isOver()
                && lookup.view()
                        .node(lookup.locate(List.of(id)).getFirst().node())
                        .filter(node -> node.isAlive() && SlurmNode.hasOutlivedSlurm(record, node))
                        .isPresent();
    }

    private void add(JobLookup lookup, JobRecord record) throws CommandException {
        // The text can be from another node.
        if (!SlurmRow.ID.matcher(record.labels().slurmJob()).matches()) {
            throw CommandException.usage(
                    "The job's record has no valid ID of Slurm. Find it with squeue, and use scancel.");
        }
        JobId id = JobId.inSlurm(record.labels().slurmJob());
        if (!record.isOver() && !lookup.caller().isAdmin() && !lookup.isCallers(record)) {
            throw new CommandException(
                    CommandException.FAILED,
                    "Can't kill " + lookup.name(id)
                            + ". It isn't yours. Only its owner, root and Slurm's operators can.");
        }
        jobs.put(id, record);
    }

    /** Queued jobs go first, or they would start on the GPUs of the others. */
    void cancel(boolean isForced, ClientSteps steps) {
        steps.cancelInSlurm(ids(JobRecord::isQueued), false)
                .cancelInSlurm(ids(job -> !job.isQueued() && !job.isOver()), isForced);
    }

    private List<String> ids(Predicate<JobRecord> filter) {
        return jobs.values().stream()
                .filter(filter)
                .map(job -> job.labels().slurmJob())
                .toList();
    }
}
