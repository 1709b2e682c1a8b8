package org.corelink.job.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.corelink.cluster.NodeView;
import org.corelink.job.JobOptions.MaxRunning;
import org.corelink.ui.terminal.CommandException;

/**
 * How a sweep's {@code --max-running} is divided among nodes. Each job carries all of it as {@code SWEEP,NODE-ID:JOBS,...}, so the nodes need no
 * coordination, and a rerun knows where it can go.
 *
 * @param shares by node ID
 */
record LimitShares(String sweep, Map<String, Integer> shares) {
    /** Whether the text is still the number that the user typed. */
    static boolean isUndivided(String text) {
        return !text.contains(",");
    }

    static int parseCount(String text) throws CommandException {
        if (!text.matches("[1-9][0-9]{0,4}") || Integer.parseInt(text) > MaxRunning.MAX_JOBS) {
            throw CommandException.usage(
                    "--max-running takes a number of jobs from 1 to 10000, as in --max-running 4.");
        }
        return Integer.parseInt(text);
    }

    static LimitShares parse(String text) throws CommandException {
        String[] parts = text.split(",", -1);
        Map<String, Integer> shares = new LinkedHashMap<>();
        for (int index = 1; index < parts.length; index++) {
            int colon = parts[index].indexOf(':');
            shares.put(
                    URLDecoder.decode(parts[index].substring(0, Math.max(0, colon)), UTF_8),
                    parseCount(parts[index].substring(colon + 1)));
        }
        return new LimitShares(parts[0], shares);
    }

    String format() {
        return shares.entrySet().stream()
                .map(share -> "," + URLEncoder.encode(share.getKey(), UTF_8) + ":" + share.getValue())
                .collect(Collectors.joining("", sweep, ""));
    }

    boolean includes(NodeView node) {
        return shares.containsKey(node.id().value());
    }

    /** Refuses a node without a share. */
    MaxRunning on(NodeView node) throws CommandException {
        Integer jobs = shares.get(node.id().value());
        if (jobs == null) {
            throw new CommandException(
                    CommandException.NONE_FREE,
                    node.name() + " has no share of this sweep's --max-running, so the job can't run there. Use --node"
                            + " any, or submit it again with corelink run.");
        }
        return new MaxRunning(sweep, jobs);
    }
}
