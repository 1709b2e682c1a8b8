package org.corelink.cluster.search;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands Slurm's host lists, such as {@code gpu[01-03,07]}. */
final class HostList {
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,6})(?:-([0-9]{1,6}))?");

    private HostList() {}

    /** The node names, separated by commas. */
    static String expand(String prefix, String ranges, String suffix, int place) throws QueryException {
        List<String> names = new ArrayList<>();
        for (String text : ranges.split(",", -1)) {
            Matcher range = RANGE.matcher(text);
            int first = range.matches() ? Integer.parseInt(range.group(1)) : -1;
            int last = first < 0 || range.group(2) == null ? first : Integer.parseInt(range.group(2));
            if (first < 0 || last < first) {
                throw new QueryException(place, "Invalid range \"" + text + "\". Example: " + prefix + "[01-04,07]");
            }
            if (names.size() + last - first >= Query.MAX_TERMS) {
                throw new QueryException(
                        place, "A list can have at most " + Query.MAX_TERMS + " nodes. Try node:" + prefix);
            }
            for (int number = first; number <= last; number++) {
                String digits = Integer.toString(number);
                String zeros = "0".repeat(Math.max(0, range.group(1).length() - digits.length()));
                names.add(prefix + zeros + digits + suffix);
            }
        }
        return String.join(",", names);
    }
}
