package org.corelink.cluster.health;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.Detail;
import org.corelink.node.Detail.Outage;
import org.jspecify.annotations.Nullable;

/**
 * A problem in words: what happened, the likely cause, and what to do. Start with {@link Problem#describe}.
 *
 * @param gpus the GPUs that the text names
 * @param node the name that the text gives the node
 * @param zone the reader's; null for ISO 8601 times in UTC
 * @param now for leaving out today's date; null to always show the date
 */
public record ProblemText(
        Problem problem,
        List<Integer> gpus,
        String node,
        @Nullable ZoneId zone,
        @Nullable Instant now) {
    private static final DateTimeFormatter ISO =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("MMM d", Locale.ENGLISH);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);

    public ProblemText {
        gpus = List.copyOf(gpus);
    }

    /** The text for several GPUs with this problem. Without any, it says just "GPU", for places that already show the number. */
    public ProblemText forGpus(List<Integer> all) {
        return new ProblemText(problem, all, node, zone, now);
    }

    /** The text for many nodes with this problem. */
    public ProblemText forEachNode() {
        return new ProblemText(problem, List.of(), Messages.get("node.each"), zone, now);
    }

    /** The text with times such as "Dec 25 at 22:40", or "at 22:40" for today. */
    public ProblemText in(ZoneId reader, Instant today) {
        return new ProblemText(problem, gpus, node, reader, today);
    }

    /** The shortest name, for narrow columns: {@code "GPU 3 lost"}, {@code "Job stalled"}. */
    public String title() {
        String key = problem.kind() + ".gpuTitle";
        return Messages.has(key)
                ? Messages.format(key, subject())
                : problem.kind().title();
    }

    /** What happened, without a final period: {@code "GPU 3 lost (XID 79)"}. */
    public String summary() {
        return headline(List.of("summary"));
    }

    /** The same once it's over: {@code "GPU 3 was lost (XID 79)"}. */
    public String resolved() {
        return headline(List.of("resolved", "summary"));
    }

    private String headline(List<String> parts) {
        if (problem.detail() instanceof Detail.Text(String text)) {
            return text;
        }
        String summary = format(parts).orElseGet(this::title);
        if (problem.detail() instanceof Outage outage && outage.comeback() != null) {
            String when = when(outage.comeback().time(), problem.since());
            return Messages.format("outage.back", Map.of("summary", summary, "when", when));
        }
        return problem.errors().isEmpty()
                ? summary
                : Messages.format("errors.summary", Map.of("summary", summary, "errors", errors(true)));
    }

    /** The evidence and the likely cause, in whole sentences. Empty for stored text whose facts are unknown. */
    public String cause() {
        return explanation(List.of("cause"));
    }

    /** The evidence and the likely cause once it's over. Can be empty. */
    public String resolvedCause() {
        return explanation(List.of("pastCause"));
    }

    private String explanation(List<String> parts) {
        if (problem.detail() instanceof Detail.Text) {
            return "";
        }
        List<String> sentences = new ArrayList<>();
        if (!problem.errors().isEmpty()) {
            sentences.add(Messages.format("errors.cause", Map.of("errors", errors(false))));
        }
        sentences.add(DetailText.message(problem.detail()));
        sentences.add(format(problem.isPast() ? List.of("cause") : parts).orElse(""));
        if (problem.detail() instanceof Outage outage) {
            sentences.addAll(DetailText.observations(outage));
        }
        return sentences.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining(" "));
    }

    /** What to do, without a final period and without mentioning the command. */
    public String action() {
        return Messages.format("step." + problem.hostStep().name(), subject());
    }

    /** What to do, without a final period. If there is a {@link #command}, it follows after a colon. */
    public String nextStep() {
        NextStep step = problem.hostStep();
        if (step.command().isEmpty()) {
            return action();
        }
        String name = step.command().equals(HostSteps.KEEP_LOGS) ? "keepLogs" : step.name();
        return action() + ". " + Messages.format("step." + name + ".command", subject());
    }

    /** The command for the next step, to paste into a shell on the node; empty if there is none. */
    public String command() {
        return problem.command(gpus);
    }

    /** What to do once it's over, without a final period; empty for nothing. */
    public String followUp() {
        if (problem.kind() == ProblemKind.LAST_MINUTE) {
            return Messages.format(
                    "step." + NextStep.after(problem.detail(), true).name(), subject());
        }
        String key = problem.kind() + ".followUp";
        return problem.kind().isReboot() ? action() : Messages.has(key) ? Messages.format(key, subject()) : "";
    }

    private String errors(boolean isShort) {
        return problem.errors().stream()
                .map(error -> DetailText.error(error, isShort))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** The first of these parts that the kind has, in the variant for its details. A damaged file can have details that fit none. */
    private Optional<String> format(List<String> parts) {
        String variant = problem.kind() == ProblemKind.DOWN && problem.step().equals(NextStep.REVIEW_SERVER)
                ? "stopped"
                : DetailText.variant(problem.detail());
        Map<String, Object> values = subject();
        values.putAll(DetailText.values(problem.detail(), node, gpus));
        if (problem.detail() instanceof Outage) {
            values.put("when", when(problem.since(), now));
        }
        return parts.stream()
                .map(part -> problem.kind() + "." + part)
                .flatMap(part -> Stream.of(part + "." + variant, part))
                .filter(key -> Messages.fits(key, values))
                .findFirst()
                .map(key -> Messages.format(key, values));
    }

    private Map<String, Object> subject() {
        return new HashMap<>(
                Map.of("node", node, "gpu", DetailText.gpus(gpus), Messages.GPU_COUNT, Math.max(1, gpus.size())));
    }

    /** A time after a space, without its date if that is the date of {@code known}. Empty if the time is unknown. */
    private String when(@Nullable Instant time, @Nullable Instant known) {
        if (time == null) {
            return "";
        }
        if (zone == null) {
            return " " + Messages.format("time.today", Map.of("time", ISO.format(time)));
        }
        ZonedDateTime local = time.atZone(zone);
        boolean isSameDay =
                known != null && local.toLocalDate().equals(known.atZone(zone).toLocalDate());
        return " "
                + Messages.format(
                        isSameDay ? "time.today" : "time.date",
                        Map.of("date", DATE.format(local), "time", TIME.format(local)));
    }
}
