package org.corelink.node;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The name, ID and times of a running job, for lists of GPUs and processes. Each node adds them to the states that it has, from the jobs' records.
 *
 * @param id such as {@code ws2/17}; empty for none
 * @param isShared whether it was submitted with {@code --share}
 * @param runtime in whole minutes
 * @param timeLeft until its time limit, in whole minutes; null without a limit
 */
public record JobTitle(
        String name,
        String id,
        List<Integer> gpus,
        List<Long> pids,
        boolean isShared,
        Duration runtime,
        @Nullable Duration timeLeft) {
    /** {@code "lr-1e-3 (ws2/17)"}. */
    public String text() {
        return withId(name, id);
    }

    public static String withId(String name, String id) {
        return id.isEmpty() ? name : name + " (" + id + ")";
    }
}
