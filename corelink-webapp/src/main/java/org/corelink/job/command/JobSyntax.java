package org.corelink.job.command;

import static org.corelink.ui.terminal.CommandSyntax.FORWARDED;
import static org.corelink.ui.terminal.CommandSyntax.JSON;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.job.list.JobList;
import org.corelink.job.list.UnlistedNode;
import org.corelink.job.reservation.ReservationSyntax;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.CommandSyntax.Operands;
import org.corelink.ui.terminal.CommandSyntax.Option;

/** The commands that act on jobs. */
public final class JobSyntax {
    private static final Pattern ARGUMENTS_TERM = Pattern.compile("(?i)\\bargs!?[:=]");
    private static final Pattern SWEEP_TERM = Pattern.compile("(?i)\\bsweep[:=]");

    public static final Option FOLLOW =
            new Option(List.of("-f", "--follow"), CommandSyntax.Arity.NONE, "", "Keep printing until the job ends.");
    static final Option TAIL = new Option(
            List.of("-n", "--tail"),
            CommandSyntax.Arity.ONE,
            "N",
            "Start with the job's last N lines. A progress bar counts as its last state.");
    static final Option YES = new Option(
            List.of("-y", "--yes"),
            CommandSyntax.Arity.NONE,
            "",
            "Don't ask before acting on the jobs that a search finds.");
    static final Option NODE = Option.value(
            "--node",
            "NODE",
            "Submit them to this node, or with any or a list to the one with the most room (default: their own).");
    static final Option ALL = Option.flag("--all", "Also search jobs that ended more than 24 hours ago.");

    static final Option ALL_LOGS = Option.flag(
            ALL.name(), "Print the log of every match. With --tail 1, that's a table of their states and last lines.");

    /** For the part of a table that another node has. */
    static final Option TAGGED = Option.flag("--tagged", "");

    /** Prints no log, and returns when the jobs are over. */
    static final Option UNTIL_OVER = Option.flag("--until-over", "");

    /** Marks IDs that a search has found. Their own node knows best whether they have been rerun. */
    static final Option FOUND = Option.flag("--found", "");

    static final Option FORCE = Option.flag("--force", "Send SIGKILL instead of SIGTERM. The job can't save its work.");
    static final Option AGAIN = Option.flag(
            "--again", "Send SIGTERM even if the job has just got one. Many programs then exit without saving.");

    public static final CommandSyntax LOGS = new CommandSyntax(
            "logs",
            "Print a job's log",
            "Only jobs of corelink run -d have a log. Logs on other nodes are read over SSH. --json prints the log's"
                    + " path. With several jobs, each line starts with its job's ID and the settings that differ, and"
                    + " --json prints an object for each line. Without an ID, it lists your jobs, or prints the Docker"
                    + " container's log if there is one.",
            new Operands(
                    "ID|SEARCH",
                    true,
                    "Jobs such as 17, ws2/17 or slurm/4711, or a search such as a name. Without --all, the"
                            + " last match to start is taken."),
            List.of(FOLLOW, TAIL, ALL_LOGS, JSON, FORWARDED, TAGGED, UNTIL_OVER, ClientSteps.SINCE),
            List.of(
                    "corelink logs 17",
                    "corelink logs -f --tail 20 ws2/17",
                    "corelink logs --all --tail 1 sweep:ws2/17+"));

    public static final CommandSyntax WAIT = new CommandSyntax(
            "wait",
            "Wait for jobs to end, and print their results",
            "Exits with 0 if all jobs succeeded, and otherwise with the code of the first one that didn't. A signal"
                    + " counts as 128 plus its number, and a job without a code of its own as 125. --json prints a line"
                    + " for each job.",
            new Operands(
                    "ID|SEARCH",
                    true,
                    "Jobs such as 17 and ws2/17, or a search for queued and running jobs. It includes the results that"
                            + " their sweep already has."),
            List.of(JSON, FORWARDED, ClientSteps.SINCE),
            List.of("corelink wait 17 ws2/18", "corelink wait mine"));

    public static final CommandSyntax KILL = new CommandSyntax(
            "kill",
            "Kill running jobs, and cancel queued ones",
            "Sends SIGTERM to a job's GPU processes, then to its helpers, and waits up to 10 seconds for them to exit."
                + " If Slurm has ended the job, it waits up to 30 seconds for the result. Admins can also kill other"
                + " users' jobs. Other nodes are reached over SSH. --json prints a line for each job. cancel is the"
                + " same command.",
            new Operands(
                    "ID|SEARCH",
                    true,
                    "Jobs such as 17 and ws2/17, or a search. A search lists its matches and asks first."),
            List.of(FORCE, AGAIN, YES, JSON, FORWARDED, ClientSteps.SINCE),
            List.of("corelink kill 17", "corelink kill mine queued"));

    public static final CommandSyntax RERUN = new CommandSyntax(
            "rerun",
            "Submit detached jobs again, and print their new IDs",
            "Each gets the arguments, directory and environment that it had, with your changes. A queued job is"
                + " cancelled first. A search only finds your own jobs, and skips those that are running or have been"
                + " rerun. Other nodes are reached over SSH. --json prints a line for each job.",
            new Operands(
                    "ID|SEARCH",
                    true,
                    "Jobs such as 17 and ws2/17, or a search. A search lists its matches and asks first."),
            List.of(
                    NODE,
                    RerunChange.GPUS,
                    ReservationSyntax.SEARCH,
                    ReservationSyntax.TIME,
                    ReservationSyntax.SHARE,
                    ReservationSyntax.FIRST,
                    RerunChange.ENV,
                    RerunChange.ARGS,
                    ALL,
                    YES,
                    JSON,
                    FORWARDED,
                    FOUND,
                    RerunChange.ARG,
                    RerunChange.APPLIES),
            List.of(
                    "corelink rerun 17",
                    "corelink rerun failed",
                    "corelink rerun cause:oom sweep:ws2/17+ --args --batch 16",
                    "corelink rerun queued --node any"));

    public static final CommandSyntax EDIT = new CommandSyntax(
            "edit",
            "Put your queued jobs first, or change a time limit",
            "A time limit counts from the job's start, and can also be changed while it runs. Other nodes are reached"
                    + " over SSH. To change anything else, use corelink rerun.",
            new Operands(
                    "ID|SEARCH",
                    true,
                    "Your jobs, such as 17 and ws2/17, or a search. A search lists its matches and asks first."),
            List.of(ReservationSyntax.FIRST, ReservationSyntax.TIME, YES, JSON, FORWARDED),
            List.of("corelink edit 17 --first", "corelink edit sweep:ws2/17+ --time 12h"));

    private JobSyntax() {}

    /** Lists the jobs that a search has found, and asks unless the user has agreed in advance. {@code verb} starts the question, and {@code changes} ends it. */
    static void confirm(
            String verb,
            String changes,
            JobList found,
            Supplier<Map<String, String>> differing,
            CommandArguments given,
            ClientTerminal terminal,
            ClientSteps steps)
            throws CommandException {
        int count = found.entries().size();
        if (given.has(YES)) {
            // LeftOutNodes has named the others.
            List<UnlistedNode> partial = found.unlisted().stream()
                    .filter(node -> node.reason() != UnlistedNode.Reason.UNENCRYPTED
                            && node.reason() != UnlistedNode.Reason.NOT_SHARED
                            && node.reason() != UnlistedNode.Reason.LOADING)
                    .toList();
            JobTable.notes(new JobList(found.time(), found.entries(), partial, found.period()))
                    .forEach(steps::warn);
        } else if (given.has(JSON)) {
            throw CommandException.usage("With --json, a search needs --yes. Nothing was changed.");
        } else {
            steps.print(JobTable.lines(found, String.join(" ", given.words()), differing.get(), terminal))
                    .confirm(verb + (count == 1 ? " this job" : " these " + count + " jobs") + changes + "?");
        }
    }

    static boolean searchesArguments(CommandArguments given) {
        return ARGUMENTS_TERM.matcher(String.join(" ", given.words())).find();
    }

    /** Whether a call can show or search the arguments of jobs on other nodes. One job's details come from its own node. */
    public static boolean needsArguments(CommandSyntax command, CommandArguments given, ClientTerminal terminal) {
        if (given.has(FORWARDED) || given.has(UNTIL_OVER)) {
            return false;
        }
        boolean areIds = JobLookup.areIds(given.words());
        boolean isOneJob = areIds && JobLookup.split(given.words()).size() == 1;
        if (command.equals(LOGS)) {
            return searchesArguments(given);
        }
        if (command.equals(TerminalSyntax.JOBS) && given.has(JSON)) {
            return searchesArguments(given)
                    || (areIds && !isOneJob)
                    || SWEEP_TERM.matcher(TerminalSyntax.search(given)).find();
        }
        boolean printsTable =
                command.equals(TerminalSyntax.JOBS) ? !isOneJob : !areIds && !given.has(YES) && !command.equals(WAIT);
        boolean hasColumn = terminal.columns().isPresent() || given.has(TerminalSyntax.LONG);
        return searchesArguments(given) || (printsTable && hasColumn && !given.has(JSON));
    }

    /** Whether a call needs the {@link LogNotes}: for a table, or because a job's node may be offline. */
    public static boolean needsLogNotes(CommandSyntax command, CommandArguments given, ClusterView view) {
        if (!command.equals(LOGS) || given.has(UNTIL_OVER)) {
            return false;
        }
        boolean hasSeveralIds = JobLookup.areIds(given.words())
                && JobLookup.split(given.words()).size() > 1;
        return given.has(ALL_LOGS)
                || given.has(TAGGED)
                || hasSeveralIds
                || !view.nodes().stream().allMatch(NodeView::isAlive);
    }

    /** The flags to pass on to another call, followed by the jobs. */
    static List<String> arguments(CommandArguments given, List<Option> flags, List<JobId> ids) {
        return Stream.concat(flags.stream().filter(given::has).map(Option::name), JobId.arguments(ids).stream())
                .toList();
    }
}
