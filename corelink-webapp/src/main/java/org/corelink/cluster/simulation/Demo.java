package org.corelink.cluster.simulation;

/** Whether a server belongs to {@code corelink demo}. */
public enum Demo {
    NONE,
    /** Commands use it while this node has no other server. */
    ALONE,
    /** Another server was running at its start, so commands only use it with {@code --port}. */
    BESIDE
}
