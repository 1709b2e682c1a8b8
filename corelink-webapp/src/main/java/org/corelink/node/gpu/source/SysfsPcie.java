package org.corelink.node.gpu.source;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PciePath;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.Impure;

/**
 * Reads PCI Express devices from sysfs. May block while a device wakes up. Capabilities of GPUs and slots are read
 * once, since they change only when a GPU is moved. One thread.
 */
@Impure
public final class SysfsPcie {
    /** Where Linux lists all PCI devices. */
    public static final Path PCI_DEVICES = Path.of("/sys/bus/pci/devices");

    /** The driver's form has eight digits of domain, the kernel's at least four. */
    private static final Pattern BUS_ID = Pattern.compile("([0-9a-f]{4,8}):([0-9a-f]{2}:[0-9a-f]{2}\\.[0-7])");

    private static final int BUS_ID_LENGTH = "00000000:03:00.0".length();

    private final Path devices;
    private final String driver;
    private final Map<String, PciePath> known = new HashMap<>();

    /**
     * Reads under {@code devices}, a folder with one symbolic link per device, into a tree in which each device lies
     * inside the bridge that it hangs on.
     *
     * @param driver name of the GPU driver in the kernel
     */
    public SysfsPcie(Path devices, String driver) {
        this.devices = devices;
        this.driver = driver;
    }

    /**
     * The way from the device up to the processor; empty if the device is not there.
     *
     * @param busId {@code domain:bus:device.function} as the driver writes it, e.g. {@code "00000000:41:00.0"}
     */
    public PciePath path(String busId) {
        PciePath path = known.containsKey(busId) ? known.get(busId) : readPath(busId);
        if (path.bottleneck().isKnown()) {
            known.put(busId, path);
        }
        return path;
    }

    /** Bus ids, as the kernel writes them, of the devices that the driver has; empty if it is not loaded. */
    public Set<String> cards() {
        try (Stream<Path> all = Files.list(devices.resolveSibling("drivers").resolve(driver))) {
            return all.filter(SysfsPcie::isDevice)
                    .map(path -> path.getFileName().toString())
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IOException | UncheckedIOException e) {
            return Set.of();
        }
    }

    /**
     * Whether the device is present but not used by the driver, for example because it is passed through to a
     * virtual machine.
     */
    public boolean isReleased(String busId) {
        Path device = device(busId);
        Path link = device.resolve("driver");
        try {
            return isDevice(device)
                    && (Files.notExists(link, LinkOption.NOFOLLOW_LINKS)
                            || !Files.readSymbolicLink(link).endsWith(driver));
        } catch (IOException e) {
            return false;
        }
    }

    /** The name of a device's driver; empty if it has none. */
    public static String driverOf(Path device) {
        try {
            return String.valueOf(
                    Files.readSymbolicLink(device.resolve("driver")).getFileName());
        } catch (IOException e) {
            return "";
        }
    }

    private PciePath readPath(String busId) {
        List<PcieLink> ends = new ArrayList<>();
        for (Path device = device(busId); isDevice(device); device = device.getParent()) {
            ends.add(PcieLink.ofSysfs(
                    ProcFiles.beginning(device.resolve("max_link_speed")),
                    ProcFiles.beginning(device.resolve("max_link_width"))));
        }
        return new PciePath(ends);
    }

    /** A bus id as the kernel writes it: {@code "0000:41:00.0"}; empty if it is none. */
    public static Optional<String> slot(String busId) {
        return Optional.of(BUS_ID.matcher(busId.toLowerCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .map(id -> String.format(Locale.ROOT, "%04x:%s", Long.parseLong(id.group(1), 16), id.group(2)));
    }

    /** The kernel's {@code 0000:03:00.0} in the form that all GPUs have here. */
    public static String busId(String slot) {
        return "0".repeat(Math.max(0, BUS_ID_LENGTH - slot.length())) + slot.toUpperCase(Locale.ROOT);
    }

    /** The folder of the device; the root of all folders, which is none, if there is no such device. */
    private Path device(String busId) {
        Optional<String> slot = slot(busId);
        try {
            return slot.isPresent() ? devices.resolve(slot.get()).toRealPath() : devices.getRoot();
        } catch (IOException e) {
            // No such device, or no sysfs at all, as in some containers: the way is unknown.
            return devices.getRoot();
        }
    }

    private static boolean isDevice(Path path) {
        Path name = path.getFileName();
        return name != null && BUS_ID.matcher(name.toString()).matches();
    }
}
