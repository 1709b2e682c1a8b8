package org.corelink.host.enrolment;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.corelink.cluster.history.SeenNodes.SeenNode;
import org.corelink.host.certificates.Enrolment.CaMembership;
import org.corelink.shared.Impure;
import org.corelink.shared.files.BlockingThreads;

/**
 * Finds the CA of a joined node at a new address. Every node whose gossip arrives here is a candidate, and the certificate of
 * the CA decides: see {@link TrustManagers.IssuerTrust}. Blocks for some seconds at most.
 */
@Impure
final class CaSearch {
    /** Nodes without the name of the CA's node that are asked in one search, so that a large cluster has little traffic. */
    static final int OTHERS = 8;

    private static final System.Logger LOG = System.getLogger(CaSearch.class.getName());

    private final CaMembership membership;
    private final InstantSource clock;

    CaSearch(CaMembership membership, InstantSource clock) {
        this.membership = membership;
        this.clock = clock;
    }

    /**
     * Lists candidate addresses of the CA: its last host on different ports, nodes with its name, and a few more nodes. The port that a node
     * publishes comes first. The name alone is not enough, because nodes can be renamed, and a node with outdated keys cannot decrypt names.
     *
     * @param known the address that does not answer; empty if none is stored
     * @param ports that the CA can have, besides the known one
     */
    static List<Endpoint> candidates(
            List<SeenNode> seen, String issuer, Optional<Endpoint> known, List<Integer> ports, RandomGenerator random) {
        List<SeenNode> others = new ArrayList<>(
                seen.stream().filter(node -> !node.name().equals(issuer)).toList());
        Collections.shuffle(others, random);
        Stream<SeenNode> nodes = Stream.concat(
                seen.stream().filter(node -> node.name().equals(issuer)),
                others.stream().limit(OTHERS));
        List<Integer> all = Stream.concat(known.stream().map(Endpoint::port), ports.stream())
                .distinct()
                .toList();
        return Stream.concat(known.stream().map(server -> new SeenNode(server.host(), issuer)), nodes)
                .flatMap(node -> Stream.concat(Stream.ofNullable(node.caPort()), all.stream())
                        .map(port -> new Endpoint(node.address(), port)))
                .filter(candidate -> !known.equals(Optional.of(candidate)))
                .distinct()
                .toList();
    }

    /** The first of the candidates that proves to be the CA; empty if there is none. */
    Optional<Endpoint> find(List<Endpoint> candidates) {
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        try (ExecutorService threads = BlockingThreads.upTo(candidates.size(), "ca-search")) {
            List<Callable<Endpoint>> attempts = candidates.stream()
                    .<Callable<Endpoint>>map(candidate -> () -> {
                        new RenewalClient(candidate, membership, clock).ping();
                        return candidate;
                    })
                    .toList();
            return Optional.of(threads.invokeAny(attempts));
        } catch (ExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "No other node has the CA", e);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
