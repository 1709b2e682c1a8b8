package org.corelink.cluster.search;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The words for how a job ended. A shell takes the quotes away, so the causes that lists show need none. */
public final class JobCauses {
    static final String SUCCEEDED = "succeeded";

    static final Pattern SHOWN = Pattern.compile("(?i)(?<![^\\s:=\"(-])(?:"
            + String.join(
                            "|",
                            "(?:gpu )?out of (?:gpu )?memory",
                            "missing module",
                            "nccl error",
                            "disk full",
                            "(?:shared memory|/dev/shm) full",
                            "port in use",
                            "(?:reached its )?time limit",
                            "preempted",
                            "killed(?: through corelink)?",
                            "exit code [0-9]{1,3}",
                            "oom",
                            "sig(?:term|kill|int|segv|abrt|bus|hup)",
                            "\\w{1,40}(?:error|exception)")
                    .replace(" ", "[ -]")
            + ")(?![^\\s\")])");

    private static final Map<String, String> ALIASES = Map.of("oom", "out of memory", "timeout", "time limit");

    private JobCauses() {}

    /** The jobs with a cause that has all these words. */
    static Predicate<SearchedJob> matching(String text) {
        List<String> wanted = words(ALIASES.getOrDefault(text.toLowerCase(Locale.ROOT), text));
        return job ->
                !wanted.isEmpty() && job.causes().anyMatch(cause -> words(cause).containsAll(wanted));
    }

    private static List<String> words(String text) {
        return Stream.of(text.toLowerCase(Locale.ROOT).split("\\W", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** For scripts, {@code kill} and {@code rerun}, these words have always been parts of names. This is the term to write instead; empty if the search has none. */
    public static Optional<String> keyedTerm(String search) {
        return SHOWN.matcher(search)
                .results()
                .findFirst()
                .filter(_ -> !search.contains("cause"))
                .map(found -> "cause:" + found.group().replace(' ', '-'))
                .or(() -> Optional.of("state:" + SUCCEEDED)
                        .filter(term -> words(search).contains(SUCCEEDED) && !search.contains(term)));
    }
}
