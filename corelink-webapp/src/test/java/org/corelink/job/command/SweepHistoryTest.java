package org.corelink.job.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.cluster.search.JobWords.Mode;
import org.corelink.job.command.SweepHistory.Attempt;
import org.corelink.job.list.JobList;
import org.corelink.job.list.JobPeriod;
import org.corelink.shared.JsonObject;
import org.corelink.ui.terminal.CommandArguments;
import org.junit.jupiter.api.Test;

/** Random histories of submitting, moving, pausing, failing and rerunning, over days. */
class SweepHistoryTest {
    private static final int SEEDS = 400;

    /** The steps of {@code logs --all --tail 1}. Rows and sections are by short IDs. */
    private record Table(Map<String, JsonObject> rows, Map<String, List<String>> sections, String warnings) {
        static Table of(JobLookup jobs, String search) throws Exception {
            CommandArguments arguments =
                    CommandArguments.parse(JobSyntax.LOGS, List.of("--all", "--json", "--tail", "1", search));
            Map<String, JsonObject> rows = new LinkedHashMap<>();
            Map<String, String> ids = new HashMap<>();
            Map<String, List<String>> sections = new HashMap<>();
            StringBuilder warnings = new StringBuilder();
            for (String line : new LogTableAction(jobs, arguments)
                    .ofSearch()
                    .output()
                    .lines()
                    .toList()) {
                List<String> step = List.of(line.split("\u001f", -1));
                if (step.getFirst().equals("warn")) {
                    warnings.append(step.get(1)).append('\n');
                } else if (step.getFirst().equals("log-job") && step.get(1).equals("label")) {
                    JsonObject row = JsonObject.read(step.get(3));
                    rows.put(row.requiredText("shortId"), row);
                    ids.put(step.get(2), row.requiredText("shortId"));
                } else if (step.getFirst().equals("log-job")) {
                    sections.put(ids.get(step.get(2)), step.subList(3, 6));
                }
            }
            return new Table(rows, sections, warnings.toString());
        }
    }

    private static List<Attempt> ofSweep(SweepHistory history) {
        return history.attempts.stream()
                .filter(job -> job.user.equals(SweepHistory.USER) && job.grid.equals("p1"))
                .toList();
    }

    @Test
    void tableCoversTheGridAndEverySuccessWithTrueSettingsAndOwnOutput() throws Exception {
        Map<String, Integer> seen = new TreeMap<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            SweepHistory history = new SweepHistory(seed);
            List<Attempt> kept =
                    ofSweep(history).stream().filter(history::isKept).toList();
            if (!kept.isEmpty()) {
                Table table = Table.of(
                        history.lookup(SweepHistory.USER),
                        "sweep:" + kept.get((int) (seed % kept.size())).id() + "+");
                String name = "seed " + seed;
                checkRows(history, kept, table, name);
                checkSettings(history, kept, table, name, seen);
                checkOutput(history, kept, table, name, seen);
            }
        }
        assertThat(seen)
                .containsOnlyKeys("changed", "unknown changes", "own section", "doubtful")
                .allSatisfy((_, count) -> assertThat(count).isGreaterThan(5));
    }

    private static void checkRows(SweepHistory history, List<Attempt> kept, Table table, String name) {
        List<Attempt> expected = kept.stream()
                .filter(job -> job.result == null
                        || job.hasSucceeded()
                        || kept.stream().noneMatch(other -> other.rerunOf.equals(job.id())))
                .sorted(Comparator.comparingInt(job -> job.place))
                .toList();
        List<String> ids = expected.stream().map(Attempt::id).toList();
        if (kept.size() == ofSweep(history).size()) {
            assertThat(table.rows.keySet()).as(name).containsExactlyElementsOf(ids);
            assertThat(expected.stream().map(job -> job.place).distinct())
                    .as(name)
                    .hasSize(6);
            assertThat(table.warnings).as(name).doesNotContain("are missing");
        } else {
            assertThat(table.warnings).as(name).contains("missing, because their records are gone");
            assertThat(ids).as(name).containsAll(table.rows.keySet());
            boolean isFirstGeneration = kept.stream().anyMatch(job -> job.sweep.equals("p1"));
            Stream<Attempt> linked = expected.stream()
                    .filter(job -> ofSweep(history).stream()
                            .anyMatch(first ->
                                    first.sweep.equals("p1") && first.id().equals(job.rerunOf)));
            if (isFirstGeneration
                    && table.rows.keySet().stream()
                            .anyMatch(id ->
                                    kept.stream().anyMatch(job -> job.id().equals(id) && job.sweep.equals("p1")))) {
                assertThat(table.rows.keySet())
                        .as(name)
                        .containsAll(linked.map(Attempt::id).toList());
            }
        }
    }

    private static void checkSettings(
            SweepHistory history, List<Attempt> kept, Table table, String name, Map<String, Integer> seen) {
        boolean isComplete = kept.size() == ofSweep(history).size();
        for (Attempt job :
                kept.stream().filter(each -> table.rows.containsKey(each.id())).toList()) {
            String shown = table.rows.get(job.id()).text("settings").orElse("");
            if (shown.contains("(changes unknown)")) {
                assertThat(job.rerunOf).as(name).isNotEmpty();
                assertThat(job.settings).as(name).startsWith(shown.substring(0, shown.indexOf(" +")));
                seen.merge("unknown changes", 1, Integer::sum);
            } else if (isComplete || (!shown.isEmpty() && !history.hasOldNode())) {
                assertThat(shown).as(name + ", " + job.id()).isEqualTo(job.settings);
                seen.merge("changed", shown.contains("+") ? 1 : 0, Integer::sum);
            }
        }
    }

    private static void checkOutput(
            SweepHistory history, List<Attempt> kept, Table table, String name, Map<String, Integer> seen) {
        for (Attempt job : kept.stream()
                .filter(each -> table.sections.containsKey(each.id()))
                .toList()) {
            List<String> section = table.sections.get(job.id());
            long start = Long.parseLong(section.get(1));
            long end = section.get(2).isEmpty() ? Long.MAX_VALUE : Long.parseLong(section.get(2));
            List<Attempt> writers = history.attempts.stream()
                    .filter(other -> history.file(other).equals(history.file(job)))
                    .toList();
            assertThat(section.getFirst()).as(name).isEqualTo(job.log);
            if (Pattern.compile("share a log.* " + job.id() + "\\b")
                    .matcher(table.warnings)
                    .find()) {
                assertThat(writers).as(name).hasSizeGreaterThan(1);
                seen.merge("doubtful", 1, Integer::sum);
            } else {
                assertThat(writers.stream()
                                .flatMap(other -> other.lines.stream())
                                .filter(line -> line >= start && line < end))
                        .as(name + ", " + job.id())
                        .containsExactlyElementsOf(job.lines);
                seen.merge("own section", start > 0 || end < Long.MAX_VALUE ? 1 : 0, Integer::sum);
            }
        }
    }

    @Test
    void onlyThePlusSignWidensASearchAndWithoutItTheRestIsNamed() throws Exception {
        int notes = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            SweepHistory history = new SweepHistory(seed);
            if (!ofSweep(history).stream().allMatch(history::isKept)) {
                continue;
            }
            JobLookup jobs = history.lookup(SweepHistory.USER);
            String first = ofSweep(history).getFirst().id();
            List<Attempt> queued =
                    ofSweep(history).stream().filter(Attempt::isQueued).toList();
            List<Attempt> original =
                    queued.stream().filter(job -> job.rerunOf.isEmpty()).toList();
            List<String> plain = List.of("mine", "queued", "sweep:" + first);
            JobSearch search = new JobSearch(jobs, plain, JobPeriod.HOUR);
            JobList found = jobs.search(search.all(), plain, Mode.SCRIPT);
            Optional<String> note = search.describeRest(found, Mode.STRICT, _ -> true);
            List<String> whole = List.of("queued", "sweep:" + first + "+");

            assertThat(ids(found))
                    .containsExactlyInAnyOrderElementsOf(
                            original.stream().map(Attempt::id).toList());
            assertThat(ids(jobs.search(new JobSearch(jobs, whole, JobPeriod.HOUR).all(), whole, Mode.STRICT)))
                    .containsExactlyInAnyOrderElementsOf(
                            queued.stream().map(Attempt::id).toList());
            assertThat(note.isPresent()).isEqualTo(queued.size() > original.size());
            if (note.isPresent()) {
                assertThat(note.get())
                        .contains("out " + (queued.size() - original.size()) + " ")
                        .endsWith("sweep:" + first + "+");
                notes++;
            }
        }
        assertThat(notes).isGreaterThan(SEEDS / 10);
    }

    @Test
    void colleagueSeesNoSettings() {
        for (long seed = 0; seed < 20; seed++) {
            JobLookup jobs = new SweepHistory(seed).lookup("chen");

            assertThat(jobs.arguments(jobs.list(JobPeriod.ALL))).isEmpty();
        }
    }

    private static List<String> ids(JobList list) {
        return list.entries().stream().map(entry -> entry.facts().shortId()).toList();
    }
}
