package org.corelink.ui.context;

import java.util.function.Supplier;
import org.corelink.gossip.Mode;
import org.corelink.shared.tls.TrustedCa;

/**
 * Facts about the server that pages show. The CA and the mode can change while it runs, so don't keep them.
 *
 * @param siteName for the title of all pages
 * @param node name of this node in the cluster
 * @param currentCa the cluster's certificate authority
 * @param currentMode which formats of gossip this node speaks
 * @param version of CoreLink
 * @param boot distinguishes this run of the server from the next
 */
public record ConsoleFacts(
        String siteName,
        String node,
        Supplier<TrustedCa> currentCa,
        Supplier<Mode> currentMode,
        String version,
        String boot) {
    /** Facts that never change. */
    public ConsoleFacts(
            String siteName,
            String node,
            String authority,
            String caFingerprint,
            Mode mode,
            String version,
            String boot) {
        this(siteName, node, () -> new TrustedCa(authority, caFingerprint), () -> mode, version, boot);
    }

    /** Name of the cluster's certificate authority, by which people distinguish clusters. */
    public String authority() {
        return currentCa.get().name();
    }

    /** SHA-256 of the CA's certificate, as colon-separated hexadecimal. */
    public String caFingerprint() {
        return currentCa.get().fingerprint();
    }

    public Mode mode() {
        return currentMode.get();
    }
}
