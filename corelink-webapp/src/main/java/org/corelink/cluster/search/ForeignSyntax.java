package org.corelink.cluster.search;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the syntax of Slurm, PromQL and GitHub, or explains what to type instead. */
final class ForeignSyntax {
    private static final String NAME = "[\\p{L}\\p{N}_][\\p{L}\\p{N}_.@,-]{0,99}+";
    private static final String KEY = "\\p{L}[\\p{L}._]{0,29}+";
    private static final String NUMBER = "[0-9]{1,9}(?:\\.[0-9]{1,3})?";
    private static final String END = "(?!\\S)";

    private static final List<Rule> RULES = List.of(
            // Slurm
            rule(
                    "(?:(?:--)?gres[=: ])?(?:gres/)?gpu:([a-z][\\w-]{0,29}|[0-9]{4}):([0-9]{1,2})" + END,
                    "model:$1 free>=$2"),
            rule("(?:--)?gres[=: ]gpu:([0-9]{1,2})" + END, "free>=$1"),
            rule("(?:(?:--)?gres[=: ])?gpu[:=]([a-z][\\w-]{0,29}|[0-9]{4})" + END, "model:$1"),
            rule("(?:--gpus(?:-per-node)?[= ]|-[Gn] |gres/gpu=)([0-9]{1,2})" + END, "free>=$1"),
            rule("--gpus(?:-per-node)?[= ]([a-z][\\w-]{0,29}):([0-9]{1,2})" + END, "model:$1 free>=$2"),
            rule("(?:--constraint[= ]|(?-i:-C) )(" + NAME + ")" + END, "model:$1"),
            rule("(?:--user[= ]|(?-i:-u) )(" + NAME + ")" + END, "user=$1"),
            rule("(?:--partition[= ]|(?-i:-p) )(" + NAME + ")" + END, "label:partition=$1"),
            rule("(?:--states?[= ]|(?-i:-t) )idle" + END, "free"),
            rule("(?:--states?[= ]|(?-i:-t) )(" + NAME + ")" + END, "is:$1"),
            rule("--me" + END + "|(?:(?:user|author|assignee|owner)[:=])?@me" + END, "mine"),
            new Rule(
                    "(?:--nodelist[= ]|(?-i:-w)"
                            + " |(?:node|nodelist|host)[:=])?(\\w[\\w.-]{0,62}+)\\[([0-9,-]{1,200}+)]([\\w.-]{0,63}+)"
                            + END,
                    (found, place) -> "node=" + HostList.expand(found.group(1), found.group(2), found.group(3), place)),
            rule("(?:--nodelist[= ]|(?-i:-w) )(" + NAME + ")" + END, "node=$1"),
            refusal("--[a-z][a-z-]{1,29}+(?![^\\s=])", "$0 isn't a search term. Try: 2 free h100 with 40 GB"),
            // PromQL
            new Rule(
                    "(\\w{0,63}+)\\{([^{}]{1,400}+)}( ?[<>=!]{1,2} ?" + NUMBER + ")?" + END,
                    (found, _) -> found.group(2).replaceAll("(?<=\"),", " ")
                            + (found.group(3) == null ? "" : " " + found.group(1) + found.group(3))),
            refusal(
                    "(\\w{1,63}+) ?[=!]~",
                    "Regular expressions aren't supported. To match part of a value, use $1:TEXT"),
            rule("instance(!?=|:)\"?([\\w.-]{1,63}+):[0-9]{2,5}\"?" + END, "instance$1$2"),
            // GitHub
            rule("(" + KEY + "):(" + NUMBER + ")\\.\\.(" + NUMBER + ")([a-z%]{0,3})" + END, "$1>=$2$4 $1<=$3$4"),
            rule("(" + KEY + ") between (" + NUMBER + ") and (" + NUMBER + ")([a-z%]{0,3})" + END, "$1>=$2$4 $1<=$3$4"),
            rule("(" + KEY + "):([<>]=?[0-9]\\S{0,19}+)" + END, "$1$2"),
            rule("(?:(?:user|author|assignee|owner):)?@(" + NAME + ")" + END, "user=$1"),
            rule("no:(?:users?|jobs?|process(?:es)?)" + END, "procs=0"),
            rule("has:(?:users?|process(?:es)?)" + END, "procs>0"),
            rule("no:labels?" + END, "label=n/a"),
            rule("has:labels?" + END, "label!=n/a"),
            rule("no[: ](alerts?|problems?|errors?|issues?|reservations?)" + END, "-$1"),
            refusal("sort:\\S", "To sort, click a column header, or use --sort in a terminal"),
            refusal(
                    "\\((?=[^() :<>=]{0,99}+[ :<>=][^()]{0,400}+\\))",
                    "Parentheses aren't supported. Use a list, such as type:h100,a100 free, or repeat the condition on"
                            + " both sides of \"or\""),
            refusal(
                    "gpus ?(?:[<>]=?|:) ?([0-9]{1,2})" + END,
                    "To find $1 free GPUs on one node, use free>=$1. To find a GPU by its index, use gpu=$1"));

    private ForeignSyntax() {}

    @FunctionalInterface
    private interface Translation {
        String of(MatchResult found, int place) throws QueryException;
    }

    private record Rule(Pattern pattern, Translation translation) {
        Rule(String pattern, Translation translation) {
            this(Pattern.compile(pattern, Pattern.CASE_INSENSITIVE), translation);
        }
    }

    private static Rule rule(String pattern, String conditions) {
        return new Rule(pattern, (found, _) -> fill(conditions, found));
    }

    private static Rule refusal(String pattern, String message) {
        return new Rule(pattern, (found, place) -> {
            throw new QueryException(place, fill(message, found));
        });
    }

    /** Replaces {@code $1} with the first group, and so on. */
    private static String fill(String template, MatchResult found) {
        return Pattern.compile("\\$([0-9])")
                .matcher(template)
                .replaceAll(group -> Matcher.quoteReplacement(found.group(Integer.parseInt(group.group(1)))));
    }

    /** The conditions, in the usual syntax, for the text that starts at this character. */
    static Optional<Phrase.Found> at(String text, int place) throws QueryException {
        for (Rule rule : RULES) {
            Matcher found = rule.pattern.matcher(text).region(place, text.length());
            if (found.lookingAt()) {
                return Optional.of(new Phrase.Found(rule.translation.of(found, place), found.end()));
            }
        }
        return Optional.empty();
    }
}
