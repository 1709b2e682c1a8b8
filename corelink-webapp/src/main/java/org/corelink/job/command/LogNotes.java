package org.corelink.job.command;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.job.JobRecord;
import org.corelink.job.cluster.JobNotes;
import org.corelink.job.cluster.JobPart;
import org.corelink.shared.PrintableText;

/** Where in its log each of the caller's jobs began, as {@code lib/job-note} has noted on every node that shares the home directory. */
final class LogNotes {
    private static final Pattern LINE =
            Pattern.compile("log\t([0-9]{1,11})\t([^\t]++)\t([0-9]{1,18})\t(home)?\t(/[^\t]*+)");

    private final List<Start> starts = new ArrayList<>();
    private final Map<String, Start> byId = new HashMap<>();
    private final String user;

    /**
     * @param offset the size of the log before the job wrote to it
     * @param isInHome whether each node that has the note also has the log
     */
    record Start(Instant time, String id, long offset, boolean isInHome, String log) {}

    /** Skips other lines. */
    LogNotes(String text, String user) {
        this.user = user;
        text.lines().map(LINE::matcher).filter(Matcher::matches).forEach(line -> {
            Instant time = Instant.ofEpochSecond(Long.parseLong(line.group(1)));
            Start start =
                    new Start(time, line.group(2), Long.parseLong(line.group(3)), line.group(4) != null, line.group(5));
            starts.add(start);
            byId.merge(start.id, start, BinaryOperator.maxBy(Comparator.comparing(Start::time)));
        });
    }

    List<Start> all() {
        return starts;
    }

    Optional<Start> find(JobPart job) {
        JobRecord record = job.record();
        return Optional.ofNullable(byId.get(job.shortId()))
                .filter(_ -> record.start() != null && record.labels().user().equals(user))
                .filter(start ->
                        Duration.between(start.time, record.begin()).abs().compareTo(JobNotes.MAX_OFFSET) < 0);
    }

    /** The log of another node's job, if this node has it too. */
    Optional<String> findShared(JobPart job) {
        return find(job)
                .filter(Start::isInHome)
                .map(Start::log)
                .filter(log -> PrintableText.isPrintable(log, JobRecord.JobCommand.MAX_PATH_LENGTH));
    }
}
