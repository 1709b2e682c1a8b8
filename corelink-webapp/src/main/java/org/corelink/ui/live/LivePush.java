package org.corelink.ui.live;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.Summary;
import org.corelink.cluster.ViewChange;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * The thread that sends changes of the view to all pages and API clients. Each change is computed and encoded once, and
 * all pages receive the same bytes. The thread rests while there are no pages and no clients.
 */
@Impure
public final class LivePush implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LivePush.class.getName());

    /** Pages that missed updates of this time receive only what has changed. Older views would only take memory. */
    private static final Duration KEPT = Duration.ofSeconds(5);

    private final String boot;
    private final Sources sources;
    private final LiveChannel channel;
    private final ChangeListener listener;
    private final Runnable readGossip;
    private final ListCells list = new ListCells();
    private final Thread thread = Thread.ofPlatform().name("live-push").daemon().unstarted(this::run);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition wake = lock.newCondition();
    private boolean changed;
    private boolean closed;

    private boolean isResting;

    /** When a page was last rendered or open. */
    private long neededNanos = System.nanoTime() - KEPT.toNanos();

    /** Whether gossip reads its sockets for the next push. */
    private boolean isReading;

    /** The view to which the last update led. */
    private volatile ClusterView shown = ClusterView.EMPTY;

    /** The views before it, so that pages that missed an update can catch up. */
    private final Queue<FormerView> former = new ConcurrentLinkedQueue<>();

    /** A view, and when the next one replaced it. */
    private record FormerView(ClusterView view, long endNanos) {}

    /** When the summary was last sent. Used by the push thread only. */
    private long summaryNanos;

    /** When the number of alerts was last sent. Used by the push thread only. */
    private long alertsNanos;

    /** When gossip was last asked to read. Used by the push thread only. */
    private long readNanos = System.nanoTime();

    /**
     * A push that does nothing before {@link #start}.
     *
     * @param boot identifies this run of the server
     * @param sources supply what pages show
     * @param listener receives the same changes as pages
     * @param readGossip makes gossip read waiting datagrams; returns at once
     */
    public LivePush(String boot, Sources sources, LiveChannel channel, ChangeListener listener, Runnable readGossip) {
        this.boot = boot;
        this.sources = sources;
        this.channel = channel;
        this.listener = listener;
        this.readGossip = readGossip;
    }

    /**
     * What pages show.
     *
     * @param views the newest view
     * @param alerts number of active alerts
     * @param figures more texts for the dashboard, by the keys of their elements
     */
    public record Sources(Supplier<ClusterView> views, IntSupplier alerts, Supplier<Map<String, String>> figures) {}

    public void start() {
        thread.start();
    }

    /** The view has changed. Any thread; returns at once. */
    public void onChange() {
        lock.lock();
        try {
            if (!isResting || !skip()) {
                // A thread that knows of a change waits for its time already.
                boolean isNews = isResting || isReading || !changed;
                changed = true;
                isReading = false;
                isResting = false;
                if (isNews) {
                    wake.signal();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Ends the rest if a page or a client has connected. Any thread; returns at once. */
    public void lookForViewers() {
        lock.lock();
        try {
            if (isResting) {
                onChange();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Goes to the newest view without computing an update. Returns false if a page or a client needs updates. */
    private boolean skip() {
        long now = System.nanoTime();
        if (channel.isOpen()) {
            neededNanos = now;
        }
        ClusterView newest = sources.views().get();
        if (now - neededNanos < KEPT.toNanos() || !listener.skipTo(newest)) {
            return false;
        }
        shown = newest;
        former.clear();
        return true;
    }

    /** Everything that has changed since a revision, or all if that is too old or null. */
    byte[] since(@Nullable String revision, boolean isOfNodes) {
        ClusterView newest = shown();
        ViewChange change = ViewChange.between(recent(revision).orElse(ClusterView.EMPTY), newest);
        return LiveUpdate.encode(boot, list, change, figures(newest), System.nanoTime(), isOfNodes);
    }

    /** The view at which the next update starts. A page that is rendered from it misses nothing. */
    public ClusterView shown() {
        lock.lock();
        try {
            neededNanos = System.nanoTime();
            lookForViewers();
            return shown.revision() == 0 ? sources.views().get() : shown;
        } finally {
            lock.unlock();
        }
    }

    /** The view of this revision, if it was sent a short time ago. */
    private Optional<ClusterView> recent(@Nullable String revision) {
        return Stream.concat(Stream.of(shown), former.stream().map(FormerView::view))
                .filter(view -> Long.toString(view.revision()).equals(revision))
                .findFirst();
    }

    private void run() {
        long lastPush = System.nanoTime();
        try {
            while (awaitDue(lastPush)) {
                lastPush = System.nanoTime();
                push(sources.views().get(), lastPush);
            }
        } catch (InterruptedException e) {
            LOG.log(System.Logger.Level.DEBUG, "Live updates were interrupted", e);
        }
    }

    /** Waits until a push is due; returns false at the end. */
    private boolean awaitDue(long lastPush) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long wait = waitNanos(lastPush);
            while (!closed && wait > 0) {
                isResting = skip();
                wake.awaitNanos(isResting ? Long.MAX_VALUE : wait);
                isResting = false;
                wait = waitNanos(lastPush);
            }
            changed = false;
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Time until there is something to do. Makes gossip read if that is due. */
    private long waitNanos(long lastPush) {
        long now = System.nanoTime();
        int pages = channel.clients();
        if (Pacing.waitToReadNanos(lastPush, readNanos, pages, now) == 0) {
            readNanos = now;
            isReading = true;
            readGossip.run();
        }
        long reading = isReading ? Pacing.READING.toNanos() - (now - readNanos) : 0;
        long push = Math.max(reading, Pacing.waitNanos(lastPush, changed, pages, now));
        return Math.min(push, Pacing.waitToReadNanos(lastPush, readNanos, pages, now));
    }

    private void push(ClusterView newest, long nowNanos) {
        ClusterView before = shown;
        try {
            ViewChange change = ViewChange.between(before, newest);
            Optional<LiveMessage> message =
                    channel.hasClients() ? Optional.of(message(change, nowNanos)) : Optional.empty();
            listener.onChange(change, nowNanos);
            // A page that has an update never gets an older view.
            show(newest, nowNanos);
            message.ifPresent(channel::broadcast);
            if (nowNanos - alertsNanos >= Pacing.SUMMARY.toNanos()) {
                alertsNanos = nowNanos;
                channel.showAlerts(sources.alerts());
            }
        } catch (RuntimeException e) {
            // The next update starts at the same view, so that nothing is lost.
            shown = before;
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Couldn't send a live update. The next update will include its changes",
                    e);
        }
    }

    private LiveMessage message(ViewChange change, long nowNanos) {
        Map<String, String> summary = summary(change, nowNanos);
        if (change.rowsDiffer()) {
            list.keep(change.to());
        }
        return new LiveMessage(isOfNodes -> LiveUpdate.encode(boot, list, change, summary, nowNanos, isOfNodes));
    }

    private void show(ClusterView newest, long nowNanos) {
        if (newest.revision() != shown.revision()) {
            former.add(new FormerView(shown, nowNanos));
            shown = newest;
        }
        former.removeIf(old -> nowNanos - old.endNanos() > KEPT.toNanos());
    }

    private Map<String, String> summary(ViewChange change, long nowNanos) {
        if (!Pacing.isSummaryDue(summaryNanos, change.isUrgent(), nowNanos)) {
            // People compare this one with the rows below it.
            long free = Summary.freeGpus(change.to());
            return free == Summary.freeGpus(change.from()) ? Map.of() : Map.of("free", Quantity.count(free));
        }
        summaryNanos = nowNanos;
        return figures(change.to());
    }

    /** The figures that pages show of a view, and the number of nodes that need attention, for the dashboard and the header. */
    Map<String, String> figures(ClusterView view) {
        Map<String, String> figures = Summary.of(view);
        int alerts = sources.alerts().getAsInt();
        figures.put("attention", Integer.toString(alerts));
        figures.put("attentionText", Summary.attentionText(alerts));
        figures.put("alerts", Integer.toString(alerts));
        figures.putAll(sources.figures().get());
        return figures;
    }

    /** Ends the thread; returns when it has ended, within a second. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            wake.signal();
        } finally {
            lock.unlock();
        }
        try {
            thread.join(TimeUnit.SECONDS.toMillis(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Receives each change of the view when pages do. Called on the push thread: must not block. */
    @FunctionalInterface
    public interface ChangeListener {
        /**
         * Receives the change since the last call; it is empty if nothing has changed.
         *
         * @param nowNanos in the time base of {@link System#nanoTime()}
         */
        void onChange(ViewChange change, long nowNanos);

        /** Goes to this view without a change, unless it needs all changes now. Returns whether it has done so. Any thread. */
        default boolean skipTo(ClusterView view) {
            return false;
        }
    }

    /** Carries messages to every open page. Never blocks; a page that cannot keep up loses messages, never delays others. */
    public interface LiveChannel {
        int clients();

        /** Whether any page is open; where none is, nothing needs to be encoded. */
        boolean hasClients();

        /** The same with the pages that only get the number of alerts. */
        boolean isOpen();

        /** Sets the task that runs after a page has connected. */
        void whenOpened(Runnable task);

        void broadcast(LiveMessage message);

        /** Sends the number of active alerts to the pages that get nothing else. */
        void showAlerts(IntSupplier count);
    }
}
