package org.corelink.node;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.node.alert.AlertReading;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.system.SystemReading;
import org.corelink.node.usage.FailedProcess;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.usage.ServedModel;
import org.corelink.node.usage.UserUsage;
import org.jspecify.annotations.Nullable;

/**
 * The published state of a node.
 *
 * @param version CoreLink's version there; empty for 0.01.x, which does not send it
 * @param simulated whether the node exists only in a simulation
 * @param gpus sorted by index
 * @param gpuProblem why there is no GPU, or what is wrong with those listed, in words for a person; null when all is
 *     well
 * @param linkMbit negotiated speed of its network link, Mbit/s; 0 = unknown
 * @param linkMaxMbit best speed that link can do, Mbit/s; 0 = unknown
 * @param clockDriftSeconds local clock minus NTP time; null = unknown
 * @param corelinkKbps CoreLink's own traffic on that node, kbit/s
 * @param uptimeSeconds time since the node booted; null = unknown
 * @param host what else it publishes about its host
 * @param jobTitles its running jobs. They are never sent: each node adds them from the jobs' records
 */
public record NodeState(
        String version,
        boolean simulated,
        List<Gpu> gpus,
        @Nullable String gpuProblem,
        int linkMbit,
        int linkMaxMbit,
        @Nullable Double clockDriftSeconds,
        double corelinkKbps,
        @Nullable Long uptimeSeconds,
        HostReading host,
        List<JobTitle> jobTitles) {
    /** The problem of a node that has only just begun to look. */
    public static final String GPUS_NOT_READ = "the GPUs have not been read yet";

    private static final int POWER_JUMP_WATTS = 200;

    public NodeState {
        gpus = List.copyOf(gpus);
        jobTitles = List.copyOf(jobTitles);
    }

    /** A state as its node publishes it. */
    public NodeState(
            String version,
            boolean simulated,
            List<Gpu> gpus,
            @Nullable String gpuProblem,
            int linkMbit,
            int linkMaxMbit,
            @Nullable Double clockDriftSeconds,
            double corelinkKbps,
            @Nullable Long uptimeSeconds,
            HostReading host) {
        this(
                version,
                simulated,
                gpus,
                gpuProblem,
                linkMbit,
                linkMaxMbit,
                clockDriftSeconds,
                corelinkKbps,
                uptimeSeconds,
                host,
                List.of());
    }

    /** A state without the fields that only this node has. */
    public NodeState(
            String version,
            boolean simulated,
            List<Gpu> gpus,
            @Nullable String gpuProblem,
            int linkMbit,
            int linkMaxMbit,
            @Nullable Double clockDriftSeconds,
            double corelinkKbps,
            @Nullable Long uptimeSeconds) {
        this(
                version,
                simulated,
                gpus,
                gpuProblem,
                linkMbit,
                linkMaxMbit,
                clockDriftSeconds,
                corelinkKbps,
                uptimeSeconds,
                HostReading.UNKNOWN);
    }

    public NodeState with(List<Gpu> otherGpus, @Nullable String problem) {
        return new NodeState(
                version,
                simulated,
                otherGpus,
                problem,
                linkMbit,
                linkMaxMbit,
                clockDriftSeconds,
                corelinkKbps,
                uptimeSeconds,
                host,
                jobTitles);
    }

    /** The same state during maintenance, in which no GPU is free. */
    public NodeState drained() {
        List<Gpu> marked = gpus.stream()
                .map(gpu -> gpu.with(host.reservations().availability(gpu).with(Reason.MAINTENANCE)))
                .toList();
        return with(marked, gpuProblem);
    }

    /** Returns this state. To save memory, it shares the inventories of GPUs with a former state if they are equal. */
    public NodeState after(NodeState former) {
        return gpus.size() == former.gpus.size()
                ? with(
                        IntStream.range(0, gpus.size())
                                .mapToObj(i -> gpus.get(i).after(former.gpus.get(i)))
                                .toList(),
                        gpuProblem)
                : this;
    }

    public NodeState withUsage(@Nullable List<UserUsage> usage) {
        return withHost(host.withUsage(usage));
    }

    public NodeState with(ReservationReading reservations) {
        return withHost(host.with(reservations));
    }

    public NodeState with(AlertReading alerts) {
        return withHost(host.with(alerts));
    }

    public NodeState with(HoursReading hours) {
        return withHost(host.with(hours));
    }

    public NodeState with(SystemReading system) {
        return withHost(host.with(system));
    }

    public NodeState withFailures(List<FailedProcess> failures) {
        return withHost(host.withFailures(failures));
    }

    public NodeState withHost(HostReading other) {
        return new NodeState(
                version,
                simulated,
                gpus,
                gpuProblem,
                linkMbit,
                linkMaxMbit,
                clockDriftSeconds,
                corelinkKbps,
                uptimeSeconds,
                other,
                jobTitles);
    }

    public NodeState withJobTitles(List<JobTitle> titles) {
        return new NodeState(
                version,
                simulated,
                gpus,
                gpuProblem,
                linkMbit,
                linkMaxMbit,
                clockDriftSeconds,
                corelinkKbps,
                uptimeSeconds,
                host,
                titles);
    }

    /** The same without anything about its users. */
    public NodeState withoutUsers() {
        return with(gpus.stream().map(Gpu::withoutProcesses).toList(), gpuProblem)
                .withUsage(null)
                .with(HoursReading.NONE)
                .with(ReservationReading.NONE)
                .with(host.system().without(NodeMetric.USERS))
                .withFailures(List.of());
    }

    /** The state of a node before the first reading. */
    public static NodeState starting(String version) {
        return new NodeState(version, false, List.of(), GPUS_NOT_READ, 0, 0, null, 0, null);
    }

    /** Whether the GPUs were read since CoreLink has started there. */
    public boolean hasReadGpus() {
        return !GPUS_NOT_READ.equals(gpuProblem);
    }

    /** Whether something is wrong with its GPUs: not if it has none, or has just started. */
    public boolean hasGpuTrouble() {
        return gpuProblem != null
                && !(gpus.isEmpty() && (gpuProblem.equals(GpuSample.NO_DEVICE) || gpuProblem.equals(GPUS_NOT_READ)));
    }

    /** The value of a metric; null if unknown. */
    public @Nullable Double value(NodeMetric metric) {
        return switch (metric) {
            case UPTIME -> uptimeSeconds == null ? null : (Double) uptimeSeconds.doubleValue();
            case DRIFT -> clockDriftSeconds;
            case LINK -> linkMbit == 0 ? null : (Double) (double) linkMbit;
            case LINK_MAX -> linkMaxMbit == 0 ? null : (Double) (double) linkMaxMbit;
            case TRAFFIC -> corelinkKbps;
            default -> host.system().value(metric);
        };
    }

    /** The name under which pages show a process of this node: what it works on, or else its program; null if unknown. */
    public @Nullable String title(GpuProcess process) {
        return ServedModel.title(this, process.pid()).orElse(process.owner().program());
    }

    /** The same, but with the name of its job in the place of the program. Scripts get {@link #title}. */
    public @Nullable String jobName(GpuProcess process) {
        return ServedModel.title(this, process.pid())
                .or(() -> jobOf(process).map(JobTitle::name))
                .orElse(process.owner().program());
    }

    /** A name of this process, followed by the ID of its job if it has one. */
    public String withJobId(String name, GpuProcess process) {
        return JobTitle.withId(name, jobOf(process).map(JobTitle::id).orElse(""));
    }

    private Optional<JobTitle> jobOf(GpuProcess process) {
        return jobTitles.stream()
                .filter(title -> title.pids().contains(process.pid()))
                .findFirst();
    }

    /** The jobs that use a GPU or were given it. */
    public Stream<JobTitle> jobsOn(int gpu) {
        return jobTitles.stream().filter(title -> title.gpus().contains(gpu));
    }

    /** A sentence on why it has no GPU, and one on what to do. */
    public String explainMissingGpus() {
        if (GpuSample.DRIVER_REPLACED.equals(gpuProblem)) {
            return "The GPU driver was updated. To reboot once the running jobs finish: corelink may-restart --wait"
                    + " 12h && sudo systemctl reboot";
        }
        String reason = gpuProblem == null || gpuProblem.equals(GpuSample.NO_DEVICE)
                ? "no NVIDIA or AMD GPU on the PCI bus"
                : gpuProblem;
        String advice = hasGpuTrouble()
                ? "Check that the GPU driver is installed and loaded."
                : "To try CoreLink with pretend GPUs, run: corelink demo";
        return "Reason: " + reason.replaceFirst("[.]$", "") + ". " + advice;
    }

    /** For how long a process of this node has been running; null if that is unknown. */
    public @Nullable Long runningSeconds(GpuProcess process) {
        Long start = process.owner().startMinutes();
        return start == null || uptimeSeconds == null
                ? null
                : (Long) Math.max(0, uptimeSeconds - TimeUnit.MINUTES.toSeconds(start));
    }

    /** Whether both states list the same GPUs with the same problem, so that waiting readers need no update. */
    public boolean hasSameGpusAs(NodeState other) {
        return Objects.equals(gpuProblem, other.gpuProblem)
                && gpus.stream()
                        .map(Gpu::index)
                        .toList()
                        .equals(other.gpus.stream().map(Gpu::index).toList());
    }

    /** Whether both states have the same labels, reservations, messages about alerts and failed programs, which are urgent. */
    public boolean hasSameSettingsAs(NodeState other) {
        return host.system().labels().equals(other.host.system().labels())
                && host.reservations().equals(other.host.reservations())
                && host.alerts().equals(other.host.alerts())
                && host.failures().equals(other.host.failures());
    }

    /** Whether the power of its GPUs differs much from an earlier state. The node can fail soon after such a jump. */
    public boolean hasPowerJumpSince(NodeState other) {
        return Math.abs(watts() - other.watts()) >= Math.max(POWER_JUMP_WATTS, other.watts() / 2);
    }

    private int watts() {
        return gpus.stream()
                .map(gpu -> gpu.reading().powerWatts())
                .filter(Objects::nonNull)
                .mapToInt(Integer::intValue)
                .sum();
    }

    /** Whether all is the same but what changes all the time: uptime, drift, own cost, traffic, and data over PCIe. */
    boolean hasSameSteadyPartAs(NodeState other) {
        return version.equals(other.version)
                && simulated == other.simulated
                && inTable(gpus).equals(inTable(other.gpus))
                && Objects.equals(gpuProblem, other.gpuProblem)
                && linkMbit == other.linkMbit
                && linkMaxMbit == other.linkMaxMbit
                && host.links().equals(other.host.links())
                && hasSameSettingsAs(other);
    }

    private static List<Gpu> inTable(List<Gpu> gpus) {
        return gpus.stream().map(Gpu::inTable).toList();
    }
}
