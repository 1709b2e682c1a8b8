package org.corelink.job.run;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts what the jobs of {@code --share} need on one node, for {@code --node any}. */
final class SharedLoad {
    private final Map<Sharers, Tally> tallies = new HashMap<>();

    private record Sharers(String user, int share) {}

    private static final class Tally {
        final Set<Integer> gpus = new HashSet<>();
        int running;
        int waiting;
    }

    /** {@code gpus} is empty for a job that has yet to start. */
    void add(String user, int share, List<Integer> gpus) {
        if (share > 1) {
            Tally tally = tallies.computeIfAbsent(new Sharers(user, share), _ -> new Tally());
            tally.gpus.addAll(gpus);
            tally.running += gpus.size();
            tally.waiting += gpus.isEmpty() ? 1 : 0;
        }
    }

    /** Whether one more such job would need no GPU of its own. */
    boolean hasRoom(String user, int share) {
        Tally tally = tallies.get(new Sharers(user, share));
        if (tally == null) {
            return false;
        }
        int jobs = tally.running + tally.waiting;
        return jobs % share != 0 || jobs / share < tally.gpus.size();
    }

    /** How many of the waiting jobs need no GPU of their own. */
    int passengers() {
        return tallies.entrySet().stream()
                .mapToInt(each -> {
                    Tally tally = each.getValue();
                    return tally.waiting
                            - Math.max(
                                    0,
                                    Math.ceilDiv(tally.running + tally.waiting, each.getKey().share)
                                            - tally.gpus.size());
                })
                .sum();
    }
}
