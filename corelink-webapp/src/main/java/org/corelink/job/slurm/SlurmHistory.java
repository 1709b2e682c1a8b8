package org.corelink.job.slurm;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.slurm.SlurmRow;
import org.corelink.node.slurm.SlurmStatus;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * What a user's jobs have noted in the home directory, which outlasts Slurm's {@code MinJobAge}. The user can write anything there, so it only
 * serves the command that has sent it.
 *
 * @param rows by their IDs in Slurm. A job that has noted no end counts as failed
 * @param submitted the jobs that have only noted their submission, in the state {@link #NEVER_STARTED}
 * @param reruns the short ID of each job's latest rerun
 */
record SlurmHistory(Map<String, SlurmRow> rows, Map<String, SlurmRow> submitted, Map<String, String> reruns) {
    static final String NEVER_STARTED = "NEVER_STARTED";

    private static final Pattern EVENT = Pattern.compile("([1-9][0-9]{0,9})\t([0-9]{1,11})\t([a-z]++)\t(.*+)");
    private static final Pattern START =
            Pattern.compile("([0-9]{1,9})\t([\\w.-]{1,255})\t(\\w*+)\t([^\t]*+)\t([^\t]*+).*+");
    private static final int MAX_ID = 40;

    /** Reads events in the order of their times, and skips damaged and unknown ones. */
    static SlurmHistory parse(String text, String user) {
        SlurmHistory history = new SlurmHistory(new LinkedHashMap<>(), new LinkedHashMap<>(), new HashMap<>());
        text.lines().map(EVENT::matcher).filter(Matcher::matches).forEach(event -> history.add(event, user));
        history.submitted.keySet().removeAll(history.rows.keySet());
        return history;
    }

    private void add(Matcher event, String user) {
        String id = event.group(1);
        Instant time = Instant.ofEpochSecond(Long.parseLong(event.group(2)));
        String kind = event.group(3);
        String details = event.group(4);
        Matcher start = START.matcher(details);
        SlurmRow row = rows.get(id);
        if (kind.equals("start") && start.matches()) {
            // Slurm's numbers start again if its state is deleted.
            reruns.remove(id);
            rows.put(
                    id,
                    row(
                            id,
                            user,
                            start,
                            start.group(2),
                            new SlurmStatus("FAILED", start.group(5), time, time, null, null)));
        } else if (kind.equals("submit") && start.matches()) {
            submitted.put(
                    id,
                    row(id, user, start, "", new SlurmStatus(NEVER_STARTED, start.group(5), time, null, time, null)));
        } else if (kind.equals("rerun")) {
            reruns.put(id, PrintableText.clean(details, MAX_ID));
        } else if (kind.equals("stop") && row != null) {
            String state = details.startsWith("TimeLimit")
                    ? "TIMEOUT"
                    : details.matches("[^/]*+/[1-9].*+") ? "PREEMPTED" : "CANCELLED";
            end(row, state, time, row.status().exit());
        } else if (kind.equals("exit") && row != null && details.matches("[0-9]{1,3}")) {
            String state = details.equals("0") && row.status().end() == null
                    ? "COMPLETED"
                    : row.status().state();
            end(row, state, time, new ExitReason.Code(Integer.parseInt(details)));
        }
    }

    private static SlurmRow row(String id, String user, Matcher job, String node, SlurmStatus status) {
        return new SlurmRow(
                id,
                user,
                Integer.parseInt(job.group(1)),
                node,
                "",
                SlurmLookup.COMMENT + job.group(4),
                SlurmLookup.SWEEP + job.group(3),
                status,
                null);
    }

    private void end(SlurmRow row, String state, Instant time, @Nullable ExitReason exit) {
        SlurmStatus status = new SlurmStatus(
                state,
                row.status().name(),
                row.status().submitted(),
                row.status().start(),
                time,
                exit);
        rows.put(
                row.id(),
                new SlurmRow(
                        row.id(), row.user(), row.gpus(), row.nodes(), "", row.comment(), row.script(), status, null));
    }
}
