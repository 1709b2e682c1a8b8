package org.corelink.job.command;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.job.cluster.WholeSweep;
import org.corelink.job.list.JobCells;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobSettings;
import org.corelink.job.list.SweepLookup;
import org.corelink.job.page.SweepParameters;
import org.corelink.job.page.SweepRow;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.TerminalTime;

/** The settings of a table's rows, and the sweeps that each take the place of their jobs there. */
@Impure
final class SweepFolds {
    private static final int MAX_CAUSES = 3;

    /** Both are by the IDs of entries. */
    private final Map<String, String> arguments;

    private final Map<String, Fold> folds = new HashMap<>();

    /** A sweep's row. {@code cells} are by the titles of their columns. */
    record Fold(String search, String state, Map<String, String> cells, String detail) {}

    /** Folds nothing. */
    SweepFolds(Map<String, String> arguments) {
        this.arguments = arguments;
    }

    /** {@code all} is the list before the search. */
    SweepFolds(
            JobLookup jobs, SweepLookup sweeps, JobList shown, JobList all, boolean isFolded, ClientTerminal terminal) {
        List<WholeSweep> folded = isFolded ? sweeps.folded(shown) : List.of();
        JobList whole = sweeps.extend(all, folded);
        JobSettings settings = jobs.settings(whole, sweeps.index());
        arguments = settings.texts(shown.entries());
        TerminalTime time = new TerminalTime(all.time(), terminal.zone());
        for (SweepRow sweep : SweepRow.of(folded, whole, sweeps.index())) {
            Fold fold = describe(sweep, settings, jobs, time);
            sweep.attempts().forEach(entry -> folds.put(entry.id(), fold));
        }
    }

    private static Fold describe(SweepRow sweep, JobSettings settings, JobLookup jobs, TerminalTime time) {
        Map<String, String> cells = Map.of(
                "ID", sweep.search(),
                "STATE", sweep.label(),
                "USER", sweep.user(),
                "NAME", sweep.name(),
                "ARGUMENTS",
                        String.join(
                                ", ",
                                SweepParameters.of(sweep.attempts(), settings).names()),
                "NODES", sweep.nodes(),
                "GPUS", sweep.gpus() == 0 ? "-" : Long.toString(sweep.gpus()),
                "TIME", sweep.elapsed(jobs.now()).map(JobCells::shortDuration).orElse("-"),
                "ENDED", sweep.end().map(time::format).orElse(""));
        String causes = sweep.causes().stream()
                .limit(MAX_CAUSES)
                .map(cause -> cause.count() + " " + cause.text())
                .collect(Collectors.joining(", "));
        String detail = Stream.of(
                        sweep.describeSize() + ", submitted " + time.format(sweep.submitted()) + ": "
                                + String.join(" · ", sweep.progress(jobs.now())) + ".",
                        causes.isEmpty() ? "" : "Causes: " + causes + ".",
                        sweep.describeOffline(jobs.view()),
                        sweep.waitText())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" "));
        return new Fold(sweep.search(), sweep.state(), cells, detail);
    }

    /** The list with only the first entry of each sweep. */
    JobList fold(JobList list) {
        Set<String> listed = new HashSet<>();
        return list.filter(
                entry -> find(entry).map(fold -> listed.add(fold.search)).orElse(true));
    }

    Optional<Fold> find(JobEntry entry) {
        return Optional.ofNullable(folds.get(entry.id()));
    }

    /** Empty for none. */
    String arguments(JobEntry entry) {
        return arguments.getOrDefault(entry.id(), "");
    }
}
