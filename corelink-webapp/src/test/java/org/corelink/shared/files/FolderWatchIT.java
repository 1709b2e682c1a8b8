package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FolderWatchIT {
    private static final Path FOLDER = Path.of("/watched");

    private final FolderWatch watch = new FolderWatch(FOLDER);
    private final AtomicInteger quick = new AtomicInteger();

    @AfterEach
    void close() {
        watch.close();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            watch.look();
            CompletableFuture.runAsync(() -> {}, watch::run).join();
        }
    }

    @Test
    void eachTaskRunsAtOnceAndThenInItsInterval() {
        AtomicInteger slow = new AtomicInteger();
        watch.repeat("quick", FolderWatch.ROUND, quick::incrementAndGet);
        watch.repeat("slow", FolderWatch.ROUND.multipliedBy(2), slow::incrementAndGet);

        pass(8);

        assertThat(quick).hasValue(1 + 4);
        assertThat(slow).hasValue(1 + 2);
    }

    @Test
    void taskThatFailsStopsNoTask() {
        watch.repeat("a planted fault", FolderWatch.ROUND, () -> {
            throw new IllegalStateException("planted");
        });
        watch.repeat("quick", FolderWatch.ROUND, quick::incrementAndGet);

        pass(4);

        assertThat(quick).hasValue(1 + 2);
    }

    @Test
    void diskThatHangsIsLoggedOnceAndRoundsDoNotPileUp() throws Exception {
        List<String> log = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(FileCalls.class.getName());
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord line) {
                if (line.getParameters() != null && FOLDER.equals(line.getParameters()[0])) {
                    log.add(line.getMessage());
                }
            }

            @Override
            public void flush() {
                // Nothing is buffered.
            }

            @Override
            public void close() {
                logger.removeHandler(this);
            }
        };
        logger.addHandler(handler);
        try {
            Semaphore disk = new Semaphore(0);
            watch.repeat("quick", FolderWatch.ROUND, quick::incrementAndGet);
            watch.run(disk::acquireUninterruptibly);
            for (int second = 0; second < 20; second++) {
                watch.look();
            }
            assertThat(log).singleElement().asString().contains("is not responding");

            disk.release();
            eventually(() -> assertThat(quick).hasValue(2));
            pass(4);
            assertThat(log).hasSize(2).last().asString().contains("is responding again");
        } finally {
            handler.close();
        }
    }
}
