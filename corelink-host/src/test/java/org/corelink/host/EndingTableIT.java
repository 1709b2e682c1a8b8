package org.corelink.host;

import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.corelink.host.ProcessTrees.Tree;
import org.corelink.host.ProcessTrees.Way;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** However a job is ended, it saves, no further training runs, and it exits promptly. {@link RealEndingsIT} has the long trees. */
@NeedsRoot
@NeedsPrograms({"gcc", "python3", "make", "tmux"})
class EndingTableIT extends SharedQueueHost {
    @Override
    int gpus() {
        return 16;
    }

    List<Way> ways() {
        return List.of(Way.values());
    }

    @ParameterizedTest
    @MethodSource("ways")
    void everyTreeEndsWell(Way way) throws Exception {
        List<Tree> trees = ProcessTrees.all().stream()
                .filter(tree -> !tree.is("long") && tree.suits(way))
                .toList();

        // The jobs of one table keep two cores busy, so the tables of other JVMs wait.
        try (FileChannel file = FileChannel.open(
                        Path.of("target/ending-table.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = file.lock()) {
            ProcessTrees.assertEndedWell(
                    new ProcessTrees(node, folder, "--share 3")
                            .end(trees, way, Duration.ofMinutes(1), ProcessTrees.PROMPT),
                    way);
        }
    }
}
