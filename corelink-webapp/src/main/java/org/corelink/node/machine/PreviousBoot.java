package org.corelink.node.machine;

import java.util.Arrays;

/**
 * How the boot of a host before the present one has ended.
 *
 * @param evidence what shows it, such as the message of the kernel; empty if nothing more is known
 */
public record PreviousBoot(End end, String evidence) {
    /** Longest evidence that is published. */
    public static final int MAX_TEXT = 100;

    /** Nothing is known, because this console did not run before. */
    public static final PreviousBoot UNOBSERVED = new PreviousBoot(End.UNOBSERVED, "");

    /** What ended it. */
    public enum End {
        UNOBSERVED,
        /** A normal shutdown or restart. */
        SHUTDOWN,
        /** The kernel has recorded an error that stopped it. */
        CRASH,
        /** Neither: the power was cut, or somebody pressed the button. */
        POWER,
        /** No shutdown is recorded, and this host does not record crashes. */
        UNKNOWN
    }

    /** Reads {@link #asText}. A later release can add other ends. */
    public static PreviousBoot of(String text) {
        String[] words = text.split(" ", 2);
        End end = Arrays.stream(End.values())
                .filter(each -> each.name().equals(words[0]))
                .findFirst()
                .orElse(End.UNKNOWN);
        return new PreviousBoot(end, words.length == 2 ? words[1] : "");
    }

    public String asText() {
        return evidence.isEmpty() ? end.name() : end + " " + evidence;
    }

    /** Whether the kernel's message is that of a panic. */
    public boolean isKernelPanic() {
        return evidence.startsWith("Kernel panic");
    }

    /** {@code "crashed (Kernel panic - not syncing: Fatal exception)"}. */
    public String inWords() {
        String how = switch (end) {
            case UNOBSERVED -> "unknown";
            case SHUTDOWN -> "clean shutdown";
            case CRASH -> "crashed";
            case POWER -> "power loss or hard reset";
            case UNKNOWN -> "unclean shutdown";
        };
        return evidence.isEmpty() ? how : how + " (" + evidence + ")";
    }
}
