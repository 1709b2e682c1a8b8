package org.corelink.feature.admin.nodes;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;

/** Audits the attempts to use one invitation, and keeps the latest failures for the page. Thread-safe. */
final class JoinLog implements ClusterCa.JoinListener {
    /** Anybody can connect, so neither the page nor the audit log may grow with the rejections. */
    static final int MAX_SHOWN = 5;

    static final int MAX_AUDITED_REJECTIONS = 20;

    private static final String THIS_NODE = "";

    private final AuditLog audit;
    private final String inviter;
    private final SequencedMap<String, String> failuresByAddress = new LinkedHashMap<>();
    private final Set<String> interrupted = new HashSet<>();
    private int rejections;

    /** {@code inviter} is the admin who created the invitation. */
    JoinLog(AuditLog audit, String inviter) {
        this.audit = audit;
        this.inviter = inviter;
    }

    @Override
    public synchronized void onJoined(String node, String address) {
        audit.record(AuditEvent.of("node-joined", address, inviter).with("node", node));
        failuresByAddress.remove(address);
        failuresByAddress.remove(THIS_NODE);
    }

    @Override
    public synchronized void onInterrupted(String node, String address) {
        interrupted.add(address);
        audit.record(AuditEvent.of("node-join-interrupted", address, inviter).with("node", node));
        show(
                address,
                node + " (" + address + ") started to join but didn't confirm. If the command failed there, run it"
                        + " again.");
    }

    @Override
    public synchronized void onRejected(String address, String reason) {
        if (rejections < MAX_AUDITED_REJECTIONS) {
            rejections++;
            audit.record(AuditEvent.of("node-join-rejected", address, "").with("reason", reason));
        }
        show(address, "A request from " + address + " was rejected. " + reason);
    }

    @Override
    public synchronized void onFailure(String reason) {
        audit.record(AuditEvent.of("node-join-failed", "", inviter).with("reason", reason));
        show(THIS_NODE, reason);
    }

    private void show(String address, String text) {
        failuresByAddress.putLast(address, text);
        if (failuresByAddress.size() > MAX_SHOWN) {
            failuresByAddress.pollFirstEntry();
        }
    }

    /** A node can have joined although its confirmation got lost. */
    synchronized void forgetInterrupted(Collection<String> joinedAddresses) {
        joinedAddresses.stream().filter(interrupted::remove).forEach(failuresByAddress::remove);
    }

    /** The last failure of each address that hasn't joined since, oldest first. */
    synchronized List<String> failures() {
        return List.copyOf(failuresByAddress.values());
    }
}
