package org.corelink.gossip.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/**
 * The fingerprints of the event traces of the first {@value #SEEDS} seeds, first recorded at version 0.02.0. With
 * {@code -Dcorelink.fingerprints=write} they are recorded again, with {@code ignore} they are not compared: a test of the
 * rules by a planted bug needs that.
 */
final class Fingerprints {
    static final int SEEDS = 1_000;

    private static final String USE = System.getProperty("corelink.fingerprints", "compare");

    /** Whether this run records them. */
    private static final boolean RECORDING = "write".equals(USE);

    private static final Path FILE = Path.of("src/test/resources/simulation/fingerprints.txt");
    private static final String COMMAND = "mvn -pl corelink-gossip test -Dtest=RandomScenarioTest ";

    private final Map<Long, String> bySeed;

    private Fingerprints(Map<Long, String> bySeed) {
        this.bySeed = bySeed;
    }

    /** Those in the file; none if this run does not compare them. */
    static Fingerprints load() {
        Map<Long, String> bySeed = new ConcurrentSkipListMap<>();
        if ("compare".equals(USE)) {
            for (String line : lines()) {
                int space = line.indexOf(' ');
                bySeed.put(Long.valueOf(line.substring(0, space)), line.substring(space + 1));
            }
            if (bySeed.size() != SEEDS) {
                throw new AssertionError(FILE + " has " + bySeed.size() + " fingerprints, not " + SEEDS);
            }
        }
        return new Fingerprints(bySeed);
    }

    private static Iterable<String> lines() {
        try {
            return Files.readAllLines(FILE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Compares a fingerprint with the recorded value, if it exists; returns what to do if they differ. */
    Optional<String> difference(long seed, String actual) {
        if (RECORDING && seed < SEEDS) {
            bySeed.put(seed, actual);
        }
        String recorded = bySeed.getOrDefault(seed, actual);
        return recorded.equals(actual) ? Optional.empty() : Optional.of(advice(seed, recorded, actual));
    }

    private static String advice(long seed, String recorded, String actual) {
        return """
            Gossip behaves differently: the event trace of seed %d has the fingerprint %s, not %s as recorded.
            To see the difference, write the trace before and after your change and compare the files:
              %s-Dcorelink.seed=%d -Dcorelink.traces=target/traces
            If the change is intended, record all fingerprints again:
              %s-Dcorelink.fingerprints=write
            """.formatted(seed, actual, recorded, COMMAND, seed, COMMAND);
    }

    /** Writes the file if this run records them. */
    void save() {
        if (RECORDING) {
            try {
                Files.createDirectories(FILE.getParent());
                Files.writeString(
                        FILE,
                        bySeed.entrySet().stream()
                                .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
                                .collect(Collectors.joining()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
