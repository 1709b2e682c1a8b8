package org.corelink.job.kill;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.shared.Impure;

/** The list in the resource {@code held-programs}, which the Bash client reads too. */
@Impure
final class HeldPrograms {
    static final Set<String> LAUNCHERS = read();

    private HeldPrograms() {}

    private static Set<String> read() {
        try (InputStream file = Objects.requireNonNull(HeldPrograms.class.getResourceAsStream("held-programs"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("launcher "))
                    .flatMap(line -> Stream.of(line.split(" ", -1)).skip(1))
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
