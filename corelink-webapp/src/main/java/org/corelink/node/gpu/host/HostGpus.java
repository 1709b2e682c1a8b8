package org.corelink.node.gpu.host;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.GpuSample.Origin;
import org.corelink.node.gpu.source.GpuSource;
import org.jspecify.annotations.Nullable;

/**
 * The GPUs of all vendors. Those of the first vendor keep the numbers of their driver, and the next vendor's follow. A GPU that is a part
 * of the processor only counts if the host has no card. One thread.
 */
final class HostGpus implements GpuSource {
    private final List<VendorGpus> vendors;

    HostGpus(List<VendorGpus> vendors) {
        this.vendors = List.copyOf(vendors);
    }

    @Override
    public GpuSample sample() {
        List<GpuSample> samples = new ArrayList<>();
        int first = 0;
        boolean hasCards = false;
        for (VendorGpus vendor : vendors) {
            GpuSample sample = vendor.sample(first);
            samples.add(sample);
            first += vendor.count();
            hasCards |= sample.gpus().isEmpty()
                    ? vendor.count() > 0
                    : !cards(sample).isEmpty();
        }
        int detached = vendors.stream().mapToInt(VendorGpus::detached).sum();
        GpuSample all = joined(
                hasCards || detached > 0
                        ? samples.stream().map(HostGpus::withoutIntegrated).toList()
                        : samples);
        return all.from(all.origin().withDetachedGpus(detached));
    }

    private static List<Gpu> cards(GpuSample sample) {
        return sample.gpus().stream()
                .filter(gpu -> !gpu.reading().isMemoryShared())
                .toList();
    }

    private static GpuSample withoutIntegrated(GpuSample sample) {
        List<Gpu> cards = cards(sample);
        if (cards.size() == sample.gpus().size()) {
            return sample;
        }
        return cards.isEmpty()
                ? GpuSample.none(GpuSample.NO_DEVICE)
                : GpuSample.of(cards).from(sample.origin());
    }

    private static GpuSample joined(List<GpuSample> all) {
        List<GpuSample> samples = all.stream()
                .filter(sample -> !GpuSample.NO_DEVICE.equals(sample.problem()))
                .toList();
        if (samples.size() <= 1) {
            return samples.isEmpty() ? all.getFirst() : samples.getFirst();
        }
        return new GpuSample(
                samples.stream().flatMap(sample -> sample.gpus().stream()).toList(),
                known(samples, GpuSample::problem).findFirst().orElse(null),
                new Origin(
                        known(samples, sample -> sample.origin().source()).collect(Collectors.joining(", ")),
                        known(samples, sample -> sample.origin().reason()).collect(Collectors.joining("; ")),
                        known(samples, sample -> sample.origin().lastError())
                                .findFirst()
                                .orElse(null)));
    }

    private static Stream<String> known(List<GpuSample> samples, Function<GpuSample, @Nullable String> text) {
        return samples.stream().map(text).filter(Objects::nonNull);
    }
}
