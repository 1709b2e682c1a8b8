package org.corelink.cluster;

import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.shared.EnumWords;

/** What a GPU on an online node is doing, in one word. */
public enum GpuStatus {
    FREE('.'),
    BUSY('#'),
    /** A process holds memory but puts no load on the GPU. */
    HELD('h'),
    RESERVED('r'),
    /** A scheduler has given it to a job that isn't using it yet. */
    ALLOCATED('r'),
    MAINTENANCE('m'),
    FAULT('x'),
    UNKNOWN('?');

    public static final String LEGEND = ". free  # busy  h held  r reserved  m maint.  x fault  ? unknown";

    private final char tile;

    GpuStatus(char tile) {
        this.tile = tile;
    }

    public static GpuStatus of(Row row, Availability availability) {
        if (availability.has(Reason.FAULT)) {
            return FAULT;
        }
        return availability
                .reason()
                .map(reason -> switch (reason) {
                    case PROCESS -> row.isIdle() ? HELD : BUSY;
                    case JOB -> ALLOCATED;
                    case RESERVED -> RESERVED;
                    case MAINTENANCE -> MAINTENANCE;
                    default -> availability.state() == Availability.State.BUSY ? BUSY : UNKNOWN;
                })
                .orElse(FREE);
    }

    /** Unknown for a word of a later release. */
    public static GpuStatus parse(String word) {
        for (GpuStatus status : values()) {
            if (status.word().equals(word)) {
                return status;
            }
        }
        return UNKNOWN;
    }

    public String word() {
        return EnumWords.of(this);
    }

    /** Stands for the GPU in a node's row. */
    public char tile() {
        return tile;
    }
}
