package org.corelink.host.enrolment;

import org.corelink.host.certificates.CertificateValidation;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.shared.files.ErrorText;
import org.jspecify.annotations.Nullable;

/** Inviting, joining or renewing failed. The message states the cause and the next step for the user. */
public final class JoinException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean isUnreachable;

    JoinException(String message, @Nullable Throwable cause) {
        this(message, false, cause);
    }

    private JoinException(String message, boolean isUnreachable, @Nullable Throwable cause) {
        super(message, cause);
        this.isUnreachable = isUnreachable;
    }

    static JoinException noInvitationAt(Endpoint address, Throwable cause) {
        return new JoinException(
                "Can't reach an invitation at " + address + " (" + ErrorText.of(cause)
                        + "). It may have expired or been revoked, or a firewall may be blocking the port. Create a new"
                        + " one on that node, under Admin > Nodes or with 'corelink invite'.",
                true,
                cause);
    }

    static JoinException noCaAt(Endpoint address, String issuer, Throwable cause) {
        return new JoinException(
                "The CA node " + issuer + " isn't responding at " + address + " (" + ErrorText.of(cause)
                        + "). This node keeps its current certificate and keys. Check that CoreLink is running on "
                        + issuer
                        + " (with a container, 'corelink agent'), and that the port is open. If its address or"
                        + " --ca-port has changed, run 'corelink regen-cert --ca-server HOST:PORT'."
                        + CertificateValidation.IF_CA_IS_LOST,
                true,
                cause);
    }

    /** The address of the joined CA is not stored. */
    static JoinException unknownAddress(String issuer) {
        return new JoinException(
                "This node doesn't know the address of its CA node, " + issuer
                        + ". To set it, run: corelink regen-cert --ca-server HOST",
                false,
                null);
    }

    /** Whether the CA itself has rejected the request. In every other case, it may answer at a different address. */
    boolean isRejection() {
        return getCause() instanceof RejectedException;
    }

    /** Whether the cause is that there is no answer at all. */
    public boolean isUnreachable() {
        return isUnreachable;
    }
}
