package org.corelink.job.run;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.job.JobRecord;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.SweepIndex;
import org.corelink.job.local.JobName;
import org.corelink.job.local.RunRequest;
import org.corelink.shared.Impure;

/**
 * Gives one ID to the jobs that a user submits with the same script and directory, each within 30 seconds of the one before. Thread-safe.
 *
 * <p>The submitter's node decides, and the job takes the ID to its own node. The ID says nothing about the directory. Reruns are submitted on
 * the nodes of their originals, so their ID is derived from the original sweep's, which gives the same one everywhere.
 */
@Impure
public final class SweepIds {
    private static final Duration GAP = Duration.ofSeconds(30);

    private final Map<List<String>, LastSubmission> open = new HashMap<>();
    private final BiFunction<Instant, Predicate<JobPart>, List<JobPart>> records;

    private record LastSubmission(String id, Instant time) {}

    /** {@code records} finds the cluster's matching jobs that are unfinished, or have ended since a time. */
    public SweepIds(BiFunction<Instant, Predicate<JobPart>, List<JobPart>> records) {
        this.records = records;
    }

    QueueProtocol.Request request() {
        return QueueProtocol.Request.of(
                "sweep",
                RunQuestion.FIELDS + " rerun-of",
                (message, client, connection) -> connection.send(
                        "sweep " + of(message, RunQuestion.of(message).toRequest(client, null)) + "\nok"));
    }

    String of(QueueMessage message, RunRequest job) {
        return message.has("sweep")
                ? message.text("sweep")
                : of(
                        job.user(),
                        job.command().directory(),
                        message.arguments(),
                        message.text("rerun-of"),
                        Instant.now());
    }

    /** {@code rerunOf} is the short ID of the original; empty for none. */
    synchronized String of(String user, String directory, List<String> command, String rerunOf, Instant now) {
        open.values().removeIf(last -> !isRecent(last.time, now));
        String original = rerunOf.isEmpty()
                ? ""
                : find(user, Instant.MIN, part -> part.hasId(rerunOf)).orElse("");
        String script = script(command);
        List<String> key = original.isEmpty()
                ? List.of(user, directory, script, Boolean.toString(rerunOf.isEmpty()))
                : List.of(user, original);
        String id = Optional.ofNullable(open.get(key))
                .map(LastSubmission::id)
                .or(() -> rerunOf.isEmpty()
                        // The server may have restarted during the loop.
                        ? find(user, now.minus(GAP), part -> isContinuedBy(part.record(), directory, script, now))
                        : Optional.empty())
                .orElseGet(() ->
                        original.isEmpty() ? SweepIndex.shorten(UUID.randomUUID()) : ofRerun(user, original, now));
        open.put(key, new LastSubmission(id, now));
        return id;
    }

    /** The first derived ID that no earlier call of {@code rerun} has used. */
    private String ofRerun(String user, String original, Instant now) {
        return IntStream.iterate(0, round -> round + 1)
                .mapToObj(round -> SweepIndex.rerunId(original, round))
                .filter(id -> records
                        .apply(
                                Instant.MIN,
                                part -> part.record().labels().sweep().equals(id)
                                        && part.record().labels().user().equals(user))
                        .stream()
                        .map(part -> part.record().submitted())
                        .max(Comparator.naturalOrder())
                        .stream()
                        .allMatch(last -> isRecent(last, now)))
                .findFirst()
                .orElseThrow();
    }

    private Optional<String> find(String user, Instant since, Predicate<JobPart> filter) {
        return records
                .apply(
                        since,
                        part -> !part.record().labels().sweep().isEmpty()
                                && part.record().labels().user().equals(user)
                                && filter.test(part))
                .stream()
                .findFirst()
                .map(part -> part.record().labels().sweep());
    }

    private static boolean isContinuedBy(JobRecord job, String directory, String script, Instant now) {
        JobRecord.JobCommand command = job.command();
        return command != null
                && !isOfGrid(job.labels().sweep())
                && isRecent(job.submitted(), now)
                && Objects.requireNonNull(job.labels().stored()).rerunOf().isEmpty()
                && command.directory().equals(directory)
                && script(command.words()).equals(script);
    }

    /** Whether {@code lib/run-sweep} has chosen this ID. */
    static boolean isOfGrid(String sweep) {
        return sweep.startsWith("p");
    }

    /** As typed, because two projects can both have a {@code train.py}. */
    private static String script(List<String> command) {
        String name = command.isEmpty() ? "" : JobName.of(command);
        return command.stream()
                .flatMap(word -> Stream.of(word.split("[\\s;'\"]", -1)))
                .filter(word -> word.equals(name) || word.endsWith("/" + name))
                .findFirst()
                .orElse(name);
    }

    private static boolean isRecent(Instant time, Instant now) {
        return Duration.between(time, now).abs().compareTo(GAP) <= 0;
    }
}
