package org.corelink.job.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** One name for the jobs of a sweep. */
public final class SweepName {
    private static final int MAX_NAMED = 20;

    private SweepName() {}

    /** The beginning that the names share, as in {@code lr-*}. Jobs whose names start otherwise than the first one's are only counted. */
    public static String of(List<String> names) {
        String first = names.getFirst();
        List<String> alike = alike(names);
        String name = alike.stream().allMatch(first::equals)
                ? first
                : alike.stream().reduce(SweepName::sharedStart).orElseThrow() + "*";
        return alike.size() == names.size() ? name : name + " and " + (names.size() - alike.size()) + " more";
    }

    /** The same, but it also names the others, as in {@code lr-*, thesis-final}. */
    public static String ofEach(List<String> names) {
        List<String> parts = new ArrayList<>();
        List<String> rest = new ArrayList<>(names);
        while (!rest.isEmpty() && parts.size() < MAX_NAMED) {
            List<String> alike = alike(rest);
            parts.add(of(alike));
            rest.removeAll(Set.copyOf(alike));
        }
        return String.join(", ", parts) + (rest.isEmpty() ? "" : " and " + rest.size() + " more");
    }

    private static List<String> alike(List<String> names) {
        String first = names.getFirst();
        return names.stream()
                .filter(name -> name.equals(first) || sharedStart(first, name).length() > 1)
                .toList();
    }

    public static String sharedStart(String one, String other) {
        int[] points = one.codePoints().toArray();
        int length = Arrays.mismatch(points, other.codePoints().toArray());
        return length < 0 ? one : new String(points, 0, length);
    }
}
