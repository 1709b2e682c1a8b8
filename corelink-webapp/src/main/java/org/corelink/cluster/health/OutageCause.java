package org.corelink.cluster.health;

import org.corelink.node.Detail.Outage;

/** The best explanation of an outage. It improves once the node is back and reports how its last boot ended. */
enum OutageCause {
    UNKNOWN,
    /** Only CoreLink stopped. */
    STOPPED,
    PLANNED,
    CRASH,
    POWER,
    SHUTDOWN,
    /** It rebooted for an unknown reason. */
    REBOOT,
    /** It didn't reboot. */
    NETWORK;

    static OutageCause of(Outage outage) {
        Outage.Comeback back = outage.comeback();
        Boolean rebooted = back == null ? null : back.rebooted();
        OutageCause reported = back == null || !Boolean.TRUE.equals(rebooted)
                ? UNKNOWN
                : switch (back.cause().end()) {
                    case CRASH -> CRASH;
                    case POWER -> POWER;
                    case SHUTDOWN -> SHUTDOWN;
                    case UNKNOWN, UNOBSERVED -> UNKNOWN;
                };
        if (reported != UNKNOWN) {
            return reported;
        }
        return switch (outage.symptom()) {
            case PORT_CLOSED -> STOPPED;
            case PLANNED_REBOOT -> PLANNED;
            case NO_RESPONSE -> rebooted == null ? UNKNOWN : rebooted ? REBOOT : NETWORK;
        };
    }
}
