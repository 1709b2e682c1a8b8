package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.corelink.host.ProcessTrees.Outcome;
import org.corelink.host.ProcessTrees.Tree;
import org.corelink.host.ProcessTrees.Way;
import org.corelink.host.release.Artifacts;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs {@link EndingTableIT}'s trees with earlier releases, and checks that the table demands whatever one of them has saved. It already
 * demands that every tree ends promptly. Releases don't change, so this is in no suite: run it when the table changes.
 */
@NeedsRoot
@Prerequisites({"6a7261e4", "7349f959", "4a5e157f1"})
@NeedsPrograms({"gcc", "python3", "make", "tmux"})
class ReleasedEndings {
    /** 6a7261e4 has no time limits. */
    @ParameterizedTest
    @CsvSource({
        "6a7261e4, OWNER_KILLS",
        "7349f959, OWNER_KILLS",
        "7349f959, TIME_LIMIT",
        "4a5e157f1, OWNER_KILLS",
        "4a5e157f1, TIME_LIMIT"
    })
    void tableDemandsWhatTheReleaseSaved(String release, Way way, @TempDir Path folder) throws Exception {
        List<Tree> trees =
                ProcessTrees.all().stream().filter(tree -> !tree.is("long")).toList();
        Map<Tree, Outcome> outcomes;
        try (QueueHost node = new QueueHost(folder, trees.size(), Artifacts.applicationOf(release))) {
            outcomes = new ProcessTrees(node, folder, "").end(trees, way, Duration.ofMinutes(1), ProcessTrees.PROMPT);
        }

        outcomes.forEach((tree, outcome) -> System.out.printf("%s %s %-20s %s%n", release, way, tree.name(), outcome));
        assertThat(outcomes.values()).anyMatch(Outcome::isUploaded);
        assertThat(trees)
                .filteredOn(tree -> !tree.is("conflict"))
                .allMatch(tree -> tree.is("saves") || !outcomes.get(tree).isSaved())
                .allMatch(tree -> tree.is("uploads") || !outcomes.get(tree).isUploaded());
    }
}
