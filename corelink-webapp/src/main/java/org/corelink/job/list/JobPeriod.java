package org.corelink.job.list;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.Replicas;

/** For how long finished jobs are listed. */
public enum JobPeriod {
    HOUR("1h", JobTracker.RECENT, "hour"),
    DAY("24h", Duration.ofDays(1), "24 hours"),
    WEEK("7d", Replicas.KEPT, "7 days"),
    ALL("30d", Duration.ofDays(30), "30 days");

    private final String key;
    private final long seconds;
    private final String text;

    JobPeriod(String key, Duration length, String text) {
        this.key = key;
        this.seconds = length.toSeconds();
        this.text = text;
    }

    /** Empty for any other text. */
    public static Optional<JobPeriod> of(String key) {
        return Stream.of(values()).filter(period -> period.key.equals(key)).findFirst();
    }

    public String key() {
        return key;
    }

    public Duration length() {
        return Duration.ofSeconds(seconds);
    }

    /** What follows "in the last". */
    public String text() {
        return text;
    }
}
