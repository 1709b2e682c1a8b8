package org.corelink.host.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.corelink.host.certificates.CaCertificate.CaHash;
import org.corelink.host.certificates.CertificateStore.FileOwners;
import org.corelink.host.certificates.HostNames.Attachment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes with default host names and default networks join a CA that was created without any option. */
class ShortNamesTest {
    private static final Instant NOW = Instant.parse("2026-11-27T07:00:00Z");
    private static final InetAddress DOCKER = InetAddress.ofLiteral("172.17.0.1");
    private static final HostNames WS1 = host("ws1", "10.1.2.1");
    private static final HostNames WS2 = host("ws2", "10.1.2.2");

    private final CertificateAuthority authority = new CertificateAuthority(new SecureRandom());

    @TempDir
    private Path folder;

    @Test
    void joinAddsTheNameAndKeepsTheKeyAndEarlierCertificates() throws Exception {
        store("ws1").ensure(WS1);
        KeyedCertificate before = store("ws1").enrolment(WS1).identity();
        X509Certificate oldCa = before.chain().getLast();
        KeyedCertificate ws2 = join(WS2);
        X509Certificate newCa = ws2.chain().getLast();

        assertThat(CertificateNames.namesOf(ws2.certificate())).contains("ws2", "ws2.local");
        CertificateValidation.validate(ws2.certificate(), newCa, NOW);
        assertThat(CaHash.of(oldCa).matches(newCa)).isTrue();
        assertThat(newCa.getNotAfter()).isEqualTo(oldCa.getNotAfter());
        assertThat(store("ws1").enrolment(WS1).identity().chain()).containsExactly(before.certificate(), newCa);
        assertThat(store("ws1").ensure(WS1).reason()).isNull();
        assertThat(join(WS2).chain().getLast()).as("after joining again").isEqualTo(newCa);
    }

    @Test
    void nodeNamedLikeATopLevelDomainOpensNothingBelowIt() {
        NameConstraints constraints = NameConstraints.around(WS1).withShortNameOf("dev");
        KeyedCertificate ca =
                authority.withConstraints(authority.create("ws1", NameConstraints.around(WS1), NOW), constraints);
        assertThat(NameConstraints.of(ca.certificate())).isEqualTo(constraints);
        assertThat(constraints.permits("dev")).isTrue();
        assertThat(constraints.permits("example.dev")).isFalse();
        X509Certificate forged = authority
                .issue(ca, new CertificateNames("example", List.of("example.dev"), List.of()), NOW)
                .certificate();
        assertThatThrownBy(() -> CertificateValidation.validate(forged, ca.certificate(), NOW))
                .isInstanceOf(GeneralSecurityException.class)
                .hasMessageContaining("name constraints");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ws1", "WS1.lan", "local", "arpa", "gpu_2", "my node", "4090", "10.0.0.5", ".hidden"})
    void nameThatIsPermittedInvalidOrAboveAPermittedDomainChangesNothing(String name) {
        NameConstraints constraints = NameConstraints.around(WS1);
        assertThat(constraints.withShortNameOf(name)).isEqualTo(constraints);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ai", "AI", "ai.lab.example"})
    void namesGivenAtCreationOpenNothingBelowThem(String name) {
        HostNames host = new HostNames(
                name, null, null, List.of(), HostNames.HostId.UNKNOWN, List.of("cloud", "4090", "rack.7"));
        NameConstraints constraints = NameConstraints.of(
                authority.create(name, NameConstraints.around(host), NOW).certificate());
        assertThat(List.of("ai", "cloud", "4090.local")).allMatch(constraints::permits);
        assertThat(List.of("example.ai", "example.cloud", "4090", "rack.7")).noneMatch(constraints::permits);
    }

    @Test
    void historyHasEveryVersionAndTakesNoForeignOne() throws Exception {
        X509Certificate first = store("ws1").ensure(WS1).ca().certificate();
        KeyedCertificate pair = join(WS2);
        X509Certificate third = join(host("ws3", "10.1.2.3")).chain().getLast();
        assertThat(store("ws1").joinedNodes(WS1).caHistory(third))
                .containsExactly(first, pair.chain().getLast(), third);

        Enrolment ws2 = store("ws2").enrolment(WS2);
        ws2.adopt("ws1", pair);
        X509Certificate foreign =
                authority.create("ws1", NameConstraints.around(WS1), NOW).certificate();
        ws2.addCaHistory(third, List.of(foreign, first));
        assertThat(ws2.hasCaHistory(first)).isTrue();
        assertThat(ws2.hasCaHistory(foreign)).isFalse();
    }

    @Test
    void certificateOfTheCaStaysSmallEnoughForAMessage() throws Exception {
        NameConstraints constraints = NameConstraints.around(WS1);
        for (int i = 0; i < 254; i++) {
            constraints = constraints.withShortNameOf("n".repeat(60) + i);
        }
        assertThat(Pem.encode(authority.create("ws1", constraints, NOW).chain()))
                .hasSizeLessThan(24 * 1024);
    }

    @Test
    void joinedNodeTakesALaterCaCertificateButNoEarlierOrForeignOne() throws Exception {
        X509Certificate first = store("ws1").ensure(WS1).ca().certificate();
        Enrolment ws2 = store("ws2").enrolment(WS2);
        ws2.adopt("ws1", join(WS2));
        X509Certificate latest = join(host("ws3", "10.1.2.3")).chain().getLast();
        NameConstraints wider = NameConstraints.of(latest).withShortNameOf("ws4");
        for (X509Certificate presented :
                List.of(latest, first, authority.create("ws1", wider, NOW).certificate())) {
            ws2.updateCaCertificate(presented);
            assertThat(ws2.membership().orElseThrow().ca()).isEqualTo(latest);
        }
    }

    @Test
    void bothNodesMayHaveTheAddressOfTheDockerBridge() {
        RequestRules rules = new RequestRules(NameConstraints.around(WS1), WS1, "ws1");
        InetAddress own = InetAddress.ofLiteral("10.1.2.2");
        assertThatCode(() -> rules.check(request(own, DOCKER), own)).doesNotThrowAnyException();
        assertThatThrownBy(() -> rules.check(request(own, InetAddress.ofLiteral("10.1.2.1")), own))
                .hasMessageContaining("belongs to the inviting node");
        InetAddress guest = InetAddress.ofLiteral("172.17.0.2");
        assertThatThrownBy(() -> rules.check(request(guest, DOCKER), guest))
                .hasMessageContaining("belongs to the inviting node");
    }

    private static CertificateNames request(InetAddress... addresses) {
        return new CertificateNames("ws2", List.of(), List.of(addresses));
    }

    private KeyedCertificate join(HostNames node) throws Exception {
        Enrolment ca = store("ws1").enrolment(WS1);
        KeyPair keys = ca.newKeys();
        CertificateNames names =
                CertificateNames.of(node, ca.rules(WS1).constraints().withShortNameOf(node.name()));
        return new KeyedCertificate(keys.getPrivate(), ca.issue(new SigningRequest(names, keys.getPublic())));
    }

    private CertificateStore store(String name) {
        return new CertificateStore(folder.resolve(name), authority, InstantSource.fixed(NOW), FileOwners.OF_PROCESS);
    }

    private static HostNames host(String name, String address) {
        return new HostNames(
                name,
                null,
                null,
                List.of(new Attachment(InetAddress.ofLiteral(address), 24), new Attachment(DOCKER, 16, true)));
    }
}
