package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code corelink --run} on a node with eight GPUs of a stand-in driver, in a network of its own. */
@NeedsRoot
class RunIT {
    private static final int GPUS = 8;
    private static final List<Process> STARTED = new ArrayList<>();

    @TempDir
    private static Path folder;

    private static GpuHost host;

    @BeforeAll
    static void startANode() throws Exception {
        host = new GpuHost(folder, GPUS);
    }

    @AfterAll
    static void end() {
        host.close();
    }

    private static String run(String... arguments) throws IOException, InterruptedException {
        return host.run(arguments);
    }

    /** Returned GPUs are given after their next reading. The second command waits for it, so all GPUs but its own are free. */
    private static void awaitFreeGpus() throws IOException, InterruptedException {
        assertThat(run(Integer.toString(GPUS), "--", "true")).endsWith("\n0");
        assertThat(run("1", "--", "true")).endsWith("\n0");
    }

    private static String corelink(String verb, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(AssembledImage.FOLDER.resolve("bin/corelink").toString(), verb));
        command.addAll(List.of(arguments));
        return Shell.run(host.in(command));
    }

    private static Process start(String... arguments) throws IOException {
        Process program = new ProcessBuilder(host.command(arguments))
                .redirectOutput(folder.resolve("output").toFile())
                .redirectErrorStream(true)
                .start();
        STARTED.add(program);
        return program;
    }

    /** Returns when the program runs. Other commands are also refused while it still waits for the GPUs of an earlier test. */
    private static Process takeAllGpus() throws IOException, InterruptedException {
        Process program = start(Integer.toString(GPUS), "--", "sleep", "1000");
        eventually(() -> assertThat(program.info().command().orElse(""))
                .as("%s has printed: %s", program, read("output"))
                .endsWith("/sleep"));
        assertThat(run("1", "--no-wait", "--", "true")).endsWith("\n7");
        return program;
    }

    /** After a failure, the next test would wait for their GPUs. */
    @AfterEach
    void endPrograms() {
        STARTED.forEach(Process::destroyForcibly);
        STARTED.clear();
    }

    private static String read(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void programHasItsArgumentsEnvironmentAndExitCode() throws Exception {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("BASH_FUNC_module%%", "() { echo \"module $1\"; }");
        environment.put("count", "mine");
        String script = "module Grüße; printf '%s|' \"$count\" \"$CUDA_VISIBLE_DEVICES\" \"$@\"; exit 42";
        awaitFreeGpus();
        assertThat(Shell.run(environment, host.command("2", "--", "bash", "-c", script, "bash", "a b", "", "*", "ü")))
                .containsPattern("^module Grüße\nmine\\|[0-7],[0-7]\\|")
                .endsWith("|a b||*|ü|\n42");
    }

    @ParameterizedTest
    @CsvSource({
        "-n 2 --, 2",
        "--gpus 2, 2",
        "--gpus=2 --, 2",
        "-n2, 2",
        "2 --, 2",
        "--, 1",
        "A=1, 1",
        "A=1 -n 3 -- B=2, 3"
    })
    void usualFormsAreAccepted(String options, int gpus) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(options.split(" ", -1)));
        arguments.addAll(List.of("printenv", "CUDA_VISIBLE_DEVICES"));
        assertThat(corelink("run", arguments.toArray(String[]::new)))
                .containsPattern("(?m)^[0-7](,[0-7]){" + (gpus - 1) + "}\n0\\z");
    }

    @Test
    void variablesBeforeTheCommandAreSet() throws Exception {
        assertThat(corelink("run", "count=a b", "UID=7", "printenv", "count", "UID"))
                .endsWith("a b\n7\n0");
    }

    @Test
    void missingDotSlashIsExplained() throws Exception {
        Path script = Files.writeString(folder.resolve("my train.sh"), "#!/bin/sh\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        List<String> command = new ArrayList<>(List.of("env", "-C", folder.toString()));
        command.addAll(host.command("2", "my train.sh"));
        assertThat(Shell.run(command)).endsWith("corelink run -n 2 -- ./my\\ train.sh\n127");
    }

    @Test
    void reservedGpusGoToTheirOwnersJobsUntilTheyAreReleased() throws Exception {
        awaitFreeGpus();
        assertThat(corelink("reserve", "--gpu", "5,6", "--for", "2h"))
                .contains("Reserved GPUs 5, 6 on ", "corelink run -n 2 --search gpu=5,6\n")
                .endsWith("\n0");
        assertThat(run("2", "printenv", "CUDA_VISIBLE_DEVICES")).endsWith("5,6\n0");
        assertThat(corelink("release")).startsWith("Released GPUs 5, 6 on ").endsWith("\n0");
        assertThat(corelink("release")).contains("You have no reservations").endsWith("\n1");
    }

    @Test
    void pairsStayTogether() throws Exception {
        awaitFreeGpus();
        eventually(
                () -> assertThat(corelink("reserve", "-n", "8", "--for", "1h")).endsWith("\n0"));
        assertThat(corelink("release", "--gpu", "0,2,4,5")).endsWith("\n0");
        try {
            assertThat(corelink("reserve", "-n", "2", "--for", "1h")).contains("Reserved GPUs 4, 5 on ");
        } finally {
            corelink("release", "--all");
        }
    }

    @Test
    void drainedNodeKeepsItsJobsAndQueueButTakesNoNewOnes() throws Exception {
        Process running = takeAllGpus();
        Process queued = start("1", "--", "true");
        eventually(() -> assertThat(read("output")).contains("Queued for 1 GPU"));
        Process flagForm;
        try {
            assertThat(corelink("drain", "--for", "2", "days"))
                    .contains(" is in maintenance until ", "in use by root (sleep)", "corelink undrain")
                    .endsWith("\n0");
            assertThat(running.isAlive()).isTrue();
            running.destroy();
            assertThat(corelink("run", "true"))
                    .contains("It takes no new jobs.")
                    .endsWith("\n7");
            assertThat(run("1", "--no-wait", "--", "true"))
                    .contains("It takes no new jobs.")
                    .endsWith("\n7");
            flagForm = start("2", "--", "true");
            eventually(() -> assertThat(read("output")).contains("Queued for 2 GPUs"));
            eventually(() ->
                    assertThat(corelink("nodes", "--search", "free", "--json")).doesNotContain("H200"));
            eventually(() -> assertThat(corelink("reserve", "-n", "1", "--for", "1h"))
                    .contains("GPUs 0, 1, 2, 3, 4, 5, 6, 7: in maintenance")
                    .endsWith("\n7"));
            assertThat(corelink("reserve", "--gpu", "0", "--for", "1h"))
                    .contains("takes no new reservations")
                    .endsWith("\n1");
            assertThat(corelink("drain", "--json"))
                    .contains("\"maintenance\":true")
                    .doesNotContain("until");
            assertThat(corelink("drain", "--for", "soon"))
                    .contains("\"soon\" isn't a time", "or 2h")
                    .endsWith("\n2");
            assertThat(queued.isAlive()).isTrue();
        } finally {
            assertThat(corelink("undrain")).endsWith(" is back in service.\n0");
        }
        assertThat(queued.waitFor()).isZero();
        assertThat(flagForm.waitFor()).isZero();
        assertThat(corelink("undrain")).contains("Nothing was changed").endsWith("\n0");
    }

    private static String runWithHome(String bashrc, String... program) throws Exception {
        Path home = Files.createTempDirectory(folder, "home");
        Files.writeString(home.resolve(".bashrc"), "source ~/gpu.sh\n");
        Files.writeString(home.resolve("gpu.sh"), bashrc + "\n");
        List<String> command = new ArrayList<>(List.of("env", "HOME=" + home, "setsid", "-w", "sh", "-c"));
        command.addAll(List.of("echo 'echo \"has $CUDA_VISIBLE_DEVICES.\"' | \"$@\"", "sh"));
        command.addAll(host.command("1", "--"));
        command.addAll(List.of(program));
        return Shell.run(command);
    }

    @Test
    void startupFileThatOverridesTheGpusIsReported() throws Exception {
        String override = "export CUDA_VISIBLE_DEVICES=99";
        assertThat(runWithHome(override, "bash", "-i"))
                .contains("override CUDA_VISIBLE_DEVICES")
                .containsPattern("has [0-7]\\.");
        assertThat(runWithHome("A=1; " + override, "bash", "-ic", "true"))
                .contains("gpu.sh, line 1, sets CUDA_VISIBLE_DEVICES");
        assertThat(runWithHome(override, "bash", "-c", "true")).doesNotContain("Warning");
        String harmless = "# " + override + "\nexport CUDA_VISIBLE_DEVICES=${CUDA_VISIBLE_DEVICES:-0}";
        assertThat(runWithHome(harmless, "bash", "-i")).doesNotContain("Warning");
        assertThat(runWithHome(harmless, "bash", "-ic", "true")).doesNotContain("Warning");
    }

    /** Many launchers read the variable so. */
    @Test
    void namesOfGpusAreNumbers() throws Exception {
        String script = "import os; print(os.environ['CUDA_DEVICE_ORDER'],"
                + " len([int(x) for x in os.environ['CUDA_VISIBLE_DEVICES'].split(',')]))";
        awaitFreeGpus();
        assertThat(run("3", "--", "python3", "-c", script)).isEqualTo("PCI_BUS_ID 3\n0");
    }

    /** Their servers start programs with other variables. The scripts print their arguments. */
    @ParameterizedTest
    @CsvSource({
        "systemd-run --user train.py, --setenv=CUDA_DEVICE_ORDER=PCI_BUS_ID --setenv=CUDA_VISIBLE_DEVICES=#"
                + " --setenv=CORELINK_GPU_UUIDS=GPU-# --setenv=CORELINK_RUN=# --setenv=CORELINK_JOB_ID=corelink-test/#"
                + " --user train.py",
        "tmux -L lab new -d train.py, -L lab new -eCUDA_DEVICE_ORDER=PCI_BUS_ID -eCUDA_VISIBLE_DEVICES=#"
                + " -eCORELINK_GPU_UUIDS=GPU-# -eCORELINK_RUN=# -eCORELINK_JOB_ID=corelink-test/# -d train.py",
        "tmux -L lab attach, -L lab attach"
    })
    void serversGetTheVariablesAsOptions(String command, String arguments) throws Exception {
        String[] words = command.split(" ", -1);
        Path program = Files.writeString(
                folder.resolve(words[0]), "#!/bin/sh\n[ \"$1\" = -V ] && echo 'tmux 3.3a' || echo \"$@\"\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        words[0] = program.toString();
        assertThat(run(Stream.concat(Stream.of("1", "--"), Stream.of(words)).toArray(String[]::new))
                        .replaceAll("([=/]|GPU-)[0-9.]+", "$1#"))
                .endsWith(arguments + "\n0");
    }

    @ParameterizedTest
    @CsvSource({
        "import missing_module, failed, exit code 1",
        "pass, finished, exit code 0",
        "import os; os.abort(), failed, SIGABRT",
        "import signal; signal.raise_signal(15), stopped, SIGTERM"
    })
    void jobThatNeverUsesItsGpuIsListedWithItsResult(String code, String state, String result) throws Exception {
        Path script = Files.writeString(Files.createTempFile(folder, "job", ".py"), code);
        run("1", "--", "env", "A=1", "python3", "-u", script.toString(), "--token", "secret");

        eventually(() -> assertThat(corelink("jobs", script.getFileName().toString()))
                .containsPattern("(?m)^" + state + " .* Result: " + result + "\\.$")
                .contains("1 finished")
                .doesNotContain("secret"));
    }

    /** Neither a new tmux window nor a variable with the same GPU proves that a process belongs to the job. */
    @Test
    void unrelatedProcessKeepsNoGpu() throws Exception {
        String socket = folder.resolve("tmux.socket").toString();
        assertThat(Shell.run("tmux", "-S", socket, "new", "-d", "sleep 1000")).endsWith("0");
        try {
            Process job = takeAllGpus();
            assertThat(Shell.run(
                            "tmux", "-S", socket, "new-window", "CUDA_VISIBLE_DEVICES=0,1,2,3,4,5,6,7 exec sleep 1000"))
                    .endsWith("0");
            job.destroy();

            eventually(() -> assertThat(run("8", "--no-wait", "--", "true")).endsWith("\n0"));
        } finally {
            Shell.run("tmux", "-S", socket, "kill-server");
        }
    }

    /** As {@code screen -dm} does, and {@code &} at the end of a script. */
    @Test
    void gpuBelongsToWhatAProgramHasLeftRunning() throws Exception {
        String script = "setsid sleep 1000 >/dev/null 2>&1 & echo $! $CUDA_VISIBLE_DEVICES";
        // If the command had to wait, it has said so before.
        String output = run("1", "--", "bash", "-c", script);
        Matcher left = Pattern.compile("(?m)^([0-9]+) ([0-7])$").matcher(output);
        assertThat(left.find()).as(output).isTrue();
        try {
            String others = run(Integer.toString(GPUS - 1), "--", "sh", "-c", "echo $CUDA_VISIBLE_DEVICES");
            String free = IntStream.range(0, GPUS)
                    .mapToObj(Integer::toString)
                    .filter(gpu -> !gpu.equals(left.group(2)))
                    .collect(Collectors.joining(","));
            assertThat(others).endsWith(free + "\n0");
            assertThat(run("8", "--no-wait", "--", "true")).endsWith("\n7");
        } finally {
            ProcessHandle.of(Long.parseLong(left.group(1))).ifPresent(ProcessHandle::destroy);
        }
        assertThat(run("8", "--", "true")).endsWith("\n0");
    }

    @ParameterizedTest
    @CsvSource({
        "9 -- true, 6, has 8 GPUs",
        "1 --search h100 -- true, 6, none of the 8",
        "1 --search utl>5 -- true, 2, Unknown column",
        "1 --for yesterday -- true, 2, is in the past",
        "two -- true, 2, a number of GPUs",
        "-n 0 true, 2, a number of GPUs",
        "2 -n 3 true, 2, given twice",
        "-n, 2, needs a value",
        "CUDA_VISIBLE_DEVICES=0 true, 2, sets CUDA_VISIBLE_DEVICES itself",
        "1 --soon -- true, 2, Unknown option",
        "--data /tmp 1 -- true, 2, has no --data option",
        "1 -- no-such-program, 127, Command not found: 'no-such-program'",
        "1 -- /etc/passwd, 126, Run chmod +x"
    })
    void invalidInputHasAnExitCodeAndAReason(String arguments, int exit, String reason) throws Exception {
        assertThat(run(arguments.split(" ", -1))).contains(reason).endsWith("\n" + exit);
    }

    @Test
    void missingConsoleIsReported() throws Exception {
        List<String> command = new ArrayList<>(List.of("unshare", "--net"));
        command.add(AssembledImage.FOLDER.resolve("bin/corelink").toString());
        command.addAll(List.of("--run", "1", "--", "true"));
        assertThat(Shell.run(command)).contains("corelink serve").endsWith("\n4");
    }

    @Test
    void simultaneousCommandsNeverShareAGpu() throws Exception {
        String script = "a=$(date +%s%N); sleep 0.1; echo $CUDA_VISIBLE_DEVICES $a $(date +%s%N)";
        List<Process> commands = new ArrayList<>();
        for (int i = 0; i < 4 * GPUS; i++) {
            commands.add(new ProcessBuilder(host.command("1", "--", "sh", "-c", script)).start());
        }
        List<String[]> uses = new ArrayList<>();
        for (Process command : commands) {
            uses.add(command.inputReader(StandardCharsets.UTF_8).readLine().split(" ", -1));
        }
        IntStream.range(0, GPUS).forEach(gpu -> {
            List<String[]> ofGpu = uses.stream()
                    .filter(use -> use[0].equals(Integer.toString(gpu)))
                    .sorted(Comparator.comparing(use -> use[1]))
                    .toList();
            IntStream.range(1, ofGpu.size())
                    .forEach(i -> assertThat(ofGpu.get(i)[1]).isGreaterThan(ofGpu.get(i - 1)[2]));
        });
    }

    @Test
    void killedProgramsReturnTheirGpusAndAKilledConsoleKeepsTheLine() throws Exception {
        Process program = takeAllGpus();
        Process waiting = start("1", "--", "echo", "my turn");
        eventually(() -> assertThat(read("output"))
                .contains("(position 1). Press Ctrl-C to cancel.")
                .containsPattern("GPUs 0, 1, 2, 3, 4, 5, 6, 7: in use by root \\(sleep\\) since .*[0-9]{2}:[0-9]{2}"));
        host.killConsole();
        eventually(() -> assertThat(read("output")).contains("CoreLink has stopped"));
        host.startConsole();
        eventually(() -> assertThat(read("output")).containsPattern("(?s)has stopped.*position 1"));
        program.destroyForcibly();
        assertThat(waiting.waitFor()).isZero();
        assertThat(read("output")).endsWith("my turn\n");
    }

    /** As after Ctrl-Z: the command finds its connection closed, and the next console already running. */
    @Test
    void commandThatHasMissedARestartGetsNumbersOfGpus() throws Exception {
        Process program = takeAllGpus();
        Process waiting = start("1", "--", "printenv", "CUDA_VISIBLE_DEVICES");
        eventually(() -> assertThat(read("output")).contains("position 1"));
        assertThat(Shell.run("bash", "-c", "kill -STOP " + waiting.pid())).endsWith("0");
        host.killConsole();
        host.startConsole();
        assertThat(Shell.run("bash", "-c", "kill -CONT " + waiting.pid())).endsWith("0");
        program.destroyForcibly();
        assertThat(waiting.waitFor()).isZero();
        assertThat(read("output")).containsPattern("\n[0-7]\n$");
    }
}
