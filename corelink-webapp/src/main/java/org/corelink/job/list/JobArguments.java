package org.corelink.job.list;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.cluster.JobPart;
import org.corelink.shared.PrintableText;

/** Tells jobs with the same name apart by the arguments that differ. A job of {@code --param} has its settings instead. */
public final class JobArguments {
    private static final int MAX_LENGTH = 60;
    private static final Pattern OPTION = Pattern.compile("--?[A-Za-z][^=]*+");

    private JobArguments() {}

    /**
     * Texts such as {@code --lr 3e-4}, by the IDs of their rows. A job is compared with the others of its sweep, or else with those of its directory.
     *
     * @param entries those before any search, so that a job keeps its text when it's the only match
     * @param maySee whether the reader may see a job's command line
     */
    public static Map<String, String> of(List<JobEntry> entries, Predicate<JobRecord> maySee) {
        List<JobPart> visible = entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.status()))
                .map(status -> status.job().parts().getFirst())
                .filter(part -> part.record().command() != null
                        && isComparable(part.record().labels())
                        && maySee.test(part.record()))
                .toList();
        Map<String, String> texts = new HashMap<>();
        visible.stream()
                .filter(part -> !command(part).settings().isEmpty())
                .forEach(part -> texts.put(part.id(), command(part).settings()));
        compare(visible, job -> job.labels().sweep(), texts);
        compare(visible, _ -> "", texts);
        texts.values().removeIf(String::isEmpty);
        return texts;
    }

    /** Of the jobs that were started by hand, only scripts have arguments that their users chose. A notebook's kernel doesn't. */
    private static boolean isComparable(JobLabels labels) {
        return labels.starter().isRun() || labels.name().endsWith(".py");
    }

    /** Whether the command of a job of {@code run} has these whole words. {@code lr=3e-4} also finds {@code --lr 3e-4}. */
    public static boolean has(JobRecord job, String text) {
        return job.command() != null
                && job.labels().starter().isRun()
                && plainWords(job.command().line() + " " + job.command().settings())
                        .contains(plainWords(text));
    }

    private static String plainWords(String text) {
        return (" " + text + " ").replaceAll("[ ='\"]++(?:--?(?=[A-Za-z]))?", " ");
    }

    private static void compare(List<JobPart> jobs, Function<JobRecord, String> key, Map<String, String> texts) {
        for (List<JobPart> group : jobs.stream()
                .filter(part -> !texts.containsKey(part.id()))
                .collect(Collectors.groupingBy(part -> List.of(
                        part.record().labels().user(),
                        part.record().labels().name(),
                        // A sweep has one directory, which its nodes may name differently.
                        key.apply(part.record()).isEmpty() ? command(part).directory() : "",
                        key.apply(part.record()))))
                .values()) {
            if (group.size() > 1) {
                Iterator<String> differing = differing(
                                group.stream().map(JobArguments::command).toList())
                        .iterator();
                group.forEach(part -> texts.put(part.id(), differing.next()));
            }
        }
    }

    private static JobRecord.JobCommand command(JobPart part) {
        return Objects.requireNonNull(part.record().command());
    }

    static List<String> differing(List<JobRecord.JobCommand> commands) {
        List<List<String>> all = commands.stream().map(JobArguments::arguments).toList();
        List<String> first = all.getFirst();
        Set<String> common = new HashSet<>(first);
        all.forEach(common::retainAll);
        // In "train.py 1 2" and "train.py 2 1", only the order differs.
        if (all.stream().allMatch(own -> own.size() == first.size())) {
            all.forEach(own -> IntStream.range(0, own.size())
                    .filter(place -> !own.get(place).equals(first.get(place)))
                    .forEach(place -> common.remove(own.get(place))));
        }
        return all.stream()
                .map(own -> own.stream().filter(each -> !common.contains(each)).collect(Collectors.joining(" ")))
                .map(text -> text.length() > MAX_LENGTH ? PrintableText.cut(text, MAX_LENGTH - 1) + "…" : text)
                .toList();
    }

    /** An option and its value count as one. The text of {@code sh -c} counts as its words. */
    private static List<String> arguments(JobRecord.JobCommand command) {
        List<String> arguments = new ArrayList<>();
        boolean takesValue = false;
        for (String word : command.line().replace("'", "").split(" ", -1)) {
            boolean isOption = OPTION.matcher(word).lookingAt();
            arguments.add(takesValue && !isOption ? arguments.removeLast() + " " + word : word);
            takesValue = isOption && !word.contains("=");
        }
        return arguments;
    }
}
