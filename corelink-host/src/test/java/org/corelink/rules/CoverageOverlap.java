package org.corelink.rules;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jacoco.core.tools.ExecFileLoader;

/** Prints how many JaCoCo probes of the product each test class reached, and how many of them no other class reached. */
final class CoverageOverlap {
    private CoverageOverlap() {}

    private record Probe(long classId, int index) {}

    /** The argument is {@code target/coverage}. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        Map<String, List<Probe>> byTest = new TreeMap<>();
        Map<Probe, Integer> testCounts = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.exec")) {
            for (Path file : files) {
                List<Probe> probes = read(file, directory.resolve("../.."));
                byTest.put(file.getFileName().toString().replace(".exec", ""), probes);
                probes.forEach(probe -> testCounts.merge(probe, 1, Integer::sum));
            }
        }
        System.out.println("  unique  reached  class");
        byTest.forEach((test, probes) -> {
            long unique =
                    probes.stream().filter(probe -> testCounts.get(probe) == 1).count();
            System.out.printf("%8d %8d  %s%n", unique, probes.size(), test);
        });
    }

    private static List<Probe> read(Path file, Path root) throws IOException {
        ExecFileLoader loader = new ExecFileLoader();
        loader.load(file.toFile());
        return loader.getExecutionDataStore().getContents().stream()
                .filter(data -> isProduct(root, data.getName()))
                .flatMap(data -> IntStream.range(0, data.getProbes().length)
                        .filter(index -> data.getProbes()[index])
                        .mapToObj(index -> new Probe(data.getId(), index)))
                .toList();
    }

    private static boolean isProduct(Path root, String className) {
        return Stream.of("gossip", "webapp", "host")
                .anyMatch(module ->
                        Files.exists(root.resolve("corelink-%s/target/classes/%s.class".formatted(module, className))));
    }
}
