package org.corelink.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The content of {@code suites.txt}, which puts every test in exactly one suite.
 *
 * @param listed the suite of each listed {@code Class} and {@code Class#method}
 */
public record Suites(Set<String> names, Map<String, String> listed) {
    public static Suites read(Path sources) {
        try {
            return parse(Files.readAllLines(sources.resolve("corelink-host/src/test/suites.txt")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Suites parse(List<String> lines) {
        Set<String> names = new HashSet<>();
        Map<String, String> listed = new HashMap<>();
        String suite = "";
        for (String line : lines) {
            if (line.matches("\\[[a-z]+]( forks=[1-9])?( minutes=[1-9][0-9]*)?")) {
                suite = line.substring(1, line.indexOf(']'));
                names.add(suite);
            } else if (line.matches("[A-Z]\\w+(#\\w+)?") && !suite.isEmpty()) {
                if (listed.put(line, suite) != null) {
                    throw new IllegalArgumentException("suites.txt lists " + line + " twice. Remove one.");
                }
            } else if (!line.isBlank() && !line.startsWith("#")) {
                throw new IllegalArgumentException("suites.txt: expected [suite], Class or Class#method: " + line);
            }
        }
        return new Suites(names, listed);
    }

    /** The suite of a test method. {@code hasNeeds} says whether it needs root, a browser or other programs. */
    public String suiteOf(String className, String method, boolean hasNeeds) {
        return listed.getOrDefault(
                className + "#" + method, listed.getOrDefault(className, hasNeeds ? "rest" : "quick"));
    }
}
