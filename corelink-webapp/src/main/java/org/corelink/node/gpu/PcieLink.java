package org.corelink.node.gpu;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A PCI Express link, or the capabilities of a single end.
 *
 * @param generation 1 to 7; 0 = unknown
 * @param lanes 1 to 32; 0 = unknown
 */
public record PcieLink(int generation, int lanes) {
    public static final PcieLink UNKNOWN = new PcieLink(0, 0);

    /** The form that CoreLink 0.01.x sends: {@code "4.0 x 16"}, {@code "0.0 x 0"} when unknown. */
    public String toLimit() {
        return generation + ".0 x " + lanes;
    }

    /** Transfer rate per lane, GT/s, to generation: PCI Express Base Specification, revisions 1 to 7. */
    private static final Map<String, Integer> GENERATION_OF_RATE =
            Map.of("2.5", 1, "5", 2, "8", 3, "16", 4, "32", 5, "64", 6, "128", 7);

    private static final int MAX_LANES = 32;
    private static final int MAX_GENERATION = 7;

    /** A link as the driver reports it; what is beyond the standard is unknown. */
    public static PcieLink believed(int generation, int lanes) {
        return new PcieLink(upTo(MAX_GENERATION, generation), upTo(MAX_LANES, lanes));
    }

    private static int upTo(int highest, int value) {
        return value > 0 && value <= highest ? value : 0;
    }

    /**
     * Reads generation and width from sysfs, e.g. {@code "16.0 GT/s PCIe"} and {@code "16"}. Unparsable values are
     * unknown.
     */
    public static PcieLink ofSysfs(String speed, String width) {
        String text = speed.strip();
        int unit = text.indexOf(" GT/s");
        // Kernels before 4.18 write "8 GT/s", later ones "8.0 GT/s PCIe".
        String rate = unit < 0 ? "" : text.substring(0, unit).replaceFirst("\\.0$", "");
        int generation = GENERATION_OF_RATE.getOrDefault(rate, 0);
        String digits = width.strip();
        int lanes = digits.matches("[0-9]{1,2}") ? Integer.parseInt(digits) : 0;
        return new PcieLink(generation, lanes <= MAX_LANES ? lanes : 0);
    }

    /** The link between two ends: the lower of both values. If only a single value is known, that value. */
    public PcieLink with(PcieLink other) {
        return new PcieLink(lowerKnown(generation, other.generation), lowerKnown(lanes, other.lanes));
    }

    public boolean isKnown() {
        return generation > 0 && lanes > 0;
    }

    /**
     * Relative throughput: each generation doubles the one before. Good for comparing only; the small losses of line
     * coding are left out.
     */
    long relativeThroughput() {
        return (1L << generation) * lanes;
    }

    private static int lowerKnown(int one, int other) {
        return one == 0 || other == 0 ? Math.max(one, other) : Math.min(one, other);
    }

    /**
     * What each device on the way from a card up to the processor can do at best.
     *
     * @param ends the card first, then its slot (a bridge), then every further bridge upwards
     */
    public record PciePath(List<PcieLink> ends) {
        public PciePath {
            ends = List.copyOf(ends);
        }

        /**
         * The slowest link of the way; {@link PcieLink#UNKNOWN} if nothing is known.
         *
         * <p>Two adjacent ends form a link, which runs at the speed of the slower end. From the GPU upwards, the ends
         * form pairs: GPU and slot, then the two ports of the next link, and so on. Between two pairs lies the inside
         * of a switch. The slowest link counts as a whole: a 3.0 x 16 link above a 4.0 x 8 link never becomes "3.0 x
         * 8".
         */
        public PcieLink bottleneck() {
            return links().stream()
                    .filter(PcieLink::isKnown)
                    .min(Comparator.comparingLong(PcieLink::relativeThroughput))
                    .orElse(PcieLink.UNKNOWN);
        }

        private List<PcieLink> links() {
            List<PcieLink> links = new ArrayList<>();
            for (int lower = 0; lower < ends.size(); lower += 2) {
                PcieLink upper = lower + 1 < ends.size() ? ends.get(lower + 1) : PcieLink.UNKNOWN;
                links.add(ends.get(lower).with(upper));
            }
            return links;
        }
    }

    /**
     * The way of a card to the processor.
     *
     * @param now how its link runs at this moment; an idle card lowers it
     * @param card what the card can do at best
     * @param slot what the slot can do at best
     * @param bottleneck the slowest link of the whole way, at its best
     */
    public record PcieLinks(PcieLink now, PcieLink card, PcieLink slot, PcieLink bottleneck) {
        public static final PcieLinks UNKNOWN =
                new PcieLinks(PcieLink.UNKNOWN, PcieLink.UNKNOWN, PcieLink.UNKNOWN, PcieLink.UNKNOWN);

        /**
         * The kernel's word where it has one, else the driver's.
         *
         * @param path as the kernel reports it
         * @param now as the driver reports it
         * @param card the driver's word on what the card can do
         * @param both the driver's word on what card and system can do together
         */
        public static PcieLinks of(PciePath path, PcieLink now, PcieLink card, PcieLink both) {
            List<PcieLink> ends = path.ends();
            PcieLink slot = ends.size() > 1 ? ends.get(1) : PcieLink.UNKNOWN;
            PcieLink bottleneck = path.bottleneck();
            return new PcieLinks(
                    now,
                    !ends.isEmpty() && ends.getFirst().isKnown() ? ends.getFirst() : card,
                    slot,
                    bottleneck.isKnown() ? bottleneck : both);
        }

        /** Whether its slot or a link further up keeps the card from what it could do. */
        public boolean isHeldBack() {
            return card.isKnown()
                    && bottleneck.isKnown()
                    && (bottleneck.generation() < card.generation() || bottleneck.lanes() < card.lanes());
        }
    }
}
