package org.corelink.shared.files;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.corelink.shared.Impure;
import org.corelink.shared.LoggedTask;
import org.corelink.shared.TaskThread;

/**
 * Repeats all regular reads of a folder in one thread, so that an idle node wakes up once for all of them. Its callers never wait for the
 * disk. It polls, because inotify reports no changes behind links and on file servers.
 */
@Impure
public final class FolderWatch implements AutoCloseable {
    /** Time between two rounds. */
    public static final Duration ROUND = Duration.ofSeconds(2);

    private final Path folder;
    private final List<Task> tasks = new CopyOnWriteArrayList<>();
    private final TaskThread thread = new TaskThread("folder-watch");

    // Only the caller of look() uses these.
    private long seconds;
    private Future<?> round = CompletableFuture.completedFuture(null);
    private boolean isHanging;

    private record Task(Runnable read, long rounds) {}

    public FolderWatch(Path folder) {
        this.folder = folder;
    }

    /**
     * Runs a task now, and repeats it. Any thread.
     *
     * @param what the task does, for the log
     * @param pause a multiple of {@link #ROUND}
     */
    public void repeat(String what, Duration pause, Runnable task) {
        tasks.add(new Task(new LoggedTask(what, task), Math.max(1, pause.dividedBy(ROUND))));
        thread.run(what, task);
    }

    /** Runs a task once, as soon as the present round has ended. Any thread. */
    public void run(Runnable task) {
        thread.run("Reading " + folder, task);
    }

    /** Starts a round if it is due, and if the last round has ended. Called every second. */
    public void look() {
        long second = seconds++;
        if (second % ROUND.toSeconds() != 0) {
            return;
        }
        if (isHanging == round.isDone()) {
            isHanging = !isHanging;
            FileCalls.report(folder, !isHanging);
        }
        if (round.isDone()) {
            round = thread.after("Reading " + folder, Duration.ZERO, () -> read(second / ROUND.toSeconds()));
        }
    }

    private void read(long number) {
        for (Task task : tasks) {
            if (number % task.rounds() == 0) {
                task.read().run();
            }
        }
    }

    /** Interrupts the present task, and starts no further task. */
    @Override
    public void close() {
        thread.close();
    }
}
