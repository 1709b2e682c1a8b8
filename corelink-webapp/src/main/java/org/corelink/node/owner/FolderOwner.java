package org.corelink.node.owner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.shared.files.BlockingThreads;
import org.corelink.shared.files.TimedReads;
import org.corelink.shared.files.UnansweredException;

/**
 * The owner of a folder that users have chosen, which can be on a file server that does not answer.
 *
 * @param uid user id
 * @param name of the account; the id if there is none
 */
@Impure
record FolderOwner(long uid, String name) {
    /** A file server that works answers sooner. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final Path NAME_SERVICE = Path.of("/etc/nsswitch.conf");

    private static final ExecutorService THREADS = BlockingThreads.upTo(32, "folder-owner");

    /** The questions without an answer. A folder blocks one thread, however often somebody asks for its owner. */
    private static final Map<Path, Future<FolderOwner>> PENDING = new ConcurrentHashMap<>();

    /**
     * Waits up to 5 s for the answer. Any thread.
     *
     * @throws TimeoutException if there is none in time
     * @throws IOException if there is no such folder, or it cannot be read
     */
    static FolderOwner of(Path folder) throws IOException, TimeoutException, InterruptedException {
        Future<FolderOwner> answer = PENDING.computeIfAbsent(
                folder,
                asked -> THREADS.submit(() -> {
                    try {
                        return read(asked);
                    } finally {
                        PENDING.remove(asked);
                    }
                }));
        try {
            return answer.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    boolean hasName() {
        return !name.equals(Long.toString(uid));
    }

    /** Whether it is a person with an account. */
    boolean isPerson() {
        return hasName() && ContainerUsers.isPerson(uid);
    }

    /** The same as {@link #of} for files that cannot hang. */
    static FolderOwner read(Path folder) throws IOException {
        long uid = RunningProcess.ownerOf(folder);
        try {
            return new FolderOwner(
                    uid,
                    TimedReads.call(NAME_SERVICE, () -> Files.getOwner(folder).getName()));
        } catch (UnansweredException e) {
            // A directory service is not responding. TimedReads has logged that.
            return new FolderOwner(uid, Long.toString(uid));
        }
    }
}
