package org.corelink.gossip.protocol;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.Hearing;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.Publication;
import org.corelink.gossip.format.Message.Heartbeat;
import org.corelink.gossip.protocol.Step.Outbound;
import org.jspecify.annotations.Nullable;

/**
 * Sends this node's own state: heartbeats and, in the sealed format, inventories.
 *
 * <p>Heartbeats follow {@link GossipConfig#heartbeat()}. The first announcements come faster, so that the loss of one
 * does not matter. An urgent change is sent earlier, but never within {@link Timing#HEARTBEAT_GAP} of the previous
 * heartbeat. The application decides which change is urgent: readings that change every second would otherwise cause a
 * heartbeat every second.
 */
final class Announcer {
    private final LocalNode local;
    private final MemberTable table;
    private final Inventories inventories;
    private Payload reading;
    private long sequence;
    private long nextNanos;
    private long lastNanos;
    private int sent;
    private @Nullable Heartbeat last;

    /** A node that has sent nothing yet; its first heartbeat is due now. */
    Announcer(LocalNode local, MemberTable table, Inventories inventories, Publication publication, Moment now) {
        this.local = local;
        this.table = table;
        this.inventories = inventories;
        this.reading = reading(publication);
        this.sequence = now.epochMillis() / 1_000;
        this.nextNanos = now.nanos();
        this.lastNanos = now.nanos() - Timing.HEARTBEAT_GAP.toNanos();
    }

    private Payload reading(Publication publication) {
        return local.isSealed() ? publication.reading() : publication.open();
    }

    /** Sends {@code publication} with the next regular heartbeat; a changed inventory at once. */
    void publish(Publication publication, long nanos) {
        reading = reading(publication);
        publishInventory(publication, nanos);
    }

    /** Sends {@code publication} as soon as the gap allows, unless the last heartbeat had the same reading. */
    void publishNow(Publication publication, long nanos) {
        reading = reading(publication);
        if (last != null && !last.reading().equals(reading)) {
            sendAt(lastNanos);
        }
        publishInventory(publication, nanos);
    }

    private void publishInventory(Publication publication, long nanos) {
        if (local.isSealed()) {
            inventories.publish(publication.inventory(), nanos);
        }
    }

    /** Sends the next heartbeat at a random time within {@code spread}, or as soon as the gap allows. */
    void sendWithin(Duration spread, long nanos) {
        if (!Timing.isDue(nextNanos, nanos + spread.toNanos())) {
            sendAt(nanos + Timing.within(spread, local.random()));
        }
    }

    private void sendAt(long nanos) {
        long allowedNanos = lastNanos + Timing.HEARTBEAT_GAP.toNanos();
        nextNanos = Timing.earlier(nextNanos, Timing.isDue(allowedNanos, nanos) ? nanos : allowedNanos);
    }

    /**
     * The newest heartbeat that was sent, or null before the first. It also answers digests: one sequence number never
     * stands for two states.
     */
    @Nullable
    Heartbeat last() {
        return last;
    }

    List<Outbound> due(Moment now) {
        List<Outbound> outbound = new ArrayList<>();
        if (Timing.isDue(nextNanos, now.nanos())) {
            outbound.add(new Outbound.Multicast(next(now)));
        }
        if (local.isSealed()) {
            outbound.addAll(inventories.due(now.nanos()));
        }
        return outbound;
    }

    /** The last heartbeat of this run. It can't wait for the gap. */
    Heartbeat farewell(Publication publication, Moment now) {
        reading = reading(publication);
        return next(now);
    }

    private Heartbeat next(Moment now) {
        boolean withHearing = local.config().listening() && sent % Timing.HEARING_EVERY == Timing.START_HEARTBEATS;
        Heartbeat heartbeat = new Heartbeat(
                local.origin(),
                local.isSealed() ? "" : local.config().name(),
                sequence++,
                now.epochSeconds(),
                reading,
                local.isSealed() ? inventories.hash() : 0,
                withHearing ? Optional.of(hearing()) : Optional.empty());
        last = heartbeat;
        lastNanos = now.nanos();
        nextNanos = now.nanos() + delay();
        sent++;
        return heartbeat;
    }

    private long delay() {
        GossipConfig config = local.config();
        return config.listening() && sent < Timing.START_HEARTBEATS
                ? Timing.START_HEARTBEAT.toNanos()
                : Timing.jittered(config.heartbeat(), config.jitter(), local.random());
    }

    private Hearing hearing() {
        Set<NodeId> heard = new HashSet<>(Set.of(local.id()));
        TreeSet<NodeId> nodes = new TreeSet<>(heard);
        for (MemberRecord known : table.all()) {
            nodes.add(known.member().id());
            if (known.isAlive()) {
                heard.add(known.member().id());
            }
        }
        return Hearing.of(nodes, heard);
    }

    /** The time of the next message, at the latest {@code latestNanos}. */
    long nextNanos(long latestNanos) {
        long due = Timing.earlier(latestNanos, nextNanos);
        return local.isSealed() ? Timing.earlier(due, inventories.nextNanos()) : due;
    }
}
