package org.corelink.cluster.search;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How a command reads the bare words of a search for jobs.
 *
 * @param ids the short IDs that a word stands for; none if it isn't the ID of a job
 * @param sweeps the sweep of the job with an ID; empty if there is none
 * @param jobs those that are searched
 */
public record JobWords(
        Function<String, List<String>> ids,
        Function<String, Optional<String>> sweeps,
        List<? extends SearchedJob> jobs,
        Mode mode) {
    public enum Mode {
        /** A word also finds the results that lists show, such as {@code oom} and {@code succeeded}. */
        INTERACTIVE,
        /** Those words are only text, because scripts select jobs by such names. */
        SCRIPT,
        /** The same for a command that changes jobs. It refuses a word that could select more than was meant. */
        STRICT
    }

    /** For the web UI and the API, where each word is also text. */
    public static final JobWords LOOSE = loose(List.of(), Mode.SCRIPT);

    /** The same, where {@code sweep:} takes the ID of one of these jobs. */
    public static JobWords loose(List<? extends SearchedJob> jobs, Mode mode) {
        return new JobWords(
                _ -> List.of(),
                id -> jobs.stream()
                        .filter(job -> job.hasShortId(id))
                        .map(SearchedJob::sweep)
                        .findFirst(),
                List.of(),
                mode);
    }

    /** The short IDs that a word stands for, or else the word itself, which can be a sweep ID or name a job that has expired. */
    public List<String> meanings(String word) {
        List<String> meant = ids.apply(word);
        return meant.isEmpty() ? List.of(word) : meant;
    }

    boolean isStrict() {
        return mode == Mode.STRICT;
    }

    boolean findsResults() {
        return mode == Mode.INTERACTIVE;
    }

    /** The jobs with this ID; empty if it isn't one. A number that this node hasn't used can be that of another node's job. */
    Optional<Predicate<SearchedJob>> ofId(String word) {
        List<String> meant = ids.apply(word);
        if (!meant.isEmpty()) {
            return Optional.of(job -> meant.stream().anyMatch(job::hasShortId));
        }
        return ifAnyMatches(job -> job.shortId().endsWith("/" + word));
    }

    /** The jobs that a word names as a whole, so that {@code lr-1} spares {@code lr-10}; empty if it's to be taken as part of a text. */
    Optional<Predicate<SearchedJob>> named(String word) {
        return ofId(word)
                .or(() -> isStrict()
                        ? ifAnyMatches(
                                job -> Stream.of(Stream.of(job.name(), job.user()), job.otherNames(), job.hosts())
                                        .flatMap(names -> names)
                                        .anyMatch(name -> TextCase.equal(name, word)))
                        : Optional.empty());
    }

    private Optional<Predicate<SearchedJob>> ifAnyMatches(Predicate<SearchedJob> filter) {
        return Optional.of(filter).filter(_ -> jobs.stream().anyMatch(filter));
    }

    /** Whether a job has it as a word of its name. */
    boolean isInName(String word) {
        return jobs.stream()
                .anyMatch(job -> Stream.of(job.name().split("[^\\p{L}\\p{N}]", -1))
                        .anyMatch(part -> TextCase.equal(part, word)));
    }
}
