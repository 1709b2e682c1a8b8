package org.corelink.node.slurm;

import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Parses the output of {@code scontrol --details show}. Job names, comments and paths are free text, so fields are only matched where Slurm
 * prints them: at the start of a line.
 */
final class ScontrolOutput {
    private static final Pattern JOB_START = Pattern.compile("(?md)^(?=JobId=)");
    private static final Pattern ARRAY = Pattern.compile("JobId=\\d++ ArrayJobId=(\\d{1,10}) ArrayTaskId=(\\d{1,10}) ");
    private static final Pattern HETEROGENEOUS =
            Pattern.compile("JobId=\\d++ HetJobId=(\\d{1,10}) HetJobOffset=(\\d{1,10}) ");
    private static final Pattern USER = Pattern.compile("(?md)^ {3}UserId=([^(\\n]++)\\(");
    private static final Pattern STATE = Pattern.compile("(?md)^ {3}JobState=(\\w++)");
    private static final Pattern TIMES = Pattern.compile("(?md)^ {3}StartTime=(\\S++) EndTime=(\\S++)");
    private static final Pattern NODES =
            Pattern.compile("(?md)^ {5}Nodes=(\\S++) CPU_IDs=\\S*+ Mem=\\S++ GRES=(\\S*+)");
    private static final Pattern NODE_STATE = Pattern.compile("(?md)^ {3}State=(\\S++)");
    private static final Pattern NODE_REASON = Pattern.compile("(?md)^ {3}Reason=([^\\[\\n]*+)");
    private static final Pattern CLOSED = Pattern.compile("(?<![a-z_])(?:down|drain|fail|inval|maint|reboot)");
    private static final Pattern USED = Pattern.compile("(?md)^ {3}GresUsed=(\\S*+)");

    /** An item of a GRES list that stands for GPUs: {@code gpu:a100:2(IDX:0-1)}, {@code shard:3(2/2,1/2)}, {@code gpu:(null):0}. */
    private static final Pattern GPU_ITEM =
            Pattern.compile("(?<![^,])(?:gpu|shard|mps)(?=[:(,]|$)((?::(?:\\(null\\)|[^:,(]++))*+)(?:\\(([^)]*+)\\))?");

    private static final Pattern COUNT = Pattern.compile(":(\\d{1,9})([KM]?)$");
    private static final Pattern SHARE = Pattern.compile("(\\d{1,9})/\\d++");

    /** Jobs in these states hold nothing. */
    private static final Set<String> INACTIVE = Set.of(
            "BOOT_FAIL",
            "CANCELLED",
            "COMPLETED",
            "COMPLETING",
            "DEADLINE",
            "FAILED",
            "NODE_FAIL",
            "OUT_OF_MEMORY",
            "PENDING",
            "PREEMPTED",
            "REQUEUED",
            "REQUEUE_HOLD",
            "SPECIAL_EXIT",
            "TIMEOUT");

    private static final int MAX_USER_LENGTH = 64;

    private ScontrolOutput() {}

    /** The GPUs, shards and MPS shares in use. */
    record NodeUsage(String text, long units, Closure closure) {}

    static NodeUsage node(String output) throws IOException {
        if (!output.startsWith("NodeName=")) {
            throw new IOException("unexpected output from scontrol show node");
        }
        // The line is missing if the cluster has no GRES.
        return usage(
                first(USED, output).orElse(""),
                first(NODE_STATE, output).orElse(""),
                first(NODE_REASON, output).orElse(""));
    }

    /** From sinfo's fields GresUsed, StateLong and Reason. */
    static NodeUsage nodeLine(String line) {
        String[] fields = (line + "\t\t").split(" ++|\t", 3);
        return usage(fields[0], fields[1], fields[2].strip());
    }

    private static NodeUsage usage(String used, String state, String reason) {
        String closure = closure(state.toLowerCase(Locale.ROOT));
        long units = units(gpuItems(used));
        if (closure.isEmpty()) {
            return new NodeUsage(used, units, Closure.NONE);
        }
        return new NodeUsage(used, units, new Closure(closure, reason.equals("none") ? "" : reason));
    }

    /** The state can be {@code draining}, {@code down*} or {@code idle+drain}. POWERED_DOWN is only about saving energy. */
    private static String closure(String state) {
        return switch (CLOSED.matcher(state)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse("")) {
            case "" -> state.endsWith("*") || state.contains("not_responding") ? Closure.SILENT : "";
            case "down" -> "down";
            case "maint" -> Closure.PLANNED;
            default -> "drained";
        };
    }

    /**
     * A job's allocation on a node, from {@code show job}; empty if it isn't running. The output can also have the other tasks of an array,
     * or the other components of a heterogeneous job.
     */
    static Optional<SlurmJob> job(String output, String id, String node) throws IOException {
        String text = Arrays.stream(JOB_START.split(output, -1))
                .filter(record -> record.startsWith("JobId=" + id + " "))
                .findFirst()
                .orElse("");
        String state =
                first(STATE, text).orElseThrow(() -> new IOException("unexpected output from scontrol show job " + id));
        if (INACTIVE.contains(state)) {
            return Optional.empty();
        }
        List<String> gres = NODES.matcher(text)
                .results()
                .filter(line -> GresConf.expand(line.group(1)).contains(node))
                .map(line -> line.group(2))
                .toList();
        List<MatchResult> items = gpuItems(gres.size() == 1 ? gres.getFirst() : "");
        String user = PrintableText.clean(first(USER, text).orElse(""), MAX_USER_LENGTH);
        // The clock of a suspended job is stopped.
        Matcher times = TIMES.matcher(text);
        Instant end = !state.equals("SUSPENDED") && times.find() ? SlurmJob.end(times.group(1), times.group(2)) : null;
        Set<Integer> gpus = gres.size() == 1 && !user.isEmpty() ? gpus(items) : null;
        boolean isHolder = text.startsWith("JobId=" + id + " JobName=" + SlurmRow.HOLDER + "\n");
        return Optional.of(new SlurmJob(name(text, id), user, gpus, units(items), end, node, isHolder));
    }

    private static String name(String text, String id) {
        Matcher task = ARRAY.matcher(text);
        Matcher component = HETEROGENEOUS.matcher(text);
        if (task.lookingAt()) {
            return task.group(1) + "_" + task.group(2);
        }
        return component.lookingAt() ? component.group(1) + "+" + component.group(2) : id;
    }

    private static List<MatchResult> gpuItems(String gres) {
        return GPU_ITEM.matcher(gres).results().filter(item -> units(item) > 0).toList();
    }

    private static long units(List<MatchResult> items) {
        return items.stream().mapToLong(ScontrolOutput::units).sum();
    }

    /** An item without a count is at least one. */
    private static long units(MatchResult item) {
        Matcher count = COUNT.matcher(item.group(1));
        if (!count.find()) {
            return 1;
        }
        return Long.parseLong(count.group(1))
                << switch (count.group(2)) {
                    case "K" -> 10;
                    case "M" -> 20;
                    default -> 0;
                };
    }

    private static @Nullable Set<Integer> gpus(List<MatchResult> items) {
        Set<Integer> all = new TreeSet<>();
        for (MatchResult item : items) {
            String details = item.group(2) == null ? "" : item.group(2);
            Set<Integer> numbers = details.startsWith("IDX:")
                    ? SlurmJob.numbers(details.substring("IDX:".length())).orElse(Set.of())
                    : sharedGpus(details);
            if (numbers.isEmpty()) {
                return null;
            }
            all.addAll(numbers);
        }
        return all;
    }

    /** Newer versions list the used and total shares of each GPU: {@code 0/2,1/2}. */
    private static Set<Integer> sharedGpus(String details) {
        List<Matcher> shares =
                Arrays.stream(details.split(",", -1)).map(SHARE::matcher).toList();
        return shares.stream().allMatch(Matcher::matches)
                ? Set.copyOf(IntStream.range(0, shares.size())
                        .filter(gpu -> Integer.parseInt(shares.get(gpu).group(1)) > 0)
                        .boxed()
                        .toList())
                : Set.of();
    }

    private static Optional<String> first(Pattern field, String text) {
        return field.matcher(text).results().map(match -> match.group(1)).findFirst();
    }
}
