package org.corelink.feature.admin.users;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LinkHostsTest {
    private static final LinkHosts PLAIN = new LinkHosts("WS1", "", List.of(), false, Set.of());
    private static final Optional<InetAddress> NONE = Optional.empty();

    private static Optional<InetAddress> ip(String address) {
        return Optional.of(InetAddress.ofLiteral(address));
    }

    @Test
    void nodeNameComesFirstIfItResolvesAndFitsInAUrl() {
        assertThat(PLAIN.urls(8443, true, NONE, ip("10.0.0.5")))
                .containsExactly("https://ws1:8443", "https://10.0.0.5:8443", "https://localhost:8443");
        assertThat(PLAIN.urls(443, false, NONE, ip("10.0.0.5")))
                .containsExactly("https://10.0.0.5", "https://localhost");
        assertThat(new LinkHosts("gpu_1", "", List.of(), false, Set.of()).urls(443, true, NONE, NONE))
                .containsExactly("https://localhost");
    }

    @Test
    void sshUserGetsTheAddressTheyConnectedToUnlessItIsATunnel() {
        assertThat(PLAIN.urls(443, true, ip("100.64.0.7"), ip("10.0.0.5")))
                .startsWith("https://100.64.0.7", "https://ws1");
        assertThat(PLAIN.urls(443, true, ip("2001:db8::5"), NONE)).startsWith("https://[2001:db8:0:0:0:0:0:5]");
        assertThat(PLAIN.urls(443, true, ip("127.0.0.1"), ip("fe80::1")))
                .containsExactly("https://ws1", "https://localhost");
    }

    @Test
    void publicNameUsesPort443BehindAProxyAndTheServersPortAsAnAlias() {
        List<String> names = List.of("gpu.example.org");

        assertThat(new LinkHosts("ws1", "/corelink", names, true, Set.of()).urls(8443, true, NONE, NONE))
                .startsWith("https://gpu.example.org/corelink", "https://ws1:8443/corelink");
        assertThat(new LinkHosts("ws1", "", names, false, Set.of()).urls(8443, true, NONE, NONE))
                .startsWith("https://gpu.example.org:8443");
    }

    @Test
    void siteCertificateContributesThisNodesName() {
        Set<String> names = Set.of("*.example.org", "a.example.org", "ws1.example.org");

        assertThat(new LinkHosts("ws1", "", List.of(), false, names).urls(443, true, ip("10.0.0.5"), NONE))
                .startsWith("https://ws1.example.org", "https://10.0.0.5");
    }
}
