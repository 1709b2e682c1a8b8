package org.corelink.node.machine;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What can need attention on a host besides its GPUs.
 *
 * @param disks local file systems that can be written, by mount point, and then {@link #SHARED_MEMORY}
 * @param hanging network file systems that do not answer
 * @param ports InfiniBand and Ethernet ports that have had a link since the start of the console
 * @param restart packages that need a restart of the host; {@link #UNNAMED} if it is due for another reason
 * @param previousBoot how the boot before has ended; null if unknown
 * @param traits what commands for this host depend on; empty if unknown
 * @param wake how the host can be woken
 */
public record MachineReading(
        List<Disk> disks,
        List<HangingMount> hanging,
        List<Port> ports,
        List<String> restart,
        @Nullable PreviousBoot previousBoot,
        Set<HostTrait> traits,
        WakeReading wake,
        MountFaults mountFaults) {
    /** Nothing is known, or nothing needs attention. */
    public static final MachineReading UNKNOWN = new MachineReading(List.of(), List.of(), List.of(), List.of());

    public static final String SHARED_MEMORY = "/dev/shm";

    /** Stands for packages that are not named. */
    public static final String UNNAMED = "updates";

    public MachineReading {
        disks = List.copyOf(disks);
        hanging = List.copyOf(hanging);
        ports = List.copyOf(ports);
        restart = List.copyOf(restart);
        traits = traits.isEmpty() ? Set.of() : Collections.unmodifiableSet(EnumSet.copyOf(traits));
    }

    /** Without hardware addresses and mount faults. */
    public MachineReading(
            List<Disk> disks,
            List<HangingMount> hanging,
            List<Port> ports,
            List<String> restart,
            @Nullable PreviousBoot previousBoot,
            Set<HostTrait> traits) {
        this(disks, hanging, ports, restart, previousBoot, traits, WakeReading.UNKNOWN, MountFaults.NONE);
    }

    /** Without the traits of the host. */
    public MachineReading(
            List<Disk> disks,
            List<HangingMount> hanging,
            List<Port> ports,
            List<String> restart,
            @Nullable PreviousBoot previousBoot) {
        this(disks, hanging, ports, restart, previousBoot, Set.of());
    }

    /** Also without the end of the boot before. */
    public MachineReading(List<Disk> disks, List<HangingMount> hanging, List<Port> ports, List<String> restart) {
        this(disks, hanging, ports, restart, null);
    }

    public MachineReading with(Set<HostTrait> others) {
        return new MachineReading(disks, hanging, ports, restart, previousBoot, others, wake, mountFaults);
    }

    public MachineReading with(WakeReading other) {
        return new MachineReading(disks, hanging, ports, restart, previousBoot, traits, other, mountFaults);
    }

    public MachineReading with(MountFaults faults) {
        return new MachineReading(disks, hanging, ports, restart, previousBoot, traits, wake, faults);
    }

    /**
     * A local file system.
     *
     * @param mount where it is mounted, such as {@code /home}
     * @param freeMiB space that users can still write
     * @param freeInodesPercent share of the inodes that new files can take, if it is low; null otherwise
     */
    public record Disk(
            String mount,
            long totalMiB,
            long freeMiB,
            @Nullable Integer freeInodesPercent) {
        public Disk(String mount, long totalMiB, long freeMiB) {
            this(mount, totalMiB, freeMiB, null);
        }

        public boolean isSharedMemory() {
            return mount.equals(SHARED_MEMORY);
        }
    }

    /**
     * A network file system that does not answer. Programs that use it wait.
     *
     * @param mount where it is mounted
     * @param source its server and path: {@code nas:/export/home}
     */
    public record HangingMount(String mount, String source) {}

    /**
     * A port of a network card.
     *
     * @param name {@code eth0}, or device and number for InfiniBand: {@code mlx5_0/1}
     * @param mbit speed now, Mbit/s; 0 = no link
     * @param bestMbit greatest speed since the start of the console
     * @param downs how often the link was lost since the start of the console
     */
    public record Port(String name, int mbit, int bestMbit, long downs) {}
}
