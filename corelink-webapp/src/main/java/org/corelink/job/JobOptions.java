package org.corelink.job;

import java.time.Duration;
import java.util.Objects;
import org.corelink.shared.PrintableText;
import org.corelink.shared.text.TypedEnd;
import org.jspecify.annotations.Nullable;

/**
 * What {@code --time}, {@code --share}, {@code --first} and {@code --max-running} have asked for.
 *
 * @param timeLimit null for none
 * @param share how many such jobs of its user can have one GPU
 * @param first when it was put ahead of its user's other jobs, in milliseconds since 1970; 0 if it wasn't. The latest goes first
 * @param maxRunning null for no limit
 */
public record JobOptions(
        @Nullable Duration timeLimit,
        int share,
        long first,
        @Nullable MaxRunning maxRunning) {
    public static final JobOptions NONE = new JobOptions(null, 1);

    static final int MAX_SHARE = 32;
    static final Duration MAX_TIME = Duration.ofDays(365);

    /**
     * How many jobs of a sweep can run on this job's node at a time.
     *
     * @param sweep the ID of the {@code --param} command's sweep, also for a rerun
     */
    public record MaxRunning(String sweep, int jobs) {
        public static final int MAX_JOBS = 10_000;

        public MaxRunning {
            sweep = PrintableText.clean(sweep, JobLabels.MAX_NAME).intern();
        }
    }

    public JobOptions(@Nullable Duration timeLimit, int share) {
        this(timeLimit, share, 0);
    }

    public JobOptions(@Nullable Duration timeLimit, int share, long first) {
        this(timeLimit, share, first, null);
    }

    /** Empty texts are the defaults. Throws an {@link IllegalArgumentException} with a message for the user. */
    public static JobOptions parse(String time, String share) {
        if (!share.isEmpty() && !(share.matches("0?[1-9][0-9]?") && Integer.parseInt(share) <= MAX_SHARE)) {
            throw new IllegalArgumentException(
                    "--share takes the number of jobs for one GPU, from 1 to " + MAX_SHARE + ", such as --share 4.");
        }
        return of(
                time.matches("(?i)|none|unlimited|infinite") ? null : parseTime(time.strip()),
                share.isEmpty() ? 1 : Integer.parseInt(share),
                0);
    }

    static JobOptions of(@Nullable Duration timeLimit, int share, long first) {
        return timeLimit == null && share == 1 && first == 0 ? NONE : new JobOptions(timeLimit, share, first);
    }

    public JobOptions withFirst(long time) {
        return of(timeLimit, share, time).with(maxRunning);
    }

    public JobOptions with(@Nullable MaxRunning limit) {
        return Objects.equals(limit, maxRunning) ? this : new JobOptions(timeLimit, share, first, limit);
    }

    private static Duration parseTime(String text) {
        Duration time = text.matches("0|[0-9]{1,12}s")
                ? Duration.ofSeconds(Long.parseLong(text.replace("s", "")))
                : TypedEnd.duration(text)
                        .orElseThrow(() -> new IllegalArgumentException((text.matches("[0-9][0-9:-]{0,20}")
                                        ? "--time " + text + " can be read in several ways. Add units"
                                        : "--time needs a duration")
                                + ", such as 90m, 8h, 1h30m or 2d, or write it as 01:30:00."));
        if (time.isZero() || time.compareTo(MAX_TIME) > 0) {
            throw new IllegalArgumentException("--time must be between 1 second and " + MAX_TIME.toDays()
                    + " days. For no limit, write --time none.");
        }
        return time;
    }

    public boolean isShared() {
        return share > 1;
    }

    /** Null without a limit. */
    public @Nullable Long limitSeconds() {
        return timeLimit == null ? null : (Long) timeLimit.toSeconds();
    }
}
