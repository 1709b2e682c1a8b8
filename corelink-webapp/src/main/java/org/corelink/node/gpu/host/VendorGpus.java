package org.corelink.node.gpu.host;

import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.host.PciGpus.Bindings;
import org.corelink.node.gpu.source.GpuSource;

/**
 * The GPUs of one vendor. If none was ever listed and the PCI bus has none, "no device" is the reason, not a missing driver. The bus is
 * checked periodically, because a GPU can be added at run time. One thread.
 */
final class VendorGpus {
    /** Samples between two looks at the bus. */
    static final int SAMPLES_BETWEEN_LOOKS = 30;

    private static final GpuSample.Origin PASSED_THROUGH =
            new GpuSample.Origin("none", "the GPUs are passed through to virtual machines", null);

    private final GpuSource source;
    private final Supplier<OptionalInt> onBus;

    private final Supplier<Bindings> bindings;
    private int detached;
    private int untilNextLook;
    private boolean isWithoutDevice;

    /** The most GPUs that the vendor had: a missing GPU does not change the numbers of the next vendor's. */
    private int count;

    private boolean hasListedAny;

    /**
     * Samples {@code source}.
     *
     * @param onBus number of its GPUs on the PCI bus, with any driver; empty if unknown. May block like a sample
     * @param bindings the drivers of these GPUs
     */
    VendorGpus(GpuSource source, Supplier<OptionalInt> onBus, Supplier<Bindings> bindings) {
        this.bindings = bindings;
        this.source = source;
        this.onBus = onBus;
    }

    /** A sample whose GPUs have numbers from {@code first} on. */
    GpuSample sample(int first) {
        GpuSample sample = source.sample();
        for (Gpu gpu : sample.gpus()) {
            hasListedAny = true;
            count = Math.max(count, gpu.index() + 1);
        }
        if (!hasListedAny) {
            look();
        }
        // Read after the sample, so that a GPU that the driver has just given up is already counted.
        Bindings now = bindings.get();
        detached = now.detached();
        if (sample.gpus().isEmpty() && now.passedThrough() > 0 && now.passedThrough() >= Math.max(count, now.total())) {
            return GpuSample.none(GpuSample.NO_DEVICE).from(PASSED_THROUGH);
        }
        // A version mismatch proves that a kernel module has found a GPU, even if the bus doesn't show it.
        if (!hasListedAny && isWithoutDevice && !GpuSample.DRIVER_REPLACED.equals(sample.problem())) {
            // A card that was there and is gone is missed, wherever it went.
            return GpuSample.none(GpuSample.NO_DEVICE).from(sample.origin());
        }
        return first == 0 ? sample : numbered(sample, first);
    }

    private void look() {
        if (untilNextLook-- == 0) {
            untilNextLook = SAMPLES_BETWEEN_LOOKS - 1;
            OptionalInt found = onBus.get();
            isWithoutDevice = found.isPresent() && found.getAsInt() == 0;
            count = Math.max(count, found.orElse(0));
        }
    }

    private static GpuSample numbered(GpuSample sample, int first) {
        List<Gpu> gpus = sample.gpus().stream()
                .map(gpu -> gpu.withIndex(first + gpu.index()))
                .toList();
        return GpuSample.of(gpus).orProblem(sample.problem()).from(sample.origin());
    }

    /** How many numbers its GPUs take. */
    int count() {
        return count;
    }

    /** How many of its GPUs were not bound to its driver in the last sample. */
    int detached() {
        return detached;
    }
}
