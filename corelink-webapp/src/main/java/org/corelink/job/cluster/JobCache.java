package org.corelink.job.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobRecordJson;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.corelink.shared.files.StateFile;

/**
 * Keeps stalls, other nodes' running jobs, and the jobs of earlier releases in the file {@code job-cache}, so that a restart neither resolves a
 * stall nor forgets a result. Each line is a JSON object. It also imports the file {@code jobs}, which stays as it is for a downgrade.
 * Thread-safe.
 */
@Impure
public final class JobCache implements AutoCloseable {
    private static final int MAX_BYTES = 32 << 20;

    /** A change of the stalled jobs is saved immediately, and so is everything at shutdown. */
    private static final long INTERVAL = Duration.ofMinutes(5).toNanos();

    private final StateFile file;
    private final JobTracker tracker;

    /** The hash of the {@code jobs} file that was imported; 0 for none. */
    private long imported;

    private List<String> stalled;
    private int savedHash;
    private long savedNanos = System.nanoTime();

    /**
     * Restores the tracker's jobs.
     *
     * @param adopter gets this node's own jobs from an earlier release
     */
    public JobCache(Path data, JobTracker tracker, NodeId self, Consumer<JobPart> adopter, Instant now) {
        this.tracker = tracker;
        file = new StateFile(data.resolve("job-cache"), MAX_BYTES, "stalled jobs are forgotten after a restart");
        String text = file.read();
        savedHash = text.hashCode();
        forEachLine(file, text, this::restore);
        StateFile former = new StateFile(
                data.resolve("jobs"), MAX_BYTES, "the jobs of the last hour before the upgrade are missing");
        String formerText = former.read();
        if (formerText.hashCode() != imported) {
            imported = formerText.hashCode();
            forEachLine(former, formerText, json -> {
                FormerJob job = FormerJob.read(json);
                job.parts().stream().filter(part -> part.node().equals(self)).forEach(adopter);
                job.parts().forEach(tracker.replicas()::restore);
                tracker.restoreWatch(job.parts().getFirst().id(), job.watch());
            });
        }
        tracker.publish(now);
        stalled = stalled();
    }

    private static void forEachLine(StateFile file, String text, Consumer<JsonObject> reader) {
        int damaged = 0;
        for (String line : text.lines().toList()) {
            try {
                reader.accept(JsonObject.read(line));
            } catch (RuntimeException e) {
                damaged++;
            }
        }
        file.reportDamage(damaged);
    }

    private void restore(JsonObject json) {
        imported = json.number("imported").orElse(imported);
        json.text("watch").ifPresent(id -> tracker.restoreWatch(id, WatchJson.read(json)));
        json.text("node")
                .ifPresent(node -> tracker.replicas()
                        .restore(new JobPart(
                                new NodeId(node),
                                json.requiredText("host"),
                                JobRecordJson.read(json),
                                JobRecordJson.requiredTime(json, "lastOnline"))));
    }

    private List<String> stalled() {
        return tracker.runs().stream()
                .filter(JobStatus::isStalled)
                .map(status -> status.job().id())
                .toList();
    }

    public synchronized void saveIfDue(long nanos) {
        List<String> current = stalled();
        if (!current.equals(stalled) || nanos - savedNanos >= INTERVAL) {
            stalled = current;
            savedNanos = nanos;
            save();
        }
    }

    private void save() {
        StringBuilder text = new StringBuilder();
        Consumer<Consumer<JsonFields>> line =
                fields -> text.append(JsonFields.toText(fields).strip()).append('\n');
        if (imported != 0) {
            line.accept(json -> json.number("imported", imported));
        }
        tracker.saveWatches()
                .forEach((id, watch) -> line.accept(json -> WatchJson.write(json.text("watch", id), watch)));
        tracker.replicas()
                .save()
                .forEach(part -> line.accept(json -> JobRecordJson.writeShared(
                        json.text("node", part.node().value())
                                .requiredText("host", part.host())
                                .number("lastOnline", JobRecordJson.millis(part.lastOnline())),
                        part.record())));
        String all = text.toString();
        if (all.hashCode() != savedHash && file.write(all)) {
            savedHash = all.hashCode();
        }
    }

    @Override
    public synchronized void close() {
        save();
    }
}
