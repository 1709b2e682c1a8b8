package org.corelink.server.tomcat;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Logs why requests are rejected, and how to fix it. Each reason once, because it returns with every request. Any thread. */
final class RejectedRequests {
    private static final System.Logger LOG = System.getLogger(RejectedRequests.class.getName());

    /** Anybody can send invalid requests. */
    private static final int MOST = 50;

    private final Set<String> reasons = ConcurrentHashMap.newKeySet();

    /** Logs {@code reason} and {@code fix}, which are sentences without a full stop. */
    void log(String reason, String fix) {
        if (reasons.size() < MOST && reasons.add(reason)) {
            LOG.log(System.Logger.Level.WARNING, "Rejected a request: {0}. {1}", reason, fix);
        }
    }
}
