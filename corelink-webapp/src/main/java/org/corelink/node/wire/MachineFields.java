package org.corelink.node.wire;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.corelink.node.machine.HostTrait;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.machine.MachineReading.Disk;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.node.machine.MachineReading.Port;
import org.corelink.node.machine.MountFaults;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.machine.WakeReading;
import org.corelink.node.wire.WireField.Home;
import org.corelink.node.wire.WireField.NodeField;
import org.corelink.node.wire.WireField.StateDraft;

/** The fields about disks, ports and a restart that is due. */
final class MachineFields {
    private static final ValueForm<String> TEXT = ValueForm.text(64);
    private static final ValueForm<Long> NUMBER = ValueForm.clamped(1L << 36);
    private static final int MOST = 16;

    /** Mount point, MiB in all, MiB free. */
    static final NodeField<List<Disk>> DISKS = field(
            "disks",
            100,
            ValueForm.row(
                    disk -> List.of(disk.mount(), disk.totalMiB(), disk.freeMiB()),
                    row -> new Disk(row.get(0), row.get(1), row.get(2)),
                    TEXT,
                    NUMBER,
                    NUMBER),
            MachineReading::disks);

    /** Mount point, free inodes in percent. Only disks that have few. */
    static final NodeField<List<Disk>> INODES = field(
            "inodes",
            126,
            ValueForm.row(
                    disk -> List.of(disk.mount(), (long) Objects.requireNonNullElse(disk.freeInodesPercent(), 0)),
                    row -> new Disk(row.get(0), 0, 0, (int) (long) row.<Long>get(1)),
                    TEXT,
                    NUMBER),
            machine -> machine.disks().stream()
                    .filter(disk -> disk.freeInodesPercent() != null)
                    .toList());

    /** Mount point, server and path. */
    static final NodeField<List<HangingMount>> HANGING = field(
            "hang",
            101,
            ValueForm.row(
                    mount -> List.of(mount.mount(), mount.source()),
                    row -> new HangingMount(row.get(0), row.get(1)),
                    TEXT,
                    TEXT),
            MachineReading::hanging);

    /** Name, Mbit/s now and at best, number of lost links. */
    static final NodeField<List<Port>> PORTS = field(
            "ports",
            102,
            ValueForm.row(
                    port -> List.of(port.name(), (long) port.mbit(), (long) port.bestMbit(), port.downs()),
                    row -> new Port(row.get(0), speed(row.get(1)), speed(row.get(2)), row.get(3)),
                    TEXT,
                    NUMBER,
                    NUMBER,
                    NUMBER),
            MachineReading::ports);

    static final NodeField<List<String>> READ_ONLY =
            field("readonly", 157, TEXT, machine -> machine.mountFaults().readOnly());

    static final NodeField<List<String>> MISSING_DISKS =
            field("nodisk", 158, TEXT, machine -> machine.mountFaults().missingDisks());

    static final NodeField<List<String>> MISSING_SHARES =
            field("noshare", 159, TEXT, machine -> machine.mountFaults().missingShares());

    /** Packages. */
    static final NodeField<List<String>> RESTART = field("restart", 103, TEXT, MachineReading::restart);

    /** {@code CRASH Kernel panic ...}, see {@link PreviousBoot}. */
    static final NodeField<PreviousBoot> PREVIOUS_BOOT = new NodeField<>(
            "lastboot",
            117,
            Home.INVENTORY,
            ValueForm.text(2 * PreviousBoot.MAX_TEXT).as(PreviousBoot::asText, PreviousBoot::of),
            published -> published.state().host().system().machine().previousBoot());

    /** {@code apt journal service}, see {@link HostTrait}. */
    static final NodeField<Set<HostTrait>> TRAITS = new NodeField<>(
            "host", 127, Home.INVENTORY, ValueForm.text(256).as(HostTrait::inWords, HostTrait::ofWords), published -> {
                Set<HostTrait> traits =
                        published.state().host().system().machine().traits();
                return traits.isEmpty() ? null : traits;
            });

    /** {@code 3cecef001122 proven}, see {@link WakeReading}. */
    static final NodeField<WakeReading> WAKE = new NodeField<>(
            "mac",
            131,
            Home.INVENTORY,
            ValueForm.text(WakeReading.MAX_TEXT).as(WakeReading::asText, WakeReading::of),
            published -> {
                WakeReading wake = published.state().host().system().machine().wake();
                return wake.equals(WakeReading.UNKNOWN) ? null : wake;
            });

    /** The most important first. */
    static final List<WireField<?>> ALL = List.of(
            PREVIOUS_BOOT, HANGING, READ_ONLY, MISSING_DISKS, MISSING_SHARES, RESTART, PORTS, INODES, TRAITS, DISKS);

    private MachineFields() {}

    private static int speed(long mbit) {
        return (int) Math.min(Integer.MAX_VALUE, mbit);
    }

    private static <T> NodeField<List<T>> field(
            String name, int key, ValueForm<T> each, Function<MachineReading, List<T>> values) {
        return new NodeField<>(name, key, Home.INVENTORY, ValueForm.list(each, MOST), published -> {
            List<T> all = values.apply(published.state().host().system().machine());
            return all.isEmpty() ? null : all;
        });
    }

    /** What came. */
    static MachineReading in(StateDraft inventory) {
        return new MachineReading(
                disks(inventory),
                or(HANGING, inventory),
                or(PORTS, inventory),
                or(RESTART, inventory),
                PREVIOUS_BOOT.in(inventory),
                Objects.requireNonNullElse(TRAITS.in(inventory), Set.of()),
                Objects.requireNonNullElse(WAKE.in(inventory), WakeReading.UNKNOWN),
                new MountFaults(or(READ_ONLY, inventory), or(MISSING_DISKS, inventory), or(MISSING_SHARES, inventory)));
    }

    private static List<Disk> disks(StateDraft inventory) {
        Map<String, Disk> low = or(INODES, inventory).stream()
                .collect(Collectors.toMap(Disk::mount, disk -> disk, (first, _) -> first));
        return or(DISKS, inventory).stream()
                .map(disk -> low.containsKey(disk.mount())
                        ? new Disk(
                                disk.mount(),
                                disk.totalMiB(),
                                disk.freeMiB(),
                                low.get(disk.mount()).freeInodesPercent())
                        : disk)
                .toList();
    }

    private static <T> List<T> or(NodeField<List<T>> field, StateDraft inventory) {
        return Objects.requireNonNullElse(field.in(inventory), List.of());
    }
}
