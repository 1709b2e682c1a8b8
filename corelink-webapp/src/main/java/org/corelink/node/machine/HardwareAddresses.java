package org.corelink.node.machine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.corelink.node.linux.ProcFiles;

/**
 * Finds the hardware addresses (MAC) of network cards.
 *
 * @param net the folder with all interfaces, {@code /sys/class/net} outside tests
 */
public record HardwareAddresses(Path net) {
    /** Bridge, bond, VLAN and card. */
    private static final int LAYERS = 4;

    /** Those of this host. */
    public static final HardwareAddresses OF_THIS_HOST = new HardwareAddresses(Path.of("/sys/class/net"));

    /** The addresses of the cards behind these interfaces. Loopback and other virtual interfaces have none. */
    public List<String> of(List<String> interfaces) {
        return interfaces.stream()
                .flatMap(name -> cards(net.resolve(name), LAYERS))
                .map(HardwareAddresses::address)
                .distinct()
                .toList();
    }

    /** Those of the host with this root directory, which is {@code /} outside tests. */
    public static HardwareAddresses under(Path root) {
        return new HardwareAddresses(root.resolve("sys/class/net"));
    }

    /** The names of the cards behind these interfaces. */
    public List<String> cardNames(List<String> interfaces) {
        List<String> used = of(interfaces);
        return ProcFiles.list(net, "*").stream()
                .filter(device -> Files.exists(device.resolve("device")))
                .map(device -> String.valueOf(device.getFileName()))
                .filter(name -> of(List.of(name)).stream().anyMatch(used::contains))
                .sorted()
                .toList();
    }

    /** The cards below a bridge, bond or VLAN; a card itself. */
    private static Stream<Path> cards(Path device, int layers) {
        if (!read(device, "device/uevent").isEmpty()) {
            return Stream.of(device);
        }
        return layers == 0
                ? Stream.empty()
                : ProcFiles.list(device, "lower_*").stream().sorted().flatMap(lower -> cards(lower, layers - 1));
    }

    /** All cards of a bond show the address of the bond. */
    private static String address(Path card) {
        String own = read(card, "bonding_slave/perm_hwaddr");
        return (own.isEmpty() ? read(card, "address") : own).replace(":", "").toLowerCase(Locale.ROOT);
    }

    private static String read(Path card, String attribute) {
        return ProcFiles.beginning(card.resolve(attribute)).strip();
    }
}
