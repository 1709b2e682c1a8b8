package org.corelink.host.snapshot;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Paths as text. One within the project is relative to its root, which is the empty path. */
final class Names {
    /** The project's directory for its copies. */
    static final String SNAPSHOTS = ".corelink-snapshots";

    private static final int MAX_LISTED = 3;

    private Names() {}

    static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    static String last(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    static String first(String path) {
        int slash = path.indexOf('/');
        return slash < 0 ? path : path.substring(0, slash);
    }

    static String join(String directory, String name) {
        return directory.isEmpty() ? name : directory + "/" + name;
    }

    /** From its parent up, without the root. */
    static List<String> ancestors(String path) {
        List<String> ancestors = new ArrayList<>();
        for (String each = parent(path); !each.isEmpty(); each = parent(each)) {
            ancestors.add(each);
        }
        return ancestors;
    }

    /** Whether it's the directory, or anywhere below it. */
    static boolean isWithin(String path, String directory) {
        return path.equals(directory) || path.startsWith(directory + "/");
    }

    /** A path that {@link #isWithin} a directory, relative to that. */
    static String relative(String path, String directory) {
        return path.substring(Math.min(path.length(), directory.length() + 1));
    }

    /** Ends each field with a zero byte. */
    static String terminate(List<String> fields) {
        return fields.isEmpty() ? "" : String.join("\0", fields) + "\0";
    }

    /** The fields of a text in which each ends with a zero byte. */
    static List<String> split(String text) {
        List<String> fields = List.of(text.split("\0", -1));
        return fields.subList(0, fields.size() - 1);
    }

    static boolean hasExtension(String path, Set<String> extensions) {
        int dot = path.lastIndexOf('.');
        return dot >= 0 && extensions.contains(path.substring(dot + 1));
    }

    /** The first few in order, such as {@code "a, b, c and 4 more"}. */
    static String listSome(Collection<String> paths) {
        String first =
                String.join(", ", paths.stream().sorted().limit(MAX_LISTED).toList());
        return paths.size() > MAX_LISTED ? first + " and " + (paths.size() - MAX_LISTED) + " more" : first;
    }
}
