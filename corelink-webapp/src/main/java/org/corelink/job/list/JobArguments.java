package org.corelink.job.list;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.job.JobRecord;
import org.corelink.job.cluster.SweepName;
import org.corelink.shared.PrintableText;

/** Compares and searches the arguments of jobs. */
public final class JobArguments {
    private static final int MAX_LENGTH = 60;

    /** The characters that stay at both ends of a shared beginning. */
    private static final int CONTEXT = 12;

    private static final Pattern OPTION = Pattern.compile("--?[A-Za-z][^=]*+");

    private JobArguments() {}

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

    /** For each command line, the arguments that not all of them have, such as {@code --lr 3e-4}. */
    static List<String> differing(List<String> commands) {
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
        return shorten(all.stream()
                .map(own -> own.stream().filter(each -> !common.contains(each)).collect(Collectors.joining(" ")))
                .toList());
    }

    /** Cuts as much as leaves different texts different. If that isn't enough, it first leaves out most of the beginning that they share. */
    private static List<String> shorten(List<String> texts) {
        long distinct = texts.stream().distinct().count();
        List<String> cut = cut(texts, MAX_LENGTH);
        if (cut.stream().distinct().count() == distinct) {
            return cut;
        }
        String shared = texts.stream().reduce(SweepName::sharedStart).orElseThrow();
        int kept = shared.codePointCount(0, shared.length()) > 3 * CONTEXT
                ? shared.offsetByCodePoints(shared.length(), -CONTEXT)
                : 0;
        String start = kept == 0 ? "" : PrintableText.cut(shared, CONTEXT) + "…";
        List<String> rests =
                texts.stream().map(text -> start + text.substring(kept)).toList();
        for (int length = MAX_LENGTH; cut.stream().distinct().count() < distinct; length *= 2) {
            cut = cut(rests, length);
        }
        return cut;
    }

    private static List<String> cut(List<String> texts, int length) {
        return texts.stream()
                .map(text -> text.length() > length ? PrintableText.cut(text, length - 1) + "…" : text)
                .toList();
    }

    /** An option and its value count as one. The text of {@code sh -c} counts as its words. */
    private static List<String> arguments(String line) {
        List<String> arguments = new ArrayList<>();
        boolean takesValue = false;
        for (String word : line.replace("'", "").split(" ", -1)) {
            boolean isOption = OPTION.matcher(word).lookingAt();
            arguments.add(takesValue && !isOption ? arguments.removeLast() + " " + word : word);
            takesValue = isOption && !word.contains("=");
        }
        return arguments;
    }
}
