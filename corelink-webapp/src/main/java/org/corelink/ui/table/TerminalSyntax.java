package org.corelink.ui.table;

import static org.corelink.ui.terminal.CommandSyntax.JSON;

import java.util.List;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.CommandSyntax.Operands;
import org.corelink.ui.terminal.CommandSyntax.Option;

/** The commands that list the cluster. */
public final class TerminalSyntax {

    public static final Option ALL = new Option(
            List.of("-a", "--all"),
            CommandSyntax.Arity.NONE,
            "",
            "Include all finished jobs: 30 days for this node, and up to 7 for others.");

    public static final Option LONG =
            Option.flag("--long", "Print a terminal's table also into a pipe: with IDs, and 24 hours of results.");
    public static final Option QUIET = new Option(
            List.of("-q", "--quiet"), CommandSyntax.Arity.NONE, "", "Print only the IDs, with 24 hours of results.");
    public static final Option SINCE = Option.value(
            "--since", "TIME", "Include the jobs that ended since then, such as 12h, 18:00 or 'Fri 9:00'.");
    static final Option SEARCH = Option.value("--search", "SEARCH", "The same as the argument SEARCH.");
    public static final Option SORT = Option.value(
            "--sort", "COLUMNS", "Sort by these columns, such as -util,node. A minus puts the highest value first.");
    public static final Option COLUMNS =
            Option.value("--columns", "COLUMNS", "Show these columns, such as util,fan,clock,pcie.");
    public static final Option BY = Option.value(
            "--by",
            "gpu|node",
            "Show a row per GPU or per node (default: per node if a terminal would get over 64 rows).");
    public static final Option NAMES =
            Option.flag("--names", "Print only the node names, one per line. Never asks for a password.");

    public static final CommandSyntax NODES = new CommandSyntax(
            "nodes",
            "List nodes and GPUs, and who's using them",
            "",
            Operands.search("Show only the GPUs that match, such as free, mine, ws3, -busy, -u anna or 'util>80'."),
            List.of(SEARCH, SORT, COLUMNS, BY, JSON, NAMES),
            List.of("corelink nodes", "corelink nodes 2 free h100", "corelink nodes mine --columns util,fan,clock"));

    public static final CommandSyntax TOP = new CommandSyntax(
            "top",
            "Watch nodes and GPUs live",
            "With --json, prints the rows once, like nodes.",
            NODES.operands(),
            List.of(SEARCH, SORT, COLUMNS, BY, JSON),
            List.of("corelink top", "corelink top mine"));

    public static final CommandSyntax JOBS = new CommandSyntax(
            "jobs",
            "List running, queued and finished jobs, and reservations",
            "In a terminal, it lists active jobs and your recent results, and a search covers 24 hours. Piped output"
                    + " and --json have the last hour's results. An ID such as 17 or ws2/17 shows that job in detail.",
            Operands.search(
                    "Show only the jobs that match, such as mine, pending, train.py, -finished, -u anna or 'util<30'."),
            List.of(SEARCH, ALL, SINCE, LONG, QUIET, JSON, CommandSyntax.FORWARDED),
            List.of(
                    "corelink jobs",
                    "corelink jobs 17",
                    "corelink jobs mine",
                    "corelink jobs --all failed",
                    "corelink jobs --long failed",
                    "corelink jobs queued node:ws3",
                    "corelink jobs 'util<30' --json"));

    public static final CommandSyntax MODELS = new CommandSyntax(
            "models",
            "List the models being served, with load and endpoints",
            "",
            Operands.NONE,
            List.of(JSON),
            List.of());

    private TerminalSyntax() {}

    /** The search of the option and of the other arguments. */
    public static String search(CommandArguments arguments) {
        return String.join(" ", arguments.wordsWith(SEARCH)).strip();
    }
}
