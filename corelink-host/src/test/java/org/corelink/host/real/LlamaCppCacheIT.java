package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.corelink.cluster.fit.KvCache;
import org.corelink.cluster.fit.ModelSize;
import org.corelink.host.cli.fit.ModelFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the estimates of {@code corelink fits} with what llama.cpp allocates, and reads the files that its tools write. */
@RealPrograms("llama-cpp")
class LlamaCppCacheIT {
    private static final Path PROGRAMS = ProgramCache.DIRECTORY.resolve("llama-cpp/conda-forge/bin");
    private static final Pattern ALLOCATED =
            Pattern.compile("(?:llama_kv_cache|llama_memory_recurrent): size = +([0-9.]+) MiB");
    private static final int CONTEXT = 16_384;
    private static final double MIB = 1 << 20;

    /** The log rounds each cache to 0.01 MiB. */
    private static final double ROUNDING = 0.02;

    @TempDir
    private Path directory;

    /** Writes the comparison to {@code target/llama-cpp-caches.txt}. */
    @Test
    void theCacheOfEachShapeIsWhatTheServerAllocates() throws Exception {
        SoftAssertions softly = new SoftAssertions();
        StringBuilder table = new StringBuilder();
        for (Map.Entry<String, TinyGguf> shape : ModelShapes.all().entrySet()) {
            Path file = shape.getValue().write(directory.resolve("model.gguf"));
            KvCache cache = ModelFiles.read(file).cache();
            double allocated = allocatedMiB(file, "--parallel", "1");
            double estimate = cache.bytes(CONTEXT) / MIB;
            table.append(String.format(Locale.ROOT, "%-24s %7.2f %7.2f MiB%n", shape.getKey(), allocated, estimate));
            softly.assertThat(estimate).as(shape.getKey()).isCloseTo(allocated, within(ROUNDING));
            if (cache.bytes(CONTEXT, 4) > cache.bytes(CONTEXT)) {
                softly.assertThat(cache.bytes(CONTEXT, 4) / MIB)
                        .as(shape.getKey() + " with the default slots")
                        .isCloseTo(allocatedMiB(file), within(ROUNDING));
            }
        }
        Files.writeString(Path.of("target/llama-cpp-caches.txt"), table);
        softly.assertAll();
    }

    @Test
    void quantizedFilesAreCompleteUntilTheirEndIsCutOff() throws Exception {
        Path original = ModelShapes.llama(1).write(directory.resolve("original.gguf"));
        double parameters = ModelFiles.read(original).weights().parameters();
        for (String type : List.of("BF16", "Q8_0", "Q6_K", "Q5_K_S", "Q4_K_S", "Q4_0", "Q3_K_S", "Q2_K", "TQ2_0")) {
            Path file = directory.resolve(type + ".gguf");
            run("llama-quantize", "--pure", original.toString(), file.toString(), type, "1");
            assertThat(ModelFiles.read(file).weights().parameters()).as(type).isEqualTo(parameters);
            byte[] content = Files.readAllBytes(file);
            Files.write(file, Arrays.copyOf(content, content.length - 32));
            assertThatThrownBy(() -> ModelFiles.read(file), type).hasMessageContaining("is incomplete");
        }
    }

    @Test
    void splitFilesAreOneModel() throws Exception {
        Path original = ModelShapes.llama(1).write(directory.resolve("original.gguf"));
        Path parts = Files.createDirectory(directory.resolve("parts"));
        run(
                "llama-gguf-split",
                "--split-max-tensors",
                "20",
                "--no-tensor-first-split",
                original.toString(),
                parts + "/m");
        ModelSize whole = ModelFiles.read(original);
        ModelSize split = ModelFiles.read(parts.resolve("m-00003-of-00004.gguf"));
        assertThat(split.cache()).isEqualTo(whole.cache());
        assertThat(split.weights().parameters()).isEqualTo(whole.weights().parameters());
        assertThat(split.mib()).isEqualTo(whole.mib());
        Files.delete(parts.resolve("m-00002-of-00004.gguf"));
        assertThatThrownBy(() -> ModelFiles.read(parts)).hasMessageContaining("1 of 4 parts is missing");
    }

    /** Starts the server on a Unix socket, and stops it when it has loaded the model. */
    private double allocatedMiB(Path model, String... options) throws Exception {
        Path socket = Files.createTempDirectory(directory, "server").resolve("s.sock");
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("--model", model.toString(), "--host", socket.toString(), "--ctx-size", "" + CONTEXT));
        arguments.addAll(List.of("--offline", "--no-warmup", "--fit", "off", "--threads", "1", "--verbose"));
        Process server = start("llama-server", arguments);
        StringBuilder log = new StringBuilder();
        try (BufferedReader lines = server.inputReader(StandardCharsets.UTF_8)) {
            String line = lines.readLine();
            for (; line != null && !line.contains("model loaded"); line = lines.readLine()) {
                log.append(line).append('\n');
            }
            assertThat(line)
                    .as(log.substring(Math.max(0, log.length() - 1_500)))
                    .isNotNull();
        } finally {
            server.destroyForcibly().waitFor();
        }
        return ALLOCATED
                .matcher(log)
                .results()
                .mapToDouble(size -> Double.parseDouble(size.group(1)))
                .sum();
    }

    private static void run(String program, String... arguments) throws Exception {
        Process process = start(program, List.of(arguments));
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private static Process start(String program, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(PROGRAMS.resolve(program).toString()));
        command.addAll(arguments);
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }
}
