package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.host.release.Shell;

/** A host with GPUs of a stand-in driver, a console, and a network of its own. */
final class GpuHost implements AutoCloseable {
    private final Path folder;
    private final Process network;
    private final String idleGpus;
    private Path image;
    private Process console;
    private int starts;

    /**
     * Starts the host and its console.
     *
     * @param gpus their number; all are equal and unused
     */
    GpuHost(Path folder, int gpus) throws IOException, InterruptedException {
        this(folder, gpus, AssembledImage.FOLDER);
    }

    /** The same with the server of another build. */
    GpuHost(Path folder, int gpus, Path image) throws IOException, InterruptedException {
        this.folder = folder;
        this.image = image;
        idleGpus = installDriver(folder, gpus);
        network = new ProcessBuilder("unshare", "--net", "sh", "-c", "ip link set lo up && echo ready && exec cat")
                .start();
        assertThat(network.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
        startConsole();
    }

    /** Puts the stand-in driver into a directory for {@code LD_LIBRARY_PATH}, and returns the description of its idle GPUs. */
    static String installDriver(Path folder, int gpus) throws IOException, InterruptedException {
        Path source = Path.of(System.getProperty("corelink.sources"), "corelink-webapp/src/test/resources/fake/nvml.c");
        assertThat(Shell.run("gcc", "-shared", "-fPIC", "-o", folder + "/libnvidia-ml.so.1", source.toString(), "-ldl"))
                .endsWith("0");
        StringBuilder machine = new StringBuilder("driver 570.86.10\ncuda 12080\ncount " + gpus + "\n");
        for (int gpu = 0; gpu < gpus; gpu++) {
            machine.append(
                    "%1$d.name NVIDIA H200\n%1$d.uuid GPU-%1$d\n%1$d.util.gpu 0\n%1$d.processes 0\n".formatted(gpu));
            machine.append(gpu + ".memory.total " + (141L << 30) + "\n" + gpu + ".memory.used 0\n");
            // NVLink bridges connect pairs.
            machine.append("%1$d.bus 00000000:1%1$X:00.0\n%1$d.nvlink.0 1\n%1$d.nvlink.0.remote 00000000:1%2$X:00.0\n"
                    .formatted(gpu, gpu ^ 1));
        }
        Files.writeString(folder.resolve("machine"), machine);
        return machine.toString();
    }

    /** Returns when the console answers commands. */
    void startConsole() throws IOException {
        startConsole(List.of(), List.of());
    }

    /** The same behind a command such as {@code unshare}, and with more options. */
    void startConsole(List<String> wrapper, List<String> options) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(in(wrapper));
        builder.command().addAll(AssembledImage.serve(image, 8_443));
        builder.command().addAll(List.of("--data", data().toString()));
        builder.command().addAll(options);
        builder.environment().put("LD_LIBRARY_PATH", folder.toString());
        Path log = folder.resolve("console" + ++starts + ".log");
        console = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        eventually(() -> assertThat(Shell.run(in(List.of("bash", "-c", ": <>/dev/tcp/127.0.0.1/27104"))))
                .as("%s", Files.readString(log))
                .endsWith("0"));
    }

    void restartWith(Path other) throws IOException {
        stopConsole();
        image = other;
        startConsole();
    }

    Path data() {
        return folder.resolve("data");
    }

    /** This process uses 4 GiB and 90% of each of these GPUs. The others are idle. */
    void setProcess(long pid, int... gpus) throws IOException {
        setProcess(pid, List.of("util.gpu 90", "util.memory 40"), gpus);
    }

    /** The same with other metrics, as the stand-in driver names them. */
    void setProcess(long pid, List<String> load, int... gpus) throws IOException {
        String machine = idleGpus;
        for (int gpu : gpus) {
            machine = machine.replaceAll("(?m)^" + gpu + "\\.(util.gpu|memory.used) 0\n", "")
                    + load.stream().map(value -> gpu + "." + value + "\n").collect(Collectors.joining())
                    + "%1$d.memory.used %3$d\n%1$d.process.0 %2$d C %3$d\n".formatted(gpu, pid, 4L << 30);
        }
        describe(machine);
    }

    /** No GPU has a process, but they report these values, such as {@code 0.util.gpu 100}. */
    void setIdle(List<String> values) throws IOException {
        String machine = idleGpus;
        for (String value : values) {
            machine = machine.replace(value.substring(0, value.indexOf(' ')) + " 0\n", "") + value + "\n";
        }
        describe(machine);
    }

    private void describe(String machine) throws IOException {
        Files.move(
                Files.writeString(folder.resolve("next"), machine),
                folder.resolve("machine"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    long serverPid() {
        return console.pid();
    }

    void killConsole() {
        console.destroyForcibly().onExit().join();
    }

    void stopConsole() {
        console.destroy();
        console.onExit().join();
    }

    /** A command in the network of this host. */
    List<String> in(List<String> command) {
        List<String> all = new ArrayList<>(List.of("nsenter", "--net", "--target", Long.toString(network.pid())));
        all.addAll(command);
        return all;
    }

    /** {@code corelink --run} with these arguments. */
    List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(
                List.of(AssembledImage.FOLDER.resolve("bin/corelink").toString(), "--run"));
        command.addAll(List.of(arguments));
        return in(command);
    }

    String run(String... arguments) throws IOException, InterruptedException {
        return Shell.run(command(arguments));
    }

    @Override
    public void close() {
        killConsole();
        network.destroyForcibly().onExit().join();
    }
}
