package org.corelink.ui.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.shared.text.AddressRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedAddressesTest {
    @TempDir
    Path folder;

    private AllowedAddresses addresses() {
        return new AllowedAddresses(folder.resolve(AllowedAddresses.NAME), () -> List.of("lo", "no-such-interface"));
    }

    private void write(String... lines) throws Exception {
        Files.write(folder.resolve(AllowedAddresses.NAME), List.of(lines));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost",
                "10.0.0.0/33",
                "10.0.0.0/-1",
                "10.0.0.0/x",
                "::/129",
                "10.0.0.0/",
                "10.1/16",
                "10.0.0.0/255.0.255.0",
                "10.0.0.0/0.0.0.255",
                "10.1.2.3/0.0.0.0",
                "10.1.2.3/0",
                "10.1.2.3/2",
                "fd00::1/0",
                "10.1.2.0-10.1.2.9",
                "10.1.2.*",
                "255.255.0.0",
                "0.0.0.0",
                "::"
            })
    void invalidRangeIsRefusedWithoutANameServer(String text) {
        assertThatThrownBy(() -> AddressRange.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void withoutAFileTheSubnetsOfTheClusterCount() {
        assertThat(addresses().admits("127.8.8.8")).isTrue();
        assertThat(addresses().admits("::1")).isTrue();
        assertThat(addresses().admits("10.1.2.3")).isFalse();
    }

    @Test
    void fileDecidesAloneAndIsReadEachTime() throws Exception {
        write("# the desk of the administrators", "", "  10.1.2.0/24, 10.9.0.1 # office");
        assertThat(addresses().admits("10.9.0.1")).isTrue();
        assertThat(addresses().admits("10.1.2.3")).isTrue();
        assertThat(addresses().admits("10.1.3.3")).isFalse();
        write("10.1.3.0/24");
        assertThat(addresses().admits("10.1.2.3")).isFalse();
    }

    @Test
    void damagedFileClosesTheManagerToAllButThisNode() throws Exception {
        write("10.1.2.0/24", "everybody");
        assertThat(addresses().admits("10.1.2.3")).isFalse();
        assertThat(addresses().admits("127.0.0.1")).isTrue();
    }

    @Test
    void addressThatIsNoneIsTurnedAway() {
        assertThat(addresses().admits("")).isFalse();
        assertThat(addresses().admits("console.example")).isFalse();
    }
}
