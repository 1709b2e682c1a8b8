package org.corelink.cluster.search;

import java.util.stream.Stream;
import org.corelink.cluster.Row;
import org.corelink.node.gpu.Unit;
import org.jspecify.annotations.Nullable;

/** What a search knows of a job, a queued command or a reservation. */
public interface SearchedJob {

    /** A number that can be compared, in the unit's own scale. */
    enum Measure {
        GPUS(Unit.NUMBER),
        UTIL(Unit.PERCENT),
        VRAM(Unit.MEMORY),
        /** In cores. */
        CPU(Unit.NUMBER),
        RAM(Unit.MEMORY),
        RUNTIME(Unit.DURATION),
        WAITED(Unit.DURATION);

        final Unit unit;

        Measure(Unit unit) {
            this.unit = unit;
        }
    }

    /** Empty if unknown. */
    String user();

    String name();

    /** Such as {@code ws2/17}; empty for none. */
    String shortId();

    /** A job on several nodes has one on each. */
    default boolean hasShortId(String id) {
        return shortId().equals(id);
    }

    /** The program and the scheduler's ID. */
    Stream<String> otherNames();

    Stream<String> hosts();

    /** Empty for none. */
    String sweep();

    /** Whether it's a job of the sweep that this ID names, or a rerun of one. */
    boolean isInWholeSweep(String id);

    /** Whether its command has this argument, value or {@code option=value}. Only its owner may learn that. */
    boolean hasArgument(String text);

    /** How and why it ended, as lists and JSON say it. */
    Stream<String> causes();

    /** Its GPUs on the nodes that are known. A queued job has a row without a GPU. */
    Stream<Row> rows();

    /** Whether it is in this state, or in a more specific one. */
    boolean isIn(String state);

    /** Null if unknown. */
    @Nullable
    Double measure(Measure measure);
}
