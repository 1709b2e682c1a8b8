package org.corelink.ui.manager;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.files.WatchedFile;
import org.corelink.shared.files.WatchedFile.WhileInvalid;
import org.corelink.shared.text.AddressRange;

/**
 * From which addresses the manager can be used: always from this host itself, and from the address ranges in a file. Without the
 * file, from the subnets of the interfaces that the cluster uses. The file is read for each question; while it has an invalid
 * line, only this host itself can use the manager. Any thread.
 */
@Impure
public final class AllowedAddresses {
    public static final String NAME = "manager-addresses";

    private static final System.Logger LOG = System.getLogger(AllowedAddresses.class.getName());

    private final WatchedFile<List<AddressRange>> file;
    private final Supplier<List<String>> interfaces;

    /**
     * Nothing is read yet.
     *
     * @param file need not exist
     * @param interfaces names of those that the cluster uses now
     */
    public AllowedAddresses(Path file, Supplier<List<String>> interfaces) {
        this.file = new WatchedFile<>(
                file,
                WhileInvalid.NOTHING,
                List.of(),
                path -> WatchedFile.Content.valid(ranges(SettingsFile.read(path))));
        this.interfaces = interfaces;
    }

    /**
     * Whether a client may use the manager.
     *
     * @param client its address, numeric
     */
    public boolean admits(String client) {
        try {
            InetAddress address = InetAddress.ofLiteral(client);
            List<AddressRange> ranges = file.read().orElseGet(this::subnets);
            return address.isLoopbackAddress() || ranges.stream().anyMatch(range -> range.contains(address));
        } catch (IllegalArgumentException e) {
            LOG.log(System.Logger.Level.DEBUG, "no address", e);
            return false;
        }
    }

    static List<AddressRange> ranges(List<SettingsEntry> entries) throws SettingsException {
        List<AddressRange> ranges = new ArrayList<>();
        for (SettingsEntry entry : entries) {
            for (String word : entry.words(entry.text())) {
                try {
                    ranges.add(AddressRange.parse(word));
                } catch (IllegalArgumentException e) {
                    throw entry.fault(e.getMessage());
                }
            }
        }
        return ranges;
    }

    private List<AddressRange> subnets() {
        List<AddressRange> subnets = new ArrayList<>();
        for (String name : interfaces.get()) {
            try {
                NetworkInterface found = NetworkInterface.getByName(name);
                if (found != null) {
                    found.getInterfaceAddresses()
                            .forEach(bound ->
                                    subnets.add(new AddressRange(bound.getAddress(), bound.getNetworkPrefixLength())));
                }
            } catch (SocketException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Could not read the IP addresses of interface {0}, so its subnet has no Admin access. {1}",
                        name,
                        ErrorText.of(e));
            }
        }
        return subnets;
    }
}
