package org.corelink.feature.alert.owner;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.Row;
import org.corelink.cluster.health.DetailText;
import org.corelink.feature.alert.notify.AlertText;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.Suspect;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.owner.UserName;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.usage.ServedModel;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Placement;
import org.corelink.node.usage.ServedModel.Reach;
import org.corelink.shared.text.ShellWord;

/**
 * Finds the messages for users about their own programs: a GPU has been idle for hours, or a long run has stalled, failed or ended.
 *
 * @param runs of now
 * @param ended runs that have ended a short time ago
 * @param sweeps those with a job that has ended a short time ago
 * @param isSent whether any node has sent the message with a key
 */
public record PersonalMessages(
        ClusterView view, List<JobStatus> runs, List<JobStatus> ended, List<Sweep> sweeps, IntPredicate isSent) {
    /** A shorter run ends while its user waits for it. */
    private static final Duration LONG = Duration.ofHours(1);

    private static final Duration SHORTEST_STALL = Duration.ofMinutes(5);

    /** Consoles disagree about the start of a run by less than half of this. */
    private static final long SECONDS_PER_START = Duration.ofMinutes(10).toSeconds();

    /** The form of a time in a key. Nodes of all releases must compute the same key. */
    private static final DateTimeFormatter KEY_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm z", Locale.ENGLISH);

    /** Replaces any command that kills the process. */
    private static final String GUESSED = "CoreLink isn't certain that this is yours, so check before you stop it.";

    /**
     * A message.
     *
     * @param keys have a record once a console has sent it. Each console with a slightly different view has one of them
     * @param formerKeys of the message that CoreLink 0.02.1+ee3a351 sends about all trainings of a sweep
     * @param node that it is about; the user probably has a terminal there
     * @param page relative address of the page about it
     */
    public record Personal(
            String user,
            List<Integer> keys,
            List<Integer> formerKeys,
            String title,
            String text,
            NodeId node,
            String page) {
        public Personal {
            keys = List.copyOf(keys);
            formerKeys = List.copyOf(formerKeys);
        }

        Personal(String user, int key, String title, String text, NodeId node) {
            this(user, List.of(key), List.of(), title, text, node, "nodes/" + node);
        }

        int key() {
            return keys.getFirst();
        }
    }

    /** The messages about these nodes that apply now, including those that were already sent. */
    public List<Personal> all(List<Alert> alerts, Predicate<NodeId> nodes, Instant now) {
        List<Personal> all = new ArrayList<>();
        alerts.stream()
                .filter(alert -> alert.isActive() && alert.subject().rule().equals(BuiltInRules.HELD))
                .filter(alert -> nodes.test(alert.subject().node()))
                .forEach(alert -> all.addAll(idle(alert)));
        view.nodes().stream()
                .filter(node -> node.isAlive() && nodes.test(node.id()))
                .forEach(node -> node.state().host().reservations().reservations().stream()
                        .filter(each -> each.job() && each.unusedSince() != null)
                        .map(each -> unused(node, each))
                        .forEach(all::add));
        runs.stream()
                .filter(run -> (run.isStalled() || run.progress().hasRecovered()) && nodes.test(nodeOf(run.job())))
                .filter(run -> run.isStalled() || isStallOpen(run.job()))
                .map(run -> run.isStalled() ? stalled(run) : recovered(run.job()))
                .forEach(all::add);
        Predicate<JobStatus> isInSweep = run ->
                sweeps.stream().anyMatch(sweep -> sweep.ids().contains(run.job().id()));
        Set<String> firstFailures = sweeps.stream()
                .flatMap(sweep -> sweep.firstFailure().stream())
                .map(JobPart::id)
                .collect(Collectors.toSet());
        ended.stream()
                .filter(run -> run.isFinal() && nodes.test(nodeOf(run.job())))
                .filter(run ->
                        (isInSweep.test(run) ? firstFailures.contains(run.job().id()) : isWorthTelling(run))
                                || (run.duration().compareTo(SHORTEST_STALL) >= 0 && isStallOpen(run.job())))
                .map(run -> ended(run, isInSweep.test(run)))
                .forEach(all::add);
        sweeps.stream()
                .filter(sweep -> nodes.test(sweep.jobs().getFirst().node()))
                .flatMap(sweep -> sweep.summary(now).stream())
                .forEach(all::add);
        // Pods and containers have no mail and no terminal.
        all.removeIf(message -> !UserName.isAccount(message.user()));
        // A model server on several GPUs has an alert for each.
        return all.stream().distinct().toList();
    }

    /** A message for each user of the GPU, with the command that ends the processes. */
    private List<Personal> idle(Alert alert) {
        Map<String, List<GpuProcess>> users = new LinkedHashMap<>();
        view.node(alert.subject().node()).stream()
                .flatMap(Row::of)
                .filter(row -> row.gpu() != null
                        && Objects.equals(row.gpu().index(), alert.subject().gpu()))
                .flatMap(row -> Objects.requireNonNullElse(row.reading().processes(), List.<GpuProcess>of()).stream())
                .filter(process -> process.owner().user() != null && process.isJob())
                .forEach(process -> users.computeIfAbsent(process.owner().user(), _ -> new ArrayList<>())
                        .add(process));
        return users.entrySet().stream()
                .flatMap(user -> {
                    List<Personal> servers = forgotten(alert, user.getKey(), isGuess(user.getValue()));
                    return servers.isEmpty()
                            ? Stream.of(idle(alert, user.getKey(), user.getValue()))
                            : servers.stream();
                })
                .toList();
    }

    private static boolean isGuess(List<GpuProcess> processes) {
        return processes.stream().anyMatch(process -> process.owner().isGuess());
    }

    /** A message for each model server of the user on the GPU. */
    private List<Personal> forgotten(Alert alert, String user, boolean isGuess) {
        Integer gpu = alert.subject().gpu();
        return view.node(alert.subject().node()).stream()
                .flatMap(node -> ServedModel.of(node.state()).stream()
                        .filter(model ->
                                model.placement().gpus().contains(gpu) && user.equals(model.user(node.state())))
                        .map(model -> forgotten(node, model, user, isGuess)))
                .toList();
    }

    private static Personal forgotten(NodeView node, ServedModel model, String user, boolean isGuess) {
        Placement placement = model.placement();
        String name = model.name().isEmpty() ? "model server" : model.name();
        String memory = placement.memoryMiB() == null ? "memory" : Quantity.gib(placement.memoryMiB()) + " GB";
        return new Personal(
                user,
                key("model", user, node.id().value(), placement.server() + " " + model.name()),
                "Your " + name + " on " + node.name() + " is unused",
                "Your " + name + " (" + model.engine().label() + ") is holding " + memory + " on "
                        + Reservation.names(placement.gpus()) + " of " + node.name()
                        + ", but hasn't had a request in over a day. "
                        + advice(node.name(), end(model), isGuess),
                node.id());
    }

    private static String advice(String host, String command, boolean isGuess) {
        return isGuess ? GUESSED : "If you no longer need it, run this on " + host + ":\n" + command;
    }

    /** The command that frees the memory. Ollama and LM Studio can serve other models meanwhile. */
    private static String end(ServedModel model) {
        String name = model.isNameUsable() && !model.name().isEmpty() ? ShellWord.of(model.name()) : "MODEL";
        return switch (model.engine()) {
            case OLLAMA -> ollamaHost(model.access()) + "ollama stop " + name;
            case LM_STUDIO -> "lms unload " + name;
            default -> "kill " + model.placement().server();
        };
    }

    /** Without this variable, the command goes to localhost:11434, where another Ollama may listen. */
    private static String ollamaHost(Access access) {
        String host = access.host().isEmpty() || access.reach() == Reach.NETWORK ? "localhost" : access.host();
        String authority = host + ":" + access.port();
        return access.port() == 0 || authority.equals("localhost:11434")
                ? ""
                : "OLLAMA_HOST=" + ShellWord.of(authority) + " ";
    }

    /** Only a job that is killed through CoreLink is known to have been stopped. */
    private String killCommand(Alert alert, List<GpuProcess> processes, String pids) {
        NodeId node = Objects.requireNonNull(alert.subject().node());
        List<String> ids = processes.stream()
                .map(process -> runs.stream()
                        .map(JobStatus::job)
                        .filter(job -> job.jobId().isEmpty() && job.pids(node).contains(process.pid()))
                        .map(Job::shortId)
                        .findFirst()
                        .orElse(""))
                .distinct()
                .toList();
        return ids.contains("")
                ? "kill " + pids
                : ids.stream().map(ShellWord::of).collect(Collectors.joining(" ", "corelink kill ", ""));
    }

    private Personal idle(Alert alert, String user, List<GpuProcess> processes) {
        String place = "GPU " + alert.subject().gpu() + " on " + alert.host();
        String pids =
                processes.stream().map(process -> Long.toString(process.pid())).collect(Collectors.joining(" "));
        return new Personal(
                user,
                key("idle", user, alert.subject().key(), pids),
                "You're holding " + place + ", but it's idle",
                place + " has been idle since " + time(alert.since())
                        + ", but your process is still holding its memory. It may be a forgotten notebook or a hung"
                        + " job. "
                        + advice(alert.host(), killCommand(alert, processes, pids), isGuess(processes)),
                Objects.requireNonNull(alert.subject().node()));
    }

    /** A program of {@code corelink --run} that computes on none of its GPUs, such as a forgotten shell. */
    private static Personal unused(NodeView node, Reservation reservation) {
        String gpus = Reservation.names(reservation.gpus());
        Instant since = Objects.requireNonNull(reservation.unusedSince());
        // Part of the key that nodes of all releases share, so it must not follow the wording.
        String place = (reservation.gpus().size() == 1 ? "GPU " : "GPUs ")
                + reservation.gpus().stream().map(String::valueOf).collect(Collectors.joining(", "));
        return new Personal(
                reservation.user(),
                key(
                        "unused",
                        reservation.user(),
                        node.id().value(),
                        place + " " + KEY_TIME.format(since.atZone(ZoneId.systemDefault()))),
                "Your " + reservation.purpose() + " isn't using " + gpus + " on " + node.name(),
                "Your " + reservation.purpose() + " on " + node.name() + " hasn't used " + gpus + " since "
                        + time(since) + ". If you no longer need it, stop it so that others can use the "
                        + (reservation.gpus().size() == 1 ? "GPU." : "GPUs."),
                node.id());
    }

    private static boolean isWorthTelling(JobStatus job) {
        boolean isInterrupted = Objects.requireNonNull(job.result()).isLost()
                || (job.job().isDetached() && job.result().isCutShort());
        return isInterrupted
                || (job.job().isDetached()
                        && (job.state() == JobState.FAILED || job.hiddenCrash().isPresent()))
                || job.newsOfFailure().isPresent()
                || job.duration().compareTo(LONG) >= 0;
    }

    /** What tells a job's present stall from its earlier ones, which have been resolved. The first has the keys of earlier releases. */
    private String stallNumber(Job job) {
        return IntStream.iterate(0, count -> count + 1)
                .mapToObj(count -> count == 0 ? "" : " " + count)
                .filter(number -> !wasSent(job, "recovered" + number))
                .findFirst()
                .orElseThrow();
    }

    private boolean isStallOpen(Job job) {
        return wasSent(job, "stalled" + stallNumber(job));
    }

    private boolean wasSent(Job job, String kind) {
        return keys(job, kind).stream().anyMatch(isSent::test);
    }

    private Personal recovered(Job job) {
        return ofRun(
                job,
                "recovered" + stallNumber(job),
                "Resolved: Your " + job.name() + " is running again",
                "It is no longer stalled, and its GPUs on " + String.join(", ", job.hosts()) + " are working.");
    }

    private Personal stalled(JobStatus status) {
        Job run = status.job();
        String cause = status.suspects().stream()
                .findFirst()
                .map(suspect -> cause(suspect, false))
                .orElse("No single GPU stands out as the cause.");
        return ofRun(
                run,
                "stalled" + stallNumber(run),
                "Your " + run.name() + " is stalled",
                "It has made no progress since " + time(Objects.requireNonNull(status.stalledSince())) + ". "
                        + status.progress().waiting() + " of "
                        + status.progress().all() + " GPUs "
                        + (status.progress().waiting() == 1 ? "is" : "are")
                        + " waiting.\n" + cause
                        + "\n"
                        + "Check the job's log for NCCL or CUDA errors. If it doesn't recover, restart it from its"
                        + " last checkpoint.");
    }

    private static String cause(Suspect suspect, boolean isPast) {
        List<Integer> gpus = suspect.gpu() == null ? List.of() : List.of(suspect.gpu());
        return "Likely cause" + (gpus.isEmpty() ? "" : " on " + suspect.host()) + ": "
                + DetailText.jobCause(suspect.cause(), suspect.host(), gpus, isPast) + ".";
    }

    private static Personal ended(JobStatus ended, boolean isInSweep) {
        Job run = ended.job();
        JobResult result = Objects.requireNonNull(ended.result());
        String verb = switch (result.state()) {
            case FAILED -> "failed";
            case STOPPED -> "was stopped";
            default -> result.isKnown() ? "finished" : "ended";
        };
        String hosts = String.join(", ", run.hosts());
        Duration waited = Objects.requireNonNullElse(ended.waited(result.time()), Duration.ZERO);
        String story = run.hasStarted()
                ? "It " + (waited.toMinutes() == 0 ? "" : "waited for " + DetailText.runtime(waited) + ", then ")
                        + "ran on " + hosts + " for " + DetailText.runtime(ended.duration())
                : "It was queued on " + hosts + " for " + DetailText.runtime(waited);
        String outcome = ended.failure()
                .map(suspect -> ended.failureCause()
                                .map(_ -> "Result: " + ended.resultText() + ".")
                                .orElseGet(() -> cause(suspect, true))
                        + (run.hasStarted()
                                ? "\nCheck the job's log"
                                        + (ended.duration().compareTo(SHORTEST_STALL) < 0
                                                ? "."
                                                : ", then restart it from its last checkpoint.")
                                : "\nSubmit it again."))
                .orElse(
                        result.isKnown()
                                ? "Result: " + result.describe() + ended.findingsText() + "."
                                : "Its result is unknown. Check the job's log.");
        return ofRun(
                run,
                "ended",
                "Your " + run.name() + " " + verb + ended.findingsText(),
                story + " and " + verb + " " + time(result.time()) + ".\n" + outcome
                        + (run.shortId().isEmpty() ? "" : "\nJob ID: " + run.shortId())
                        + (run.isDetached() ? "\nIts log: corelink logs " + ShellWord.of(run.shortId()) : "")
                        + (run.stored() != null && (result.state() == JobState.FAILED || result.isLost())
                                ? "\nTo run it again: corelink rerun " + ShellWord.of(run.shortId())
                                : "")
                        + (isInSweep
                                ? "\nYou will get one summary when your other jobs on this node have ended."
                                : ""));
    }

    static String time(Instant time) {
        return AlertText.time(time, ZoneId.systemDefault());
    }

    private static Personal ofRun(Job run, String kind, String title, String text) {
        // The trainings of a sweep start together.
        return new Personal(
                run.user(),
                keys(run, kind),
                run.number() == null ? List.of() : keys(run, kind, ""),
                title,
                run.isUserGuessed() ? text + "\n" + GUESSED : text,
                nodeOf(run),
                run.address());
    }

    private static NodeId nodeOf(Job run) {
        return run.parts().getFirst().node();
    }

    /** A job that never used a GPU has no number, and earlier releases don't know it. */
    private static List<Integer> keys(Job run, String kind) {
        String own = run.number() != null ? " run " + run.number() : run.wasQueued() ? " job " + run.id() : "";
        return keys(run, kind, own);
    }

    /** Two close starts are in the same period of at least one of two series, which are shifted by half a period. */
    private static List<Integer> keys(Job run, String kind, String number) {
        long start = run.start().getEpochSecond();
        List<String> periods = run.slurmLabel().isEmpty()
                ? List.of(
                        Long.toString(start / SECONDS_PER_START),
                        "shifted " + (start + SECONDS_PER_START / 2) / SECONDS_PER_START)
                : List.of(run.slurmLabel());
        return periods.stream()
                .map(period -> key(kind, run.user(), run.program(), period + number))
                .toList();
    }

    static int key(String... parts) {
        return AlertSubject.hash("personal\n" + String.join("\n", parts));
    }

    /** The record by which a user has turned off these messages. */
    static int refusal(String user) {
        return key("none", user);
    }
}
