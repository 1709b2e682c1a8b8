package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.corelink.host.ProcessTrees.Tree;
import org.corelink.host.ProcessTrees.Way;
import org.corelink.host.real.ProgramCache;
import org.corelink.host.real.RealPrograms;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsMachinePids;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The long trees of {@link EndingTableIT}'s table. */
@RealPrograms("pytorch")
@NeedsMachinePids
@NeedsPrograms({"gcc", "python3", "make", "tmux"})
class RealEndingsIT {
    private static final int GPUS = 16;
    private static final Duration LIMIT = Duration.ofSeconds(45);

    /** One way for each program that sends the signals. The slow save takes two minutes, so only these have it. */
    private static final Set<Way> SENDERS = Set.of(Way.OWNER_KILLS, Way.ADMIN_KILLS, Way.TIME_LIMIT_WITHOUT_SERVER);

    @TempDir
    Path folder;

    @BeforeEach
    void mountPyTorch() throws Exception {
        Path target = Files.createDirectory(folder.resolve("pytorch"));
        assertThat(Shell.run("mount", "--bind", "-r", ProgramCache.DIRECTORY + "/pytorch/conda-forge", target + ""))
                .isEqualTo("\n0");
    }

    @AfterEach
    void unmount() throws Exception {
        assertThat(Shell.run("umount", "--lazy", folder + "/pytorch")).isEqualTo("\n0");
    }

    @ParameterizedTest
    @EnumSource
    void pyTorchSavesAndASlowTrainingGetsItsTwoMinutes(Way way) throws Exception {
        List<Tree> trees = ProcessTrees.all().stream()
                .filter(tree -> tree.is("long"))
                .filter(tree -> SENDERS.contains(way) || !tree.name().equals("slow save"))
                .toList();
        Path directory = createNodeDirectory("node");
        try (QueueHost node = new QueueHost(directory, GPUS)) {
            ProcessTrees.assertEndedWell(
                    new ProcessTrees(node, directory, "").end(trees, way, LIMIT, Duration.ofMinutes(2)), way);
        }
    }

    /** The trees find PyTorch in it. */
    private Path createNodeDirectory(String name) throws Exception {
        Files.setPosixFilePermissions(folder, Files.getPosixFilePermissions(Path.of("/")));
        Path directory = Files.createDirectory(folder.resolve(name));
        Files.createSymbolicLink(directory.resolve("pytorch"), folder.resolve("pytorch"));
        return directory;
    }
}
