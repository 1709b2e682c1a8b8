package org.corelink.job.list;

import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.cluster.JobNotes.Note;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.SweepIndex;

/**
 * Says with which settings each job ran: its values of {@code --param}, or else the arguments that differ from similar jobs', and then what each
 * rerun has changed. For one reader, who only gets those of jobs whose command they may see. One thread.
 *
 * <p>A rerun never has its original's settings alone unless it's known to be unchanged. Releases before 0.03.4 didn't note changes, so those are
 * taken from the commands if possible, and are otherwise marked as unknown.
 */
public final class JobSettings {
    static final String UNKNOWN_CHANGES = "+(changes unknown)";

    private static final Pattern FIRST_CHANGE = Pattern.compile("(?<!\\S)\\+");

    /** Links that go in a circle end here. */
    private static final int MAX_RERUNS = 200;

    private final SweepIndex sweeps;
    private final Function<JobPart, Optional<Note>> notes;
    private final Predicate<JobRecord> maySee;

    // These are by the IDs of parts.
    private final Map<String, Optional<Known>> known = new HashMap<>();
    private final Map<String, String> differing = new HashMap<>();
    private final Map<String, Settings> settings = new HashMap<>();

    /**
     * What tells a job from the others.
     *
     * @param base such as {@code batch=512 seed=1}
     * @param changes such as {@code +--batch 16}
     */
    public record Settings(String base, String changes) {
        public static final Settings NONE = new Settings("", "");

        public String text() {
            return (base + " " + changes).strip();
        }

        private Settings plus(String change) {
            boolean isRepeated = change.equals(UNKNOWN_CHANGES) && changes.endsWith(change);
            return isRepeated ? this : new Settings(base, (changes + " " + change).strip());
        }
    }

    /** What a job's record and note have. {@code isComplete} is whether its settings can be taken to include its changes. */
    private record Known(String line, String directory, String settings, boolean isComplete) {}

    /** @param entries those before any search, so that a job keeps its text when it's the only match */
    public JobSettings(
            List<JobEntry> entries,
            SweepIndex sweeps,
            Function<JobPart, Optional<Note>> notes,
            Predicate<JobRecord> maySee) {
        this.sweeps = sweeps;
        this.notes = notes;
        this.maySee = maySee;
        Map<String, JobPart> compared = new LinkedHashMap<>();
        entries.stream()
                .flatMap(entry -> part(entry).stream())
                .flatMap(part -> Stream.of(sweeps.firstAttempt(part), part))
                .filter(this::needsComparison)
                .forEach(part -> compared.put(part.id(), part));
        compare(compared.values(), part -> part.record().labels().sweep());
        compare(compared.values(), _ -> "");
    }

    /** A list can have a note's command in place of the record's. */
    private Optional<JobPart> part(JobEntry entry) {
        return sweeps.part(entry.id()).or(entry::firstPart);
    }

    public Settings of(JobEntry entry) {
        return part(entry).map(part -> of(part, 0)).orElse(Settings.NONE);
    }

    /** The texts that aren't empty, by the IDs of their rows. */
    public Map<String, String> texts(List<JobEntry> entries) {
        Map<String, String> texts = new HashMap<>();
        entries.forEach(entry -> texts.put(entry.id(), of(entry).text()));
        texts.values().removeIf(String::isEmpty);
        return texts;
    }

    /** Whether the reader may see its settings, but this node doesn't have them. */
    public boolean isMissing(JobEntry entry) {
        return part(entry)
                .filter(part -> maySee.test(part.record()) && !part.isSimulated())
                .filter(part -> known(part).isEmpty() || isGridJob(part))
                .filter(part -> of(part, 0).base.isEmpty() && notes.apply(part).isEmpty())
                .isPresent();
    }

    /** The record of a job in Slurm has no settings. */
    private static boolean isGridJob(JobPart part) {
        return part.record().labels().isHandedToSlurm()
                && part.record().labels().sweep().startsWith("p");
    }

    private Optional<Known> known(JobPart part) {
        return known.computeIfAbsent(part.id(), _ -> maySee.test(part.record()) ? read(part) : Optional.empty());
    }

    private Optional<Known> read(JobPart part) {
        JobCommand own = part.record().command();
        Optional<Note> note = notes.apply(part);
        if (own == null) {
            return note.map(each -> new Known(each.line(), each.directory(), each.settings(), each.hasChanges()));
        }
        boolean isInSlurm = part.record().labels().isHandedToSlurm();
        return Optional.of(new Known(
                note.filter(_ -> own.isCut()).map(Note::line).orElse(own.line()),
                own.directory(),
                note.filter(_ -> isInSlurm).map(Note::settings).orElse(own.settings()),
                note.filter(Note::hasChanges).isPresent() || (!isInSlurm && !own.isCut())));
    }

    private Settings of(JobPart part, int depth) {
        Settings found = settings.get(part.id());
        if (found == null) {
            found = isRerun(part) ? ofRerun(part, depth) : recorded(part);
            settings.put(part.id(), found);
        }
        return found;
    }

    private static boolean isRerun(JobPart part) {
        JobLabels.Stored stored = part.record().labels().stored();
        return stored != null && !stored.rerunOf().isEmpty();
    }

    private Settings recorded(JobPart part) {
        String text = known(part).map(Known::settings).orElse("");
        String changes = isRerun(part) ? findChanges(text) : "";
        String base = text.substring(0, text.length() - changes.length()).strip();
        return new Settings(base.isEmpty() ? differing.getOrDefault(part.id(), "") : base, changes);
    }

    /** The end of a rerun's settings, from the first word with a plus sign; empty if there is none. */
    public static String findChanges(String text) {
        Matcher change = FIRST_CHANGE.matcher(text);
        return change.find() ? text.substring(change.start()) : "";
    }

    private Settings ofRerun(JobPart part, int depth) {
        JobPart original =
                sweeps.originalOf(part.id()).filter(_ -> depth < MAX_RERUNS).orElse(null);
        Settings before = original == null ? Settings.NONE : of(original, depth + 1);
        Known own = known(part).orElse(null);
        Known earlier = original == null ? null : known(original).orElse(null);
        Settings result;
        String change;
        if (own == null) {
            result = before;
            change = UNKNOWN_CHANGES;
        } else if (original != null && earlier != null && own.settings.startsWith(earlier.settings)) {
            result = before;
            change = own.settings.substring(earlier.settings.length()).strip();
            change = change.isEmpty() ? findChange(original, earlier, part, own) : change;
        } else {
            result = own.settings.isEmpty() && !before.text().isEmpty() ? before : recorded(part);
            change = own.isComplete && !before.changes.contains(UNKNOWN_CHANGES) ? "" : UNKNOWN_CHANGES;
        }
        // A row without any settings claims nothing.
        return result.text().isEmpty() && change.equals(UNKNOWN_CHANGES) ? result : result.plus(change);
    }

    /** For a rerun that has noted no change. */
    private static String findChange(JobPart original, Known earlier, JobPart rerun, Known own) {
        int gpus = rerun.record().labels().requestedGpus();
        String change = gpus == original.record().labels().requestedGpus() ? "" : " --gpus " + gpus;
        if (own.line.startsWith(earlier.line + " ")) {
            change += own.line.substring(earlier.line.length());
        }
        if (!change.isEmpty()) {
            return "+" + change.strip();
        }
        return own.isComplete ? "" : UNKNOWN_CHANGES;
    }

    /** Of the jobs that were started by hand, only scripts have arguments that their users chose. A notebook's kernel doesn't. */
    private boolean needsComparison(JobPart part) {
        JobLabels labels = part.record().labels();
        boolean hasChosenArguments = labels.starter().isRun() || labels.name().endsWith(".py");
        boolean inherits = sweeps.originalOf(part.id()).flatMap(this::known).isPresent();
        return hasChosenArguments
                && !inherits
                && known(part).isPresent()
                && recorded(part).base.isEmpty();
    }

    /** A job is compared with the others of its sweep, or else with those of its directory. */
    private void compare(Collection<JobPart> jobs, Function<JobPart, String> sweep) {
        Function<JobPart, Known> command = part -> known(part).orElseThrow();
        Map<List<String>, List<JobPart>> groups = jobs.stream()
                .filter(part -> !differing.containsKey(part.id()))
                .collect(Collectors.groupingBy(part -> List.of(
                        part.record().labels().user(),
                        part.record().labels().name(),
                        // A sweep has one directory, which its nodes may name differently.
                        sweep.apply(part).isEmpty() ? command.apply(part).directory : "",
                        sweep.apply(part))));
        for (List<JobPart> group : groups.values()) {
            if (group.size() > 1) {
                Iterator<String> texts = JobArguments.differing(
                                group.stream().map(command).map(Known::line).toList())
                        .iterator();
                group.forEach(part -> differing.put(part.id(), texts.next()));
            }
        }
    }
}
