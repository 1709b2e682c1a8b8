package org.corelink.host.enrolment;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.GroupKey;
import org.corelink.host.certificates.CaCertificate.CaHash;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Enrolment;
import org.corelink.host.certificates.GroupKeyStore;
import org.corelink.host.certificates.GroupKeyStore.Sealing;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.host.enrolment.Invitation.JoinToken;
import org.corelink.host.enrolment.InviteServer.Outcome;
import org.corelink.shared.Impure;

/** An open invitation with the command that uses it, for {@code corelink invite} and for the web UI. */
@Impure
public final class InviteSession implements AutoCloseable {
    private final JoinToken token = JoinToken.random(new SecureRandom());
    private final Instant end;
    private final long endNanos;
    private final List<InetAddress> addresses;
    private final CaHash caHash;
    private final int caPort;
    private final InviteServer server;

    /**
     * The terms of an invitation.
     *
     * @param port to listen on
     * @param caPort on which this node serves renewals
     * @param uses number of nodes that can join
     */
    public record Terms(int port, int caPort, int uses, Duration ttl) {}

    /**
     * Starts to listen. This node must be the CA node and have cluster keys.
     *
     * @throws JoinException if the port can't be opened
     */
    public InviteSession(
            CertificateStore store, HostNames names, Terms terms, InstantSource clock, RejectionListener rejections)
            throws StoreException, JoinException {
        Enrolment enrolment = store.enrolment(names);
        List<InetAddress> peers = store.seenNodes(names).nodes().stream()
                .map(node -> InetAddress.ofLiteral(node.address()))
                .toList();
        addresses = addresses(names, store.ensure(names).uncovered(), peers);
        KeyedCertificate identity = enrolment.identity();
        caHash = CaHash.of(identity.chain().getLast());
        caPort = terms.caPort();
        end = clock.instant().plus(terms.ttl());
        endNanos = System.nanoTime() + terms.ttl().toNanos();
        GroupKeyStore keys = store.groupKeys(names);
        GroupKey first = keys.require().keyring().current();
        JoinService service = new JoinService(
                new Invitation(token, terms.uses(), end),
                enrolment.rules(names),
                () -> cluster(keys.require(), first),
                enrolment::issue,
                enrolment::issueSupplement);
        server = InviteServer.open(terms.port(), identity, service, clock, rejections);
    }

    /** An evicted node may know the token, so the invitation ends with the key that was in use when it was created. */
    private static JoinService.Cluster cluster(Sealing present, GroupKey first) throws RejectedException {
        if (!present.keyring().keys().contains(first)) {
            throw new RejectedException("This invitation is no longer valid, because the cluster keys were replaced."
                    + " Create a new one under Admin > Nodes or with 'corelink invite'.");
        }
        return new JoinService.Cluster(present.keyring(), present.mode());
    }

    /** This node's certified addresses, starting with the one that other nodes are most likely to reach. */
    static List<InetAddress> addresses(HostNames names, List<String> uncovered, List<InetAddress> peers) {
        List<InetAddress> own = names.addresses();
        List<InetAddress> reachable = names.attached().stream()
                .filter(attachment -> own.contains(attachment.address()))
                .filter(attachment -> !attachment.address().isLoopbackAddress())
                .filter(attachment -> !uncovered.contains(attachment.address().getHostAddress()))
                .sorted(Comparator.comparing(
                                (Attachment attachment) -> peers.stream().noneMatch(attachment::isNeighbor))
                        .thenComparing(Attachment::isGuestBridge)
                        .thenComparing(attachment -> attachment.address() instanceof Inet6Address))
                .map(Attachment::address)
                .distinct()
                .toList();
        return reachable.isEmpty() ? own : reachable;
    }

    /**
     * The command to paste, for every POSIX shell. The token is not an argument, because every user of a host can read arguments. It uses
     * the flag form, because the new node may run a release without verbs.
     *
     * @param program how CoreLink is called on the new node
     */
    public String command(String program) {
        String caServer = caPort == Endpoint.CA_PORT
                ? ""
                : " --ca-server " + new Endpoint(addresses.getFirst().getHostAddress(), caPort);
        return "echo " + token.reveal() + " | " + program + " --join "
                + endpoints().getFirst() + " --ca-hash " + caHash + caServer;
    }

    /** Where it listens, as {@code HOST:PORT}. The command has the first. */
    public List<String> endpoints() {
        return addresses.stream()
                .map(address -> new Endpoint(address.getHostAddress(), server.port()).toString())
                .toList();
    }

    public JoinToken token() {
        return token;
    }

    public CaHash caHash() {
        return caHash;
    }

    public Instant end() {
        return end;
    }

    /** Waits for the next attempt to join; empty once the invitation has expired. */
    public Optional<Outcome> next() throws InterruptedException {
        return server.await(Duration.ofNanos(endNanos - System.nanoTime()));
    }

    /** An attempt that has ended but wasn't reported yet. */
    Optional<Outcome> poll() throws InterruptedException {
        return server.await(Duration.ZERO);
    }

    /** Ends the invitation. Open connections have two more seconds. */
    @Override
    public void close() {
        server.close();
    }
}
