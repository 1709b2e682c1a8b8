package org.corelink.cluster.search;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.corelink.cluster.ClusterView;
import org.jspecify.annotations.Nullable;

/** A search for jobs. It has the grammar of a {@link Query}. Invalid text gives an {@link IllegalArgumentException} with a message for people. */
public final class JobQuery {
    private static final Pattern KEY_BEFORE_ID = Pattern.compile("(?i)[-!]?(?:sweep|args)!?[:=]");
    private static final Pattern FAILED = Pattern.compile("(?<!\\S)(?<!not )(?:state:)?failed(?!\\S)");

    private final List<List<Predicate<SearchedJob>>> alternatives;
    private final JobQueryReader.Findings findings = new JobQueryReader.Findings();

    private JobQuery(String text, @Nullable Set<String> labels, @Nullable String user, JobWords words) {
        try {
            alternatives =
                    new JobQueryReader(QueryGrammar.withinLimit(text), labels, user, words, findings).alternatives();
        } catch (QueryException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (words.isStrict()) {
            if (alternatives.isEmpty()
                    || alternatives.stream().anyMatch(terms -> terms.stream().allMatch(JobQueryReader.ANY::equals))) {
                findings.doubts.add("This search would match every job. Name some, such as mine or queued");
            }
            if (!findings.doubts.isEmpty()) {
                throw new IllegalArgumentException(findings.doubts.getFirst());
            }
        }
    }

    /** Reads a search for a cluster. {@code mine} stands for the user, who is null for an API token. */
    public static JobQuery parse(String text, ClusterView view, @Nullable String user) {
        return parse(text, view, user, JobWords.LOOSE);
    }

    public static JobQuery parse(String text, ClusterView view, @Nullable String user, JobWords words) {
        return new JobQuery(text, text.isBlank() ? Set.of() : LabelQuery.keys(view), user, words);
    }

    /** Refuses only what is invalid in every cluster. */
    public static JobQuery parse(String text) {
        return new JobQuery(text, null, null, JobWords.LOOSE);
    }

    /** The IDs in the terms {@code sweep:ID+}; none if the search is invalid. */
    public static List<String> wholeSweeps(String text) {
        try {
            return text.contains("+") ? List.copyOf(parse(text).findings.wholeSweeps) : List.of();
        } catch (IllegalArgumentException e) {
            // The search itself reports that.
            return List.of();
        }
    }

    /** Whether a word that looks like a job's ID is a term, such as {@code sweep:ws2/17} or {@code args:fold/3}. */
    public static boolean isKeyedTerm(String word) {
        return KEY_BEFORE_ID.matcher(word).lookingAt();
    }

    /** The search with a cause in place of {@code failed}; unchanged if it doesn't ask for failures. */
    public static String replaceFailed(String text, String cause) {
        return FAILED.matcher(text).replaceFirst("cause:" + cause);
    }

    /** As {@link Query#conversions}. */
    public List<String> conversions() {
        return List.copyOf(findings.conversions);
    }

    /** Advice, without final periods, for each word that means something else for GPUs, such as {@code hot}, and is in no job's name. */
    public List<String> hints(List<? extends SearchedJob> jobs) {
        return findings.hints.entrySet().stream()
                .filter(hint -> jobs.stream().noneMatch(JobQueryReader.text(hint.getKey())))
                .map(Map.Entry::getValue)
                .toList();
    }

    public boolean matches(SearchedJob job) {
        return alternatives.isEmpty()
                || alternatives.stream().anyMatch(terms -> terms.stream().allMatch(term -> term.test(job)));
    }
}
