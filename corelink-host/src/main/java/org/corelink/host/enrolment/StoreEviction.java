package org.corelink.host.enrolment;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.corelink.feature.admin.Eviction;
import org.corelink.feature.admin.Eviction.Evicted;
import org.corelink.feature.admin.Eviction.RefusedEvictionException;
import org.corelink.feature.admin.Eviction.WithoutKeys;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.JoinedNodes;
import org.corelink.host.enrolment.KeyDistribution.MissingNode;
import org.corelink.host.enrolment.KeyDistribution.Pause;
import org.corelink.shared.Impure;

/**
 * Evicts a node by the files of this node: replaces the keys of the cluster, and deletes the certificates of the evicted
 * node. Then waits until the other nodes have the new keys. The key of the CA is not read. Safe for any number of threads and processes.
 */
@Impure
public final class StoreEviction implements Eviction {
    /** Two intervals of the agents. */
    static final Duration LIMIT = Duration.ofSeconds(30);

    private final CertificateStore store;
    private final HostNames names;
    private final KeyDistribution distribution;

    public StoreEviction(CertificateStore store, HostNames names) {
        this(store, names, InstantSource.system(), Thread::sleep);
    }

    StoreEviction(CertificateStore store, HostNames names, InstantSource clock, Pause pause) {
        this.store = store;
        this.names = names;
        this.distribution = new KeyDistribution(store, names, clock, pause);
    }

    @Override
    public Evicted evict(String node) throws RefusedEvictionException {
        try {
            store.enrolment(names).requireOwnCa();
            store.groupKeys(names).require();
            JoinedNodes joined = store.joinedNodes(names);
            List<String> all = joined.names();
            if (!all.contains(node)) {
                throw new RefusedEvictionException(
                        node + " hasn't joined this cluster. Nodes that have joined: "
                                + (all.isEmpty() ? "none" : String.join(", ", all)),
                        null);
            }
            int epoch = joined.evict(node).current().epoch();
            List<MissingNode> missing = awaitDelivery();
            List<String> without = missing.stream().map(MissingNode::name).toList();
            return new Evicted(
                    epoch,
                    all.stream()
                            .filter(member -> !member.equals(node) && !without.contains(member))
                            .toList(),
                    missing.stream()
                            .map(member -> new WithoutKeys(member.name(), member.explanation()))
                            .toList());
        } catch (StoreException e) {
            throw new RefusedEvictionException(String.valueOf(e.getMessage()), e);
        }
    }

    private List<MissingNode> awaitDelivery() throws StoreException {
        try {
            return distribution.await(LIMIT);
        } catch (InterruptedException e) {
            // The eviction is done. Only the wait ends early.
            Thread.currentThread().interrupt();
            return distribution.missing();
        }
    }
}
