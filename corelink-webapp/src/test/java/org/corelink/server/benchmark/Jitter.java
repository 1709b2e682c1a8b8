package org.corelink.server.benchmark;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Builds and runs {@code jitter.c}, a computation on all processors that measures its own interruptions. */
final class Jitter {
    private final Path program;

    Jitter(Path folder) throws IOException, InterruptedException {
        program = folder.resolve("jitter");
        Path source = folder.resolve("jitter.c");
        try (InputStream in = Objects.requireNonNull(Jitter.class.getResourceAsStream("/jitter.c"))) {
            Files.copy(in, source);
        }
        var _ = output(List.of("gcc", "-O2", "-pthread", "-o", program.toString(), source.toString()));
    }

    /**
     * The interruptions by other programs.
     *
     * @param lostPercent of the time of all processors
     * @param longOnes number of those above 2 ms
     */
    record Interruptions(double lostPercent, double longestMillis, int longOnes) {}

    Interruptions measure(int seconds) throws IOException, InterruptedException {
        String[] words = output(List.of(program.toString(), Integer.toString(seconds)))
                .strip()
                .split(" ", -1);
        return new Interruptions(
                100 * Double.parseDouble(words[0]), 1_000 * Double.parseDouble(words[1]), Integer.parseInt(words[2]));
    }

    /** Runs a command, which must succeed. */
    static String output(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(command + " has failed: " + output);
        }
        return output;
    }
}
