package org.corelink.feature.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.corelink.feature.model.ModelHost.Location;
import org.corelink.feature.model.OwnAddresses.Address;
import org.corelink.node.usage.ServedModel.Reach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnAddressesTest {
    private static final Map<String, String> NAMES =
            Map.of("ws7.example", "10.0.0.7", "other.example", "10.0.0.8", "localhost", "127.0.0.1");

    private static final OwnAddresses NODE = new OwnAddresses(
            List.of(
                    address("127.0.0.1", "lo"),
                    address("172.17.0.1", "docker0"),
                    address("fd00::7", "br0"),
                    address("10.0.0.7", "br0")),
            name -> List.of(InetAddress.ofLiteral(NAMES.getOrDefault(name, "192.0.2.1"))));

    private static Address address(String ip, String device) {
        return new Address(InetAddress.ofLiteral(ip), device, device.equals("docker0"));
    }

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0, '', NETWORK, 10.0.0.7",
        "::, '', NETWORK, 10.0.0.7",
        "10.0.0.7, '', ONE_ADDRESS, 10.0.0.7",
        "fd00::7, '', ONE_ADDRESS, [fd00::7]",
        "172.17.0.1, '', NODE, 172.17.0.1",
        "127.0.0.1, '', NODE, localhost",
        "127.0.1.1, '', NODE, 127.0.1.1",
        "::1, '', NODE, [::1]",
        "0.0.0.0, localhost *.example other.example ws7.example, NETWORK, ws7.example",
        "0.0.0.0, other.example, NETWORK, 10.0.0.7",
        "127.0.0.1, ws7.example, NODE, localhost"
    })
    void hostLeadsToTheBindAddress(String bound, String certificate, Reach reach, String host) {
        List<String> names = certificate.isEmpty() ? List.of() : List.of(certificate.split(" "));
        assertThat(NODE.locate(InetAddress.ofLiteral(bound), names)).isEqualTo(new Location(reach, host));
    }

    @Test
    void nodeWithoutANetworkHasOnlyLocalhost() {
        assertThat(new OwnAddresses(List.of(), _ -> List.of())
                        .locate(InetAddress.ofLiteral("0.0.0.0"), List.of())
                        .host())
                .isEqualTo("localhost");
    }
}
