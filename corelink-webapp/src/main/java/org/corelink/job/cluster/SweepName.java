package org.corelink.job.cluster;

import java.util.Arrays;
import java.util.List;

/** One name for the jobs of a sweep. */
public final class SweepName {
    private SweepName() {}

    /** The beginning that the names share, as in {@code lr-*}. Jobs whose names start otherwise than the first one's are only counted. */
    public static String of(List<String> names) {
        String first = names.getFirst();
        List<String> alike = names.stream()
                .filter(name -> name.equals(first) || sharedStart(first, name).length() > 1)
                .toList();
        String name = alike.stream().allMatch(first::equals)
                ? first
                : alike.stream().reduce(SweepName::sharedStart).orElseThrow() + "*";
        return alike.size() == names.size() ? name : name + " and " + (names.size() - alike.size()) + " more";
    }

    private static String sharedStart(String one, String other) {
        int[] points = one.codePoints().toArray();
        int length = Arrays.mismatch(points, other.codePoints().toArray());
        return length < 0 ? one : new String(points, 0, length);
    }
}
