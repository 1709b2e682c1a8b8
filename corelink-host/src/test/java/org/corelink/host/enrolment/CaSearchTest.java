package org.corelink.host.enrolment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.corelink.cluster.history.SeenNodes.SeenNode;
import org.junit.jupiter.api.Test;

/** The addresses at which a joined node looks for its CA; {@code ReenrolmentIT} has the connections. */
class CaSearchTest {
    private static final Optional<Endpoint> KNOWN = Optional.of(new Endpoint("10.1.2.3", 500));

    @Test
    void nodeWithTheNameOfTheCaIsFirstAndTheKnownAddressIsNotTriedAgain() {
        List<SeenNode> seen = List.of(
                new SeenNode("10.1.2.3", "gamma"), new SeenNode("10.1.2.4", ""), new SeenNode("10.1.2.9", "alpha"));
        assertThat(candidates(seen, KNOWN, 500))
                .containsExactly(new Endpoint("10.1.2.9", 500), new Endpoint("10.1.2.4", 500));
    }

    @Test
    void caWithANewPortIsFoundOnItsHost() {
        assertThat(candidates(List.of(new SeenNode("10.1.2.3", "alpha")), KNOWN, 600, Endpoint.CA_PORT))
                .containsExactly(new Endpoint("10.1.2.3", 600), new Endpoint("10.1.2.3", Endpoint.CA_PORT));
    }

    @Test
    void publishedPortIsTriedFirst() {
        assertThat(candidates(List.of(new SeenNode("10.1.2.3", "alpha", 700)), KNOWN, Endpoint.CA_PORT))
                .containsExactly(new Endpoint("10.1.2.3", Endpoint.CA_PORT), new Endpoint("10.1.2.3", 700));
    }

    @Test
    void defaultPortIsUsedIfNoAddressIsKnown() {
        assertThat(candidates(List.of(new SeenNode("10.1.2.3", "alpha")), Optional.empty(), Endpoint.CA_PORT))
                .containsExactly(new Endpoint("10.1.2.3", Endpoint.CA_PORT));
    }

    @Test
    void largeClusterIsSearchedInParts() {
        List<SeenNode> seen = IntStream.rangeClosed(1, 254)
                .mapToObj(number -> new SeenNode("10.1.3." + number, number <= 2 ? "alpha" : "node" + number))
                .toList();
        List<Endpoint> first = candidates(seen, KNOWN, 500);
        assertThat(first)
                .hasSize(2 + CaSearch.OTHERS)
                .doesNotHaveDuplicates()
                .startsWith(new Endpoint("10.1.3.1", 500), new Endpoint("10.1.3.2", 500));
        assertThat(CaSearch.candidates(seen, "alpha", KNOWN, List.of(), new Random(2)))
                .as("another part the next time")
                .isNotEqualTo(first);
    }

    private static List<Endpoint> candidates(List<SeenNode> seen, Optional<Endpoint> known, Integer... ports) {
        return CaSearch.candidates(seen, "alpha", known, List.of(ports), new Random(1));
    }
}
