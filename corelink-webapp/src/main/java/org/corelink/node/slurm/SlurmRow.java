package org.corelink.node.slurm;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * A job anywhere in Slurm's cluster, as {@code squeue} or {@code sacct} lists it.
 *
 * @param id as users know it: {@code 1240}, {@code 1234_5} or {@code 1234+1}
 * @param gpus how many it has asked for
 * @param nodes such as {@code ws[1-2]}; empty unless it has started
 * @param reason why it's waiting; empty if Slurm names none
 * @param script the path of its batch script; empty if unknown
 * @param timeLimit null if it has none, or that is unknown
 */
public record SlurmRow(
        String id,
        String user,
        int gpus,
        String nodes,
        String reason,
        String comment,
        String script,
        SlurmStatus status,
        @Nullable Duration timeLimit) {
    /** The name of a job that only keeps Slurm from giving an unusable GPU to others. Its comment says why. See {@code lib/slurm-gate}. */
    public static final String HOLDER = "corelink-hold";

    public static final Pattern ID = Pattern.compile("[1-9][0-9]{0,9}(?:[_+][0-9]{1,10})?");

    /** Both lists start with the fields of a {@link SlurmStatus}, the user, the nodes and the allocated resources. */
    static final List<String> SQUEUE_FIELDS = List.of(
            "JobArrayID",
            "State",
            "SubmitTime",
            "StartTime",
            "EndTime",
            "exit_code",
            "Name",
            "UserName",
            "NodeList",
            "tres-alloc",
            "Reason",
            "Comment",
            "tres-per-job",
            "tres-per-node",
            "NumNodes",
            "tres-per-task",
            "NumTasks",
            "tres-per-socket",
            "Command",
            "TimeLimit");

    static final List<String> SACCT_FIELDS =
            List.of("JobID", "State", "Submit", "Start", "End", "ExitCode", "JobName", "User", "NodeList", "AllocTRES");

    /** {@code gres:gpu:2}, {@code gres/gpu:a100=2}, {@code gres:shard} or {@code gpu:1}, depending on the version and the field. */
    private static final Pattern GPUS = Pattern.compile(
            "(?<![^,])(?:gres[:/])?(gpu|shard|mps)(?::(?![0-9]++(?:,|$))[^:=,]++)?(?:[:=]([0-9]{1,4}))?(?=,|$)");

    private static final Pattern LIMIT = Pattern.compile("(?:([0-9]{1,5})-)?(?:([0-9]{1,2}):)?([0-9]{1,2}):[0-9]{2}");
    private static final int MAX_TEXT = 200;

    /** Parses lines in which each field ends with the separator. Names and comments can have line breaks, but nobody can guess that. */
    static List<SlurmRow> parse(String output, String separator, List<String> names) {
        return Stream.of(output.split(Pattern.quote(separator), -1))
                .map(field -> PrintableText.clean(field, MAX_TEXT))
                .gather(Gatherers.windowFixed(names.size()))
                .filter(fields -> fields.size() == names.size()
                        && ID.matcher(fields.getFirst()).matches())
                .flatMap(fields ->
                        parse(name -> names.contains(name) ? fields.get(names.indexOf(name)) : "", fields).stream())
                .toList();
    }

    private static Optional<SlurmRow> parse(UnaryOperator<String> field, List<String> fields) {
        // sacct adds "by 1001" to CANCELLED.
        String line =
                fields.get(0) + "|" + fields.get(1).split(" ", 2)[0] + "|" + String.join("|", fields.subList(2, 7));
        int gpus = IntStream.of(
                        gpus(fields.get(9)),
                        gpus(field.apply("tres-per-job")),
                        gpus(field.apply("tres-per-node")) * count(field.apply("NumNodes")),
                        gpus(field.apply("tres-per-task")) * count(field.apply("NumTasks")),
                        gpus(field.apply("tres-per-socket")))
                .max()
                .orElseThrow();
        return SlurmStatus.parse(line, fields.getFirst())
                .map(status -> new SlurmRow(
                        fields.getFirst(),
                        fields.get(7),
                        gpus,
                        text(fields.get(8)),
                        text(field.apply("Reason")),
                        text(field.apply("Comment")),
                        text(field.apply("Command")),
                        status,
                        timeLimit(field.apply("TimeLimit"))));
    }

    /** Slurm has whole minutes. */
    private static @Nullable Duration timeLimit(String field) {
        Matcher limit = LIMIT.matcher(field);
        if (!limit.matches()) {
            return null;
        }
        IntToLongFunction part = group -> Long.parseLong(Objects.requireNonNullElse(limit.group(group), "0"));
        return Duration.ofDays(part.applyAsLong(1))
                .plusHours(part.applyAsLong(2))
                .plusMinutes(part.applyAsLong(3));
    }

    public boolean isHolder() {
        return status.name().equals(HOLDER);
    }

    private static String text(String field) {
        return Set.of("None", "(null)", "None assigned").contains(field) ? "" : field;
    }

    /** The lower end of a range such as {@code 2-4}. */
    private static int count(String field) {
        String first = field.split("-", 2)[0];
        return first.matches("[1-9][0-9]{0,4}") ? Integer.parseInt(first) : 1;
    }

    /** Shares count as one GPU. */
    private static int gpus(String resources) {
        return GPUS.matcher(resources)
                .results()
                .mapToInt(item ->
                        item.group(2) == null || !item.group(1).equals("gpu") ? 1 : Integer.parseInt(item.group(2)))
                .max()
                .orElse(0);
    }

    /** Whether the ID means this job, or the array or heterogeneous job that it's a part of. */
    public boolean isNamedBy(String other) {
        return id.equals(other) || id.startsWith(other + "_") || id.startsWith(other + "+");
    }
}
