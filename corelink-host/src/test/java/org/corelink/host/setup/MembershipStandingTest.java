package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.corelink.host.certificates.CertificateAuthority;
import org.corelink.host.certificates.CertificateNames;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.host.certificates.NameConstraints;
import org.corelink.host.setup.Membership.Standing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembershipStandingTest {
    private static final Instant NOW = Instant.parse("2026-11-23T07:00:00Z");
    private static final Instant LONG_AGO = NOW.minus(Duration.ofDays(3_000));
    private static final CertificateAuthority AUTHORITY = new CertificateAuthority(new SecureRandom());
    private static final KeyedCertificate CA = newCa();
    private static final String OWN = issue(CA, "ws1", NOW);
    private static final String VALID = issue(CA, "ws2", NOW);
    private static final String EARLIER = issue(CA, "ws2", NOW);
    private static final String EXPIRED = issue(CA, "ws2", LONG_AGO);
    private static final String FOREIGN = issue(newCa(), "ws2", NOW);

    /** The facts of ws1 and ws2, whether --new-ca is given, a node, its standing, whether it joins, and whether the admin is asked. */
    private static final String STANDINGS = """
        bare                                 | bare                          | false | ws1 | FIRST_CA      | false | false
        bare                                 | bare                          | false | ws2 | NEW           | true  | false
        HAS_CA                               | JOINED                        | false | ws1 | MEMBER        | false | false
        HAS_CA                               | JOINED                        | true  | ws1 | MEMBER        | false | false
        HAS_CA                               | JOINED joining=yes            | false | ws2 | NEW           | true  | false
        HAS_CA ISSUED                        | JOINED                        | false | ws2 | MEMBER        | false | false
        HAS_CA ISSUED unmarked-evictions=yes | JOINED                        | false | ws2 | MEMBER        | false | false
        HAS_CA ISSUED issued/ws2.evicted=yes | JOINED                        | false | ws2 | MEMBER        | false | false
        HAS_CA ISSUED issued/ws3.evicted=yes | JOINED                        | false | ws2 | MEMBER        | false | false
        cluster=1 issuer=ws7                 | JOINED                        | false | ws2 | MEMBER        | false | false
        cluster=1 issuer=ws7                 | JOINED                        | true  | ws1 | NEW_CA        | false | false
        cluster=1 issuer=ws7                 | JOINED                        | true  | ws2 | ORPHAN        | true  | false
        HAS_CA cluster=2                     | JOINED                        | true  | ws2 | ORPHAN        | true  | false
        HAS_CA ISSUED                        | JOINED certificate=FOREIGN    | false | ws2 | OTHER_CA      | true  | false
        HAS_CA issued/ws2.crt=EXPIRED        | JOINED certificate=EXPIRED    | false | ws2 | OTHER_CA      | true  | false
        HAS_CA ISSUED                        | JOINED DAMAGED                | false | ws2 | OTHER_CA      | true  | false
        HAS_CA                               | JOINED                        | false | ws2 | NOT_IN_BACKUP | true  | false
        HAS_CA issued/ws2.crt=EARLIER        | JOINED                        | false | ws2 | NOT_IN_BACKUP | true  | false
        HAS_CA ISSUED                        | JOINED keys=2                 | false | ws2 | OTHER_KEYS    | true  | false
        HAS_CA issued/ws2.evicted=yes        | JOINED                        | false | ws2 | EVICTED       | true  | true
        HAS_CA issued/ws2.evicted=yes        | JOINED certificate=EXPIRED    | false | ws2 | EVICTED       | true  | true
        HAS_CA issued/ws2.evicted=yes        | JOINED DAMAGED                | false | ws2 | EVICTED       | true  | true
        HAS_CA issued/ws2.evicted=yes        | JOINED name=renamed           | false | ws2 | EVICTED       | true  | true
        HAS_CA unmarked-evictions=yes        | JOINED                        | false | ws2 | MAYBE_EVICTED | true  | true
        HAS_CA unmarked-evictions=yes        | JOINED certificate=EXPIRED    | false | ws2 | MAYBE_EVICTED | true  | true
        """;

    private static KeyedCertificate newCa() {
        return AUTHORITY.create("ws1", NameConstraints.around(new HostNames("ws1", null, null, List.of())), LONG_AGO);
    }

    private static String issue(KeyedCertificate ca, String node, Instant time) {
        return encode(AUTHORITY.issue(ca, new CertificateNames(node, List.of(node + ".local"), List.of()), time));
    }

    private static String encode(KeyedCertificate keyed) {
        try {
            return Base64.getEncoder().encodeToString(keyed.certificate().getEncoded());
        } catch (CertificateEncodingException e) {
            throw new AssertionError(e);
        }
    }

    /** A later fact replaces an earlier one. */
    private static NodeFacts node(String name, String facts) {
        String text = facts.replace("HAS_CA", "cluster=1 keys=1 certificate=OWN ca-certificate=CA")
                .replace("JOINED", "cluster=1 keys=1 issuer=ws1 certificate=VALID")
                .replace("ISSUED", "issued/ws2.crt=VALID")
                .replace("DAMAGED", "certificate=AAAA certified-name=ws2")
                .replace("=OWN", "=" + OWN)
                .replace("=CA", "=" + encode(CA))
                .replace("=VALID", "=" + VALID)
                .replace("=EARLIER", "=" + EARLIER)
                .replace("=EXPIRED", "=" + EXPIRED)
                .replace("=FOREIGN", "=" + FOREIGN);
        return NodeFacts.parse(name, List.of(text.split(" ", -1)), NOW);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = STANDINGS)
    void recordsOfTheCaDecideAStanding(
            String ws1, String ws2, boolean replacesCa, String node, Standing expected, boolean joins, boolean asks) {
        Membership membership = new Membership(List.of(node("ws1", ws1), node("ws2", ws2)), replacesCa);

        assertThat(membership.standings()).containsEntry(node, expected);
        assertThat(expected.joins()).isEqualTo(joins);
        assertThat(expected.needsConfirmation()).isEqualTo(asks);
    }

    @Test
    void tableHasEveryStanding() {
        assertThat(Standing.values()).allMatch(standing -> STANDINGS.contains("| " + standing + " "));
    }
}
