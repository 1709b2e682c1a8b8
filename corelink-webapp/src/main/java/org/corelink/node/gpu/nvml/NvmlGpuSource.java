package org.corelink.node.gpu.nvml;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.nvml.NvmlCall.NvmlResult;
import org.corelink.node.gpu.source.ChosenGpuSource.Candidate;
import org.corelink.node.gpu.source.ChosenGpuSource.Opening;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.gpu.source.KnownCards;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * GPUs as NVML reports them, in this process: starting nvidia-smi every second would cost more CPU than the rest of
 * CoreLink. Call from one thread at a time. A call can block for ever if the driver does, so the caller needs a
 * deadline.
 *
 * <p>NVML sees the cards that were there when it was opened. So it is closed and opened again when the driver gets a
 * card or loses one; from time to time, sooner while something is wrong; and at once when it reports that it is not open,
 * as after the driver was reloaded.
 */
@Impure
public final class NvmlGpuSource implements GpuSource {
    /** Samples after which NVML is opened anew while all is well. */
    static final int SAMPLES_PER_OPENING = 600;

    /** The same while something is wrong. */
    static final int SAMPLES_PER_OPENING_IN_TROUBLE = 5;

    /** Samples after which the inventory is asked again. */
    static final int SAMPLES_PER_INVENTORY = 60;

    private static final String NAME = "NVML";
    private static final Path LIBRARY = Path.of("libnvidia-ml.so.1");

    /** The system's loader finds it but on WSL and NixOS. */
    private static final List<Path> LIBRARIES = List.of(
            LIBRARY,
            Path.of("/usr/lib/wsl/lib").resolve(LIBRARY),
            Path.of("/run/opengl-driver/lib").resolve(LIBRARY));

    private static final Path DEVICES = Path.of("/dev");
    private static final int MAX_GPUS = 64;

    private final NvmlLibrary library;
    private final Path devices;
    private final NvmlReader reader;
    private final NvmlInventory inventories;
    private final NvmlReadings readings;
    private final NvmlReadiness readiness;
    private final Optional<NvmlActivity> activity;
    private final NvmlXids xids;
    private final NvmlTopology topology;
    private final GpuSurroundings surroundings;
    private final PendingResets resets;
    private final KnownCards cards = new KnownCards();
    private final Map<Long, GpuInventory> known = new HashMap<>();

    private boolean isOpen;

    /** What the newest attempt to open it gave. */
    private int opening;

    private boolean inTrouble;

    /** Samples since it was opened, or since that was tried. */
    private int age = -1;

    /** The cards that the driver had at the sample before. */
    private Set<String> listed = Set.of();

    private @Nullable String driver;
    private @Nullable String cuda;

    NvmlGpuSource(
            NvmlLibrary library,
            GpuSurroundings surroundings,
            PendingResets resets,
            Path devices,
            boolean withActivity) {
        this.resets = resets;
        this.library = library;
        this.devices = devices;
        this.surroundings = surroundings;
        reader = new NvmlReader(library);
        inventories = new NvmlInventory(reader, surroundings);
        readings = new NvmlReadings(reader, surroundings);
        readiness = new NvmlReadiness(reader);
        activity = withActivity ? Optional.of(new NvmlActivity(reader, System::nanoTime)) : Optional.empty();
        xids = new NvmlXids(library);
        topology = new NvmlTopology(reader);
    }

    /** The source for this node: {@code libnvidia-ml.so.1} where a driver installs it. */
    public static Candidate ofThisHost(GpuSurroundings surroundings, PendingResets resets, boolean withActivity) {
        return of(LIBRARIES, surroundings, resets, withActivity);
    }

    /** The source behind the first of these libraries that can be loaded, each given by its name or path. */
    static Candidate of(
            List<Path> libraries, GpuSurroundings surroundings, PendingResets resets, boolean withActivity) {
        return new Candidate(
                NAME,
                () -> libraries.stream()
                        .map(NvmlLibrary::load)
                        .flatMap(Optional::stream)
                        .findFirst()
                        .<Opening>map(loaded -> new Opening.Ready(
                                new NvmlGpuSource(loaded, surroundings, resets, DEVICES, withActivity),
                                LIBRARY + " is loaded"))
                        .orElseGet(() -> new Opening.Missing(LIBRARY + " can't be loaded")));
    }

    @Override
    public GpuSample sample() {
        age++;
        Set<String> listedNow = surroundings.cards().get();
        boolean isDue =
                age >= (inTrouble ? SAMPLES_PER_OPENING_IN_TROUBLE : SAMPLES_PER_OPENING) || !listedNow.equals(listed);
        listed = listedNow;
        int result = isDue ? reopen() : countDevices();
        if (result == NvmlResult.UNINITIALIZED) {
            close();
            result = countDevices();
        }
        GpuSample sample = result == NvmlResult.SUCCESS
                ? read((int) Math.min(reader.intAt(0), MAX_GPUS))
                : GpuSample.none(NAME + ": " + library.inWords(result));
        // A card that is only missing is waited for by looking at what the driver has, which costs next to nothing.
        inTrouble = sample.gpus().isEmpty()
                || sample.gpus().stream()
                        .anyMatch(gpu ->
                                !gpu.condition().isWorking() && !gpu.condition().isMemoryWorn());
        return inTrouble ? sample : sample.orProblem(cards.missing(sample.gpus(), surroundings.isReleased()));
    }

    @Override
    public void release() {
        close();
        age = -1;
    }

    /** The result of opening NVML, where that has to be done, and of counting. */
    private int countDevices() {
        if (!isOpen && age > 0) {
            return opening;
        }
        if (!isOpen) {
            opening = library.call(NvmlCall.INIT);
            isOpen = opening == NvmlResult.SUCCESS;
            if (!isOpen) {
                return opening;
            }
            driver = reader.driver();
            cuda = reader.cuda();
            xids.open();
        }
        return library.call(NvmlCall.COUNT, reader.cleared());
    }

    /** The GPUs stay open in between, so that they keep their counters and power limits. */
    private int reopen() {
        try (DeviceFiles _ = new DeviceFiles(devices)) {
            close();
            return countDevices();
        }
    }

    private void close() {
        if (isOpen) {
            activity.ifPresent(NvmlActivity::close);
            xids.close();
            library.call(NvmlCall.SHUTDOWN);
        }
        isOpen = false;
        age = 0;
        known.clear();
        topology.forget();
        readiness.forget();
        readings.forget();
    }

    private GpuSample read(int count) {
        if (xids.poll()) {
            readings.forget();
        }
        xids.sample();
        if (age % SAMPLES_PER_INVENTORY == 0) {
            known.clear();
        }
        List<Gpu> gpus = new ArrayList<>();
        Map<Integer, Long> handles = new HashMap<>();
        for (int i = 0; i < count; i++) {
            int result = library.call(NvmlCall.HANDLE, i, reader.cleared());
            if (result == NvmlResult.SUCCESS) {
                handles.put(i, reader.longAt(0));
            }
            gpus.add(read(i, result));
        }
        cards.learn(gpus);
        List<Gpu> restored = topology.addTo(cards.restored(gpus), handles).stream()
                .map(this::withXid)
                .toList();
        return restored.isEmpty() ? GpuSample.none(GpuSample.NO_GPU) : GpuSample.of(restored);
    }

    /** Drivers before 565 give no advice, so that of their errors applies. */
    private Gpu withAdvice(Gpu gpu, long device) {
        ErrorNumbers errors = xids.of(nameOf(gpu.inventory()));
        boolean needsReset = resets.update(gpu, errors != null && errors.takeNeedsReset());
        return needsReset && NvmlErrors.advice(reader, device).isEmpty()
                ? gpu.with(GpuMetric.RECOVERY_ACTION, NvmlErrors.RESET)
                : gpu;
    }

    /** A card that is lost has its last error number still, which explains the loss. */
    private Gpu withXid(Gpu gpu) {
        ErrorNumbers errors = xids.of(nameOf(gpu.inventory()));
        Integer shown = errors == null ? null : errors.shown();
        return errors == null || shown == null
                ? gpu
                : gpu.with(GpuMetric.XID, shown).with(GpuMetric.XID_COUNT, errors.count());
    }

    private static String nameOf(GpuInventory inventory) {
        String uuid = inventory.identity().uuid();
        return uuid == null ? "GPU " + inventory.index() : uuid;
    }

    private Gpu read(int index, int result) {
        if (result != NvmlResult.SUCCESS) {
            return KnownCards.broken(index, null, readings.condition(result));
        }
        long device = reader.longAt(0);
        reader.begin();
        GpuInventory before = known.get(device);
        GpuInventory inventory =
                before == null ? inventories.of(index, device, driver, cuda) : inventories.refreshed(before, device);
        xids.listenTo(device, nameOf(inventory));
        Gpu gpu = readings.of(inventory, device);
        if (inventory.mig().isEnabled() && gpu.reading().memoryTotalMiB() == null && readings.isMemoryDenied(device)) {
            gpu = gpu.with(gpu.condition().withMigDenied());
        }
        if (reader.errors().isEmpty()) {
            known.put(device, inventory);
        }
        Gpu checked = withAdvice(readiness.addTo(gpu, device), device);
        return activity.map(meter -> meter.addTo(checked, device)).orElse(checked);
    }
}
