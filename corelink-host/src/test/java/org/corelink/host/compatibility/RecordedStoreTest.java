package org.corelink.host.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.corelink.auth.access.TokenFile;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Mode;
import org.corelink.gossip.identity.IdentityFile;
import org.corelink.host.certificates.CertificateAuthority;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.FileOwners;
import org.corelink.host.certificates.Enrolment.CaMembership;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.certificates.HostNames.HostId;
import org.corelink.host.certificates.NodeCertificate;
import org.corelink.host.release.Shell;
import org.corelink.ui.manager.AllowedAddresses;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The classes that own the files of the data folder read those of each release. {@link RecordedReleasesIT} starts consoles with them. */
@ParameterizedClass
@ValueSource(
        strings = {
            "549b3bb",
            "d66828d3",
            "ee3a351a",
            "bfe7d449",
            "e696ff59",
            "a50f5de9",
            "6a7261e4",
            "7349f959",
            "4a5e157f1"
        })
class RecordedStoreTest {
    private static final HostNames ALPHA = host("alpha", "10.78.0.11");
    private static final HostNames BETA = host("beta", "10.78.0.12");

    @TempDir
    private Path folder;

    private final Path release;
    private final Properties recorded = new Properties();
    private Instant time;

    RecordedStoreTest(String release) {
        this.release = Path.of("src/test/resources/compatibility", release);
    }

    @BeforeEach
    void readTime() throws IOException {
        try (var in = Files.newBufferedReader(release.resolve("recorded.properties"))) {
            recorded.load(in);
        }
        time = Instant.parse(recorded.getProperty("time"));
    }

    private static HostNames host(String name, String address) {
        return new HostNames(name, null, null, List.of(new Attachment(InetAddress.ofLiteral(address), 24)));
    }

    /** The {@code .corelink} folder of that node. */
    private Path unpack(String node) throws Exception {
        Path files = Files.createDirectory(folder.resolve(node));
        String archive = release.resolve(node + ".tar.gz").toString();
        assertThat(Shell.run("tar", "-C", files.toString(), "--no-same-owner", "-xpzf", archive))
                .endsWith("\n0");
        return files.resolve("home/anna/.corelink");
    }

    private CertificateStore store(Path files) {
        return new CertificateStore(
                files, new CertificateAuthority(new SecureRandom()), InstantSource.fixed(time), FileOwners.OF_PROCESS);
    }

    @Test
    void certificateAndCaStayAndTheJoinedNodeIsKnown() throws Exception {
        CertificateStore alpha = store(unpack("alpha"));
        NodeCertificate certificate = alpha.ensure(ALPHA);
        assertThat(certificate.reason()).as("reason for a new certificate").isNull();
        assertThat(certificate.caIsNew()).as("another CA").isFalse();
        Keyring keys = alpha.groupKeys(ALPHA).require().keyring();
        assertThat(alpha.groupKeys(ALPHA).require().mode()).isEqualTo(Mode.SEALED);
        assertThat(alpha.joinedNodes(ALPHA).names()).containsExactly("beta");

        CertificateStore joined = store(unpack("beta"));
        CaMembership beta = joined.enrolment(BETA).membership().orElseThrow();
        assertThat(joined.ensure(BETA).reason()).isNull();
        assertThat(beta.issuer()).isEqualTo("alpha");
        assertThat(beta.caServer()).contains("10.78.0.11:47103");
        assertThat(joined.groupKeys(BETA).require().keyring()).isEqualTo(keys);
        assertThat(alpha.joinedNodes(ALPHA).keysFor(beta.pair().certificate())).isEqualTo(keys);
    }

    @Test
    void renamedHostStaysInItsClusterWithItsSettings() throws Exception {
        HostId id = HostId.of("0123456789abcdef0123456789abcdef", Set.of());
        HostNames renamed = new HostNames("lab-7", "lab-7.example.com", null, ALPHA.attached(), id, List.of());
        Path files = unpack("alpha");
        CertificateStore store = store(files);
        X509Certificate ca = store.ca(renamed).orElseThrow().certificate();
        NodeCertificate certificate = store.ensure(renamed);
        assertThat(certificate.ca().certificate()).isEqualTo(ca);
        assertThat(store.enrolment(renamed).identity().certificate().getSubjectAlternativeNames())
                .asString()
                .contains("lab-7");
        assertThat(store.enrolment(renamed).name())
                .as("the name that joined nodes know")
                .isEqualTo("alpha");
        assertThat(store.groupKeys(renamed).require().mode()).isEqualTo(Mode.SEALED);
        assertThat(store.joinedNodes(renamed).names()).containsExactly("beta");
        assertThat(store.dataFolder(renamed)).isEqualTo(files.resolve("data/alpha"));
    }

    @Test
    void identityTokensAndAddressesCount() throws Exception {
        Path data = unpack("alpha").resolve("data/alpha");
        try (IdentityFile identity = IdentityFile.at(data.resolve("gossip-identity"))) {
            assertThat(identity.next(time.toEpochMilli()).id().value()).isEqualTo(recorded.getProperty("alpha.id"));
        }
        String token = Files.readAllLines(data.resolve("api-tokens")).getFirst();
        assertThat(new TokenFile(data.resolve("api-tokens")).accepts(token)).isTrue();
        AllowedAddresses addresses = new AllowedAddresses(data.resolve("manager-addresses"), List::of);
        assertThat(addresses.admits("10.78.0.12")).isTrue();
        assertThat(addresses.admits("10.78.0.13")).isFalse();
    }
}
