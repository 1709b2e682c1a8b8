package org.corelink.job.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobSettings;

/** The columns of a sweep's page, their order, and the values with which every job has failed. */
public final class SweepTable {
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(?:[0-9]++\\.?[0-9]*+|\\.[0-9]++)(?:[eE][-+]?[0-9]++)?");

    /** Numbers by their value, and then other texts. */
    private static final Comparator<String> BY_VALUE = Comparator.comparingDouble((String text) ->
                    NUMBER.matcher(text).matches() ? Double.parseDouble(text) : Double.POSITIVE_INFINITY)
            .thenComparing(Comparator.naturalOrder());

    private static final int MAX_FINDINGS = 4;
    private static final int MAX_CAUSES = 3;

    /** A longer value gets a column that wraps. */
    private static final int MAX_SHORT_VALUE = 16;

    private final SweepRow sweep;
    private final JobSettings settings;
    private final SweepParameters parameters;

    /** {@code key} is for {@link JobOrder}. */
    public record Column(int index, String name, String key, boolean isLong) {}

    /** {@code setting} is such as {@code batch=512}. {@code cause} names the most frequent ones with their counts if the jobs have several. */
    public record Finding(String setting, int count, String cause) {}

    SweepTable(SweepRow sweep, JobSettings settings) {
        this.sweep = sweep;
        this.settings = settings;
        parameters = SweepParameters.of(sweep.attempts(), settings);
    }

    /** {@code "batch, seed"}. */
    String names() {
        return String.join(", ", parameters.names());
    }

    /** Without parameters, there is one for the arguments that differ, unless those are unknown too. */
    List<Column> columns(String otherTitle) {
        List<List<String>> all = sweep.attempts().stream().map(this::values).toList();
        if (parameters.names().isEmpty()
                && all.stream().allMatch(values -> values.getFirst().isEmpty())) {
            return List.of();
        }
        List<String> names = parameters.names().isEmpty() ? List.of(otherTitle) : parameters.names();
        return IntStream.range(0, names.size())
                .mapToObj(index -> new Column(
                        index,
                        names.get(index),
                        JobOrder.PARAMETER + index,
                        all.stream().anyMatch(values -> values.get(index).length() > MAX_SHORT_VALUE)))
                .toList();
    }

    /** One for each column. */
    List<String> values(JobEntry job) {
        String base = settings.of(job).base();
        return parameters.names().isEmpty() ? List.of(base) : parameters.values(base);
    }

    /** Equal values keep the grid's order. */
    List<JobEntry> sort(List<JobEntry> jobs, int column, boolean isDescending) {
        if (column >= Math.max(1, parameters.names().size())) {
            return jobs;
        }
        Map<String, String> values = new HashMap<>();
        jobs.forEach(job -> values.put(job.id(), values(job).get(column)));
        return jobs.stream()
                .sorted(Comparator.comparing(
                        job -> values.getOrDefault(job.id(), ""), isDescending ? BY_VALUE.reversed() : BY_VALUE))
                .toList();
    }

    /**
     * The values with which several jobs have failed, and none has succeeded. A rerun with changes says nothing about its values. If nothing has
     * succeeded, the cause is likely another one. A value is left out if another one explains its failures, or if reruns have made up for them all. Unknown settings could hide a success.
     */
    List<Finding> findings() {
        Map<String, List<JobEntry>> bySetting = new LinkedHashMap<>();
        List<JobEntry> results = sweep.attempts().stream()
                .filter(job -> JobTab.of(job) == JobTab.FAILED || JobTab.of(job) == JobTab.SUCCEEDED)
                .filter(job -> settings.of(job).changes().isEmpty()
                        && !settings.of(job).base().isEmpty())
                .toList();
        if (JobTab.SUCCEEDED.count(results) == 0 || sweep.attempts().stream().anyMatch(settings::isMissing)) {
            return List.of();
        }
        for (JobEntry job : results) {
            settingsOf(job)
                    .forEach(setting -> bySetting
                            .computeIfAbsent(setting, _ -> new ArrayList<>())
                            .add(job));
        }
        bySetting
                .keySet()
                .retainAll(sweep.jobs().stream()
                        .filter(job -> JobTab.of(job) != JobTab.SUCCEEDED)
                        .flatMap(this::settingsOf)
                        .collect(Collectors.toSet()));
        Set<String> explained = new HashSet<>();
        return bySetting.entrySet().stream()
                .filter(each -> each.getValue().size() > 1 && JobTab.SUCCEEDED.count(each.getValue()) == 0)
                .sorted(Comparator.comparingInt(each -> -each.getValue().size()))
                .flatMap(each -> describe(each.getKey(), each.getValue(), explained).stream())
                .limit(MAX_FINDINGS)
                .toList();
    }

    private Stream<String> settingsOf(JobEntry job) {
        List<String> values = values(job);
        return IntStream.range(0, parameters.names().size())
                .mapToObj(index -> parameters.names().get(index) + "=" + values.get(index));
    }

    /** Adds the jobs to those that are explained. */
    private static Optional<Finding> describe(String setting, List<JobEntry> jobs, Set<String> explained) {
        if (!explained.addAll(jobs.stream().map(JobEntry::id).toList())) {
            return Optional.empty();
        }
        List<SweepRow.Cause> causes =
                SweepRow.countCauses(jobs.stream().map(job -> Objects.requireNonNull(job.status())));
        String several = causes.stream()
                .limit(MAX_CAUSES)
                .map(cause -> cause.count() + " " + cause.text())
                .collect(Collectors.joining(", "));
        return Optional.of(new Finding(
                setting, jobs.size(), causes.size() == 1 ? causes.getFirst().text() : several));
    }
}
