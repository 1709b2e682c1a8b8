package org.corelink.node.gpu.source;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.jspecify.annotations.Nullable;

/** Remembers what each card is, for the time when it is broken and can no longer be asked. One thread. */
public final class KnownCards {
    private static final int MAX_CARDS = 1_024;

    private final Map<String, GpuInventory> byBusId = new HashMap<>();
    private final Map<Integer, String> busIds = new HashMap<>();

    /** Remembers those that work. */
    public void learn(List<Gpu> gpus) {
        if (byBusId.size() > MAX_CARDS) {
            byBusId.clear();
        }
        for (Gpu gpu : gpus) {
            String busId = gpu.inventory().identity().busId();
            if (gpu.condition().isWorking() && !gpu.condition().isUnknownDevice() && busId != null) {
                byBusId.put(busId, gpu.inventory());
                busIds.put(gpu.index(), busId);
            }
        }
    }

    /** The last known number of the card at a bus id. */
    public OptionalInt indexAt(@Nullable String busId) {
        GpuInventory known = busId == null ? null : byBusId.get(busId);
        return known == null ? OptionalInt.empty() : OptionalInt.of(known.index());
    }

    /**
     * Which cards are not listed any more, in words for a person; null if all are. A card that falls off the bus may be
     * left out of the list without a word. One that was released on purpose is not missing.
     *
     * @param isReleased by the bus id
     */
    public @Nullable String missing(List<Gpu> gpus, Predicate<String> isReleased) {
        Set<String> listed = new HashSet<>();
        gpus.forEach(gpu -> listed.add(String.valueOf(gpu.inventory().identity().busId())));
        List<String> missing = byBusId.keySet().stream()
                .filter(busId -> !listed.contains(busId))
                .sorted()
                .toList();
        missing.stream().filter(isReleased).forEach(byBusId::remove);
        List<String> left = missing.stream().filter(byBusId::containsKey).toList();
        if (left.isEmpty()) {
            return null;
        }
        String first = left.getFirst();
        return describeMissing(
                left.size(), Objects.requireNonNull(byBusId.get(first)).model(), first);
    }

    /** Names the first of the missing GPUs. */
    public static String describeMissing(int count, String model, String busId) {
        return (count == 1 ? "GPU missing: " : count + " GPUs missing: ") + model + " at " + busId;
    }

    /**
     * The same GPUs. A broken GPU that no longer reports its identity keeps its last known identity. The driver may
     * renumber the remaining GPUs when a GPU disappears, so the index is only a hint. A device that never had readings is no broken GPU.
     */
    public List<Gpu> restored(List<Gpu> gpus) {
        Set<String> missing = new TreeSet<>(byBusId.keySet());
        gpus.forEach(
                gpu -> missing.remove(String.valueOf(gpu.inventory().identity().busId())));
        return gpus.stream().map(gpu -> restored(gpu, missing)).toList();
    }

    private Gpu restored(Gpu gpu, Set<String> missing) {
        GpuIdentity identity = gpu.inventory().identity();
        boolean isSilent = gpu.condition().equals(GpuCondition.NO_READINGS);
        if (gpu.condition().isWorking() || (identity.uuid() != null && !isSilent)) {
            return gpu;
        }
        String busId = identity.busId() == null ? missingAt(gpu.index(), missing) : identity.busId();
        GpuInventory before = byBusId.get(busId);
        if (before == null) {
            return isSilent ? new Gpu(gpu.inventory(), gpu.reading(), GpuCondition.UNKNOWN_DEVICE) : gpu;
        }
        return new Gpu(before.withIndex(gpu.index()), gpu.reading(), gpu.condition());
    }

    /** Which of the missing cards is the one with that number; empty if that is not known. */
    private String missingAt(int index, Set<String> missing) {
        String place = busIds.getOrDefault(index, "");
        String found = missing.contains(place) || missing.size() != 1
                ? place
                : missing.iterator().next();
        return missing.remove(found) ? found : "";
    }

    /**
     * A card that gives nothing but a fault.
     *
     * @param busId where it is, or null if only its number is known
     * @param fault in the driver's words
     */
    public static Gpu broken(int index, @Nullable String busId, String fault) {
        return broken(index, busId, GpuCondition.ofFault(fault));
    }

    public static Gpu broken(int index, @Nullable String busId, GpuCondition condition) {
        GpuInventory inventory = new GpuInventory(
                index,
                GpuInventory.UNKNOWN_MODEL,
                new GpuIdentity(busId, null, null, null, null, null),
                null,
                PowerLimits.UNKNOWN,
                PcieLinks.UNKNOWN,
                MigPartition.UNKNOWN,
                null,
                null);
        return new Gpu(inventory, GpuReading.UNKNOWN, condition);
    }
}
