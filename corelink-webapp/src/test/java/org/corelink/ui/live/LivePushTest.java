package org.corelink.ui.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.cluster.Views.node;
import static org.corelink.cluster.Views.view;
import static org.corelink.cluster.Views.with;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.ViewChange;
import org.corelink.gossip.MemberState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.ui.live.LivePush.LiveChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The messages for pages, and their causes, without a server. */
class LivePushTest {
    private static final long PATIENCE_SECONDS = 60;

    private final AtomicReference<ClusterView> newest = new AtomicReference<>(ClusterView.EMPTY);
    private final Pages pages = new Pages();
    private final BlockingQueue<ClusterView> turns = new LinkedBlockingQueue<>();
    private final LivePush push = new LivePush(
            "b00t",
            new LivePush.Sources(newest::get, () -> 3, Map::of),
            pages,
            (change, _) -> turns.add(change.to()),
            () -> {});

    /** Open pages: what they are sent, and the failures that still are to come. */
    private static final class Pages implements LiveChannel {
        private final AtomicInteger open = new AtomicInteger(1);
        private final AtomicInteger failures = new AtomicInteger();
        private final BlockingQueue<LiveMessage> messages = new LinkedBlockingQueue<>();
        private final BlockingQueue<LiveMessage> failed = new LinkedBlockingQueue<>();
        private final BlockingQueue<Integer> alerts = new LinkedBlockingQueue<>();

        @Override
        public void showAlerts(IntSupplier count) {
            alerts.add(count.getAsInt());
        }

        @Override
        public int clients() {
            return open.get();
        }

        @Override
        public boolean hasClients() {
            return clients() > 0;
        }

        @Override
        public boolean isOpen() {
            return hasClients();
        }

        @Override
        public void whenOpened(Runnable task) {
            throw new AssertionError("the push does not ask for this");
        }

        @Override
        public void broadcast(LiveMessage message) {
            if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                failed.add(message);
                throw new IllegalStateException("planted");
            }
            messages.add(message);
        }
    }

    @Test
    void pagesThatGetNothingElseGetTheNumberOfAlerts() throws InterruptedException {
        pages.open.set(0);
        push.start();
        show(ClusterView.EMPTY);
        assertThat(pages.alerts.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEqualTo(3);
        assertThat(push.figures(ClusterView.EMPTY)).containsEntry("alerts", "3");
    }

    @AfterEach
    void close() {
        push.close();
    }

    private void show(ClusterView view) {
        newest.set(view);
        push.onChange();
    }

    private ReceivedUpdate update() throws InterruptedException {
        LiveMessage message = pages.messages.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        assertThat(message).as("a message").isNotNull();
        return ReceivedUpdate.of(message.form(false).bytes());
    }

    /** Waits until a view was pushed. */
    private void awaitTurn(ClusterView view) throws InterruptedException {
        ClusterView pushed;
        do {
            pushed = turns.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertThat(pushed).as("a turn").isNotNull();
        } while (pushed.revision() != view.revision());
    }

    @Test
    void updateHasTheNewValuesAndStartsWhereTheLastOneEnded() throws Exception {
        ClusterView first = view(1, node("a", 10));
        push.start();
        show(first);
        assertThat(update().json()).containsKey("rows");
        awaitTurn(first);
        show(view(2, node("a", 97)));
        ReceivedUpdate next = update();
        assertThat(next.from()).isEqualTo(1);
        assertThat(next.to()).isEqualTo(2);
        assertThat(next.json()).doesNotContainKey("rows");
        assertThat(ReceivedUpdate.text(next.gpu("a", 0).get("util"))).isEqualTo("97%");
    }

    @Test
    void updateHasTheHeartbeatsThatGossipReadsForIt() throws Exception {
        AtomicReference<LivePush> reading = new AtomicReference<>();
        try (LivePush other =
                new LivePush("b00t", new LivePush.Sources(newest::get, () -> 0, Map::of), pages, (_, _) -> {}, () -> {
                    newest.set(view(newest.get().revision() + 1, node("a", 97)));
                    reading.get().onChange();
                })) {
            reading.set(other);
            newest.set(view(1, node("a", 10)));
            other.onChange();
            other.start();
            assertThat(update().to()).isEqualTo(2);
            assertThat(update().to()).isEqualTo(3);
        }
    }

    @Test
    void summaryIsSentAtOnceWhenANodeChangesItsState() throws Exception {
        push.start();
        NodeView node = node("a", 10);
        show(view(1, node));
        assertThat(update().json()).containsKey("sum");
        show(view(2, node("a", 11)));
        assertThat(update().json()).doesNotContainKey("sum");
        show(view(3, with(node, MemberState.SUSPECT, "it does not answer")));
        assertThat(Json.map(update().json().get("sum")))
                .containsEntry("online", "0 / 1")
                .containsEntry("attention", "3")
                .containsEntry("alerts", "3");
    }

    @Test
    void numberOfFreeGpusTravelsWithTheRowThatChangesIt() throws Exception {
        push.start();
        NodeView busy = node("a", 0);
        show(view(1, busy));
        assertThat(Json.map(update().json().get("sum"))).containsEntry("free", "0");

        Gpu free = busy.state().gpus().getFirst().with(GpuMetric.MEMORY_USED, 0).withFree(true);
        show(view(2, with(busy, List.of(free), null)));

        assertThat(Json.map(update().json().get("sum"))).containsEntry("free", "1");
    }

    @Test
    void changesTravelTogetherAndEachUpdateStartsWhereTheLastOneEnded() throws Exception {
        long start = System.nanoTime();
        push.start();
        long revision = 0;
        while (System.nanoTime() - start < 4 * Pacing.COALESCE.toNanos()) {
            revision++;
            show(view(revision, node("a", (int) (revision % 100))));
            Thread.onSpinWait();
        }
        awaitTurn(newest.get());
        long intervals = (System.nanoTime() - start) / Pacing.COALESCE.toNanos();
        List<ReceivedUpdate> sent = new ArrayList<>();
        do {
            sent.add(update());
        } while (sent.getLast().to() < revision);
        assertThat(sent).hasSizeBetween(1, (int) intervals);
        for (int i = 1; i < sent.size(); i++) {
            assertThat(sent.get(i).from()).isEqualTo(sent.get(i - 1).to());
        }
        assertThat(sent.getLast().to()).isEqualTo(revision);
    }

    @Test
    void updateAfterAFailedOneIncludesIt() throws Exception {
        ClusterView first = view(1, node("a", 10, 10));
        push.start();
        show(first);
        update();
        awaitTurn(first);
        pages.failures.set(1);
        show(view(2, node("a", 20, 10)));
        assertThat(pages.failed.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isNotNull();
        show(view(3, node("a", 20, 30)));
        ReceivedUpdate next = update();
        assertThat(next.from()).isEqualTo(1);
        assertThat(ReceivedUpdate.text(next.gpu("a", 0).get("util"))).isEqualTo("20%");
        assertThat(ReceivedUpdate.text(next.gpu("a", 1).get("util"))).isEqualTo("30%");
    }

    @Test
    void withoutPagesNothingIsSentAndPagesThatOpenStartAtTheNewestView() throws Exception {
        ClusterView unseen = view(5, node("a", 50));
        pages.open.set(0);
        push.start();
        show(unseen);
        awaitTurn(unseen);
        assertThat(pages.messages).isEmpty();
        pages.open.set(1);
        show(view(6, node("a", 60)));
        assertThat(update().from()).isEqualTo(5);
    }

    /** Follows the views as the stream of the API does without clients. */
    private final class NoClients implements LivePush.ChangeListener {
        private final BlockingQueue<ClusterView> skipped = new LinkedBlockingQueue<>();

        @Override
        public void onChange(ViewChange change, long nowNanos) {
            turns.add(change.to());
        }

        @Override
        public boolean skipTo(ClusterView view) {
            return skipped.add(view);
        }
    }

    private LivePush resting() throws InterruptedException {
        pages.open.set(0);
        NoClients listener = new NoClients();
        LivePush resting =
                new LivePush("b00t", new LivePush.Sources(newest::get, () -> 0, Map::of), pages, listener, () -> {});
        resting.start();
        assertThat(listener.skipped.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isNotNull();
        return resting;
    }

    @Test
    void withoutViewersNoUpdateIsComputedAndANewPageGetsTheNewestView() throws Exception {
        try (LivePush resting = resting()) {
            for (int revision = 1; revision <= 5; revision++) {
                newest.set(view(revision, node("a", revision)));
                resting.onChange();
            }
            assertThat(turns).isEmpty();
            assertThat(resting.shown().revision()).isEqualTo(5);
        }
    }

    @Test
    void pageThatConnectsEndsTheRest() throws Exception {
        try (LivePush resting = resting()) {
            newest.set(view(1, node("a", 10)));
            resting.onChange();
            newest.set(view(2, node("a", 97)));
            pages.open.set(1);
            resting.lookForViewers();

            ReceivedUpdate first = update();
            assertThat(first.from()).isEqualTo(1);
            assertThat(ReceivedUpdate.text(first.gpu("a", 0).get("util"))).isEqualTo("97%");
        }
    }

    @Test
    void changeIsSentBeforeTheIdleTick() throws Exception {
        pages.open.set(0);
        push.start();
        // A busy host may delay one of them.
        Duration shortest = Pacing.IDLE_TICK;
        for (int revision = 1; revision <= 5 && shortest.compareTo(Pacing.IDLE_TICK.dividedBy(2)) > 0; revision++) {
            long start = System.nanoTime();
            ClusterView view = view(revision, node("a", revision));
            show(view);
            awaitTurn(view);
            Duration took = Duration.ofNanos(System.nanoTime() - start);
            shortest = took.compareTo(shortest) < 0 ? took : shortest;
        }
        assertThat(shortest).isLessThanOrEqualTo(Pacing.IDLE_TICK.dividedBy(2));
    }
}
