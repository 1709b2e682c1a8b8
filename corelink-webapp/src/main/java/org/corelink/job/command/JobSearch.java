package org.corelink.job.command;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.search.JobQuery;
import org.corelink.cluster.search.JobWords.Mode;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.SweepIndex;
import org.corelink.job.cluster.WholeSweep;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.list.SweepLookup;
import org.corelink.shared.Impure;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.terminal.CommandException;

/**
 * The jobs that a command searches, and what its search leaves out. One thread.
 *
 * <p>{@code sweep:ID+} has all jobs of that sweep and their reruns, however old they are. Any other term only has those of the command's period.
 */
@Impure
final class JobSearch {
    private static final Pattern PLAIN_SWEEP = Pattern.compile("(?i)(?<!\\S)sweep[:=]([^\\s,+\"]++)(?!\\S)");

    private final JobLookup jobs;
    private final String text;
    private final JobPeriod period;
    private final SweepLookup sweeps;
    private final List<WholeSweep> named;
    private final JobList all;

    JobSearch(JobLookup jobs, List<String> words, JobPeriod period) {
        this.jobs = jobs;
        this.period = period;
        text = String.join(" ", words);
        sweeps = jobs.sweeps();
        named = find(JobQuery.wholeSweeps(text));
        JobList recent = jobs.list(period);
        JobList extended = jobs.completed(sweeps.extend(recent, named));
        all = named.isEmpty()
                ? recent
                : new JobList(extended.time(), extended.entries(), extended.unlisted(), JobPeriod.ALL);
    }

    private List<WholeSweep> find(List<String> words) {
        return sweeps.named(words.stream()
                .flatMap(word -> jobs.words(List.of(), Mode.SCRIPT).meanings(word).stream())
                .toList());
    }

    /** The list before the search. */
    JobList all() {
        return all;
    }

    SweepLookup sweeps() {
        return sweeps;
    }

    boolean isOfWholeSweep() {
        return !named.isEmpty();
    }

    /** For a whole sweep, leaves out each attempt that has ended without success and was rerun. */
    JobList withoutReplaced(JobList list) {
        return isOfWholeSweep() ? list.filter(entry -> !isReplaced(entry)) : list;
    }

    boolean isReplaced(JobEntry entry) {
        return entry.status() != null && sweeps.index().isReplaced(entry.status());
    }

    /** Whole sweeps are in the grid's order, and other jobs in that of their submission. */
    List<JobEntry> inOrder(JobList list) {
        Map<String, Integer> places = new HashMap<>();
        named.forEach(sweep -> sweep.attempts().forEach(part -> places.put(part.id(), places.size())));
        return list.entries().stream()
                .sorted(Comparator.comparing((JobEntry entry) -> places.getOrDefault(entry.id(), Integer.MAX_VALUE))
                        .thenComparing(
                                entry -> entry.firstPart().orElse(null),
                                Comparator.nullsLast(SweepIndex.BY_SUBMISSION)))
                .toList();
    }

    /** Says if jobs of a whole sweep are gone. */
    List<String> describeGaps() {
        return named.stream()
                .flatMap(sweep -> sweeps.describeGaps(sweep, all).stream())
                .map(note -> note + ".")
                .toList();
    }

    /** Says how many more jobs a plus sign after {@code sweep:ID} would find. {@code isWanted} are those that the command would take. */
    Optional<String> describeRest(JobList found, Mode mode, Predicate<JobEntry> isWanted) {
        List<WholeSweep> plain = find(
                PLAIN_SWEEP.matcher(text).results().map(term -> term.group(1)).toList());
        if (plain.isEmpty()) {
            return Optional.empty();
        }
        JobList whole = jobs.completed(sweeps.extend(all, plain));
        long count = countOthers(whole, PLAIN_SWEEP.matcher(text).replaceAll("$0+"), mode, found, isWanted);
        if (count == 0) {
            return Optional.empty();
        }
        return Optional.of("This search leaves out "
                + (count == 1 ? "1 rerun or older job" : Quantity.count(count) + " reruns or older jobs")
                + ". For the whole sweep, write "
                + plain.stream().map(sweep -> ShellWord.of(sweep.search())).collect(Collectors.joining(" or ")));
    }

    /** The same, or else how many more of the caller's own jobs {@code --all} would find. Listing everybody's would slow down each search. */
    Optional<String> describeRestOrOlder(JobList found, Mode mode, Predicate<JobEntry> isWanted) {
        return describeRest(found, mode, isWanted).or(() -> describeOlder(found, mode, isWanted));
    }

    private Optional<String> describeOlder(JobList found, Mode mode, Predicate<JobEntry> isWanted) {
        Instant limit = all.time().minus(JobPeriod.DAY.length());
        String user = jobs.caller().person();
        Predicate<JobPart> isOld = part -> part.record().labels().user().equals(user)
                && part.record().result() != null
                && part.record().result().noticed().isBefore(limit);
        if (text.isBlank() || isOfWholeSweep() || period == JobPeriod.ALL) {
            return Optional.empty();
        }
        JobList older = jobs.completed(sweeps.list(isOld, all.time())
                .filter(entry -> entry.firstPart().filter(isOld).isPresent()));
        long count = older.entries().isEmpty() ? 0 : countOthers(older, text, mode, found, isWanted);
        return count == 0
                ? Optional.empty()
                : Optional.of("This search leaves out " + Quantity.count(count)
                        + " of your jobs that ended more than 24 hours ago. To include older jobs, add --all.");
    }

    private long countOthers(JobList list, String search, Mode mode, JobList found, Predicate<JobEntry> isWanted) {
        Set<String> listed = found.entries().stream().map(JobEntry::id).collect(Collectors.toSet());
        try {
            // A strict search refuses words that none of these jobs has.
            return jobs.filter(list, search, mode == Mode.STRICT ? Mode.SCRIPT : mode).entries().stream()
                    .filter(entry -> !listed.contains(entry.id()) && isWanted.test(entry))
                    .count();
        } catch (CommandException e) {
            // The command's own search reports what is wrong with it.
            return 0;
        }
    }

    /** Both notes for a command without {@code --all}. */
    List<String> notes(JobList found, Mode mode, Predicate<JobEntry> isWanted) {
        return Stream.concat(describeGaps().stream(), describeRest(found, mode, isWanted).stream())
                .toList();
    }
}
