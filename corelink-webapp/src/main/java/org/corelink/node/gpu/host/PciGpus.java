package org.corelink.node.gpu.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.corelink.node.gpu.source.SysfsPcie;
import org.corelink.shared.Impure;

/** Which driver the GPUs of a vendor are bound to. Not thread-safe. */
@Impure
final class PciGpus implements Supplier<PciGpus.Bindings> {
    private final Supplier<List<Path>> scan;
    private final String driver;
    private List<Path> devices = List.of();
    private int untilNextScan;

    /**
     * How many of the GPUs on the bus are in each state.
     *
     * @param detached not bound to the vendor's driver. This includes the moment between two drivers
     * @param passedThrough bound to a driver that reserves them for a VM
     */
    record Bindings(int total, int detached, int passedThrough) {}

    /**
     * Watches the GPUs that {@code scan} finds.
     *
     * @param driver name of the vendor's kernel driver
     */
    PciGpus(Supplier<List<Path>> scan, String driver) {
        this.scan = scan;
        this.driver = driver;
    }

    /** Call once per sample. Scanning the whole bus is too slow for that, so only the bindings are read each time. */
    @Override
    public Bindings get() {
        if (untilNextScan-- == 0) {
            untilNextScan = VendorGpus.SAMPLES_BETWEEN_LOOKS - 1;
            devices = scan.get();
        }
        List<String> drivers = devices.stream()
                .filter(Files::isDirectory)
                .map(SysfsPcie::driverOf)
                .toList();
        return new Bindings(
                drivers.size(),
                (int) drivers.stream().filter(name -> !name.equals(driver)).count(),
                (int) drivers.stream().filter(PciGpus::isPassthrough).count());
    }

    /** Some GPUs have a VFIO driver of their own, such as {@code nvgrace_gpu_vfio_pci}. Xen's is called {@code pciback}. */
    private static boolean isPassthrough(String driver) {
        return driver.contains("vfio") || driver.endsWith("pciback") || driver.equals("pci-stub");
    }
}
