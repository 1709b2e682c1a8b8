package org.corelink.ui.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The programs of Prometheus that {@code ./verify} unpacks, or those that are installed. */
public final class PrometheusPrograms {
    private static final Path UNPACKED = Path.of("target/prometheus/usr/bin");

    private PrometheusPrograms() {}

    /** The path of a program; fails the test if it is missing. */
    public static String find(String name) {
        Stream<Path> path =
                Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(Path::of);
        Optional<Path> program = Stream.concat(Stream.of(UNPACKED), path)
                .map(folder -> folder.resolve(name))
                .filter(Files::isExecutable)
                .findFirst();
        assertThat(program).as("%s, which sudo ./verify CLASS unpacks", name).isPresent();
        return program.orElseThrow().toAbsolutePath().toString();
    }
}
