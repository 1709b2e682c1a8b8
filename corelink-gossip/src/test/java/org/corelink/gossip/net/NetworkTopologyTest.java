package org.corelink.gossip.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkTopologyTest {
    @TempDir
    private Path root;

    private void write(String file, String text) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private void set(String name, String attribute, String value) throws IOException {
        write("sys/class/net/" + name + "/" + attribute, value);
    }

    private String card(String name) throws IOException {
        set(name, "device/uevent", "DRIVER=igb");
        return name;
    }

    private String veth(String name) throws IOException {
        set(name, "ifindex", "7");
        set(name, "iflink", "2");
        return name;
    }

    private String tap(String name) throws IOException {
        set(name, "tun_flags", "0x1002");
        return name;
    }

    /** A bond or a VLAN. */
    private String stacked(String name, String... lower) throws IOException {
        for (String each : lower) {
            set(name, "lower_" + each, "");
        }
        return name;
    }

    private String bridge(String name, String... ports) throws IOException {
        Files.createDirectories(root.resolve("sys/class/net/" + name + "/brif"));
        for (String port : ports) {
            set(name, "brif/" + port, "");
        }
        return stacked(name, ports);
    }

    private void route(String name, String destination, String gateway, String mask) throws IOException {
        write(
                "proc/net/route",
                String.join("\t", name, destination, gateway, "0003", "0", "0", "0", mask, "0", "0", "0"));
    }

    private void defaultRoute(String name) throws IOException {
        route(name, "00000000", "0107A8C0", "00000000");
    }

    private boolean isVirtual(String name) {
        return new NetworkTopology(root).isVirtual(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"br-lan", "br0", "vmbr0", "br-1000", "virbr1", "lxcbr0", "docker0"})
    void bridgeWithACardIsALanWhateverItsName(String name) throws IOException {
        assertThat(isVirtual(bridge(name, card("eno1"), tap("vnet0"), veth("veth1"))))
                .isFalse();
    }

    @Test
    void cardsAreFoundThroughBondsAndVlans() throws IOException {
        String bond = stacked("bond0", card("eno1"), card("eno2"));
        String bridge = bridge("br-1234", stacked("bond0.20", bond));
        assertThat(isVirtual(bond)).isFalse();
        assertThat(isVirtual(bridge)).isFalse();
        assertThat(isVirtual(stacked("tap-vlan", bridge))).isFalse();
    }

    @Test
    void bridgeOfGuestsIsVirtualWhateverItsName() throws IOException {
        defaultRoute(card("eno1"));
        set("lxdbr0-mtu", "flags", "0x83");
        assertThat(isVirtual(bridge("br-3f9c2a71b0de", veth("veth91ac")))).isTrue();
        assertThat(isVirtual(bridge("br-lab"))).isTrue();
        assertThat(isVirtual(bridge("lxdbr0", "lxdbr0-mtu"))).isTrue();
        assertThat(isVirtual(bridge("br0", tap("win11"), veth("vb-build")))).isTrue();
        assertThat(isVirtual(stacked("br0.5", "br0"))).isTrue();
    }

    @Test
    void uplinkOfAContainerIsAVeth() throws IOException {
        assertThat(isVirtual(bridge("br-lan", veth("eth0")))).isFalse();
        assertThat(isVirtual(bridge("docker0", veth("veth91ac")))).isTrue();
    }

    /** Open vSwitch shows no ports in sysfs. */
    @ParameterizedTest
    @ValueSource(strings = {"br-ex", "br-lan", "ovsbr0"})
    void openVswitchBridgeIsALan(String name) throws IOException {
        stacked("ovs-system", card("eno1"));
        set(name, "flags", "0x1003");
        assertThat(isVirtual(name)).isFalse();
    }

    @Test
    void defaultRouteMakesALanExceptThroughAVpn() throws IOException {
        defaultRoute(bridge("br-wan", tap("vnet0")));
        defaultRoute(veth("veth0"));
        defaultRoute(tap("tap0"));
        assertThat(isVirtual("br-wan")).isFalse();
        assertThat(isVirtual("veth0")).isFalse();
        assertThat(isVirtual("tap0")).isTrue();
        assertThat(new NetworkTopology(root).isPrimary("br-wan")).isTrue();
        assertThat(new NetworkTopology(root).isPrimary("veth0")).isFalse();
    }

    @Test
    void otherRoutesAreNoDefaultRoute() throws IOException {
        route(bridge("docker0"), "000011AC", "00000000", "0000FFFF");
        route("docker0", "00000000", "020011AC", "00000080");
        assertThat(isVirtual("docker0")).isTrue();
        assertThat(new NetworkTopology(root).isPrimary("docker0")).isFalse();
    }
}
