package org.corelink.job.reservation;

import static org.corelink.ui.terminal.CommandException.usage;
import static org.corelink.ui.terminal.CommandSyntax.JSON;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.shared.text.TypedEnd;
import org.corelink.shared.text.TypedIndexes;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.CommandSyntax.Operands;
import org.corelink.ui.terminal.CommandSyntax.Option;

/** The commands that give out GPUs, or keep jobs off them. */
public final class ReservationSyntax {
    /** For those who type Slurm's {@code hold} or {@code release} with a job. */
    public static final String NO_PAUSE =
            "Jobs can't be paused. To submit a cancelled job again, use 'corelink rerun'.";

    static final Option COUNT = new Option(
            List.of("-n", "--gpus"), CommandSyntax.Arity.ONE, "N", "Use this many GPUs on one node (default: 1).");
    public static final Option SEARCH =
            Option.value("--search", "SEARCH", "Only use GPUs that match, such as h100 or 'vram>=40'.");
    static final Option FOR = Option.words("--for", "DURATION", "End after this long, such as 2h, 3d or 02:00:00.");
    static final Option UNTIL =
            Option.words("--until", "TIME", "End at this time, such as 18:00, 'tomorrow 9:00' or Friday.");
    public static final Option TIME = Option.value(
            "--time",
            "DURATION",
            "Kill the job after it has run this long, such as 8h, or none. It gets two minutes to save its work.");
    public static final Option SHARE =
            Option.value("--share", "N", "Let up to N of your detached jobs with the same N use one GPU.");
    public static final Option FIRST =
            Option.flag("--first", "Go ahead of your own queued jobs. Other users keep their turns.");
    static final Option FROM =
            Option.words("--from", "TIME", "The time at which the reservation starts, if that isn't now.");
    public static final Option NODE =
            Option.value("--node", "NODE", "Only use this node. Other nodes need an encrypted cluster.");
    static final Option GPU = Option.value("--gpu", "INDEXES", "Exactly these GPUs, such as 0,2 or 0-3.");
    static final Option NOTE = Option.value("--note", "TEXT", "Tell others what it's for, in up to 40 characters.");
    static final Option FIRM = Option.flag(
            "--firm",
            "With --from, make other users' jobs wait if they would run into it. A job without --time counts as 12"
                    + " hours.");
    static final Option ALL = Option.flag("--all", "Release all your reservations.");

    public static final Option REASON = Option.value("--reason", "TEXT", "Tell everyone why, in up to 32 characters.");

    private static final Option UNLISTED_NODE = Option.value(NODE.name(), NODE.label(), "");

    /** {@code lib/run} reads these options, because it must find the program, and also works with the servers of earlier releases. */
    public static final CommandSyntax RUN = new CommandSyntax(
            "run",
            "Run a command on free GPUs, or queue for them",
            "The command gets CUDA_VISIBLE_DEVICES, and keeps its GPUs until it exits, or until the end of --for or"
                    + " --until. It isn't killed then. Your reserved GPUs are used first, and stay reserved afterward."
                    + " Other users' reserved GPUs are never used.",
            new Operands(
                    "COMMAND",
                    true,
                    "The command and its arguments, optionally after a number of GPUs and NAME=value variables"
                            + " (default: your shell)."),
            List.of(
                    COUNT,
                    new Option(
                            List.of("-d", "--detach"),
                            CommandSyntax.Arity.NONE,
                            "",
                            "Store the job, print its ID and return. It stays queued or running after you log out, and"
                                    + " its output goes to a log."),
                    Option.value("--name", "NAME", "Name the job, in up to 40 characters (default: its script)."),
                    Option.value(
                            "--output",
                            "FILE",
                            "With -d, append the output to this file (default: a new file in"
                                    + " ~/.local/state/corelink)."),
                    Option.value(
                            NODE.name(),
                            NODE.label(),
                            "Run it on this node over SSH. With any or a list such as ws1,ws2, it's the one with the"
                                    + " most room, or Slurm's choice. A queued job never moves."),
                    Option.flag(
                            "--snapshot",
                            "Run it in a copy of the Git work tree as it is now. Ignored and large files are links. The"
                                    + " copy travels to a node that doesn't share the directory."),
                    Option.value(
                            "--export",
                            "WHICH",
                            "The variables that the job gets: all of yours (default), merge to add those of your login"
                                    + " on another node, or none but PATH and your Conda or virtual environment."),
                    new Option(
                            List.of("--param"),
                            CommandSyntax.Arity.REPEATED,
                            "NAME=VALUES",
                            "With -d, submit a job for each value, with {NAME} replaced. Write a list (a,b), a range"
                                    + " (1..8) or @FILE for its lines. Several parameters give every combination."),
                    Option.value(
                            "--max-running",
                            "N",
                            "With --param, run at most N of its jobs at a time, on all nodes together."),
                    Option.flag("--dry-run", "With -d, only print the commands."),
                    SEARCH,
                    TIME,
                    SHARE,
                    FIRST,
                    Option.words(
                            FOR.name(),
                            FOR.label(),
                            "Release the GPUs after this long, such as 2h. It isn't a time limit: the job goes on. See"
                                    + " --time."),
                    Option.words(UNTIL.name(), UNTIL.label(), "The same at a time, such as 18:00 or 'tomorrow 9:00'."),
                    Option.flag("--json", "With -d, print the job's ID as JSON."),
                    Option.flag("--no-wait", "Exit with code 7 instead of waiting if too few GPUs are free.")),
            List.of(
                    "corelink run -n 2 -- python train.py",
                    "corelink run -d --node any --name lr-3e-4 -- python train.py --lr 3e-4",
                    "corelink run -d --snapshot --param lr=1e-4,3e-4 -- python train.py --lr {lr}",
                    "corelink run --search 'vram>=40' BATCH=64 ./train.sh",
                    "corelink run"));

    public static final CommandSyntax RESERVE = new CommandSyntax(
            "reserve",
            "Reserve GPUs for a period of time",
            "Takes free GPUs on this node, or on another one if this node doesn't have enough, for up to 7 days."
                + " Prints the command to use them. To change the end of your reservation, name its GPUs with --gpu. A"
                + " reservation tells others that you need the GPUs, but doesn't lock them. corelink run gives you"
                + " your reserved GPUs first, and never gives them to anyone else. Exits with 6 if no node has that"
                + " many GPUs, and with 7 if too few are free.",
            new Operands("N", false, "Same as -n N."),
            List.of(COUNT, UNTIL, FOR, FROM, FIRM, NODE, GPU, SEARCH, NOTE, JSON),
            List.of(
                    "corelink reserve -n 2 --until 18:00",
                    "corelink reserve --node ws3 --gpu 0,1 --for 2h --note 'paper deadline'",
                    "corelink reserve -n 4 --search h100 --from 20:00 --until 8:00 --firm"));

    static final Option USER =
            Option.value("--user", "NAME", "Release all of this user's reservations, as an operator.");

    public static final CommandSyntax RELEASE = new CommandSyntax(
            "release",
            "Release your reservation",
            "If you have several reservations, lists them with the command for each. Running jobs aren't affected."
                    + " Operators can release other users' GPUs with --gpu.",
            new Operands("NODE", false, "Same as --node NODE."),
            List.of(NODE, GPU, FROM, ALL, USER, JSON),
            List.of("corelink release", "corelink release --node ws3 --gpu 1", "corelink release --all"));

    public static final CommandSyntax DRAIN = new CommandSyntax(
            "drain",
            "Start maintenance: keep new jobs off a node",
            "Its GPUs aren't offered as free, it takes no new reservations or corelink run jobs, and its alerts are"
                    + " silenced. Running jobs continue. Without --for or --until, maintenance lasts until you run"
                    + " corelink undrain. Slurm and Kubernetes have their own drain commands. Needs the admin role.",
            new Operands("NODE", false, "Another node, which is reached over SSH (default: this one)."),
            List.of(FOR, UNTIL, REASON, UNLISTED_NODE, JSON, CommandSyntax.FORWARDED),
            List.of(
                    "sudo corelink drain",
                    "corelink drain ws3 --for 4h --reason 'new fan'",
                    "sudo corelink drain --until tomorrow 9:00"));

    public static final CommandSyntax UNDRAIN = new CommandSyntax(
            "undrain",
            "End maintenance on a node",
            "Needs the admin role.",
            DRAIN.operands(),
            List.of(UNLISTED_NODE, JSON, CommandSyntax.FORWARDED),
            List.of("sudo corelink undrain"));

    private ReservationSyntax() {}

    /** The indexes of {@code --gpu}; empty without it. */
    static List<Integer> gpus(CommandArguments arguments) throws CommandException {
        String text = arguments.get(GPU).orElse(null);
        return text == null
                ? List.of()
                : TypedIndexes.parse(text)
                        .orElseThrow(() -> usage("\"" + text
                                + "\" isn't a list of GPU indexes. Use a list such as 0,2 or a range such as 0-3."));
    }

    /** The value of {@code --for} or {@code --until}, by its reader; empty without them. */
    public static Optional<Map.Entry<TypedEnd, String>> end(CommandArguments arguments) throws CommandException {
        if (arguments.has(FOR) && arguments.has(UNTIL)) {
            throw usage("Use either --for or --until, not both.");
        }
        return arguments
                .get(FOR)
                .map(text -> Map.entry(TypedEnd.FOR, text))
                .or(() -> arguments.get(UNTIL).map(text -> Map.entry(TypedEnd.UNTIL, text)));
    }
}
