package org.corelink.node.gpu.nvml;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.source.LoggedXids;
import org.corelink.node.gpu.source.SysfsPcie;
import org.corelink.node.linux.HostCounters;
import org.corelink.shared.Impure;
import org.corelink.shared.files.StateFile;

/**
 * Remembers which GPUs need a reset after an XID, also across restarts of the server. The kernel log adds the XIDs that the server missed.
 * No driver reports a reset, so a fault ends when the GPU's energy or ECC counter starts over, the driver is reloaded, or the host reboots.
 * One thread.
 */
@Impure
public final class PendingResets {
    private static final int MAX_BYTES = 16_384;

    /** A line of the file: the boot ID, the GPU, and its {@link State}. */
    private static final Pattern LINE =
            Pattern.compile("(?m)^(\\S++) (\\S++) (true|false) (-?[0-9]{1,10}) ([0-9]{1,10}) ([0-9]{1,10})");

    private final String boot;
    private final Consumer<String> store;
    private final Supplier<LoggedXids> log;
    private final Map<String, State> stored = new HashMap<>();
    private final Map<String, State> current = new HashMap<>();

    /**
     * What is known about a GPU.
     *
     * @param repaired identifies the last logged XID that a reset has followed
     * @param wattHours the last known value of its energy counter, and {@code eccErrors} that of its uncorrected errors
     */
    private record State(boolean isPending, long repaired, long wattHours, long eccErrors) {}

    PendingResets(String boot, String text, Consumer<String> store, Supplier<LoggedXids> log) {
        this.boot = boot;
        this.store = store;
        this.log = log;
        LINE.matcher(text)
                .results()
                .filter(line -> line.group(1).equals(boot))
                .forEach(line -> stored.put(
                        line.group(2),
                        new State(
                                Boolean.parseBoolean(line.group(3)),
                                Long.parseLong(line.group(4)),
                                Long.parseLong(line.group(5)),
                                Long.parseLong(line.group(6)))));
    }

    public static PendingResets ofThisHost(Path data) {
        StateFile file = new StateFile(
                data.resolve("gpu-resets"), MAX_BYTES, "a restart can forget that a GPU needs or had a reset");
        return new PendingResets(HostCounters.OF_HOST.bootId(), file.read(), file::write, LoggedXids::read);
    }

    /** Without a file or the kernel log. */
    public static PendingResets inMemory() {
        return new PendingResets("", "", _ -> {}, () -> new LoggedXids(""));
    }

    /**
     * Takes a sample of a GPU, and returns whether the GPU needs a reset.
     *
     * @param hasNewXid whether an XID that needs a reset has arrived since the last call
     */
    boolean update(Gpu gpu, boolean hasNewXid) {
        String slot = SysfsPcie.slot(String.valueOf(gpu.inventory().identity().busId()))
                .orElse(String.valueOf(gpu.index()));
        State before = current.computeIfAbsent(slot, _ -> restore(slot, gpu));
        long wattHours = counter(gpu, GpuMetric.ENERGY, before.wattHours);
        long eccErrors = counter(gpu, GpuMetric.UNCORRECTED_ERRORS, before.eccErrors);
        boolean wasReset = before.isPending && (wattHours < before.wattHours || eccErrors < before.eccErrors);
        State now = new State(
                hasNewXid || (before.isPending && !wasReset),
                wasReset ? log.get().last(slot).id() : before.repaired,
                wattHours,
                eccErrors);
        current.put(slot, now);
        save(slot, now);
        return now.isPending;
    }

    private State restore(String slot, Gpu gpu) {
        State known = stored.getOrDefault(slot, new State(false, 0, 0, 0));
        LoggedXids.Entry logged = log.get().last(slot);
        if (logged.isBeforeDriverLoad()) {
            return new State(false, logged.id(), 0, 0);
        }
        if (known.isPending || logged.equals(LoggedXids.Entry.NONE) || logged.id() == known.repaired) {
            return known;
        }
        boolean wasReset = logged.isCounted() && Objects.equals(gpu.reading().value(GpuMetric.UNCORRECTED_ERRORS), 0);
        return new State(!wasReset, known.repaired, 0, 0);
    }

    private static long counter(Gpu gpu, GpuMetric metric, long before) {
        Integer value = gpu.reading().value(metric);
        return value == null ? before : value;
    }

    /** Energy grows all the time, so it's only stored when it has doubled. Nothing is stored about a healthy GPU. */
    private void save(String slot, State now) {
        State old = stored.get(slot);
        boolean wasPending = old != null && old.isPending;
        boolean hasNewCounters = wasPending
                && (now.wattHours > 2 * old.wattHours
                        || now.wattHours < old.wattHours
                        || now.eccErrors != old.eccErrors);
        if (now.isPending != wasPending || hasNewCounters) {
            stored.put(slot, now);
            store.accept(stored.entrySet().stream()
                    .map(each -> line(each.getKey(), each.getValue()))
                    .collect(Collectors.joining()));
        }
    }

    private String line(String slot, State state) {
        return boot + " " + slot + " " + state.isPending + " " + state.repaired + " " + state.wattHours + " "
                + state.eccErrors + "\n";
    }
}
