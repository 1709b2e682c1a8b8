package org.corelink.cluster.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Criterion.Operator;
import org.corelink.cluster.search.SearchedJob.Measure;
import org.corelink.shared.EnumWords;
import org.corelink.shared.text.TypedIndexes;
import org.jspecify.annotations.Nullable;

/** Reads the terms of a search for jobs. */
final class JobQueryReader extends QueryGrammar<Predicate<SearchedJob>> {

    private static final String KEYS =
            "Jobs have user, node, name, state, cause, sweep, args, type, gpus, util, vram, cpu, ram, runtime and"
                    + " waited";

    private static final String SWEEP_EXAMPLE = "Name a sweep by one of its jobs, as in sweep:ws2/17+";

    private static final List<String> STATES = List.of(
            "running", "stalled", "queued", "reserved", "allocated", "finished", "failed", "stopped", "unknown");

    /** Each state with other words for it. These also find names. */
    private static final Map<String, String> SYNONYMS = byWord("""
        queued pending waiting queue
        running active busy
        stalled stuck hung hanging
        failed crashed failing
        finished completed done
        stopped cancelled canceled
        reserved reservation reservations
        suspended suspended
        ended ended
        lost lost
        """);

    /** Slurm's codes, as in {@code -t PD}. */
    private static final Map<String, String> CODES =
            Map.of("pd", "queued", "r", "running", "s", "suspended", "cd", "finished", "f", "failed", "ca", "stopped");

    /** These describe a job's GPUs also after it has ended. */
    private static final Set<Column> LASTING =
            Set.of(Column.MODEL, Column.LABEL, Column.GPU, Column.MEMORY_TOTAL, Column.ADDRESS);

    private static final Map<Column, Measure> MEASURES = Map.of(
            Column.UTILIZATION, Measure.UTIL,
            Column.MEMORY, Measure.VRAM,
            Column.MEMORY_TOTAL, Measure.VRAM,
            Column.CPU, Measure.CPU,
            Column.RAM, Measure.RAM,
            Column.SINCE, Measure.RUNTIME);

    /** Options of squeue that select jobs. */
    private static final Pattern SQUEUE = Pattern.compile("(?:(-j |--jobs?[= ])|-n |--name[= ])([^\\s\"-][^\\s\"]*+)");

    /** The GPU search refuses this. */
    private static final Pattern GPU_COUNT = Pattern.compile("(?i)gpus ?[<>:]");

    /** As lists show a job's GPUs: {@code ws1:0-3}. */
    private static final Pattern PLACE = Pattern.compile("[^:]++:([0-9]{1,2}+(?:[,-][0-9]{1,2}+)*+)");

    /** Shorter words are too often a job's number. */
    private static final int MIN_GPU_TYPE = 3;

    /** A word without a meaning. */
    static final Predicate<SearchedJob> ANY = _ -> true;

    /** A word that is neither a state nor a keyword. */
    private record Word(String text, Predicate<SearchedJob> filter) implements Predicate<SearchedJob> {
        @Override
        public boolean test(SearchedJob job) {
            return filter.test(job);
        }
    }

    /** What the terms leave to the whole search. */
    static final class Findings {

        final Set<String> conversions = new LinkedHashSet<>();

        /** The IDs of the terms {@code sweep:ID+}. */
        final List<String> wholeSweeps = new ArrayList<>();

        /** Why a command that changes jobs must refuse the search. */
        final List<String> doubts = new ArrayList<>();

        /** By word. A hint applies unless a job has its word in a name. */
        final Map<String, String> hints = new LinkedHashMap<>();
    }

    private final @Nullable Set<String> labels;
    private final @Nullable String user;
    private final JobWords bareWords;
    private final Findings findings;

    /** @param labels the label keys in the cluster; null if they are unknown */
    JobQueryReader(
            String typed, @Nullable Set<String> labels, @Nullable String user, JobWords bareWords, Findings findings) {
        super(typed);
        this.labels = labels;
        this.user = user;
        this.bareWords = bareWords;
        this.findings = findings;
    }

    private static Map<String, String> byWord(String lines) {
        return lines.lines()
                .map(line -> List.of(line.split(" ", -1)))
                .flatMap(words -> words.stream().skip(1).map(word -> Map.entry(word, words.getFirst())))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    Predicate<SearchedJob> negate(Predicate<SearchedJob> term) {
        if (term instanceof Word word && bareWords.jobs().stream().noneMatch(word)) {
            findings.doubts.add(findings.hints.getOrDefault(
                    word.text,
                    "No job matches \"" + word.text
                            + "\", so leaving it out would select all the others. Check the spelling, or write -name:"
                            + word.text));
        }
        return term.negate();
    }

    @Override
    void onSkipped(String words) {
        if (bareWords.isInName(words)) {
            findings.doubts.add("\"" + words
                    + "\" has no meaning in a search, but a job has it in its name. Leave it out, or write name:"
                    + words);
        }
    }

    @Override
    boolean isText(Predicate<SearchedJob> term) {
        return false;
    }

    @Override
    JobQueryReader reader(String other) {
        return new JobQueryReader(other, labels, user, bareWords, findings);
    }

    @Override
    Optional<Phrase.Found> foreign() throws QueryException {
        // squeue compares the whole name.
        return foreign(text, at)
                .map(found -> bareWords.isStrict()
                        ? new Phrase.Found(found.condition().replaceFirst("^name:", "name="), found.end())
                        : found);
    }

    static Optional<Phrase.Found> foreign(String text, int place) throws QueryException {
        Matcher option = SQUEUE.matcher(text).region(place, text.length());
        if (option.lookingAt()) {
            return Optional.of(
                    new Phrase.Found((option.group(1) == null ? "name:" : "id:") + option.group(2), option.end()));
        }
        return GPU_COUNT.matcher(text).region(place, text.length()).lookingAt()
                ? Optional.empty()
                : ForeignSyntax.at(text, place);
    }

    @Override
    Predicate<SearchedJob> term() throws QueryException {
        int start = at;
        Optional<String> cause = bareWords.findsResults() ? shownCause() : Optional.empty();
        if (cause.isPresent()) {
            return textOrCause(cause.get());
        }
        Optional<Phrase.Found> phrase = Phrase.at(text, at);
        if (phrase.isPresent() && phrase.get().condition().matches("(?:user|job|gpu|util|model)[:=].*+")) {
            at = phrase.get().end();
            return reader(phrase.get().condition()).term();
        }
        if (text.charAt(at) == TextCase.QUOTE) {
            return textOrCause(nonEmpty(quoted()));
        }
        String key = longName().orElseGet(this::word).toLowerCase(Locale.ROOT);
        int end = at;
        skipSpaces();
        Optional<Operator> operator = Operator.at(text, at);
        Optional<SpokenOperator> spoken = measure(key).flatMap(_ -> SpokenOperator.at(text, at));
        if (operator.isPresent()) {
            skip(operator.get());
            return keyed(key, operator.get(), start);
        }
        if (spoken.isPresent()) {
            at = spoken.get().end();
            return keyed(key, spoken.get().operator(), start);
        }
        at = end;
        return ofWord(withoutPunctuation(key), start, phrase.filter(found -> found.end() > end));
    }

    private Optional<String> shownCause() {
        Matcher cause = JobCauses.SHOWN.matcher(text).region(at, text.length());
        if (!cause.lookingAt()) {
            return Optional.empty();
        }
        at = cause.end();
        return Optional.of(cause.group());
    }

    private Predicate<SearchedJob> textOrCause(String words) {
        return !bareWords.findsResults() || !JobCauses.SHOWN.matcher(words).matches()
                ? text(words)
                : text(words).or(JobCauses.matching(words));
    }

    private Predicate<SearchedJob> ofWord(String word, int start, Optional<Phrase.Found> phrase) throws QueryException {
        if (STATES.contains(word)) {
            return ofStateWord(word);
        }
        String state = word.equals(JobCauses.SUCCEEDED) && bareWords.findsResults() ? word : SYNONYMS.get(word);
        if (state != null) {
            if (bareWords.isInName(word)) {
                findings.doubts.add("\"" + word + "\" is both a state and part of a job's name. Write state:" + word
                        + " or name:" + word);
            }
            return bareWords.isStrict() ? ofStateWord(state) : text(word).or(ofStateWord(state));
        }
        if (Keyword.of(word).filter(Keyword.MINE::equals).isPresent()) {
            return job -> job.user().equals(user);
        }
        if (List.of("jobs", "list", "ls").contains(word)) {
            onSkipped(word);
            return ANY;
        }
        int wordEnd = at;
        Optional<Criterion.Synonym> synonym = Synonyms.at(text, start);
        at = phrase.map(Phrase.Found::end)
                .or(() -> synonym.map(found -> start + found.words().length()))
                .filter(end -> end > wordEnd)
                .orElse(wordEnd);
        String words = whole(withoutPunctuation(text.substring(start, at)));
        if (word.equals("all")) {
            findings.hints.put(
                    words,
                    bareWords.isStrict()
                            ? "\"all\" isn't a search. For all your jobs, write mine"
                            : "To list all jobs, leave out the search. For older ones, use --all, or choose a period");
        } else if (phrase.isPresent()
                || synonym.isPresent()
                || Keyword.of(word).isPresent()
                || ColumnNames.find(word).isPresent()) {
            findings.hints.put(
                    words,
                    "\"" + words + "\" isn't a job state, and no job has it in its name. Try "
                            + String.join(", ", STATES)
                            + " or util<30. To search GPUs, use corelink nodes or the Cluster tab");
        }
        return new Word(words, bareWords.named(nonEmpty(words)).orElse(text(words)));
    }

    /** The morning's question is what went wrong, so {@code failed} also finds a crash that a script has hidden. {@code state:failed} doesn't. */
    private static Predicate<SearchedJob> ofStateWord(String state) {
        return job -> job.isIn(state) || (state.equals("failed") && job.isIn("crashed"));
    }

    /** An unset shell variable leaves an empty text, which is part of every name. */
    private String nonEmpty(String value) {
        if (value.isBlank()) {
            findings.doubts.add(
                    "The search has an empty word, which would match every job. Check your variables and quotes");
        }
        return value;
    }

    /** An ID, part of a name, or a word of the GPU type or a label. */
    static Predicate<SearchedJob> text(String part) {
        return job -> hasId(job, part)
                || Stream.of(Stream.of(job.user(), job.name()), job.otherNames(), job.hosts())
                        .flatMap(names -> names)
                        .anyMatch(name -> TextCase.contain(name, part))
                || (part.length() >= MIN_GPU_TYPE
                        && job.rows()
                                .anyMatch(row -> TextPlace.LABEL.has(row, part)
                                        || TextPlace.MODEL
                                                .texts(row)
                                                .anyMatch(type -> TextCase.containWhole(type, part)
                                                        || TextCase.containWords(type, part))));
    }

    /** {@code ws2/17}, {@code 17} on any node, or Slurm's ID. */
    private static boolean hasId(SearchedJob job, String id) {
        return job.shortId().equalsIgnoreCase(id)
                || job.shortId().endsWith("/" + id)
                || job.otherNames().anyMatch(id::equals);
    }

    private static Optional<Measure> measure(String key) {
        return Arrays.stream(Measure.values())
                .filter(each -> EnumWords.of(each).equals(key.equals("time") ? "runtime" : key))
                .findFirst()
                .or(() -> ColumnNames.find(key)
                        .filter(_ -> !key.equals(Column.MEMORY_TOTAL.key()))
                        .map(MEASURES::get));
    }

    private Predicate<SearchedJob> keyed(String key, Operator operator, int start) throws QueryException {
        if (!skipSpaces()) {
            throw missingValue(key, operator);
        }
        int place = at;
        boolean isQuoted = text.charAt(at) == TextCase.QUOTE;
        Optional<String> cause = key.equals("cause") ? shownCause() : Optional.empty();
        String value = cause.isPresent() ? cause.get() : isQuoted ? quoted() : withoutPunctuation(bare());
        Optional<Measure> measure = measure(key);
        if (measure.isPresent()) {
            return comparison(key, measure.get(), operator, value, place);
        }
        Predicate<SearchedJob> any = _ -> false;
        for (String each : isQuoted ? List.of(value) : ValueLists.values(Column.NODE, value)) {
            Predicate<SearchedJob> one = ofValue(key, operator, nonEmpty(each), place);
            if (one == null) {
                return ofGpus(key, text.substring(start, at), start);
            }
            any = any.or(one);
        }
        if (!operator.isOfWords()) {
            throw new QueryException(place, QueryReader.textOperator(key, operator));
        }
        return operator == Operator.NOT_EQUAL ? any.negate() : any;
    }

    /** Null if jobs have no such key. Users and nodes must match in full, so that {@code node:ws1} doesn't find ws10. */
    private @Nullable Predicate<SearchedJob> ofValue(String key, Operator operator, String value, int place)
            throws QueryException {
        Predicate<SearchedJob> name = job ->
                operator == Operator.CONTAINS ? TextCase.contain(job.name(), value) : TextCase.equal(job.name(), value);
        String field = KeyAliases.find(key)
                .map(EnumWords::of)
                .or(() -> ColumnNames.find(key).map(Column::key))
                .orElse(key);
        // For nvidia-smi, "name" is the GPU type.
        return switch (key.equals("name") ? key : field) {
            case "user" -> job -> TextCase.equal(job.user(), value) || TextCase.equal(job.user(), key + ":" + value);
            case "node" -> job -> job.hosts().anyMatch(host -> TextCase.equal(host, value));
            case "name", "run" -> name;
            case "job" -> bareWords.ofId(value).orElse(name.or(job -> hasId(job, value)));
            case "id" -> bareWords.ofId(value).orElse(job -> hasId(job, value));
            case "state" -> ofState(value.toLowerCase(Locale.ROOT), place);
            // Nodes could have labels with these keys before jobs did.
            case String label when labels != null && labels.contains(label) -> null;
            case "cause" -> JobCauses.matching(value);
            case "sweep" -> value.endsWith("+") ? ofWholeSweep(value.substring(0, value.length() - 1)) : ofSweep(value);
            case "args" -> job -> job.user().equals(user) && job.hasArgument(value);
            default -> null;
        };
    }

    /** Takes the ID of a sweep, or of one of its jobs. */
    private Predicate<SearchedJob> ofSweep(String value) {
        String sweep = bareWords.sweeps().apply(value).orElse(value);
        Predicate<SearchedJob> filter = job -> !sweep.isEmpty() && job.sweep().equalsIgnoreCase(sweep);
        if (bareWords.jobs().stream().noneMatch(filter)) {
            findings.doubts.add("No recent job is in the sweep \"" + value + "\". "
                    + (sweep.equals(value)
                            ? SWEEP_EXAMPLE
                            : "To include older jobs and reruns, write sweep:" + value + "+"));
        }
        return filter;
    }

    private Predicate<SearchedJob> ofWholeSweep(String value) {
        findings.wholeSweeps.add(value);
        List<String> ids = bareWords.meanings(value);
        Predicate<SearchedJob> filter = job -> ids.stream().anyMatch(job::isInWholeSweep);
        if (bareWords.jobs().stream().noneMatch(filter)) {
            findings.doubts.add("No listed job is in the sweep \"" + value + "\". " + SWEEP_EXAMPLE);
        }
        return filter;
    }

    private static Predicate<SearchedJob> ofState(String word, int place) throws QueryException {
        String state = STATES.contains(word) || word.equals(JobCauses.SUCCEEDED)
                ? word
                : SYNONYMS.getOrDefault(word, CODES.get(word));
        if (state == null && !word.equals("all")) {
            throw new QueryException(place, "\"" + word + "\" isn't a job state. Use " + String.join(", ", STATES));
        }
        return job -> state == null || job.isIn(state);
    }

    private Predicate<SearchedJob> comparison(String key, Measure measure, Operator operator, String value, int place)
            throws QueryException {
        boolean isNegated = operator == Operator.NOT_EQUAL;
        if (value.equalsIgnoreCase(Criterion.UNKNOWN) && operator.isOfWords()) {
            return job -> (job.measure(measure) != null) == isNegated;
        }
        List<Integer> listed = measure == Measure.GPUS ? wholeNumbers(operator, value) : List.of();
        DoublePredicate holds = actual -> listed.contains((int) actual) != isNegated;
        if (listed.isEmpty()) {
            QueryNumber bound = number(key, new Amount(measure.unit, (_, _) -> null, null), value, place, "");
            bound.conversion().ifPresent(findings.conversions::add);
            holds = actual -> operator.holds(actual, bound);
        }
        DoublePredicate test = holds;
        return job ->
                Optional.ofNullable(job.measure(measure)).filter(test::test).isPresent();
    }

    /** A condition on the job's GPUs or nodes. */
    private Predicate<SearchedJob> ofGpus(String key, String condition, int start) throws QueryException {
        boolean isColumn =
                ColumnNames.find(key).isPresent() || KeyAliases.find(key).isPresent();
        boolean isLabel = labels != null && labels.contains(key);
        Matcher place = PLACE.matcher(condition);
        if (!isColumn && !isLabel && !key.matches("[a-z]++")) {
            // Such as llama3:70b.
            return bareWords.findsResults() && place.matches()
                    ? text(condition).or(onGpus(key, place.group(1)))
                    : text(condition);
        }
        if (!isColumn && labels == null) {
            // Only the cluster can tell a label such as "mode" from a misspelled column.
            return _ -> true;
        }
        if (!isColumn && !isLabel) {
            throw new QueryException(
                    start,
                    "Can't search jobs by \"" + key + "\". "
                            + (condition.matches("[^\\s=:!<>\"]++=[^\\s\"]++")
                                    ? "For your jobs with that setting, write args:" + condition + ". "
                                    : "")
                            + KEYS
                            + (place.matches() ? ". If it's a node, write node:" + key + " gpu=" + place.group(1) : "")
                            + ". To find this text in a name, put it in double quotes");
        }
        Query query = new Query(QueryReader.alternatives(condition, labels));
        if (!LASTING.containsAll(query.columns())) {
            throw new QueryException(
                    start,
                    "\"" + key + "\" describes GPUs and nodes, so use it with corelink nodes or on the Cluster tab. "
                            + KEYS);
        }
        Predicate<Row> matches = query.at(new SearchContext(0, user));
        return job -> job.rows().anyMatch(matches);
    }

    private static Predicate<SearchedJob> onGpus(String node, String indexes) {
        List<Integer> gpus = TypedIndexes.parse(indexes).orElse(List.of());
        return job -> job.rows()
                .anyMatch(row -> TextCase.equal(row.node().name(), node)
                        && row.gpu() != null
                        && gpus.contains(row.gpu().index()));
    }
}
