package org.corelink.node.kubernetes;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Matches the IDs that device plugins give their devices with the GPUs of this node. A plain number matches nothing: it could be an index, a
 * device file or a replica.
 *
 * @param byFile the GPUs by their device files
 */
record DeviceIds(List<Gpu> gpus, Map<String, Gpu> byFile) {
    private static final Pattern PCI_ADDRESS = Pattern.compile("(?:[0-9a-f]{4}){1,2}:[0-9a-f]{2}:[0-9a-f]{2}\\.[0-7]");

    /** Google's plugin uses device files, and adds {@code /gi1} for a MIG instance or {@code /vgpu0} for a time slice. */
    private static final Pattern DEVICE_FILE = Pattern.compile("(nvidia[0-9]{1,4})(?:/.*)?");

    private static final Pattern GPU_ID = Pattern.compile("(?:GPU|MIG)-.*|" + DEVICE_FILE.pattern());
    private static final Pattern GPU_RESOURCE = Pattern.compile("gpu|/mig-");

    /** Administrators can rename resources, as in {@code nvidia.com/a100}. */
    private static final Pattern VENDOR = Pattern.compile("(?:nvidia|amd)\\.com/");

    /** The vendors' network adapters, switches and accelerators. */
    private static final Pattern OTHER_PRODUCT =
            Pattern.compile("rdma|sriov|hostdev|roce|mlnx|nvswitch|xilinx|npu|(?<![a-z])(?:ib|nic|[sv]f)(?![a-z])");

    /** The GPU that a device is, or is a part of. If pods share a GPU, a replica number follows its UUID. */
    Optional<Gpu> gpu(String id) {
        Matcher file = DEVICE_FILE.matcher(id);
        return file.matches()
                ? Optional.ofNullable(byFile.get("/dev/" + file.group(1)))
                : gpus.stream()
                        .filter(gpu -> matches(id.toLowerCase(Locale.ROOT), gpu))
                        .findFirst();
    }

    private static boolean matches(String id, Gpu gpu) {
        GpuIdentity identity = gpu.inventory().identity();
        String address = identity.busId();
        return contains(id, identity.uuid())
                || gpu.inventory().mig().instances().stream().anyMatch(instance -> contains(id, instance.uuid()))
                || (address != null
                        && PCI_ADDRESS.matcher(id).matches()
                        && address.toLowerCase(Locale.ROOT).endsWith(id));
    }

    private static boolean contains(String id, @Nullable String uuid) {
        return uuid != null && !uuid.isEmpty() && id.contains(uuid.toLowerCase(Locale.ROOT));
    }

    /** The GPUs that a device with no match could be; none if it is something else, such as a network adapter. */
    List<Gpu> candidates(String resource, String id) {
        if (!mayBeGpu(resource.toLowerCase(Locale.ROOT), id)) {
            return List.of();
        }
        List<Gpu> partitioned =
                gpus.stream().filter(gpu -> gpu.inventory().mig().isEnabled()).toList();
        return id.startsWith("MIG-") && !partitioned.isEmpty() ? partitioned : gpus;
    }

    private static boolean mayBeGpu(String resource, String id) {
        if (GPU_ID.matcher(id).matches()) {
            return true;
        }
        // CoreLink doesn't list Intel GPUs, and many processors have one.
        if (resource.startsWith("gpu.intel.com/")) {
            return false;
        }
        boolean isOtherProduct = OTHER_PRODUCT.matcher(resource).find();
        boolean isAddress = PCI_ADDRESS.matcher(id.toLowerCase(Locale.ROOT)).matches();
        return !isOtherProduct
                && (GPU_RESOURCE.matcher(resource).find()
                        || (VENDOR.matcher(resource).lookingAt() && !isAddress));
    }
}
