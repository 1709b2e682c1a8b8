package org.corelink.cluster.simulation;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.gpu.host.GpuVendor;

/**
 * One GPU of a simulated node: jobs come and go, and load, memory and heat follow them as on a real card.
 *
 * @param card its kind
 * @param inventory its fixed values
 * @param job the running program
 * @param load load now, 0 to 1
 * @param memory share of the memory in use, 0 to 1
 * @param celsius temperature
 * @param wattHours energy since the driver was loaded
 */
record SimulatedGpu(
        SimulatedCard card,
        GpuInventory inventory,
        SimulatedJob job,
        double load,
        double memory,
        double celsius,
        double wattHours) {
    private static final double ROOM_CELSIUS = 30;
    private static final double FULL_LOAD_RISE = 42;
    /** A job ends, and another or none begins, once in some two minutes. */
    private static final double JOB_CHANGE = 1 / 120.0;

    /** With less, a card saves power. */
    private static final double LEAST_LOAD = 0.02;

    /** Above this load a card meets its power limit. */
    private static final double CAPPED_LOAD = 0.9;

    private static final int HOT_CELSIUS = 83;
    private static final int SLOWDOWN_CELSIUS = 90;
    private static final int SHUTDOWN_CELSIUS = 95;
    private static final int CLOCK_STEP_MHZ = 15;
    private static final double HOURS_BEFORE = 200;
    private static final double SECONDS_PER_HOUR = 3_600;
    private static final Set<GpuMetric> NOT_OF_AMD = EnumSet.of(
            GpuMetric.ENERGY,
            GpuMetric.ENCODER,
            GpuMetric.DECODER,
            GpuMetric.PERFORMANCE_STATE,
            GpuMetric.PCIE_SENT,
            GpuMetric.PCIE_RECEIVED,
            GpuMetric.LIFETIME_CORRECTED_ERRORS,
            GpuMetric.LIFETIME_UNCORRECTED_ERRORS,
            GpuMetric.REMAPPED_ROWS_CORRECTED,
            GpuMetric.REMAPPED_ROWS_UNCORRECTED);

    private static final int MOST_PCIE_KILOBYTES = 1_800_000;

    /** A card with a random job that has run for a while. */
    static SimulatedGpu random(SimulatedCard card, GpuInventory inventory, SplittableRandom random) {
        SimulatedJob started = SimulatedJob.random(random);
        SimulatedJob job = started.after(started.pid());
        return new SimulatedGpu(
                card,
                inventory,
                job,
                job.load(),
                job.memory(),
                celsius(job.load(), 0),
                HOURS_BEFORE * card.powerLimitWatts * random.nextDouble());
    }

    /**
     * One second later.
     *
     * @param extraHeat degrees that bad cooling adds at full load
     */
    SimulatedGpu next(SplittableRandom random, double extraHeat) {
        SimulatedJob nextJob = random.nextDouble() < JOB_CHANGE ? SimulatedJob.random(random) : job.after(1);
        double noise = nextJob.load() == 0 ? 0 : random.nextDouble(-0.04, 0.04);
        // Load and memory end with their process.
        boolean isUnused = nextJob.pid() == 0;
        double nextLoad = isUnused ? 0 : clamp(load + 0.4 * (nextJob.load() - load) + noise);
        double nextMemory = isUnused ? nextJob.memory() : clamp(memory + 0.2 * (nextJob.memory() - memory));
        double goal = celsius(nextLoad, extraHeat);
        return new SimulatedGpu(
                card,
                inventory,
                nextJob,
                nextLoad,
                nextMemory,
                celsius + 0.08 * (goal - celsius),
                wattHours + watts(card, load) / SECONDS_PER_HOUR);
    }

    /** As a sample of a node with that uptime shows it. */
    Gpu toGpu(long uptimeSeconds) {
        PcieLinks pcie = inventory.pcie();
        PcieLink now =
                isBusy() ? pcie.bottleneck() : new PcieLink(1, pcie.bottleneck().lanes());
        Gpu gpu = new Gpu(inventory, reading(uptimeSeconds), GpuCondition.WORKING)
                .withPcie(new PcieLinks(now, pcie.card(), pcie.slot(), pcie.bottleneck()));
        return gpu.withFree(FreeGpu.isFree(gpu));
    }

    /** As a sample shows it after it has fallen off the bus. */
    Gpu toLostGpu() {
        return new Gpu(inventory, GpuReading.UNKNOWN, GpuCondition.ofFault(GpuCondition.LOST)).withFree(false);
    }

    private boolean isBusy() {
        return load > LEAST_LOAD;
    }

    private GpuReading reading(long uptimeSeconds) {
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        values.put(GpuMetric.UTILIZATION, round(100 * load));
        values.put(GpuMetric.MEMORY_USED, round(card.memoryMiB * memory));
        values.put(GpuMetric.MEMORY_TOTAL, card.memoryMiB);
        values.put(GpuMetric.TEMPERATURE, round(celsius));
        values.put(GpuMetric.POWER, round(watts(card, load)));
        values.put(GpuMetric.POWER_LIMIT, card.powerLimitWatts);
        if (card.ownFan) {
            values.put(GpuMetric.FAN, fanPercent(celsius));
        }
        values.put(GpuMetric.SM_CLOCK, smMhz(card, load));
        values.put(GpuMetric.MEMORY_CLOCK, isBusy() ? card.memoryMhz : 405);
        addDetails(values);
        if (card.vendor() == GpuVendor.AMD) {
            values.keySet().removeAll(NOT_OF_AMD);
        }
        return new GpuReading(values, throttle(), job.processes(round(card.memoryMiB * memory), uptimeSeconds));
    }

    /** The temperature at a constant load. */
    static double celsius(double load, double extraHeat) {
        return ROOM_CELSIUS + load * (FULL_LOAD_RISE + extraHeat);
    }

    static int fanPercent(double celsius) {
        return round(Math.clamp(2 * (celsius - 30), 0, 100));
    }

    static int smMhz(SimulatedCard card, double load) {
        return load > LEAST_LOAD ? stepped(card.smMhz * (1 - 0.1 * load)) : 210;
    }

    static double watts(SimulatedCard card, double load) {
        return card.idleWatts + load * (card.powerLimitWatts - card.idleWatts);
    }

    private void addDetails(Map<GpuMetric, Integer> values) {
        values.put(GpuMetric.MEMORY_UTILIZATION, round(60 * load));
        values.put(GpuMetric.ENERGY, round(wattHours));
        values.put(GpuMetric.ENCODER, 0);
        values.put(GpuMetric.DECODER, 0);
        values.put(GpuMetric.SLOWDOWN_TEMPERATURE, SLOWDOWN_CELSIUS);
        values.put(GpuMetric.SHUTDOWN_TEMPERATURE, SHUTDOWN_CELSIUS);
        values.put(GpuMetric.PERFORMANCE_STATE, isBusy() ? 0 : 8);
        values.put(GpuMetric.PCIE_SENT, round(MOST_PCIE_KILOBYTES * load / 4));
        values.put(GpuMetric.PCIE_RECEIVED, round(MOST_PCIE_KILOBYTES * load));
        if (!card.isConsumer()) {
            values.put(GpuMetric.CORRECTED_ERRORS, 0);
            values.put(GpuMetric.UNCORRECTED_ERRORS, 0);
            values.put(GpuMetric.LIFETIME_CORRECTED_ERRORS, 2);
            values.put(GpuMetric.LIFETIME_UNCORRECTED_ERRORS, 0);
            values.put(GpuMetric.REMAPPED_ROWS_CORRECTED, 0);
            values.put(GpuMetric.REMAPPED_ROWS_UNCORRECTED, 0);
        }
    }

    private Set<ThrottleReason> throttle() {
        if (!isBusy()) {
            return Set.of(ThrottleReason.IDLE);
        }
        if (celsius > HOT_CELSIUS) {
            return Set.of(ThrottleReason.SOFTWARE_THERMAL);
        }
        return load > CAPPED_LOAD ? Set.of(ThrottleReason.POWER_CAP) : Set.of();
    }

    private static double clamp(double share) {
        return Math.clamp(share, 0, 1);
    }

    /** Cards set their clocks in such steps. */
    private static int stepped(double mhz) {
        return CLOCK_STEP_MHZ * round(mhz / CLOCK_STEP_MHZ);
    }

    private static int round(double value) {
        return (int) Math.round(value);
    }
}
