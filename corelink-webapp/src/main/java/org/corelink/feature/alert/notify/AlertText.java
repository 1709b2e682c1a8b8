package org.corelink.feature.alert.notify;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.health.ProblemText;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.feature.alert.rule.Outages;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuReading;
import org.jspecify.annotations.Nullable;

/**
 * What a notification says about the alerts of one rule, node and phase: what happened, the likely cause, and what to do.
 *
 * @param node has the latest metrics; null if it is unknown, or for many nodes
 */
public record AlertText(List<Alert> alerts, @Nullable NodeView node, ZoneId zone) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("MMM d 'at' HH:mm z", Locale.ENGLISH);
    private static final int MAX_GPUS = 8;

    /** {@code "Dec 20 at 03:12 CET"}. */
    public static String time(Instant time, ZoneId zone) {
        return TIME.format(time.atZone(zone));
    }

    static String prefix(Phase phase) {
        return switch (phase) {
            case ACTIVE -> "";
            case OVER -> "Resolved: ";
            case PAST -> "Resolved during quiet hours: ";
        };
    }

    private Alert first() {
        return alerts.getFirst();
    }

    private boolean isActive() {
        return first().phase() == Phase.ACTIVE;
    }

    /** {@code "ws7: GPUs 2, 3 lost"}. */
    String headline() {
        List<Problem> problems =
                alerts.stream().map(Alert::problem).filter(Objects::nonNull).toList();
        Stream<String> texts = alerts.size() > 1 && problems.size() == alerts.size()
                ? merge(problems).stream().map(text -> isActive() ? text.summary() : text.resolved())
                : alerts.stream().map(Alert::text).distinct();
        String host = first().host();
        return prefix(first().phase()) + (host.isEmpty() ? "" : host + ": ") + texts.collect(Collectors.joining("; "));
    }

    /** One text for all GPUs with the same facts. */
    public static List<ProblemText> merge(List<Problem> problems) {
        return problems.stream()
                .map(problem -> problem.describe()
                        .forGpus(gpus(problems.stream()
                                .filter(other -> other.kind() == problem.kind()
                                        && other.detail().equals(problem.detail())
                                        && other.errors().equals(problem.errors())))))
                .filter(text -> text.gpus().isEmpty()
                        || text.gpus().getFirst().equals(text.problem().gpu()))
                .toList();
    }

    public static List<Integer> gpus(Stream<Problem> problems) {
        return problems.map(Problem::gpu)
                .filter(Objects::nonNull)
                .distinct()
                .sorted()
                .toList();
    }

    /** The lines below the headline. */
    List<String> details() {
        return Stream.concat(advice().stream(), Stream.of(when(), isActive() ? metrics() : ""))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** The likely cause and what to do, a line each. A command has a line of its own, so that it is easy to copy. */
    List<String> advice() {
        if (isActive() && first().subject().equals(Outages.MANY)) {
            return List.of(
                    "Likely cause: a network or power failure that affects all of them.",
                    "Next step: Check the switch and the power feed that these nodes share.");
        }
        return worst().stream()
                .flatMap(text -> isActive()
                        ? Stream.of(
                                lastMinute().orElse(text).cause(),
                                "Next step: " + text.nextStep()
                                        + (text.command().isEmpty() ? "." : ":"),
                                text.command())
                        : Stream.of(
                                text.resolvedCause(),
                                text.followUp().isEmpty() ? "" : "Follow-up: " + text.followUp() + "."))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** The worst problem, for all GPUs that need the same next step. */
    private Optional<ProblemText> worst() {
        List<Problem> problems = alerts.stream().flatMap(this::problems).toList();
        return problems.stream()
                .min(Comparator.comparing(Problem::kind)
                        .thenComparingInt(problem -> problem.step().rank()))
                .map(worst -> worst.describe()
                        .forGpus(gpus(problems.stream()
                                .filter(problem -> problem.step().equals(worst.step())))));
    }

    /** An alert that was stored has only its text, but the node may still have the problem. */
    private Stream<Problem> problems(Alert alert) {
        if (alert.problem() != null || !isActive() || node == null) {
            return Stream.ofNullable(alert.problem());
        }
        return node.log()
                .current()
                .filter(problem -> BuiltInRules.has(problem.key())
                        && AlertSubject.of(node, problem).equals(alert.subject()));
    }

    private boolean isOutage() {
        return first().subject().rule().equals(BuiltInRules.DOWN);
    }

    /** What an offline node was doing last. */
    private Optional<ProblemText> lastMinute() {
        return Stream.ofNullable(node)
                .flatMap(known -> known.log().current())
                .filter(problem -> isOutage() && problem.kind() == ProblemKind.LAST_MINUTE)
                .map(Problem::describe)
                .findFirst();
    }

    private String when() {
        Instant since =
                alerts.stream().map(Alert::since).min(Comparator.naturalOrder()).orElseThrow();
        String verb = first().phase() == Phase.OVER ? "Resolved " : first().pause() == null ? "Started " : "Occurred ";
        return verb + time(since, zone) + ".";
    }

    /** The metrics of the affected GPUs, or of all GPUs of an offline node. */
    private String metrics() {
        String values = Stream.ofNullable(node)
                .flatMap(known -> known.state().gpus().stream())
                .filter(gpu -> isOutage()
                        || alerts.stream()
                                .anyMatch(
                                        alert -> Objects.equals(alert.subject().gpu(), gpu.index())))
                .limit(MAX_GPUS)
                .flatMap(AlertText::metrics)
                .collect(Collectors.joining("; "));
        return values.isEmpty() ? "" : "Latest metrics: " + values;
    }

    private static Stream<String> metrics(Gpu gpu) {
        GpuReading reading = gpu.reading();
        String values = Stream.of(
                        withUnit(reading.utilizationPercent(), "%"),
                        withUnit(reading.temperatureCelsius(), " °C"),
                        withUnit(reading.powerWatts(), " W"))
                .filter(value -> !value.isEmpty())
                .collect(Collectors.joining(", "));
        return values.isEmpty() ? Stream.empty() : Stream.of("GPU " + gpu.index() + " at " + values);
    }

    private static String withUnit(@Nullable Integer value, String unit) {
        return value == null ? "" : value + unit;
    }
}
