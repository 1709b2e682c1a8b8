package org.corelink.job;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What {@code corelink edit} changes.
 *
 * @param first see {@link JobOptions#first}; 0 keeps the job's place
 * @param timeLimit null for none
 */
public record JobChange(
        long first, boolean setsTimeLimit, @Nullable Duration timeLimit) {
    /** An empty time keeps the limit. Throws an {@link IllegalArgumentException} with a message for the user. */
    public static JobChange parse(long first, String time) {
        return new JobChange(first, !time.isEmpty(), JobOptions.parse(time, "").timeLimit());
    }

    public JobLabels applyTo(JobLabels labels) {
        JobOptions options = labels.options();
        Duration limit = setsTimeLimit ? timeLimit : options.timeLimit();
        return labels.with(JobOptions.of(limit, options.share(), first == 0 ? options.first() : first)
                .with(options.maxRunning()));
    }

    /** The text that {@link #parse} takes. */
    public String timeText() {
        if (!setsTimeLimit) {
            return "";
        }
        return timeLimit == null ? "none" : timeLimit.toSeconds() + "s";
    }
}
