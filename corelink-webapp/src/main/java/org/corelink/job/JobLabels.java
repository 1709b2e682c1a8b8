package org.corelink.job;

import org.corelink.node.gpu.GpuProcess;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Whose job it is, and what it is called.
 *
 * @param name stays the same from the queue to the end, unless a notebook is renamed
 * @param program of its first GPU process, by which earlier releases know the job; its name until it has one
 * @param slurmJob ID of the Slurm job that it is or runs in; empty for none
 * @param group see {@link GpuProcess.Owner#run}; null if unknown
 * @param requestedGpus how many it asked {@code corelink run} for; 0 for other jobs
 * @param formerId the ID that it has in an earlier release; empty for none
 * @param stored null unless it has a job file
 */
public record JobLabels(
        Starter starter,
        String user,
        boolean isUserGuessed,
        String name,
        String program,
        String slurmJob,
        @Nullable Long group,
        int requestedGpus,
        String formerId,
        @Nullable Stored stored,
        JobOptions options) {
    public static final int MAX_NAME = 40;

    private static final int MAX_TEXT = 128;

    /** What the record stands for. */
    public enum Starter {
        /** A call of {@code corelink run}. */
        RUN,
        /** The same with {@code --detach}. */
        DETACHED,
        /** A Slurm job's allocation. */
        SLURM,
        /** A launcher that was found through its GPU processes. */
        OTHER;

        public boolean isRun() {
            return this == RUN || this == DETACHED;
        }
    }

    /**
     * What other nodes need to know of a job that has a file.
     *
     * @param search for its GPUs; null if that is too long for a packet
     * @param survivesReboot whether it stays queued, because systemd starts its runner
     * @param rerunOf the short ID of the job that it repeats; empty for none
     * @param rerunAs that of the latest job that repeats it; empty for none
     * @param sweep the ID that it shares with the other jobs of its loop; empty before 0.03.2
     */
    public record Stored(
            @Nullable String search, boolean survivesReboot, String rerunOf, String rerunAs, String sweep) {
        public Stored {
            sweep = sweep.matches("[a-z0-9]{1,16}") ? sweep.intern() : "";
            search = search != null && PrintableText.isPrintable(search, MAX_TEXT) ? search.intern() : null;
            rerunOf = PrintableText.clean(rerunOf, MAX_TEXT);
            rerunAs = PrintableText.clean(rerunAs, MAX_TEXT);
        }

        public Stored withRerun(String id) {
            return new Stored(search, survivesReboot, rerunOf, id, sweep);
        }
    }

    /** Thousands of records have the same few texts. */
    public JobLabels {
        user = PrintableText.clean(user, MAX_TEXT).intern();
        name = PrintableText.clean(name, MAX_NAME).intern();
        program = PrintableText.clean(program, MAX_NAME).intern();
        slurmJob = PrintableText.clean(slurmJob, MAX_NAME).intern();
        formerId = PrintableText.clean(formerId, MAX_NAME).intern();
    }

    public static JobLabels of(Starter starter, String user, String name, String slurmJob, int requestedGpus) {
        return new JobLabels(
                starter, user, false, name, name, slurmJob, null, requestedGpus, "", null, JobOptions.NONE);
    }

    /** Empty for none. Only one user's jobs with this ID belong together. */
    public String sweep() {
        return stored == null ? "" : stored.sweep;
    }

    /** Whether {@code corelink run -d} has handed it to Slurm. */
    public boolean isHandedToSlurm() {
        return starter.isRun() && !slurmJob.isEmpty();
    }

    /** Whether it is a Slurm job, and not just a process on the GPUs of one. */
    public boolean isSlurmJob() {
        return starter != Starter.OTHER && !slurmJob.isEmpty();
    }

    public JobLabels withUser(String other, boolean isGuess) {
        return new JobLabels(
                starter, other, isGuess, name, program, slurmJob, group, requestedGpus, formerId, stored, options);
    }

    public JobLabels withName(String other) {
        return new JobLabels(
                starter,
                user,
                isUserGuessed,
                other,
                program,
                slurmJob,
                group,
                requestedGpus,
                formerId,
                stored,
                options);
    }

    /** The first group stays, because a restart of the workers can change it. */
    public JobLabels withWorker(String otherProgram, @Nullable Long otherGroup) {
        return new JobLabels(
                starter,
                user,
                isUserGuessed,
                name,
                otherProgram,
                slurmJob,
                group == null ? otherGroup : group,
                requestedGpus,
                formerId,
                stored,
                options);
    }

    public JobLabels withSlurmJob(String id) {
        return new JobLabels(
                starter, user, isUserGuessed, name, program, id, group, requestedGpus, formerId, stored, options);
    }

    public JobLabels with(JobOptions other) {
        return new JobLabels(
                starter, user, isUserGuessed, name, program, slurmJob, group, requestedGpus, formerId, stored, other);
    }

    public JobLabels with(Stored other) {
        return new JobLabels(
                starter, user, isUserGuessed, name, program, slurmJob, group, requestedGpus, formerId, other, options);
    }
}
