package org.corelink.cluster.health;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What people type to find a problem: words for the same thing, and words that make no difference. */
public final class ProblemWords {
    private static final Set<String> IGNORED = Set.of(
            "a",
            "an",
            "and",
            "at",
            "by",
            "did",
            "for",
            "from",
            "happened",
            "in",
            "is",
            "it",
            "my",
            "now",
            "of",
            "on",
            "since",
            "the",
            "to",
            "was",
            "what",
            "when",
            "why",
            "with");

    private static final Map<String, List<String>> SAME = same(
            "overheat: hot heat",
            "overheated: hot heat",
            "overheating: hot heat",
            "stuck: stall still hang wait",
            "stalled: stall still",
            "stopped: stall still left",
            "frozen: stall still hang",
            "hanging: hang wait stall",
            "hung: hang wait stall",
            "waiting: wait",
            "dead: down lost",
            "offline: down heartbeat",
            "unreachable: down responding",
            "broken: broken lost faulty fail",
            "failed: fail lost",
            "failing: fail lost",
            "gone: lost missing down",
            "crash: crash shutdown",
            "crashed: crash shutdown",
            "restarted: reboot restart",
            "nfs: mount network-file-system",
            "network: network link port",
            "cable: link port power");

    private ProblemWords() {}

    private static Map<String, List<String>> same(String... lines) {
        return Arrays.stream(lines)
                .map(line -> line.split(": ", 2))
                .collect(Collectors.toUnmodifiableMap(line -> line[0], line -> List.of(line[1].split(" ", -1))));
    }

    /** Whether a text has each typed word, or another word for it. */
    public static boolean areIn(String text, String typed) {
        String whole = text.toLowerCase(Locale.ROOT);
        return Arrays.stream(typed.toLowerCase(Locale.ROOT).split("[\\s,?]+"))
                .filter(word -> !IGNORED.contains(word))
                .allMatch(word -> Stream.concat(Stream.of(word), SAME.getOrDefault(word, List.of()).stream())
                        .anyMatch(whole::contains));
    }
}
