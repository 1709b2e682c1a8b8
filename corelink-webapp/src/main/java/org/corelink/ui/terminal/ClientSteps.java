package org.corelink.ui.terminal;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.PrintableText;
import org.corelink.shared.text.CommandStyle;
import org.jspecify.annotations.Nullable;

/**
 * What {@code lib/steps} does in the caller's process, because the server must not: it reads logs, sends signals and calls SSH. The reply
 * has a line for each step, whose fields are separated by the character US.
 */
public final class ClientSteps {
    /** Makes {@link #again} tell the command when it was first called, in milliseconds since 1970. */
    public static final CommandSyntax.Option SINCE = CommandSyntax.Option.value("--waiting-since", "TIME", "");

    private static final Duration MIN_DELAY = Duration.ofMillis(200);
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    /** A longer wait is checked less often, and ends at most a tenth late. */
    private static final int DELAY_DIVISOR = 10;

    private final StringBuilder text = new StringBuilder();

    private ClientSteps add(String step, Stream<?> fields) {
        text.append(step);
        fields.forEach(field -> text.append('\u001f').append(field.toString().replaceAll("[\\x00\\n\\x1f]", "?")));
        text.append('\n');
        return this;
    }

    /** Users' text must already be printable. */
    public ClientSteps print(List<String> lines) {
        lines.forEach(line -> add("print", Stream.of(line)));
        return this;
    }

    public ClientSteps warn(String message) {
        return add("warn", Stream.of(PrintableText.clean(message, LocalConnection.MAX_FIELD_BYTES)));
    }

    /** The first code that isn't 0 becomes the exit code. */
    public ClientSteps exitCode(int code) {
        return add("code", Stream.of(code));
    }

    /** Goes on only if the user agrees. */
    public ClientSteps confirm(String question) {
        return add("confirm", Stream.of(question));
    }

    public ClientSteps signal(List<RunningProcess> processes, boolean isForced) {
        return processes.isEmpty()
                ? this
                : add(
                        "signal",
                        Stream.concat(
                                Stream.of(isForced ? "KILL" : "TERM"),
                                processes.stream().map(RunningProcess::pid)));
    }

    /**
     * Has a process in the background send the remaining signals of a killed job. Earlier clients only read the first three fields.
     *
     * @param first they already have their signal
     * @param run the value of {@code CORELINK_RUN} in the job's processes; may be empty
     * @param shared the IDs of processes that must not be taken for the job's
     * @param scripts those of its trainings, which it must not start again
     */
    public ClientSteps signalLater(
            Duration grace,
            List<RunningProcess> trainings,
            List<RunningProcess> later,
            List<RunningProcess> first,
            String run,
            Set<Long> shared,
            Set<String> scripts) {
        String sharedIds = shared.stream().map(String::valueOf).collect(Collectors.joining(" "));
        Stream<?> fields = Stream.of(
                grace.toSeconds(), identities(trainings), identities(later), identities(first), run, sharedIds);
        return add("signal-later", Stream.concat(fields, scripts.stream()));
    }

    private static String identities(List<RunningProcess> processes) {
        return processes.stream()
                .map(process -> process.pid() + "." + process.start())
                .collect(Collectors.joining(" "));
    }

    /**
     * Prints a file.
     *
     * @param lines as {@code tail -n} takes it
     * @param writer the file is followed until this process exits
     */
    public ClientSteps log(String file, String lines, Optional<RunningProcess> writer) {
        return add("log", Stream.concat(Stream.of(file, lines), writer.stream().map(RunningProcess::pid)));
    }

    /**
     * Submits a job of this node again from its file, and prints the new ID.
     *
     * @param isOnce whether it is skipped if it has a rerun by then
     * @param node as for {@code run --node}; empty for this one
     */
    public ClientSteps rerun(
            long number, String id, String file, boolean isQueued, boolean isOnce, String node, boolean isJson) {
        return add(
                "rerun",
                Stream.of(
                        number,
                        id,
                        file,
                        isQueued ? "queued" : isOnce ? "once" : "over",
                        node,
                        isJson ? "json" : "text"));
    }

    /** Tells {@code lib/log-table} a job's {@code label}, its {@code file} on this node with the start and end of its section, or that it's a {@code single} one. */
    public ClientSteps addToLogTable(String kind, String key, String... values) {
        return add("log-job", Stream.concat(Stream.of(kind, key), Stream.of(values)));
    }

    /** The table includes this node's {@code own} jobs, or the {@code singles}. */
    public ClientSteps addLogSource(String kind, List<String> keys) {
        return add("log-source", Stream.concat(Stream.of(kind), keys.stream()));
    }

    /** The same for the jobs of another node. */
    public ClientSteps addLogSource(NodeView node, List<String> keys) throws CommandException {
        return add(
                "log-source",
                Stream.concat(Stream.of("node", SshTarget.require(node), SshTarget.address(node)), keys.stream()));
    }

    /** {@code lines} is as for {@link #log}. */
    public ClientSteps printLogTable(String format, String lines, boolean follows) {
        return add("log-table", Stream.of(format, lines, follows ? "yes" : ""));
    }

    /**
     * A running job's time limit, which a process of its user keeps.
     *
     * @param secondsLeft empty to remove the limit
     * @param log empty for a job in the foreground
     */
    public record NewLimit(RunningProcess process, String secondsLeft, boolean hadLimit, String log) {}

    /** Prints the report once {@code lib/job-edit} has changed the job. */
    public ClientSteps edit(long number, String id, long first, String time, Optional<NewLimit> limit, String report) {
        Stream<String> running = limit.stream()
                .flatMap(each -> Stream.of(
                        identities(List.of(each.process)), each.secondsLeft, each.hadLimit ? "yes" : "", each.log));
        return add("edit", Stream.concat(Stream.of(report, number, id, first, time), running));
    }

    /** Prints the report once Slurm has accepted the change. An empty time keeps the limit. */
    public ClientSteps editInSlurm(String id, boolean goesFirst, String time, String report) {
        return add("slurm-edit", Stream.of(report, id, goesFirst ? "yes" : "", time));
    }

    /** Prints the label and the command in a job file, or else the fallback. */
    public ClientSteps printCommand(String file, String label, String fallback) {
        return add("command", Stream.of(file, label, fallback));
    }

    /**
     * Names jobs of one node that may have a snapshot, for {@code lib/snapshot-steps}.
     *
     * @param node empty if it's another node, and must not be asked
     */
    public ClientSteps snapshots(NodeId id, Optional<NodeView> node, List<String> jobs) {
        List<String> place = List.of(id.value(), "", "");
        try {
            if (node.isPresent() && node.get().self()) {
                place = List.of("", "", "");
            } else if (node.isPresent()) {
                place = List.of(id.value(), SshTarget.require(node.get()), SshTarget.address(node.get()));
            }
        } catch (CommandException e) {
            // The node moves its results by itself.
        }
        return add("snapshots", Stream.concat(place.stream(), jobs.stream()));
    }

    /** The reruns that follow get these {@code --OPTION=VALUE}. */
    public ClientSteps change(List<String> options) {
        return options.isEmpty() ? this : add("change", options.stream());
    }

    /** The next rerun has this time limit instead of its job file's, unless a change sets one. Null is none. */
    public ClientSteps limit(@Nullable Duration limit) {
        return add("limit", Stream.of(limit == null ? "" : limit.toSeconds() + "s"));
    }

    /** Has Slurm cancel jobs. If it refuses, the command exits. */
    public ClientSteps cancelInSlurm(List<String> ids, boolean isForced) {
        return ids.isEmpty()
                ? this
                : add("scancel", Stream.concat(Stream.of(isForced ? "KILL" : "TERM"), ids.stream()));
    }

    /**
     * For a job that was handed to Slurm, but has no record: the client looks for the caller's own files.
     *
     * @param step {@code result}, {@code log} or {@code rerun}, as {@code lib/slurm-steps} describes them
     * @param missing what to report if there are none
     */
    public ClientSteps fromJobFile(String step, String slurmJob, CommandException missing, String... arguments) {
        return add(
                "slurm-" + step,
                Stream.concat(Stream.of(slurmJob, missing.code(), missing.getMessage()), Stream.of(arguments)));
    }

    /** Runs a command of {@code corelink} on another node. */
    public ClientSteps forward(NodeView node, String verb, List<String> arguments) throws CommandException {
        return add(
                "ssh",
                Stream.concat(
                        Stream.of(
                                SshTarget.require(node), SshTarget.address(node), verb, CommandSyntax.FORWARDED.name()),
                        arguments.stream()));
    }

    /** If the caller has the files of all these Slurm jobs, it's no error that their node can't be reached. {@link #orUseFiles} must follow. */
    public ClientSteps findFiles(List<String> slurmJobs) {
        return add("slurm-files", slurmJobs.stream());
    }

    /** Stands in for a {@link #forward} that can't be tried. */
    public ClientSteps unreachable(CommandException reason) {
        return add(
                "unreachable",
                Stream.of(
                        reason.code(),
                        PrintableText.clean(String.valueOf(reason.getMessage()), LocalConnection.MAX_FIELD_BYTES)));
    }

    /** Takes these steps if the node wasn't reached, and {@link #findFiles} has found the files. */
    public ClientSteps orUseFiles(ClientSteps steps) {
        steps.text
                .toString()
                .lines()
                .forEach(step -> text.append("otherwise\u001f").append(step).append('\n'));
        return findFiles(List.of());
    }

    /** Replaces the output of the last {@link #forward} if that couldn't start its command. */
    public ClientSteps orPrint(List<String> lines) {
        lines.forEach(line -> add("fallback", Stream.of(line)));
        return this;
    }

    /** Ends with a call of the same command with these arguments. */
    public ClientSteps next(List<String> arguments) {
        return add("again", Stream.concat(Stream.of("0"), arguments.stream()));
    }

    /** The same after a pause, for a command that has been waiting since that time. */
    public ClientSteps again(Instant since, Instant now, List<String> arguments) {
        long millis = Math.clamp(
                Duration.between(since, now).toMillis() / DELAY_DIVISOR, MIN_DELAY.toMillis(), MAX_DELAY.toMillis());
        return add(
                "again",
                Stream.concat(
                        Stream.of(millis / 1_000.0, SINCE.name() + "=" + since.toEpochMilli()), arguments.stream()));
    }

    /** The time of the first call, if this one comes from {@link #again}. */
    public static Optional<Instant> since(CommandArguments arguments) {
        return arguments
                .get(SINCE)
                .filter(text -> text.matches("[0-9]{1,15}"))
                .map(text -> Instant.ofEpochMilli(Long.parseLong(text)));
    }

    public LocalReply reply() {
        return new LocalReply(LocalReply.STEPS, text.toString(), "");
    }

    /** These steps, followed by those of a reply. */
    public LocalReply before(LocalReply steps) {
        text.append(steps.output());
        return reply();
    }

    static String withStyledWarnings(String steps, CommandStyle style) {
        return Stream.of(steps.split("\n", -1))
                .map(step -> step.startsWith("warn") ? style.apply(step) : step)
                .collect(Collectors.joining("\n"));
    }
}
