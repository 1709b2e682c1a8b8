package org.corelink.job.command;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.search.JobWords.Mode;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.shared.text.TypedTime;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.TerminalTime;
import org.jspecify.annotations.Nullable;

/**
 * What {@code corelink jobs} lists, and in which form.
 *
 * @param since the earliest end of a listed job, if that is later than the period's; null otherwise
 * @param isUsualPeriod whether no option has chosen the period
 */
public record JobsOptions(
        Form form, JobPeriod period, @Nullable Instant since, boolean isUsualPeriod, ClientTerminal terminal) {
    public enum Form {
        TERMINAL,
        /** The table without IDs that scripts have always read. */
        PIPED,
        LONG,
        IDS,
        JSON
    }

    public static JobsOptions of(CommandArguments arguments, ClientTerminal terminal, Instant now)
            throws CommandException {
        Form form = form(arguments, terminal);
        Optional<String> typed = arguments.get(TerminalSyntax.SINCE);
        if (typed.isEmpty()) {
            boolean isAll = arguments.has(TerminalSyntax.ALL);
            JobPeriod usual = form == Form.PIPED || form == Form.JSON ? JobPeriod.HOUR : JobPeriod.DAY;
            return new JobsOptions(form, isAll ? JobPeriod.ALL : usual, null, !isAll, terminal);
        }
        List<Instant> times = TypedTime.readPast(typed.get(), now, terminal.zone(), 0);
        if (times.size() != 1 || times.getFirst().isAfter(now)) {
            throw CommandException.usage(
                    "--since needs a duration or one time in the past, such as 12h, 18:00, yesterday or"
                            + " 2026-12-24T18:00.");
        }
        JobPeriod period = Stream.of(JobPeriod.values())
                .filter(each -> !now.minus(each.length()).isAfter(times.getFirst()))
                .findFirst()
                .orElse(null);
        return new JobsOptions(
                form,
                period == null ? JobPeriod.ALL : period,
                period == null ? null : times.getFirst(),
                false,
                terminal);
    }

    private static Form form(CommandArguments arguments, ClientTerminal terminal) throws CommandException {
        List<Form> chosen = Stream.of(
                        Map.entry(TerminalSyntax.LONG, Form.LONG),
                        Map.entry(TerminalSyntax.QUIET, Form.IDS),
                        Map.entry(CommandSyntax.JSON, Form.JSON))
                .filter(each -> arguments.has(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        if (chosen.size() > 1) {
            throw CommandException.usage("Use only one of --long, --quiet and --json.");
        }
        return chosen.stream().findFirst().orElse(terminal.columns().isPresent() ? Form.TERMINAL : Form.PIPED);
    }

    /** {@code -q} and {@code --json} select the same jobs in a terminal as in a script. */
    Mode searchMode() {
        return terminal.columns().isPresent() && (form == Form.TERMINAL || form == Form.LONG)
                ? Mode.INTERACTIVE
                : Mode.SCRIPT;
    }

    /** Leaves out the jobs that ended too early. */
    public JobList limit(JobList list) {
        return since == null ? list : list.endedSince(since);
    }

    /** Standard output, for any form but JSON. */
    public List<String> lines(JobList list, String search, Map<String, String> arguments) {
        return lines(list, search, new SweepFolds(arguments));
    }

    List<String> lines(JobList list, String search, SweepFolds folds) {
        if (form == Form.IDS) {
            return list.entries().stream()
                    .map(entry -> StyledLine.printable(entry.facts().shortId()))
                    .filter(id -> !id.isEmpty())
                    .toList();
        }
        String span = since == null
                ? "in the last " + list.period().text()
                : "since " + new TerminalTime(list.time(), terminal.zone()).format(since);
        return JobTable.lines(
                folds.fold(list), search, JobTable.counts(list, span, terminal), folds, terminal, form == Form.LONG);
    }

    /** What standard output leaves out, as lines for standard error. {@code older} is the number of earlier matches that a terminal would get. */
    public List<String> omissions(JobList list, int older) {
        if (form == Form.IDS) {
            long withoutId = list.entries().stream()
                    .filter(entry -> entry.facts().shortId().isEmpty() && entry.group() != JobEntry.State.RESERVED)
                    .count();
            return Stream.concat(
                            JobTable.notes(list).stream(),
                            Stream.of("Matching jobs without an ID, on nodes of an earlier release: " + withoutId)
                                    .filter(_ -> withoutId > 0))
                    .toList();
        }
        String missing = Stream.of(
                        list.entries().stream()
                                        .anyMatch(entry ->
                                                !entry.facts().shortId().isEmpty())
                                ? "job IDs"
                                : "",
                        older == 0 ? "" : older == 1 ? "1 older match" : Quantity.count(older) + " older matches")
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" and "));
        return form != Form.PIPED || missing.isEmpty()
                ? List.of()
                : List.of("Piped output leaves out " + missing + ". To get what a terminal shows, add --long.");
    }
}
