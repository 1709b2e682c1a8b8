package org.corelink.job;

import org.corelink.shared.EnumWords;

/** A job is in exactly one of these states. */
public enum JobState {
    QUEUED,
    RUNNING,
    STALLED,
    /** There is no evidence of either progress or an exit. */
    UNKNOWN,
    /** It exited with code 0, or its exit status is unknown. */
    FINISHED,
    /** Somebody stopped it, such as with Ctrl-C or {@code kill}. */
    STOPPED,
    FAILED;

    public String key() {
        return EnumWords.of(this);
    }

    public boolean isOver() {
        return this == FINISHED || this == STOPPED || this == FAILED;
    }
}
