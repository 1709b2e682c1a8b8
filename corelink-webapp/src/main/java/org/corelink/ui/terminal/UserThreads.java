package org.corelink.ui.terminal;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import org.corelink.shared.Impure;
import org.corelink.shared.files.BlockingThreads;

/** Gives each user a few threads of their own, so that nobody's commands delay those of others. Thread-safe. */
@Impure
final class UserThreads {
    private static final int MAX_THREADS = 32;

    /** After a restart, all queued jobs connect at once. */
    private static final int MAX_TASKS = 2_500;

    private final Map<Long, User> users = new HashMap<>();

    @Impure
    private static final class User {
        final ExecutorService threads = BlockingThreads.upTo(MAX_THREADS, "local-command");
        int tasks;
    }

    /** Returns false if the user has too many unfinished tasks. */
    synchronized boolean execute(long uid, Runnable task) {
        User user = users.computeIfAbsent(uid, _ -> new User());
        if (user.tasks == MAX_TASKS) {
            return false;
        }
        user.tasks++;
        user.threads.execute(() -> {
            try {
                task.run();
            } finally {
                onFinished(uid, user);
            }
        });
        return true;
    }

    private synchronized void onFinished(long uid, User user) {
        if (--user.tasks == 0) {
            users.remove(uid);
            user.threads.shutdown();
        }
    }
}
