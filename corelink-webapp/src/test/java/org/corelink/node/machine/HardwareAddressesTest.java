package org.corelink.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HardwareAddressesTest {
    @TempDir
    Path net;

    private void write(String file, String text) throws IOException {
        Path path = net.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text + "\n");
    }

    private List<String> of(String... interfaces) {
        return new HardwareAddresses(net).of(List.of(interfaces));
    }

    @Test
    void virtualInterfacesHaveNone() throws IOException {
        write("eth0/address", "3C:ec:ef:00:11:22");
        write("eth0/device/uevent", "DRIVER=igb");
        write("veth7/address", "02:42:ac:11:00:02");
        write("lo/address", "00:00:00:00:00:00");
        assertThat(of("lo", "veth7", "eth0", "nowhere")).containsExactly("3cecef001122");
    }

    @Test
    void bridgeAndBondHaveTheAddressesOfTheirCards() throws IOException {
        for (String card : List.of("eth0", "eth1")) {
            write("br0/lower_bond0/lower_" + card + "/device/uevent", "DRIVER=ice");
            write("br0/lower_bond0/lower_" + card + "/address", "3c:ec:ef:00:00:0f");
            write("br0/lower_bond0/lower_" + card + "/bonding_slave/perm_hwaddr", "3c:ec:ef:00:00:0" + card.charAt(3));
        }
        write("br0/lower_vnet3/address", "fe:54:00:00:00:01");
        assertThat(of("br0")).containsExactly("3cecef000000", "3cecef000001");
    }

    @Test
    void addressesAreShownWithColons() {
        assertThat(WakeReading.of("3cecef001122 proven +3cecef001133").writtenAddresses())
                .containsExactly("3c:ec:ef:00:11:22");
    }
}
