package org.corelink.cluster.history;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.corelink.cluster.ClusterState;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.StoredNode;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.WriteLog;

/**
 * Keeps events and nodes in the folder {@code history} for the next start of the console. A thread of its own writes, so that a
 * slow or full disk delays nothing else.
 */
@Impure
public final class HistoryStore implements AutoCloseable {
    /** After a failure, the next attempt comes after this time. */
    private static final Duration RETRY = Duration.ofMinutes(1);

    /** Nodes are written at most as often as this: the file of a large cluster has a megabyte. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /** The last values of live nodes are written as often as this. */
    private static final Duration REFRESH = Duration.ofHours(1);

    private static final System.Logger LOG = System.getLogger(HistoryStore.class.getName());

    private final Path folder;
    private final EventFiles events;
    private final NodeFile nodes;
    private final WriteLog writes;
    private final EventRecorder recorder;
    private final ClusterState cluster;
    private final TaskThread thread = new TaskThread("history");

    private final AtomicBoolean writing = new AtomicBoolean();

    // The thread that writes changes these fields.
    private volatile long savedEvent;
    private volatile int savedChanges;
    private volatile long savedNanos = System.nanoTime() - PAUSE.toNanos();
    private volatile long triedNanos;

    /**
     * The store of a console that has read {@link #eventsIn} and {@link #nodesIn}.
     *
     * @param data the console's data folder
     */
    public HistoryStore(Path data, EventRecorder recorder, ClusterState cluster) {
        folder = folder(data);
        events = events(data);
        nodes = nodes(data);
        writes = new WriteLog(folder, "events and nodes are kept in memory until it works again");
        this.recorder = recorder;
        this.cluster = cluster;
        savedEvent = recorder.log().last();
        savedChanges = cluster.membershipChanges();
    }

    /** The newest events of the runs before, by number. */
    public static List<ClusterEvent> eventsIn(Path data) {
        return events(data).newest();
    }

    /** The nodes that the last run knew. */
    public static List<StoredNode> nodesIn(Path data) {
        return nodes(data).load(now());
    }

    private static Path folder(Path data) {
        return data.resolve("history");
    }

    private static EventFiles events(Path data) {
        return new EventFiles(folder(data).resolve("events"), EventFiles.MAX_BYTES);
    }

    private static NodeFile nodes(Path data) {
        return new NodeFile(folder(data).resolve("nodes.jsonl"));
    }

    private static Moment now() {
        return new Moment(Instant.now(), System.nanoTime());
    }

    /** Writes in the background if there is anything new. Called about once a second; returns at once. */
    public void look(long nowNanos) {
        boolean paused = writes.isFailing() && nowNanos - triedNanos < RETRY.toNanos();
        if (!paused && (hasNewEvents() || isNodesDue(nowNanos)) && writing.compareAndSet(false, true)) {
            thread.run("storing events and nodes", () -> {
                try {
                    save(isNodesDue(nowNanos));
                } finally {
                    writing.set(false);
                }
            });
        }
    }

    private boolean hasNewEvents() {
        return recorder.log().last() > savedEvent;
    }

    private boolean isNodesDue(long nowNanos) {
        boolean changed = cluster.membershipChanges() != savedChanges;
        return nowNanos - savedNanos >= (changed ? PAUSE : REFRESH).toNanos();
    }

    private void save(boolean withNodes) {
        triedNanos = System.nanoTime();
        var _ = writes.attempt(() -> {
            try {
                saveEvents();
            } finally {
                if (withNodes) {
                    saveNodes();
                }
            }
        });
    }

    private void saveEvents() throws IOException {
        EventLog log = recorder.log();
        if (log.last() > savedEvent) {
            createFolders();
            events.append(log.after(savedEvent));
            savedEvent = log.last();
        }
    }

    private void saveNodes() throws IOException {
        createFolders();
        int changes = cluster.membershipChanges();
        nodes.save(cluster.stored(), now());
        savedChanges = changes;
        savedNanos = System.nanoTime();
    }

    private void createFolders() throws IOException {
        for (Path each : List.of(folder, events.folder())) {
            PrivateFile.createFolder(each);
        }
    }

    /** Writes everything that is new and ends the thread. */
    @Override
    public void close() {
        thread.run("saving events and nodes before shutdown", () -> save(true));
        if (!thread.finish(TaskThread.LAST_WRITE)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The disk with {0} is too slow, so the newest events weren''t saved.",
                    folder);
        }
    }
}
