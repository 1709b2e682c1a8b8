package org.corelink.job.run;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.gossip.NodeId;

/**
 * Remembers which nodes have just refused a user, so that a loop of submissions tries each only once. Otherwise, sshd's penalties or
 * fail2ban would lock out everybody on this node. One thread at a time.
 *
 * <p>A failed connection applies to all jobs of the user. Any other refusal only applies to jobs with the same context, which the client
 * makes from the directory, the program and the environment.
 */
final class RefusedNodes {
    static final Duration AVOIDED = Duration.ofMinutes(5);

    /** The context of a failed connection. */
    static final String ALL_JOBS = "";

    /** OpenSSH adds 5 seconds of penalty for a failed login, and enforces it from 15 seconds on. Two logins in this time stay below that. */
    static final Duration LOGIN_PERIOD = Duration.ofSeconds(20);

    private static final int MAX_FAILED_LOGINS = 2;
    private static final int MAX_PER_USER = 512;

    /** Oldest first. */
    private final List<Refusal> refusals = new ArrayList<>();

    /** {@code context} is a hash, because the text can be long. {@code isAvoided} is false once the user has named the node again. */
    private record Refusal(String user, NodeId node, int context, Instant time, boolean isAvoided) {
        boolean isOf(String otherUser, NodeId otherNode) {
            return user.equals(otherUser) && node.equals(otherNode);
        }

        boolean isOfConnection() {
            return context == ALL_JOBS.hashCode();
        }

        /** After the clock was set back, the age is unknown. */
        boolean isWithin(Duration period, Instant now) {
            return !time.isAfter(now) && time.plus(period).isAfter(now);
        }
    }

    void add(String user, NodeId node, String context, Instant now) {
        refusals.removeIf(refusal -> !refusal.isWithin(AVOIDED, now));
        List<Refusal> own =
                refusals.stream().filter(refusal -> refusal.user.equals(user)).toList();
        if (own.size() == MAX_PER_USER) {
            refusals.remove(own.getFirst());
        }
        refusals.add(new Refusal(user, node, context.hashCode(), now, true));
    }

    /** The nodes that {@code --node any} doesn't choose for this job. */
    Set<NodeId> avoided(String user, String context, Instant now) {
        return refusals.stream()
                .filter(refusal -> refusal.isAvoided && refusal.user.equals(user) && refusal.isWithin(AVOIDED, now))
                .filter(refusal -> refusal.isOfConnection() || refusal.context == context.hashCode())
                .map(Refusal::node)
                .collect(Collectors.toSet());
    }

    /** Whether a user who names a node may connect to it now. If so, it's no longer avoided, unless it refuses again. */
    boolean retry(String user, NodeId node, Instant now) {
        long failedLogins = refusals.stream()
                .filter(refusal ->
                        refusal.isOf(user, node) && refusal.isOfConnection() && refusal.isWithin(LOGIN_PERIOD, now))
                .count();
        if (failedLogins >= MAX_FAILED_LOGINS) {
            return false;
        }
        refusals.replaceAll(refusal ->
                refusal.isOf(user, node) ? new Refusal(user, node, refusal.context, refusal.time, false) : refusal);
        return true;
    }
}
