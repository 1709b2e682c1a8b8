package org.corelink.shared.files;

import java.io.IOException;
import java.nio.file.Path;

/** Logs the first failure to write to a file or folder, and the next success. For one thread. */
public final class WriteLog {
    private static final System.Logger LOG = System.getLogger(WriteLog.class.getName());

    private final Path path;
    private final String effect;
    private volatile boolean isFailing;

    /** @param effect of a failure, for the log, such as "GPU time is counted from 0 after a restart" */
    public WriteLog(Path path, String effect) {
        this.path = path;
        this.effect = effect;
    }

    @FunctionalInterface
    public interface Write {
        void run() throws IOException;
    }

    /** Returns whether everything is written. */
    public boolean attempt(Write write) {
        try {
            write.run();
            if (isFailing) {
                LOG.log(System.Logger.Level.INFO, "{0} is writable again.", path);
            }
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Can''t write to {0} ({1}), so {2}. Free up disk space or fix the permissions.",
                        path,
                        FileErrors.reason(e),
                        effect);
            }
            isFailing = true;
        }
        return !isFailing;
    }

    /** Whether the last attempt has failed. Any thread. */
    public boolean isFailing() {
        return isFailing;
    }
}
