package org.corelink.host.certificates;

import java.net.InetAddress;
import java.util.List;
import org.corelink.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Rules for certificate requests of other nodes. A node can only request its own names and addresses, and none of the
 * node with the CA.
 *
 * @param constraints names and addresses that the CA can certify
 * @param issuer the node with the CA
 * @param issuerName the name in its certificate
 */
public record RequestRules(NameConstraints constraints, HostNames issuer, String issuerName) {
    private static final String LOCALHOST = "localhost";

    /** A request or response of a remote node was rejected. The message states the reason for the user. */
    public static final class RejectedException extends Exception {
        private static final long serialVersionUID = 1L;

        public RejectedException(String message) {
            this(message, null);
        }

        public RejectedException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** The names that a node can request: those that begin with its node name. */
    public static CertificateNames permittedNames(CertificateNames all) {
        List<String> own = all.dnsNames().stream()
                .filter(dnsName -> dnsName.equals(LOCALHOST) || belongsTo(dnsName, all.commonName()))
                .toList();
        return new CertificateNames(all.commonName(), own, all.addresses());
    }

    /** The rules for a joining node, whose short name the CA is about to add. */
    public RequestRules withShortNameOf(String node) {
        return new RequestRules(constraints.withShortNameOf(node), issuer, issuerName);
    }

    /**
     * Checks a request.
     *
     * @param from the address of the requesting node
     * @throws RejectedException with the first violation
     */
    public void check(CertificateNames requested, InetAddress from) throws RejectedException {
        String name = requested.commonName();
        require(NodeId.isValid(name), "The node name must be " + NodeId.RULE + ".");
        require(
                !name.equalsIgnoreCase(issuer.name()) && !name.equalsIgnoreCase(issuerName),
                "The name " + name
                        + " belongs to the inviting node. Use --hostname NAME to join with a different one.");
        for (String dnsName : requested.dnsNames()) {
            check(dnsName, name);
        }
        for (InetAddress address : requested.addresses()) {
            check(address, from);
        }
        require(
                requested.addresses().contains(from),
                "The request came from " + from.getHostAddress()
                        + ", which isn't one of the IP addresses it asked for.");
    }

    private void check(String dnsName, String name) throws RejectedException {
        require(HostNames.isDnsName(dnsName), "The request contains an invalid DNS name.");
        require(
                dnsName.equals(LOCALHOST) || belongsTo(dnsName, name),
                "The name " + dnsName + " doesn't belong to " + name + ".");
        require(
                dnsName.equals(LOCALHOST) || !issuer.dnsNames().contains(dnsName),
                "The name " + dnsName + " belongs to the inviting node.");
        require(
                constraints.permits(dnsName) || HostNames.isCertifiable(dnsName),
                "The numeric name " + dnsName
                        + " would make Firefox reject the CA. Upgrade CoreLink on that node, and try again.");
        require(constraints.permits(dnsName), "The CA isn't allowed to sign for the name " + dnsName + ".");
    }

    /** Every host with Docker has 172.17.0.1. */
    private boolean isUnrelatedBridge(InetAddress address, InetAddress from) {
        return issuer.attached().stream()
                .filter(own -> own.address().equals(address))
                .allMatch(own -> own.isGuestBridge() && !own.isNeighbor(from));
    }

    private void check(InetAddress address, InetAddress from) throws RejectedException {
        String text = address.getHostAddress();
        require(
                address.isLoopbackAddress()
                        || !issuer.addresses().contains(address)
                        || isUnrelatedBridge(address, from),
                "The IP address " + text + " belongs to the inviting node.");
        require(constraints.permits(address), "The CA isn't allowed to sign for the IP address " + text + ".");
    }

    /** Whether a DNS name is the name of the node, or begins with it. */
    private static boolean belongsTo(String dnsName, String name) {
        return new HostNames(name, null, null, List.of())
                .dnsNames().stream()
                        .filter(own -> !own.equals(LOCALHOST))
                        .anyMatch(own -> dnsName.equals(own) || dnsName.startsWith(own + "."));
    }

    private static void require(boolean condition, String otherwise) throws RejectedException {
        if (!condition) {
            throw new RejectedException(otherwise);
        }
    }
}
