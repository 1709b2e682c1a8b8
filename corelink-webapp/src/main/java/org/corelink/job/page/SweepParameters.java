package org.corelink.job.page;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobSettings;

/**
 * The parameters of a sweep, which are the names that the settings of all its jobs have in the same order. A value can have spaces and equal
 * signs, so one job's settings can't tell. However they're split, the values are parts of the text, and leave none of it out.
 *
 * @param names none if the jobs differ in other arguments, or the reader may not see them
 */
public record SweepParameters(List<String> names) {
    private static final Pattern NAME = Pattern.compile("(?<!\\S)([A-Za-z_][A-Za-z0-9_.-]*+)=");
    private static final int MAX_NAMES = 16;

    public static SweepParameters of(List<JobEntry> jobs, JobSettings settings) {
        return of(jobs.stream()
                .map(job -> settings.of(job).base())
                .filter(text -> !text.isEmpty())
                .toList());
    }

    static SweepParameters of(List<String> settings) {
        List<String> names = new ArrayList<>();
        int[] places = new int[settings.size()];
        Matcher name = NAME.matcher(settings.isEmpty() ? "" : settings.getFirst());
        while (name.find() && names.size() < MAX_NAMES) {
            int[] next = new int[places.length];
            Arrays.setAll(next, job -> findValue(settings.get(job), name.group(1), places[job]));
            if (!names.contains(name.group(1)) && Arrays.stream(next).allMatch(place -> place > 0)) {
                names.add(name.group(1));
                System.arraycopy(next, 0, places, 0, places.length);
            }
        }
        return new SweepParameters(List.copyOf(names));
    }

    /** Where the value of this name begins, after that place; -1 if it has none. The first name must be at the start. */
    private static int findValue(String settings, String name, int from) {
        if (from == 0) {
            return settings.startsWith(name + "=") ? name.length() + 1 : -1;
        }
        int place = settings.indexOf(" " + name + "=", from);
        return place < 0 ? -1 : place + name.length() + 2;
    }

    /** One for each name. All are empty for a job whose settings are unknown. */
    List<String> values(String settings) {
        if (settings.isEmpty() || names.isEmpty()) {
            return Collections.nCopies(names.size(), "");
        }
        List<String> values = new ArrayList<>();
        int start = findValue(settings, names.getFirst(), 0);
        for (String name : names.subList(1, names.size())) {
            int next = findValue(settings, name, start);
            values.add(settings.substring(start, next - name.length() - 2));
            start = next;
        }
        values.add(settings.substring(start));
        return values;
    }
}
