package org.corelink.job.page;

import java.util.List;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobEntry.State;
import org.corelink.shared.EnumWords;

/** The filters of the Jobs tab. Each row is in exactly one, so their counts add up. */
enum JobTab {
    RUNNING,
    STALLED,
    QUEUED,
    /** Running or queued when it was last known. */
    UNKNOWN,
    RESERVED,
    SUCCEEDED,
    FAILED,
    STOPPED,
    /** With an unknown result. */
    ENDED;

    static JobTab of(JobEntry entry) {
        if (entry.status() != null && entry.status().hasFailed()) {
            return FAILED;
        }
        if (entry.state() == State.UNKNOWN) {
            return UNKNOWN;
        }
        if (entry.group() != State.FINISHED) {
            return valueOf(entry.group().name());
        }
        return entry.state() == State.STOPPED ? STOPPED : entry.facts().isResultUnknown() ? ENDED : SUCCEEDED;
    }

    String key() {
        return EnumWords.of(this);
    }

    int count(List<JobEntry> entries) {
        return entries.stream()
                .filter(entry -> of(entry) == this)
                .mapToInt(JobEntry::count)
                .sum();
    }
}
