package org.corelink.job.command;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.search.JobCauses;
import org.corelink.cluster.search.JobQuery;
import org.corelink.cluster.search.JobWords;
import org.corelink.cluster.search.JobWords.Mode;
import org.corelink.cluster.search.SearchedJob;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.SweepIndex;
import org.corelink.job.list.JobArguments;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.job.list.JobSettings;
import org.corelink.job.list.SweepLookup;
import org.corelink.job.reservation.NodeNames;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.node.slurm.SlurmRow;
import org.corelink.shared.Impure;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.terminal.Caller;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.LocalRequest;
import org.jspecify.annotations.Nullable;

/**
 * Finds the jobs that the caller of a local command names.
 *
 * @param submissions null if the client has none, because it's of an earlier release or doesn't trust this server
 */
@Impure
public record JobLookup(
        JobTracker tracker,
        ClusterView view,
        Caller caller,
        Instant now,
        SlurmLookup slurm,
        @Nullable Submissions submissions) {
    /** A job is listed here within this time after its node was chosen. */
    private static final Duration ARRIVAL = Duration.ofSeconds(3);

    private static final int MAX_LOADING_SECONDS = 10;

    /** After this time, a server lists all nodes that it knew before its start, even those that are offline. */
    private static final Duration DISCOVERY = Duration.ofSeconds(90);

    private static final Pattern ID = Pattern.compile("(?:([^/\\s,]++)/)?([0-9]{1,18})");

    /** The longer prefix is for a cluster that has a node named slurm. */
    private static final Pattern SLURM_ID = Pattern.compile("(?i)slurm(-job)?/(" + SlurmRow.ID + ")");

    public JobLookup(JobTracker tracker, ClusterView view, Caller caller, Instant now, SlurmLookup slurm) {
        this(tracker, view, caller, now, slurm, Submissions.NONE);
    }

    /** The same with what the client has sent as {@link LocalRequest#submissions}. */
    public JobLookup withSubmissions(@Nullable String text) {
        return new JobLookup(
                tracker, view, caller, now, slurm, text == null ? null : new Submissions(text, caller.user()));
    }

    /** Whether the caller has a job whose arguments only the client can know. */
    public boolean lacksCommands() {
        return slurm.isEngine()
                || !tracker.records(
                                Instant.MIN,
                                part -> Submissions.canComplete(part.record(), caller.user()) || isCut(part.record()))
                        .isEmpty();
    }

    private boolean isCut(JobRecord job) {
        return job.command() != null && job.command().isCut() && isCallers(job);
    }

    LogNotes logs() {
        return Objects.requireNonNullElse(submissions, Submissions.NONE).logs();
    }

    SweepLookup sweeps() {
        return new SweepLookup(tracker, slurm, view);
    }

    boolean isClientCurrent() {
        return submissions != null;
    }

    static CommandException outdatedClient() {
        return new CommandException(
                CommandException.UNAVAILABLE,
                "This needs the corelink command that the server was installed with, and a server that you or root"
                        + " run.");
    }

    JobList completed(JobList list) {
        return submissions == null ? list : submissions.complete(list);
    }

    /** Names the nodes on which the caller has one of these jobs without its arguments. */
    Optional<String> noteOnMissingArguments(List<JobEntry> entries) {
        String nodes = entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.status()))
                .map(status -> status.job().parts().getFirst())
                .filter(part -> Submissions.canComplete(part.record(), caller.user())
                        && part.record().command() == null
                        && tracker.notes().find(part).isEmpty()
                        && !part.isSimulated())
                .map(JobPart::host)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("The arguments of some of your jobs on " + nodes
                + " are left out, because they weren't submitted from this home directory, or before 0.03.3."
                + " To see them, run this command there.");
    }

    /** Also finds a job that was submitted just now. Slurm's list is at least as new as {@code listed}. */
    public static JobLookup of(
            JobTracker tracker, ClusterView view, Caller caller, SlurmListing slurm, Instant listed) {
        Instant now = Instant.now();
        tracker.refresh(view, new Moment(now, System.nanoTime()));
        SlurmLookup.Reader reader = new SlurmLookup.Reader(
                caller.user(),
                caller.isRoot(),
                caller.mayView() ? null : view.self().map(NodeView::id).orElse(JobPart.SLURM));
        return new JobLookup(tracker, view, caller, now, SlurmLookup.since(listed, slurm, tracker, view, reader));
    }

    /** The same once the jobs that the caller has just sent to other nodes are listed. */
    JobLookup afterArrivals() throws InterruptedException {
        return after(tracker.lastSentElsewhere(caller.user()));
    }

    /** The same for those that the caller has just killed there. */
    JobLookup afterKills() throws InterruptedException {
        return after(tracker.lastKilledElsewhere(caller.user()));
    }

    /** The records of a large sweep take some more seconds. */
    private JobLookup after(Optional<Instant> change) throws InterruptedException {
        Duration age = change.map(time -> Duration.between(time, now).abs()).orElse(ARRIVAL);
        if (age.compareTo(ARRIVAL) >= 0) {
            return this;
        }
        Thread.sleep(ARRIVAL.minus(age));
        for (int second = 0;
                second < MAX_LOADING_SECONDS && !tracker.replicas().loading().isEmpty();
                second++) {
            Thread.sleep(Duration.ofSeconds(1));
        }
        return refreshed();
    }

    /** The same with the newest records. */
    JobLookup refreshed() {
        Instant later = Instant.now();
        tracker.refresh(view, new Moment(later, System.nanoTime()));
        return new JobLookup(tracker, view, caller, later, slurm.withNewRecords(), submissions);
    }

    /** Whether there are words, and all are IDs such as {@code 17} and {@code ws2/17}. */
    public static boolean areIds(List<String> words) {
        return !split(words).isEmpty()
                && split(words).stream()
                        .allMatch(word -> (ID.matcher(word).matches() && !JobQuery.isKeyedTerm(word))
                                || SLURM_ID.matcher(word).matches());
    }

    /** {@code "$(cat ids)"} is one word with several lines. */
    static List<String> split(List<String> words) {
        return words.stream()
                .flatMap(word -> Stream.of(word.split("[,\\s]", -1)))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    public NodeView self() throws CommandException {
        return view.self()
                .orElseThrow(() -> new CommandException(
                        CommandException.UNAVAILABLE, "CoreLink is still starting. Try again in a few seconds."));
    }

    /** Reads words that {@link #areIds}. Refuses an unknown node, an unknown job of this node, and a number that means two jobs. */
    public List<JobId> resolve(List<String> words) throws CommandException {
        List<JobId> ids = new ArrayList<>();
        Set<JobId> own = ownIds();
        for (String word : split(words)) {
            List<JobId> meanings = meanings(word, own);
            if (meanings.size() > 1 && !meanings.getFirst().isInSlurm()) {
                throw CommandException.usage(word + " is both job " + name(meanings.getFirst()) + " and Slurm's job "
                        + (word.contains("/") ? JobPart.SLURM.value() + "/" : "slurm/")
                        + meanings.get(1).number()
                        + locate(meanings.subList(1, 2)).stream()
                                .filter(id -> !id.isInSlurm())
                                .map(id -> ", which is " + name(id))
                                .collect(Collectors.joining())
                        + ". Use one of these IDs.");
            }
            if (meanings.isEmpty()) {
                int slash = word.indexOf('/');
                requireSlurmsList();
                throw unknown(slash < 0 ? self() : node(word.substring(0, slash)), word.substring(slash + 1));
            }
            ids.addAll(meanings);
        }
        return ids.stream().distinct().toList();
    }

    /** The same for a command that changes jobs. It also refuses a number for which Slurm may have a job, too. */
    List<JobId> resolveExactly(List<String> words) throws CommandException {
        List<JobId> ids = resolve(words);
        Optional<String> number =
                split(words).stream().filter(word -> !word.contains("/")).findFirst();
        if (number.isPresent() && slurm.failure().isPresent()) {
            throw new CommandException(
                    CommandException.UNAVAILABLE,
                    number.get() + " can also be one of Slurm's jobs, so write " + self().name() + "/" + number.get()
                            + " or slurm/" + number.get() + ". "
                            + slurm.failure().get());
        }
        return ids;
    }

    /** With {@code queue = slurm}, a search would miss the waiting jobs without it. */
    void requireSlurmsList() throws CommandException {
        if (slurm.isEngine() && slurm.failure().isPresent()) {
            throw new CommandException(
                    CommandException.UNAVAILABLE, slurm.failure().get());
        }
    }

    /** The jobs that an ID can mean: that of a node, and then Slurm's. Another node may not have such a job, and Slurm may have forgotten it. */
    public List<JobId> meanings(String word) throws CommandException {
        return meanings(word, ownIds());
    }

    private Set<JobId> ownIds() throws CommandException {
        NodeId self = self().id();
        return tracker.records(Instant.MIN, part -> part.node().equals(self)).stream()
                .map(JobId::of)
                .collect(Collectors.toSet());
    }

    private List<JobId> meanings(String word, Set<JobId> own) throws CommandException {
        Matcher ofSlurm = SLURM_ID.matcher(word);
        if (ofSlurm.matches()) {
            return slurmMeanings(ofSlurm.group(2), ofSlurm.group(1) == null);
        }
        Matcher parts = ID.matcher(word);
        if (!parts.matches()) {
            return List.of();
        }
        NodeView node = parts.group(1) == null ? self() : node(parts.group(1));
        JobId id = new JobId(node.id(), Long.parseLong(parts.group(2)));
        boolean isOfNode = id.number() > 0 && (!node.self() || own.contains(id));
        List<JobId> inSlurm = parts.group(1) == null ? recentInSlurm(word) : List.of();
        return Stream.concat(
                        Stream.of(id).filter(_ -> isOfNode && !locate(inSlurm).contains(id)), inSlurm.stream())
                .toList();
    }

    /** A number alone only means a job that Slurm still lists, or that has ended within the last hour. */
    private List<JobId> recentInSlurm(String number) {
        List<String> ids = SlurmRow.ID.matcher(number).matches() ? slurm.listed(number) : List.of();
        return (ids.isEmpty() && slurm.hasRecord(number, now.minus(JobTracker.RECENT)) ? List.of(number) : ids)
                .stream().map(JobId::inSlurm).toList();
    }

    /** An array's number means all its tasks. */
    private List<JobId> slurmMeanings(String id, boolean mayBeOfNode) {
        boolean isKnown = slurm.find(id).isPresent();
        List<String> ids = isKnown || slurm.listed(id).isEmpty() ? List.of(id) : slurm.listed(id);
        List<JobId> ofNode = view.nodes().stream()
                .filter(node -> mayBeOfNode && node.name().equalsIgnoreCase("slurm") && id.matches("[0-9]++"))
                .map(node -> new JobId(node.id(), Long.parseLong(id)))
                .filter(each -> !slurm.isPresent() || records(List.of(each)).containsKey(each))
                .toList();
        return Stream.concat(
                        ofNode.stream(),
                        ids.stream().filter(_ -> isKnown || ofNode.isEmpty()).map(JobId::inSlurm))
                .toList();
    }

    /** Replaces each ID of Slurm by that of the job's record, if it has one. */
    List<JobId> locate(List<JobId> ids) {
        return ids.stream()
                .map(id -> id.isInSlurm()
                        ? slurm.find(id.slurmJob()).map(JobId::of).orElse(id)
                        : id)
                .distinct()
                .toList();
    }

    static CommandException noJobFile(JobId id) {
        return new CommandException(
                CommandException.FAILED,
                "The files of " + JobPart.slurmId(id.slurmJob())
                        + " aren't in your home directory on this node. Run the command as its owner, where it was"
                        + " submitted.");
    }

    /** For an ID of Slurm about which nothing is known. */
    CommandException unknownToSlurm(JobId id) {
        return slurm.failure()
                .map(failure -> new CommandException(
                        CommandException.UNAVAILABLE, "No node has a record of " + name(id) + ". " + failure))
                .orElseGet(() -> CommandException.usage(
                        slurm.isPresent()
                                ? "Slurm doesn't list job " + id.slurmJob()
                                        + ", and no node has a record of it. To list your jobs: corelink jobs --all"
                                        + " mine"
                                : "Slurm doesn't run on this node, and no node has a record of its job " + id.slurmJob()
                                        + ". Run the command on one of Slurm's nodes."));
    }

    /** An account without a role can run jobs, but not see the cluster. */
    private NodeView node(String name) throws CommandException {
        if (caller.mayView()) {
            return NodeNames.find(view, name);
        }
        if (!name.equalsIgnoreCase(self().name()) && !name.equals(self().id().value())) {
            throw new CommandException(
                    CommandException.FAILED,
                    "Without a CoreLink role, you can only use your jobs on " + self().name()
                            + ". Run the command on the job's node.");
        }
        return self();
    }

    /** Reads arguments from {@link JobId#arguments}, also while their nodes are unknown. */
    public static List<JobId> read(List<String> words) throws CommandException {
        if (!areIds(words) || !split(words).stream().allMatch(word -> word.contains("/"))) {
            throw CommandException.usage("Expected job IDs with their nodes.");
        }
        return split(words).stream()
                .map(word -> word.split("/", 2))
                .map(parts -> parts[0].equals(JobPart.SLURM.value()) || !parts[1].matches("[0-9]++")
                        ? JobId.inSlurm(parts[1])
                        : new JobId(new NodeId(parts[0]), Long.parseLong(parts[1])))
                .toList();
    }

    /** An SSH alias can lead to another node than the one with that name. */
    public void requireOwnNode(List<JobId> ids) throws CommandException {
        for (JobId id : ids) {
            if (!isHere(id) && !id.isInSlurm()) {
                throw new CommandException(
                        CommandException.FAILED,
                        "SSH has connected to " + self().name()
                                + " instead of the job's node. Check your SSH configuration.");
            }
        }
    }

    /** The IDs that another node has sent. */
    List<JobId> forwarded(List<String> words) throws CommandException {
        List<JobId> ids = read(words);
        requireOwnNode(ids);
        return ids;
    }

    /** Has the client run a command on the other nodes that have these jobs. A node that it can't reach doesn't stop the others. */
    void forward(
            List<JobId> ids, CommandSyntax command, Function<List<JobId>, List<String>> arguments, ClientSteps steps) {
        ids.stream()
                .filter(id -> !isHere(id) && !id.isInSlurm())
                .collect(Collectors.groupingBy(JobId::node, LinkedHashMap::new, Collectors.toList()))
                .forEach((node, ofNode) -> {
                    try {
                        steps.forward(NodeNames.find(view, node.value()), command.verb(), arguments.apply(ofNode));
                    } catch (CommandException e) {
                        steps.warn(String.valueOf(e.getMessage())).exitCode(e.code());
                    }
                });
    }

    /** Adds the steps for a job of Slurm that use the caller's own files. */
    @FunctionalInterface
    interface FileSteps {
        void add(JobId inSlurm, JobRecord record, ClientSteps steps) throws CommandException;
    }

    /** Forwards a command for those jobs that Slurm has run for the caller on other nodes, and returns the rest. A shared home can replace SSH. */
    List<JobId> forwardOrUseFiles(
            List<JobId> ids,
            CommandSyntax command,
            Function<List<JobId>, List<String>> arguments,
            FileSteps files,
            ClientSteps steps) {
        Map<JobId, JobRecord> own = records(
                ids.stream().filter(id -> !isHere(id) && !id.isInSlurm()).toList());
        own.values()
                .removeIf(record -> !record.labels().isHandedToSlurm()
                        || !record.labels().user().equals(caller.user())
                        || !SlurmRow.ID.matcher(record.labels().slurmJob()).matches());
        ids.stream()
                .filter(own::containsKey)
                .collect(Collectors.groupingBy(JobId::node, LinkedHashMap::new, Collectors.toList()))
                .forEach((node, ofNode) -> {
                    Map<JobId, JobRecord> inSlurm = new LinkedHashMap<>();
                    ofNode.stream()
                            .map(id -> Objects.requireNonNull(own.get(id)))
                            .forEach(record ->
                                    inSlurm.put(JobId.inSlurm(record.labels().slurmJob()), record));
                    ClientSteps otherwise = new ClientSteps();
                    inSlurm.forEach((id, record) -> {
                        try {
                            files.add(id, record, otherwise);
                        } catch (CommandException e) {
                            otherwise.warn(String.valueOf(e.getMessage())).exitCode(e.code());
                        }
                    });
                    steps.findFiles(
                            inSlurm.keySet().stream().map(JobId::slurmJob).toList());
                    try {
                        steps.forward(NodeNames.find(view, node.value()), command.verb(), arguments.apply(ofNode));
                    } catch (CommandException e) {
                        // A client without a history can be too old for the step, and would report nothing.
                        if (slurm.hasHistory()) {
                            steps.unreachable(e);
                        } else {
                            steps.findFiles(List.of())
                                    .warn(String.valueOf(e.getMessage()))
                                    .exitCode(e.code());
                        }
                    }
                    steps.orUseFiles(otherwise);
                });
        return ids.stream().filter(id -> !own.containsKey(id)).toList();
    }

    public boolean isHere(JobId id) {
        return view.node(id.node()).filter(NodeView::self).isPresent();
    }

    /** {@code "ws2/17"}. */
    public String name(JobId id) {
        return id.isInSlurm()
                ? JobPart.slurmId(id.slurmJob())
                : view.node(id.node()).map(NodeView::name).orElse(id.node().value()) + "/" + id.number();
    }

    /** The ID that lists show for this record. */
    String name(JobId id, JobRecord record) {
        return record.labels().isHandedToSlurm()
                ? JobPart.slurmId(record.labels().slurmJob())
                : name(id);
    }

    /** The records that this node has of these jobs. Those of earlier releases all have the number 0, so no ID means them. */
    public Map<JobId, JobRecord> records(Collection<JobId> ids) {
        Set<JobId> wanted = Set.copyOf(ids);
        Map<JobId, JobRecord> records = new HashMap<>();
        tracker.records(Instant.MIN, part -> part.record().number() > 0 && wanted.contains(JobId.of(part)))
                .forEach(part -> records.put(JobId.of(part), part.record()));
        wanted.stream()
                .filter(JobId::isInSlurm)
                .forEach(id -> slurm.find(id.slurmJob()).ifPresent(part -> records.put(id, part.record())));
        return records;
    }

    /** The record of a job of this node. */
    public JobRecord require(JobId id) throws CommandException {
        return require(List.of(id)).getFirst();
    }

    /** The same for several, in their order. */
    public List<JobRecord> require(List<JobId> ids) throws CommandException {
        Map<JobId, JobRecord> records = records(ids);
        for (JobId id : ids) {
            if (!records.containsKey(id)) {
                throw id.isInSlurm() ? unknownToSlurm(id) : unknown(self(), id.number());
            }
        }
        return ids.stream().map(id -> Objects.requireNonNull(records.get(id))).toList();
    }

    private static CommandException unknown(NodeView node, Object number) {
        return CommandException.usage(node.name() + " has no job " + number
                + ". To list your jobs and their nodes: corelink jobs --all mine");
    }

    /** The recent list, with these jobs however old they are. */
    public JobList listWith(Collection<JobId> ids) {
        // An ID can come from a record that arrived after the command began.
        tracker.refresh(view, new Moment(Instant.now(), System.nanoTime()));
        Set<JobId> wanted = Set.copyOf(ids);
        List<JobStatus> jobs = tracker.all(JobPeriod.ALL.length(), part -> wanted.contains(JobId.of(part)));
        boolean hasOld = jobs.stream()
                .anyMatch(job -> job.result() != null
                        && job.result()
                                .noticed()
                                .isBefore(now.minus(JobTracker.RECENT).minusSeconds(60)));
        return completed(JobList.of(tracker, jobs, hasOld ? JobPeriod.ALL : JobPeriod.HOUR, view, now)
                .with(
                        slurm.unrecorded(ids.stream()
                                .filter(JobId::isInSlurm)
                                .map(JobId::slurmJob)
                                .toList()),
                        view));
    }

    /** The rows of a list by the IDs of their parts. */
    public static Map<JobId, JobEntry> byId(JobList list) {
        Map<JobId, JobEntry> entries = new HashMap<>();
        list.entries().forEach(entry -> ids(entry).forEach(id -> entries.put(id, entry)));
        return entries;
    }

    /** One for each of its nodes. Reservations and the jobs of earlier releases have none. */
    public static List<JobId> ids(JobEntry entry) {
        return Stream.ofNullable(entry.status())
                .flatMap(status -> status.job().parts().stream())
                .map(JobId::of)
                .filter(id -> id.number() > 0)
                .toList();
    }

    /** The jobs of a period, with those that have ended in it. */
    public JobList list(JobPeriod period) {
        return completed(JobList.of(tracker, period, view, now).with(slurm, view));
    }

    /** The entries that match a search. A word that is the ID of a job means only that job. */
    JobList filter(JobList list, String search, Mode mode) throws CommandException {
        try {
            return list.search(search, caller.person(), view, jobs -> words(jobs, mode));
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(
                    mode == Mode.STRICT
                            ? withKeyedTerm(String.valueOf(e.getMessage()), search)
                            : String.valueOf(e.getMessage()));
        }
    }

    JobWords words(List<? extends SearchedJob> searched, Mode mode) {
        return new JobWords(this::shortIds, this::sweepOf, searched, mode);
    }

    /** Adds how {@code kill} and {@code rerun} select a result, if the search seems to mean one. */
    static String withKeyedTerm(String message, String search) {
        return adviceOnResults(search)
                .map(advice -> message.replaceFirst("(?<!\\.)$", ".") + " " + advice)
                .orElse(message);
    }

    static Optional<String> adviceOnResults(String search) {
        return JobCauses.keyedTerm(search).map(term -> "To select jobs by their result, write " + term);
    }

    private Optional<String> sweepOf(String word) {
        try {
            return records(meanings(word)).values().stream()
                    .map(job -> job.labels().sweep())
                    .findFirst();
        } catch (CommandException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** The texts of {@link JobSettings}. */
    Map<String, String> arguments(JobList all) {
        return settings(all, sweeps().index()).texts(all.entries());
    }

    JobSettings settings(JobList all, SweepIndex sweeps) {
        Submissions sent = Objects.requireNonNullElse(submissions, Submissions.NONE);
        return new JobSettings(
                all.entries(),
                sweeps,
                part -> sent.note(part).or(() -> tracker.notes().find(part)),
                this::isCallers);
    }

    private List<String> shortIds(String word) {
        try {
            return areIds(List.of(word))
                    ? meanings(word).stream().map(this::name).toList()
                    : List.of();
        } catch (CommandException e) {
            // There is no such node, so it's text, such as a pod's name.
            return List.of();
        }
    }

    /** For a search without a match: how to search for arguments or several names, with a leading space; empty unless the words are such. */
    String adviceOnNames(List<String> words) {
        List<String> names = split(words);
        Optional<String> sweep = names.stream()
                .filter(name -> name.matches("[^/:=]++/[0-9]++\\+"))
                .findFirst();
        if (sweep.isPresent()) {
            return " For a sweep, write " + ShellWord.of("sweep:" + sweep.get());
        }
        if (names.size() == 1
                && !tracker.records(
                                now.minus(JobPeriod.DAY.length()),
                                part -> part.record().labels().user().equals(caller.person())
                                        && !part.record().labels().name().equals(names.getFirst())
                                        && JobArguments.has(part.record(), names.getFirst()))
                        .isEmpty()) {
            return " To search the arguments of your jobs on this node, write: "
                    + ShellWord.of("args:" + names.getFirst());
        }
        Set<String> known =
                tracker.all().stream().map(status -> status.job().name()).collect(Collectors.toSet());
        return names.size() > 1 && known.containsAll(names)
                ? " A job must match all words of a search. For several names, write: "
                        + ShellWord.of("name=" + String.join(",", names))
                : "";
    }

    /** The entries that are queued or running. A node that was removed or reinstalled will never report its jobs again. */
    JobList unfinished(JobList list) {
        return list.filter(
                entry -> entry.status() != null && !entry.status().state().isOver() && !isOnFormerNode(entry));
    }

    /** Those of the jobs that hadn't ended when another installation took their node's name. A node that is merely unlisted can come back. */
    Map<JobId, JobPart> lostInReinstallation(List<JobId> ids) {
        Set<JobId> unlisted = ids.stream().filter(this::isOnUnlistedNode).collect(Collectors.toSet());
        if (unlisted.isEmpty()) {
            return Map.of();
        }
        return tracker.records(now, part -> !part.record().isOver() && unlisted.contains(JobId.of(part))).stream()
                .filter(part -> view.nodes().stream()
                        .anyMatch(node -> node.isAlive() && node.name().equals(part.host())))
                .collect(Collectors.toMap(JobId::of, part -> part, (first, _) -> first));
    }

    /** The jobs whose node will report no result, each with the message for its user. A node can be unlisted for a moment, as after a start. */
    Map<JobId, String> unknownResults(List<JobId> ids) {
        Set<JobId> unlisted = ids.stream().filter(this::isOnUnlistedNode).collect(Collectors.toSet());
        Map<JobId, String> messages = new HashMap<>();
        if (!unlisted.isEmpty() && tracker.uptime(now).compareTo(DISCOVERY) > 0) {
            unlisted.forEach(id -> messages.put(id, describeRemoval("Its node", name(id))));
            for (JobPart part : tracker.records(Instant.MIN, part -> unlisted.contains(JobId.of(part)))) {
                if (part.record().isOver() || part.lastOnline().isAfter(now.minus(DISCOVERY))) {
                    messages.remove(JobId.of(part));
                } else {
                    messages.put(JobId.of(part), describeRemoval(part.host(), part.shortId()));
                }
            }
        }
        lostInReinstallation(ids)
                .forEach((id, part) -> messages.put(
                        id,
                        part.host() + " was reinstalled, so the result of " + part.shortId()
                                + " is unknown. Submit the job again."));
        return messages;
    }

    private static String describeRemoval(String node, String job) {
        return "The result of " + job + " is unknown. " + node
                + " is no longer in the cluster, and the job may still be running there. Check that node before you"
                + " submit it again.";
    }

    private boolean isOnUnlistedNode(JobId id) {
        return !id.isInSlurm() && view.node(id.node()).isEmpty();
    }

    boolean isOnFormerNode(JobEntry entry) {
        List<JobId> ids = ids(entry);
        return !ids.isEmpty() && ids.stream().allMatch(this::isOnUnlistedNode);
    }

    /** The jobs that a command acts on. A word that has a hint is refused, because {@code -idle} would select every job. */
    JobList search(JobList list, List<String> words, Mode mode) throws CommandException {
        if (mode == Mode.STRICT && words.stream().anyMatch(String::isBlank)) {
            throw CommandException.usage(
                    "One of the arguments is empty, so the search could match too many jobs. Check your variables.");
        }
        requireSlurmsList();
        JobList found = filter(list, String.join(" ", words), mode);
        if (!found.hints().isEmpty()) {
            throw CommandException.usage(adviceOnResults(String.join(" ", words))
                    .orElse(found.hints().getFirst()));
        }
        return found.filter(entry -> caller.mayView()
                || (entry.isOf(caller.user()) && ids(entry).stream().anyMatch(id -> isHere(id) || id.isInSlurm())));
    }

    public boolean isCallers(JobRecord record) {
        return caller.isRoot()
                || (record.labels().user().equals(caller.user())
                        && !record.labels().isUserGuessed());
    }

    /** Its command, directory and log, if the caller may see them. */
    public Optional<JobCommand> command(JobEntry entry) {
        return Stream.ofNullable(entry.status())
                .flatMap(status -> status.job().parts().stream())
                .map(JobPart::record)
                .filter(this::isCallers)
                .flatMap(record -> Stream.ofNullable(record.command()))
                .findFirst();
    }
}
