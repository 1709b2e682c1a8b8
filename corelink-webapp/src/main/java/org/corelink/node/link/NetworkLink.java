package org.corelink.node.link;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.corelink.shared.EnumWords;

/**
 * One network link of a node.
 *
 * @param name of its interface
 * @param mbit negotiated now, Mbit/s; 0 = unknown, or no carrier
 * @param maxMbit the best that the interface can do, Mbit/s; 0 = unknown
 * @param duplex negotiated now
 */
public record NetworkLink(String name, int mbit, int maxMbit, Duplex duplex) {
    /** Highest plausible speed, 10 Tbit/s. Higher values are unknown. */
    public static final int MAX_MBIT = 10_000_000;

    public static NetworkLink unknown(String name) {
        return new NetworkLink(name, 0, 0, Duplex.UNKNOWN);
    }

    /** The link that stands for a node with several: the fastest; empty without any. */
    public static Optional<NetworkLink> fastest(Collection<NetworkLink> links) {
        return links.stream().max(Comparator.comparingInt(NetworkLink::mbit).thenComparingInt(NetworkLink::maxMbit));
    }

    /** Reads the kernel's {@code speed} attribute, Mbit/s, which is -1 while there is no carrier; 0 = unknown. */
    static int mbitOfSysfs(String speed) {
        String digits = speed.strip();
        return digits.matches("[0-9]{1,9}") ? believed(Integer.parseInt(digits)) : 0;
    }

    /** The same speed, or 0 if it is no speed of a link. */
    static int believed(long mbit) {
        return mbit > 0 && mbit <= MAX_MBIT ? (int) mbit : 0;
    }

    /** Where the node's network links come from. May block for as long as a network driver does. */
    @FunctionalInterface
    public interface LinkSource {
        /** The links now; never throws for what the network does. */
        List<NetworkLink> links();
    }

    /** Whether both ends of a link may send at once. */
    public enum Duplex {
        /** They may. A link of 1 Gbit/s and more that is anything else has a broken cable or port. */
        FULL,
        /** They take turns. */
        HALF,
        /** The driver does not report it, or the link is down. */
        UNKNOWN;

        /** Reads the kernel's {@code duplex} attribute: full, half, or anything else for unknown. */
        public static Duplex ofSysfs(String text) {
            return switch (text.strip()) {
                case "full" -> FULL;
                case "half" -> HALF;
                default -> UNKNOWN;
            };
        }

        /** In words: {@code "full duplex"}; empty if unknown. */
        public String inWords() {
            return this == UNKNOWN ? "" : EnumWords.of(this) + " duplex";
        }
    }
}
