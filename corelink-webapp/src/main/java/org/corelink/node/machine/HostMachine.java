package org.corelink.node.machine;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.node.machine.MachineReading.Disk;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.node.machine.MachineReading.Port;
import org.corelink.shared.SleepMeter;

/** Reads what can need attention on this host besides its GPUs. A part that hangs or fails doesn't affect the others. For one thread. */
public final class HostMachine implements Supplier<MachineReading> {
    /** Shorter than the sampler's deadline for the whole reading. */
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private final Duration timeout;
    private final IsolatedSource<List<Disk>> disks;
    private final IsolatedSource<List<HangingMount>> hanging;
    private final IsolatedSource<MountFaults> faults;
    private final IsolatedSource<List<Port>> ports;
    private final IsolatedSource<List<String>> restart;
    private final IsolatedSource<Optional<PreviousBoot>> boot;
    private final IsolatedSource<Set<HostTrait>> traits;

    /** Reads the host whose files are below {@code root}. */
    HostMachine(Path root, Supplier<PreviousBoot> previousBoot, Duration timeout) {
        this.timeout = timeout;
        Mounts mounts = new Mounts(root);
        Ports cards = new Ports(root.resolve("sys/class"));
        SleepMeter sleep = new SleepMeter();
        String user = System.getProperty("user.name", "");
        String command = System.getProperty("corelink.command", "");
        disks = new IsolatedSource<>("the disks", mounts::disks, List.of());
        hanging = new IsolatedSource<>("the network mounts", mounts::hanging, List.of());
        faults = new IsolatedSource<>("the mounts", new MountWatch(root)::read, MountFaults.NONE);
        ports = new IsolatedSource<>(
                "the network ports", () -> sleep.look() > 0 ? cards.readAfterSleep() : cards.read(), List.of());
        restart = new IsolatedSource<>("whether a reboot is due", new DueRestart(root)::packages, List.of());
        boot = new IsolatedSource<>("how the last boot ended", () -> Optional.of(previousBoot.get()), Optional.empty());
        traits = new IsolatedSource<>("the installed tools", () -> traitsOf(root, user, command), Set.of());
    }

    public static HostMachine ofThisHost(BootWatch boot) {
        return new HostMachine(Path.of("/"), boot::previous, TIMEOUT);
    }

    @Override
    public MachineReading get() {
        Stream.of(disks, hanging, faults, ports, restart, boot, traits).forEach(IsolatedSource::start);
        long deadline = System.nanoTime() + timeout.toNanos();
        return new MachineReading(
                disks.await(deadline),
                hanging.await(deadline),
                ports.await(deadline),
                restart.await(deadline),
                boot.await(deadline).orElse(null),
                traits.await(deadline),
                WakeReading.UNKNOWN,
                faults.await(deadline));
    }

    private static Set<HostTrait> traitsOf(Path root, String user, String command) {
        Set<HostTrait> all = EnumSet.of(HostTrait.VERBS);
        all.addAll(HostTrait.of(root, user, command));
        return all;
    }
}
