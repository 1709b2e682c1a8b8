package org.corelink.shared.files;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.corelink.shared.Impure;

/**
 * Puts a timeout on reads that the kernel can block indefinitely, such as those of a file on a hung NFS mount or of the command line of
 * a stuck process. A blocked read can't be canceled, so it keeps its thread, and further reads of the same path fail immediately until it
 * returns. Thread-safe.
 */
@Impure
public final class TimedReads {
    private static final System.Logger LOG = System.getLogger(TimedReads.class.getName());

    /** Beyond this many blocked reads, all reads fail until one of them returns. */
    private static final int MAX_BLOCKED = 256;

    private static final TimedReads SHARED = new TimedReads(Duration.ofSeconds(2));

    private final Duration timeout;
    private final Map<Path, Future<?>> blocked = new ConcurrentHashMap<>();
    private final ExecutorService threads = BlockingThreads.onDemand("timed-read");

    TimedReads(Duration timeout) {
        this.timeout = timeout;
    }

    /** A call that can block. */
    @FunctionalInterface
    public interface Read<T> {
        T run() throws IOException;
    }

    /**
     * Runs a read and waits up to two seconds for it.
     *
     * @param path what would be stuck: a file, a directory, or the directory of a process
     * @throws UnansweredException after the timeout
     */
    public static <T> T call(Path path, Read<T> read) throws IOException {
        return SHARED.run(path, read);
    }

    <T> T run(Path path, Read<T> read) throws IOException {
        blocked.values().removeIf(Future::isDone);
        if (blocked.containsKey(path) || blocked.size() >= MAX_BLOCKED) {
            throw new UnansweredException(path);
        }
        Future<T> result = threads.submit(read::run);
        try {
            return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            blocked.put(path, result);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Reading {0} timed out, so it is skipped until it responds. Check for a hung mount or a stuck"
                            + " process.",
                    path);
            throw new UnansweredException(path);
        } catch (InterruptedException e) {
            blocked.put(path, result);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading " + path);
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                default -> throw new IllegalStateException(e.getCause());
            }
        }
    }
}
