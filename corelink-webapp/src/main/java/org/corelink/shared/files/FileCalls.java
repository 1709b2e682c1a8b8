package org.corelink.shared.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;
import org.jspecify.annotations.Nullable;

/**
 * Calls for a file or folder whose disk or file server may not answer. A separate thread runs one call at a time. A caller
 * waits for two seconds at most, and not at all while an earlier call has no answer. If the thread only lacks CPU time, the disk isn't to
 * blame, and the caller waits longer. Any thread.
 */
@Impure
public final class FileCalls {
    private static final System.Logger LOG = System.getLogger(FileCalls.class.getName());

    /** A busy disk can need longer than a second to write. */
    private static final Duration LONGEST = Duration.ofSeconds(2);

    /** The limit for a call that waits for a CPU instead of the disk. */
    private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(30);

    /** After the timeout, the thread must be blocked in that many consecutive samples. A working thread blocks briefly too. */
    private static final int BLOCKED_SAMPLES = 3;

    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(20);
    private static final int MAX_STAT_BYTES = 128;

    private final Path path;
    private final Duration timeout;
    private final ExecutorService thread;
    private volatile @Nullable Future<?> unanswered;

    /** The kernel's status file of the thread; null between calls. */
    private volatile @Nullable Path status;

    public FileCalls(Path path) {
        this(path, LONGEST);
    }

    FileCalls(Path path, Duration timeout) {
        this.path = path;
        this.timeout = timeout;
        thread = BlockingThreads.upTo(1, "file-" + path.getFileName());
    }

    /** What the call returns; empty without an answer. */
    public <T> Optional<T> read(Supplier<T> call) {
        return isUnanswered() ? Optional.empty() : await(submit(call));
    }

    /** The same for a call that changes something. Without an answer, it is made as soon as the earlier ones are answered. */
    public <T> Optional<T> write(Supplier<T> call) {
        boolean mustWait = !isUnanswered();
        Future<T> writing = submit(call);
        return mustWait ? await(writing) : Optional.empty();
    }

    /** Returns if the disk of the folder answers. */
    public void requireAnswer() throws UnansweredException {
        if (read(this::hasFiles).isEmpty()) {
            throw new UnansweredException(path);
        }
    }

    /** The kernel remembers whether a folder exists, but not what is in it. */
    private boolean hasFiles() {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            return files.iterator().hasNext();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "The file is responding, but with an error", e);
            return false;
        }
    }

    /** Logs that a file or folder has stopped answering, or answers again. */
    static void report(Path path, boolean answers) {
        if (answers) {
            LOG.log(System.Logger.Level.INFO, "{0} is responding again.", path);
        } else {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} is not responding. CoreLink is using the last known values and will save changes later. Check"
                            + " the disk or file server.",
                    path);
        }
    }

    private boolean isUnanswered() {
        Future<?> earlier = unanswered;
        return earlier != null && !earlier.isDone();
    }

    private <T> Future<T> submit(Supplier<T> call) {
        return thread.submit(() -> {
            status = statusOfThisThread();
            try {
                return call.get();
            } finally {
                status = null;
            }
        });
    }

    private static Path statusOfThisThread() {
        Path link = Path.of("/proc/thread-self");
        try {
            return link.resolveSibling(Files.readSymbolicLink(link)).resolve("stat");
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't read the status of a slow thread, so it counts as blocked", e);
            return link.resolve("unknown");
        }
    }

    /** Whether the thread waits for something other than a CPU. Between calls it only needs to be scheduled. */
    private boolean isBlocked() {
        Path file = status;
        try {
            return file != null
                    && !new String(RegularFile.head(file, MAX_STAT_BYTES), StandardCharsets.ISO_8859_1)
                            .contains(") R ");
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't read the status of a slow thread, so it counts as blocked", e);
            return true;
        }
    }

    private <T> T result(Future<T> call) throws InterruptedException, ExecutionException, TimeoutException {
        long start = System.nanoTime();
        int blocked = 0;
        for (Duration wait = timeout; ; wait = SAMPLE_INTERVAL) {
            try {
                return call.get(wait.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                blocked = isBlocked() ? blocked + 1 : 0;
                if (blocked >= BLOCKED_SAMPLES || System.nanoTime() - start > BUSY_TIMEOUT.toNanos()) {
                    throw e;
                }
            }
        }
    }

    private <T> Optional<T> await(Future<T> call) {
        try {
            T answer = result(call);
            if (unanswered != null) {
                unanswered = null;
                report(path, true);
            }
            return Optional.of(answer);
        } catch (TimeoutException e) {
            if (unanswered == null) {
                report(path, false);
            }
            unanswered = call;
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(e.getCause());
        }
    }
}
