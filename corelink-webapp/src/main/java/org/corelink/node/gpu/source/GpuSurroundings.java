package org.corelink.node.gpu.source;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.PcieLink.PciePath;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.PidNamespace;
import org.jspecify.annotations.Nullable;

/**
 * Facts from the kernel that complete the driver's data. All functions may block on kernel files, and are called on the
 * sampling thread.
 *
 * @param pcie the way from a card, given by its bus id, to the processor; empty where unknown
 * @param owners who a process is, by its id
 * @param allProcessesVisible whether the driver reports the processes of the whole host
 * @param cards bus ids, as the kernel writes them, of the cards that the driver has; empty where unknown
 * @param isReleased whether a card, given by its bus id, is there and the driver has been made to let go of it
 */
public record GpuSurroundings(
        Function<String, PciePath> pcie,
        LongFunction<GpuProcess.Owner> owners,
        boolean allProcessesVisible,
        Supplier<Set<String>> cards,
        Predicate<String> isReleased) {
    /** Those of this node, for the GPUs of a driver in the kernel. */
    public static GpuSurroundings ofThisHost(String driver) {
        SysfsPcie sysfs = new SysfsPcie(SysfsPcie.PCI_DEVICES, driver);
        Path proc = LinuxProcess.PROC;
        return new GpuSurroundings(
                sysfs::path, new ProcOwners(proc)::owner, PidNamespace.isOfHost(proc), sysfs::cards, sysfs::isReleased);
    }

    /** Those from sysfs and {@code owners}. */
    public static GpuSurroundings of(SysfsPcie sysfs, LongFunction<GpuProcess.Owner> owners) {
        return new GpuSurroundings(sysfs::path, owners, true, sysfs::cards, sysfs::isReleased);
    }

    public static GpuSurroundings unknown() {
        return new GpuSurroundings(
                busId -> new PciePath(List.of()), pid -> GpuProcess.Owner.UNKNOWN, true, Set::of, busId -> false);
    }

    /**
     * The processes on a GPU, given those that the driver reports; null if unknown. In another PID namespace than the host's, the
     * driver hides the processes outside it, so a list without a job does not mean that there is none.
     */
    public @Nullable List<GpuProcess> processes(List<GpuProcess> reported) {
        boolean hasNoJob = reported.stream().noneMatch(GpuProcess::isJob);
        return hasNoJob && !allProcessesVisible ? null : reported;
    }
}
