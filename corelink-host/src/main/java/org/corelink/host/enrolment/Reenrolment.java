package org.corelink.host.enrolment;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.corelink.gossip.Keyring;
import org.corelink.host.certificates.CertificateNames;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Enrolment;
import org.corelink.host.certificates.Enrolment.CaMembership;
import org.corelink.host.certificates.HostNames;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * Renews the keys and the certificate of a joined node at the CA. If the CA does not answer at its stored address, it is
 * searched among the nodes of the cluster. Blocks for some seconds at most.
 */
@Impure
public final class Reenrolment {
    /** Several requests of an agent, with a search for the CA in each. */
    private static final Duration OVERDUE = Duration.ofMinutes(3);

    private final CertificateStore store;
    private final InstantSource clock;

    public Reenrolment(CertificateStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /**
     * The result of a renewal.
     *
     * @param issuer name of the node with the CA
     * @param reason why the certificate was renewed; empty if it was not
     * @param newEpoch epoch of the cluster's keys, if they have changed
     * @param newAddress where the CA was found, if it did not answer at its stored address
     */
    public record Renewed(
            String issuer, Optional<String> reason, OptionalInt newEpoch, Optional<Endpoint> newAddress) {}

    /**
     * Fetches the keys of the cluster, and a new certificate if one is due.
     *
     * @param requested reason for a new certificate that is not due; null = none
     * @return empty if this node has not joined the CA of another node
     * @throws JoinException if the CA does not answer or rejects the request; nothing changes then
     * @throws StoreException if the files of this node must not be used, or writing fails
     */
    public Optional<Renewed> renew(HostNames self, @Nullable String requested) throws StoreException, JoinException {
        Enrolment enrolment = store.enrolment(self);
        Optional<CaMembership> membership = enrolment.membership();
        return membership.isEmpty()
                ? Optional.empty()
                : Optional.of(renew(self, requested, enrolment, membership.get()));
    }

    private Renewed renew(HostNames self, @Nullable String requested, Enrolment enrolment, CaMembership membership)
            throws StoreException, JoinException {
        // In a separate request, because the node needs the keys even if the CA rejects its certificate request.
        CaResponse response = keys(self, membership, requested != null || !enrolment.hasCaHistory(membership.ca()));
        Keyring keyring = response.fetched().keyring();
        boolean hasNewKeys = store.groupKeys(self).update(keyring);
        enrolment.recordCaResponse(response.server().toString());
        String reason = requested != null ? requested : membership.reasonToRenew(self, clock.instant());
        RenewalClient client = new RenewalClient(response.server(), membership, clock);
        if (reason != null) {
            // An earlier release may have put the short name into the default certificate.
            enrolment.adoptForShortName(membership.pair());
            enrolment.adopt(membership.issuer(), client.renew(self, enrolment.newKeys()));
        } else if (!response.fetched().ca().equals(membership.ca())) {
            enrolment.updateCaCertificate(response.fetched().ca());
        }
        enrolment.addCaHistory(membership.ca(), response.fetched().caHistory());
        CertificateNames allNames = membership.namesWithShortName(self);
        if (!allNames.equals(membership.namesToRequest(self))
                && (requested != null || enrolment.isShortNameDue(membership.ca()))) {
            enrolment.adoptForShortName(client.request(allNames, enrolment.newKeys()));
        }
        return new Renewed(
                membership.issuer(),
                Optional.ofNullable(reason),
                hasNewKeys ? OptionalInt.of(keyring.current().epoch()) : OptionalInt.empty(),
                response.isNewAddress() ? Optional.of(response.server()) : Optional.empty());
    }

    /**
     * A warning if this node has joined the CA of another node and has received no keys lately: after the next rotation, it would
     * not see the other nodes. Empty if all is well. Sends nothing.
     *
     * @throws StoreException if the files of this node must not be used
     */
    public Optional<String> warning(HostNames self) throws StoreException {
        Enrolment enrolment = store.enrolment(self);
        Optional<CaMembership> membership = enrolment.membership();
        if (membership.isEmpty()) {
            return Optional.empty();
        }
        Optional<Instant> last = enrolment.lastCaResponse();
        if (last.isPresent() && Duration.between(last.get(), clock.instant()).compareTo(OVERDUE) < 0) {
            return Optional.empty();
        }
        String issuer = membership.get().issuer();
        return Optional.of("This node hasn't received keys from the CA node " + issuer
                + last.map(time -> " since " + time.truncatedTo(ChronoUnit.SECONDS))
                        .orElse("")
                + ". If the cluster's keys have changed, it can't see the other nodes. Check that CoreLink"
                + " is running on both nodes (with a container, 'corelink agent'). To fetch the keys now or see why it"
                + " fails, run: corelink regen-cert");
    }

    private record CaResponse(Endpoint server, boolean isNewAddress, RenewalClient.Fetched fetched) {}

    /** Fetches the keys at the stored address of the CA, or else where the CA is found. */
    private CaResponse keys(HostNames self, CaMembership membership, boolean withCaHistory)
            throws StoreException, JoinException {
        Optional<Endpoint> known = membership.caServer().flatMap(text -> Endpoint.parse(text, Endpoint.CA_PORT));
        JoinException failure;
        try {
            Endpoint server = known.orElseThrow(() -> JoinException.unknownAddress(membership.issuer()));
            return new CaResponse(server, false, new RenewalClient(server, membership, clock).fetch(withCaHistory));
        } catch (JoinException e) {
            if (e.isRejection()) {
                throw e;
            }
            failure = e;
        }
        // The nodes of a cluster often have the same settings.
        List<Integer> ports = Stream.concat(store.caPort(self).stream(), Stream.of(Endpoint.CA_PORT))
                .toList();
        List<Endpoint> candidates = CaSearch.candidates(
                store.seenNodes(self).nodes(), membership.issuer(), known, ports, ThreadLocalRandom.current());
        Endpoint found = new CaSearch(membership, clock).find(candidates).orElseThrow(() -> failure);
        return new CaResponse(found, true, new RenewalClient(found, membership, clock).fetch(withCaHistory));
    }
}
