package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.host.release.SandboxDocker;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five users share eight GPUs by {@code corelink --run} while the console restarts again and again. The driver shows no use of a GPU, so only
 * the line keeps them apart. One program leaves a container behind, as {@code docker run -d} does.
 */
@NeedsRoot
@Prerequisites("docker")
@ExtendWith(SandboxDocker.class)
class RunTrialIT {
    private static final int GPUS = 8;
    private static final int USERS = 5;
    private static final String IMAGE = SandboxDocker.BASE_IMAGE;

    /** Writes the GPU, and the begin and the end of its use in hundredths of a second. */
    private static final String USE = "read -r a _ </proc/uptime; sleep %s; read -r b _ </proc/uptime;"
            + " echo \"$0 ${a/./} ${b/./}\" >%s/use-%s";

    @TempDir
    private Path folder;

    private record Use(int gpu, long begin, long end) {
        static Use read(Path file) {
            try {
                String[] words = Files.readString(file).strip().split(" ", -1);
                return new Use(Integer.parseInt(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }

    @Test
    void usersShareGpusWhileTheConsoleRestarts() throws Exception {
        share(16, 0, Duration.ofSeconds(8), 1);
    }

    @Test
    void twoHundredProgramsShareGpusWhileTheConsoleRestarts() throws Exception {
        share(200, 5, Duration.ofSeconds(20), 8);
    }

    /**
     * @param seconds length of a program; the tenths differ
     * @param pause for which the console runs before it restarts again
     */
    private void share(int programs, int seconds, Duration pause, int leastRestarts) throws Exception {
        long begin = System.nanoTime();
        int restarts = 0;
        Path uses = Files.createDirectory(folder.resolve("uses"));
        Files.setPosixFilePermissions(uses, PosixFilePermissions.fromString("rwxrwxrwx"));
        Path corelink = AssembledImage.copyForEverybody(folder).resolve("bin/corelink");
        try (GpuHost host = new GpuHost(folder, GPUS)) {
            List<Process> commands = new ArrayList<>();
            try {
                for (int i = 0; i < programs; i++) {
                    commands.add(start(host, corelink, uses, i, seconds, i == 3));
                }
                // At first while half of the commands or more still wait.
                long next = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
                while (commands.stream().anyMatch(Process::isAlive)) {
                    TimeUnit.MILLISECONDS.sleep(100);
                    if (System.nanoTime() > next) {
                        if (restarts++ % 2 == 0) {
                            host.killConsole();
                        } else {
                            host.stopConsole();
                        }
                        host.startConsole();
                        next = System.nanoTime() + pause.toNanos();
                    }
                }
                assertThat(commands).as("no command is lost").allMatch(command -> command.exitValue() == 0);
                assertThat(restarts).isGreaterThanOrEqualTo(leastRestarts);
                eventually(() ->
                        assertThat(files(uses)).as("the container ends, too").hasSize(programs + 1));
                assertThat(host.run(Integer.toString(GPUS), "--", "true"))
                        .as("no GPU is left reserved")
                        .endsWith("0");
                check(files(uses).stream().map(Use::read).toList());
            } finally {
                // After a failure, they would wait for ever.
                commands.forEach(Process::destroyForcibly);
            }
        }
        System.out.printf(
                "%d programs on %d GPUs in %d s, with %d restarts of the console%n",
                programs, GPUS, Duration.ofNanos(System.nanoTime() - begin).toSeconds(), restarts);
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith("use-"))
                    .toList();
        }
    }

    private static void check(List<Use> uses) {
        uses.stream().collect(Collectors.groupingBy(Use::gpu)).forEach((gpu, ofGpu) -> {
            List<Use> sorted =
                    ofGpu.stream().sorted(Comparator.comparingLong(Use::begin)).toList();
            for (int i = 1; i < sorted.size(); i++) {
                assertThat(sorted.get(i).begin)
                        .as("GPU %d has one program at a time", gpu)
                        .isGreaterThanOrEqualTo(sorted.get(i - 1).end);
            }
        });
        assertThat(uses).extracting(Use::gpu).contains(0, 1, 2, 3, 4, 5, 6, 7);
    }

    /** A short program of one of the users, or one that leaves a container running, which only root may start. */
    private Process start(GpuHost host, Path corelink, Path uses, int number, int seconds, boolean isDetached)
            throws IOException {
        String script =
                USE.formatted(seconds + "." + (2 + number % 7), uses, number).replace("$0", "$CUDA_VISIBLE_DEVICES");
        if (isDetached) {
            script += "; " + DOCKER.formatted(uses, IMAGE);
        }
        String user = Integer.toString(isDetached ? 0 : 20_001 + number % USERS);
        List<String> command = new ArrayList<>(List.of("setpriv", "--reuid", user, "--regid", user, "--clear-groups"));
        command.addAll(List.of(corelink.toString(), "--run", "1", "--", "bash", "-c", script));
        return new ProcessBuilder(host.in(command))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output-" + number).toFile())
                .start();
    }

    private static final String CONTAINER = USE.formatted("8", "%1$s", "container");

    private static final String DOCKER = "docker run --detach --rm --network host --volume %1$s:%1$s"
            + " --volume /dev/null:/dev/nvidia$CUDA_VISIBLE_DEVICES %2$s bash -c '" + CONTAINER
            + "' $CUDA_VISIBLE_DEVICES";
}
