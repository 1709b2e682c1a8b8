package org.corelink.job.slurm;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.corelink.cluster.ClusterView;
import org.corelink.job.QueueEngine;
import org.corelink.node.slurm.SlurmCluster;
import org.corelink.node.slurm.SlurmRow;
import org.corelink.shared.CoalescedTask;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;

/** Slurm's list of jobs. The controller is only asked while a command or a page needs it, and simultaneous callers share a response. Thread-safe. */
@Impure
public final class SlurmListing implements AutoCloseable {
    private static final Duration PAGE_INTERVAL = Duration.ofSeconds(10);

    private final QueueEngine engine;
    private final Connector slurm;
    private final TaskThread thread = new TaskThread("slurm-listing");
    private final CoalescedTask refresh = new CoalescedTask(task -> thread.run("Listing Slurm's jobs", task), () -> {
        var _ = since(Instant.now().minus(PAGE_INTERVAL));
    });
    private volatile Snapshot last = Snapshot.NONE;

    /** Finds Slurm's commands. One thread at a time. */
    @FunctionalInterface
    public interface Connector {
        SlurmCluster connect() throws IOException;
    }

    /**
     * @param isPrivate whether users may only see their own jobs
     * @param failure why there are no rows, as sentences; empty if Slurm has responded
     */
    record Snapshot(List<SlurmRow> rows, boolean isPrivate, String failure, Instant time) {
        static final Snapshot NONE = new Snapshot(List.of(), true, "", Instant.MIN);
    }

    public SlurmListing(QueueEngine engine, Connector slurm) {
        this.engine = engine;
        this.slurm = slurm;
    }

    public boolean isEngine() {
        return engine == QueueEngine.SLURM;
    }

    /** Whether this node has anything to do with Slurm. */
    boolean isPresent(ClusterView view) {
        return isEngine() || view.self().flatMap(SlurmNode::of).isPresent();
    }

    /** A list that is at least this new. Blocks. */
    synchronized Snapshot since(Instant time) {
        Instant start = Instant.now();
        if (last.time.isBefore(time) || last.time.isAfter(start)) {
            try {
                SlurmCluster cluster = slurm.connect();
                List<SlurmRow> rows = cluster.jobs();
                last = new Snapshot(rows, rows.isEmpty() || cluster.hidesJobs(), "", start);
            } catch (IOException e) {
                // Those who have waited for this attempt don't repeat it.
                last = new Snapshot(List.of(), true, explain(e), Instant.now());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return new Snapshot(List.of(), true, "CoreLink is shutting down.", start);
            }
        }
        return last;
    }

    /** The last list, for pages that are open. If that is old, a later call gets a new one. Doesn't block. */
    Snapshot latest() {
        if (Duration.between(last.time, Instant.now()).abs().compareTo(PAGE_INTERVAL) > 0) {
            refresh.request();
        }
        return last;
    }

    /** Blocks. */
    public synchronized SlurmCluster cluster() throws IOException {
        return slurm.connect();
    }

    public static String explain(IOException e) {
        return "Can't query Slurm (" + e.getMessage() + "). Check its controller with: scontrol ping";
    }

    @Override
    public void close() {
        thread.close();
    }
}
