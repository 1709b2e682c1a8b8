package org.corelink.node.gpu;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * What a GPU is, and how it is set up: all that does not change with its load, but for the PCIe link, which a card
 * lowers when it is idle. What the driver does not give is null.
 *
 * @param index the driver's number, from 0
 * @param model name without the vendor, 1 to {@value #MAX_MODEL_LENGTH} printable characters
 * @param identity which one it is, and what software runs it
 * @param memoryMiB memory of the card, MiB
 * @param powerLimits what its power limit may be set to
 * @param pcie its way to the processor
 * @param mig its partition
 * @param computeMode who may compute on it
 * @param nvLinks its links to other GPUs by number; empty where it has none, null where unknown
 * @param topology its paths to the other GPUs of its node
 */
public record GpuInventory(
        int index,
        String model,
        GpuIdentity identity,
        @Nullable Integer memoryMiB,
        PowerLimits powerLimits,
        PcieLinks pcie,
        MigPartition mig,
        @Nullable ComputeMode computeMode,
        @Nullable List<NvLink> nvLinks,
        GpuTopology topology) {
    /** Longest model name that is kept, in characters. */
    public static final int MAX_MODEL_LENGTH = 64;

    /** Stands for a name that the driver does not give. */
    public static final String UNKNOWN_MODEL = "unknown model";

    private static final String VENDOR = "NVIDIA ";
    private static final Set<String> NO_NAME =
            Set.of("", "n/a", "unknown error", "not supported", "err!", "gpu is lost", "gpu requires reset");

    public GpuInventory {
        nvLinks = nvLinks == null ? null : List.copyOf(nvLinks);
    }

    /** A GPU whose topology is unknown. */
    public GpuInventory(
            int index,
            String model,
            GpuIdentity identity,
            @Nullable Integer memoryMiB,
            PowerLimits powerLimits,
            PcieLinks pcie,
            MigPartition mig,
            @Nullable ComputeMode computeMode,
            @Nullable List<NvLink> nvLinks) {
        this(index, model, identity, memoryMiB, powerLimits, pcie, mig, computeMode, nvLinks, GpuTopology.UNKNOWN);
    }

    GpuInventory with(GpuTopology paths) {
        return new GpuInventory(index, model, identity, memoryMiB, powerLimits, pcie, mig, computeMode, nvLinks, paths);
    }

    /** An inventory that holds no more than this. */
    public static GpuInventory of(int index, String model, PcieLink bottleneck) {
        PcieLinks pcie = new PcieLinks(PcieLink.UNKNOWN, PcieLink.UNKNOWN, PcieLink.UNKNOWN, bottleneck);
        return new GpuInventory(
                index, model, GpuIdentity.UNKNOWN, null, PowerLimits.UNKNOWN, pcie, MigPartition.UNKNOWN, null, null);
    }

    public int activeNvLinks() {
        return nvLinks == null
                ? 0
                : (int) nvLinks.stream().filter(NvLink::active).count();
    }

    /** Whether only one process can compute on it. */
    public boolean isExclusive() {
        return computeMode == ComputeMode.EXCLUSIVE_PROCESS || computeMode == ComputeMode.EXCLUSIVE_THREAD;
    }

    /** Whether {@code run --share} puts several jobs on it. */
    public boolean canBeShared() {
        return !mig.isEnabled() && !isExclusive();
    }

    public GpuInventory withIndex(int newIndex) {
        return new GpuInventory(
                newIndex, model, identity, memoryMiB, powerLimits, pcie, mig, computeMode, nvLinks, topology);
    }

    /** The same GPU without values that change constantly: the current link, and the memory use of its partitions. */
    GpuInventory atRest() {
        PcieLinks best = new PcieLinks(PcieLink.UNKNOWN, pcie.card(), pcie.slot(), pcie.bottleneck());
        return new GpuInventory(
                index, model, identity, memoryMiB, powerLimits, best, mig.atRest(), computeMode, nvLinks, topology);
    }

    /** A part of it as a GPU of its own. */
    GpuInventory part(MigPartition.Instance part) {
        GpuIdentity name = new GpuIdentity(
                identity.busId(), part.uuid(), identity.serial(), identity.vbios(), identity.driver(), identity.cuda());
        return new GpuInventory(
                index,
                model,
                name,
                part.memoryTotalMiB(),
                powerLimits,
                pcie,
                MigPartition.UNKNOWN,
                computeMode,
                nvLinks);
    }

    GpuInventory with(String newModel, PcieLinks newPcie) {
        return new GpuInventory(
                index, newModel, identity, memoryMiB, powerLimits, newPcie, mig, computeMode, nvLinks, topology);
    }

    /** The same card with these limits, on these links. */
    public GpuInventory with(PowerLimits limits, PcieLinks links) {
        return new GpuInventory(index, model, identity, memoryMiB, limits, links, mig, computeMode, nvLinks, topology);
    }

    /** The model as CoreLink shows it: without the vendor, printable, bounded. */
    public static String modelOf(String name) {
        String clean = PrintableText.clean(name, VENDOR.length() + MAX_MODEL_LENGTH);
        if (clean.startsWith("[") || NO_NAME.contains(clean.toLowerCase(Locale.ROOT))) {
            return UNKNOWN_MODEL;
        }
        String bare = clean.startsWith(VENDOR) ? clean.substring(VENDOR.length()) : clean;
        return PrintableText.cut(bare, MAX_MODEL_LENGTH).strip();
    }

    /** Who may compute on a GPU; in the order of the driver's numbers. */
    public enum ComputeMode {
        /** Any number of processes. */
        DEFAULT,
        /** One thread only; of the past. */
        EXCLUSIVE_THREAD,
        /** Nobody. */
        PROHIBITED,
        /** One process only. */
        EXCLUSIVE_PROCESS
    }

    /**
     * One direct link between GPUs.
     *
     * @param number the driver's number of the link, from 0
     * @param active whether it is up
     */
    public record NvLink(int number, boolean active) {}

    /**
     * What the power limit of a GPU may be, W; null is unknown.
     *
     * @param standard where it stands unless somebody changes it
     * @param lowest it cannot be set below
     * @param highest it cannot be set above
     */
    public record PowerLimits(
            @Nullable Integer standard,
            @Nullable Integer lowest,
            @Nullable Integer highest) {
        public static final PowerLimits UNKNOWN = new PowerLimits(null, null, null);
    }

    /**
     * Which GPU it is, and what software runs it. Texts are printable and have at most {@value #MAX_LENGTH} characters;
     * null is unknown.
     *
     * @param busId PCI address with eight digits of domain: {@code "00000000:41:00.0"}
     * @param uuid identifier by which programs choose it: {@code "GPU-8f9a..."}
     * @param serial number on the board; cards for consumers have none
     * @param vbios version of the card's firmware
     * @param driver version of the driver
     * @param cuda newest CUDA version that the driver supports, e.g. {@code "12.4"}
     */
    public record GpuIdentity(
            @Nullable String busId,
            @Nullable String uuid,
            @Nullable String serial,
            @Nullable String vbios,
            @Nullable String driver,
            @Nullable String cuda) {
        /** Longest text that is kept, in characters. */
        public static final int MAX_LENGTH = 64;

        public static final GpuIdentity UNKNOWN = new GpuIdentity(null, null, null, null, null, null);
    }

    /**
     * How a GPU is divided into several (MIG).
     *
     * @param enabled null where unknown, or where the card cannot be divided
     * @param instances its parts, by index
     */
    public record MigPartition(@Nullable Boolean enabled, List<Instance> instances) {
        /** Nothing is known, or the card cannot be divided. */
        public static final MigPartition UNKNOWN = new MigPartition(null, List.of());

        public MigPartition {
            instances = List.copyOf(instances);
        }

        /** Whether it is known to be divided, or ready to be. */
        public boolean isEnabled() {
            return Boolean.TRUE.equals(enabled);
        }

        /** The same partitions with unknown memory use. */
        MigPartition atRest() {
            return new MigPartition(
                    enabled, instances.stream().map(Instance::withoutMemoryUsed).toList());
        }

        /**
         * One part.
         *
         * @param index from 0
         * @param gpuInstance the driver's number of the GPU instance
         * @param computeInstance the driver's number of the compute instance within it
         * @param multiprocessors that it has, or null
         * @param memoryUsedMiB memory in use, MiB, or null
         * @param memoryTotalMiB memory that it has, MiB, or null
         * @param uuid identifier by which programs choose it: {@code "MIG-8f9a..."}; only its node knows it, others have null
         * @param processes number of programs that compute on it, or null; only its node knows it
         */
        public record Instance(
                int index,
                int gpuInstance,
                int computeInstance,
                @Nullable Integer multiprocessors,
                @Nullable Integer memoryUsedMiB,
                @Nullable Integer memoryTotalMiB,
                @Nullable String uuid,
                @Nullable Integer processes) {
            /** A part of a GPU, as the payload describes it. */
            public Instance(
                    int index,
                    int gpuInstance,
                    int computeInstance,
                    @Nullable Integer multiprocessors,
                    @Nullable Integer memoryUsedMiB,
                    @Nullable Integer memoryTotalMiB) {
                this(index, gpuInstance, computeInstance, multiprocessors, memoryUsedMiB, memoryTotalMiB, null, null);
            }

            private Instance withoutMemoryUsed() {
                return new Instance(
                        index, gpuInstance, computeInstance, multiprocessors, null, memoryTotalMiB, uuid, null);
            }
        }
    }
}
