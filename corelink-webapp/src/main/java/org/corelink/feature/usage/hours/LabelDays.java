package org.corelink.feature.usage.hours;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.corelink.node.label.Label;
import org.corelink.node.usage.HoursReading.FormerLabels;
import org.corelink.node.usage.UserDays;

/** The labels of this node on each of the last days. */
final class LabelDays {
    private final TreeMap<Long, List<Label>> days = new TreeMap<>();

    /** Notes the labels of a day, given in days since 1970. The last ones of a day apply to all of it. */
    void put(long day, List<Label> labels) {
        days.put(day, List.copyOf(labels));
        while (days.size() > UserDays.MOST) {
            days.pollFirstEntry();
        }
    }

    /** The labels before each change, the oldest first. */
    List<FormerLabels> former() {
        List<FormerLabels> former = new ArrayList<>();
        for (Map.Entry<Long, List<Label>> day : days.entrySet()) {
            Map.Entry<Long, List<Label>> next = days.higherEntry(day.getKey());
            if (next != null && !next.getValue().equals(day.getValue())) {
                former.add(new FormerLabels(next.getKey() - 1, day.getValue()));
            }
        }
        return former;
    }
}
