package org.corelink.host.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.corelink.shared.text.AddressRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameConstraintsTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8,    0a000000ff000000",
        "172.16.0.0/12, ac100000fff00000",
        "0.0.0.0/0,     0000000000000000",
        "::1/128,       00000000000000000000000000000001ffffffffffffffffffffffffffffffff",
        "fe80::/10,     fe800000000000000000000000000000ffc00000000000000000000000000000"
    })
    void rangeIsItsAddressAndItsMask(String range, String bytes) {
        assertThat(NameConstraints.bytes(AddressRange.read(range)))
                .asHexString()
                .isEqualToIgnoringCase(bytes);
        assertThat(NameConstraints.range(HexFormat.of().parseHex(bytes))).isEqualTo(AddressRange.read(range));
    }
}
