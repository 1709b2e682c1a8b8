package org.corelink.feature.usage.report;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.shared.Impure;
import org.corelink.shared.NewestMap;
import org.corelink.shared.files.BlockingThreads;

/** Finds the idle hosts of a period in the background, because that takes seconds in a large cluster. Any thread. */
@Impure
final class IdleSearch {
    private static final System.Logger LOG = System.getLogger(IdleSearch.class.getName());

    /** How long a page waits. It updates itself later. */
    private static final Duration PATIENCE = Duration.ofMillis(200);

    /** Idle hosts change slowly. */
    private static final long STEP = Duration.ofMinutes(10).toSeconds();

    private static final int MOST_PERIODS = 64;
    private static final int MAX_PENDING = 4;

    private final Function<UsagePeriod, IdleHosts> search;
    private final AtomicInteger pending = new AtomicInteger();
    private final ExecutorService thread = BlockingThreads.upTo(1, "idle-hosts");
    private final Map<UsagePeriod, CompletableFuture<IdleHosts>> found =
            Collections.synchronizedMap(new NewestMap<>(MOST_PERIODS));

    IdleSearch(Function<UsagePeriod, IdleHosts> search) {
        this.search = search;
    }

    IdleHosts of(UsagePeriod period) {
        Instant start = rounded(period.from());
        Instant end = rounded(period.to());
        UsagePeriod key = new UsagePeriod(period.name(), start, end);
        // With a full queue, the page asks again at its next update.
        return start.isBefore(end) && (pending.get() < MAX_PENDING || found.containsKey(key))
                ? found.computeIfAbsent(key, this::begin)
                        .copy()
                        .completeOnTimeout(IdleHosts.NONE, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                        .join()
                : IdleHosts.NONE;
    }

    /** Runs a task on the thread of the searches, and waits for it. */
    void run(Runnable task) {
        CompletableFuture.runAsync(task, thread).join();
    }

    private static Instant rounded(Instant time) {
        return Instant.ofEpochSecond(time.getEpochSecond() / STEP * STEP);
    }

    private CompletableFuture<IdleHosts> begin(UsagePeriod period) {
        pending.incrementAndGet();
        return CompletableFuture.supplyAsync(() -> search.apply(period), thread)
                .whenComplete((_, _) -> pending.decrementAndGet())
                .exceptionally(problem -> {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "Couldn't find the idle nodes for " + period.inWords(),
                            problem);
                    return IdleHosts.NONE;
                });
    }
}
