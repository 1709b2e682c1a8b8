package org.corelink.ui.api;

import io.prometheus.metrics.model.snapshots.Labels;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.shared.EnumWords;
import org.corelink.ui.api.ClusterMetrics.Families;
import org.jspecify.annotations.Nullable;

/** The metrics of one GPU of a live node. */
final class GpuMetrics {
    private GpuMetrics() {}

    static void add(Families families, Labels labels, Gpu gpu, Availability availability) {
        families.info("corelink_gpu", "GPU type, IDs and driver version", labels.merge(identity(gpu)));
        families.gauge(
                "corelink_gpu_working",
                "Whether the GPU is working; 0 if it is lost or the driver reports an error",
                labels,
                gpu.condition().isWorking());
        families.gauge(
                "corelink_gpu_free",
                "Whether the GPU is free: working, not reserved, and known to be unused for the last minute",
                labels,
                availability.isFree());
        families.gauge(
                "corelink_gpu_busy",
                "Whether the GPU is in use, allocated or reserved. If it is neither free nor busy, its availability is"
                        + " unknown",
                labels,
                availability.state() == Availability.State.BUSY);
        gpu.reading().values().forEach((metric, value) -> add(families, labels, metric, value));
        pcie(families, labels, "now", gpu.inventory().pcie().now());
        pcie(families, labels, "bottleneck", gpu.bottleneck());
        if (gpu.reading().throttleReasons() != null) {
            for (ThrottleReason reason : ThrottleReason.values()) {
                boolean holds = gpu.reading().throttleReasons().contains(reason);
                if (holds || !families.isShort()) {
                    families.gauge(
                            "corelink_gpu_throttled",
                            "Whether the GPU is throttled for this reason",
                            labels.add("reason", EnumWords.of(reason)),
                            holds);
                }
            }
        }
    }

    private static Labels identity(Gpu gpu) {
        GpuIdentity identity = gpu.inventory().identity();
        return Labels.of(
                "model",
                gpu.model(),
                "uuid",
                orEmpty(identity.uuid()),
                "bus_id",
                orEmpty(identity.busId()),
                "vbios_version",
                orEmpty(identity.vbios()),
                "driver_version",
                orEmpty(identity.driver()),
                "cuda_version",
                orEmpty(identity.cuda()));
    }

    /** To Prometheus an empty label is no label. */
    private static String orEmpty(@Nullable String value) {
        return value == null ? "" : value;
    }

    private static void add(Families families, Labels labels, GpuMetric metric, int value) {
        double number = metric.unit().toPrometheus(value);
        if (metric.unit().isCounter()) {
            families.counter(metric.prometheusName(), metric.description(), labels, number);
        } else {
            families.gauge(metric.prometheusName(), metric.description(), labels, number);
        }
    }

    private static void pcie(Families families, Labels labels, String which, PcieLink link) {
        Labels named = labels.add("link", which);
        families.gauge(
                "corelink_gpu_pcie_generation",
                "PCIe link generation: current, and the maximum of the slowest link on the path",
                named,
                link.generation() == 0 ? null : link.generation());
        families.gauge(
                "corelink_gpu_pcie_lanes",
                "PCIe link width in lanes: current and maximum",
                named,
                link.lanes() == 0 ? null : link.lanes());
    }
}
