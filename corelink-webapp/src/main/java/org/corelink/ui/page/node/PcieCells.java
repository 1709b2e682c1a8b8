package org.corelink.ui.page.node;

import org.corelink.cluster.Cell;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;

/** The links of a GPU in words. */
final class PcieCells {
    private PcieCells() {}

    /** How the link runs now. */
    static Cell now(PcieLinks pcie) {
        boolean lowered = pcie.now().isKnown()
                && pcie.now().generation() < pcie.bottleneck().generation();
        Cell now = link(pcie.now());
        return lowered ? now.withHint("reduced to save power while idle, which is normal") : now;
    }

    /** Maximum speed of the whole path, and of the GPU in a better slot. */
    static Cell best(PcieLinks pcie) {
        Cell best = link(pcie.bottleneck());
        return pcie.isHeldBack()
                ? Cell.of(best.text() + " (GPU supports " + link(pcie.card()).text() + ")")
                        .withHint(limit(pcie))
                : best;
    }

    private static String limit(PcieLinks pcie) {
        return pcie.bottleneck().equals(pcie.card().with(pcie.slot()))
                ? "limited by the slot"
                : "limited by an upstream PCIe link";
    }

    /** {@code "4.0 x 16"}; unknown parts are left out. */
    static Cell link(PcieLink link) {
        if (link.isKnown()) {
            return Cell.of(link.toLimit());
        }
        if (link.generation() > 0) {
            return Cell.of("Gen " + link.generation());
        }
        return link.lanes() > 0 ? Cell.of(link.lanes() + " lanes") : Cell.UNKNOWN;
    }
}
