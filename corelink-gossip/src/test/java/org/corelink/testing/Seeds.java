package org.corelink.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The seeds of randomized tests: a fixed range, and those in {@code findings/seeds.txt}. System properties change them:
 *
 * <ul>
 *   <li>{@code corelink.seed} runs only that seed
 *   <li>{@code corelink.seeds.from} shifts the range, {@code corelink.seeds} sets its size, and {@code corelink.seeds.max} limits it
 *   <li>{@code corelink.findings} is the directory whose {@code seeds.txt} gets a seed that fails
 * </ul>
 */
public final class Seeds {
    private Seeds() {}

    /** One run of a randomized test. */
    @FunctionalInterface
    public interface Trial {
        void run(long seed) throws Exception;
    }

    private record Failure(long seed, Throwable cause) {}

    /** Runs the seeds {@code from} to {@code to - 1} on all cores, and reports the first that fails. */
    public static void check(Class<?> testClass, long from, long to, Trial trial) {
        String test = testClass.getSimpleName();
        LongStream.of(of(test, from, to))
                .parallel()
                .mapToObj(seed -> attempt(trial, seed))
                .flatMap(Optional::stream)
                .findFirst()
                .ifPresent(failure -> {
                    keep(test, failure.seed());
                    throw new AssertionError(
                            "Seed %1$d fails. To run only that seed, give Maven -Dtest=%2$s -Dcorelink.seed=%1$d"
                                    .formatted(failure.seed(), test),
                            failure.cause());
                });
    }

    private static Optional<Failure> attempt(Trial trial, long seed) {
        try {
            trial.run(seed);
            return Optional.empty();
        } catch (Exception | AssertionError e) {
            return Optional.of(new Failure(seed, e));
        }
    }

    static long[] of(String test, long from, long to) {
        Long only = Long.getLong("corelink.seed");
        if (only != null) {
            return new long[] {only};
        }
        long first = from + Long.getLong("corelink.seeds.from", 0);
        long count =
                Math.min(Long.getLong("corelink.seeds", to - from), Long.getLong("corelink.seeds.max", Long.MAX_VALUE));
        return LongStream.concat(found(test), LongStream.range(first, first + count))
                .distinct()
                .toArray();
    }

    private static LongStream found(String test) {
        try (InputStream file = Objects.requireNonNull(Seeds.class.getResourceAsStream("/findings/seeds.txt"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(test + " "))
                    .mapToLong(
                            line -> Long.parseLong(line.substring(test.length()).strip()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** During a soak, makes a failing seed a fixed one. */
    static void keep(String test, long seed) {
        String findings = System.getProperty("corelink.findings");
        if (findings != null && found(test).noneMatch(known -> known == seed)) {
            try {
                Files.writeString(Path.of(findings, "seeds.txt"), test + " " + seed + "\n", StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException("Can't save the failing seed " + seed + " of " + test, e);
            }
        }
    }
}
