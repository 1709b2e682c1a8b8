package org.corelink.node.gpu;

/** What a GPU process is. Free GPUs, jobs, GPU-hours, notifications and {@code corelink run} all follow it. Payloads have the position. */
public enum ProcessKind {
    JOB,
    /** A display server, a remote desktop or an everyday application. */
    DESKTOP,
    /** A daemon that has the GPU open without doing anyone's work, such as the MPS server. */
    SERVICE
}
