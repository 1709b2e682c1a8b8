package org.corelink.gossip.protocol;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Every interval of the protocol that is not a choice of {@link org.corelink.gossip.GossipConfig}, and the formulas of
 * time. None can be configured, because they only work together.
 */
public final class Timing {
    /**
     * Least time between two heartbeats of one node, also when readings change: the sequence starts at the wall clock
     * in seconds and must not overtake it.
     */
    public static final Duration HEARTBEAT_GAP = Duration.ofSeconds(1);

    /**
     * Time between the first heartbeats of a new node, just more than {@link #HEARTBEAT_GAP}: the loss of the first
     * heartbeat costs a second, not five.
     */
    public static final Duration START_HEARTBEAT = Duration.ofMillis(1_050);

    /**
     * Number of early heartbeats after the first. If 25 % of all datagrams are lost, one of 64 nodes misses all three,
     * and learns of the new node by beats or a digest.
     */
    public static final int START_HEARTBEATS = 2;

    /**
     * Number of beats that a node multicasts after its start, a refutation or a partition, one in each rhythm. They
     * wake the receivers, which then read the first heartbeat too, and greet a sender that they do not know. If 25 % of
     * all datagrams are lost, one of 256 nodes misses all four.
     */
    public static final int START_BEATS = 4;

    /**
     * Time between two beats of a node to a watcher. Eight are missing before a member is down. Each node sends and
     * receives seven or eight a second, whatever the size of the cluster.
     */
    public static final Duration BEAT = Duration.ofMillis(400);

    /**
     * Number of members that a node sends its beats to, and of members that it watches. A node rarely fails together
     * with all three; {@code staleAfter} covers that case.
     */
    public static final int WATCHERS = 3;

    /**
     * Silence of a watched member after which it is probed: more than three beats, each of which is read up to a rhythm
     * late. Packet loss alone can cause such a silence, but a probe does no harm.
     */
    public static final Duration PROBE_AFTER = Duration.ofMillis(1_550);

    /**
     * Time between two rounds of probes: much more than a round trip on a LAN, and short enough for nine rounds before
     * a member is down.
     */
    public static final Duration PROBE_ROUND = Duration.ofMillis(200);

    /**
     * Number of random members that receive a probe request in each round. They reach the subject by other links, so a
     * broken link between two nodes is not taken for a failure of one of them.
     */
    public static final int HELPERS = 3;

    /**
     * Silence of a watched member after which the suspicion is multicast: two rounds before the member is down, so that
     * it can refute.
     */
    public static final Duration SUSPECT_AFTER = Duration.ofMillis(3_200);

    /**
     * Silence of a watched member after which it is down. A program that stops for three seconds is not down, although
     * its last beat can be a rhythm older. A watcher can read the last beat a rhythm late, and still detects an
     * unplugged node within four seconds.
     */
    public static final Duration DOWN_AFTER = Duration.ofMillis(3_550);

    /**
     * Added to {@link #SUSPECT_AFTER} and {@link #DOWN_AFTER} if every second beat is lost, and in proportion if fewer
     * are: see {@link #lossExtensionNanos}.
     */
    public static final Duration LOSS_EXTENSION = Duration.ofSeconds(3);

    /**
     * Rounds of probes that all have to fail before a member is down. Silence before them is no evidence, because this
     * node may have been cut off itself.
     */
    public static final int LEAST_ROUNDS = 8;

    /**
     * Number of times that a confirmation is multicast, one {@link #PROBE_ROUND} apart, if no loss was measured: see
     * {@link #confirmationRepeats}.
     */
    public static final int CONFIRMATION_REPEATS = 6;

    /**
     * Time for which a member can be suspect before this node probes it too. A confirmation or a refutation normally
     * follows within half a second, so this node has missed it.
     */
    public static final Duration DOUBT_AFTER = Duration.ofSeconds(1);

    /**
     * Longest time that a datagram is on its way. A heartbeat that arrives later from a member that is down was sent
     * after the confirmation.
     */
    public static final Duration STRAGGLER = Duration.ofSeconds(2);

    /**
     * Silence of a member after which it is probed and greeted: the longest interval between two heartbeats, and a
     * rhythm. So packet loss makes no live member stale.
     */
    public static final Duration ASK_AFTER = Duration.ofSeconds(7);

    /**
     * Silence after which a node and its helpers probe a member that the node does not watch: the node has missed all
     * earlier messages about it. Five simple probes since {@link #ASK_AFTER} have failed by then.
     */
    public static final Duration MISSED_AFTER = Duration.ofSeconds(9);

    /**
     * A node that receives nothing for this time, two and a half beats of each neighbour, is isolated itself: it
     * suspects no member.
     */
    public static final Duration ISOLATED = Duration.ofSeconds(1);

    /** Greetings to a new node are spread over this time, so that those of 253 nodes do not arrive at once. */
    public static final Duration GREETING_SPREAD = Duration.ofMillis(50);

    /**
     * Time between two greetings of one run that does not answer. An answer takes milliseconds, on a busy host some
     * tens.
     */
    public static final Duration GREETING_GAP = Duration.ofMillis(150);

    /**
     * Number of greetings of one run that does not answer. If 25 % of all datagrams are lost, one of 140 runs answers
     * none, and becomes known by its next heartbeat. With more greetings, a datagram with a forged source could cause
     * more traffic.
     */
    public static final int GREETINGS = 6;

    /** Time for which a challenge is valid. An answer takes milliseconds; a later one could be a recording. */
    public static final Duration CHALLENGE = Duration.ofSeconds(5);

    /**
     * After a partition, nodes send a heartbeat within this time: neither all at once, nor only after the usual
     * interval.
     */
    public static final Duration REUNION_SPREAD = Duration.ofMillis(500);

    /**
     * Time between two probes of a configured peer that is no member. A peer that starts later is found within this
     * time.
     */
    public static final Duration PEER_PROBE = Duration.ofSeconds(2);

    /**
     * Mean time between two comparisons of one node with a random member. They only repair losses, so half as many as
     * heartbeats are enough.
     */
    public static final Duration DIGEST = Duration.ofSeconds(10);

    /**
     * Each interval between comparisons is uniform in {@link #DIGEST} ± this, so that nodes that started together do
     * not send together for ever.
     */
    public static final Duration DIGEST_JITTER = Duration.ofSeconds(2);

    /**
     * Time between two multicasts of an unchanged inventory. Heartbeats name it, and nodes that miss it request it. The
     * repetition only helps nodes that have lost these messages too.
     */
    public static final Duration INVENTORY = Duration.ofMinutes(10);

    /** Least time between two inventories that are multicast since they changed. The last change is always sent. */
    public static final Duration INVENTORY_GAP = Duration.ofSeconds(1);

    /**
     * Least time between two requests for one member's inventory. It is shorter than the interval of heartbeats: a
     * regular heartbeat can cause a request, but a burst of heartbeats causes a single request.
     */
    public static final Duration INVENTORY_REQUEST_GAP = Duration.ofSeconds(2);

    /**
     * Each heartbeat of this number contains the nodes that its sender receives. Users look for broken links with it,
     * so twice a minute is enough.
     */
    public static final int HEARING_EVERY = 6;

    /**
     * Time in which an address gets one answer, or the greetings of a new node and its next run. This limits the
     * traffic that a datagram with a forged source can cause.
     */
    public static final Duration REPLY_GAP = Duration.ofSeconds(1);

    /**
     * Silence of the group after which multicast is considered broken, and known addresses are reached by unicast. Even
     * a single member sends three heartbeats in this time.
     */
    public static final Duration GROUP_SILENCE = Duration.ofSeconds(15);

    /**
     * A listening node reads waiting datagrams and sends its own in this rhythm, because a wake-up costs more than a
     * datagram. Only urgent datagrams wake it in between. As long as {@link #BEAT}, so that beats need no wake-up of
     * their own.
     */
    public static final Duration RHYTHM = Duration.ofMillis(400);

    /** The rhythm of a node that has been alone for a while. The first beats of a new node wake it. Less than {@link #PAUSE}. */
    public static final Duration RHYTHM_ALONE = Duration.ofMillis(800);

    /**
     * A node that has done nothing for this time was stopped itself: the time does not count as silence of other nodes.
     */
    public static final Duration PAUSE = Duration.ofSeconds(1);

    private Timing() {}

    /** A delay in nanoseconds, uniform in {@code mean ± jitter}, both ends included. */
    public static long jittered(Duration mean, Duration jitter, RandomGenerator random) {
        long spread = jitter.toNanos();
        return mean.toNanos() - spread + random.nextLong(2 * spread + 1);
    }

    /** A delay in nanoseconds, uniform from 0 to {@code spread}. */
    public static long within(Duration spread, RandomGenerator random) {
        return random.nextLong(spread.toNanos() + 1);
    }

    /** Whether {@code nanos} has reached {@code dueNanos}; right across a wrap of the clock. */
    public static boolean isDue(long dueNanos, long nanos) {
        return nanos - dueNanos >= 0;
    }

    /** The earlier of two times; right across a wrap of the clock. */
    public static long earlier(long nanos, long otherNanos) {
        return nanos - otherNanos <= 0 ? nanos : otherNanos;
    }

    /**
     * The time added before a suspicion or confirmation where beats are lost: nothing up to a loss of 10 %, then in proportion up to
     * {@link #LOSS_EXTENSION} at 50 % and above. At 40 % and with 64 members, some thousand investigations an hour begin
     * by chance; each round of four probes fails by chance in 4 of 10 cases, so that 20 rounds leave one in 10^8.
     *
     * @param loss share of the beats that were lost of late, 0 to 1
     */
    public static long lossExtensionNanos(double loss) {
        double share = Math.clamp((loss - 0.1) / 0.4, 0, 1);
        return Math.round(share * LOSS_EXTENSION.toNanos());
    }

    /**
     * Number of times that a confirmation is multicast: up to a loss of 40 %, less than one in 100 confirmations is
     * missed by any of 254 members. A network can start to lose datagrams at the moment at which the member fails,
     * before the loss is measured.
     *
     * @param loss as for {@link #lossExtensionNanos}
     */
    public static int confirmationRepeats(double loss) {
        return CONFIRMATION_REPEATS + (int) Math.round(Math.clamp(loss, 0, 0.5) * 15);
    }
}
