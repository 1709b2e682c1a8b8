package org.corelink.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressRangeTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8,      10.255.255.255, true",
        "10.0.0.0/8,      11.0.0.0,       false",
        "172.16.0.0/12,   172.31.255.255, true",
        "172.16.0.0/12,   172.32.0.0,     false",
        "0.0.0.0/0,       8.8.8.8,        true",
        "192.168.1.7/32,  192.168.1.7,    true",
        "192.168.1.7/32,  192.168.1.8,    false",
        "fc00::/7,        fdff::1,        true",
        "fc00::/7,        fe80::1,        false",
        "fc00::/7,        10.0.0.1,       false",
        "::1/128,         ::1,            true"
    })
    void addressesAreInsideOrOutside(String network, String address, boolean inside) {
        assertThat(AddressRange.read(network).contains(InetAddress.ofLiteral(address)))
                .isEqualTo(inside);
    }

    @Test
    void bitsBehindThePrefixDoNotCount() {
        assertThat(AddressRange.around(InetAddress.ofLiteral("192.0.2.77"), 24))
                .isEqualTo(AddressRange.read("192.0.2.0/24"));
    }

    @Test
    void tooLongPrefixIsRefused() {
        assertThatThrownBy(() -> AddressRange.read("10.0.0.0/33")).isInstanceOf(IllegalArgumentException.class);
    }
}
