package org.corelink.node;

import java.util.List;

/**
 * The name and ID of a running job, for lists of GPUs and processes. Each node adds them to the states that it has, from the jobs' records.
 *
 * @param id such as {@code ws2/17}; empty for none
 * @param isShared whether it was submitted with {@code --share}
 */
public record JobTitle(String name, String id, List<Integer> gpus, List<Long> pids, boolean isShared) {
    /** {@code "lr-1e-3 (ws2/17)"}. */
    public String text() {
        return withId(name, id);
    }

    public static String withId(String name, String id) {
        return id.isEmpty() ? name : name + " (" + id + ")";
    }
}
