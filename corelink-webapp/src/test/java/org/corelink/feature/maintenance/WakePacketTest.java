package org.corelink.feature.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WakePacketTest {
    @Test
    void packetRepeatsTheAddressSixteenTimes() {
        assertThat(HexFormat.of().formatHex(WakePacket.of("3cecef001122")))
                .isEqualTo("ffffffffffff" + "3cecef001122".repeat(16));
    }

    @ParameterizedTest
    @CsvSource({"10.1.2.3, 24, 10.1.2.255", "10.1.2.3, 16, 10.1.255.255", "10.1.2.3, 0, 255.255.255.255"})
    void broadcastAddressIsTheLastOfTheSubnet(String address, int prefix, String expected) throws Exception {
        assertThat(WakePacket.broadcast((Inet4Address) InetAddress.ofLiteral(address), prefix))
                .isEqualTo(InetAddress.ofLiteral(expected));
    }

    @Test
    void nothingIsSentOnLoopback() {
        assertThat(WakePacket.send(List.of("3cecef001122"), List.of("lo", "nowhere")))
                .isEmpty();
    }
}
