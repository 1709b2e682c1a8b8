package org.corelink.node.slurm;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.usage.ExitReason;
import org.corelink.node.usage.FailedProcess;
import org.jspecify.annotations.Nullable;

/**
 * What Slurm's controller says about a job. It remembers one for a few minutes after its end ({@code MinJobAge}).
 *
 * @param state such as {@code RUNNING} or {@code TIMEOUT}
 * @param exit of the batch script or the last step; null if unknown
 */
public record SlurmStatus(
        String state,
        String name,
        Instant submitted,
        @Nullable Instant start,
        @Nullable Instant end,
        @Nullable ExitReason exit) {
    /** The name is last, because it is free text. */
    static final String FORMAT = "JobArrayID:|,State:|,SubmitTime:|,StartTime:|,EndTime:|,exit_code:|,Name:";

    private static final Pattern LINE =
            Pattern.compile("([^|]++)\\|([A-Z_]++)\\|([0-9]{1,11})\\|([^|]*+)\\|([^|]*+)\\|([^|]*+)\\|(.*+)");

    /** Older versions print the status as {@code wait} returns it, and newer ones the code and the signal. */
    private static final Pattern EXIT = Pattern.compile("([0-9]{1,5})(?::([0-9]{1,3}))?");

    /** Empty if the line is about another job. */
    static Optional<SlurmStatus> parse(String line, String id) {
        Matcher fields = LINE.matcher(line);
        return fields.matches() && fields.group(1).equals(id)
                ? Optional.of(new SlurmStatus(
                        fields.group(2),
                        fields.group(7),
                        Instant.ofEpochSecond(Long.parseLong(fields.group(3))),
                        time(fields.group(4)),
                        time(fields.group(5)),
                        exit(fields.group(6))))
                : Optional.empty();
    }

    private static @Nullable Instant time(String seconds) {
        return seconds.matches("[0-9]{1,11}") ? Instant.ofEpochSecond(Long.parseLong(seconds)) : null;
    }

    private static @Nullable ExitReason exit(String text) {
        Matcher exit = EXIT.matcher(text);
        if (!exit.matches()) {
            return null;
        }
        int first = Integer.parseInt(exit.group(1));
        if (exit.group(2) == null) {
            return FailedProcess.exit(first);
        }
        int signal = Integer.parseInt(exit.group(2));
        return signal == 0 ? new ExitReason.Code(first) : new ExitReason.Signal(signal);
    }

    /** Whether it waits to start, also for a second time. */
    public boolean isWaiting() {
        return Set.of("PENDING", "REQUEUED", "REQUEUE_HOLD", "REQUEUE_FED", "RESV_DEL_HOLD", "SPECIAL_EXIT")
                .contains(state);
    }

    public boolean isOver() {
        return !isWaiting() && !isActive();
    }

    /** Whether it still has its allocation, or is giving it up. */
    public boolean isActive() {
        return Set.of(
                        "RUNNING",
                        "SUSPENDED",
                        "STOPPED",
                        "CONFIGURING",
                        "COMPLETING",
                        "SIGNALING",
                        "RESIZING",
                        "STAGE_OUT")
                .contains(state);
    }
}
