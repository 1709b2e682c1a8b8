package org.corelink.node.linux;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of {@code mountinfo} (proc_pid_mountinfo(5)).
 *
 * @param device major and minor number, such as {@code 8:1}
 * @param root the mounted directory, within its file system
 * @param point where it is mounted
 * @param isWritable whether this mount allows writes. The file system behind it can still be read-only
 * @param source a device, or a server and path
 * @param options of the file system
 */
public record Mount(
        String device,
        String root,
        String point,
        boolean isWritable,
        String type,
        String source,
        List<String> options) {
    private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");
    private static final int DEVICE = 2;
    private static final int ROOT = 3;
    private static final int POINT = 4;
    private static final int OPTIONS = 5;

    /** Parses the table, without lines of another form. */
    public static List<Mount> parse(String text) {
        return text.lines().flatMap(line -> parseLine(line).stream()).toList();
    }

    private static Optional<Mount> parseLine(String line) {
        String[] halves = line.split(" - ", 2);
        String[] mount = halves[0].split(" ", -1);
        String[] system = halves[halves.length - 1].split(" ", 3);
        return halves.length < 2 || mount.length <= OPTIONS || system.length < 3
                ? Optional.empty()
                : Optional.of(new Mount(
                        mount[DEVICE],
                        decode(mount[ROOT]),
                        decode(mount[POINT]),
                        mount[OPTIONS].startsWith("rw"),
                        system[0],
                        decode(system[1]),
                        List.of(system[2].split(",", -1))));
    }

    /** This file and {@code fstab} have spaces, tabs and backslashes as octal numbers. */
    static String decode(String field) {
        return OCTAL.matcher(field)
                .replaceAll(
                        code -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(code.group(1), 8))));
    }
}
