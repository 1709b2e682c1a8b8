package org.corelink.ui.page.dashboard;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.cluster.Row;
import org.corelink.cluster.history.ReadingRecorder;
import org.corelink.gossip.NodeId;
import org.corelink.ui.context.Console;
import org.jspecify.annotations.Nullable;

/** The last minutes of the utilisation of each GPU, for the small pictures in the table. */
@Named
@ApplicationScoped
public class Sparklines {
    private final ReadingRecorder history;

    @Inject
    public Sparklines(Console console) {
        history = console.get(ReadingRecorder.class);
    }

    /**
     * What sparkline.js draws for a row: {@code "0,55,,97"}, the oldest value first, with nothing between two commas where a
     * value is unknown. Empty for a node without GPUs, and for one that has just come.
     *
     * @param rowKey {@link Row#key()}
     */
    public String of(String rowKey) {
        int slash = rowKey.lastIndexOf('/');
        String gpu = rowKey.substring(slash + 1);
        return gpu.equals(Row.NO_GPU)
                ? ""
                : text(history.recent(new NodeId(rowKey.substring(0, slash)), Integer.parseInt(gpu)));
    }

    public static String text(List<@Nullable Integer> values) {
        return values.stream()
                .map(value -> value == null ? "" : value.toString())
                .collect(Collectors.joining(","));
    }
}
