package org.corelink.cluster.health;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.corelink.node.Detail;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.machine.HostTrait;
import org.corelink.node.slurm.Closure;
import org.jspecify.annotations.Nullable;

/**
 * A problem of a node or a GPU, as pages, events, alerts and the API show it.
 *
 * @param kind its line in the table
 * @param gpu index of the GPU; null if it is of the whole node
 * @param since when it began, by the clock of this console; null if unknown
 * @param detail its facts
 * @param errors the XID and ECC errors that led to a GPU failure
 * @param step what to do, usually that of the table
 * @param node name of the node
 * @param vendor of the GPU, or of the GPUs of the node
 * @param host traits of the node, on which the command of its next step depends
 */
public record Problem(
        ProblemKind kind,
        @Nullable Integer gpu,
        @Nullable Instant since,
        Detail detail,
        List<Detail> errors,
        NextStep step,
        String node,
        GpuVendor vendor,
        Set<HostTrait> host) {
    public Problem {
        errors = List.copyOf(errors);
    }

    /** A problem to which {@link ProblemLog} adds the vendor and the host. */
    public Problem(ProblemKind kind, @Nullable Integer gpu, @Nullable Instant since, Detail detail, String node) {
        this(
                kind,
                gpu,
                since,
                detail,
                List.of(),
                stepFor(kind, detail),
                node,
                GpuVendor.of(GpuInventory.UNKNOWN_MODEL),
                Set.of(HostTrait.VERBS));
    }

    private static NextStep stepFor(ProblemKind kind, Detail detail) {
        return switch (detail) {
            case Detail.Xid(int xid) -> GpuErrors.step(xid);
            case Detail.Outage outage -> NextStep.after(outage, outage.comeback() != null);
            case Detail.SlurmState slurm when slurm.state().equals(Closure.SILENT) -> NextStep.RESTART_SLURMD;
            default -> kind.step();
        };
    }

    /** Its name in search, events, alerts, metrics and the API: {@code "gpu-lost"}. */
    public String key() {
        return kind.key();
    }

    /** Its text, which can be adapted to the reader and to several GPUs or nodes. */
    public ProblemText describe() {
        return new ProblemText(this, gpus(), node, null, null);
    }

    /** What happened, without a final period: {@code "GPU 3 lost"}. */
    public String text() {
        return describe().summary();
    }

    /** The shortest name, for narrow columns: {@code "GPU 3 lost"}, {@code "Job stalled"}. */
    public String title() {
        return describe().title();
    }

    /** Whether it happened at one moment, such as a reboot. It has a time, but no duration. */
    public boolean isPast() {
        return kind.isOccurrence() || kind == ProblemKind.LAST_MINUTE;
    }

    public Level level() {
        return kind.level();
    }

    private List<Integer> gpus() {
        return gpu == null ? List.of() : List.of(gpu);
    }

    public String nextStep() {
        return nextStep(gpus());
    }

    /** What to do if these GPUs of the node have the same problem with the same {@link #step}. */
    public String nextStep(List<Integer> all) {
        return describe().forGpus(all).nextStep();
    }

    /** The command for the next step, to paste into a shell of the node; empty if there is none. */
    public String command() {
        return command(gpus());
    }

    /** The same for these GPUs. */
    public String command(List<Integer> all) {
        String mount = switch (detail) {
            case Detail.DiskSpace disk -> disk.mount();
            case Detail.Inodes disk -> disk.mount();
            default -> "";
        };
        String name = detail instanceof Detail.SlurmState slurm ? slurm.node() : node;
        return hostStep().command(name, all, mount.startsWith("/") ? mount : "/");
    }

    /** Its next step as this host needs it. */
    public NextStep hostStep() {
        return HostSteps.of(step, vendor, host);
    }

    /** Whether nobody can use that GPU of the node because of it. */
    public boolean isOccupying(int index) {
        return kind.isOccupying() && (gpu == null || gpu == index);
    }

    /** Whether it is a problem of that GPU of the node. If two hosts have one name, the values can be those of either. */
    public boolean concerns(int index) {
        return gpu == null ? kind.isOccupying() || kind.state().equals("conflict") : gpu == index;
    }

    /** Whether it is an error of the driver that is over when the node was stopped, because its next step needs that. */
    public boolean endsWithRestart() {
        return GpuErrors.endsWithRestart(this);
    }

    /** Whether it is the same problem at another time. Its line in the table can differ, such as hot and throttled. */
    boolean continues(Problem before) {
        return key().equals(before.key()) && Objects.equals(gpu, before.gpu);
    }

    /** The same problem with another next step. */
    public Problem with(NextStep other) {
        return new Problem(kind, gpu, since, detail, errors, other, node, vendor, host);
    }

    /** The same GPU failure with the errors that led to it. */
    public Problem withErrors(List<Detail> others) {
        return others.equals(errors) ? this : new Problem(kind, gpu, since, detail, others, step, node, vendor, host);
    }

    Problem with(GpuVendor other, Set<HostTrait> traits) {
        return new Problem(kind, gpu, since, detail, errors, step, node, other, traits);
    }

    /** The same problem with another start. */
    public Problem since(@Nullable Instant start) {
        return new Problem(kind, gpu, start, detail, errors, step, node, vendor, host);
    }
}
