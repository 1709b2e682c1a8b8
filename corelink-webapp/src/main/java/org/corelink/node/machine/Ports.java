package org.corelink.node.machine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.linux.ProcFiles;
import org.corelink.node.machine.MachineReading.Port;

/**
 * InfiniBand and Ethernet ports with their greatest speed since the start. A port that never had a link is not in use, and left out. For
 * one thread.
 */
final class Ports {
    private static final Pattern RATE = Pattern.compile("([0-9]{1,5})(\\.5)? Gb/sec.*", Pattern.DOTALL);
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,15}");
    private static final Pattern FLAGS = Pattern.compile("0x[0-9a-f]{1,7}");
    private static final int MBIT_PER_GBIT = 1_000;
    private static final int HALF_GBIT = 500;

    private final Path classes;
    private final Map<String, Port> first = new HashMap<>();
    private final Map<String, Long> reportedDowns = new HashMap<>();

    /** Reads under {@code classes}, which is {@code /sys/class} outside tests. */
    Ports(Path classes) {
        this.classes = classes;
    }

    List<Port> read() {
        return read(false);
    }

    /** Like {@link #read} if the host has been suspended since the last call. That takes all links down, which is no fault. */
    List<Port> readAfterSleep() {
        return read(true);
    }

    private List<Port> read(boolean hasSlept) {
        List<Port> ports = new ArrayList<>();
        for (Path device : ProcFiles.list(classes.resolve("infiniband"), "*")) {
            for (Path port : ProcFiles.list(device.resolve("ports"), "*")) {
                boolean isActive = read(port, "state").startsWith("4:");
                // Ethernet cards with RDMA are listed as interfaces, too.
                if (!read(port, "link_layer").equals("Ethernet")) {
                    ports.add(new Port(
                            device.getFileName() + "/" + port.getFileName(),
                            isActive ? mbit(read(port, "rate")) : 0,
                            0,
                            number(read(port, "counters/link_downed"))));
                }
            }
        }
        for (Path card : ProcFiles.list(classes.resolve("net"), "*")) {
            // Virtual interfaces have no device. One that an administrator has switched off is not in use.
            if (!read(card, "device/uevent").isEmpty() && isSwitchedOn(read(card, "flags"))) {
                String name = String.valueOf(card.getFileName());
                long mbit = number(read(card, "speed"));
                // Some drivers write the -1 of an unknown speed without a sign.
                ports.add(new Port(
                        name, mbit > Integer.MAX_VALUE ? 0 : (int) mbit, 0, number(read(card, "carrier_down_count"))));
            }
        }
        return ports.stream()
                .map(port -> compared(port, hasSlept))
                .filter(port -> port.bestMbit() > 0)
                .sorted(Comparator.comparing(Port::name))
                .toList();
    }

    private Port compared(Port now, boolean hasSlept) {
        Port before = first.getOrDefault(now.name(), now);
        // The counter starts anew with its driver.
        long downs = hasSlept
                ? now.downs() - reportedDowns.getOrDefault(now.name(), 0L)
                : Math.min(before.downs(), now.downs());
        reportedDowns.put(now.name(), now.downs() - downs);
        int best = Math.max(before.bestMbit(), now.mbit());
        first.put(now.name(), new Port(now.name(), 0, best, downs));
        return new Port(now.name(), now.mbit(), best, now.downs() - downs);
    }

    private static String read(Path folder, String attribute) {
        return ProcFiles.beginning(folder.resolve(attribute)).strip();
    }

    /** {@code "200 Gb/sec (4X HDR)"}; 0 if it has another form. */
    static int mbit(String rate) {
        Matcher form = RATE.matcher(rate);
        return form.matches()
                ? MBIT_PER_GBIT * Integer.parseInt(form.group(1)) + (form.group(2) == null ? 0 : HALF_GBIT)
                : 0;
    }

    /** 0 if it is none, such as the speed -1 of a port without a link. */
    private static long number(String text) {
        return NUMBER.matcher(text).matches() ? Long.parseLong(text) : 0;
    }

    private static boolean isSwitchedOn(String flags) {
        return FLAGS.matcher(flags).matches() && (Integer.decode(flags) & 1) != 0;
    }
}
