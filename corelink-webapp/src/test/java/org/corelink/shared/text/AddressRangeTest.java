package org.corelink.shared.text;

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
        "::1/128,         ::1,            true",
        "10.1.0.0/16,   10.1.255.255, true",
        "10.1.0.0/16,   10.2.0.0,     false",
        "10.1.0.0/15,   10.0.9.9,     true",
        "10.1.0.0/255.255.0.0, 10.1.255.255, true",
        "10.1.0.0/255.255.0.0, 10.2.0.0, false",
        "10.1.2.3,      10.1.2.3,     true",
        "10.1.2.3/24,   10.1.2.9,     true",
        "128.0.0.0/1,   203.0.113.9,  true",
        "10.1.2.3\u00A0, 10.1.2.3,     true",
        "10.1.2.3,      10.1.2.2,     false",
        "0.0.0.0/0,     203.0.113.9,  true",
        "0.0.0.0/0,     2001:db8::1,  false",
        "fd00:1::/33,   fd00:1:7fff::1, true",
        "fd00:1::/33,   fd00:1:8000::1, false",
        "10.0.0.0/8,    ::ffff:10.9.9.9, true",
        "::ffff:10.1.2.0/120, 10.1.2.9, true",
        "::ffff:10.1.2.0/120, 10.1.3.9, false"
    })
    void addressesAreInsideOrOutside(String network, String address, boolean inside) {
        assertThat(AddressRange.parse(network).contains(InetAddress.ofLiteral(address)))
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
