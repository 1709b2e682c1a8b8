package org.corelink.node.gpu.amd;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.gpu.source.KnownCards;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.Impure;

/** GPUs of AMD, read from {@code /sys}: no library and no program is needed. One thread. */
@Impure
public final class AmdGpuSource implements GpuSource {
    private static final String DRIVER = "amdgpu";
    private static final GpuSample.Origin ORIGIN = new GpuSample.Origin(DRIVER, "the driver lists GPUs", null);

    private final Path drm;
    private final LongSupplier nanoTime;
    private final AmdInventory inventories;
    private final AmdProcesses processes;
    private final KnownCards known = new KnownCards();

    /** All cards that the driver has now, by their folder. */
    private Map<Path, AmdCard> cards = Map.of();

    private List<Gpu> last = List.of();

    /** The numbers of all cards since the start: the loss of a card does not change other numbers. */
    private final Map<String, Integer> numbers = new HashMap<>();

    AmdGpuSource(Path sys, Path proc, AmdNames names, GpuSurroundings surroundings, LongSupplier nanoTime) {
        drm = sys.resolve("class/drm");
        this.nanoTime = nanoTime;
        inventories = new AmdInventory(surroundings, names, sys, proc);
        processes = new AmdProcesses(sys, proc, surroundings);
    }

    /** The source for this node. */
    public static GpuSource ofThisHost() {
        return new AmdGpuSource(
                Path.of("/sys"),
                LinuxProcess.PROC,
                AmdNames.OF_HOST,
                GpuSurroundings.ofThisHost(DRIVER),
                System::nanoTime);
    }

    @Override
    public GpuSample sample() {
        cards = find();
        if (!cards.isEmpty()) {
            processes.sample(last, cards.values().stream().map(AmdCard::busId).collect(Collectors.toSet()));
        }
        long now = nanoTime.getAsLong();
        List<Gpu> gpus = new ArrayList<>();
        for (AmdCard card : cards.values()) {
            Gpu gpu = card.sample(processes.of(card.busId()), now);
            gpus.add(processes.areUnclear() ? gpu.withFree(false) : gpu);
        }
        gpus.sort(Comparator.comparingInt(Gpu::index));
        last = gpus;
        known.learn(gpus);
        String missing = known.missing(gpus, inventories.surroundings().isReleased());
        return gpus.isEmpty() && missing == null
                ? GpuSample.none(GpuSample.NO_DEVICE)
                : GpuSample.of(gpus).orProblem(missing).from(ORIGIN);
    }

    /** Cards keep their state, unless the driver was loaded again. New ones get numbers in the order of the PCI bus, as programs have. */
    private Map<Path, AmdCard> find() {
        Map<Path, AmdCard> found = new TreeMap<>();
        Map<Path, AmdReadings> added = new TreeMap<>();
        for (Path folder : ProcFiles.list(drm, "card{[0-9],[0-9][0-9],[0-9][0-9][0-9]}")) {
            AmdCard before = cards.get(folder);
            if (before != null && before.isThere()) {
                found.put(folder, before);
            } else if (new Attributes(folder.resolve("device")).text("vendor").equals(AmdInventory.VENDOR)) {
                added.put(folder, AmdReadings.of(Attributes.ofLink(folder.resolve("device"))));
            }
        }
        added.entrySet().stream()
                .filter(card -> card.getValue().isGpu())
                .sorted(Comparator.<Map.Entry<Path, AmdReadings>, Boolean>comparing(
                                card -> card.getValue().isIntegrated())
                        .thenComparing(card -> card.getValue().busId()))
                .forEach(card -> found.put(card.getKey(), add(card.getValue())));
        return found;
    }

    private AmdCard add(AmdReadings readings) {
        String busId = readings.busId();
        int number = numbers.computeIfAbsent(busId, _ -> numbers.size());
        return new AmdCard(busId, inventories.of(number, busId, readings), readings);
    }
}
