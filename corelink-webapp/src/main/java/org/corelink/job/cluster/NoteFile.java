package org.corelink.job.cluster;

import java.nio.file.Path;
import java.time.Duration;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.shared.Impure;
import org.corelink.shared.files.StateFile;

/** Keeps a {@link NoteStore} in the file {@code job-notes}. A crash loses the last seconds' notes, whose jobs then have no settings on pages. Thread-safe. */
@Impure
public final class NoteFile implements AutoCloseable {
    /** A character takes up to three bytes. */
    private static final int MAX_BYTES = 4 * NoteStore.MAX_SIZE;

    private static final long INTERVAL = Duration.ofSeconds(5).toNanos();

    private final StateFile file;
    private final NoteStore store;
    private long savedRevision;
    private long checkedNanos = System.nanoTime();

    public NoteFile(Path data, NoteStore store) {
        this.store = store;
        file = new StateFile(
                data.resolve("job-notes"), MAX_BYTES, "pages lack the settings of other nodes' jobs after a restart");
        store.restore(file.read());
    }

    public synchronized void saveIfDue(Moment now) {
        if (now.nanos() - checkedNanos >= INTERVAL) {
            checkedNanos = now.nanos();
            store.trim(now.time());
            save();
        }
    }

    private void save() {
        long revision = store.revision();
        if (revision != savedRevision && file.write(store.save())) {
            savedRevision = revision;
        }
    }

    @Override
    public synchronized void close() {
        save();
    }
}
