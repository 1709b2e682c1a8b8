package org.corelink.job.list;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Quantity;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.Job.JobGpu;
import org.corelink.node.gpu.Unit;
import org.corelink.node.usage.GpuWait;
import org.corelink.node.usage.GpuWait.Neighbor;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.jspecify.annotations.Nullable;

/** The answer to "Why is my GPU waiting?" for a job's GPUs on one node, as text and as JSON. */
record JobDiagnosis(Job job, NodeId node, GpuWait facts) {
    /** Below this, another worker would have no core to run on. */
    private static final double MIN_IDLE_CORES = 0.5;

    JobDiagnosis withoutCause() {
        return new JobDiagnosis(job, node, GpuWait.unexplained(facts.utilizationPercent()));
    }

    String text() {
        List<JobGpu> gpus = gpus();
        String indexes = gpus.stream().map(gpu -> "" + gpu.key().gpu()).collect(Collectors.joining(", "));
        String place = job.hosts().size() > 1 ? " on " + gpus.getFirst().host() : "";
        return job.user() + "'s " + job.name() + " uses " + (gpus.size() == 1 ? "GPU " : "GPUs ") + indexes + place
                + " at " + facts.utilizationPercent() + "%. " + explanation();
    }

    private List<JobGpu> gpus() {
        return job.gpus().stream().filter(gpu -> gpu.key().node().equals(node)).toList();
    }

    private String explanation() {
        String time = text(facts.timePercent()) + "%";
        String waits = "It waits for a CPU " + time + " of the time";
        return switch (facts.cause()) {
            case NONE -> "No cause found on this node.";
            case DATA_LOADERS -> workers("data loader", time);
            case WORKERS -> workers("worker", time);
            case MAIN_THREAD ->
                "Its main thread is at " + time + " CPU. Unless it is polling, moving work out of the main loop may"
                        + " help.";
            case CPU_AFFINITY ->
                "It is restricted to " + share() + " and keeps " + (isOne(facts.cores()) ? "it" : "them")
                        + " busy. Allowing more cores may help.";
            case CPU_QUOTA ->
                waits + " and is throttled at its CPU limit of " + cores(facts.cores()) + ". A higher limit may help.";
            case CPU_CONTENTION -> waits + ". " + neighbor() + " using " + share() + ".";
            case CPU_SATURATED -> waits + " and is using " + share() + " itself. Less CPU work per batch may help.";
            case STORAGE ->
                "It waits for storage " + time + " of the time, at " + rate() + ". Faster storage may help.";
            case MEMORY_LIMIT ->
                "It is at its memory limit of " + memory() + " and keeps rereading evicted pages. A higher limit may"
                        + " help.";
            case NODE_MEMORY ->
                "The node's " + memory() + " of RAM are nearly full, and the job keeps rereading evicted pages."
                        + " Freeing RAM may help.";
        };
    }

    private String workers(String kind, String time) {
        String busy = "Its " + text(facts.workers()) + " " + kind
                + (Objects.equals(facts.workers(), 1) ? " process is" : " processes are") + " at " + time + " CPU";
        Double idle = facts.cores();
        if (idle == null || idle < MIN_IDLE_CORES) {
            return busy + ", and no core is idle. Less CPU work per batch may help.";
        }
        double whole = (double) Math.round(idle);
        return busy + ", and " + cores(whole) + (isOne(whole) ? " is" : " are") + " idle. More workers may help.";
    }

    private String neighbor() {
        Neighbor neighbor = facts.neighbor();
        if (neighbor == null) {
            return "Other processes are";
        }
        return (neighbor.user().isEmpty() ? "" : neighbor.user() + "'s ") + neighbor.program() + " is";
    }

    /** {@code "58 of 64 cores"}. */
    private String share() {
        return number(facts.cores()) + " of " + text(facts.totalCores())
                + (Objects.equals(facts.totalCores(), 1) ? " core" : " cores");
    }

    private static String cores(@Nullable Double count) {
        return number(count) + (isOne(count) ? " core" : " cores");
    }

    private static boolean isOne(@Nullable Double count) {
        return number(count).equals("1");
    }

    /** {@code "58"}, {@code "1.5"}, {@code "2"}. */
    private static String number(@Nullable Double count) {
        if (count == null) {
            return Cell.UNKNOWN.text();
        }
        if (count > 0 && count < 0.05) {
            return "under 0.1";
        }
        return count >= 10 || Math.round(count * 10) % 10 == 0
                ? Long.toString(Math.round(count))
                : Quantity.tenths(count);
    }

    private String rate() {
        Long rate = facts.ioKbPerSecond();
        return rate == null ? Cell.UNKNOWN.text() : Quantity.rate(rate.doubleValue());
    }

    private String memory() {
        Long mib = facts.memoryMiB();
        return mib == null ? Cell.UNKNOWN.text() : JobUsage.memory(mib);
    }

    private static String text(@Nullable Integer number) {
        return Objects.toString(number, Cell.UNKNOWN.text());
    }

    void write(JsonFields json) {
        json.text("cause", EnumWords.of(facts.cause()))
                .text("text", text())
                .text("node", node.value())
                .text("host", gpus().getFirst().host())
                .number("utilizationPercent", facts.utilizationPercent())
                .number("timePercent", facts.timePercent())
                .number("workers", facts.workers())
                .number("cores", facts.cores())
                .number("totalCores", facts.totalCores())
                .number("memoryBytes", inBaseUnits(facts.memoryMiB(), Unit.MEMORY))
                .number("ioBytesPerSecond", inBaseUnits(facts.ioKbPerSecond(), Unit.THROUGHPUT));
        Neighbor neighbor = facts.neighbor();
        if (neighbor != null) {
            json.object(
                    "neighbor", fields -> fields.text("user", neighbor.user()).text("program", neighbor.program()));
        }
    }

    private static @Nullable Long inBaseUnits(@Nullable Long value, Unit unit) {
        return value == null ? null : (Long) unit.toJson(value);
    }
}
