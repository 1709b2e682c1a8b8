package org.corelink.host.setup;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One of Slurm's configuration files. Setup owns the lines between two marks. The admin's lines outside of them stay, and a setting or a node
 * that the admin has written there is left out of setup's part.
 */
record SlurmFile(String before, List<String> ownLines, String after) {
    private static final String BEGIN = "# Begin of corelink setup";
    private static final String END = "# End of corelink setup";

    static SlurmFile parse(String text) {
        List<String> lines = text.lines().toList();
        int begin = indexOf(lines, BEGIN, 0);
        int end = indexOf(lines, END, begin);
        return new SlurmFile(
                join(lines.subList(0, begin)),
                lines.subList(Math.min(begin + 1, end), end),
                join(lines.subList(Math.min(end + 1, lines.size()), lines.size())));
    }

    private static int indexOf(List<String> lines, String mark, int from) {
        return IntStream.range(from, lines.size())
                .filter(index -> lines.get(index).startsWith(mark))
                .findFirst()
                .orElse(lines.size());
    }

    private static String join(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    /** The first word of a line, and for any other setting than a node or a partition only its key. */
    private static String key(String line) {
        String word = line.strip().toLowerCase(Locale.ROOT).split("\\s", 2)[0];
        return word.matches("(?:node|partition)name=.*+") ? word : word.split("=", 2)[0];
    }

    /** The value of a setting, whoever has written it. */
    Optional<String> value(String name) {
        return text().lines()
                .filter(line -> key(line).equalsIgnoreCase(name) && line.contains("="))
                .map(line -> line.split("=", 2)[1].strip().split("[\\s#(]", 2)[0])
                .findFirst();
    }

    /** Setup's lines about each node, by its name. */
    Map<String, List<String>> nodeLines() {
        return ownLines.stream()
                .filter(line -> line.startsWith("NodeName="))
                .collect(Collectors.groupingBy(line -> line.split("[= ]", 3)[1], TreeMap::new, Collectors.toList()));
    }

    SlurmFile withOwnLines(List<String> lines) {
        Set<String> taken = (before + after).lines().map(SlurmFile::key).collect(Collectors.toSet());
        return new SlurmFile(
                before,
                lines.stream().filter(line -> !taken.contains(key(line))).toList(),
                after);
    }

    /** Adds a line as if the admin had written it, unless there already is one for that setting. */
    SlurmFile withAdminLine(String line) {
        boolean isTaken = (before + after).lines().anyMatch(other -> key(other).equals(key(line)));
        return isTaken ? this : new SlurmFile(before, ownLines, after + line + "\n");
    }

    /** Replaces lines that setup has once added as the admin's. */
    SlurmFile replacing(String former, String lines) {
        return new SlurmFile(before, ownLines, after.replace(former, lines));
    }

    String text() {
        return before + BEGIN
                + ", which rewrites this part. To change a line, copy it below the end, on the controller.\n"
                + join(ownLines) + END + "\n" + after;
    }
}
