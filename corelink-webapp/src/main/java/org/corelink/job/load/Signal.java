package org.corelink.job.load;

/** What is measured for a job in each interval. Shares are from 0 to 1, and rates are per second. */
enum Signal {
    /** The mean utilization of its GPUs, as a share. */
    UTILIZATION,
    /** That of its busiest GPU. */
    MAX_UTILIZATION,
    /** PCIe traffic of its busiest GPU in bytes. */
    PCIE_BYTES,
    CORES,
    /** The share of the time that its threads waited for a core. */
    CPU_WAIT,
    READ_BYTES,
    WRITTEN_BYTES,
    MAJOR_FAULTS,

    /** The share of the time that the main threads of its GPU processes ran. */
    MAIN_RUNNING,
    /** The share of the time that they waited for a core. */
    MAIN_WAITING,
    /** The share of them that was blocked on storage at the moment of the sample. */
    MAIN_BLOCKED,
    /** The cores that each of these processes used in the kernel. */
    MAIN_SYSTEM,
    /** 1 if they may be waiting for each other in a busy loop, otherwise 0. */
    MAIN_MAY_POLL,

    /** The number of its data loaders or workers. The other values for them are 0 if there are none. */
    WORKERS,
    /** 1 if they are PyTorch's data loaders, otherwise 0. */
    WORKERS_ARE_LOADERS,
    WORKER_RUNNING,
    WORKER_WAITING,
    WORKER_BLOCKED,
    WORKER_SYSTEM,

    NODE_CORES,
    /** The number of cores in its affinity masks. */
    ALLOWED_CORES,
    /** How many of these were idle. */
    IDLE_CORES,
    /** How many of these were used by any process. */
    BUSY_CORES,
    /** The CPU limit of its cgroup in cores; unknown without a limit. */
    QUOTA_CORES,
    /** The share of the scheduling periods in which that cgroup was throttled. */
    THROTTLED,

    /** 1 if its cgroup isn't visible, as from a container, so that it may have a limit nonetheless. Otherwise 0. */
    LIMIT_HIDDEN,
    /** The memory limit of its cgroup in bytes; unknown without a limit. */
    LIMIT_BYTES,
    /** The share of the limit that was in use, including the page cache. */
    LIMIT_USED,
    /** The share of the limit that processes had mapped. */
    LIMIT_MAPPED,
    /** The bytes that the cgroup read again after they were evicted. */
    LIMIT_REFAULTED,

    NODE_BYTES,
    /** The share of the node's RAM that wasn't available. */
    NODE_USED,
    NODE_REFAULTED
}
