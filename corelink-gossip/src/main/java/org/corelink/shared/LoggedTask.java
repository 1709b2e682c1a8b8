package org.corelink.shared;

/**
 * A task that logs its failure and returns: a timer hides what a task throws, and never repeats that task.
 *
 * @param what fails, for the log: for example "the review of accounts"
 * @param task may throw
 */
public record LoggedTask(String what, Runnable task) implements Runnable {
    private static final System.Logger LOG = System.getLogger(LoggedTask.class.getName());

    @Override
    public void run() {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.log(System.Logger.Level.ERROR, what + " failed", e);
        }
    }
}
