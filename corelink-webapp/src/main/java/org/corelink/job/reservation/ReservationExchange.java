package org.corelink.job.reservation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import org.corelink.gossip.NodeId;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationAnswer;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.reservation.ReservationReading.Question;
import org.corelink.node.reservation.ReservationReading.Reply;
import org.corelink.shared.Impure;
import org.corelink.shared.files.BlockingThreads;
import org.jspecify.annotations.Nullable;

/**
 * Carries requests to other nodes by gossip: a node publishes its question until the other node has published the reply, one
 * question at a time. The numbers of questions begin at random, so that those of an earlier run are not mistaken for new ones.
 */
@Impure
public final class ReservationExchange {
    /** For how long a question waits for its reply. */
    public static final Duration PATIENCE = Duration.ofSeconds(10);

    /** A question about a later reservation is in a section. On a busy node, sections take several heartbeats, as a supplement. */
    private static final Duration SECTION_TIMEOUT = Duration.ofSeconds(25);

    /** Longer than a question is published, also if heartbeats are late. */
    private static final Duration REPLY_KEPT = Duration.ofSeconds(30);

    private static final Executor DECISIONS = BlockingThreads.upTo(16, "reservation");

    private final NodeId self;
    private final BiFunction<NodeId, Booking, ReservationAnswer> decision;
    private final Runnable publish;

    private final ReentrantLock turn = new ReentrantLock(true);

    // Guarded by this.
    private int number = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE / 2);
    private @Nullable Question question;
    private @Nullable Instant start;
    private boolean isFirm;
    private @Nullable ReservationAnswer answer;
    private final Deque<Sent> replies = new ArrayDeque<>();
    private final Set<Asked> inWork = new HashSet<>();

    private record Sent(Reply reply, long nanos) {}

    /** A question of another node. */
    private record Asked(NodeId from, int number) {}

    /**
     * An exchange of this node.
     *
     * @param decision decides about a question of that node; may block
     * @param publish makes this node publish what has changed; returns at once
     */
    public ReservationExchange(NodeId self, BiFunction<NodeId, Booking, ReservationAnswer> decision, Runnable publish) {
        this.self = self;
        this.decision = decision;
        this.publish = publish;
    }

    /** Asks another node. Blocks until it answers; empty if it has not answered in time. */
    public Optional<ReservationAnswer> ask(NodeId node, Booking booking) throws InterruptedException {
        long deadline = System.nanoTime() + (booking.start() == null ? PATIENCE : SECTION_TIMEOUT).toNanos();
        if (!turn.tryLock(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
            return Optional.empty();
        }
        try {
            put(node, booking);
            publish.run();
            return await(deadline);
        } finally {
            turn.unlock();
            publish.run();
        }
    }

    private synchronized void put(NodeId node, Booking booking) {
        number++;
        question = new Question(node, number, booking.request());
        start = booking.start();
        isFirm = booking.isFirm();
        answer = null;
    }

    private synchronized Optional<ReservationAnswer> await(long deadline) throws InterruptedException {
        try {
            long left = deadline - System.nanoTime();
            while (answer == null && left > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
                left = deadline - System.nanoTime();
            }
            return Optional.ofNullable(answer);
        } finally {
            question = null;
        }
    }

    /** What this node publishes, with its reservations. Any thread; does not block for long. */
    public synchronized ReservationReading reading(List<Reservation> reservations) {
        long now = System.nanoTime();
        replies.removeIf(sent -> now - sent.nanos > REPLY_KEPT.toNanos());
        return new ReservationReading(
                reservations,
                start == null ? question : null,
                replies.stream()
                        .skip(Math.max(0, replies.size() - ReservationReading.MOST_REPLIES))
                        .map(Sent::reply)
                        .toList());
    }

    /** What this node publishes about reservations that begin later. */
    synchronized PlanReading plans(List<Plan> plans, List<String> waiting) {
        return start == null || question == null
                ? new PlanReading(plans, waiting)
                : new PlanReading(plans, waiting, question, start, isFirm, true);
    }

    /** Another node has published this. Any thread; returns at once. */
    public synchronized void onReading(NodeId from, ReservationReading reading, PlanReading plans) {
        Question mine = question;
        if (mine != null && mine.node().equals(from)) {
            reading.replies().stream()
                    .filter(reply -> reply.node().equals(self) && reply.number() == mine.number())
                    .findFirst()
                    .ifPresent(reply -> answer = reply.answer());
            notifyAll();
        }
        Question theirs = plans.question() == null ? reading.question() : plans.question();
        if (theirs != null && theirs.node().equals(self)) {
            Asked asked = new Asked(from, theirs.number());
            if (!isAnswered(asked) && inWork.add(asked)) {
                DECISIONS.execute(
                        () -> reply(asked, new Booking(theirs.request(), plans.start()).withFirm(plans.asksFirm())));
            }
        }
    }

    private boolean isAnswered(Asked asked) {
        return replies.stream()
                .map(Sent::reply)
                .anyMatch(reply -> reply.node().equals(asked.from) && reply.number() == asked.number);
    }

    private void reply(Asked asked, Booking booking) {
        ReservationAnswer result = decision.apply(asked.from, booking);
        synchronized (this) {
            inWork.remove(asked);
            replies.addLast(new Sent(new Reply(asked.from, asked.number, result), System.nanoTime()));
        }
        publish.run();
    }
}
